"""Who got an announcement, and who has not."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.announcements import callbacks
from bot.announcements.composing.handlers import send_copy
from bot.announcements.composing.rules import MOST_ORGANISATIONS
from bot.announcements.composing.views import card_button, message, named, subject
from bot.announcements.corrections.views import note
from bot.announcements.delivery_status import rules, services, views
from bot.announcements.delivery_status.rules import Unreached, check_was_sent
from bot.announcements.overview.handlers import get_composed, open_card
from bot.announcements.overview.rules import Announcement, State
from bot.home.callbacks import OpenDesk
from bot.people.non_responders.handlers import show_silent
from bot.people.non_responders.views import said_by
from bot.refusal import Refusal
from bot.reports.spreadsheet_writer import Table
from bot.ui.feature import Audience, DeskRow, Feature, Kept, Route, always
from bot.ui.i18n import Language
from bot.ui.parsing.rich_text import for_a_letter
from bot.ui.pending_responses import Awaited, Awaits, Entered, Matter, Owed, Reminders
from bot.ui.permissions import Action
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen, Text

LATEST, OFFERED = 30, 5

KNOWS = "knows"
"""The one answer to an announcement."""


def open_report(request: Request, press: callbacks.OpenReport) -> Screen:
    """Show what became of it by organisation."""
    announcement = request.store.announcements.get(press.announcement_id)
    many, skipped = views.LINES + 1, press.page * views.LINES
    found = request.store.announcements.list_progress(announcement.id, many=many, skipped=skipped)
    return views.by_organisation(announcement, found, page=press.page)


def open_silent(request: Request, press: callbacks.OfAnnouncement) -> Screen:
    """Show those who have not got it, or have not acknowledged it."""
    return show_silent(request, Matter.ANNOUNCEMENT, press.announcement_id)


def list_holders(request: Request, press: callbacks.OpenHolders) -> Screen:
    """List those who keep a text that was taken back or corrected."""
    announcement, many = _get_sent(request, press), views.LINES + 1
    skipped = press.page * views.LINES
    found = request.store.reports.list_holders(announcement.id, many=many, skipped=skipped)
    return views.holders(announcement, found, page=press.page)


def take_table(request: Request, press: callbacks.TakeTable) -> Screen:
    """Give all copies as a table, in the language of whoever asks."""
    announcement = _get_sent(request, press)
    copies = request.store.reports.list_copies(announcement)
    say = partial(request.house.voice.texts.plain, language=request.language)
    return views.table(announcement, copies, say=say, now=request.local_now)


def tabulate(occasion: Occasion, language: Language) -> Table:
    """Return all copies of the latest announcements that were sent."""
    store, say = occasion.store, partial(occasion.house.voice.texts.plain, language=language)
    latest = store.announcements.list_all(many=LATEST)
    sent = [each for each in latest if each.state in {State.SENT, State.WITHDRAWN}]
    found = [(each, store.reports.list_copies(each)) for each in sent[:OFFERED]]
    return views.table_of_all(found, say, occasion.local_now)


def take_letter(request: Request, press: callbacks.TakeLetter) -> Screen:
    """Give the words of an announcement, to be sent by mail."""
    announcement = request.store.announcements.get(press.announcement_id)
    return views.letter(announcement, for_a_letter(announcement.html))


def _get_sent(request: Request, press: callbacks.OfAnnouncement) -> Announcement:
    announcement = request.store.announcements.get(press.announcement_id)
    rules.check_was_sent(announcement)
    return announcement


def list_sent(request: Request, *, asking_only: bool = False) -> list[tuple[int, Text]]:
    """Return the latest that were sent, or only those of them that ask to be acknowledged."""
    sent = [
        announcement
        for announcement in request.store.announcements.list_all(many=LATEST)
        if announcement.state is State.SENT
        and (announcement.asks_acknowledgement or not asking_only)
    ]
    return [(announcement.id, named(announcement)) for announcement in sent[:OFFERED]]


def name_unreached(occasion: Occasion, announcement_id: int) -> list[int]:
    """Return the organisations none of whose people has got it."""
    announcement = occasion.store.announcements.get(announcement_id)
    found = occasion.store.reports.list_unreached(announcement, many=MOST_ORGANISATIONS)
    return [each.organisation_id for each in found]


def acknowledge(request: Request, press: callbacks.Acknowledge) -> Screen:
    """Record that the person has read it, once."""
    announcement, said = _acknowledged(request, press)
    at = _acknowledged_at(request, announcement) or request.local_now
    return views.pressed(announcement, at, said=said)


def _acknowledged(request: Request, press: callbacks.OfAnnouncement) -> tuple[Announcement, Text]:
    announcement = _get_theirs(request, press)
    rules.check_may_acknowledge(announcement)
    store = request.store.acknowledgements
    is_first = store.record(announcement.id, request.actor.id, request.now)
    key = "acknowledgements-noted" if is_first else "acknowledgements-noted-before"
    return announcement, Text.of(key, subject=subject(announcement))


def acknowledge_here(request: Request, press: callbacks.AcknowledgeHere) -> Screen:
    """Record it, and show what else waits."""
    _, said = _acknowledged(request, press)
    return replace(_desk(request, press), alert=said)


def show_again(request: Request, press: callbacks.ShowAgain) -> Screen:
    """Send it as a message of its own, and leave the desk as it is."""
    announcement = _get_theirs(request, press)
    if announcement.state is State.WITHDRAWN:
        return note(announcement)
    copy = message(announcement, _acknowledged_at(request, announcement))
    send_copy(request, announcement, copy, kind="announcement shown")
    return replace(_desk(request, press), alert=Text("acknowledgements-shown"))


def _desk(request: Request, _press: callbacks.OfAnnouncement) -> Screen:
    return request.house.routes[OpenDesk].shows(request, OpenDesk())


def list_owed(request: Request) -> list[DeskRow]:
    """Return the announcements that wait for "I have read it"."""
    owed = request.store.acknowledgements.list_owed(request.actor.id)
    return [views.owed(request.store.announcements.get(each)) for each in owed]


def open_copy(request: Request, press: callbacks.OfAnnouncement) -> Screen:
    """Send an announcement again to somebody whom it was for, as it is now.

    Through the outbox, which remembers it: a withdrawal takes this copy back too.
    """
    announcement = _get_theirs(request, press)
    if announcement.state is State.WITHDRAWN:
        return note(announcement)
    at, is_on_copy = (
        _acknowledged_at(request, announcement),
        isinstance(press, callbacks.Acknowledge),
    )
    if at and is_on_copy:
        return views.pressed(announcement, at)
    copy = message(announcement, at)
    send_copy(request, announcement, copy, kind="announcement shown")
    return Screen((), (copy if is_on_copy else views.reminder(announcement)).buttons)


def _acknowledged_at(request: Request, announcement: Announcement) -> datetime | None:
    at = request.store.acknowledgements.find(announcement.id, request.actor.id)
    return at and at.astimezone(request.house.zone)


def _get_theirs(request: Request, press: callbacks.OfAnnouncement) -> Announcement:
    """Return an announcement that was sent to the person; anybody else's button is old."""
    announcement = request.store.announcements.find(press.announcement_id)
    was_for = request.store.acknowledgements.was_for
    if announcement is None or not was_for(announcement.id, request.actor.id):
        raise Refusal("press-out-of-date")
    return announcement


