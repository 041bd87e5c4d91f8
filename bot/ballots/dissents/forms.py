"""The form for a dissenting opinion."""

from __future__ import annotations

from bot.ui.forms.questions import one_question
from bot.ui.parsing.text import paragraph

LONGEST = 1000
DISSENT = one_question("dissent", paragraph(LONGEST))
