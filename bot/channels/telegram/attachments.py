"""The calls that send files. Every file reaches the library through this module.

The library uploads a file from our disk if it is given a string that names one. File ids come from
the Bot API's server, so they are always wrapped in the library's objects, which it sends as ids.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import Any

from telegram import (
    Audio,
    Document,
    InputFile,
    InputMediaDocument,
    InputMediaPhoto,
    Message,
    PhotoSize,
    Video,
    VideoNote,
    Voice,
)

from bot.channels.telegram.client import BotApiClient
from bot.channels.telegram.message_layout import MessagePart
from bot.lib.archives import split_extension

MAX_STEM_CHARS = 64
KEPT_END_CHARS = 24
"""The end of a long name is kept, since a date or an edition there tells it from similar ones."""
_KEPT_SIGNS = str.maketrans(
    {
        **dict.fromkeys("«»„“”\"'`\N{LEFT SINGLE QUOTATION MARK}\N{RIGHT SINGLE QUOTATION MARK}"),
        **dict.fromkeys(
            "\N{EM DASH}\N{EN DASH}\N{HYPHEN}\N{MINUS SIGN}\N{FRACTION SLASH}/\\|", "-"
        ),
        **dict.fromkeys("*\N{MULTIPLICATION SIGN}", "x"),
        "&": "+",
        ":": ".",
        "₽": "RUB",
        "€": "EUR",
        "£": "GBP",
    }
)
"""Replaces the signs that Telegram would lose with some that it keeps, and drops quotes."""
_ID_WRAPPERS: dict[str, Callable[..., object]] = {
    "document": Document,
    "photo": partial(PhotoSize, width=0, height=0),
    "voice": partial(Voice, duration=timedelta()),
    "audio": partial(Audio, duration=timedelta()),
    "video": partial(Video, width=0, height=0, duration=timedelta()),
    "video_note": partial(VideoNote, length=0, duration=timedelta()),
}
_ALBUM_ITEMS: dict[str, Callable[..., InputMediaDocument | InputMediaPhoto]] = {
    "document": partial(InputMediaDocument, disable_content_type_detection=True),
    "photo": InputMediaPhoto,
}


@dataclass(frozen=True)
class Attachment:
    """A file in the form in which it is sent."""

    kind: str
    """The field of a message that holds it, such as "document" or "photo"."""
    source: str | InputFile
    """Its id in Telegram, or the content to upload."""


async def send_file(
    client: BotApiClient, chat_id: int, part: MessagePart, file: Attachment
) -> Message:
    """Send one file, with the text and the buttons of `part` if its kind takes a caption."""
    caption: dict[str, Any] = {
        "caption": part.text or None,
        "parse_mode": part.parse_mode,
        "reply_markup": part.markup,
    }
    methods: dict[str, Callable[..., Awaitable[Message]]] = {
        # With detection, Telegram makes a sticker of a WebP file, without its name and caption.
        "document": partial(client.send_document, disable_content_type_detection=True, **caption),
        "photo": partial(client.send_photo, **caption),
        "voice": partial(client.send_voice, **caption),
        "audio": partial(client.send_audio, **caption),
        "video": partial(client.send_video, **caption),
        "video_note": client.send_video_note,
    }
    return await methods[file.kind](
        chat_id,
        _to_input(file, is_in_album=False),
        message_thread_id=part.topic_id,
        disable_notification=part.is_silent,
    )


async def send_album(
    client: BotApiClient, chat_id: int, part: MessagePart, files: Sequence[Attachment]
) -> tuple[Message, ...]:
    media = [_ALBUM_ITEMS[file.kind](_to_input(file, is_in_album=True)) for file in files]
    return await client.send_media_group(
        chat_id, media, message_thread_id=part.topic_id, disable_notification=part.is_silent
    )


def _to_input(file: Attachment, *, is_in_album: bool) -> object:
    source = file.source
    if isinstance(source, InputFile):
        return InputFile(
            source.input_file_content, fit_file_name(source.filename), attach=is_in_album
        )
    return _ID_WRAPPERS[file.kind](file_id=source, file_unique_id="")


def fit_file_name(name: str) -> str:
    """Return a name that stays readable in Telegram: "Plan № 1 — «A».pdf" is "Plan N 1 - A.pdf".

    Telegram turns quotes, "&" and signs outside ASCII into spaces, drops all before a slash, and
    cuts off the end of a long stem. Source: TDLib, `clean_filename`.
    """
    plain = unicodedata.normalize("NFKC", name.replace("№", "N")).translate(_KEPT_SIGNS)
    stem, extension = split_extension(plain)
    if not re.search(r"\w", stem):  # "📎.pdf" would arrive as "pdf", which no program opens
        return f"file{extension}"
    if len(stem) <= MAX_STEM_CHARS:
        return plain
    end = f"...{stem[-KEPT_END_CHARS:]}"
    return stem[: MAX_STEM_CHARS - len(end)] + end + extension