def ask_to_acknowledge(request: Request, press: callbacks.AskToAcknowledge) -> Screen:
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
        Route(callbacks.OpenReport, open_report, Action.ANNOUNCE),
        Route(callbacks.OpenUnreached, open_silent, Action.ANNOUNCE),
        Route(callbacks.OpenHolders, list_holders, Action.ANNOUNCE),
        Route(callbacks.OpenTelling, open_silent, Action.ANNOUNCE),
        Route(callbacks.NoteTold, open_silent, Action.ANNOUNCE),
        Route(callbacks.TakeTable, take_table, Action.ANNOUNCE),
        Route(callbacks.TakeLetter, take_letter, Action.ANNOUNCE),
        Route(callbacks.Acknowledge, acknowledge, Action.ACKNOWLEDGE, fresh=open_copy),
        Route(callbacks.AcknowledgeHere, acknowledge_here, Action.ACKNOWLEDGE, fresh=_desk),
        Route(callbacks.ShowAgain, show_again, Action.ACKNOWLEDGE, fresh=_desk),
        Route(callbacks.OpenCopy, open_copy, Action.ACKNOWLEDGE, begins=True),
        Route(callbacks.AskToAcknowledge, ask_to_acknowledge, Action.ANNOUNCE, fresh=open_card),
        Route(callbacks.OpenSilent, open_silent, Action.ANNOUNCE),
        Route(callbacks.Remind, open_silent, Action.ANNOUNCE),
    ),
    jobs={"announcement report": services.report},
    audiences=(
        Audience("unreached", list_sent, name_unreached),
        Audience("unacknowledged", partial(list_sent, asking_only=True), name_silent),
    ),
    before_send={"announcement report": always, "announcement shown": always},
    exports={"deliveries": tabulate},
    tasks=(list_owed,),
    personal_data=(list_own,),
    pending_responses={Matter.ANNOUNCEMENT: AWAITS},
)
