"""Who has to do something hears of it: at once, or with the minutes that have it."""

from __future__ import annotations

from collections.abc import Sequence

from bot.meetings.action_items import views
from bot.meetings.action_items.rules import Duty
from bot.people.organisations.rules import Organisation
from bot.ui.request import Occasion


def tell_responsible(occasion: Occasion, given: Sequence[Duty], *, about: str) -> None:
    """Tell each organisation in one message all that it was given, and each person likewise."""
    for organisation in participants(occasion):
        theirs = [duty for duty in given if duty.is_owed_by(organisation.id)]
        if theirs:
            said, where = views.entrusted(theirs), f"{about}:{organisation.id}"
            occasion.tell_representatives(organisation.id, said, kind="assignments", about=where)
    for person_id in dict.fromkeys(duty.person_id for duty in given if duty.person_id):
        own = views.entrusted([duty for duty in given if duty.person_id == person_id])
        person = occasion.store.people.get(person_id)
        occasion.tell(person, own, kind="assignments", about=f"{about}:by name")


def participants(occasion: Occasion) -> list[Organisation]:
    return [each for each in occasion.store.organisations.list_all() if each.is_confirmed]


def tell_of_meeting(occasion: Occasion, meeting_id: int, *, about: str) -> None:
    """Let the assignments of approved minutes be awaited from now on."""
    given = occasion.store.duties.list_of_meeting(meeting_id)
    untold = [duty for duty in given if not duty.told_at]
    occasion.store.duties.note_told(meeting_id, occasion.now)
    tell_responsible(occasion, untold, about=about)


def awaited_of(occasion: Occasion, organisation_id: int) -> list[Duty]:
    found = occasion.store.duties.list_awaited_of(organisation_id)
    return [duty for duty in found if duty.person_id is None]


def awaited_by(occasion: Occasion, person_id: int) -> list[Duty]:
    """Return what was given to a person by name."""
    found = occasion.store.duties.list_awaited_by(person_id)
    return [duty for duty in found if duty.person_id == person_id]
