"""Handlers for the meeting list, the meeting card and the calendar file."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.address import EMAIL
from bot.meetings import callbacks
from bot.meetings.agenda_and_materials.handlers import load_agenda_screen, load_materials_screen
from bot.meetings.agenda_and_materials.parser import format_agenda
from bot.meetings.minutes.handlers import show_minutes
from bot.meetings.overview import rules, views
from bot.meetings.overview.rules import MeetingStatus
from bot.meetings.overview.services import (
    get_seat,
    list_own_seats,
    load_meeting_card,
    load_own_meeting_card,
    load_participation,
)
from bot.meetings.policies import can_see_meeting
from bot.reports.ical import CalendarEvent, render_ical
from bot.ui.feature import (
    Answer,
    DashboardSection,
    Feature,
    InquiryTopic,
    MenuEntry,
    Route,
    SubjectHandler,
)
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, ShortTime, Text, TextFile

_LIST = Permission.LIST_MEETINGS
_MEETING_QUESTION = (
    r"собрани|заседани|совещани|встреч|собираемся|кворум|во сколько|ссылк|зум\b"
    r"|meet(?:ings?)?\b|assembly|quorum|what time|link\b|zoom|venue"
)
_IMPLIED_MEETING_QUESTION = (
    r"^(?:а )?(?:где|когда)(?: (?:это|оно|будет|пройдет|проходит|начало|начинаем|следующее))*\W*$"
    r"|куда (?:мне |нам )?(?:при|под|идти|ехать)|как (?:добраться|доехать|подключиться|отметиться)"
    r"|^(?:а )?(?:какой )?адрес\W*$|кто (?:еще )?(?:придет|будет\W*$)"
    r"|можно (?:ли )?(?:\w+ )?(?:онлайн|удаленно|дистанционно)\W*$"
    r"|(?:join|attend) (?:online|remotely)"
    r"|^(?:я|мы) (?:уже )?(?:на месте|здесь|тут|приш(?:ел|ла|ли)|приехал[аи]?)\W*$|отметьте меня"
    r"|(?:where|when)(?:.s| is| will| does) (?:it|the next one)\b|^(?:where|when)\W*$"
    r"|where (?:do|should) (?:i|we) (?:go|come)|how (?:do|can) (?:i|we) (?:get there|connect)"
    r"|who(?: else)?(?:.s| is) coming"
    r"|(?:i|we)(?:.?m| am|.re| are) here\W*$|check(?: me|.?)[ -]?in\b"
)
"""Questions that are about a meeting only while one is ahead or running."""
_MATERIALS_QUESTION = (
    r"^(?:где |пришлите )?материалы\W*$|(?:материал|документ|файл).*(?:собрани|заседани)|презентаци"
    r"|^materials\W*$|(?:the|meeting) (?:materials|papers|files)|materials.*meeting|slides"
)
"""Not every mention of materials: people also look for suppliers of them."""


def show_meetings(request: Request, _trigger: object) -> Screen:
    """List the meetings, nearest first. Guests see those where they have a role."""
    ids, load = _visible_ids(request), request.store.meetings.get
    can_schedule = request.has_permission(Permission.MANAGE)
    return views.meeting_list_screen(ids, load, can_schedule=can_schedule, now=request.now)


def _visible_ids(request: Request) -> list[int]:
    return [id_ for id_ in request.store.meetings.list_ids() if can_see_meeting(request, id_)]


def _list_upcoming(request: Request) -> list[rules.Meeting]:
    return [
        meeting
        for meeting in request.store.meetings.list_active()
        if can_see_meeting(request, meeting.id) and not meeting.plan.is_past(request.now)
    ]


def show_next_meeting(request: Request, _trigger: object) -> Screen:
    """Summarise the running or next meeting that the user may see."""
    meeting = next(iter(_list_upcoming(request)), None)
    if meeting is None:
        can_schedule = request.has_permission(Permission.MANAGE)
        return views.no_next_meeting_screen(can_schedule=can_schedule)
    participation = load_participation(request, meeting, list_own_seats(request))
    return views.next_meeting_screen(meeting, participation, now=request.now)


def _answer_with_meeting(request: Request, text: str) -> Screen:
    upcoming = _list_upcoming(request)
    named = rules.find_named_meeting(upcoming, text)
    if named and named is not upcoming[0]:
        return load_own_meeting_card(request, named.id)
    return show_next_meeting(request, text)


def _answer_if_upcoming(request: Request, text: str) -> Screen | None:
    return _answer_with_meeting(request, text) if _list_upcoming(request) else None


def _answer_if_named(request: Request, text: str) -> Screen | None:
    is_named = rules.find_named_meeting(_list_upcoming(request), text)
    return _answer_with_meeting(request, text) if is_named else None


def _answer_with_section(load_section: SubjectHandler, request: Request, text: str) -> Screen:
    upcoming = _list_upcoming(request)
    if not upcoming:
        return show_next_meeting(request, text)
    meeting = rules.find_named_meeting(upcoming, text) or upcoming[0]
    at = ShortTime(meeting.plan.starts, request.now)
    return load_section(request, meeting.id).prepend(
        Text.of("meeting-title-and-time", title=meeting.title, at=at)
    )


def _answer_with_minutes(request: Request, text: str) -> Screen:
    for meeting in map(request.store.meetings.get, _visible_ids(request)):
        if meeting.minutes_number is not None:
            return show_minutes(request, callbacks.ShowMinutes(meeting.id))
    return show_meetings(request, text).prepend(Text("meeting-no-minutes"))


def show_meeting(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """Show the meeting card for all of the user's organisations."""
    return load_own_meeting_card(request, callback.meeting_id)


