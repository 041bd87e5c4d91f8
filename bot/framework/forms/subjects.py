"""Packs several ids into the one integer that is a draft's subject."""

from __future__ import annotations

from bot.framework.callbacks import Callback

_RADIX = 10**6
"""Greater than any id but the first. Stored drafts depend on it."""


def pack_ids(first: int, second: int) -> int:
    """Return both ids as one number; `first` may itself be packed."""
    return first * _RADIX + second


def unpack_ids(subject: int) -> tuple[int, int]:
    return divmod(subject, _RADIX)


def pack_callback(callback: Callback) -> int:
    """Return the subject of a form that this button opens. Its fields are ints or enums."""
    subject = 0
    for name, hint in callback.FIELD_TYPES.items():
        value = getattr(callback, name)
        subject = pack_ids(subject, value if hint is int else list(hint).index(value))
    return subject


def unpack_callback(callback_type: type[Callback], subject: int) -> Callback:
    """Reverse `pack_callback`; raise LookupError for a number that it cannot have returned."""
    values: list[object] = []
    hints = list(callback_type.FIELD_TYPES.values())
    while hints:
        hint = hints.pop()
        subject, number = unpack_ids(subject) if hints else (0, subject)
        values.insert(0, number if hint is int else list(hint)[number])
    if subject:
        raise LookupError(subject)
    return callback_type(*values)
