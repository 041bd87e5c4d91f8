"""Forms for the notes on an agenda item. Their subject is an encoded `NotesLocation`."""

from __future__ import annotations

from bot.ui.forms.engine import Form
from bot.ui.forms.questions import one_question, typed
from bot.ui.parsing.text import paragraph, reason

LONGEST = 2000


PART = Form("minutes_part", (typed("minutes_part", paragraph(LONGEST)),))
PART_AGAIN = Form("minutes_part_again", (typed("minutes_part", paragraph(LONGEST), optional=True),))
"""For a section that already has text, which may also be deleted."""

ADMISSION = one_question("item_added", reason(300))
"""Asks why the chair allows a decision on an item that was not in the meeting notice."""
