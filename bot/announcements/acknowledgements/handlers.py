"""Acknowledging an announcement, and who has not."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.announcements.acknowledgements import rules, views
from bot.announcements.audiences.rules import MOST_ORGANISATIONS
from bot.announcements.card.handlers import get_composed, open_card
from bot.announcements.card.rules import Announcement, State
from bot.announcements.reports.handlers import list_sent, open_silent
from bot.announcements.reports.rules import Unreached, check_was_sent
from bot.announcements.withdrawals.views import note
from bot.announcements.writing.handlers import send_copy
from bot.announcements.writing.views import (
    Acknowledge,
    OfAnnouncement,
    card_button,
    message,
    subject,
)
from bot.home.desk.views import OpenDesk
from bot.people.silent.views import said_by
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.awaited import Awaited, Awaits, Entered, Matter, Owed, Reminders
from bot.ui.feature import Audience, DeskRow, Feature, Kept, Route, always
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen, Text

KNOWS = "knows"
"""The one answer to an announcement."""


def acknowledge(request: Request, press: Acknowledge) -> Screen:
    """Record that the person has read it, once."""
    announcement, said = _acknowledged(request, press)
    at = _acknowledged_at(request, announcement) or request.local_now
    return views.pressed(announcement, at, said=said)


def _acknowledged(request: Request, press: OfAnnouncement) -> tuple[Announcement, Text]:
    announcement = _get_theirs(request, press)
    rules.check_may_acknowledge(announcement)
    store = request.store.acknowledgements
    is_first = store.record(announcement.id, request.actor.id, request.now)
    key = "acknowledgements-noted" if is_first else "acknowledgements-noted-before"
    return announcement, Text.of(key, subject=subject(announcement))


def acknowledge_here(request: Request, press: views.AcknowledgeHere) -> Screen:
    """Record it, and show what else waits."""
    _, said = _acknowledged(request, press)
    return replace(_desk(request, press), alert=said)


def show_again(request: Request, press: views.ShowAgain) -> Screen:
    """Send it as a message of its own, and leave the desk as it is."""
    announcement = _get_theirs(request, press)
    if announcement.state is State.WITHDRAWN:
        return note(announcement)
    copy = message(announcement, _acknowledged_at(request, announcement))
    send_copy(request, announcement, copy, kind="announcement shown")
    return replace(_desk(request, press), alert=Text("acknowledgements-shown"))


def _desk(request: Request, _press: OfAnnouncement) -> Screen:
    return request.house.routes[OpenDesk].shows(request, OpenDesk())


def list_owed(request: Request) -> list[DeskRow]:
    """Return the announcements that wait for "I have read it"."""
    owed = request.store.acknowledgements.list_owed(request.actor.id)
    return [views.owed(request.store.announcements.get(each)) for each in owed]


def open_copy(request: Request, press: OfAnnouncement) -> Screen:
    """Send an announcement again to somebody whom it was for, as it is now.

    Through the outbox, which remembers it: a withdrawal takes this copy back too.
    """
    announcement = _get_theirs(request, press)
    if announcement.state is State.WITHDRAWN:
        return note(announcement)
    at, is_on_copy = _acknowledged_at(request, announcement), isinstance(press, Acknowledge)
    if at and is_on_copy:
        return views.pressed(announcement, at)
    copy = message(announcement, at)
    send_copy(request, announcement, copy, kind="announcement shown")
    return Screen((), (copy if is_on_copy else views.reminder(announcement)).buttons)


def _acknowledged_at(request: Request, announcement: Announcement) -> datetime | None:
    at = request.store.acknowledgements.find(announcement.id, request.actor.id)
    return at and at.astimezone(request.house.zone)


def _get_theirs(request: Request, press: OfAnnouncement) -> Announcement:
    """Return an announcement that was sent to the person; anybody else's button is old."""
    announcement = request.store.announcements.find(press.announcement_id)
    was_for = request.store.acknowledgements.was_for
    if announcement is None or not was_for(announcement.id, request.actor.id):
        raise Refusal("press-out-of-date")
    return announcement


