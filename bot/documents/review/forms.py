"""Forms for a round's deadline, a comment, a returned file and an explained answer."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from bot.documents.library.forms import TEXT_EXTENSIONS
from bot.documents.review.rules import MAX_COMMENT_CHARS, MAX_DURATION, Conclusion
from bot.refusal import Refusal
from bot.ui.forms.engine import Form, ParseContext
from bot.ui.forms.questions import (
    file_question,
    future_date_question,
    parse_future_date_answer,
    single_question_form,
)
from bot.ui.parsing.text import paragraph_parser

MAX_EXPLANATION_CHARS = 1000


def _parse_due(text: str, context: ParseContext) -> str:
    due = parse_future_date_answer(text, context)
    if date.fromisoformat(due) > (latest := context.now.date() + MAX_DURATION):
        raise Refusal("round-too-long", latest=latest)
    return due


_DUE = replace(future_date_question("round_due"), parse=_parse_due)
OPENING_FORM = Form("round", (_DUE,), is_irreversible=True)
EXTENSION_FORM = Form("round_extension", (_DUE,))
COMMENT_FORM = single_question_form("round_comment", paragraph_parser(MAX_COMMENT_CHARS))
RETURNED_FILE_FORM = Form(
    "round_file", (file_question("round_file", extensions=TEXT_EXTENSIONS, optional=False),)
)
EXPLANATION_FORMS = {
    conclusion: single_question_form(
        f"comment_{conclusion}", paragraph_parser(MAX_EXPLANATION_CHARS)
    )
    for conclusion in (Conclusion.PARTLY, Conclusion.REJECTED)
}
"""The conclusions that must be explained."""
