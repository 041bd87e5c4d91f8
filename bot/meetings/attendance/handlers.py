"""Handlers for opening check-in and for checking in by button, code or the roll."""

from __future__ import annotations

from datetime import datetime, time, timedelta
from functools import partial

from bot.ballots.opening.views import opened
from bot.meetings import callbacks
from bot.meetings.attendance import rules, views
from bot.meetings.attendance.rules import (
    Arrival,
    HallCode,
    Mode,
    check_is_open,
    new_code,
    promised,
    usual_mode,
)
from bot.meetings.overview.handlers import card_for, open_for, own_seat, own_seats, tell_invited
from bot.meetings.overview.rules import Meeting, MeetingStatus, Seat
from bot.meetings.overview.views import Standing, card, done, told
from bot.meetings.reminders.services import set_next_call
from bot.meetings.rsvp.rules import Answer
from bot.meetings.scheduling.handlers import show_console
from bot.meetings.scheduling.views import who_is_told
from bot.people.organisations.rules import Representative
from bot.refusal import Refusal
from bot.reports.checkin_poster import Entrance
from bot.ui.feature import Feature, FreeMessage, PersonalData, Route, Task, id_from_key
from bot.ui.i18n import refused
from bot.ui.parsing.rich_text import words
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Button, Screen, Text

OnOpening = callbacks.OpenRegistration | callbacks.OpenEarly | callbacks.TakeOpeningBack
OnTick = callbacks.OpenRoll | callbacks.Tick | callbacks.Untick


_MAY = Permission.RUN_MEETINGS


def open_registration(request: Request, callback: callbacks.OpenRegistration) -> Screen:
    """Open check-in and notify invitees; long before the start, ask to confirm first."""
    meeting = _openable(request, callback.meeting_id)
    if rules.is_early(meeting.plan, request.now):
        who = who_is_told(request.store.meetings.list_members())
        return views.sure_to_open(meeting, who, now=request.now)
    return _open(request, meeting)


def open_early(request: Request, callback: callbacks.OpenEarly) -> Screen:
    """Open check-in and notify invitees, after the user confirmed the early time."""
    return _open(request, _openable(request, callback.meeting_id))


