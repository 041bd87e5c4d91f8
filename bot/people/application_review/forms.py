"""Reviewer forms: a question to the applicant, and reasons for a return or a refusal."""

from __future__ import annotations

from bot.ui.forms.questions import one_question
from bot.ui.parsing.text import paragraph

LONGEST = 1000

QUESTION = one_question("question", paragraph(LONGEST))
RETURN_REASON = one_question("return_reason", paragraph(LONGEST))
REFUSAL_REASON = one_question("refusal_reason", paragraph(LONGEST), is_final=True)
