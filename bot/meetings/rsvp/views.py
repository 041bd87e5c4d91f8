"""RSVP receipts and notices, and the lists of who is coming."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime

from bot.meetings import callbacks
from bot.meetings.minutes_approval.views import sign_in_sheet_button
from bot.meetings.overview.rules import Meeting, Seat
from bot.meetings.overview.views import (
    calendar_button,
    meeting_card_button,
    rsvp_answer_text,
    rsvp_buttons,
    rsvp_or_check_in_buttons,
    seat_button,
)
from bot.meetings.rsvp.rules import ATTENDING_ANSWERS, Rsvp, RsvpAnswer
from bot.people.callbacks import ChooseResponse
from bot.people.non_responders.rules import PhoneContact
from bot.ui.chat_layout import shorten_label
from bot.ui.feature import Task
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.pending_responses import ResponseKind
from bot.ui.screen import (
    Button,
    Facts,
    Heading,
    Linkified,
    Row,
    Screen,
    Status,
    Table,
    Text,
    Value,
    screen,
)

_COLUMNS = ("table-reply-name", "table-reply-answer")


def rsvp_task(meeting: Meeting, now: datetime) -> Task:
    """Return the task that asks a representative to RSVP by the deadline."""
    button = Button(Text("task-meeting-open"), callbacks.ShowMeeting(meeting.id))
    return Task(meeting.plan.rsvp_due_at(now), Text.of("task-meeting", title=meeting.title), button)


def rsvp_recorded_text(meeting: Meeting, seat: Seat, answer: RsvpAnswer) -> Text:
    name, title = shorten_label(seat.name), shorten_label(meeting.title)
    label, starts = Text(f"meeting-answer-{answer}"), meeting.plan.starts
    return Text.of("meeting-rsvp-saved", name=name, answer=label, title=title, at=starts)


def rsvp_receipt(
    meeting: Meeting, seat: Seat, answer: RsvpAnswer, pending: Sequence[Seat]
) -> Screen:
    """Confirm an RSVP and lead to the next of the user's `pending` seats, if there is one.

    The link is included because a late reply may miss the reminder.
    """
    link = meeting.plan.link if answer is RsvpAnswer.ONLINE else None
    is_coming = answer in {RsvpAnswer.IN_PERSON, RsvpAnswer.ONLINE}
    return screen(
        rsvp_recorded_text(meeting, seat, answer),
        Facts({"meeting-link": Linkified(link)}) if link else None,
        buttons=[
            calendar_button(meeting) if is_coming else None,
            seat_button(meeting, pending[0]) if pending else meeting_card_button(meeting),
        ],
    )


def rsvp_entered_notice(meeting: Meeting, seat: Seat, answer: Text, *, now: datetime) -> Screen:
    """Build the notice to an organisation that staff entered an RSVP on its behalf."""
    return screen(
        Heading(Text.of("meeting-reply-entered", name=seat.name, answer=answer)),
        Text.of("meeting-reply-correct", title=meeting.title),
        buttons=[*rsvp_or_check_in_buttons(meeting, [seat], now=now), meeting_card_button(meeting)],
    )


def rsvp_suggestion_screen(
    key: str,
    meeting: Meeting,
    seats: Sequence[Seat],
    answers: Collection[RsvpAnswer],
    *,
    now: datetime,
) -> Screen:
    """Answer a text that reads like an RSVP with the message `key` and buttons for `answers`."""
    text = Text.of(key, title=meeting.title, at=meeting.plan.starts)
    if len(seats) > 1:
        return screen(text, buttons=rsvp_or_check_in_buttons(meeting, seats, now=now))
    return screen(text, buttons=rsvp_buttons(meeting, seats[0].organisation_id, answers))


def attendees_screen(meeting: Meeting, coming: Sequence[tuple[Seat, RsvpAnswer]]) -> Screen:
    """List the organisations that promised to attend."""

    def to_row(promise: tuple[Seat, RsvpAnswer]) -> Row:
        seat, answer = promise
        return Row(_seat_name(seat), [Status(Text(f"meeting-entered-{answer}"), "good")])

    return screen(
        Heading(Text("meeting-who")),
        Table(coming, to_row, _COLUMNS) if coming else Text("meeting-nobody-yet"),
        buttons=[meeting_card_button(meeting).as_back()],
        source=callbacks.ShowRsvps(meeting.id),
    )


def all_rsvps_screen(
    meeting: Meeting,
    seats: Sequence[Seat],
    rsvps: Mapping[int, Rsvp],
    *,
    contacts: Mapping[int, PhoneContact],
    recordable_ids: Collection[int],
) -> Screen:
    """List every organisation's RSVP: first those who must be phoned, then other missing ones.

    The mappings are keyed by organisation id. `contacts` is empty if the viewer may not see them.
    """
    to_phone = {id_ for id_, contact in contacts.items() if contact.is_unreachable} - rsvps.keys()

    def to_row(seat: Seat) -> Row:
        id_ = seat.organisation_id
        if rsvp := rsvps.get(id_):
            is_coming = rsvp.answer in ATTENDING_ANSWERS
            status = Status(rsvp_answer_text(rsvp), "good" if is_coming else "neutral")
        elif id_ in to_phone:
            status = Status(Text("meeting-reply-unreachable"), "bad")
        else:
            status = Status(Text("table-reply-none"), "warning")
        details: list[Value] = [status]
        if contact := contacts.get(id_):
            details += [contact.person, contact.phone and phone_text(contact.phone)]
        label = Text("meeting-reply-change" if id_ in rsvps else "meeting-reply-record")
        record = Button(label, ChooseResponse(ResponseKind.MEETING, meeting.id, id_))
        return Row(_seat_name(seat), details, buttons=[record] if id_ in recordable_ids else [])

    ordered = sorted(
        seats,
        key=lambda seat: (seat.organisation_id not in to_phone, seat.organisation_id in rsvps),
    )
    answers = [rsvp.answer for rsvp in rsvps.values()]
    counts = {answer.value: answers.count(answer) for answer in RsvpAnswer}
    columns = (*_COLUMNS, "meeting-contact", "label-phone") if contacts else _COLUMNS
    return screen(
        Heading(Text("meeting-who")),
        Text.of("meeting-counts", **counts, non_responders=len(seats) - len(rsvps)),
        Table(ordered, to_row, columns, main_columns=4),
        buttons=[sign_in_sheet_button(meeting), meeting_card_button(meeting).as_back()],
        source=callbacks.ShowRsvps(meeting.id),
    )


def _seat_name(seat: Seat) -> Text | str:
    return seat.name if seat.votes else Text.of("meeting-observer", name=seat.name)