def _openable(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    held_on = meeting.plan.day(request.app.zone)
    rules.check_may_open(meeting, today=request.today, held_on=held_on)
    return meeting


def _open(request: Request, meeting: Meeting) -> Screen:
    """Freeze the roll, create the code and, unless the meeting is past, notify invitees."""
    if not request.store.meetings.open_registration(meeting.id, request.now):
        raise Refusal("attendance-opened-already")
    request.store.attendance.fix_roll(meeting.id)
    taken = {each.code for each in request.store.hall_codes.list_open()}
    request.store.hall_codes.keep(new_code(meeting.id, request.app.new_ref(), taken))
    begun = request.store.meetings.get(meeting.id)
    request.audit("registration opened", meeting=meeting.id, **_mark(request, meeting))
    if not begun.is_entered_late:
        said = partial(views.opened, begun, now=request.now)
        tell_invited(request, begun, said, kind="meeting registration", about=_opening(begun))
    return show_roll(request, begun)


def _opening(meeting: Meeting) -> str:
    """Include the time, so that reopening after an undo notifies people again."""
    return f"{meeting.id}:{meeting.opened_at:%Y%m%dT%H%M%S}"


def take_opening_back(request: Request, callback: callbacks.TakeOpeningBack) -> Screen:
    """Return a meeting to the announced state and delete its roll.

    Raises:
        Refusal: If check-in is not open, anyone has ever checked in, or voting has started.
    """
    meeting = request.store.meetings.get(callback.meeting_id)
    rules.check_is_open(meeting)
    if not _is_unused(request, meeting):
        raise Refusal("attendance-used")
    request.store.attendance.drop_roll(meeting.id)
    request.store.meetings.take_opening_back(meeting.id)
    request.audit("registration taken back", meeting=meeting.id)
    set_next_call(request, meeting)
    return done(Text("attendance-taken-back"), show_console(request, meeting.id))


def _is_unused(request: Request, meeting: Meeting) -> bool:
    ballots = request.store.ballots.list_of_meeting(meeting.id)
    was_put = any(ballot.called_at is not None for ballot in ballots)
    return not was_put and not request.store.attendance.has_any(meeting.id)


def _mark(request: Request, meeting: Meeting) -> dict[str, str]:
    """Return the journal details that flag an entry made when the meeting is past."""
    return {"entered": "afterwards"} if meeting.plan.is_past(request.now) else {}


def is_registering(context: Context, _person_id: int, key: str) -> bool:
    """Return whether a queued notice is for the current check-in, and it is not too late."""
    meeting = context.store.meetings.get(id_from_key(key))
    is_open = meeting.status is MeetingStatus.REGISTRATION
    is_this_one = is_open and key in {_opening(meeting), str(meeting.id)}
    return is_this_one and not meeting.plan.is_past(context.now)


def show_day(request: Request, callback: OnOpening) -> Screen:
    """Show the roll while check-in is open, otherwise the meeting card."""
    meeting = request.store.meetings.get(callback.meeting_id)
    if meeting.status is MeetingStatus.REGISTRATION:
        return show_roll(request, meeting)
    return card(meeting, Standing(), now=request.now, may_manage=True)


def check_in(request: Request, callback: callbacks.CheckIn) -> Screen:
    """Check in the user's organisation, then show an open ballot or the meeting card."""
    meeting = request.store.meetings.get(callback.meeting_id)
    seat = own_seat(request, callback.organisation_id)
    said = register_own(request, meeting, seat, callback.mode)
    return done(said, what_is_next(request, meeting, (seat,)))


def what_is_next(request: Request, meeting: Meeting, seats: tuple[Seat, ...]) -> Screen:
    """Return the first ballot of the meeting awaiting the user's vote, or else the card."""
    own = {seat.name: seat.organisation_id for seat in own_seats(request)}
    store = request.store.ballots
    unvoted = store.list_unvoted_of(request.actor.id, request.now, today=request.today)
    here = [(ballot, name) for ballot, name in unvoted if ballot.meeting_id == meeting.id]
    if not here:
        return card_for(request, meeting, seats)
    first = here[0][0]
    names = {own[name]: name for ballot, name in here if ballot == first and name in own}
    return opened(first, names)


def register_own(request: Request, meeting: Meeting, seat: Seat, mode: rules.Mode) -> Text:
    """Check in a seat on the user's own authority, and return the receipt text."""
    people = request.store.organisations.list_representatives(seat.organisation_id)
    acting = next(r for r in people if r.person_id == request.actor.id)
    rules.check_may_register(meeting, request.now)
    rules.check_may_take_part(meeting.plan, mode)
    rules.check_authority(acting.authority, request.today)
    link = register(request, meeting, acting, mode)
    roll = request.store.attendance.list_roll(meeting.id)
    own = next(line for line in roll if line.seat.organisation_id == seat.organisation_id)
    said = views.registered(meeting, own)
    if link:
        request.give_receipt(told(said, meeting), key=link)
    return said


def open_roll(request: Request, callback: OnTick) -> Screen:
    """Show a page of the roll with the quorum, or the final quorum of a closed meeting."""
    meeting = request.store.meetings.get(callback.meeting_id)
    if meeting.status is not MeetingStatus.CLOSED:
        rules.check_is_open(meeting)
    return show_roll(request, meeting, page=callback.page)


def tick(request: Request, callback: callbacks.Tick) -> Screen:
    """Check an organisation in from the roll; if it has several people, ask who came."""
    meeting = request.store.meetings.get(callback.meeting_id)
    able = _able_to_come(request, meeting, callback)
    if len(able) > 1 and not request.store.attendance.is_present(
        meeting.id, callback.organisation_id
    ):
        return views.who_came(callback, able)
    return _tick(request, meeting, callback, able[0])


def tick_by_name(request: Request, callback: callbacks.TickByName) -> Screen:
    """Check an organisation in from the roll, with the chosen representative."""
    meeting = request.store.meetings.get(callback.meeting_id)
    able = _able_to_come(request, meeting, callback)
    came = next((each for each in able if each.person_id == callback.person_id), None)
    if came is None:
        raise Refusal("attendance-no-authority")
    return _tick(request, meeting, callback, came)


def _able_to_come(
    request: Request, meeting: Meeting, callback: callbacks.Tick | callbacks.TickByName
) -> list[Representative]:
    rules.check_is_open(meeting)
    return able_to_come(request, meeting, callback.organisation_id)


def able_to_come(request: Request, meeting: Meeting, organisation_id: int) -> list[Representative]:
    """Return who may act for an organisation at the meeting; raise Refusal if nobody."""
    able = list_able(request, meeting, organisation_id)
    if not able:
        raise Refusal("attendance-no-authority")
    return able


def list_able(request: Request, meeting: Meeting, organisation_id: int) -> list[Representative]:
    """Return those with valid authority on the day of the meeting, or today if earlier."""
    people = request.store.organisations.list_representatives(organisation_id)
    held_on = meeting.plan.day(request.app.zone)
    return rules.in_force(people, min(request.today, held_on))


def _tick(
    request: Request,
    meeting: Meeting,
    callback: callbacks.Tick | callbacks.TickByName,
    acting: Representative,
) -> Screen:
    reply = request.store.replies.of_meeting(meeting.id).get(callback.organisation_id)
    mode = rules.usual_mode(meeting.plan, promised_online=reply is Answer.ONLINE)
    register(request, meeting, acting, mode)
    return show_roll(request, meeting, page=callback.page)


def untick(request: Request, callback: callbacks.Untick) -> Screen:
    """Withdraw an organisation's check-in, if it has one, and show the roll."""
    meeting = request.store.meetings.get(callback.meeting_id)
    rules.check_is_open(meeting)
    organisation = callback.organisation_id
    if request.store.attendance.withdraw(meeting.id, organisation, request.now):
        request.audit("registration withdrawn", meeting=meeting.id, organisation=organisation)
    return show_roll(request, meeting, page=callback.page)


def register(request: Request, meeting: Meeting, acting: Representative, mode: rules.Mode) -> str:
    """Save a check-in and return its journal hash; "" if already checked in."""
    attendance, organisation = request.store.attendance, acting.organisation_id
    if not attendance.is_on_roll(meeting.id, organisation):
        raise Refusal("attendance-not-on-roll")
    if not attendance.check_in(meeting.id, acting, mode, by=request.actor.id, now=request.now):
        return ""
    about = {"meeting": meeting.id, "organisation": organisation}
    return request.audit("organisation registered", **about, **_mark(request, meeting))


def list_to_run(request: Request) -> list[Task]:
    """Return staff tasks for today's and recent meetings that need opening or closing."""
    if not request.may(Permission.CALL_MEETINGS):
        return []
    tomorrow = datetime.combine(request.today + timedelta(days=1), time(), request.app.zone)
    found = request.store.meetings.list_to_run(request.now - rules.ENTERED_WITHIN, tomorrow)
    rows = (views.to_run(meeting, request.now) for meeting in found)
    return [row for row in rows if row]


def show_roll(request: Request, meeting: Meeting, *, page: int = 0) -> Screen:
    lines = request.store.attendance.list_roll(meeting.id)
    coming = promised(request.store.replies.of_meeting(meeting.id))
    is_unused = _is_unused(request, meeting)
    return views.roll(meeting, lines, coming, page=page, is_unused=is_unused)


def list_own(request: Request) -> PersonalData:
    """Return the `/mydata` section that lists the user's check-ins."""
    registered = request.store.attendance.list_of(request.actor.id)
    return PersonalData("kept-attendance", [Text("kept-registration", each) for each in registered])


def ask_to_tick(request: Request, callback: callbacks.AskToTickExpected) -> Screen:
    """Preview the check-in of everyone who promised to attend and is not checked in."""
    meeting = request.store.meetings.get(callback.meeting_id)
    back = Button(Text("form-back"), callbacks.OpenRoll(meeting.id, 0))
    return views.sure(meeting, _arrivals(request, meeting), back)


def tick_expected(request: Request, callback: callbacks.TickExpected) -> Screen:
    """Check in all who promised to attend and have an authorised representative."""
    meeting = request.store.meetings.get(callback.meeting_id)
    awaited = _arrivals(request, meeting)
    came = [each for each in awaited if each.acting]
    for each in came:
        if each.acting:
            register(request, meeting, each.acting, each.mode)
    said = Text.of("expected-done", count=len(came), left=len(awaited) - len(came))
    return done(said, show_roll(request, meeting))


def _arrivals(request: Request, meeting: Meeting) -> list[Arrival]:
    check_is_open(meeting)
    replies = request.store.replies.of_meeting(meeting.id)
    people = request.store.replies.who_replied(meeting.id)
    roll = request.store.attendance.list_roll(meeting.id)
    seats = rules.expected(roll, rules.promised(replies))
    if not seats:
        raise Refusal("expected-nobody")
    return [
        Arrival(
            seat,
            usual_mode(meeting.plan, promised_online=replies[id_] is Answer.ONLINE),
            rules.who_came(list_able(request, meeting, id_), people.get(id_)),
        )
        for seat in seats
        for id_ in (seat.organisation_id,)
    ]


def show_current(request: Request, callback: callbacks.OfMeeting) -> Screen:
    return open_roll(request, callbacks.OpenRoll(callback.meeting_id, 0))


def show_code(request: Request, callback: callbacks.ShowCode) -> Screen:
    meeting, entrance = _entrance(request, callback.meeting_id)
    return views.on_the_wall(meeting, entrance)


def print_code(request: Request, callback: callbacks.PrintCode) -> Screen:
    """Send the printable check-in poster in the user's language."""
    meeting, entrance = _entrance(request, callback.meeting_id)
    say, language = request.app.renderer.texts.plain, request.language
    steps = [say(Text(key), language) for key in ("hall-code-scan", "hall-code-type")]
    return views.on_the_door(entrance, meeting.title, steps, language=language)


def _entrance(request: Request, meeting_id: int) -> tuple[Meeting, Entrance]:
    meeting = request.store.meetings.get(meeting_id)
    check_is_open(meeting)
    codes = request.store.hall_codes.list_open()
    shown = next((each for each in codes if each.meeting_id == meeting.id), None)
    if shown is None:
        raise Refusal("hall-code-none")
    return meeting, Entrance(shown.code, request.app.link_with(shown.link))


def take_code(request: Request, said: FreeMessage) -> Screen | None:
    """Check in the user's organisations if a message is a valid check-in code.

    Returns None if the message does not look like a code or no check-in is open. Wrong codes are
    counted.

    Raises:
        Refusal: While the delay after repeated wrong codes is running.
    """
    typed = "" if said.is_edited or said.written.file else rules.code_in(words(said.written.html))
    codes = request.store.hall_codes.list_open() if typed else []
    if not codes:
        return None
    wrong = request.store.hall_codes.find_wrong(request.actor.id, request.now)
    rules.check_may_try(wrong, request.now)
    found = next((each for each in codes if each.code == typed), None)
    if found is not None:
        request.store.hall_codes.forget_wrong(request.actor.id)
        return _come_in(request, found)
    many = wrong.many + 1 if wrong else 1
    request.store.hall_codes.note_wrong(request.actor.id, many, request.now)
    meetings = [request.store.meetings.get(each.meeting_id) for each in codes]
    is_last = many >= rules.FREE_TRIES
    return views.wrong(meetings, own_seats(request), now=request.now, is_last=is_last)


def follow_link(request: Request, link: str) -> Screen | None:
    """Check in the user's organisations from a scanned QR code; None for other links.

    Raises:
        Refusal: If the link belongs to no open check-in.
    """
    if not rules.is_of_hall(link):
        return None
    codes = request.store.hall_codes.list_open()
    found = next((each for each in codes if each.link == link), None)
    if found is None:
        raise Refusal("hall-code-closed")
    return _come_in(request, found)


def _come_in(request: Request, code: HallCode) -> Screen:
    meeting, seats = request.store.meetings.get(code.meeting_id), own_seats(request)
    if not seats:
        return views.for_nobody()
    mode = Mode.IN_PERSON if meeting.plan.place else Mode.ONLINE
    said = []
    for seat in seats:
        try:
            said.append(register_own(request, meeting, seat, mode))
        except Refusal as refusal:
            said.append(refused(refusal))
    return done(Text.of("lines", lines=tuple(said)), what_is_next(request, meeting, seats))


def list_own_hall_codes(request: Request) -> PersonalData:
    """Return the `/mydata` section on the user's recent wrong check-in codes."""
    wrong = request.store.hall_codes.find_wrong(request.actor.id, request.now)
    lines = [Text.of("kept-wrong-code", many=wrong.many, at=wrong.at)] if wrong else []
    return PersonalData("kept-wrong-codes", lines)


FEATURE = Feature(
    routes=(
        Route(
            callbacks.OpenRegistration, open_registration, Permission.RUN_MEETINGS, refresh=show_day
        ),
        Route(callbacks.OpenEarly, open_early, Permission.RUN_MEETINGS, refresh=show_day),
        Route(
            callbacks.TakeOpeningBack, take_opening_back, Permission.RUN_MEETINGS, refresh=show_day
        ),
        Route(callbacks.CheckIn, check_in, Permission.REPLY_TO_MEETINGS, refresh=open_for),
        Route(callbacks.OpenRoll, open_roll, Permission.RUN_MEETINGS),
        Route(callbacks.Tick, tick, Permission.RUN_MEETINGS, refresh=open_roll),
        Route(callbacks.TickByName, tick_by_name, Permission.RUN_MEETINGS, refresh=open_roll),
        Route(callbacks.Untick, untick, Permission.RUN_MEETINGS, refresh=open_roll),
        Route(callbacks.AskToTickExpected, ask_to_tick, _MAY, refresh=show_current),
        Route(callbacks.TickExpected, tick_expected, _MAY, refresh=show_current),
        Route(callbacks.ShowCode, show_code, Permission.RUN_MEETINGS, refresh=show_day),
        Route(callbacks.PrintCode, print_code, Permission.RUN_MEETINGS, refresh=show_day),
    ),
    before_send={"meeting registration": is_registering},
    personal_data=(list_own, list_own_hall_codes),
    tasks=(list_to_run,),
    message_handlers=(take_code,),
    deep_links=(follow_link,),
)
