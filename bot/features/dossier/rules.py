"""Who took part in a period, and the default period of a report."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, tzinfo

from bot.features.dossier.models import Period, StatusChange
from bot.features.people.models import OrganisationStatus

LAST_MONTH_OF_REPORTING = 6


def default_period(today: date, first_day: date) -> Period:
    """Return last year until the end of June, if the cluster's `first_day` is not later."""
    if today.month <= LAST_MONTH_OF_REPORTING and first_day.year < today.year:
        return Period.of_year(today.year - 1)
    return Period.of_year(today.year)


def list_present_ids(changes: Iterable[StatusChange], period: Period, zone: tzinfo) -> set[int]:
    """Return who took part on any day of a period. `changes` are oldest first."""
    ids: set[int] = set()
    for change in changes:
        day = change.at.astimezone(zone).date()
        if day > period.last:
            break
        if change.status is OrganisationStatus.FORMER and day < period.first:
            ids.discard(change.organisation_id)
        else:
            ids.add(change.organisation_id)
    return ids
