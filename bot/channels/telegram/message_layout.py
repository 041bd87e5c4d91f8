"""Splits a rendered screen into Telegram messages and builds their keyboards."""

from __future__ import annotations

import html
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from telegram import (
    InlineKeyboardButton,
    InlineKeyboardMarkup,
    InputFile,
    KeyboardButton,
    ReplyKeyboardMarkup,
    ReplyKeyboardRemove,
    WebAppInfo,
)
from telegram.constants import MessageLimit, ParseMode

from bot.address import MINI_APP

if TYPE_CHECKING:
    from bot.ui.rendering import Rendered

Markup = InlineKeyboardMarkup | ReplyKeyboardMarkup | ReplyKeyboardRemove

_TAG = re.compile(r"<[^<>]*>")
_SAFE_CUT = MessageLimit.MAX_TEXT_LENGTH // 2  # a character is one or two UTF-16 units


@dataclass(frozen=True)
class Part:
    """One Telegram message, or an album, which has neither text nor buttons."""

    text: str
    markup: Markup | None = None
    document: str | InputFile | None = None
    """A file reference ("document:<id>" or "photo:<id>") or a new upload."""
    album: tuple[str, ...] = ()
    """File references, all of the same kind."""
    parse_mode: str | None = ParseMode.HTML

    def plain(self) -> Part:
        """Return a copy as plain text, with HTML tags removed. The buttons stay."""
        return replace(self, text=_plain(self.text), parse_mode=None)


def parts_of(
    rendered: Rendered,
    repeat_mark: str = "",
    document: str | InputFile | None = None,
) -> list[Part]:
    """Return the messages that deliver a screen: keyboard removal, files, then text.

    Buttons go on the last one. The text becomes the caption of a single `document` if it fits.
    `preface` is HTML placed above the text.
    """
    text = f"{repeat_mark}\n\n{rendered.html}" if repeat_mark else rendered.html
    closing = [Part(rendered.closing, ReplyKeyboardRemove())] if rendered.closing else []
    if isinstance(document, str) and len(rendered.files) > 1:
        *first, last = pieces(text)
        words = [*(Part(piece) for piece in first), Part(last, markup_of(rendered))]
        return [*closing, *_albums(rendered.files), *words]
    if document and _length(text) <= MessageLimit.CAPTION_LENGTH:
        return [*closing, Part(text, markup_of(rendered), document)]
    alone = [Part("", document=document)] if document else []
    *first, last = pieces(text)
    return [*closing, *alone, *(Part(piece) for piece in first), Part(last, markup_of(rendered))]


def is_caption(rendered: Rendered) -> bool:
    """Return whether the screen has exactly one file and text short enough for a caption."""
    return len(rendered.files) == 1 and _length(rendered.html) <= MessageLimit.CAPTION_LENGTH


def _albums(files: Sequence[str]) -> Iterator[Part]:
    """Yield photos, then documents: an album cannot mix them or hold just one file."""
    for kind in ("photo:", "document:"):
        alike = tuple(file for file in files if file.startswith(kind))
        if len(alike) == 1:
            yield Part("", document=alike[0])
        elif alike:
            yield Part("", album=alike)


def inline(rendered: Rendered) -> InlineKeyboardMarkup | None:
    """Return the screen's buttons as an inline keyboard, or None if it has none."""
    rows = [[_button(label, data, url) for label, data, url in row] for row in rendered.buttons]
    return InlineKeyboardMarkup(rows) if rows else None


def _button(label: str, data: str, url: str) -> InlineKeyboardButton:
    """Build a button; a link to our Mini App opens inside Telegram."""
    if url.endswith(MINI_APP):
        return InlineKeyboardButton(label, web_app=WebAppInfo(url))
    return InlineKeyboardButton(label, callback_data=data or None, url=url or None)


def markup_of(rendered: Rendered) -> InlineKeyboardMarkup | ReplyKeyboardMarkup | None:
    """Return the screen's inline keyboard, otherwise its reply keyboard, otherwise None."""
    if rendered.buttons:
        return inline(rendered)
    if rendered.keys:
        return ReplyKeyboardMarkup(
            [
                [KeyboardButton(t, request_contact=c or None) for t, c in row]
                for row in rendered.keys
            ],
            resize_keyboard=True,
        )
    return None


def pieces(text: str) -> list[str]:
    """Split HTML between paragraphs into chunks within Telegram's message length limit.

    A paragraph that is too long by itself is cut up and loses its formatting.
    """
    if _length(text) <= MessageLimit.MAX_TEXT_LENGTH:
        return [text]
    found: list[str] = []
    for paragraph in _paragraphs(text):
        joined = f"{found[-1]}\n\n{paragraph}" if found else paragraph
        if found and _length(joined) <= MessageLimit.MAX_TEXT_LENGTH:
            found[-1] = joined
        else:
            found.append(paragraph)
    return found


def _paragraphs(text: str) -> Iterator[str]:
    """Yield paragraphs within the limit, keeping those inside one tag together."""
    begun = ""
    for paragraph in text.split("\n\n"):
        begun = f"{begun}\n\n{paragraph}" if begun else paragraph
        if _is_closed(begun):
            yield from _fitting(begun)
            begun = ""
    yield from _fitting(begun)


def _is_closed(text: str) -> bool:
    tags: list[str] = _TAG.findall(text)
    return sum(tag.startswith("</") for tag in tags) * 2 == len(tags)


def _fitting(text: str) -> Iterator[str]:
    if _is_closed(text) and _length(text) <= MessageLimit.MAX_TEXT_LENGTH:
        yield from [text] if text else []
        return
    words = _plain(text)
    starts = range(0, len(words), _SAFE_CUT)
    yield from (html.escape(words[s : s + _SAFE_CUT], quote=False) for s in starts)


def _plain(text: str) -> str:
    return html.unescape(_TAG.sub("", text))


def _length(text: str) -> int:
    """Count as Telegram does: UTF-16 code units, excluding markup."""
    return len(_plain(text).encode("utf-16-le")) // 2
