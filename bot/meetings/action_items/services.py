"""Notifying assignees of action items, and listing their open items."""

from __future__ import annotations

from collections.abc import Sequence

from bot.meetings.action_items import views
from bot.meetings.action_items.rules import Duty
from bot.people.organisations.rules import Organisation
from bot.ui.request import Context


def tell_responsible(context: Context, given: Sequence[Duty], *, key: str) -> None:
    """Send each assigned organisation and person one message with all their items.

    `key` is the prefix of the outbox deduplication keys.
    """
    for organisation in participants(context):
        theirs = [duty for duty in given if duty.is_owed_by(organisation.id)]
        if theirs:
            said, where = views.entrusted(theirs), f"{key}:{organisation.id}"
            context.notify_representatives(organisation.id, said, kind="assignments", key=where)
    for person_id in dict.fromkeys(duty.person_id for duty in given if duty.person_id):
        own = views.entrusted([duty for duty in given if duty.person_id == person_id])
        person = context.store.people.get(person_id)
        context.notify(person, own, kind="assignments", key=f"{key}:by name")


def participants(context: Context) -> list[Organisation]:
    return [each for each in context.store.organisations.list_all() if each.is_confirmed]


def tell_of_meeting(context: Context, meeting_id: int, *, key: str) -> None:
    """Make a meeting's unpublished action items visible and notify their assignees."""
    given = context.store.duties.list_of_meeting(meeting_id)
    untold = [duty for duty in given if not duty.told_at]
    context.store.duties.note_told(meeting_id, context.now)
    tell_responsible(context, untold, key=key)


def awaited_of(context: Context, organisation_id: int) -> list[Duty]:
    """Return the published, open items for an organisation or all, except personal ones."""
    found = context.store.duties.list_awaited_of(organisation_id)
    return [duty for duty in found if duty.person_id is None]


def awaited_by(context: Context, person_id: int) -> list[Duty]:
    """Return the published, open action items for which a person is still responsible."""
    found = context.store.duties.list_awaited_by(person_id)
    return [duty for duty in found if duty.person_id == person_id]
