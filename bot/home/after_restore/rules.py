"""A copy of the database was brought back: what had been due waits for an organiser's word."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from datetime import timedelta

ASKS_AFTER = timedelta(seconds=10)
"""What had been due is done at the start, and only then it is known how many messages wait."""

SUBJECTS = {
    "announcement": "announcements",
    "campaign": "announcements",
    "ballot": "ballots",
    "vote": "ballots",
    "meeting": "meetings",
    "milestone": "roadmap",
    "inquiry": "questions",
}
"""What people call the things that messages are about, by the first word of their kind."""


def by_subject(kinds: Iterable[tuple[str, int]]) -> dict[str, int]:
    """Add up the messages of each kind by what they are about, the most first."""
    found: Counter[str] = Counter()
    for kind, messages in kinds:
        found[SUBJECTS.get(kind.split()[0].rstrip(":"), "other")] += messages
    return dict(found.most_common())
