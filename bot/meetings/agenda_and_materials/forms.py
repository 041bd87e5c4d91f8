"""Forms for adding and editing agenda items and for uploading materials."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from bot.meetings.agenda_and_materials.formatting import agenda_preview_text
from bot.meetings.agenda_and_materials.parser import (
    decode_agenda,
    format_agenda,
    parse_agenda,
    parse_edited_agenda,
    parse_item,
)
from bot.meetings.agenda_and_materials.rules import (
    MAX_AGENDA_CHARS,
    MAX_AGENDA_ITEMS,
    MAX_FILES_PER_MESSAGE,
)
from bot.meetings.overview.rules import AgendaItem
from bot.refusal import Refusal
from bot.ui.forms.engine import Answers, Form, InputKind, ParseContext, Question, Widget
from bot.ui.forms.questions import (
    ORIGINAL_TEXT_KEY,
    left_out_text,
    single_question_form,
)
from bot.ui.parsing.rich_text import RichText, strip_html
from bot.ui.parsing.text import line_parser, paragraph_parser
from bot.ui.screen import Text

MAX_CAPTION_CHARS = 300
MAX_NOTICE_CHARS = 4000

_CORRECTION = re.compile(
    r"(?:[−–—-]|убрать|удалить|remove|delete) ?(?:(?:пункты?|п\.|вопросы?|items?) ?)?(?:№ ?)?"
    r"(?P<removed>[0-9]{1,2}(?:(?:, ?| и | and )[0-9]{1,2}){0,30})\.?$"
    r"|(?!1[.)].*\s2[.)])[0-9]{1,2}[.)](?![0-9])|\+",
    re.IGNORECASE | re.DOTALL,
)
"""The start of "remove 2", "2. New text" or "+ New item", but not of a whole numbered agenda."""


def agenda_question(key: str) -> Question:
    """Build a question that takes a whole agenda, and after that corrections of single items."""
    return Question(
        key,
        lambda stored, _context: stored,
        widget=Widget.TEXTAREA,
        parse_many=partial(apply_agenda_text, key),
        display=lambda stored: agenda_preview_text(decode_agenda(stored)),
        recognises=lambda text: bool(_CORRECTION.match(text)),
        notes=partial(_agenda_notes, key),
        correction_hint=Text("agenda-how-to-correct"),
    )


def apply_agenda_text(key: str, text: str, context: ParseContext) -> dict[str, str]:
    """Return the answers that a new agenda or a correction changes; raise Refusal if invalid."""
    paragraph_parser(MAX_NOTICE_CHARS)(text)
    stored = context.answers.get(key, "")
    if context.is_whole_answer and (edited := parse_edited_agenda(text, stored)):
        return {key: _format_within_limits(edited)}
    items = [] if context.is_whole_answer else list(decode_agenda(stored))
    correction = _CORRECTION.match(text)
    if not (items and correction):
        agenda = parse_agenda(text).items
        if len(items) > 1 and len(agenda) == 1 and "\n" not in text:
            raise Refusal("agenda-not-a-correction")
        return {key: _format_within_limits(agenda), ORIGINAL_TEXT_KEY: text}
    numbers = set(map(int, re.findall("[0-9]+", correction[0]))) or {len(items) + 1}
    new_items = [] if correction["removed"] else [_parse_single_item(text.removeprefix("+"))]
    for number in sorted(numbers, reverse=True):
        if not 1 <= number <= len(items) + len(new_items):
            raise Refusal("agenda-no-such-number", number=number, count=len(items))
        items[number - 1 : number] = new_items
    return {key: _format_within_limits(items)}


def _format_within_limits(items: Sequence[AgendaItem]) -> str:
    if not items:
        raise Refusal("agenda-last-item")
    if len(items) > MAX_AGENDA_ITEMS:
        raise Refusal("agenda-too-many", count=len(items), limit=MAX_AGENDA_ITEMS)
    return paragraph_parser(MAX_AGENDA_CHARS)(format_agenda(items))


def _agenda_notes(key: str, answers: Answers) -> list[Text]:
    original = answers.get(ORIGINAL_TEXT_KEY)
    left_out = parse_agenda(original).left_out if original else ()
    still_out = [line for line in left_out if line not in answers[key]]
    return left_out_text(still_out)


def _parse_single_item(text: str) -> AgendaItem:
    return parse_item(paragraph_parser(MAX_AGENDA_CHARS)(text))


ADD_ITEMS_FORM = Form("agenda_add", (agenda_question("text"),), is_irreversible=True)
EDIT_ITEM_FORM = single_question_form(
    "agenda_item", lambda text: format_agenda([_parse_single_item(text)]), Widget.LINE
)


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
)
MEETING_MATERIALS_FORM = Form("files_of_meeting", (_FILES_QUESTION,))
ITEM_MATERIALS_FORM = Form("files_of_item", (_FILES_QUESTION,))
REPLACE_MATERIAL_FORM = Form("file_again", (replace(_FILES_QUESTION, parse=_parse_single_file),))
