"""Parsing of Bot API parameters, which the official server receives as strings."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import Any

from bot.sandbox.telegram.models import Json, Upload, bad_request

_SURROGATE = re.compile("[\ud800-\udfff]")
_TRUE_VALUES = frozenset({"true", "yes", "1"})


class Params:
    """The parameters and uploaded files of one Bot API call."""

    def __init__(self, values: Mapping[str, object], files: Mapping[str, Upload]) -> None:
        """Drop None values and encode other non-strings as JSON."""
        self.values = {name: _as_text(value) for name, value in values.items() if value is not None}
        self.files = files

    def check_encoding(self) -> None:
        """Raise BotApiError for lone surrogates, which JSON can carry but UTF-8 cannot."""
        if any(_SURROGATE.search(value) for value in self.values.values()):
            raise bad_request("Strings must be encoded in UTF-8")

    def text(self, name: str) -> str:
        """Return the parameter, or "" if it is absent."""
        return self.values.get(name, "")

    def has(self, name: str) -> bool:
        """Return whether the parameter is present and not empty."""
        return bool(self.values.get(name))

    def integer(self, name: str, default: int = 0) -> int:
        """Parse the parameter's leading integer: 0 if it has none, `default` if absent."""
        if not self.has(name):
            return default
        match = re.match(r"\s*-?\d+", self.values[name])
        return int(match.group()) if match else 0

    def flag(self, name: str) -> bool:
        """Return whether the parameter is "true", "yes" or "1", in any case."""
        return self.text(name).lower() in _TRUE_VALUES

    def json_value(self, name: str, *, error_message: str) -> Any:  # noqa: ANN401 - any JSON
        """Decode a JSON parameter, or return None if absent; raises BotApiError if invalid."""
        if not self.has(name):
            return None
        try:
            return json.loads(self.values[name])
        except ValueError:
            raise bad_request(error_message) from None

    def json_object(self, name: str, *, error_message: str) -> Json | None:
        """Decode a JSON object, or return None if absent; raises BotApiError if invalid."""
        value = self.json_value(name, error_message=error_message)
        if value is not None and not isinstance(value, dict):
            raise bad_request(error_message)
        return value


def _as_text(value: object) -> str:
    if isinstance(value, str):
        return value
    return json.dumps(value, ensure_ascii=False)


def require_str(source: Json, name: str, *, error_prefix: str = "") -> str:
    """Return a string field; raises BotApiError if it is missing or of another type."""
    if name not in source:
        raise bad_request(f'{error_prefix}Can\'t find field "{name}"')
    value = source[name]
    if not isinstance(value, str):
        raise bad_request(f'{error_prefix}Field "{name}" must be of type String')
    return value
