"""The form that finds the person to get a role, by part of their name."""

from __future__ import annotations

from bot.ui.forms.questions import one_question
from bot.ui.parsing.text import line

WHO = one_question("role_person", line(60))
