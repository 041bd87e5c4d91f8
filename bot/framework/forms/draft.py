"""What a user has entered in a form so far."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime

HIDDEN_KEY = "hidden"
"""The entry of `Draft.answers` that lists, separated by spaces, questions that are not asked."""

PRESET_KEY = "preset"
"""The entry of `Draft.answers` that only code fills in, and that is submitted with the answers."""

WARNED_KEY = "warned"
"""The entry of `Draft.answers` with the digest of the warning being shown, until the next move."""

SILENT_KEY = "silent"
"""The entry of `Draft.answers` of an edit that is submitted by "Correct it without telling"."""

TYPED_DAY_KEY = "typed_day"
"""The entry of `Draft.answers` with the day whose hour is being asked for, until the next move."""

ADDED_KEY = "added"
"""The entry of `Draft.answers` with what was last added to a formatted text at the review."""

CORRECTION_KEY = "correction"
"""The entry of `Draft.answers` with a text that was typed at the review, until the next move."""

ASKED_KEY = "asked"
"""The entry of `Draft.answers` that lists `Reading.asked`. A default does not skip them."""

WAITING_KEY = "waiting"
"""The entry of `Draft.answers` with those from a new message, as JSON, while she is asked whether
they replace the draft."""

LATE_KEY = "late"
"""The entry of `Draft.answers` that marks a draft which has got a message long after its question.

Such a draft is submitted only from a review, because the message may be about something else.
"""

Answers = Mapping[str, str]
"""Parsed answers by question key; "" means that the question was skipped."""


@dataclass(frozen=True)
class Draft:
    """The state of a form that a user is filling in. The fields match table columns."""

    form: str
    """The name of the form."""
    subject: int = 0
    """The id of the object that the form is about, such as a meeting; 0 if there is none."""
    step: str = ""
    """The key of the current question, or REVIEW_STEP."""
    answers: Mapping[str, str] = field(default_factory=dict)
    """Parsed answers by question key; "" for a skipped question."""
    version: int = 0
    """Increases with every change. Buttons carry it, so outdated ones can be recognised."""
    initial_answers: Mapping[str, str] = field(default_factory=dict)
    """The initial answers, prefilled from existing data."""
    changed_at: datetime | None = field(default=None, compare=False)
    """When it was last saved, which is when its present question was asked."""

    @property
    def has_changes(self) -> bool:
        """Whether the answers differ from the initial ones, so that deleting would lose input."""
        return merge(self.answers, {LATE_KEY: None}) != self.initial_answers


@dataclass(frozen=True)
class ShownReview:
    """What the user was last shown as the review of a draft."""

    digest: int
    """The CRC-32 of its words."""
    at: datetime
    """The time for which it was drawn."""


def merge(answers: Answers, updates: Mapping[str, str | None]) -> dict[str, str]:
    """Return the updated answers, without those whose update is None."""
    merged = {**answers, **updates}
    return {key: value for key, value in merged.items() if value is not None}


def list_hidden_keys(answers: Answers) -> list[str]:
    return answers.get(HIDDEN_KEY, "").split()


def also_offered_key(question_key: str) -> str:
    """Return the entry of `Draft.answers` with former options that a picker still offers."""
    return f"also_offered_{question_key}"


def known_day_key(question_key: str) -> str:
    """Return the entry of `Draft.answers` with a day whose hour is still to be asked."""
    return f"known_day_{question_key}"


def first_offer_key(question_key: str) -> str:
    """Return the entry of `Draft.answers` with the answer that a question's first offer gives."""
    return f"first_offer_{question_key}"
