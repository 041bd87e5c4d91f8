"""Splits a rendered screen into Telegram messages and builds their keyboards."""

from __future__ import annotations

import html
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from telegram import (
    InlineKeyboardButton,
    InlineKeyboardMarkup,
    InputFile,
    KeyboardButton,
    ReplyKeyboardMarkup,
    ReplyKeyboardRemove,
)
from telegram.constants import KeyboardButtonStyle, MessageLimit, ParseMode

from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.framework.screen import ButtonKind
from bot.lib.parsing.rich_text import fits_in_message, strip_html
from bot.lib.parsing.text import utf16_length

_QUOTATION = re.compile(r"(<blockquote[^>]*>)((?:(?!</blockquote>).)*)</blockquote>", re.DOTALL)
_SAFE_CHUNK_CHARS = MessageLimit.MAX_TEXT_LENGTH // 2  # a character is one or two UTF-16 units


@dataclass(frozen=True)
class MessagePart:
    """One Telegram message, or an album, which has neither text nor buttons."""

    text: str
    markup: InlineKeyboardMarkup | None = None
    document: str | InputFile | None = None
    """A file reference ("document:<id>" or "photo:<id>") or a new upload."""
    album: tuple[str, ...] = ()
    """File references, all of the same kind."""
    parse_mode: str | None = ParseMode.HTML
    topic_id: int | None = None
    is_silent: bool = False
    input_markup: ReplyKeyboardMarkup | ReplyKeyboardRemove | None = None
    """Changes the buttons under the input field. Only a new text without `markup` can."""


def split_into_messages(
    rendered: RenderedScreen, preface: str = "", document: str | InputFile | None = None
) -> list[MessagePart]:
    """Return the messages that deliver a screen: files, then text.

    Buttons go on the last one, which then carries no file, so that it can always be redrawn.
    Otherwise the text becomes the caption of a single `document` if it fits. Files are silent.
    `preface` is HTML placed above the text.
    """
    return [
        replace(part, topic_id=rendered.topic_id, is_silent=rendered.is_silent or not part.text)
        for part in _split_content(rendered, preface, document)
    ]


def _split_content(
    rendered: RenderedScreen, preface: str, document: str | InputFile | None
) -> list[MessagePart]:
    text = f"{preface}\n\n{rendered.html}" if preface else rendered.html
    markup = inline_keyboard(rendered)
    parts: list[MessagePart] = []
    if isinstance(document, str) and len(rendered.files) > 1:
        parts.extend(_album_parts(rendered.files))
    elif document and not markup and _takes_caption(document, text):
        return [MessagePart(text, document=document)]
    elif document:
        parts.append(MessagePart("", document=document))
    *chunks, last_chunk = split_html(text)
    parts.extend(MessagePart(chunk) for chunk in chunks)
    parts.append(MessagePart(last_chunk, markup))
    return parts


def _takes_caption(document: str | InputFile, text: str) -> bool:
    is_video_note = isinstance(document, str) and document.startswith("video_note:")
    return not is_video_note and fits_in_message(text, MessageLimit.CAPTION_LENGTH)


def fits_in_caption(rendered: RenderedScreen) -> bool:
    """Return whether the screen has one file, no buttons, and text short enough for a caption."""
    is_bare_file = len(rendered.files) == 1 and not rendered.buttons
    return is_bare_file and fits_in_message(rendered.html, MessageLimit.CAPTION_LENGTH)


def _album_parts(files: Sequence[str]) -> Iterator[MessagePart]:
    """Yield recordings, photos, then documents: an album cannot mix them or hold just one file."""
    album_kinds = ("photo:", "document:")
    for file in files:
        if not file.startswith(album_kinds):
            yield MessagePart("", document=file)
    for kind in album_kinds:
        same_kind = tuple(file for file in files if file.startswith(kind))
        if len(same_kind) == 1:
            yield MessagePart("", document=same_kind[0])
        elif same_kind:
            yield MessagePart("", album=same_kind)


def inline_keyboard(rendered: RenderedScreen) -> InlineKeyboardMarkup | None:
    """Return the screen's buttons as an inline keyboard, or None if it has none."""
    rows = []
    for row in rendered.buttons:
        rows.append([_inline_button(button) for button in row])
    return InlineKeyboardMarkup(rows) if rows else None


def contact_keyboard(rows: Sequence[Sequence[str]]) -> ReplyKeyboardMarkup | ReplyKeyboardRemove:
    """Return buttons for under the input field, the first of which shares the user's number."""
    if not rows:
        return ReplyKeyboardRemove()
    [share], *others = rows
    keyboard = [[KeyboardButton(share, request_contact=True)]]
    keyboard += [list(map(KeyboardButton, row)) for row in others]
    return ReplyKeyboardMarkup(keyboard, resize_keyboard=True)


def _choose_style(button: RenderedButton) -> str | None:
    if button.is_chosen:
        return KeyboardButtonStyle.SUCCESS
    if button.is_confirmation and button.kind == ButtonKind.DESTRUCTIVE:
        return KeyboardButtonStyle.DANGER
    if button.kind == ButtonKind.PRIMARY:
        return KeyboardButtonStyle.PRIMARY
    return None


def _inline_button(button: RenderedButton) -> InlineKeyboardButton:
    style = _choose_style(button)
    if button.url:
        return InlineKeyboardButton(button.label, url=button.url, style=style)
    return InlineKeyboardButton(button.label, callback_data=button.data, style=style)


def split_html(text: str, separators: Sequence[str] = ("\n\n", "\n", " ")) -> list[str]:
    """Split HTML into chunks within Telegram's limits of length and formatting.

    It is split between paragraphs, or else between lines or words, but never inside an element.
    A quotation that is too long becomes several. Any other such element loses its formatting.
    """
    if fits_in_message(text):
        return [text]
    if quotation := _QUOTATION.fullmatch(text):
        opening_tag, content = quotation.groups()
        return [f"{opening_tag}{chunk}</blockquote>" for chunk in split_html(content)]
    if not separators:
        return _cut_up(text)
    separator, *finer_separators = separators
    chunks: list[str] = []
    for piece in _split_between_elements(text, separator):
        if chunks and fits_in_message(chunks[-1] + separator + piece):
            chunks[-1] += separator + piece
        elif piece.strip():
            chunks.extend(split_html(piece, finer_separators))
    return chunks


def _split_between_elements(text: str, separator: str) -> list[str]:
    pieces: list[str] = []
    open_elements = 0
    for piece in text.split(separator):
        if open_elements:
            pieces[-1] += separator + piece
        else:
            pieces.append(piece)
        closing_tags = piece.count("</")
        opening_tags = piece.count("<") - closing_tags
        open_elements += opening_tags - closing_tags
    return pieces


def _cut_up(text: str) -> list[str]:
    plain = strip_html(text)
    if utf16_length(plain) <= MessageLimit.MAX_TEXT_LENGTH:
        return [text]  # Telegram keeps more of its formatting than cutting would
    wide_chars = utf16_length(plain) - len(plain)
    size = max(MessageLimit.MAX_TEXT_LENGTH - wide_chars, _SAFE_CHUNK_CHARS)
    return [
        html.escape(plain[start : start + size], quote=False)
        for start in range(0, len(plain), size)
    ]
