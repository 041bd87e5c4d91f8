"""What a user has entered in a form so far."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from typing import Any

Answers = Mapping[str, str]
"""Parsed answers by question key; "" means that the question was skipped."""


@dataclass(frozen=True)
class Control:
    """What steers a draft, besides its answers. Every default is false, and means "not set"."""

    hidden: frozenset[str] = frozenset()
    """The keys of the questions that are not asked."""
    preset: str = ""
    """What the code that opened the form passes on to its submit handler."""
    is_silent: bool = False
    """The edit is being submitted by "Correct it without telling"."""
    is_late: bool = False
    """A message has come long after its question.

    The draft is then submitted only from a review, since the message may be about something else.
    """
    asked: frozenset[str] = frozenset()
    """The keys of `Reading.asked` that are still to be asked. A default does not skip them."""
    added: str = ""
    """What was last added to a formatted text at the review."""
    typed_day: date | None = None
    """The day whose hour is being asked for, until the next move."""
    correction: str = ""
    """A text that was typed at the review, until the next move."""
    warned: int = 0
    """The digest of the warning that is being shown, until the next move."""
    waiting: Replacement | None = field(default=None, hash=False)
    """A new message, while the user is asked whether it replaces the draft."""

    def hiding(self, *keys: str) -> Control:
        """Return a copy that hides these questions too."""
        return replace(self, hidden=self.hidden.union(keys))

    def overlaid(self, other: Control) -> Control:
        """Return a copy with what `other` has set. It hides what either of them does."""
        return replace(self, **other.to_dict()).hiding(*self.hidden)

    def without(self, other: Control) -> Control:
        """Return what it has set differently from `other`."""
        fields = self.to_dict().items()
        return Control(**{name: value for name, value in fields if value != getattr(other, name)})

    def to_dict(self) -> dict[str, Any]:
        """Return the fields that are set, by name."""
        return {name: value for name, value in vars(self).items() if value}


NO_CONTROL = Control()


@dataclass(frozen=True)
class FormState(Mapping[str, str]):
    """A draft's answers together with its `Control`, as a question's conditions and texts get them.

    It reads as the answers, so a function that needs only those takes `Answers`.
    """

    answers: Answers = field(default_factory=dict)
    control: Control = NO_CONTROL

    def __getitem__(self, key: str) -> str:
        return self.answers[key]

    def __iter__(self) -> Iterator[str]:
        return iter(self.answers)

    def __len__(self) -> int:
        return len(self.answers)

    def is_hidden(self, key: str) -> bool:
        return key in self.control.hidden

    def hiding(self, *keys: str) -> FormState:
        """Return a copy that hides these questions too."""
        return FormState(self.answers, self.control.hiding(*keys))

    def updated(self, updates: Mapping[str, str | None]) -> FormState:
        """Return a copy with other answers; None clears one."""
        return FormState(merge(self.answers, updates), self.control)


@dataclass(frozen=True)
class Replacement:
    """What a new message would make of a form that has a draft already."""

    state: FormState
    source_key: str = ""
    """The `Subject.key` of the record that holds the chat message, if one does."""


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
    control: Control = NO_CONTROL
    initial_control: Control = NO_CONTROL
    """The `control` that came with the initial answers."""
    changed_at: datetime | None = field(default=None, compare=False)
    """When it was last saved, which is when its present question was asked."""

    @property
    def state(self) -> FormState:
        return FormState(self.answers, self.control)

    @property
    def initial_state(self) -> FormState:
        return FormState(self.initial_answers, self.initial_control)

    @property
    def has_changes(self) -> bool:
        """Whether it differs from its initial state, so that deleting would lose input."""
        return FormState(self.answers, replace(self.control, is_late=False)) != self.initial_state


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


def also_offered_key(question_key: str) -> str:
    """Return the entry of `Draft.answers` with former options that a picker still offers."""
    return f"also_offered_{question_key}"


def known_day_key(question_key: str) -> str:
    """Return the entry of `Draft.answers` with a day whose hour is still to be asked."""
    return f"known_day_{question_key}"


def first_offer_key(question_key: str) -> str:
    """Return the entry of `Draft.answers` with the answer that a question's first offer gives."""
    return f"first_offer_{question_key}"
