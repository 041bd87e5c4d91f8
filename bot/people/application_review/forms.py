"""Reviewer forms: a question to the applicant, and reasons for a return or a refusal."""

from __future__ import annotations

from bot.ui.forms.questions import single_question_form
from bot.ui.parsing.text import paragraph_parser

MAX_TEXT_CHARS = 1000

QUESTION_FORM = single_question_form("question", paragraph_parser(MAX_TEXT_CHARS))
RETURN_REASON_FORM = single_question_form("return_reason", paragraph_parser(MAX_TEXT_CHARS))
REFUSAL_REASON_FORM = single_question_form(
    "refusal_reason", paragraph_parser(MAX_TEXT_CHARS), is_irreversible=True
)
