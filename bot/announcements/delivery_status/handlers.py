"""Handlers for the delivery reports and read acknowledgements of announcements."""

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
from bot.ui.feature import Audience, Feature, PersonalData, Route, Task, always_send
from bot.ui.i18n import Language
from bot.ui.parsing.rich_text import for_a_letter
from bot.ui.pending_responses import Awaited, Awaits, Entered, Matter, Owed, Reminders
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

LATEST, OFFERED = 30, 5

KNOWS = "knows"
"""The only response to an announcement that staff can record for an organisation."""


def open_report(request: Request, callback: callbacks.OpenReport) -> Screen:
    """Show a page of the announcement's delivery counts by organisation."""
    announcement = request.store.announcements.get(callback.announcement_id)
    many, skipped = views.LINES + 1, callback.page * views.LINES
    found = request.store.announcements.list_progress(announcement.id, many=many, skipped=skipped)
    return views.by_organisation(announcement, found, page=callback.page)


def open_silent(request: Request, callback: callbacks.OfAnnouncement) -> Screen:
    """Show the organisations that have not received or acknowledged the announcement."""
    return show_silent(request, Matter.ANNOUNCEMENT, callback.announcement_id)


def list_holders(request: Request, callback: callbacks.OpenHolders) -> Screen:
    """Show a page of the recipients whose copy could not be corrected or withdrawn."""
    announcement, many = _get_sent(request, callback), views.LINES + 1
    skipped = callback.page * views.LINES
    found = request.store.reports.list_holders(announcement.id, many=many, skipped=skipped)
    return views.holders(announcement, found, page=callback.page)


def take_table(request: Request, callback: callbacks.TakeTable) -> Screen:
    """Reply with an XLSX file of each recipient's delivery status, in the user's language."""
    announcement = _get_sent(request, callback)
    copies = request.store.reports.list_copies(announcement)
    say = partial(request.app.renderer.texts.plain, language=request.language)
    return views.table(announcement, copies, say=say, now=request.local_now)


def tabulate(context: Context, language: Language) -> Table:
    """Return a table of each recipient's status for the five latest sent announcements."""
    store, say = context.store, partial(context.app.renderer.texts.plain, language=language)
    latest = store.announcements.list_all(many=LATEST)
    sent = [each for each in latest if each.state in {State.SENT, State.WITHDRAWN}]
    found = [(each, store.reports.list_copies(each)) for each in sent[:OFFERED]]
    return views.table_of_all(found, say, context.local_now)


def take_letter(request: Request, callback: callbacks.TakeLetter) -> Screen:
    """Reply with the announcement as plain text, for staff to email by hand."""
    announcement = request.store.announcements.get(callback.announcement_id)
    return views.letter(announcement, for_a_letter(announcement.html))


def _get_sent(request: Request, callback: callbacks.OfAnnouncement) -> Announcement:
    announcement = request.store.announcements.get(callback.announcement_id)
    rules.check_was_sent(announcement)
    return announcement


def list_sent(request: Request, *, asking_only: bool = False) -> list[tuple[int, Text]]:
    """Return (id, label) for up to five recently sent announcements, except withdrawn ones."""
    sent = [
        announcement
        for announcement in request.store.announcements.list_all(many=LATEST)
        if announcement.state is State.SENT
        and (announcement.asks_acknowledgement or not asking_only)
    ]
    return [(announcement.id, named(announcement)) for announcement in sent[:OFFERED]]


def name_unreached(context: Context, announcement_id: int) -> list[int]:
    """Return the addressed organisations with no delivered or queued copy."""
    announcement = context.store.announcements.get(announcement_id)
    found = context.store.reports.list_unreached(announcement, many=MOST_ORGANISATIONS)
    return [each.organisation_id for each in found]


def acknowledge(request: Request, callback: callbacks.Acknowledge) -> Screen:
    """Record, once, that the user has read the announcement; show the time on the button."""
    announcement, said = _acknowledged(request, callback)
    at = _acknowledged_at(request, announcement) or request.local_now
    return views.pressed(announcement, at, said=said)


