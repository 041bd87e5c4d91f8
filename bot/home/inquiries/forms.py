"""Forms for writing an inquiry to the organisers and for answering it."""

from __future__ import annotations

from bot.ui.forms.questions import one_question
from bot.ui.parsing.text import paragraph

LONGEST = 3000

words_of = paragraph(LONGEST)
"""Validates an inquiry or answer, whether or not it came through a form."""

INQUIRY = one_question("inquiry", words_of)
ANSWER = one_question("inquiry_answer", words_of)
SUPPLEMENT = one_question("inquiry_supplement", words_of)

ANSWER_BY_LETTER = one_question("inquiry_by_letter", words_of, is_final=True)
"""An email's sender can be forged, so an emailed answer has to be confirmed."""
