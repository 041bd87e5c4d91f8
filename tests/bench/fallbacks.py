"""Fails a benchmark in which the bot fell back on something else than what is to be measured."""

from __future__ import annotations

FALLBACK_EVENTS = (
    "message simplified",
    "edit simplified",
    "chart not sent",
    "command menu not set",
    "old buttons not removed",
    "live card edit failed",
    "reply not delivered",
    "reply failed",
    "an update cannot be read",
    "an update failed",
    "input quarantined",
    "worker failed",
)
"""What the bot logs when it goes on with less than it meant to do."""


def check_no_fallback(log: str) -> None:
    """Raise AssertionError, with the first such line, if the log has one of FALLBACK_EVENTS."""
    for line in log.splitlines():
        is_fallback = any(event in line for event in FALLBACK_EVENTS)
        assert not is_fallback, f"a fallback that the benchmark did not provoke: {line}"