def show_meeting_for_organisation(
    request: Request,
    callback: callbacks.ShowMeetingForOrganisation | callbacks.RecordRsvp | callbacks.CheckIn,
) -> Screen:
    """Show the meeting card for one of the user's organisations."""
    meeting = request.store.meetings.get(callback.meeting_id)
    card = load_meeting_card(request, meeting, (get_seat(request, callback.organisation_id),))
    return replace(
        card, source=callbacks.ShowMeetingForOrganisation(meeting.id, callback.organisation_id)
    )


def download_calendar_file(request: Request, callback: callbacks.DownloadCalendarFile) -> Screen:
    """Send an iCalendar file. Importing a newer version updates the same event."""
    meeting = request.store.meetings.get(callback.meeting_id)
    items = request.store.meetings.list_agenda(meeting.id)
    identities = request.store.people.list_identities(request.actor.id)
    addresses = {identity.channel: identity.address for identity in identities}
    event = CalendarEvent(
        uid=f"{meeting.ref}@veche",
        version=meeting.edition,
        starts_at=meeting.plan.starts,
        ends_at=rules.estimate_end_time(meeting.plan, items),
        created_at=request.now,
        title=meeting.title,
        place=meeting.plan.place,
        link=meeting.plan.link,
        description=format_agenda(items),
        organiser_name=request.app.cluster_name,
        organiser_email=request.app.sender_email,
        attendee_email=addresses.get(EMAIL),
        is_cancelled=meeting.status is MeetingStatus.CANCELLED,
    )
    text = Text("meeting-calendar-cancels" if event.is_cancelled else "meeting-calendar-file")
    return Screen((text, TextFile("meeting.ics", render_ical(event))))


def describe_inquiry_topic(request: Request, meeting_id: int) -> Text:
    """Return the meeting's date and title, as the topic of an inquiry."""
    meeting = request.store.meetings.get(meeting_id)
    day = meeting.plan.local_date(request.app.zone)
    return Text.of("meeting-subject", day=day, title=meeting.title)


FEATURE = Feature(
    routes=(
        Route("meetings", show_meetings, _LIST),
        Route(callbacks.ShowMeetings, show_meetings, _LIST),
        Route(callbacks.ShowNextMeeting, show_next_meeting, _LIST),
        Route(callbacks.ShowMeeting, show_meeting, Permission.SEE_MEETINGS, allows_email_link=True),
        Route(
            callbacks.ShowMeetingForOrganisation,
            show_meeting_for_organisation,
            Permission.RSVP,
            allows_email_link=True,
        ),
        Route(
            callbacks.DownloadCalendarFile,
            download_calendar_file,
            Permission.SEE_MEETINGS,
            allows_email_link=True,
        ),
    ),
    menu=(MenuEntry("menu-meetings", callbacks.ShowMeetings(), _LIST, 2),),
    dashboard=(DashboardSection("meeting-next", callbacks.ShowNextMeeting(), 20),),
    answers=(
        Answer("повестк|agenda", _LIST, partial(_answer_with_section, load_agenda_screen)),
        Answer(_MATERIALS_QUESTION, _LIST, partial(_answer_with_section, load_materials_screen)),
        Answer(r"протокол|(?<!\d )minutes", _LIST, _answer_with_minutes),
        Answer(_MEETING_QUESTION, _LIST, _answer_with_meeting, order=2),
        Answer(_IMPLIED_MEETING_QUESTION, _LIST, _answer_if_upcoming, order=2),
        Answer(r"(?:когда|где|when|where)\b", _LIST, _answer_if_named, order=3),
    ),
    inquiry_topics={"meeting": InquiryTopic(describe_inquiry_topic, callbacks.ShowMeeting)},
)