def _acknowledged(
    request: Request, callback: callbacks.OfAnnouncement
) -> tuple[Announcement, Text]:
    announcement = _get_theirs(request, callback)
    rules.check_may_acknowledge(announcement)
    store = request.store.acknowledgements
    is_first = store.record(announcement.id, request.actor.id, request.now)
    key = "acknowledgements-noted" if is_first else "acknowledgements-noted-before"
    return announcement, Text.of(key, subject=subject(announcement))


def acknowledge_here(request: Request, callback: callbacks.AcknowledgeHere) -> Screen:
    """Record that the user has read the announcement, and show their remaining tasks."""
    _, said = _acknowledged(request, callback)
    return replace(_desk(request, callback), alert=said)


def show_again(request: Request, callback: callbacks.ShowAgain) -> Screen:
    """Queue the announcement for the user again and stay on the task list.

    If it was withdrawn, shows the withdrawal notice instead.
    """
    announcement = _get_theirs(request, callback)
    if announcement.state is State.WITHDRAWN:
        return note(announcement)
    copy = message(announcement, _acknowledged_at(request, announcement))
    send_copy(request, announcement, copy, kind="announcement shown")
    return replace(_desk(request, callback), alert=Text("acknowledgements-shown"))


def _desk(request: Request, _callback: callbacks.OfAnnouncement) -> Screen:
    return request.app.routes[OpenDesk].shows(request, OpenDesk())


def list_owed(request: Request) -> list[Task]:
    """Return a task for each announcement that the user's organisation must acknowledge."""
    owed = request.store.acknowledgements.list_owed(request.actor.id)
    return [views.owed(request.store.announcements.get(each)) for each in owed]


def open_copy(request: Request, callback: callbacks.OfAnnouncement) -> Screen:
    """Queue the current version of the announcement for the user, who must be a recipient.

    It goes through the outbox so that a withdrawal removes this copy too. Nothing is queued for a
    withdrawn announcement, or for a repeated `Acknowledge`, which only refreshes the buttons.
    """
    announcement = _get_theirs(request, callback)
    if announcement.state is State.WITHDRAWN:
        return note(announcement)
    at, is_on_copy = (
        _acknowledged_at(request, announcement),
        isinstance(callback, callbacks.Acknowledge),
    )
    if at and is_on_copy:
        return views.pressed(announcement, at)
    copy = message(announcement, at)
    send_copy(request, announcement, copy, kind="announcement shown")
    return Screen((), (copy if is_on_copy else views.reminder(announcement)).buttons)


def _acknowledged_at(request: Request, announcement: Announcement) -> datetime | None:
    at = request.store.acknowledgements.find(announcement.id, request.actor.id)
    return at and at.astimezone(request.app.zone)


def _get_theirs(request: Request, callback: callbacks.OfAnnouncement) -> Announcement:
    announcement = request.store.announcements.find(callback.announcement_id)
    was_for = request.store.acknowledgements.was_for
    if announcement is None or not was_for(announcement.id, request.actor.id):
        raise Refusal("press-out-of-date")
    return announcement


def ask_to_acknowledge(request: Request, callback: callbacks.AskToAcknowledge) -> Screen:
    """Add the "I have read it" button to a draft announcement, or remove it."""
    get_composed(request, callback.announcement_id)
    request.store.acknowledgements.ask(callback.announcement_id, asks=callback.wanted > 0)
    return open_card(request, callback)


def _look(context: Context, announcement_id: int) -> Awaited:
    """Return the unreached organisations and those whose acknowledgement is missing."""
    announcement = context.store.announcements.get(announcement_id)
    check_was_sent(announcement)
    sent_at, every = announcement.sent_at or context.now, {"many": MOST_ORGANISATIONS}
    found = context.store.reports.list_unreached(announcement, **every)
    if announcement.asks_acknowledgement:
        found += context.store.acknowledgements.list_silent(announcement.id, **every)
    return Awaited(
        Text.of("announcement-silent", number=announcement.number),
        card_button(announcement),
        [_owed(one, sent_at) for one in {each.organisation_id: each for each in found}.values()],
        {KNOWS: Text("acknowledgements-knows")},
    )


