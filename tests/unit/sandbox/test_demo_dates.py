"""On whatever day the demo is first opened, its dates keep the product's rules."""

from __future__ import annotations

from dataclasses import astuple
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.features.absentee.rules import CLOSING_TIME, earliest_deadline
from bot.features.assembly.models import Body
from bot.features.roadmap.rules import TEMPLATE, template_due_date
from bot.lib.work_calendar import WorkCalendar
from bot.sandbox.demo.dates import SMALL_BODY_NOTICE, plan_dates
from tests.support.samples.calendar import CALENDAR

DAYS = [date(2025, 1, 1) + timedelta(days) for days in range(12 * 366)]


@pytest.mark.parametrize(
    ("calendar", "assembly"),
    [
        pytest.param(CALENDAR, Body(name=None), id="as shipped"),
        pytest.param(
            WorkCalendar("CN", ZoneInfo("Asia/Shanghai")),
            Body(name=None, notice_days=30, min_ballot_days=10),
            id="other holidays and stricter rules",
        ),
    ],
)
def test_dates_keep_the_rules_on_every_day_of_twelve_years(calendar: WorkCalendar, assembly: Body):
    def is_long_enough(first_day: date, last_day: date) -> bool:
        sent_at = datetime.combine(first_day, CLOSING_TIME, calendar.zone)
        ends_at = datetime.combine(last_day, CLOSING_TIME, calendar.zone)
        return ends_at >= earliest_deadline(calendar, sent_at, assembly.min_ballot_days)

    for today in DAYS:
        dates = plan_dates(today, calendar, assembly)
        assert is_long_enough(dates.preparation, dates.ballot_end), today
        assert is_long_enough(dates.first_assembly, dates.council), today
        assert (dates.first_assembly - dates.listing).days >= assembly.notice_days, today
        assert (dates.second_assembly - dates.preparation).days >= assembly.notice_days, today
        assert dates.working_group - dates.first_assembly >= SMALL_BODY_NOTICE, today
        assert dates.working_group < dates.council < dates.preparation < today
        assert today < dates.ballot_end < dates.second_assembly

        milestones = [template_due_date(each, dates.first_assembly, calendar) for each in TEMPLATE]
        assert milestones == sorted(milestones), today
        assert all(map(calendar.is_working_day, (*astuple(dates), *milestones))), today
