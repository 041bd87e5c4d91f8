"""Operations shared by meeting features: a person's seats, the card, notifications."""

from __future__ import annotations

from bot.meetings.overview.rules import Seat
from bot.people.organisations.rules import OrganisationStatus
from bot.ui.request import Context


def seats_of(context: Context, person_id: int) -> tuple[Seat, ...]:
    """Return the confirmed organisations, observers included, that a person represents."""
    found = context.store.organisations.list_of(person_id)
    return tuple(
        Seat(o.id, o.particulars.short_name, o.votes)
        for o in found
        if o.status is OrganisationStatus.CONFIRMED
    )
