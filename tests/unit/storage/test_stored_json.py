"""JSON that a released version stored can still be read, whatever has happened to its classes."""

from __future__ import annotations

from typing import NamedTuple

import pytest

from bot.framework import rendered
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedRow, RenderedScreen, Style
from tests.support.releases.new_fields import DEFAULT, add_field_to_every_stored_class
from tests.support.stored_fields import StoredField, list_stored_fields
from tests.support.stored_names import list_current, list_released


def test_no_released_field_is_renamed_moved_or_removed():
    released = {line for line in list_released() if line.startswith(("field ", "value "))}
    assert released
    assert released - list_current() == set(), "Keep the field, or migrate the rows that hold it."


def list_new_fields_without_default() -> list[StoredField]:
    """A class that no release has stored in that place may have any fields."""
    released = list_released()
    fields = list_stored_fields()
    released_paths = {field.path for field in fields if field.describe() in released}
    new_fields = [field for field in fields if field.describe() not in released]
    return [field for field in new_fields if field.path in released_paths and not field.has_default]


def test_every_new_field_has_a_default():
    assert list_new_fields_without_default() == []


def test_queued_screen_loads_after_its_classes_have_gained_fields(monkeypatch: pytest.MonkeyPatch):
    button = RenderedButton("Site", "", url="https://example.org")
    row = RenderedRow(("Cell",), buttons=(button,), styles=(Style("date", options=(button,)),))
    body = RenderedScreen("Text", blocks=(RenderedBlock("table", rows=(row,)),)).to_json()

    add_field_to_every_stored_class(monkeypatch)
    for cls in (RenderedButton, Style):
        longer = NamedTuple(
            cls.__name__, [(name, object) for name in (*cls._fields, "added_later")]
        )
        longer.__new__.__defaults__ = (*cls._field_defaults.values(), DEFAULT)
        monkeypatch.setattr(rendered, cls.__name__, longer)

    screen = RenderedScreen.from_json(body)
    [block] = screen.blocks
    [row] = block.rows
    [style] = row.styles
    [button] = style.options
    assert button.url == "https://example.org"
    assert {each.added_later for each in (screen, block, row, style, button)} == {DEFAULT}
