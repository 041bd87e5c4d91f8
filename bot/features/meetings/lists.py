"""The two tabs of the Meetings section. A guest sees only their own meetings in them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import Body, Meeting, MeetingFormat, MeetingStage, Rsvp
from bot.features.assembly.views import as_named_at, meeting_status
from bot.features.home.views import menu_button
from bot.features.meetings.attendance.labels import RSVP_LABELS
from bot.features.meetings.attendance.rules import PROMISES
from bot.features.meetings.callbacks import ShowPastMeetings
from bot.features.minutes.models import Edition
from bot.features.people.own_records import load_own_listings
from bot.framework.callbacks import Callback
from bot.framework.dates import clock_time, local_day, month_and_year, weekday_and_time
from bot.framework.menu import list_tabs
from bot.framework.permissions import Permission
from bot.framework.records import responses
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Capitalised,
    Heading,
    Row,
    Screen,
    ShortDate,
    Status,
    Table,
    Text,
    joined,
    screen,
)

MAX_SHORT_LIST = 6
"""A longer list is grouped by month, and has a search field."""


def new_button(request: Request) -> Button | None:
    if not request.has_permission(Permission.MANAGE):
        return None
    return Button(Text("meeting-new"), callbacks.NewMeeting()).as_primary()


def show_tab_of(meeting: Meeting) -> Callback:
    if meeting.closed_at and not meeting.cancel_reason:
        return ShowPastMeetings()
    return callbacks.ShowMeetings()


def upcoming_screen(request: Request) -> Screen:
    """List the coming meetings, the nearest first, with the user's own answer to each."""
    meetings = [meeting for meeting in _list_visible(request) if _is_upcoming(request, meeting)]
    meetings.reverse()
    if not meetings:
        hint = Text("meetings-none-hint")
        if request.has_permission(Permission.MANAGE):
            hint = Text("meetings-none-hint-staff")
        empty = Callout("neutral", Text("meetings-none"), text=hint)
        return _tab_screen(request, callbacks.ShowMeetings(), empty)

    listings = load_own_listings(request)
    own_ids = [listing.organisation_id for listing in listings]
    answers = request.store.attendance.list_rsvps([meeting.id for meeting in meetings], own_ids)
    awaited = {response.subject for response in responses.list_owed_by(request, request.actor.id)}
    statuses = {}
    for meeting in meetings:
        status = meeting_status(meeting, request.now)
        if status is None and Subject.of(meeting) in awaited:
            status = Status(Text("meeting-awaits-rsvp"), "warning")
        statuses[meeting.id] = status or _own_answer(answers.get(meeting.id, set()))
    return _tab_screen(request, callbacks.ShowMeetings(), _table(request, meetings, statuses))


def past_screen(request: Request) -> Screen:
    """List the meetings that are over, the latest first, with the state of their minutes."""
    meetings = [meeting for meeting in _list_visible(request) if not _is_upcoming(request, meeting)]
    if not meetings:
        empty = Callout("neutral", Text("meetings-none-past"), text=Text("meetings-none-past-hint"))
        return _tab_screen(request, ShowPastMeetings(), empty)
    editions = {edition.meeting_id: edition for edition in request.store.minutes.list_latest()}
    statuses = {meeting.id: _outcome(meeting, editions.get(meeting.id)) for meeting in meetings}
    return _tab_screen(request, ShowPastMeetings(), _table(request, meetings, statuses))


def _list_visible(request: Request) -> list[Meeting]:
    """Return the meetings that the user may see, the latest first."""
    meetings = request.store.meetings.list_all(is_remote=False)
    if request.has_permission(Permission.READ):
        return meetings
    own_ids = request.store.meetings.list_ids_of_guest(request.actor.id)
    return [meeting for meeting in meetings if meeting.id in own_ids]


def _is_upcoming(request: Request, meeting: Meeting) -> bool:
    """Count a cancelled meeting as coming until its time, since people look for it there."""
    if meeting.cancel_reason:
        return meeting.ends_at > request.now
    return meeting.stage(request.now) is not MeetingStage.AFTER


def _own_answer(answers: set[Rsvp]) -> Status | None:
    if not answers:
        return None
    if len(answers) > 1:  # the user answers for several organisations
        return Status(Text("meeting-answered"))
    [answer] = answers
    if answer in PROMISES:
        return Status(RSVP_LABELS[answer], "good")
    return Status(RSVP_LABELS[answer])


def _outcome(meeting: Meeting, edition: Edition | None) -> Status:
    if meeting.cancel_reason:
        return Status(Text("meeting-status-cancelled"))
    if edition is None:
        return Status(Text("meeting-minutes-missing"))
    if edition.awaits_signature:
        return Status(Text("meeting-minutes-unsigned"), "warning")
    return Status(Text.of("meeting-minutes-number", number=edition.number), "good")


def _table(
    request: Request, meetings: Sequence[Meeting], statuses: Mapping[int, Status | None]
) -> Table[Meeting]:
    bodies = request.store.bodies.load_by_id()
    is_long = len(meetings) > MAX_SHORT_LIST
    years = {local_day(request, meeting.starts_at).year for meeting in meetings}
    is_grouped = is_long or years != {request.today.year}  # only the subheading has the year

    def to_row(meeting: Meeting) -> Row:
        day = local_day(request, meeting.starts_at)
        row = Row(
            meeting.title,
            [_details(request, meeting, as_named_at(meeting, bodies[meeting.body_id]))],
            link=callbacks.ShowMeeting(meeting.id),
            lead=day,
            status=statuses[meeting.id],
        )
        if is_grouped:
            return replace(row, group=month_and_year(day))
        return row

    def to_chat_row(meeting: Meeting) -> Row:
        when = Capitalised(weekday_and_time(request, meeting.starts_at).words)
        body = as_named_at(meeting, bodies[meeting.body_id])
        detail = joined(when, body.name, statuses[meeting.id])
        return Row(meeting.title, [detail], link=callbacks.ShowMeeting(meeting.id))

    table = Table(meetings, to_row, in_chat=Table(meetings, to_chat_row))
    if is_long:
        return replace(table, search=Text("meetings-search"))
    return table


def _details(request: Request, meeting: Meeting, body: Body) -> Text | None:
    weekday = Capitalised(ShortDate(local_day(request, meeting.starts_at), "EEEE"))
    when = Text.of("day-and-time", day=weekday, time=clock_time(request, meeting.starts_at))
    if meeting.stage(request.now) is MeetingStage.AFTER:
        return joined(when, body.name)
    if meeting.format is MeetingFormat.ONLINE:
        return joined(when, body.name, Text("meeting-format-online"))
    return joined(when, body.name, meeting.place)


def _tab_screen(request: Request, tab: Callback, content: Block) -> Screen:
    buttons = [new_button(request), *list_tabs(request, tab), menu_button()]
    return screen(Heading(Text("menu-meetings")), content, buttons=buttons, source=tab)
