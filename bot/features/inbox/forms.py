"""The forms for writing to the organisers and for their answer."""

from __future__ import annotations

from dataclasses import replace

from bot.features.inbox.models import MAX_TEXT_CHARS
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Question, TextRules
from bot.framework.forms.rehearsal import commonest_notice
from bot.framework.forms.reviews import Review
from bot.framework.screen import Text, Value
from bot.lib.parsing.rich_text import RichText

TEXT = "inbox_text"
FILES = "inbox_files"
ANSWER_TEXT = "inbox_answer_text"
ANSWER_FILES = "inbox_answer_files"


def _text(key: str) -> Question:
    question = questions.formatted_text(key, limit=MAX_TEXT_CHARS)
    return replace(question, text=TextRules(max_page_chars=MAX_TEXT_CHARS))


ITEM_FORM = Form(
    "inbox_item",
    (replace(_text(TEXT), optional=True), questions.files(FILES)),
    is_sent_at_once=True,
)
"""The form for writing to the organisers.

It has no review step, because people assume that a message is sent once they have written it.
"""
ANSWER_FORM = Form("inbox_answer", (_text(ANSWER_TEXT), questions.files(ANSWER_FILES)))


def review_answer(recipient: Value) -> Review:
    return Review(
        Text("inbox-answer-review"),
        Text.of("inbox-to", name=recipient),
        cards=commonest_notice,
        edits=[{ANSWER_TEXT: Text("label-inbox_answer_text")}],
        quoted_keys=[ANSWER_TEXT],
        hint=Text("form-may-attach"),
    )


def message(answers: Answers) -> RichText:
    return RichText(answers.get(TEXT, ""), answers.get(FILES, ""))


def answer(answers: Answers) -> RichText:
    return RichText(answers[ANSWER_TEXT], answers[ANSWER_FILES])
