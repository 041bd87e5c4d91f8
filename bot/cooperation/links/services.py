"""Messages to the sides of a link."""

from __future__ import annotations

from bot.ui.request import Request
from bot.ui.screen import Screen


def notify_side(request: Request, side_id: int, notice: Screen, *, kind: str, key: str) -> None:
    """Queue a message for those who act for an organisation, except the user."""
    organisations = request.store.organisations
    people = [
        person
        for person in organisations.list_representatives(side_id)
        if side_id in organisations.list_acting_ids(person.person_id)
    ]
    request.notify_all(people, notice, kind=kind, key=key, exclude_id=request.actor.id)
