"""Generates what the crawl sends: values for the fields of callbacks, and answers to forms."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import fields, replace
from datetime import datetime
from enum import EnumType
from functools import cache
from itertools import product
from sqlite3 import Connection
from typing import get_type_hints

from bot.features.people.organisations.rules import CLUSTER_ROLES
from bot.framework.callbacks import Callback
from bot.framework.forms import engine
from bot.framework.forms.draft import Draft
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import InputKind
from bot.framework.records.callbacks import GetGeneratedFile, GetStoredFile
from bot.framework.records.declaration import RecordType
from bot.framework.records.models import Subject
from bot.lib.refusal import Refusal
from bot.sandbox.demo.cluster import requisites_text
from tests.support import users
from tests.support.crawl.assembly import (
    FOREIGN,
    RUNNING,
    UNSENT_BALLOT,
    UNSENT_VOTE,
)
from tests.support.crawl.roles import (
    ABSENT_LISTING,
    LEFT,
    LISTINGS,
    MERGED,
    MISSING,
    NEIGHBOUR,
    OBSERVING,
    ORGANISATIONS,
    OWN,
    UNREPRESENTED,
    Role,
)
from tests.support.plugins import ALL_FEATURES, collect_entries

OBJECTS = {
    "agenda_item": f"""SELECT id FROM agenda_items WHERE number = 1 AND meeting_id <= {UNSENT_VOTE}
        OR meeting_id IN ({RUNNING}, {FOREIGN})""",
    "application": "SELECT id FROM applications",
    "ballot": f"SELECT id FROM ballots WHERE id <= {UNSENT_BALLOT}",
    "body": "SELECT id FROM bodies",
    "decision": "SELECT id FROM decisions",
    "group_chat": "SELECT max(id) FROM group_chats",
    "inbox_item": "SELECT id FROM inbox_items",
    "listing": f"""SELECT id FROM listings WHERE id <= {LISTINGS[Role.EMAIL_MEMBER]}
        OR id IN ({LISTINGS[Role.DEPARTED]}, {ABSENT_LISTING})""",
    "minutes": f"SELECT id FROM meetings WHERE id <= {UNSENT_VOTE}",
    "organisation": "SELECT id FROM organisations",
    "person": """SELECT person_id FROM listings WHERE id = 1
        UNION SELECT min(person_id) FROM organisers
        UNION SELECT min(person_id) FROM meeting_guests""",
    "survivor": f"SELECT {OBSERVING} UNION SELECT {MERGED}",
    **collect_entries("crawl", "OBJECTS"),
}
"""Object type -> the query for the ids to try in a field named `<type>_id`.

Declared record types need no entry: all their records are tried, including the deleted ones.
"""
_RECORDS = "SELECT DISTINCT subject_id FROM changes WHERE subject_type = '{}' ORDER BY 1"
_RECORD_FILES = """SELECT max(id) FROM files
    WHERE name LIKE '%Enclosure.pdf' OR name LIKE 'First%'
        OR name IN ('DeputyScan.pdf', 'StaffFile.docx')
    GROUP BY name"""

VALUES = {
    "acting_for": (0, OWN, NEIGHBOUR, UNREPRESENTED, MISSING),
    "channel": ("email", "telegram", "unknown"),
    "choice": ("for", "", "A", "CBA", "Z", "unknown"),
    "cluster_role": (CLUSTER_ROLES[0], "", "unknown"),
    "day": ("2026-03-25", "", "2020-03-20", "unknown"),
    "guest": (0, 1, MISSING),
    "invitee": (OWN, 0, UNREPRESENTED, LEFT, MISSING),
    "mark": ("for", "absent", "", "A", "unknown"),
    "match_id": (0, OWN, MISSING),
    "name": (*ALL_FEATURES.exports, "unknown"),
    "page": (0, MISSING),
    "first_item": (0, MISSING),
    "recipient": (0, OWN, LEFT, MISSING),
    "start": ("", "2026-03-20T12:00+07:00", "2020-03-20T12:00+07:00", "unknown"),
    "year": (0, 2025, MISSING),
    "voter": (NEIGHBOUR, OWN, UNREPRESENTED, OBSERVING, MISSING),
    **collect_entries("crawl", "VALUES"),
}
"""Field name -> values, the most plausible first, where the type alone does not suggest them."""
_VALUES_BY_TYPE = {int: (1, 0, MISSING), str: ("", "unknown")}

_ANSWERS = (
    "20.03.2026 12:00",
    "10.03.2026 12:00",
    "20.03.2026",
    "Иван Петров, инженер",
    "№ 5 от 01.03.2026 до 30.04.2026",
    "+7 913 123-45-67",
    "new@example.org",
    "https://example.org/room",
    requisites_text(users.participant(13)),
)
_ANSWERS_BY_FORM = {
    "action_items": f"{users.participant(2).short_name} — справка — 20.03.2026",
    "new_organiser": "Иван Петров, new@example.org",
    "own_name": "Иван Петров",
}
_ANSWERS_BY_QUESTION = {
    "minutes_wrong": "Разное",
    "paper_issued": "2",
    "paper_invalid": "0",
    "paper_totals": "2 0 0",
    "poll_dates": "20.03.2026\n23.03.2026",
    "poll_options": "В зале\nВ парке",
}

NEEDED_ANSWERS = {
    "listing_name": "Иван Новиков, инженер, new@example.org",
    "inbox_text": "Вопрос",
    "ballot_kind": "choice",  # the first options lead to other forms
    "ballot_options": "Омск\nТомск",
    **collect_entries("crawl", "NEEDED_ANSWERS"),
}
"""Question -> the answer, where the form would refuse "Skip" or the first option.

