"""Forms for rewording a decision."""

from __future__ import annotations

from bot.ui.forms.questions import one_question
from bot.ui.parsing.text import paragraph

LONGEST = 1000
RESOLUTION = one_question("resolution", paragraph(LONGEST))
"""For a decision taken at a meeting, while the minutes are still a draft."""

TOLD_RESOLUTION = one_question("told_resolution", paragraph(LONGEST), is_final=True)
"""For a decision without a meeting; needs confirmation because everyone is notified."""
