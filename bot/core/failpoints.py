"""Named points at which crash-recovery tests can kill the process."""

from __future__ import annotations

import os

FAIL_POINTS = {
    "before-commit": "an update has come and nothing of it is decided",
    "committed-not-answered": "an update is committed and its person is not yet answered",
    "due-before-commit": "due work is served and nothing of it is committed",
    "due-committed": "due work is committed and the outbox has not yet heard of it",
    "attempt-recorded": "the outbox has recorded an attempt and has not yet sent the message",
    "sent-not-recorded": "a message is sent and the outbox has not yet recorded it",
}
"""The valid names, each with a description of the state at that point."""
KILLED = 137


class FailPoints:
    """Kills the process when execution reaches the armed fail point."""

    def __init__(self, named: str = "") -> None:
        """Arm one fail point, or none for "". Raises ValueError for an unknown name."""
        if named and named not in FAIL_POINTS:
            message = f"no such fail point, choose one of: {', '.join(FAIL_POINTS)}"
            raise ValueError(message)
        self._named = named

    def reach(self, name: str) -> None:
        """Exit without any cleanup, as after `kill -9`, if this fail point is armed."""
        if name == self._named:
            os._exit(KILLED)
