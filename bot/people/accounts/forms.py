"""How somebody is called who came without a name: an e-mail address has none."""

from __future__ import annotations

from bot.ui.forms.questions import one_question
from bot.ui.parsing.text import name

PERSON_NAME = one_question("person_name", name(100))
