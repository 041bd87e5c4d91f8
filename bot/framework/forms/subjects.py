"""Packs several ids into the one integer that is a draft's subject.

The ids are the digits of a number in base one million: 7 and 12 become 7,000,012.
"""

from __future__ import annotations

from bot.framework.callbacks import Callback

_RADIX = 10**6
"""The base, which must exceed every id but the first. Stored drafts depend on its value."""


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
        if hint is int:
            number = value
        else:
            number = list(hint).index(value)  # the position of an enum's member
        subject = pack_ids(subject, number)
    return subject


def unpack_callback(callback_type: type[Callback], subject: int) -> Callback:
    """Reverse `pack_callback`; raise LookupError for a number that it cannot have returned."""
    values: list[object] = []
    hints = list(callback_type.FIELD_TYPES.values())
    while hints:
        hint = hints.pop()
        if hints:
            subject, number = unpack_ids(subject)
        else:  # the first field takes all that is left
            number = subject
            subject = 0
        value = number if hint is int else list(hint)[number]
        values.insert(0, value)
    if subject:
        raise LookupError(subject)
    return callback_type(*values)
