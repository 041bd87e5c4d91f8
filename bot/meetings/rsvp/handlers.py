"""Handlers for giving, listing and exporting RSVPs, and for chasing non-responders."""

from __future__ import annotations

from functools import partial

from bot.meetings import callbacks
from bot.meetings.overview.handlers import card_for, open_for, own_seat, own_seats
from bot.meetings.overview.rules import Seat, by_person, is_ahead
from bot.meetings.overview.services import seats_of
from bot.meetings.overview.views import done, told
from bot.meetings.reminders.rules import Reminder
from bot.meetings.reminders.views import reminder
from bot.meetings.rsvp import views
from bot.meetings.rsvp.rules import (
    Answer,
    check_may_enter,
    check_may_reply,
    meant,
    possible_answers,
    replied,
    silent,
    takes_replies,
)
from bot.people.non_responders.handlers import show_silent
from bot.refusal import Refusal
from bot.reports.spreadsheet_writer import Table
from bot.ui.feature import Feature, PersonalData, Quoted, Route, always_send
from bot.ui.i18n import Language
from bot.ui.parsing.rich_text import words
from bot.ui.pending_responses import Awaited, Awaits, Entered, Matter, Owed, Reminders
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Button, Screen, Text


def reply(request: Request, callback: callbacks.Reply) -> Screen:
    """Save an organisation's RSVP and, if it changed, notify its other representatives."""
    meeting = request.store.meetings.get(callback.meeting_id)
    seat = own_seat(request, callback.organisation_id)
    check_may_reply(meeting, callback.answer, now=request.now)
    said = views.taken(meeting, seat, callback.answer)
    if request.store.replies.record(
        meeting.id, seat.organisation_id, callback.answer, by=request.actor.id, now=request.now
    ):
        _follow(request, callback, told(said, meeting))
    shown = done(said, card_for(request, meeting, own_seats(request)))
    return (
        _with_way_for_colleague(request, seat, shown) if callback.answer is Answer.DEPUTY else shown
    )


def _with_way_for_colleague(request: Request, seat: Seat, shown: Screen) -> Screen:
    organisation = request.store.organisations.get(seat.organisation_id)
    people = request.store.organisations.list_representatives(organisation.id)
    names = [each.name for each in people if each.person_id != request.actor.id]
    particulars = organisation.particulars
    words = views.invitation(particulars.short_name, particulars.inn)
    invitation = request.app.renderer.texts.plain(words, request.language)
    door = request.actor.address.channel
    share = views.share_button(request.app, invitation, door=door)
    return views.with_colleague(shown, names, share)


def _follow(request: Request, callback: callbacks.Reply, said: Screen) -> None:
    link = request.audit(
        "meeting answered",
        meeting=callback.meeting_id,
        organisation=callback.organisation_id,
        answer=callback.answer,
    )
    request.give_receipt(said, key=link)
    for colleague in request.store.organisations.list_representatives(callback.organisation_id):
        if colleague.person_id != request.actor.id:
            request.notify(colleague, said, kind="meeting answered", key=link)


def open_replies(
    request: Request, callback: callbacks.OpenReplies | callbacks.OpenAnswers
) -> Screen:
    """Show who is coming. Those who run the meeting also see declines and whom to phone."""
    meeting = request.store.meetings.get(callback.meeting_id)
    seats = request.store.meetings.list_seats()
    replies, sources = _replies(request, meeting.id)
    found = replied(seats, replies, sources)
    page = callback.page if isinstance(callback, callbacks.OpenAnswers) else 0
    if not request.may(Permission.RUN_MEETINGS, meeting_id=meeting.id):
        return views.who_comes(meeting, found, page=page)
    quiet = {seat.organisation_id for seat in silent(seats, replies)}
    lost = request.store.silent.list_lost(quiet) if request.may(Permission.ENTER_ANSWERS) else []
    return views.who_answered(meeting, found, lost, silent=len(quiet), page=page)


def _replies(context: Context, meeting_id: int) -> tuple[dict[int, Answer], dict[int, str]]:
    store = context.store.replies
    return store.of_meeting(meeting_id), store.sources(meeting_id)


def open_silent(request: Request, callback: callbacks.OfMeeting) -> Screen:
    return show_silent(request, Matter.MEETING, callback.meeting_id)


def _look(context: Context, meeting_id: int) -> Awaited:
    """Return the non-responders and the organisations whose RSVP staff may replace.

    After the deadline that is everyone, because changes can then only be made through staff.
    """
    meeting, now = context.store.meetings.get(meeting_id), context.now
    replies, sources = _replies(context, meeting.id)
    theirs = {} if takes_replies(meeting, now) else replies
    answers = (a for a in possible_answers(meeting.plan) if a is not Answer.DEPUTY)
    return Awaited(
        Text.of("as-is", text=meeting.title),
        Button(Text("meeting-who-answered-button"), callbacks.OpenReplies(meeting.id)),
        [
            Owed(id_, id_, meeting.called_at, entered=views.reply_of(id_, replies, sources))
            for id_ in (seat.organisation_id for seat in context.store.meetings.list_seats())
            if id_ not in replies or id_ in sources or id_ in theirs
        ],
        {answer.value: Text(f"meeting-entered-{answer}") for answer in answers}
        if is_ahead(meeting, now)
        else {},
    )


