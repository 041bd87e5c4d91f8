"""The demo's calls, and the answers to them, fit python-telegram-bot's copy of the schema.

The fake Telegram is our own work, so it could share a mistake with the bot.
"""

from __future__ import annotations

import json
from contextlib import suppress

import pytest
from telegram import Bot

from tests.support.bot_api_schema import check_fields, check_value, read_annotations
from tests.support.demo import list_demo_calls
from tests.support.recorded_calls import RecordedCall

TEXT_PARAMS = {"text", "caption", "callback_query_id"}
ANSWER_FIELDS = {"ok", "result", "description", "error_code", "parameters"}
CHAT = {"id": 1, "type": "private"}


def validate(call: RecordedCall) -> None:
    """Raise ValueError if the call or its answer has a wrong, missing or unknown field."""
    method = getattr(Bot, call.method)
    params = dict(call.params)
    for name, value in call.params.items():
        if name not in TEXT_PARAMS:
            with suppress(json.JSONDecodeError):
                params[name] = json.loads(value)
    for name in call.file_fields:
        if f"attach://{name}" not in call.params.get("media", ""):
            params[name] = "an upload"
    check_fields(method, params, call.method)
    if call.answer["ok"]:
        check_value(read_annotations(method)["return"], call.answer["result"], "result")
    if unknown := call.answer.keys() - ANSWER_FIELDS:
        raise ValueError(f"an answer has no {unknown}")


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
        ({}, {"date": "1"}, "date"),
        ({}, {"forward_origin": {"type": "user", "date": 1}}, "sender_user"),
    ],
)
def test_planted_mistake_is_found(params: dict, result: dict, field: str) -> None:
    answer = {"ok": True, "result": {"message_id": 1, "date": 1, "chat": CHAT} | result}
    with pytest.raises(ValueError, match=field):
        validate(RecordedCall("sendMessage", {"chat_id": "1", "text": "a"} | params, [], answer))
