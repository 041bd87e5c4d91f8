"""Forms for the content of an announcement, its correction and the time of sending.

An announcement is assembled from source messages: the chat messages that its author sent. They are
passed around as a mapping of message id (a string) to `RichText` JSON.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.announcements.composing.rules import check_file_count, check_text_length
from bot.refusal import Refusal
from bot.ui.forms.engine import Form, InputKind, ParseContext, Question, Widget
from bot.ui.parsing.datetimes import parse_future_datetime
from bot.ui.parsing.rich_text import (
    RichText,
    html_text_length,
    html_to_text_with_urls,
    sanitise_html,
)


def parse_message_answer(answer: str) -> RichText:
    """Decode a form answer that holds `RichText` JSON; raise Refusal for anything else."""
    try:
        return RichText.from_json(answer)
    except ValueError:
        raise Refusal("form-expects-message") from None


def answer_as_plain_text(answer: str) -> str:
    """Convert a `RichText` JSON answer to plain text that the user can copy and edit."""
    return html_to_text_with_urls(parse_message_answer(answer).html)


def merge_source_messages(messages: Mapping[str, str]) -> RichText:
    """Join messages (id to `RichText` JSON) in id order into one sanitised announcement.

    Raises:
        Refusal: If the text is empty or too long, or there are too many files.
    """
    parts = [RichText.from_json(messages[message_id]) for message_id in sorted(messages, key=int)]
    return _validate_and_sanitise(_join_parts(parts))


def drop_earlier_texts(messages: Mapping[str, str]) -> dict[str, str]:
    """Return the messages (id to `RichText` JSON) with all files but only the last text."""
    *earlier_ids, last_id = sorted(messages, key=int)
    files = {key: RichText.from_json(messages[key]).file for key in earlier_ids}
    earlier = {key: RichText("", file).to_json() for key, file in files.items() if file}
    return earlier | {last_id: messages[last_id]}


def _parse_content(answer: str, _context: ParseContext) -> str:
    return _validate_and_sanitise(parse_message_answer(answer)).to_json()


def _validate_and_sanitise(content: RichText) -> RichText:
    characters = html_text_length(content.html)
    if content.file and not characters:
        raise Refusal("compose-files-need-text")
    check_text_length(characters)
    return _sanitise(content)


def _sanitise(content: RichText) -> RichText:
    return replace(content, html=sanitise_html(content.html))


def sanitise_source_messages(messages: Mapping[str, str]) -> dict[str, str]:
    """Return the messages (id to `RichText` JSON) with unsafe markup removed."""
    return {key: _sanitise(RichText.from_json(part)).to_json() for key, part in messages.items()}


def _join_parts(parts: Sequence[RichText]) -> RichText:
    files = [part.file for part in parts if part.file]
    check_file_count(len(files))
    html = "\n\n".join(part.html for part in parts if part.html)
    if html:
        check_text_length(html_text_length(html))
    return RichText(html, " ".join(files))


_TEXT_QUESTION = Question(
    "text",
    _parse_content,
    widget=Widget.TEXTAREA,
    input_kind=InputKind.MESSAGE,
    display=answer_as_plain_text,
)
ANNOUNCEMENT_FORM = Form("announcement", (replace(_TEXT_QUESTION, join_parts=_join_parts),))


def _parse_corrected_text(answer: str, _context: ParseContext) -> str:
    content = parse_message_answer(answer)
    if content.file:
        raise Refusal("corrections-text-only")
    check_text_length(html_text_length(content.html))
    return RichText(sanitise_html(content.html)).to_json()


CORRECTION_FORM = Form("correction", (replace(_TEXT_QUESTION, parse=_parse_corrected_text),))


def _parse_send_time(text: str, context: ParseContext) -> str:
    zone = ZoneInfo(str(context.now.tzinfo))  # narrows the type: `now` always has a ZoneInfo
    return parse_future_datetime(text, context.now, zone).isoformat()


_SEND_TIME_QUESTION = Question(
    "announcement_at", _parse_send_time, widget=Widget.DATETIME, display=datetime.fromisoformat
)


SEND_TIME_FORM = Form("announcement_time", (_SEND_TIME_QUESTION,))
