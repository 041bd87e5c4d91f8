"""Handlers for the meeting list, the meeting card and the calendar file."""

from __future__ import annotations

from collections.abc import Callable

from bot.meetings import callbacks
from bot.meetings.agenda.views import named
from bot.meetings.attendance.rules import quorum
from bot.meetings.overview import rules, views
from bot.meetings.overview.rules import Meeting, MeetingStatus, Seat, by_person
from bot.meetings.overview.services import seats_of
from bot.meetings.reminders.views import unanswered
from bot.meetings.rsvp.rules import takes_replies
from bot.meetings.scheduling.rules import written
from bot.meetings.scheduling.views import officers_of
from bot.people.organisations.rules import is_in_force
from bot.refusal import Refusal
from bot.reports.ical import Event, calendar
from bot.ui.feature import Feature, MenuEntry, Route, Subject, Task
from bot.ui.pagination import page_at, page_with
from bot.ui.permissions import GUESTS, Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text, TextFile


def list_meetings(request: Request, trigger: object) -> Screen:
    """Show a page of meetings, nearest first. Guests see those where they have a role."""
    store, order = request.store.meetings, request.store.meetings.list_order()
    if request.actor.roles <= GUESTS:
        order = [meeting_id for meeting_id in order if meeting_id in request.actor.at_meetings]
    if isinstance(trigger, callbacks.BackToMeetings):
        place = page_with(order, trigger.meeting_id)
    else:
        place = page_at(order, trigger.page if isinstance(trigger, callbacks.OpenMeetings) else 0)
    may_call, zone = request.may(Permission.CALL_MEETINGS), request.app.zone
    found = [store.get(id_) for id_ in place.ids]
    return views.meetings(found, place, may_call=may_call, zone=zone)


def open_meeting(request: Request, callback: callbacks.OpenMeeting) -> Screen:
    """Show the meeting card for all of the user's organisations."""
    return card_for(request, request.store.meetings.get(callback.meeting_id), own_seats(request))


def open_for(
    request: Request, callback: callbacks.OpenFor | callbacks.Reply | callbacks.CheckIn
) -> Screen:
    """Show the meeting card for one of the user's organisations."""
    meeting = request.store.meetings.get(callback.meeting_id)
    return card_for(request, meeting, (own_seat(request, callback.organisation_id),))


def take_calendar(request: Request, callback: callbacks.TakeCalendar) -> Screen:
    """Send an iCalendar file. Importing a newer version updates the same event."""
    meeting = request.store.meetings.get(callback.meeting_id)
    items = request.store.meetings.list_agenda(meeting.id)
    event = Event(
        uid=f"{meeting.ref}@veche",
        edition=meeting.edition,
        starts=meeting.plan.starts,
        ends=rules.ends(meeting.plan, items),
        written_at=request.now,
        title=meeting.title,
        place=meeting.plan.place,
        link=meeting.plan.link,
        description=written(items),
        organiser=request.app.cluster_name,
        organiser_address=request.app.address,
        is_cancelled=meeting.status is MeetingStatus.CANCELLED,
    )
    return views.calendar(meeting, TextFile("meeting.ics", calendar(event)))


def list_unanswered(request: Request) -> list[Task]:
    """Return a task for each meeting awaiting an RSVP from the user's organisations."""
    awaiting = request.store.meetings.list_awaiting(request.actor.id, request.now)
    return [unanswered(meeting) for meeting in awaiting]


def list_ahead(context: Context, organisation_id: int) -> list[Task]:
    """Return a task for each meeting that still awaits the organisation's RSVP."""
    store = context.store
    return [
        unanswered(meeting)
        for meeting in store.meetings.list_ahead()
        if takes_replies(meeting, context.now)
        and organisation_id not in store.replies.of_meeting(meeting.id)
    ]


def card_for(request: Request, meeting: Meeting, seats: tuple[Seat, ...]) -> Screen:
    """Build the current meeting card for the user as the representative of `seats`."""
    roll = request.store.attendance.list_roll(meeting.id)
    present = frozenset(line.seat.organisation_id for line in roll if line.presence)
    standing = views.Standing(
        seats,
        request.store.replies.of_meeting(meeting.id),
        request.store.replies.sources(meeting.id),
        present,
        _lapsed(request, meeting, seats) - present,
    )
    officers = officers_of(request.store.meeting_roles.list_of(meeting.id))
    return views.card(
        meeting,
        standing,
        now=request.now,
        quorum=quorum(roll) if roll else None,
        others=(*officers, *named(request.store.materials.list_of(meeting.id))),
        may_manage=request.may(Permission.RUN_MEETINGS, meeting_id=meeting.id),
    )


def _lapsed(request: Request, meeting: Meeting, seats: tuple[Seat, ...]) -> frozenset[int]:
    """Return the organisations that the user cannot check in for lack of authority."""
    if meeting.status is not MeetingStatus.REGISTRATION or meeting.plan.is_past(request.now):
        return frozenset()
    list_team, today = request.store.organisations.list_representatives, request.today
    return frozenset(
        seat.organisation_id
        for seat in seats
        for one in list_team(seat.organisation_id)
        if one.person_id == request.actor.id and not is_in_force(one.authority, today)
    )


def own_seats(request: Request) -> tuple[Seat, ...]:
    """Return the confirmed organisations that the current user represents."""
    return seats_of(request, request.actor.id)


def own_seat(request: Request, organisation_id: int) -> Seat:
    """Return the seat of one of the current user's organisations.

    Raises:
        Refusal: If the user does not represent it, or it is not confirmed.
    """
    for seat in own_seats(request):
        if seat.organisation_id == organisation_id:
            return seat
    raise Refusal("meeting-not-yours")


def tell_invited(
    request: Request,
    meeting: Meeting,
    said: Callable[[tuple[Seat, ...]], Screen],
    *,
    kind: str,
    about: str,
) -> int:
    """Notify all representatives and holders of meeting roles, each person once.

    `build_notice` receives the recipient's seats, which are empty for a role holder who represents
    nobody. Returns the number of representatives.
    """
    invited = by_person(request.store.meetings.list_members())
    for person, seats in invited.items():
        request.notify(person, said(seats), kind=kind, key=about)
    request.notify_all(
        request.store.meeting_roles.list_of(meeting.id), said(()), kind=kind, key=about
    )
    return len(invited)


def name_subject(request: Request, meeting_id: int) -> Text:
    """Return the meeting's date and title; raise Refusal if the user may not see it."""
    if not request.may(Permission.SEE_MEETINGS, meeting_id=meeting_id):
        raise Refusal("meeting-none-such")
    return views.subject(request.store.meetings.get(meeting_id), request.app.zone)


FEATURE = Feature(
    routes=(
        Route("meetings", list_meetings, Permission.LIST_MEETINGS),
        Route(callbacks.OpenMeetings, list_meetings, Permission.LIST_MEETINGS),
        Route(callbacks.BackToMeetings, list_meetings, Permission.LIST_MEETINGS),
        Route(callbacks.OpenMeeting, open_meeting, Permission.SEE_MEETINGS),
        Route(callbacks.OpenFor, open_for, Permission.REPLY_TO_MEETINGS),
        Route(callbacks.TakeCalendar, take_calendar, Permission.SEE_MEETINGS),
    ),
    menu=(MenuEntry("menu-meetings", callbacks.OpenMeetings(0), Permission.LIST_MEETINGS, 7),),
    tasks=(list_unanswered,),
    organisation_tasks=(list_ahead,),
    inquiry_topics={"meeting": Subject(name_subject, callbacks.OpenMeeting)},
)
