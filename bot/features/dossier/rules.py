"""Who took part in a period, and the default period of a report."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import tzinfo

from bot.features.dossier.models import Period, StatusChange
from bot.features.people.models import OrganisationStatus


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