A form whose questions are made from data has one entry, under its name.
"""


class CallbackGenerator:
    """Fills the fields of callbacks with the ids of a cluster's objects."""

    def __init__(self, connection: Connection) -> None:
        queries = {name: _RECORDS.format(name) for name in ALL_FEATURES.record_types} | OBJECTS
        self._ids = {
            name: [id_ for (id_,) in connection.execute(query)] for name, query in queries.items()
        }
        self._file_ids = [id_ for (id_,) in connection.execute(_RECORD_FILES)]
        absent = [name for name, ids in self._ids.items() if not ids]
        assert not absent, f"the cluster has no object of these types: {absent}"

    def for_objects(self, callback_type: type[Callback], role: Role) -> Iterator[Callback]:
        """Yield a callback for each combination of objects, whether or not they belong together."""
        if "record_id" in callback_type.FIELD_TYPES:
            yield from self._for_records(callback_type)
            return
        options = _options(callback_type)
        defaults = {name: values[0] for name, values in options.items()}
        names = [field.name for field in fields(callback_type) if field.name not in options]
        ids = {name: self._ids_for(callback_type, name) for name in names}
        if "organisation_id" in ids and len(ids) > 1:  # two keep the product small
            own = ORGANISATIONS.get(role, UNREPRESENTED)
            ids["organisation_id"] = [OWN, NEIGHBOUR if own == OWN else own]
        if "acting_for" in defaults:
            ids["acting_for"] = [defaults.pop("acting_for"), OWN, UNREPRESENTED]
        for combination in product(*ids.values()):
            yield callback_type(**defaults, **dict(zip(ids, combination, strict=True)))

    def _for_records(self, callback_type: type[Callback]) -> Iterator[Callback]:
        """Yield a button that all record types share, for every record of every type."""
        for name, record_type in ALL_FEATURES.record_types.items():
            has_files = record_type.files is not RecordType.files
            file_ids = self._file_ids if has_files else self._file_ids[:1]
            for subject in (Subject(name, id_) for id_ in self._ids[name]):
                if callback_type is GetStoredFile:
                    yield from (GetStoredFile(subject.id, f, name) for f in file_ids)
                elif callback_type is GetGeneratedFile:
                    yield from (GetGeneratedFile.of(subject, key) for key in record_type.downloads)
                else:
                    yield callback_type.of(subject)

    def _ids_for(self, callback_type: type[Callback], field: str) -> list[int]:
        assert field.removesuffix("_id") in self._ids, (
            f"The crawl has no values for {callback_type.__name__}.{field}. Create such an object "
            f"in cluster.py and add it to OBJECTS in {__file__}, or in a plug-in's crawl.py."
        )
        return self._ids[field.removesuffix("_id")]


def variations(callback: Callback) -> Iterator[Callback]:
    """Yield copies in which one field has another value, or names a missing object."""
    options = _options(type(callback))
    for name, current in vars(callback).items():
        for value in options.get(name, (MISSING, 0)):
            if value != current:
                yield replace(callback, **{name: value})


@cache
def _options(callback_type: type[Callback]) -> dict[str, Sequence[object]]:
    """Return the values of each field that does not name an object."""
    hints, options = get_type_hints(callback_type), {}
    for name in (field.name for field in fields(callback_type)):
        if isinstance(hints[name], EnumType):
            options[name] = list(hints[name])
        elif name in VALUES or not name.endswith("_id"):
            options[name] = VALUES.get(name, _VALUES_BY_TYPE[hints[name]])
    return options


def find_answer(form: Form, draft: Draft, now: datetime) -> str:
    """Return a text that the current question accepts, or any text if none is known."""
    if form.name in _ANSWERS_BY_FORM:
        return _ANSWERS_BY_FORM[form.name]
    if draft.step in _ANSWERS_BY_QUESTION:
        return _ANSWERS_BY_QUESTION[draft.step]
    question = engine.current_question(form, draft)
    for text in () if question.input_kind is InputKind.MESSAGE else _ANSWERS:
        with suppress(Refusal):
            engine.apply_answer(form, draft, text, now=now)
            return text
    return "Новый текст"
