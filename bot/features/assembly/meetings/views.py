"""The messages about a meeting, its calendar file, and the parts of its list and card."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from bot.features.assembly import callbacks
from bot.features.assembly.agenda.parser import format_agenda
from bot.features.assembly.attendance.views import rsvp_buttons
from bot.features.assembly.meetings import rules
from bot.features.assembly.meetings.agenda_question import describe_line
from bot.features.assembly.models import AgendaItem, Body, Meeting, Stage
from bot.features.assembly.views import body_name
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Button,
    Column,
    Facts,
    Heading,
    Linkified,
    Row,
    Screen,
    ShortTime,
    Status,
    Text,
    TextFile,
    Value,
    screen,
)
from bot.lib.address import EMAIL
from bot.lib.reports.ical import CALENDAR_DOWNLOAD, CALENDAR_FILE_NAME, CalendarEvent, render_ical

MAX_NOTICE_AGENDA_CHARS = 1500
"""How much of the titles and speakers a notice has. It only counts the items after that."""


def period(context: Context, meeting: Meeting, *, is_short: bool = False) -> Text:
    """Return the start and the end. A short one depends on today, so it is not for notices."""
    start = meeting.starts_at.astimezone(context.app.zone)
    end = meeting.ends_at.astimezone(context.app.zone)
    start_value = ShortTime(start, context.now) if is_short else start
    end_value: Value
    if start.date() == end.date():
        end_value = f"{end:%H:%M}"
    elif is_short:
        end_value = ShortTime(end, context.now)
    else:
        end_value = end
    return Text.of("meeting-period", start=start_value, end=end_value)


def plan_facts(context: Context, meeting: Meeting, *, is_short: bool = False) -> dict[str, Value]:
    """Return when and where the meeting is, and its body unless that is the general assembly."""
    body = context.store.bodies.get(meeting.body_id)
    facts: dict[str, Value] = {}
    if not body.is_assembly:
        facts["label-body"] = body_name(body)
    facts["meeting-when"] = period(context, meeting, is_short=is_short)
    if meeting.place:
        facts["label-meeting_place"] = Linkified(meeting.place)
    if meeting.link:
        facts["label-meeting_link"] = Linkified(meeting.link)
    return facts


def people_facts(context: Context, meeting: Meeting) -> dict[str, Value]:
    """Return the names of the chair, the secretary and the guests. Only the form has addresses."""

    def name(person_id: int | None) -> str | None:
        if person_id is None:
            return None
        return context.store.people.get(person_id).name

    guests = context.store.meetings.list_guests(meeting.id)
    return {
        "label-meeting_chair": name(meeting.chair_id),
        "label-meeting_secretary": name(meeting.secretary_id),
        "label-meeting_guests": "; ".join(guest.name for guest in guests) or None,
    }


def open_button(meeting: Meeting) -> Button:
    return Button(Text("meeting-open"), callbacks.ShowMeeting(meeting.id))


def calendar_button(meeting: Meeting) -> Button:
    """Return the button of the calendar file. An email that has it gets the file attached."""
    label = Text("meeting-calendar-remove") if meeting.cancel_reason else Text("meeting-calendar")
    return Button(label, GetGeneratedFile.of(meeting, CALENDAR_DOWNLOAD))


def notice(context: Context, meeting: Meeting) -> Screen:
    day = meeting.starts_at.astimezone(context.app.zone).date()
    return screen(
        Heading(Text.of("meeting-notice-title", day=day, title=meeting.title)),
        Facts(plan_facts(context, meeting)),
        _agenda_text(context.store.agenda.list_for(meeting.id)),
        buttons=[*rsvp_buttons(meeting), calendar_button(meeting), open_button(meeting)],
    )


def _agenda_text(items: Sequence[AgendaItem]) -> Text:
    lines = []
    length = 0
    for item, line in zip(items, rules.to_lines(items), strict=True):
        length += len(item.title) + len(item.speaker or "")
        if length > MAX_NOTICE_AGENDA_CHARS:
            break
        lines.append(describe_line(item.number, line, is_late=item.is_late))
    omitted_count = len(items) - len(lines)
    if omitted_count:
        lines.append(Text.of("meeting-agenda-more", count=omitted_count))
    return Text.of("meeting-notice-agenda", lines=tuple(lines))


def amend_correction(meeting: Meeting, message: Screen, *, asks_again: bool) -> Screen:
    """Add the ways to answer anew and to correct one's calendar."""
    buttons = (*rsvp_buttons(meeting), calendar_button(meeting), open_button(meeting))
    message = replace(message, buttons=buttons)
    if asks_again:
        return message.append(Text("meeting-asked-again"))
    return message


