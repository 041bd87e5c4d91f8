"""Packs several ids into the one integer that is a draft's subject."""

from __future__ import annotations

from collections.abc import Callable

_RADIX = 10**6
"""Greater than any id but the first. Stored drafts depend on it."""


def pack_ids(first: int, second: int) -> int:
    """Return both ids as one number; `first` may itself be packed."""
    return first * _RADIX + second


def unpack_ids(subject: int) -> tuple[int, int]:
    return divmod(subject, _RADIX)


def ids_by_type(first: str, second: str) -> Callable[[int], dict[str, int]]:
    """Return the `FormRoute.subject` of a form whose subject packs ids of these object types."""
    return lambda subject: dict(zip((first, second), unpack_ids(subject), strict=True))
