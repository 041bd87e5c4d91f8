"""Forms for the reason of a suspension or exclusion. An exclusion also asks to type the INN."""

from __future__ import annotations

from bot.ui.forms.engine import Form
from bot.ui.forms.questions import one_question, typed
from bot.ui.parsing.identifiers import inn
from bot.ui.parsing.text import paragraph

EXCLUSION = Form(
    "exclusion", (typed("text", paragraph(1000)), typed("inn_again", inn)), prepares=True
)

SUSPENSION = one_question("suspension", paragraph(500), is_final=True)
