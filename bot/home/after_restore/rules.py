"""Summarising the messages held after restoring a backup."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from datetime import timedelta

ASKS_AFTER = timedelta(seconds=10)
"""Lets overdue jobs run first, so that their messages are counted too."""

SUBJECTS = {
    "announcement": "announcements",
    "campaign": "announcements",
    "ballot": "ballots",
    "vote": "ballots",
    "meeting": "meetings",
    "milestone": "roadmap",
    "inquiry": "questions",
}
"""The category shown to organisers, by the first word of a message kind."""


def by_subject(kinds: Iterable[tuple[str, int]]) -> dict[str, int]:
    """Sum (message kind, count) pairs by category, largest first; unknown is "other"."""
    found: Counter[str] = Counter()
    for kind, messages in kinds:
        found[SUBJECTS.get(kind.split()[0].rstrip(":"), "other")] += messages
    return dict(found.most_common())
