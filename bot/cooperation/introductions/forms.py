"""The form for the optional message that accompanies a contact request."""

from __future__ import annotations

from bot.ui.forms.engine import Form, Widget
from bot.ui.forms.questions import text_question
from bot.ui.parsing.text import paragraph_parser

CONTACT_REQUEST_FORM = Form(
    "introduction", (text_question("text", paragraph_parser(500), Widget.TEXTAREA, optional=True),)
)
