"""The form that adds and edits an agenda item, and its conversion to and from the record."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.agenda import parser
from bot.features.assembly.agenda.rules import MAX_NOTES_CHARS
from bot.features.assembly.models import AgendaItem
from bot.framework.forms import questions
from bot.framework.forms.engine import Answers, Form, Question, Tell, Widget
from bot.framework.forms.questions import NO, YES, text_question
from bot.lib.parsing.text import line_parser, name_parser, paragraph_parser
from bot.lib.refusal import Refusal

TITLE, SPEAKER, MINUTES, FILES = "item_title", "item_speaker", "item_minutes", "item_files"
HEARD, SPOKE, DECIDED, REACHED = "item_heard", "item_spoke", "item_decided", "item_reached"


def _parse_minutes(text: str) -> str:
    number = text.strip().partition(" ")[0]
    if number not in map(str, range(1, parser.MAX_ITEM_MINUTES + 1)):
        raise Refusal("item-bad-minutes", limit=parser.MAX_ITEM_MINUTES)
    return number


def _notes_question(key: str) -> Question:
    question = questions.optional_text(key, paragraph_parser(MAX_NOTES_CHARS), Widget.TEXTAREA)
    return replace(question, max_page_chars=MAX_NOTES_CHARS, tell=Tell.NEVER)


ITEM_FORM = Form(
    "agenda_item",
    (
        text_question(TITLE, name_parser(parser.MAX_ITEM_TITLE_CHARS)),
        questions.optional_text(SPEAKER, line_parser(parser.MAX_SPEAKER_CHARS)),
        questions.files(FILES),
        *map(_notes_question, (HEARD, SPOKE, DECIDED)),
        questions.switch(REACHED, default=False, tell=Tell.NEVER),
        questions.optional_text(MINUTES, _parse_minutes),
    ),
)


def to_answers(item: AgendaItem) -> Answers:
    return {
        TITLE: item.title,
        SPEAKER: item.speaker or "",
        FILES: item.files,
        HEARD: item.heard,
        SPOKE: item.spoke,
        DECIDED: item.decided,
        REACHED: YES if item.is_reached else NO,
        MINUTES: str(item.duration_minutes or ""),
    }


def apply_answers(item: AgendaItem, answers: Answers) -> AgendaItem:
    return replace(
        item,
        title=answers[TITLE],
        speaker=answers[SPEAKER] or None,
        files=answers[FILES],
        heard=answers[HEARD],
        spoke=answers[SPOKE],
        decided=answers[DECIDED],
        is_reached=answers[REACHED] == YES,
        duration_minutes=int(answers[MINUTES]) if answers[MINUTES] else None,
    )
