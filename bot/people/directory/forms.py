"""The form for the optional message that accompanies a contact request."""

from __future__ import annotations

from bot.ui.forms.engine import Form
from bot.ui.forms.questions import typed
from bot.ui.parsing.text import paragraph

INTRODUCTION = Form("introduction", (typed("text", paragraph(500), optional=True),))
