"""The numbers by which the hall's lists call a meeting's organisations and guests.

They are stored with the first check-in and then last: whoever is added gets the next one.
"""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly.models import Guest, Meeting, Seat
from bot.features.assembly.operations.roll import list_seats
from bot.features.people.organisations.rules import name_sort_key
from bot.framework.request import Context


def invitee_key(invitee: Seat | Guest) -> int:
    """Return an id that is unique in a list of both: even for an organisation, odd for a guest."""
    if isinstance(invitee, Seat):
        return 2 * invitee.organisation_id
    return 2 * invitee.person_id + 1


def number_invitees(context: Context, meeting: Meeting) -> dict[int, int]:
    """Return the numbers by `invitee_key`: voters by name, then observers, then guests."""
    stored_keys = context.store.attendance.list_hall_order(meeting.id)
    seats = list_seats(context, meeting)
    if stored_keys:  # a second newcomer must not get ahead of the first
        seats = sorted(seats, key=invitee_key)
    else:
        seats = sorted(seats, key=lambda seat: (not seat.votes, name_sort_key(seat.name)))
    guests = context.store.meetings.list_guests(meeting.id)
    keys = dict.fromkeys([*stored_keys, *map(invitee_key, seats), *map(invitee_key, guests)])
    return {key: number for number, key in enumerate(keys, start=1)}


def fix_numbers(context: Context, meeting: Meeting, arrived: Sequence[Seat | Guest]) -> None:
    """Store everybody's numbers, unless those who have arrived have theirs already."""
    repository = context.store.attendance
    if set(map(invitee_key, arrived)).difference(repository.list_hall_order(meeting.id)):
        repository.save_hall_order(meeting.id, list(number_invitees(context, meeting)))
