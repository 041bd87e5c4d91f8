"""aiogram, whose models are generated from the Bot API's documentation, reads the demo's calls.

The fake Telegram is our own work, so it could share a mistake with the bot.
"""

from __future__ import annotations

import json

import pytest
from aiogram import methods
from aiogram.methods.base import Response
from pydantic import BaseModel

from tests.support.demo import list_demo_calls
from tests.support.recorded_calls import RecordedCall

TEXT_PARAMS = {"text", "caption"}
CHAT = {"id": 1, "type": "private"}


def validate(call: RecordedCall) -> None:
    """Raise ValueError if the call or its answer has a wrong, missing or unknown field."""
    model = getattr(methods, call.method[0].upper() + call.method[1:])
    params = dict(call.params)
    for name, value in call.params.items():
        if name not in TEXT_PARAMS and value.startswith(("{", "[")):
            params[name] = json.loads(value)
    for name in call.file_fields:
        if f"attach://{name}" not in call.params.get("media", ""):
            params[name] = "an upload"
    refuse_unknown_fields(model.model_validate(params))
    refuse_unknown_fields(Response[model.__returning__].model_validate(call.answer))
    if unknown := call.answer.keys() - Response.model_fields.keys():
        raise ValueError(f"an answer has no {unknown}")


def refuse_unknown_fields(value: object) -> None:
    if isinstance(value, BaseModel):
        if value.model_extra:
            raise ValueError(f"{type(value).__name__} has no {list(value.model_extra)}")
        for name in value.model_fields_set:
            refuse_unknown_fields(getattr(value, name))
    elif isinstance(value, list):
        for item in value:
            refuse_unknown_fields(item)


async def test_every_call_of_the_demo_and_its_answer_fit_the_bot_api() -> None:
    calls = await list_demo_calls()
    used = {call.method for call in calls}
    assert used >= {"getUpdates", "setMyCommands", "sendMessage", "sendDocument", "editMessageText"}
    for call in calls:
        validate(call)


@pytest.mark.parametrize(
    ("params", "result", "field"),
    [
        ({"silent": "true"}, {}, "silent"),
        ({"disable_notification": "softly"}, {}, "disable_notification"),
        ({"reply_markup": '{"inline_keyboard": [[{"text": "a", "colour": 1}]]}'}, {}, "colour"),
        ({}, {"chat": CHAT | {"nickname": "a"}}, "nickname"),
        ({}, {"entities": [{"type": "bold", "offset": 0}]}, "length"),
    ],
)
def test_planted_mistake_is_found(params: dict, result: dict, field: str) -> None:
    answer = {"ok": True, "result": {"message_id": 1, "date": 1, "chat": CHAT} | result}
    with pytest.raises(ValueError, match=field):
        validate(RecordedCall("sendMessage", {"chat_id": "1", "text": "a"} | params, [], answer))
