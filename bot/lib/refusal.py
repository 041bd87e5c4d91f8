"""The exception for rejected actions and invalid input that is shown to the user."""

from __future__ import annotations

from collections.abc import Callable
from typing import Protocol, TypeVar

T = TypeVar("T")


class Refusal(Exception):  # noqa: N818 - an expected outcome, not a failure
    """A business rule or validation rejected the user's action.

    Attributes:
        key: Locale key of a message that explains the problem and what to do next.
        details: Variables of that message, of the types that `Text` accepts.
        suggestion: A corrected value that the user can accept with one button, or None.
    """

    def __init__(self, key: str, *, suggestion: str | None = None, **details: object) -> None:
        super().__init__(key)
        self.key = key
        self.details = details
        self.suggestion = suggestion


class Cancellable(Protocol):
    """A record that is cancelled with a reason."""

    @property
    def cancel_reason(self) -> str | None: ...


def refuse_if_cancelled(record: Cancellable) -> None:
    if record.cancel_reason:
        raise Refusal("record-is-cancelled")


def require_target(target: T | None) -> T:
    """Return what a button refers to; refuse the button as expired if that was not found."""
    if target is None:
        raise Refusal("button-expired")
    return target


def is_refused(check: Callable[[], object]) -> bool:
    """Return whether a check raises Refusal. It must change nothing."""
    try:
        check()
    except Refusal:
        return True
    return False
