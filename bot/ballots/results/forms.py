"""How a decision is worded: one question, with a review where everybody is told."""

from __future__ import annotations

from bot.ui.forms.questions import one_question
from bot.ui.parsing.text import paragraph

LONGEST = 1000
RESOLUTION = one_question("resolution", paragraph(LONGEST))
"""While the minutes are a draft."""

TOLD_RESOLUTION = one_question("told_resolution", paragraph(LONGEST), is_final=True)
"""For a decision without a meeting: its result went out with other words."""
