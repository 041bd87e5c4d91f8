"""What the writers of reports need from their callers."""

from __future__ import annotations

from typing import Protocol


class Translate(Protocol):
    """Formats locale messages as plain text in the report's language."""

    def __call__(self, key: str, /, **values: object) -> str:
        """Return the message `key` with `values` filled in."""
