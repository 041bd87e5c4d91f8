"""Forms for a round's deadline, a comment, a returned file and an explained answer."""

from __future__ import annotations

from bot.documents.library.forms import TEXT_EXTENSIONS
from bot.documents.review.rules import MAX_COMMENT_CHARS, Conclusion
from bot.ui.forms.engine import Form
from bot.ui.forms.questions import file_question, future_date_question, single_question_form
from bot.ui.parsing.text import paragraph_parser

MAX_EXPLANATION_CHARS = 1000

_DUE = future_date_question("round_due")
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
