"""Named points at which crash-recovery tests can kill the process."""

from __future__ import annotations

import os

FAIL_POINTS = {
    "before-commit": "an update is received but not handled",
    "committed-not-answered": "an update is committed but the reply is not sent",
    "due-before-commit": "a job has run but is not committed",
    "due-committed": "a job is committed but the outbox has not run",
    "attempt-recorded": "the outbox has recorded an attempt and has not yet sent the message",
    "sent-not-recorded": "a message is sent and the outbox has not yet recorded it",
}
"""The valid names, each with a description of the state at that point."""
SIGKILL_EXIT_CODE = 137


class FailPoints:
    """Kills the process when execution reaches the armed fail point."""

    def __init__(self, armed_name: str = "") -> None:
        """Arm one fail point, or none for "". Raises ValueError for an unknown name."""
        if armed_name and armed_name not in FAIL_POINTS:
            raise ValueError(f"no such fail point, choose one of: {', '.join(FAIL_POINTS)}")
        self._armed_name = armed_name

    def reach(self, name: str) -> None:
        """Exit without any cleanup, as after `kill -9`, if this fail point is armed."""
        if name == self._armed_name:
            os._exit(SIGKILL_EXIT_CODE)
