"""Adds a field with a default to the product's own classes, as a later version might."""

from __future__ import annotations

import dataclasses

import pytest

from bot.features.assembly.models import Decision, RollEntry, Vote
from storage import sql
from storage.assembly import minutes
from tests.support.stored_fields import list_stored_fields

NEW_FIELD = "added_later"
DEFAULT = "its default"


@dataclasses.dataclass
class _Template:
    added_later: str = DEFAULT


def add_field_to_every_stored_class(monkeypatch: pytest.MonkeyPatch) -> None:
    """Extend every dataclass that is stored as JSON or hashed, until the test ends."""
    classes = {field.owner for field in list_stored_fields()} | {Vote, RollEntry, Decision}
    for cls in filter(dataclasses.is_dataclass, classes):
        _add_field(monkeypatch, cls)
    # In a class that is read from a table, the field would come with a column of that default.
    field_names = sql._field_names.__wrapped__
    monkeypatch.setattr(sql, "_field_names", lambda cls: field_names(cls) - {NEW_FIELD})
    monkeypatch.setattr(sql, "_column_converters", sql._column_converters.__wrapped__)
    adapter = minutes._content_adapter.__wrapped__()
    monkeypatch.setattr(minutes, "_content_adapter", lambda: adapter)


def _add_field(monkeypatch: pytest.MonkeyPatch, cls: type) -> None:
    """Change the class itself: a subclass would not reach the modules that have imported it."""
    old_init = cls.__init__
    old_count = len(dataclasses.fields(cls))

    def init(self: object, *args: object, added_later: str = DEFAULT, **kwargs: object) -> None:
        if len(args) > old_count:  # the class is stored as an array
            added_later = args[old_count]
        old_init(self, *args[:old_count], **kwargs)
        object.__setattr__(self, NEW_FIELD, added_later)

    monkeypatch.setattr(cls, "__init__", init)
    monkeypatch.setattr(cls, NEW_FIELD, DEFAULT, raising=False)
    monkeypatch.setitem(cls.__annotations__, NEW_FIELD, "str")
    [field] = dataclasses.fields(_Template)
    monkeypatch.setitem(cls.__dataclass_fields__, NEW_FIELD, field)
