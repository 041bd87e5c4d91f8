"""Chooses what to send in place of a message that Telegram has refused.

Each fallback gives up one part of the message, such as a date entity or a link button. The sender
tries them one after another, for replies, notices and edits alike, until one passes.
"""

from __future__ import annotations

import html
import re
from collections.abc import Callable
from dataclasses import replace

from telegram import InlineKeyboardMarkup
from telegram.constants import MessageLimit

from bot.channels.telegram.message_layout import MessagePart
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.runtime.delivery.channel import SendFailure, SendOutcome

Fallback = Callable[[MessagePart], list[MessagePart]]
"""Returns the messages to send instead; none if the message lacks the part that it gives up."""

_DATE_TAG = re.compile(r"</?tg-time[^<>]*>")
_MENU_COMMAND = "/menu"
_HOPELESS = re.compile(
    "topic_|thread not found|rights|message_id_invalid|to edit|can't be edited|chat_write"
    "|banned|restricted|channel_private|admin_required|chat_send_plain"
)
"""Matches a refusal of the chat or of the edited message, where no other content would pass."""
_FILES_FORBIDDEN = re.compile(
    "(rights to send |chat_send_)(doc|photo|video|round|voice|music|audio|media)"
)
"""Matches the refusal of a group that may take texts, but not this kind of file."""


def _without_dates(part: MessagePart) -> list[MessagePart]:
    """Leave dates as ordinary text. Telegram refuses an entity over three years ahead.

    Source: https://github.com/tdlib/telegram-bot-api/issues/852
    """
    if not (part.parse_mode and _DATE_TAG.search(part.text)):
        return []
    return [replace(part, text=_DATE_TAG.sub("", part.text))]


def _without_formatting(part: MessagePart) -> list[MessagePart]:
    if not (part.parse_mode and part.text):
        return []
    return [replace(part, text=html_to_text_with_urls(part.text), parse_mode=None)]


def _with_links_as_text(part: MessagePart) -> list[MessagePart]:
    """Write link buttons out below the text. Telegram refuses one to "localhost", for example."""
    if part.markup is None:
        return []
    links = []
    rows = []
    for row in part.markup.inline_keyboard:
        links += [f"{button.text}: {button.url}" for button in row if button.url]
        other_buttons = [button for button in row if not button.url]
        if other_buttons:
            rows.append(other_buttons)
    if not links:
        return []
    markup = InlineKeyboardMarkup(rows) if rows else None
    return [replace(_append(part, "\n".join(links)), markup=markup)]


def _without_buttons(part: MessagePart) -> list[MessagePart]:
    """Put the command that opens the menu in place of the buttons."""
    if part.markup is None:
        return []
    return [replace(_append(part, _MENU_COMMAND), markup=None)]


def _in_two(part: MessagePart) -> list[MessagePart]:
    """Send a caption apart from its file, or a long text as two plain halves."""
    if part.document and part.text:
        return [replace(part, text="", markup=None), replace(part, document=None)]
    text = html_to_text_with_urls(part.text) if part.parse_mode else part.text
    if len(text) <= MessageLimit.CAPTION_LENGTH:
        return []
    middle = len(text) // 2
    cut = text.rfind("\n", middle // 2, middle)
    if cut < 0:
        cut = text.rfind(" ", middle // 2, middle)
    if cut < 0:
        cut = middle
    plain = replace(part, parse_mode=None)
    return [replace(plain, text=text[:cut], markup=None), replace(plain, text=text[cut:])]


def _append(part: MessagePart, plain_text: str) -> MessagePart:
    addition = html.escape(plain_text, quote=False) if part.parse_mode else plain_text
    return replace(part, text=f"{part.text}\n\n{addition}".strip())


_FALLBACKS_BY_WORDS: tuple[tuple[str, tuple[Fallback, ...]], ...] = (
    (r"button|reply.markup|keyboard", (_with_links_as_text, _without_buttons)),
    (r"(?<![a-z])date(?![a-z])", (_without_dates, _without_formatting)),
    (r"entit", (_without_formatting,)),
    (r"too.long", (_in_two,)),
)
"""The fallbacks for the part that a refusal names. The first row that helps is used."""
_FOR_ANY_REFUSAL = (_without_formatting, _with_links_as_text, _without_buttons)


def for_named_part(part: MessagePart, failure: SendFailure) -> list[MessagePart]:
    """Return the message without the part that the refusal names; [] if it names none."""
    for words, fallbacks in _FALLBACKS_BY_WORDS:
        if re.search(words, failure.detail.lower()):
            simpler = _apply_first(fallbacks, part)
            if simpler:
                return simpler
    return []


def simplify(part: MessagePart, failure: SendFailure) -> list[MessagePart]:
    """Return the messages to try after any refusal; [] if there is nothing left to try."""
    return for_named_part(part, failure) or _apply_first(_FOR_ANY_REFUSAL, part)


def is_hopeless(failure: SendFailure) -> bool:
    """Return whether the refusal is not about the content, as that of a closed topic is not."""
    detail = failure.detail.lower()
    is_about_button = "button" in detail  # such a refusal quotes a link, with any words in it
    if is_about_button or _FILES_FORBIDDEN.search(detail):
        return False
    return _HOPELESS.search(detail) is not None


def is_about_file(part: MessagePart, failure: SendFailure) -> bool:
    """Return whether the same message might pass with its file in another form."""
    if failure.outcome is not SendOutcome.REJECTED or _FILES_FORBIDDEN.search(
        failure.detail.lower()
    ):
        return False
    return not (is_hopeless(failure) or for_named_part(part, failure))


def _apply_first(fallbacks: tuple[Fallback, ...], part: MessagePart) -> list[MessagePart]:
    for fallback in fallbacks:
        simpler = fallback(part)
        if simpler:
            return simpler
    return []
