"""The base class of button callbacks and their encoding into Telegram's 64 bytes of data.

Callback data is untrusted: it says what the user asks for, never what they are allowed to do.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, fields
from enum import StrEnum
from inspect import get_annotations
from operator import attrgetter
from typing import (
    Annotated,
    Any,
    ClassVar,
    dataclass_transform,
    get_args,
    get_origin,
)
from zlib import crc32

MAX_CALLBACK_BYTES = 64
_PERMANENT_PREFIX = "="
_STAMP = re.compile(r"~[0-9a-z]{5}$")
_BASE36_DIGITS = "0123456789abcdefghijklmnopqrstuvwxyz"
_MAX_INT = 36**12 - 1


@dataclass_transform(frozen_default=True)
@dataclass(frozen=True, eq=False, repr=False)
class Callback:
    """The payload of a button. `class Vote(Callback, tag="zv")` declares a frozen dataclass.

    A field is a non-negative int, a StrEnum or, in last position only, `Annotated[str, <max
    bytes>]`.
    """

    FIELDS_WITHOUT_POLICY: ClassVar[tuple[str, ...]] = ()
    """Integer fields that the handler itself checks. One named `<type>_id` always has a policy."""
    TAG: ClassVar[str] = ""
    FIELD_TYPES: ClassVar[dict[str, Any]] = {}
    """The evaluated annotation of each field, in the order of encoding."""
    IS_CONFIDENTIAL: ClassVar[bool] = False
    """Whether the fields may hold a secret vote, so that they must not be logged or hashed."""
    _GET_KEY = attrgetter("__class__")
    """Returns what equal callbacks share: their type and the values of the compared fields."""

    def __init_subclass__(cls, tag: str = "") -> None:
        types = cls.FIELD_TYPES | get_annotations(cls, eval_str=True)
        # Compiling the three methods below anew for each of some 300 types would slow the start.
        dataclass(frozen=True, eq=False, repr=False)(cls)
        cls.FIELD_TYPES = {field.name: types[field.name] for field in fields(cls)}
        cls.TAG = tag
        compared = [field.name for field in fields(cls) if field.compare]
        cls._GET_KEY = attrgetter("__class__", *compared)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Callback) and self._GET_KEY(self) == other._GET_KEY(other)

    def __hash__(self) -> int:
        return hash(self._GET_KEY(self))

    def __repr__(self) -> str:
        values = ", ".join(f"{name}={value!r}" for name, value in vars(self).items())
        return f"{type(self).__qualname__}({values})"


class ShowPage(Callback, tag="page"):
    """Shows a page of the screen whose encoded `Screen.source` is given."""

    first_item: int
    """See `Viewport.start`."""
    source: Annotated[str, 44]


class ShowMoreButtons(Callback, tag="more"):
    """Shows the last `count` buttons of the screen with this encoded `Screen.source`."""

    count: int
    source: Annotated[str, 44]


class LongJob(StrEnum):
    """The organisers' jobs that a chat first offers to do on the website."""

    MERGE = "merge"
    RULES = "rules"
    MINUTES = "minutes"
    FORM = "form"
    """Any other form. If it is named after a type of record, that type can reword the offer."""


class StartLongJob(Callback, tag="job"):
    """Stands in a chat for the encoded callback of a button that has `Button.long_job`."""

    job: LongJob
    action: Annotated[str, 50]


class UnknownCallbackError(Exception):
    """The callback data is malformed or matches no route of this version."""


