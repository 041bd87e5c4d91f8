"""The form for a person's name, which an email sign-in does not provide."""

from __future__ import annotations

from bot.ui.forms.questions import single_question_form
from bot.ui.parsing.text import name_parser

PERSON_NAME_FORM = single_question_form("person_name", name_parser(100))
