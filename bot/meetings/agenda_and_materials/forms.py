"""Forms for adding and editing agenda items and for uploading materials."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.meetings.agenda_and_materials.parser import format_agenda, parse_agenda
from bot.meetings.agenda_and_materials.rules import MAX_AGENDA_CHARS, MAX_FILES_PER_MESSAGE
from bot.refusal import Refusal
from bot.ui.forms.engine import Form, InputKind, ParseContext, Question
from bot.ui.forms.questions import single_question_form
from bot.ui.parsing.rich_text import RichText, strip_html
from bot.ui.parsing.text import line_parser, paragraph_parser

MAX_CAPTION_CHARS = 300


def normalise_agenda(text: str) -> str:
    """Validate a typed agenda and return it in the format of `format_agenda`."""
    return format_agenda(parse_agenda(paragraph_parser(MAX_AGENDA_CHARS)(text)))


def _parse_single_item(text: str) -> str:
    items = parse_agenda(paragraph_parser(MAX_AGENDA_CHARS)(text))
    if len(items) > 1:
        raise Refusal("agenda-one-item", count=len(items))
    return format_agenda(items)


ADD_ITEMS_FORM = single_question_form("agenda_add", normalise_agenda)
EDIT_ITEM_FORM = single_question_form("agenda_item", _parse_single_item)


def parse_caption(message: RichText) -> str:
    """Return an upload's caption as one plain line, or ""; raise Refusal if too long."""
    caption = strip_html(message.html)
    return line_parser(MAX_CAPTION_CHARS)(caption) if caption.strip() else ""


def _merge_messages(parts: Sequence[RichText]) -> RichText:
    files = [file for part in parts for file in part.files]
    if len(files) > MAX_FILES_PER_MESSAGE:
        raise Refusal("materials-too-many-at-once", limit=MAX_FILES_PER_MESSAGE)
    return RichText(" ".join(part.html for part in parts if part.html), " ".join(files))


def _parse_files(text: str, _context: ParseContext) -> str:
    try:
        message = RichText.from_json(text)
    except ValueError:
        raise Refusal("materials-no-file") from None
    if not message.file:
        raise Refusal("materials-no-file")
    parse_caption(message)
    return message.to_json()


def _parse_single_file(text: str, context: ParseContext) -> str:
    message = RichText.from_json(_parse_files(text, context))
    if len(message.files) > 1:
        raise Refusal("materials-one-file", count=len(message.files))
    return message.to_json()


_FILES_QUESTION = Question(
    "text",
    _parse_files,
    input_kind=InputKind.MESSAGE,
    join_parts=_merge_messages,
    requires_text=False,
)
MEETING_MATERIALS_FORM = Form("files_of_meeting", (_FILES_QUESTION,))
ITEM_MATERIALS_FORM = Form("files_of_item", (_FILES_QUESTION,))
REPLACE_MATERIAL_FORM = Form("file_again", (replace(_FILES_QUESTION, parse=_parse_single_file),))