def reminder(context: Context, meeting: Meeting) -> Screen:
    return screen(
        Heading(Text.of("reminder-title", title=meeting.title)),
        Facts(plan_facts(context, meeting)),
        buttons=[open_button(meeting)],
    )


def cancellation_notice(meeting: Meeting) -> Screen:
    return screen(
        Heading(Text.of("meeting-cancelled-title", title=meeting.title)),
        Text.of("meeting-was-planned", at=meeting.starts_at),
        Text.of("record-reason", reason=meeting.cancel_reason),
        buttons=[calendar_button(meeting)],
    )


def recall_notice(context: Context, meeting: Meeting) -> Screen:
    """Return the message that withdraws the notice of a deleted meeting, or from one who has left.

    It names only the time, since any of the meeting's words may have been the mistake.
    """
    day = meeting.starts_at.astimezone(context.app.zone).date()
    title = context.app.in_default_language(Text("record-name-meeting"))
    event = replace(_calendar_event(context, meeting), title=title, is_cancelled=True)
    message = screen(
        Heading(Text.of("meeting-recalled-title", day=day)),
        Text.of("meeting-recalled", at=meeting.starts_at),
    )
    return replace(message, calendar=render_ical(event))


def _calendar_event(context: Context, meeting: Meeting) -> CalendarEvent:
    """Return the event without its words.

    A calendar ignores a version that it already has. So every edit and the removal raise it, and so
    does an organisation that leaves or comes back.
    """
    version = len(context.store.changes.list_for(Subject.of(meeting))[1:])
    if meeting.called_at:
        version += context.store.activity.count_leavings_and_returns(meeting.called_at)
    return CalendarEvent(
        uid=f"{meeting.ref}@veche",
        version=version,
        starts_at=meeting.starts_at,
        ends_at=meeting.ends_at,
        created_at=context.now,
        title="",
        place=None,
        link=None,
        description="",
        organiser_name=context.app.cluster_name,
        organiser_email=context.app.sender_email,
        attendee_email=None,
    )


def _find_own_email(request: Request) -> str | None:
    for identity in request.store.people.list_identities(request.actor.id):
        if identity.channel == EMAIL:
            return identity.address
    return None


def calendar_file(request: Request, meeting: Meeting) -> TextFile:

    event = replace(
        _calendar_event(request, meeting),
        title=meeting.title,
        place=meeting.place,
        link=meeting.link,
        description=format_agenda(rules.to_lines(request.store.agenda.list_for(meeting.id))),
        attendee_email=_find_own_email(request),
        is_cancelled=bool(meeting.cancel_reason),
    )
    return TextFile(CALENDAR_FILE_NAME, render_ical(event))


def _status(meeting: Meeting, now: datetime) -> Status | None:
    if meeting.cancel_reason:
        return Status(Text("meeting-status-cancelled"), "bad")
    stage = meeting.stage(now)
    if stage is Stage.RUNNING:
        return Status(Text("meeting-status-running"), "active")
    if stage is Stage.AFTER:
        return Status(Text("meeting-status-over"))
    return None


LIST_COLUMNS = (
    Column(Text("label-meeting_title")),
    Column(Text("meeting-when")),
    Column(Text("meeting-status")),
    Column(Text("label-body"), is_main=False),
)


def list_row(meeting: Meeting, bodies: Mapping[int, Body], now: datetime) -> Row:
    details = [
        ShortTime(meeting.starts_at, now),
        _status(meeting, now),
        body_name(bodies[meeting.body_id]),
    ]
    return Row(meeting.title, details, link=callbacks.ShowMeeting(meeting.id))
