"""Forms for a new milestone and for the template's assembly date."""

from __future__ import annotations

import re
from datetime import date

from bot.refusal import Refusal
from bot.roadmap.milestones.rules import Phase
from bot.roadmap.planning.rules import anchor_of, numbers, offsets
from bot.ui.forms.engine import Asked, Form, Question
from bot.ui.forms.questions import choice, day_ahead, read_day_ahead, typed
from bot.ui.parsing.dates import calendar_date
from bot.ui.parsing.text import line, name, paragraph

_INN_AT_END = re.compile(r"(?<![0-9])([0-9]{12}|[0-9]{10})$")


def inn_in(text: str) -> str:
    """Return the 10- or 12-digit taxpayer number (ИНН) that ends the text, or raise Refusal."""
    found = _INN_AT_END.search(text)
    if found is None:
        raise Refusal("roadmap-responsible-shape")
    return found.group(1)


def _responsible(text: str) -> str:
    written = line(150)(text)
    inn_in(written)
    return written


def _needs(text: str) -> str:
    return ", ".join(map(str, numbers(text)))


def _offsets(text: str) -> str:
    return ", ".join(map(str, offsets(text)))


def _anchor(text: str, asked: Asked) -> str:
    """Accept a past or future date; one without a year means its next occurrence."""
    try:
        anchor = calendar_date(text, asked.today)
    except Refusal:
        anchor = date.fromisoformat(read_day_ahead(text, asked))
    return anchor_of(anchor.toordinal()).isoformat()


LONGEST_TITLE = 120
MILESTONE = Form(
    "milestone",
    (
        typed("responsible", _responsible),
        typed("milestone_title", name(LONGEST_TITLE)),
        choice("phase", tuple(Phase)),
        day_ahead("milestone_due"),
        typed("yields", paragraph(300)),
        typed("needs_done", _needs, optional=True),
        typed("offsets", _offsets, optional=True),
    ),
)
ANCHOR = Form("anchor", (Question("text", _anchor),))
