"""Rows become records only if they supply every field."""

from __future__ import annotations

from dataclasses import dataclass

import pytest

from storage.sql import from_row


@dataclass(frozen=True)
class Note:
    id: int
    is_urgent: bool = False


def test_a_missing_column_is_an_error_even_if_the_field_has_a_default():
    with pytest.raises(TypeError, match="is_urgent"):
        from_row(Note, {"id": 1, "urgent": 1})


def test_an_explicit_value_stands_in_for_a_column():
    assert from_row(Note, {"id": 1}, is_urgent=True) == Note(1, is_urgent=True)
