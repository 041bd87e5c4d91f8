"""Plans the demo's dates by the rules that its meetings and ballots must keep."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from bot.features.absentee.rules import CLOSING_TIME, earliest_deadline
from bot.features.assembly.models import Body
from bot.features.roadmap.rules import LEGAL_FORM_CODE, TEMPLATE, template_due_date
from bot.lib.work_calendar import WorkCalendar

SINCE_FIRST_ASSEMBLY = timedelta(days=18)
SINCE_PREPARATION = timedelta(days=4)
"""How long ago these two days were, unless days off move them."""
SMALL_BODY_NOTICE = timedelta(days=5)
"""The notice of a meeting that the demo sets for its council and its working group."""
MORNING = time(10)
"""When the demo's people begin their day, and its meetings start."""


@dataclass(frozen=True)
class DemoDates:
    """The working days on which things happen in the demo, in their order."""

    listing: date
    """The participants are listed, and the first assembly is called."""
    first_assembly: date
    """Afterwards the next two meetings are called, and an absentee vote is sent."""
    working_group: date
    council: date
    """That absentee vote ends in the evening."""
    preparation: date
    """The organisers create the road map, call the second assembly and send the ballot."""
    ballot_end: date
    """The first of the days that are still ahead."""
    second_assembly: date


def plan_dates(today: date, calendar: WorkCalendar, assembly: Body) -> DemoDates:
    """Return the dates for a demo that is first opened `today`.

    Every meeting gets its body's notice, and every ballot the minimum length of the general
    `assembly`. The open ballot has all of that length still ahead, for the visitor to vote in.
    """
    notice = timedelta(days=assembly.notice_days)
    preparation = calendar.working_day_on_or_before(today - SINCE_PREPARATION)
    council = calendar.add_working_days(preparation, -1)
    working_group = calendar.add_working_days(council, -2)
    first_assembly = min(
        calendar.working_day_on_or_after(today - SINCE_FIRST_ASSEMBLY),
        calendar.working_day_on_or_before(working_group - SMALL_BODY_NOTICE),
        calendar.add_working_days(council, -assembly.min_ballot_days),
    )

    [milestone] = [entry for entry in TEMPLATE if entry.code == LEGAL_FORM_CODE]
    this_evening = datetime.combine(today, CLOSING_TIME, calendar.zone)
    earliest_end = earliest_deadline(calendar, this_evening, assembly.min_ballot_days)
    ballot_end = max(
        template_due_date(milestone, first_assembly, calendar),
        earliest_end.astimezone(calendar.zone).date(),
    )
    second_assembly = max(
        calendar.add_working_days(ballot_end, 2),
        calendar.working_day_on_or_after(preparation + notice),
    )
    return DemoDates(
        listing=calendar.add_working_days(first_assembly - notice, -1),
        first_assembly=first_assembly,
        working_group=working_group,
        council=council,
        preparation=preparation,
        ballot_end=ballot_end,
        second_assembly=second_assembly,
    )
