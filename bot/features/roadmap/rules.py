"""The template of the road map, the order of items, and what is news about them."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from math import ceil

from bot.features.roadmap.models import ActionItem, Phase, Stage
from bot.lib.vocabulary.meetings import MILESTONE_CODES_BY_DOCUMENT_TITLE
from bot.lib.work_calendar import WorkCalendar

DEFAULT_DURATION = timedelta(days=14)
"""The length of a bar in the chart if no earlier item shows when the work begins."""

ASSEMBLY_CODE = "assembly"
LEGAL_FORM_CODE = "legal_form"


class TemplateRole(StrEnum):
    """Who owns a milestone of the template."""

    HOST = "host"
    CENTRE = "centre"
    AUTHORITY = "authority"


@dataclass(frozen=True)
class TemplateEntry:
    """A typical milestone, dated from the day of the general assembly."""

    code: str
    """The name that its milestone keeps in `ActionItem.code`. It also selects the wording."""
    phase: Phase
    offset_days: int
    """The due date, in days after the general assembly."""
    role: TemplateRole


TEMPLATE = (
    TemplateEntry("founding_decision", Phase.INITIATION, -32, TemplateRole.AUTHORITY),
    TemplateEntry("initiative_group", Phase.INITIATION, -18, TemplateRole.HOST),
    TemplateEntry("register", Phase.INITIATION, -4, TemplateRole.CENTRE),
    TemplateEntry(ASSEMBLY_CODE, Phase.ASSEMBLY, 0, TemplateRole.HOST),
    TemplateEntry(LEGAL_FORM_CODE, Phase.LEGAL_FORM, 24, TemplateRole.CENTRE),
    TemplateEntry("cluster_map", Phase.STRATEGY, 45, TemplateRole.CENTRE),
    TemplateEntry("project_selection", Phase.STRATEGY, 52, TemplateRole.HOST),
    TemplateEntry("draft_programme", Phase.STRATEGY, 66, TemplateRole.CENTRE),
    TemplateEntry("charter", Phase.LEGAL_FORM, 80, TemplateRole.HOST),
    TemplateEntry("agreement", Phase.AGREEMENT, 101, TemplateRole.CENTRE),
    TemplateEntry("founding_meeting", Phase.LEGAL_FORM, 107, TemplateRole.HOST),
    TemplateEntry("registration", Phase.LEGAL_FORM, 143, TemplateRole.HOST),
    TemplateEntry("programme", Phase.FORMALISATION, 150, TemplateRole.AUTHORITY),
    TemplateEntry("official_status", Phase.FORMALISATION, 178, TemplateRole.AUTHORITY),
)
"""The typical steps in founding a cluster; day 0 is the general assembly."""


def template_due_date(entry: TemplateEntry, assembly_date: date, calendar: WorkCalendar) -> date:
    """Return a milestone's date, moved away from the assembly if it falls on a day off."""
    if not entry.offset_days:
        return assembly_date
    day = assembly_date + timedelta(entry.offset_days)
    if day > assembly_date:
        return calendar.working_day_on_or_after(day)
    return calendar.working_day_on_or_before(day)


def is_from_template(item: ActionItem) -> bool:
    return any(entry.code == item.code for entry in TEMPLATE)


def find_document_code(title: str) -> str | None:
    """Return the entry of the template that asks for a document whose title starts like this."""
    for pattern, code in MILESTONE_CODES_BY_DOCUMENT_TITLE.items():
        if re.match(pattern, title.casefold()):
            return code
    return None


def by_urgency(items: Sequence[ActionItem]) -> list[ActionItem]:
    """Return the open items, earliest due first, then the others, latest first."""
    by_due = sorted(items, key=lambda item: item.due)
    closed = [item for item in reversed(by_due) if not item.is_open]
    return [item for item in by_due if item.is_open] + closed


def start_date(item: ActionItem, items: Sequence[ActionItem]) -> date:
    """Return the due date before it in its phase or project, or assume DEFAULT_DURATION."""
    earlier_dates = []
    for other in items:
        is_related = other.phase == item.phase and other.project_id == item.project_id
        if is_related and other.due < item.due:
            earlier_dates.append(other.due)
    return max(earlier_dates, default=item.due - DEFAULT_DURATION)


def month_starts(first: date, last: date, *, limit: int) -> list[date]:
    """Return the first days of at most `limit` evenly spaced months, from that of `first`."""
    # Months are counted from January of the year 0, so that they form a plain range.
    first_month = first.year * 12 + first.month - 1
    last_month = last.year * 12 + last.month - 1
    months = range(first_month, last_month + 1)
    step = ceil(len(months) / limit)
    return [date(month // 12, month % 12 + 1, 1) for month in months[::step]]


class Event(StrEnum):
    """What a message says about an item, in the order of its paragraphs."""

    ASSIGNED = "assigned"
    DONE = "done"
    CLOSED = "closed"
    """DONE, as told to those who never reported on an action item for everybody."""
    REOPENED = "reopened"
    CANCELLED = "cancelled"
    MOVED = "moved"
    OVERDUE = "overdue"
    SOON = "soon"


def find_event(item: ActionItem, today: date) -> Event | None:
    """Compare an item with what people last heard of it. A change that was undone is no news.

    Only the cluster's own milestones announce their dates. Owners have their reminders.
    """
    stage = item.stage(today)
    notified_stage = item.notified_stage
    if item.is_backdated or notified_stage is None or stage is Stage.REPORTED:
        return None
    if not item.is_open:
        return None if stage is notified_stage else Event(stage)
    if notified_stage in {Stage.REPORTED, Stage.DONE, Stage.CANCELLED}:
        return Event.REOPENED
    if item.due != item.notified_due and stage is not Stage.OVERDUE:
        return Event.MOVED
    if item.phase and stage is not notified_stage and stage is not Stage.PLANNED:
        return Event(stage)  # it is now due soon, or overdue
    return None


def is_news_for_everybody(item: ActionItem, event: Event) -> bool:
    """Return whether all participants hear of an event, and not only the item's assignees.

    They hear of everything that happens to the cluster's own milestones, except a cancellation. Of
    a project's milestone they hear only that it was reached, or was not reached after all.
    """
    if event is Event.REOPENED:
        return item.is_milestone and item.notified_stage is Stage.DONE
    if event is Event.DONE:
        return item.is_milestone
    return item.phase is not None and event is not Event.CANCELLED
