"""Splits a rendered screen into Telegram messages and builds their keyboards."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from telegram import (
    InlineKeyboardButton,
    InlineKeyboardMarkup,
    InputFile,
)
from telegram.constants import KeyboardButtonStyle, MessageLimit, ParseMode

from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.framework.screen import ButtonKind
from bot.lib.parsing.rich_text import fits_in_message
from bot.lib.parsing.splitting import split_html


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
