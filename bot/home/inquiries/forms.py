"""The text of a message to the organisers, and of an answer."""

from __future__ import annotations

from bot.ui.forms.questions import one_question
from bot.ui.parsing.text import paragraph

LONGEST = 3000

words_of = paragraph(LONGEST)
"""Reads what stands in a message that no form has asked for."""

INQUIRY = one_question("inquiry", words_of)
ANSWER = one_question("inquiry_answer", words_of)
SUPPLEMENT = one_question("inquiry_supplement", words_of)

ANSWER_BY_LETTER = one_question("inquiry_by_letter", words_of, is_final=True)
"""Anybody can write a letter in an organiser's name: it answers once they have pressed."""
