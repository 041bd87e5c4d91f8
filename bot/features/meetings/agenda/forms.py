"""The form that adds and edits an agenda item, and its conversion to and from the record."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.models import AgendaItem
from bot.features.meetings.agenda import parser
from bot.features.meetings.agenda.rules import MAX_NOTES_CHARS, sort_notes
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Question, Tell, TextRules, Widget
from bot.framework.forms.questions import YES, text_question, yes_or_no
from bot.lib.parsing.text import line_parser, name_parser, paragraph_parser
from bot.lib.refusal import Refusal

TITLE = "item_title"
SPEAKER = "item_speaker"
MINUTES = "item_minutes"
"""The question about the item's duration, in minutes."""
FILES = "item_files"
HEARD = "item_heard"
SPOKE = "item_spoke"
REMARKS = "item_remarks"
DECIDED = "item_decided"
REACHED = "item_reached"


def _parse_minutes(text: str) -> str:
    """Accept a duration such as "15" or "15 minutes", and return the number."""
    number = text.strip().partition(" ")[0]
    if number not in map(str, range(1, parser.MAX_ITEM_MINUTES + 1)):
        raise Refusal("item-bad-minutes", limit=parser.MAX_ITEM_MINUTES)
    return number


def _notes_question(key: str) -> Question:
    question = questions.optional_text(key, paragraph_parser(MAX_NOTES_CHARS), Widget.TEXTAREA)
    return replace(question, text=TextRules(max_page_chars=MAX_NOTES_CHARS), tell=Tell.NEVER)


ITEM_FORM = Form(
    "agenda_item",
    (
        text_question(TITLE, name_parser(parser.MAX_ITEM_TITLE_CHARS)),
        questions.optional_text(SPEAKER, line_parser(parser.MAX_SPEAKER_CHARS)),
        questions.files(FILES),
        _notes_question(HEARD),
        _notes_question(SPOKE),
        _notes_question(REMARKS),
        _notes_question(DECIDED),
        questions.switch(REACHED, default=False, tell=Tell.NEVER),
        questions.optional_text(MINUTES, _parse_minutes),
    ),
)


def to_answers(item: AgendaItem) -> Answers:
    reached = yes_or_no(item.is_reached)
    return {
        TITLE: item.title,
        SPEAKER: item.speaker or "",
        FILES: item.files,
        HEARD: item.heard,
        SPOKE: item.spoke,
        REMARKS: item.remarks,
        DECIDED: item.decided,
        REACHED: reached,
        MINUTES: str(item.duration_minutes or ""),
    }


def apply_answers(item: AgendaItem, answers: Answers) -> AgendaItem:
    duration_minutes = int(answers[MINUTES]) if answers[MINUTES] else None
    edited = replace(
        item,
        title=answers[TITLE],
        speaker=answers[SPEAKER] or None,
        files=answers[FILES],
        heard=answers[HEARD],
        spoke=answers[SPOKE],
        remarks=answers[REMARKS],
        decided=answers[DECIDED],
        is_reached=answers[REACHED] == YES,
        duration_minutes=duration_minutes,
    )
    return sort_notes(edited)
