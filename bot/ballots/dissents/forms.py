"""The form for a dissenting opinion."""

from __future__ import annotations

from bot.ui.forms.questions import single_question_form
from bot.ui.parsing.text import paragraph_parser

MAX_DISSENT_CHARS = 1000
DISSENT_FORM = single_question_form("dissent", paragraph_parser(MAX_DISSENT_CHARS))
