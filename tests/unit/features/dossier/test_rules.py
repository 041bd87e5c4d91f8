"""The period of a report, and who took part in it."""

from __future__ import annotations

from datetime import UTC, date, datetime
from zoneinfo import ZoneInfo

import pytest

from bot.features.dossier import rules
from bot.features.dossier.models import Period, StatusChange
from bot.features.people.models import OrganisationStatus

VOTES, OBSERVES, FORMER = OrganisationStatus


@pytest.mark.parametrize(("today", "year"), [(date(2027, 6, 30), 2026), (date(2027, 7, 1), 2027)])
def test_a_report_is_on_last_year_until_the_summer(today: date, year: int):
    period = rules.default_period(today, first_day=date(2026, 12, 31))
    assert period == Period(date(year, 1, 1), date(year, 12, 31))
    assert rules.default_period(today, first_day=date(2027, 1, 1)) == Period.of_year(2027)


def test_those_who_left_before_a_period_or_joined_after_it_were_not_present():
    history = [
        *((number, "2024-05-01", VOTES) for number in (1, 2, 3, 4)),
        (1, "2025-12-31 10:00", FORMER),
        (2, "2026-03-01", FORMER),
        (3, "2026-04-01", OBSERVES),
        (5, "2026-12-31 18:00", VOTES),  # already January in Novosibirsk
        (4, "2027-02-01", FORMER),
    ]
    changes = [
        StatusChange(number, datetime.fromisoformat(at).replace(tzinfo=UTC), status)
        for number, at, status in history
    ]
    ids = rules.list_present_ids(changes, Period.of_year(2026), ZoneInfo("Asia/Novosibirsk"))
    assert ids == {2, 3, 4}
