"""The fake Telegram's sendMediaGroup method."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from telegram import Message

from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import Json, Person, Upload
from tests.support.bot_api_schema import parse

CallApi = Callable[..., Json]
CallExpectingError = Callable[..., str]


def make_media(telegram: FakeTelegram, kind: str, count: int) -> list[Json]:
    names = (f"{n}.{'jpg' if kind == 'photo' else 'pdf'}" for n in range(count))
    stored_files = [telegram.save_file(Upload(name, b"x"), kind) for name in names]
    return [{"type": kind, "media": stored.file_id} for stored in stored_files]


def test_album_creates_one_message_per_item(
    telegram: FakeTelegram, anna: Person, call_api: CallApi
) -> None:
    media = make_media(telegram, "photo", 2)
    media[0] |= {"caption": "<b>План</b>", "parse_mode": "HTML"}
    sent = call_api("sendMediaGroup", chat_id=anna.id, media=media)
    first, second = [parse(Message, message) for message in sent]
    assert first.media_group_id == second.media_group_id
    assert first.message_id != second.message_id
    assert (first.caption, second.caption) == ("План", None)
    assert [m["kind"] for m in telegram.history(anna.id)[-2:]] == ["photo", "photo"]


@pytest.mark.parametrize(
    ("media", "description"),
    [
        (None, 'Bad Request: parameter "media" is required'),
        ("{", "Bad Request: can't parse media JSON object"),
        ({}, "Bad Request: expected an Array of InputMedia"),
        ([], "Bad Request: there are no messages to send"),
        ([{}], "Bad Request: too few messages to send as an album"),
        ([{}] * 11, "Bad Request: too many messages to send as an album"),
        ([1, 2], "Bad Request: can't parse InputMedia: expected an Object"),
        (
            [{"type": "sticker", "media": "x"}] * 2,
            'Bad Request: can\'t parse InputMedia: type "sticker" is unsupported',
        ),
        ([{"type": "photo"}] * 2, "Bad Request: can't parse InputMedia: media not found"),
        (
            [{"type": "photo", "media": "nobody"}] * 2,
            "Bad Request: invalid remote file identifier",
        ),
    ],
)
def test_invalid_album_is_rejected(
    anna: Person, api_error: CallExpectingError, media: object, description: str
) -> None:
    assert api_error("sendMediaGroup", chat_id=anna.id, media=media) == description


def test_rejected_album_sends_nothing(
    telegram: FakeTelegram, anna: Person, api_error: CallExpectingError
) -> None:
    before = len(telegram.history(anna.id))
    mixed = make_media(telegram, "photo", 1) + make_media(telegram, "document", 1)
    description = api_error("sendMediaGroup", chat_id=anna.id, media=mixed)
    assert description == "Bad Request: document can't be mixed with other media types"
    telegram.block(anna.id)
    pair = make_media(telegram, "photo", 2)
    assert "blocked" in api_error("sendMediaGroup", chat_id=anna.id, media=pair)
    assert len(telegram.history(anna.id)) == before
