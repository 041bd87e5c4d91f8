"""The parameters of one call, read as the official server reads them: from text."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import Any

from bot.sandbox.telegram.models import Json, Upload, bad_request

_HALF_OF_A_PAIR = re.compile("[\ud800-\udfff]")
_TRUE = frozenset({"true", "yes", "1"})


class Params:
    """Named values of a call and the files that came with it."""

    def __init__(self, values: Mapping[str, object], files: Mapping[str, Upload]) -> None:
        """Turn every value into text, nested ones into JSON."""
        self.values = {k: _as_text(v) for k, v in values.items() if v is not None}
        self.files = files

    def check_encoding(self) -> None:
        """Refuse halves of surrogate pairs, which JSON can carry and UTF-8 cannot."""
        if any(_HALF_OF_A_PAIR.search(value) for value in self.values.values()):
            raise bad_request("Strings must be encoded in UTF-8")

    def text(self, name: str) -> str:
        return self.values.get(name, "")

    def has(self, name: str) -> bool:
        """True when the parameter was given and is not empty."""
        return bool(self.values.get(name))

    def integer(self, name: str, default: int = 0) -> int:
        """Return the whole number that the value begins with, 0 where there is none."""
        if not self.has(name):
            return default
        found = re.match(r"\s*-?\d+", self.values[name])
        return int(found.group()) if found else 0

    def flag(self, name: str) -> bool:
        return self.text(name).lower() in _TRUE

    def decoded(self, name: str, *, refusal: str) -> Any:  # noqa: ANN401 - whatever JSON may hold
        """Return the decoded JSON, None where it is missing; `refusal` answers broken JSON."""
        if not self.has(name):
            return None
        try:
            return json.loads(self.values[name])
        except ValueError:
            raise bad_request(refusal) from None

    def object(self, name: str, *, refusal: str) -> Json | None:
        value = self.decoded(name, refusal=refusal)
        if value is not None and not isinstance(value, dict):
            raise bad_request(refusal)
        return value


def _as_text(value: object) -> str:
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def text_field(source: Json, name: str, *, prefix: str = "") -> str:
    """Return a text; the field must exist."""
    value = _found(source, name, prefix)
    if not isinstance(value, str):
        raise bad_request(f'{prefix}Field "{name}" must be of type String')
    return value


def number_field(source: Json, name: str, *, prefix: str = "") -> int:
    """Return a whole number, written as a number or as text; the field must exist."""
    number = whole(_found(source, name, prefix))
    if number is None:
        raise bad_request(f'{prefix}Field "{name}" must be a Number')
    return number


def whole(value: object) -> int | None:
    """Return a whole number, written as a number or as text; None for anything else."""
    if isinstance(value, int) and not isinstance(value, bool):
        return value
    if isinstance(value, str) and re.fullmatch(r"-?[0-9]{1,18}", value):
        return int(value)
    return None


def _found(source: Json, name: str, prefix: str) -> object:
    if name not in source:
        raise bad_request(f'{prefix}Can\'t find field "{name}"')
    return source[name]