class CallbackCodec:
    """Converts callbacks to and from "tag:field:field" strings, with integers in base 36."""

    def __init__(
        self, types: Iterable[type[Callback]], paths: Mapping[type[Callback], str] | None = None
    ) -> None:
        """Register the callback types, and the `Route.path` of those that have one.

        Raises:
            ValueError: If a tag is empty or taken, a field type is unsupported, or the encoded data
                could exceed Telegram's limit.
        """
        self.paths = paths or {}
        self._types: dict[str, type[Callback]] = {}
        for callback_type in types:
            tag = callback_type.TAG
            owner = self._types.setdefault(tag, callback_type)
            if not tag or owner is not callback_type:
                raise ValueError(
                    f"the tag of {callback_type.__name__} is empty or already taken: "
                    f"{tag!r} is that of {owner.__module__}.{owner.__name__}"
                )
            size = max_encoded_bytes(callback_type)
            if size > MAX_CALLBACK_BYTES - len(_PERMANENT_PREFIX):
                raise ValueError(f"{callback_type.__name__} may take {size} bytes")

    def encode(self, callback: Callback) -> str:
        """Return the button data; raise ValueError for an unregistered type or invalid value."""
        if self._types.get(callback.TAG) is not type(callback):
            raise ValueError(f"{type(callback).__name__} is not routed")
        parts = [callback.TAG]
        for name, hint in callback.FIELD_TYPES.items():
            parts.append(_encode_field(getattr(callback, name), hint))
        return ":".join(parts)

    def decode(self, data: str) -> Callback:
        """Parse button data, without its mark and stamp; raise UnknownCallbackError if invalid."""
        data = data.removeprefix(_PERMANENT_PREFIX).removesuffix(read_stamp(data))
        tag = data.partition(":")[0]
        callback_type = self._types.get(tag)
        if callback_type is None:
            raise UnknownCallbackError
        hints = callback_type.FIELD_TYPES
        # The last field may itself contain colons. Split at least once, so that data with fields
        # is refused for a type that has none.
        max_splits = max(len(hints), 1)
        parts = data.split(":", max_splits)[1:]
        if len(parts) != len(hints):
            raise UnknownCallbackError
        try:
            values = list(map(_decode_field, parts, hints.values()))
        except ValueError as error:
            raise UnknownCallbackError from error
        return callback_type(*values)

    def find(self, data: str) -> Callback | None:
        """Parse button data like `decode`, but return None if it is invalid."""
        try:
            return self.decode(data)
        except UnknownCallbackError:
            return None


def mark_permanent(data: str) -> str:
    """Prefix callback data so that pressing the button does not replace its message. Idempotent."""
    if is_marked_permanent(data):
        return data
    return _PERMANENT_PREFIX + data


def is_marked_permanent(data: str) -> bool:
    """Return whether the callback data belongs to a message that must not be replaced."""
    return data.startswith(_PERMANENT_PREFIX)


def make_stamp(state: object) -> str:
    """Return six characters to end a button's data, which change with the `repr` of `state`."""
    return "~" + _to_base36(crc32(repr(state).encode())).zfill(5)[-5:]


def read_stamp(data: str) -> str:
    """Return the stamp that ends a button's data; "" if it has none."""
    match = _STAMP.search(data)
    return match[0] if match else ""


def max_encoded_bytes(callback_type: type[Callback]) -> int:
    """Return the greatest possible size of this type's callback data.

    Raises:
        ValueError: If a field type is unsupported or a str field is not the last.
    """
    hints = list(callback_type.FIELD_TYPES.values())
    if any(_str_byte_limit(hint) is not None for hint in hints[:-1]):
        raise ValueError(f"only the last field of {callback_type.__name__} may be a str")
    return len(callback_type.TAG) + sum(1 + _max_field_bytes(hint) for hint in hints)


def _str_byte_limit(hint: Any) -> int | None:  # noqa: ANN401 - a type hint can be any object
    """Return 44 for `Annotated[str, 44]`, and None for the other kinds of field."""
    if get_origin(hint) is not Annotated:
        return None
    return int(get_args(hint)[1])


def _max_field_bytes(hint: Any) -> int:  # noqa: ANN401 - a type hint can be any object
    limit = _str_byte_limit(hint)
    if limit is not None:
        return limit
    if isinstance(hint, type) and issubclass(hint, StrEnum):
        return max(len(member.value.encode()) for member in hint)
    if hint is int:
        return len(_to_base36(_MAX_INT))
    raise ValueError(f"a callback cannot hold {hint!r}")


def _encode_field(value: Any, hint: Any) -> str:  # noqa: ANN401 - int, StrEnum or str
    if hint is int and not 0 <= value <= _MAX_INT:
        raise ValueError(value)
    part = _to_base36(value) if hint is int else str(value)
    if type(value) is not hint:  # an integer in range or a member of the enum is always valid
        _decode_field(part, hint)  # raises ValueError for what could not be read back
    return part


def _decode_field(part: str, hint: Any) -> object:  # noqa: ANN401 - a type hint can be any object
    if hint is int:
        number = int(part, 36)
        if not 0 <= number <= _MAX_INT or _to_base36(number) != part:
            raise ValueError(part)
        return number
    limit = _str_byte_limit(hint)
    if limit is None:
        return hint(part)
    if len(part.encode()) > limit:
        raise ValueError(part)
    return part


def _to_base36(number: int) -> str:
    digits = ""
    while number >= len(_BASE36_DIGITS):
        number, remainder = divmod(number, len(_BASE36_DIGITS))
        digits = _BASE36_DIGITS[remainder] + digits
    return _BASE36_DIGITS[number] + digits
