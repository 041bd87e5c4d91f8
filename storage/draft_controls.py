"""The stored shape of a draft's `Control`: a JSON object with those fields that are set."""

from __future__ import annotations

import json
from datetime import date
from typing import Any

from bot.framework.forms.draft import Control, FormState, Replacement

_KEY_SETS = ("hidden", "asked")


def dump_control(control: Control) -> str:
    """Return the same text for equal controls, so that SQL can compare them."""
    return json.dumps(_to_json(control), ensure_ascii=False)


def load_control(stored: str) -> Control:
    return _from_json(json.loads(stored))


def _to_json(control: Control) -> dict[str, Any]:
    fields = control.to_dict()
    for name in fields.keys() & _KEY_SETS:
        fields[name] = sorted(fields[name])
    if control.typed_day:
        fields["typed_day"] = control.typed_day.isoformat()
    if waiting := control.waiting:
        fields["waiting"] = {
            "answers": dict(waiting.state.answers),
            "control": _to_json(waiting.state.control),
            "source_key": waiting.source_key,
        }
    return fields


def _from_json(fields: dict[str, Any]) -> Control:
    for name in fields.keys() & _KEY_SETS:
        fields[name] = frozenset(fields[name])
    if day := fields.get("typed_day"):
        fields["typed_day"] = date.fromisoformat(day)
    if waiting := fields.get("waiting"):
        state = FormState(waiting["answers"], _from_json(waiting["control"]))
        fields["waiting"] = Replacement(state, waiting["source_key"])
    return Control(**fields)
