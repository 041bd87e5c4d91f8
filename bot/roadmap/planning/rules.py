"""The roadmap template, and parsers for prerequisites and reminder offsets."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

from bot.refusal import Refusal
from bot.roadmap.milestones.rules import Phase
from bot.work_calendar import WorkCalendar

MAX_MILESTONES = 200
"""Keeps the roadmap small enough to read as one table."""

MAX_OFFSET_DAYS = 366
MAX_OFFSETS = 10
_MIN_ASSEMBLY_DATE = date(2010, 1, 1)
_MAX_ASSEMBLY_DATE = date(2099, 12, 31)


class TemplateRole(StrEnum):
    """Who owns a template milestone: anchor organisation, development centre or authority."""

    HOST = "host"
    CENTRE = "centre"
    AUTHORITY = "authority"


@dataclass(frozen=True)
class TemplateMilestone:
    """A milestone in the roadmap template."""

    code: str
    phase: Phase
    offset_days: int
    """The due date, in days after the general assembly."""
    role: TemplateRole
    needs: tuple[str, ...] = ()
    """Codes of the prerequisite milestones."""


TEMPLATE = (
    TemplateMilestone("m01", Phase.INITIATION, -574, TemplateRole.AUTHORITY),
    TemplateMilestone("m02", Phase.INITIATION, -18, TemplateRole.HOST, ("m01",)),
    TemplateMilestone("m03", Phase.INITIATION, -4, TemplateRole.CENTRE, ("m02",)),
    TemplateMilestone("m04", Phase.ASSEMBLY, 0, TemplateRole.HOST, ("m03",)),
    TemplateMilestone("m05", Phase.LEGAL_FORM, 24, TemplateRole.CENTRE, ("m04",)),
    TemplateMilestone("m06", Phase.STRATEGY, 45, TemplateRole.CENTRE, ("m04",)),
    TemplateMilestone("m07", Phase.STRATEGY, 52, TemplateRole.HOST, ("m06",)),
    TemplateMilestone("m08", Phase.STRATEGY, 66, TemplateRole.CENTRE, ("m06", "m07")),
    TemplateMilestone("m09", Phase.LEGAL_FORM, 80, TemplateRole.HOST, ("m05",)),
    TemplateMilestone("m10", Phase.AGREEMENT, 101, TemplateRole.CENTRE, ("m08",)),
    TemplateMilestone("m11", Phase.LEGAL_FORM, 107, TemplateRole.HOST, ("m09",)),
    TemplateMilestone("m12", Phase.LEGAL_FORM, 143, TemplateRole.HOST, ("m11",)),
    TemplateMilestone(
        "m13", Phase.FORMALISATION, 150, TemplateRole.AUTHORITY, ("m08", "m10", "m12")
    ),
    TemplateMilestone("m14", Phase.FORMALISATION, 178, TemplateRole.AUTHORITY, ("m13",)),
)
"""The typical steps in founding a cluster; day 0 is the general assembly."""


def template_due_date(
    entry: TemplateMilestone, assembly_date: date, calendar: WorkCalendar
) -> date:
    """Return a milestone's date, moved away from the assembly if it falls on a day off."""
    if not entry.offset_days:
        return assembly_date
    day = assembly_date + timedelta(entry.offset_days)
    if day > assembly_date:
        return calendar.working_day_on_or_after(day)
    return calendar.working_day_on_or_before(day)


def parse_milestone_ids(text: str) -> list[int]:
    """Return the distinct numbers in text like «№ 3 и № 5», sorted; raise Refusal if none."""
    milestone_ids = [int(digits) for digits in re.findall(r"[0-9]{1,9}", text)]
    if not milestone_ids:
        raise Refusal("roadmap-numbers-shape")
    return sorted(set(milestone_ids))


def parse_reminder_offsets(text: str) -> list[int]:
    """Parse "-14, -3, 0, 1" into sorted, distinct days relative to the due date.

    Raises:
        Refusal: If the text is malformed or exceeds MAX_OFFSETS or MAX_OFFSET_DAYS.
    """
    parts = [part for part in re.split(r"[\s,;]+", text.replace("\N{MINUS SIGN}", "-")) if part]
    if not parts or not all(re.fullmatch(r"[+-]?[0-9]{1,3}", part) for part in parts):
        raise Refusal("roadmap-offsets-shape")
    days = sorted({int(part) for part in parts})
    if len(days) > MAX_OFFSETS or max(map(abs, days)) > MAX_OFFSET_DAYS:
        raise Refusal("roadmap-offsets-range", most=MAX_OFFSETS, farthest=MAX_OFFSET_DAYS)
    return days


def assembly_date_from_ordinal(ordinal: int) -> date:
    """Convert a `date.toordinal()` value; raise Refusal outside the years 2010 to 2099."""
    if not _MIN_ASSEMBLY_DATE.toordinal() <= ordinal <= _MAX_ASSEMBLY_DATE.toordinal():
        raise Refusal("roadmap-anchor-range", first=_MIN_ASSEMBLY_DATE, last=_MAX_ASSEMBLY_DATE)
    return date.fromordinal(ordinal)
