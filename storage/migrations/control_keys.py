"""The step of migration 0029 that SQL cannot do: it moves what steers a draft out of its answers.

It finds ten such entries among the answers, all strings, and writes the shape of
`storage/draft_controls.py` to the columns that the migration has added. The queries fit only the
schema that the migration leaves, on either engine.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

from storage.sql import RawConnection

AFTER_VERSION = 29

# The row "hands" holds the ticks of a show of hands. Its entry "silent" lists organisations.
_SELECT_DRAFTS = """
SELECT person_id, form, subject, answers, initial_answers FROM drafts WHERE form <> 'hands'
"""
_UPDATE_DRAFT = """
UPDATE drafts SET answers = :answers, control = :control,
    initial_answers = :initial_answers, initial_control = :initial_control
WHERE person_id = :person_id AND form = :form AND subject = :subject
"""
_SELECT_MESSAGES = "SELECT person_id, message_id, given, earlier FROM typed_messages"
_UPDATE_MESSAGE = """
UPDATE typed_messages SET given = :given, given_control = :given_control,
    earlier = :earlier, earlier_control = :earlier_control
WHERE person_id = :person_id AND message_id = :message_id
"""


def move_control_keys(connection: RawConnection, version: int) -> None:
    """Convert the drafts, and what their chat messages gave to them."""
    if version != AFTER_VERSION:
        return
    params: dict[str, Any]
    for person_id, form, subject, answers, initial in connection.execute(_SELECT_DRAFTS).fetchall():
        params = {"person_id": person_id, "form": form, "subject": subject}
        params["answers"], params["control"] = _split(answers)
        params["initial_answers"], params["initial_control"] = _split(initial)
        connection.execute(_UPDATE_DRAFT, params)
    for person_id, message_id, given, earlier in connection.execute(_SELECT_MESSAGES).fetchall():
        params = {"person_id": person_id, "message_id": message_id}
        params["given"], params["given_control"] = _split(given)
        params["earlier"], params["earlier_control"] = _split(earlier)
        connection.execute(_UPDATE_MESSAGE, params)


def _split(stored: str) -> tuple[str, str]:
    """Return the answers and the control, both as JSON."""
    answers = json.loads(stored)
    control = _take_control(answers)
    return json.dumps(answers, ensure_ascii=False), json.dumps(control, ensure_ascii=False)


def _take_control(answers: dict[str, Any]) -> dict[str, object]:
    """Remove the ten entries from the answers, and return those that are set."""
    control = {}
    for key, (field, convert) in _FIELDS.items():
        if entry := answers.pop(key, None):
            control[field] = convert(entry)
    return control


def _to_key_list(keys: str) -> list[str]:
    return sorted(set(keys.split()))


def _to_replacement(stored: str) -> dict[str, object]:
    answers = json.loads(stored)
    source_key = answers.pop("source", "")
    control = _take_control(answers)
    return {"answers": answers, "control": control, "source_key": source_key}


_FIELDS: dict[str, tuple[str, Callable[[str], object]]] = {
    "hidden": ("hidden", _to_key_list),
    "preset": ("preset", str),
    "silent": ("is_silent", bool),
    "late": ("is_late", bool),
    "asked": ("asked", _to_key_list),
    "added": ("added", str),
    "typed_day": ("typed_day", str),
    "correction": ("correction", str),
    "warned": ("warned", int),
    "waiting": ("waiting", _to_replacement),
}
"""The field of the control and its conversion, by the key among the answers."""
