"""The classes that are stored as JSON, and so are read from data that older versions wrote."""

from __future__ import annotations

import dataclasses
from collections.abc import Iterator, Mapping
from enum import Enum
from typing import NamedTuple, get_args, get_origin, get_type_hints

from bot.app.admin.archives import Totals
from bot.app.server.alerts import Incident
from bot.channels.web.sessions import CodeRequest
from bot.features.assembly.models import Bilingual, Option, PaperCount
from bot.features.inbox.filing import _Undo
from bot.features.minutes.models import Content
from bot.features.polls.models import DroppedAnswer, PollOption
from bot.framework.rendered import RenderedScreen
from bot.lib.charts.gantt import Gantt
from bot.lib.parsing.rich_text import RichText
from bot.sandbox.telegram.models import TelegramData
from tests.support.plugins import collect_entries

STORED_CLASSES = {
    "ballots.options": Option,
    "ballots.paper_count": PaperCount,
    "code_cookie": CodeRequest,
    "drafts.message": RichText,
    "fake_telegram": TelegramData,
    "inbox_items.filings": _Undo,
    "incidents_file": Incident,
    "manifest.totals": Totals,
    "minutes.content": Content,
    "outbox.body": RenderedScreen,
    "outbox.gantt": Gantt,
    "poll_answers.dropped": DroppedAnswer,
    "polls.options": PollOption,
    **collect_entries("release", "STORED_CLASSES"),
}
"""By the place where they are stored. The classes inside them are found by their annotations.

A plug-in has its own `STORED_CLASSES` in `tests/plugins/NAME/release.py`.
"""
STORED_AS_ARRAYS = {Option, Bilingual, CodeRequest, PollOption}
"""Dataclasses whose fields are stored by position, as those of every named tuple are."""


class StoredField(NamedTuple):
    path: str
    """The place and the fields that lead to the class, such as "minutes.content.chair"."""
    owner: type
    name: str
    has_default: bool
    position: int | None
    """None if it is stored under its name."""
    enum_values: tuple[str, ...]

    def describe(self) -> str:
        """Return its line in the list of released names."""
        if self.position is None:
            return f"field {self.path}.{self.name}"
        return f"field {self.path}.{self.name} at {self.position}"


def list_stored_fields(classes: Mapping[str, type] = STORED_CLASSES) -> list[StoredField]:
    return [field for place, cls in classes.items() for field in _walk(place, cls)]


def _walk(path: str, cls: type) -> Iterator[StoredField]:
    hints = get_type_hints(cls)
    is_array = cls in STORED_AS_ARRAYS or issubclass(cls, tuple)
    for index, (name, has_default) in enumerate(_list_own_fields(cls).items()):
        position = index if is_array else None
        inner_classes = list(_list_classes(hints[name]))
        enums = [inner for inner in inner_classes if issubclass(inner, Enum)]
        values = tuple(member.value for enum in enums for member in enum)
        yield StoredField(path, cls, name, has_default, position, values)
        for inner in inner_classes:
            if _list_own_fields(inner):
                yield from _walk(f"{path}.{name}", inner)


def _list_own_fields(cls: type) -> dict[str, bool]:
    """Return {name: whether it has a default}; {} unless it is a dataclass or a named tuple."""
    if dataclasses.is_dataclass(cls):
        return {field.name: _has_default(field) for field in dataclasses.fields(cls)}
    return {name: name in cls._field_defaults for name in getattr(cls, "_fields", ())}


def _has_default(field: dataclasses.Field) -> bool:
    missing = dataclasses.MISSING
    return field.default is not missing or field.default_factory is not missing


def _list_classes(hint: object) -> Iterator[type]:
    """Yield the classes in an annotation: for `list[Option] | None`, also `Option`."""
    for candidate in (hint, get_origin(hint)):
        if isinstance(candidate, type):
            yield candidate
    for argument in get_args(hint):
        yield from _list_classes(argument)