def _owed(one: Unreached, since: datetime) -> Owed:
    knows = said_by(Text("acknowledgements-knows"), one.source) if one.source else None
    return Owed(one.organisation_id, one.organisation_id, since, entered=knows)


def _remind(context: Context, announcement_id: int) -> Reminders:
    said = views.reminder(context.store.announcements.get(announcement_id))
    people = context.store.acknowledgements.list_to_remind(announcement_id)
    return [(person, said) for person in people]


def _is_silent(context: Context, announcement_id: int, person_id: int) -> bool:
    store = context.store.acknowledgements
    return bool(store.list_to_remind(announcement_id, person_id=person_id))


def _enter(
    request: Request, announcement_id: int, organisation_id: int, _answer: str, source: str
) -> Entered:
    announcement, store = request.store.announcements.get(announcement_id), request.store
    by, now = request.actor.id, request.now
    if not store.reports.note_told(announcement.id, organisation_id, source, by=by, now=now):
        raise Refusal("silent-entered-already")
    people = store.organisations.list_representatives(organisation_id)
    may_see = any(store.acknowledgements.was_for(announcement.id, p.person_id) for p in people)
    return Entered(organisation_id, views.knows(announcement, source, may_see=may_see))


AWAITS = Awaits(
    may_see=lambda request, _announcement_id: request.may(Permission.ANNOUNCE),
    look=_look,
    remind=_remind,
    holds=_is_silent,
    enter=_enter,
)


def name_silent(context: Context, announcement_id: int) -> list[int]:
    """Return the recipient organisations in which nobody has acknowledged the announcement."""
    store = context.store.acknowledgements
    found = store.list_silent(announcement_id, many=MOST_ORGANISATIONS)
    return [each.organisation_id for each in found]


def list_own(request: Request) -> PersonalData:
    """Return the announcements that the user acknowledged, for their personal data export."""
    acknowledged = request.store.own_acts.list_acknowledgements(request.actor.id)
    return PersonalData(
        "kept-acknowledgements", [Text("kept-acknowledgement", a) for a in acknowledged]
    )


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenReport, open_report, Permission.ANNOUNCE),
        Route(callbacks.OpenUnreached, open_silent, Permission.ANNOUNCE),
        Route(callbacks.OpenHolders, list_holders, Permission.ANNOUNCE),
        Route(callbacks.OpenTelling, open_silent, Permission.ANNOUNCE),
        Route(callbacks.NoteTold, open_silent, Permission.ANNOUNCE),
        Route(callbacks.TakeTable, take_table, Permission.ANNOUNCE),
        Route(callbacks.TakeLetter, take_letter, Permission.ANNOUNCE),
        Route(callbacks.Acknowledge, acknowledge, Permission.ACKNOWLEDGE, refresh=open_copy),
        Route(callbacks.AcknowledgeHere, acknowledge_here, Permission.ACKNOWLEDGE, refresh=_desk),
        Route(callbacks.ShowAgain, show_again, Permission.ACKNOWLEDGE, refresh=_desk),
        Route(callbacks.OpenCopy, open_copy, Permission.ACKNOWLEDGE, has_side_effects=True),
        Route(
            callbacks.AskToAcknowledge, ask_to_acknowledge, Permission.ANNOUNCE, refresh=open_card
        ),
        Route(callbacks.OpenSilent, open_silent, Permission.ANNOUNCE),
        Route(callbacks.Remind, open_silent, Permission.ANNOUNCE),
    ),
    jobs={"announcement report": services.report},
    audiences=(
        Audience("unreached", list_sent, name_unreached),
        Audience("unacknowledged", partial(list_sent, asking_only=True), name_silent),
    ),
    before_send={"announcement report": always_send, "announcement shown": always_send},
    exports={"deliveries": tabulate},
    tasks=(list_owed,),
    personal_data=(list_own,),
    pending_responses={Matter.ANNOUNCEMENT: AWAITS},
)