def ask_to_acknowledge(request: Request, press: views.AskToAcknowledge) -> Screen:
    """Put the button under an announcement that nobody has got yet, or take it away."""
    get_composed(request, press.announcement_id)
    request.store.acknowledgements.ask(press.announcement_id, asks=press.wanted > 0)
    return open_card(request, press)


def _look(occasion: Occasion, announcement_id: int) -> Awaited:
    """Return the organisations that it did not reach and, where it asks, those that are silent."""
    announcement = occasion.store.announcements.get(announcement_id)
    check_was_sent(announcement)
    sent_at, every = announcement.sent_at or occasion.now, {"many": MOST_ORGANISATIONS}
    found = occasion.store.reports.list_unreached(announcement, **every)
    if announcement.asks_acknowledgement:
        found += occasion.store.acknowledgements.list_silent(announcement.id, **every)
    return Awaited(
        Text.of("announcement-silent", number=announcement.number),
        card_button(announcement),
        [_owed(one, sent_at) for one in {each.organisation_id: each for each in found}.values()],
        {KNOWS: Text("acknowledgements-knows")},
    )


def _owed(one: Unreached, since: datetime) -> Owed:
    knows = said_by(Text("acknowledgements-knows"), one.source) if one.source else None
    return Owed(one.organisation_id, one.organisation_id, since, entered=knows)


def _remind(occasion: Occasion, announcement_id: int) -> Reminders:
    said = views.reminder(occasion.store.announcements.get(announcement_id))
    people = occasion.store.acknowledgements.list_to_remind(announcement_id)
    return [(person, said) for person in people]


def _is_silent(occasion: Occasion, announcement_id: int, person_id: int) -> bool:
    store = occasion.store.acknowledgements
    return bool(store.list_to_remind(announcement_id, person_id=person_id))


def _enter(
    request: Request, announcement_id: int, organisation_id: int, _answer: str, source: str
) -> Entered:
    """Note that an organisation knows of it, once."""
    announcement, store = request.store.announcements.get(announcement_id), request.store
    by, now = request.actor.id, request.now
    if not store.reports.note_told(announcement.id, organisation_id, source, by=by, now=now):
        raise Refusal("silent-entered-already")
    people = store.organisations.list_representatives(organisation_id)
    may_see = any(store.acknowledgements.was_for(announcement.id, p.person_id) for p in people)
    return Entered(organisation_id, views.knows(announcement, source, may_see=may_see))


AWAITS = Awaits(
    may_see=lambda request, _announcement_id: request.may(Action.ANNOUNCE),
    look=_look,
    remind=_remind,
    holds=_is_silent,
    enter=_enter,
)


def name_silent(occasion: Occasion, announcement_id: int) -> list[int]:
    """Return the organisations none of whose people has acknowledged."""
    store = occasion.store.acknowledgements
    found = store.list_silent(announcement_id, many=MOST_ORGANISATIONS)
    return [each.organisation_id for each in found]


def list_own(request: Request) -> Kept:
    acknowledged = request.store.own_acts.list_acknowledgements(request.actor.id)
    return Kept("kept-acknowledgements", [Text("kept-acknowledgement", a) for a in acknowledged])


FEATURE = Feature(
    routes=(
        Route(Acknowledge, acknowledge, Action.ACKNOWLEDGE, fresh=open_copy),
        Route(views.AcknowledgeHere, acknowledge_here, Action.ACKNOWLEDGE, fresh=_desk),
        Route(views.ShowAgain, show_again, Action.ACKNOWLEDGE, fresh=_desk),
        Route(views.OpenCopy, open_copy, Action.ACKNOWLEDGE, begins=True),
        Route(views.AskToAcknowledge, ask_to_acknowledge, Action.ANNOUNCE, fresh=open_card),
        Route(views.OpenSilent, open_silent, Action.ANNOUNCE),
        Route(views.Remind, open_silent, Action.ANNOUNCE),
    ),
    audiences=(Audience("unacknowledged", partial(list_sent, asking_only=True), name_silent),),
    before_send={"announcement shown": always},
    tasks=(list_owed,),
    personal_data=(list_own,),
    pending_responses={Matter.ANNOUNCEMENT: AWAITS},
)
