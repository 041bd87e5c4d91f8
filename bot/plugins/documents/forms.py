"""The forms that create and edit a document, a version, a review and a comment."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta

from bot.framework.forms import questions
from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext, Tell, Widget
from bot.framework.forms.questions import picked_id
from bot.lib.parsing.text import line_parser, paragraph_parser
from bot.lib.refusal import Refusal

MAX_TITLE_CHARS = 120
MAX_NOTE_CHARS = 500
MAX_COMMENT_CHARS = 3800
MAX_EXPLANATION_CHARS = 1000
MAX_REVIEW_DURATION = timedelta(days=184)

TITLE = "document_title"
FIRST_FILE = "document_file"
DRAFTER = "document_drafter"
FILE = "version_file"
NOTE = "version_note"
SEND = "version_send"
DUE = "review_due"
REVIEW_NOTE = "review_note"
TEXT = "comment_text"
FILES = "comment_files"
EXPLANATION = "comment_explanation"

DOCUMENT_FORM = Form(
    "document",
    (
        questions.text_question(TITLE, line_parser(MAX_TITLE_CHARS)),
        questions.file_question(FIRST_FILE, extensions=()),
        questions.pick_organisation(DRAFTER, optional=True, tell=Tell.NEVER),
    ),
)
"""The form of a document. Its file becomes version 1, and may be left for the drafter to upload."""

_parse_note = paragraph_parser(MAX_NOTE_CHARS)

VERSION_FORM = Form(
    "document_version",
    (
        questions.file_question(FILE, extensions=(), optional=False),
        questions.text_question(NOTE, _parse_note, Widget.TEXTAREA, optional=True),
        questions.switch(SEND, default=False, tell=Tell.NEVER),
    ),
)


def _parse_due(text: str, context: ParseContext) -> str:
    due = questions.parse_future_date_answer(text, context)
    latest = context.today + MAX_REVIEW_DURATION
    if date.fromisoformat(due) > latest:
        raise Refusal("review-too-long", latest=latest)
    return due


REVIEW_FORM = Form(
    "review",
    (
        replace(questions.future_date_question(DUE), parse=_parse_due, tell=Tell.ALWAYS),
        replace(
            questions.text_question(REVIEW_NOTE, _parse_note, Widget.TEXTAREA, optional=True),
            default="",
        ),
    ),
)

COMMENT_FORM = Form(
    "comment",
    (
        replace(questions.formatted_text(TEXT, limit=MAX_COMMENT_CHARS), optional=True),
        questions.files(FILES),
    ),
)

EXPLANATION_FORM = Form(
    "comment_answer",
    (
        questions.text_question(
            EXPLANATION, paragraph_parser(MAX_EXPLANATION_CHARS), Widget.TEXTAREA
        ),
    ),
)


def read_drafter_id(answers: Answers) -> int | None:
    """Return the organisation that drafts a document, or None if the staff do."""
    return picked_id(answers.get(DRAFTER))