def _remind(context: Context, meeting_id: int) -> Reminders:
    meeting = context.store.meetings.get(meeting_id)
    if not takes_replies(meeting, context.now):
        return ()
    replies = context.store.replies.of_meeting(meeting.id)
    members = context.store.meetings.list_members()
    quiet = by_person([m for m in members if m.seat.organisation_id not in replies])
    said = partial(reminder, Reminder.TO_REPLY, meeting, now=context.now)
    return [
        (person, said(quiet[person], replies)) for person in context.store.silent.reached(quiet)
    ]


def _is_silent(context: Context, meeting_id: int, person_id: int) -> bool:
    meeting = context.store.meetings.get(meeting_id)
    replies = context.store.replies.of_meeting(meeting.id)
    mine = seats_of(context, person_id)
    return takes_replies(meeting, context.now) and any(
        seat.organisation_id not in replies for seat in mine
    )


def _enter(
    request: Request, meeting_id: int, organisation_id: int, answer: str, source: str
) -> Entered:
    meeting, reply = request.store.meetings.get(meeting_id), Answer(answer)
    check_may_enter(meeting, reply, now=request.now)
    by, now = request.actor.id, request.now
    if not request.store.replies.record(
        meeting.id, organisation_id, reply, by=by, now=now, source=source
    ):
        raise Refusal("silent-entered-already")
    seats = request.store.meetings.list_seats()
    seat = next(seat for seat in seats if seat.organisation_id == organisation_id)
    return Entered(organisation_id, views.entered(meeting, seat, reply, source, now=now))


AWAITS = Awaits(
    may_see=lambda request, meeting_id: request.may(Permission.RUN_MEETINGS, meeting_id=meeting_id),
    look=_look,
    remind=_remind,
    holds=_is_silent,
    enter=_enter,
)


def offer_reply(request: Request, unaddressed_id: int) -> Screen | None:
    """Offer RSVP buttons if a saved free message reads like an RSVP; else return None.

    Requires exactly one meeting that awaits the user's answer, or else exactly one that is open for
    RSVPs.
    """
    messages = request.store.unaddressed.get(unaddressed_id, request.actor.id).messages
    latest = (meant(words(messages[number])) for number in sorted(messages, key=int, reverse=True))
    answers = next(filter(None, latest), ())
    seats = own_seats(request) if answers else ()
    if not seats or not request.may(Permission.REPLY_TO_MEETINGS):
        return None
    store, now = request.store.meetings, request.now
    open_ = [meeting for meeting in store.list_ahead() if takes_replies(meeting, now)]
    waiting = store.list_awaiting(request.actor.id, now)
    for found in (waiting, open_):
        if len(found) == 1:
            return views.is_it_a_reply(found[0], seats, answers, now=now)
    return None


def say_it_is_no_reply(request: Request, text: str, quoted: Quoted) -> Screen | None:
    """Explain that a typed reply is not an RSVP, and offer the matching buttons.

    Returns None unless the text reads like an RSVP and refers to exactly one meeting that is open
    for RSVPs.
    """
    answers, seats = meant(text), own_seats(request)
    if not answers or not seats or not request.may(Permission.REPLY_TO_MEETINGS):
        return None
    store, now = request.store.meetings, request.now
    about = {
        callback.meeting_id
        for callback in quoted.presses
        if isinstance(callback, callbacks.OfMeeting)
    }
    found = [store.get(each) for each in about] or store.list_awaiting(request.actor.id, now)
    open_ = [meeting for meeting in found if takes_replies(meeting, now)]
    return views.no_reply(open_[0], seats, answers, now=now) if len(open_) == 1 else None


def tabulate(context: Context, language: Language) -> Table:
    """Return the RSVP table of up to MAX_EXPORTED_MEETINGS meetings, nearest first."""
    store, say = context.store, partial(context.app.renderer.texts.plain, language=language)
    meetings = [store.meetings.get(id_) for id_ in store.meetings.list_order()[: views.MEETINGS]]
    found = [(meeting, *_replies(context, meeting.id)) for meeting in meetings]
    return views.table(found, store.meetings.list_seats(), say, context.local_now)


def list_own(request: Request) -> PersonalData:
    """Return the `/mydata` section that lists the user's RSVPs."""
    replies = request.store.replies.list_of(request.actor.id)
    return PersonalData("kept-replies", [views.own(reply) for reply in replies])


FEATURE = Feature(
    routes=(
        Route(callbacks.Reply, reply, Permission.REPLY_TO_MEETINGS, refresh=open_for),
        Route(callbacks.OpenReplies, open_replies, Permission.SEE_MEETINGS),
        Route(callbacks.OpenAnswers, open_replies, Permission.SEE_MEETINGS),
        Route(callbacks.OpenSilent, open_silent, Permission.RUN_MEETINGS),
        Route(callbacks.Nudge, open_silent, Permission.RUN_MEETINGS),
    ),
    before_send={"meeting answered": always_send},
    personal_data=(list_own,),
    message_suggestions=(offer_reply,),
    reply_hints=(say_it_is_no_reply,),
    pending_responses={Matter.MEETING: AWAITS},
    exports={"replies": tabulate},
)
