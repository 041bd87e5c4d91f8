"""What is asked about the minutes: the words of one part of an item."""

from __future__ import annotations

from bot.ui.forms.engine import Form
from bot.ui.forms.questions import one_question, typed
from bot.ui.parsing.text import paragraph, reason

LONGEST = 2000


PART = Form("minutes_part", (typed("minutes_part", paragraph(LONGEST)),))
PART_AGAIN = Form("minutes_part_again", (typed("minutes_part", paragraph(LONGEST), optional=True),))
"""The part says something already, which may also be deleted."""

ADMISSION = one_question("item_added", reason(300))
"""Why the chair lets an item be decided that came after the notice."""
