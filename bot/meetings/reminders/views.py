"""Meeting reminders, their settings screen, and tasks about RSVPs and the quorum."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.meetings import callbacks
from bot.meetings.attendance.views import open_button
from bot.meetings.overview.rules import Meeting, Plan, Seat
from bot.meetings.overview.views import card_of, more_of, plan_lines, with_card
from bot.meetings.reminders.rules import TO_COME, Reminder, come_at, is_on
from bot.meetings.rsvp.rules import Answer, Forecast
from bot.people.non_responders.rules import Contact
from bot.people.non_responders.views import MOST as MOST_TO_PHONE
from bot.people.non_responders.views import contact_line, silent_button
from bot.ui.feature import IN_DANGER, TODAY, Task
from bot.ui.pending_responses import Matter
from bot.ui.screen import Button, Screen, Text, screen


def unanswered(meeting: Meeting) -> Task:
    """Return the task that asks a representative to RSVP by the deadline."""
    button = Button(Text("desk-meeting-open"), callbacks.OpenMeeting(meeting.id))
    return Task(meeting.plan.reply_by, Text.of("desk-meeting", title=meeting.title), button)


def under_way(meeting: Meeting) -> Task:
    run = Button(Text("meeting-manage"), callbacks.Manage(meeting.id))
    text = Text.of("desk-meeting-under-way", title=meeting.title)
    return Task(None, text, run, place=TODAY)


def in_danger(
    meeting: Meeting, expected: Forecast, contacts: Sequence[Contact], *, takes_replies: bool
) -> Task:
    """Return the staff task showing promised and needed attendance, and whom to phone."""
    lines = tuple(contact_line(each) for each in contacts)
    text = Text.of(
        "desk-quorum-phone" if lines else "desk-quorum-move",
        title=meeting.title,
        at=meeting.plan.starts,
        promised=expected.promised,
        needed=expected.needed,
        lines=lines,
    )
    who = Button(Text("meeting-who-answered-button"), callbacks.OpenReplies(meeting.id))
    if not lines:
        run = Button(Text("meeting-manage"), callbacks.Manage(meeting.id))
        return Task(None, text, run, place=IN_DANGER)
    remind = _remind(meeting, takes_replies=takes_replies)
    return Task(None, text, remind, instead=who, place=IN_DANGER)


def _remind(meeting: Meeting, *, takes_replies: bool) -> Button:
    if takes_replies:
        return silent_button(Matter.MEETING, meeting.id)
    return Button(Text("meeting-extend"), callbacks.ExtendReplies(meeting.id))


def replies_due(meeting: Meeting, silent: int) -> Task:
    text = Text.of("desk-replies-due", title=meeting.title, count=silent)
    return Task(meeting.plan.reply_by, text, _remind(meeting, takes_replies=True))


def reminder(
    which: Reminder,
    meeting: Meeting,
    seats: Sequence[Seat],
    replies: Mapping[int, Answer],
    *,
    now: datetime,
) -> Screen:
    """Build an RSVP or attendee reminder for the representative of `seats`.

    Reminders in the last hours show only the start and the place or link that matches the RSVP.
    """
    if which is Reminder.TO_REPLY:
        names = ", ".join(seat.name for seat in seats)
        said = Text.of("meeting-remind-reply", names=names, until=meeting.plan.reply_by)
        return with_card(said, meeting, seats, now=now)
    if which in {Reminder.SOON, Reminder.HOUR_BEFORE}:
        answers = {replies.get(seat.organisation_id) for seat in seats}
        way = Text.of("meeting-card", title=meeting.title, lines=_way(meeting.plan, answers))
        return screen(Text("meeting-remind"), way, buttons=more_of(meeting))
    return screen(Text("meeting-remind"), *card_of(meeting), buttons=more_of(meeting))


def _way(plan: Plan, answers: Collection[Answer | None]) -> tuple[Text, ...]:
    is_online = Answer.ONLINE in answers or not plan.place
    is_there = answers != {Answer.ONLINE}
    shown = replace(plan, place=plan.place * is_there, link=plan.link * is_online)
    when, _held, *way = plan_lines(shown)
    return when, *way


def replies_over(
    meeting: Meeting, promised: Text, contacts: Sequence[Contact], *, until: datetime
) -> Screen:
    """Build the notice to organisers that RSVPs have closed.

    If there are `contacts` of non-responders, lists them and offers an extension to `new_deadline`.
    """
    run = Button(Text("meeting-manage"), callbacks.Manage(meeting.id))
    over = Text.of("meeting-replies-over", title=meeting.title, at=meeting.plan.starts)
    if not contacts:
        return screen(over, promised, Text("meeting-replies-all"), buttons=[[run]])
    shown = contacts[:MOST_TO_PHONE]
    lines = [contact_line(each) for each in shown]
    rest = len(contacts) - len(shown)
    more = [Text.of("silent-more", count=rest)] if rest else []
    missing = Text.of("meeting-replies-missing", count=len(contacts), lines=(*lines, *more))
    extend = Button(Text("meeting-extend"), callbacks.ExtendReplies(meeting.id))
    who = Button(Text("meeting-who-answered-button"), callbacks.OpenReplies(meeting.id))
    return screen(
        over,
        promised,
        missing,
        Text.of("meeting-extend-until", until=until),
        buttons=[[extend], [who], [run]],
    )


def choices(meeting: Meeting, chosen: Mapping[str, bool], zone: ZoneInfo) -> Screen:
    """Build the list of attendee reminders with their times and on/off buttons."""
    lines, buttons = [], []
    for which in TO_COME:
        name = Text(f"meeting-reminder-{which.name.lower().replace('_', '-')}")
        state = "on" if is_on(which, chosen) else "off"
        at = come_at(which, meeting.plan, zone)
        lines.append(Text.of(f"reminders-{state}", name=name, at=at))
        label = Text.of(f"reminders-turn-{state}", name=name)
        buttons.append([Button(label, callbacks.ChooseReminder(meeting.id, which))])
    return screen(
        Text.of("reminders-of", title=meeting.title, lines=tuple(lines)),
        buttons=[*buttons, [Button(Text("meeting-manage"), callbacks.Manage(meeting.id))]],
    )


def to_open(meeting: Meeting, now: datetime, *, is_day: bool) -> Screen:
    """Build the reminder for staff to open check-in, with its button if `has_day_come`."""
    run = Button(Text("meeting-manage"), callbacks.Manage(meeting.id))
    said = Text.of(
        f"meeting-to-open-{_when(meeting, now, is_day=is_day)}",
        title=meeting.title,
        at=meeting.plan.starts,
    )
    return screen(said, buttons=[[open_button(meeting, now)] if is_day else [], [run]])


def _when(meeting: Meeting, now: datetime, *, is_day: bool) -> str:
    if not is_day:
        return "ahead"
    if meeting.plan.is_past(now):
        return "past"
    return "today" if now < meeting.plan.starts else "now"
