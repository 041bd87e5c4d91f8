"""Forms for the signatories, edited and signed files, and corrections of minutes."""

from __future__ import annotations

from bot.meetings.minutes_approval.rules import read_heads
from bot.ui.forms.engine import Form
from bot.ui.forms.questions import SCANS, attachment, one_question
from bot.ui.parsing.text import name, paragraph

_LONGEST_NAME = 150


def heads(text: str) -> str:
    """Return the stripped text; raise Refusal if any name in it is invalid."""
    named = [each for lines in read_heads(text).values() for each in lines]
    for each in named or [text]:
        name(_LONGEST_NAME)(each)
    return text.strip()


HEADS = one_question("minutes_heads", heads)
WRITTEN = (".docx", ".doc", ".odt", ".rtf", ".pdf")
CORRECTED = Form("minutes_file", (attachment("minutes_file", kinds=WRITTEN, optional=False),))
SIGNED = Form("minutes_scan", (attachment("minutes_scan", kinds=SCANS, optional=False),))
CORRECTION = one_question("minutes_correction", paragraph(1000), is_final=True)
