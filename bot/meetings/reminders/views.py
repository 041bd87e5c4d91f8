"""Meeting reminders, and tasks about RSVPs and the quorum."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from bot.meetings.attendance.views import open_check_in_button
from bot.meetings.overview.rules import Meeting, Seat, is_check_in_open
from bot.meetings.overview.views import (
    manage_button,
    meeting_card_button,
    plan_facts,
    quorum_forecast_text,
    rsvp_or_check_in_buttons,
)
from bot.meetings.rsvp.rules import QuorumForecast
from bot.people.non_responders.rules import PhoneContact
from bot.people.non_responders.views import (
    non_responders_button,
    phone_contact_line,
)
from bot.ui.feature import PRIORITY_AT_RISK, Task
from bot.ui.pending_responses import ResponseKind
from bot.ui.screen import (
    Button,
    Facts,
    Heading,
    Screen,
    ShortTime,
    Text,
    screen,
)


def quorum_at_risk_task(
    meeting: Meeting, forecast: QuorumForecast, contacts: Sequence[PhoneContact], *, now: datetime
) -> Task:
    """Return the staff task showing promised and needed attendance, and whom to phone."""
    lines = tuple(phone_contact_line(contact) for contact in contacts)
    text = Text.of(
        "task-quorum-phone" if lines else "task-quorum-move",
        title=meeting.title,
        at=ShortTime(meeting.plan.starts, now),
        promised=forecast.promised,
        needed=forecast.needed,
        lines=lines,
    )
    remind = non_responders_button(ResponseKind.MEETING, meeting.id)
    return Task(None, text, remind if lines else manage_button(meeting), priority=PRIORITY_AT_RISK)


def rsvp_reminder_notice(meeting: Meeting, seats: Sequence[Seat], *, now: datetime) -> Screen:
    text = Text.of("meeting-remind-reply", names=", ".join(seat.name for seat in seats))
    options = rsvp_or_check_in_buttons(meeting, seats, now=now)
    return reminder_notice(meeting, text, *options, meeting_card_button(meeting))


def reminder_notice(meeting: Meeting, text: Text, *buttons: Button) -> Screen:
    """Remind of the time and the venue, followed by `text`."""
    heading = Heading(Text.of("meeting-remind", title=meeting.title))
    return screen(heading, plan_facts(meeting.plan), text, buttons=buttons)


def attendee_notice(meeting: Meeting, seats: Sequence[Seat], *, now: datetime) -> Screen:
    """Say where to come and how to check in. When check-in opens, it turns into the card."""
    card = meeting_card_button(meeting)
    if is_check_in_open(meeting, now):
        hint = Text.of("attendance-opened", form=meeting.plan.format)
        return reminder_notice(
            meeting, hint, *rsvp_or_check_in_buttons(meeting, seats, now=now), card
        )
    notice = reminder_notice(meeting, Text("meeting-remind-check-in"), card)
    return replace(notice, live=card.callback)


def rsvp_summary_notice(meeting: Meeting, forecast: QuorumForecast, missing_count: int) -> Screen:
    """Tell organisers the expected turnout on the reply-by date."""
    non_responders = non_responders_button(ResponseKind.MEETING, meeting.id).as_primary()
    return screen(
        Heading(Text.of("meeting-replies-over", title=meeting.title)),
        Facts({"meeting-when": meeting.plan.starts, "meeting-replies-missing": missing_count}),
        quorum_forecast_text(forecast),
        buttons=[non_responders if missing_count else None, meeting_card_button(meeting)],
    )


def open_check_in_reminder_notice(meeting: Meeting, now: datetime, *, has_day_come: bool) -> Screen:
    """Build the reminder for staff to open check-in, with its button if `has_day_come`."""
    plan = meeting.plan
    timing = "past" if plan.is_past(now) else "today" if now < plan.starts else "now"
    key = f"meeting-to-open-{timing if has_day_come else 'ahead'}"
    params = {"title": meeting.title, "at": plan.starts}
    open_button = open_check_in_button(meeting, now).as_primary() if has_day_come else None
    buttons = [open_button, meeting_card_button(meeting)]
    return screen(Heading(Text(key, params)), Text(f"{key}-hint", params), buttons=buttons)
