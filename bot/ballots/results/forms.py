"""Forms for rewording a decision."""

from __future__ import annotations

from bot.ui.forms.questions import single_question_form
from bot.ui.parsing.text import paragraph_parser

MAX_RESOLUTION_CHARS = 1000
RESOLUTION_FORM = single_question_form("resolution", paragraph_parser(MAX_RESOLUTION_CHARS))
"""For a decision taken at a meeting, while the minutes are still a draft."""

ANNOUNCED_RESOLUTION_FORM = single_question_form(
    "told_resolution", paragraph_parser(MAX_RESOLUTION_CHARS), is_irreversible=True
)
"""For a decision without a meeting; needs confirmation because everyone is notified."""
