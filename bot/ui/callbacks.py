"""The base class of button callbacks and their encoding into Telegram's 64 bytes of data.

Callback data is untrusted: it says what the user asks for, never what they are allowed to do.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, fields
from enum import StrEnum
from typing import (
    Annotated,
    Any,
    ClassVar,
    dataclass_transform,
    get_args,
    get_origin,
    get_type_hints,
)

TELEGRAM_LIMIT = 64
_LASTING = "="
_DIGITS = "0123456789abcdefghijklmnopqrstuvwxyz"
_LARGEST_INT = 2**63 - 1


@dataclass_transform(frozen_default=True)
@dataclass(frozen=True)
class Callback:
    """The payload of a button. `class Vote(Callback, tag="zv")` declares a frozen dataclass.

    A field is a non-negative int, a StrEnum or, in last position only, `Annotated[str, <max
    bytes>]`. Buttons stay in users' chats, so never change a tag or the order of the fields.
    """

    TAG: ClassVar[str] = ""

    def __init_subclass__(cls, tag: str = "") -> None:
        dataclass(frozen=True)(cls)
        cls.TAG = tag


class UnknownCallbackError(Exception):
    """The callback data is malformed or matches no route of this version."""


class CallbackCodec:
    """Converts callbacks to and from "tag:field:field" strings, with integers in base 36."""

    def __init__(self, types: Iterable[type[Callback]]) -> None:
        """Register the callback types.

        Raises:
            ValueError: If a tag is empty or taken, a field type is unsupported, or the encoded data
                could exceed Telegram's limit.
        """
        self._types: dict[str, type[Callback]] = {}
        self._hints: dict[type[Callback], dict[str, Any]] = {}
        for kind in types:
            if self._types.setdefault(kind.TAG, kind) is not kind or not kind.TAG:
                message = f"press tag {kind.TAG!r} of {kind.__name__} is empty or already taken"
                raise ValueError(message)
            if largest(kind) > TELEGRAM_LIMIT - len(_LASTING):
                message = f"{kind.__name__} may take {largest(kind)} bytes"
                raise ValueError(message)
            self._hints[kind] = _hints(kind)

    def encode(self, callback: Callback) -> str:
        """Return the button data; raise ValueError for an unregistered type or invalid value."""
        if self._types.get(callback.TAG) is not type(callback):
            message = f"{type(callback).__name__} is not routed"
            raise ValueError(message)
        hints = self._hints[type(callback)]
        parts = (_written(getattr(callback, name), hint) for name, hint in hints.items())
        return ":".join([callback.TAG, *parts])

    def decode(self, data: str) -> Callback:
        """Parse button data, ignoring the permanent mark; raise UnknownCallbackError if invalid."""
        data = data.removeprefix(_LASTING)
        tag, *_ = data.split(":", 1)
        kind = self._types.get(tag)
        if kind is None:
            raise UnknownCallbackError
        hints = self._hints[kind]
        parts = data.split(":", len(hints) or 1)[1:]
        if len(parts) != len(hints):
            raise UnknownCallbackError
        try:
            values = [_read(part, hint) for part, hint in zip(parts, hints.values(), strict=True)]
        except ValueError as error:
            raise UnknownCallbackError from error
        return kind(*values)


def lasting(data: str) -> str:
    """Prefix callback data so that pressing the button does not replace its message. Idempotent."""
    return data if is_lasting(data) else _LASTING + data


def is_lasting(data: str) -> bool:
    """Return whether the callback data belongs to a message that must not be replaced."""
    return data.startswith(_LASTING)


def largest(kind: type[Callback]) -> int:
    """Return the greatest possible size of this type's callback data.

    Raises:
        ValueError: If a field type is unsupported or a str field is not the last.
    """
    hints = list(_hints(kind).values())
    if any(_bound(hint) is not None for hint in hints[:-1]):
        message = f"only the last field of {kind.__name__} may be a str"
        raise ValueError(message)
    return len(kind.TAG) + sum(1 + _room(hint) for hint in hints)


def _hints(kind: type[Callback]) -> dict[str, Any]:
    hints = get_type_hints(kind, include_extras=True)
    return {f.name: hints[f.name] for f in fields(kind)}


def _bound(hint: Any) -> int | None:  # noqa: ANN401 - a type hint can be any object
    return int(get_args(hint)[1]) if get_origin(hint) is Annotated else None


def _room(hint: Any) -> int:  # noqa: ANN401 - a type hint can be any object
    bound = _bound(hint)
    if bound is not None:
        return bound
    if isinstance(hint, type) and issubclass(hint, StrEnum):
        return max(len(member.value.encode()) for member in hint)
    if hint is int:
        return len(_in_base36(_LARGEST_INT))
    message = f"a press cannot hold {hint!r}"
    raise ValueError(message)


def _written(value: Any, hint: Any) -> str:  # noqa: ANN401 - int, StrEnum or str
    if hint is int and not 0 <= value <= _LARGEST_INT:
        raise ValueError(value)
    part = _in_base36(value) if hint is int else str(value)
    _read(part, hint)
    return part


def _read(part: str, hint: Any) -> object:  # noqa: ANN401 - a type hint can be any object
    bound = _bound(hint)
    if bound is not None:
        if len(part.encode()) > bound:
            raise ValueError(part)
        return part
    if hint is not int:
        return hint(part)
    number = int(part, 36)
    if not 0 <= number <= _LARGEST_INT or _in_base36(number) != part:
        raise ValueError(part)
    return number


def _in_base36(number: int) -> str:
    digits = ""
    while number >= len(_DIGITS):
        number, rest = divmod(number, len(_DIGITS))
        digits = _DIGITS[rest] + digits
    return _DIGITS[number] + digits
