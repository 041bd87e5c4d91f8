"""The period of a report, and who took part in it."""

from __future__ import annotations

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

from bot.features.dossier import rules
from bot.features.dossier.models import Period, StatusChange
from bot.features.people.models import OrganisationStatus

VOTES, OBSERVES, FORMER = OrganisationStatus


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
