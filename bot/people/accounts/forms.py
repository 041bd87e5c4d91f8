"""The form for a person's name, which an email sign-in does not provide."""

from __future__ import annotations

from bot.ui.forms.questions import one_question
from bot.ui.parsing.text import name

PERSON_NAME = one_question("person_name", name(100))
