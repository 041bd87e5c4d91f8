"""RSVP receipts and notices, attendee lists and the RSVP export."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import datetime
from urllib.parse import quote, urlencode

from bot.address import TELEGRAM
from bot.meetings import callbacks
from bot.meetings.minutes_approval.views import sign_in_sheet_button
from bot.meetings.overview.rules import Meeting, Seat
from bot.meetings.overview.views import (
    calendar_button,
    meeting_card_button,
    rsvp_buttons,
    rsvp_or_check_in_buttons,
    seat_button,
)
from bot.meetings.rsvp.rules import ATTENDING_ANSWERS, Rsvp, RsvpAnswer, count_answers
from bot.people.callbacks import ChooseResponse
from bot.people.non_responders.rules import PhoneContact
from bot.people.non_responders.views import (
    response_source_text,
    response_with_source_text,
)
from bot.reports import spreadsheet_writer
from bot.ui.app_context import AppContext
from bot.ui.chat_layout import shorten_label
from bot.ui.feature import Task
from bot.ui.mailto import mailto_button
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

MAX_EXPORTED_MEETINGS = 10

EXPORT_COLUMNS = ("meeting", "name", "votes", "answer", "how")


def rsvp_task(meeting: Meeting, now: datetime) -> Task:
    """Return the task that asks a representative to RSVP by the deadline."""
    button = Button(Text("task-meeting-open"), callbacks.ShowMeeting(meeting.id))
    return Task(meeting.plan.rsvp_due_at(now), Text.of("task-meeting", title=meeting.title), button)


def rsvp_recorded_text(meeting: Meeting, seat: Seat, answer: RsvpAnswer) -> Text:
    name, title = shorten_label(seat.name), shorten_label(meeting.title)
    return Text.of(
        "meeting-rsvp-saved", name=name, answer=Text(f"meeting-answer-{answer}"), title=title
    )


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


def rsvp_answer_text(
    organisation_id: int, rsvps: Mapping[int, RsvpAnswer], sources: Mapping[int, str]
) -> Text | None:
    """Return an organisation's answer, with its source if staff entered it, or None."""
    if organisation_id not in rsvps:
        return None
    text, source = Text(f"meeting-entered-{rsvps[organisation_id]}"), sources.get(organisation_id)
    return response_with_source_text(text, source) if source else text


def rsvp_entered_notice(
    meeting: Meeting, seat: Seat, answer: RsvpAnswer, source: str, *, now: datetime
) -> Screen:
    """Build the notice to an organisation that staff entered an RSVP on its behalf."""
    answer_text = response_with_source_text(Text(f"meeting-entered-{answer}"), source)
    return screen(
        Heading(Text.of("meeting-reply-entered", name=seat.name, answer=answer_text)),
        Text.of("meeting-reply-correct", title=meeting.title),
        buttons=[*rsvp_or_check_in_buttons(meeting, [seat], now=now), meeting_card_button(meeting)],
    )


def rsvp_suggestion_screen(
    meeting: Meeting, seats: Sequence[Seat], answers: Collection[RsvpAnswer], *, now: datetime
) -> Screen:
    """Ask whether a free message was meant as an RSVP, with buttons for `answers`."""
    text = Text.of("meeting-is-it-a-reply", title=meeting.title, at=meeting.plan.starts)
    return screen(text, buttons=_suggested_answer_buttons(meeting, seats, answers, now=now))


def rsvp_hint_screen(
    meeting: Meeting, seats: Sequence[Seat], answers: Collection[RsvpAnswer], *, now: datetime
) -> Screen:
    """Explain that a typed reply does not count as an RSVP, with buttons for `answers`."""
    text = Text.of("meeting-not-by-text", title=meeting.title, at=meeting.plan.starts)
    return screen(text, buttons=_suggested_answer_buttons(meeting, seats, answers, now=now))


def _suggested_answer_buttons(
    meeting: Meeting, seats: Sequence[Seat], answers: Collection[RsvpAnswer], *, now: datetime
) -> list[Button]:
    if len(seats) > 1:
        return rsvp_or_check_in_buttons(meeting, seats, now=now)
    return rsvp_buttons(meeting, seats[0].organisation_id, answers)


def colleague_invitation_text(organisation_name: str, inn: str) -> Text:
    """Return the text to forward to a colleague who does not use the bot yet."""
    return Text.of("meeting-invitation", name=organisation_name, inn=inn)


def invite_colleague_button(app: AppContext, text: str, *, channel: str) -> Button:
    """Return a link that shares `text` and the cluster's URL, in Telegram or by email."""
    label = Text("meeting-invite-colleague")
    if channel != TELEGRAM:
        return mailto_button(label, subject=app.cluster_name, body=f"{text}\n{app.public_url}")
    query = urlencode({"url": app.entry_url, "text": text}, quote_via=quote)
    return Button(label, url=f"https://t.me/share/url?{query}")


def attendees_screen(meeting: Meeting, coming: Sequence[Rsvp]) -> Screen:
    """List the organisations that promised to attend."""

    def to_row(rsvp: Rsvp) -> Row:
        return Row(_seat_name(rsvp.seat), [Status(Text(f"meeting-entered-{rsvp.answer}"), "good")])

    return screen(
        Heading(Text("meeting-who")),
        Table(coming, to_row, _COLUMNS) if coming else Text("meeting-nobody-yet"),
        buttons=[meeting_card_button(meeting).as_back()],
        source=callbacks.ShowRsvps(meeting.id),
    )


def all_rsvps_screen(
    meeting: Meeting,
    seats: Sequence[Seat],
    rsvps: Mapping[int, RsvpAnswer],
    sources: Mapping[int, str],
    *,
    contacts: Mapping[int, PhoneContact],
    recordable_ids: Collection[int],
) -> Screen:
    """List every organisation's RSVP: first those who must be phoned, then other missing ones.

    The mappings are keyed by organisation id. `contacts` is empty if the viewer may not see them.
    """
    to_phone = {
        id_
        for id_, contact in contacts.items()
        if contact.is_unreachable and not contact.is_emailed
    } - rsvps.keys()

    def to_row(seat: Seat) -> Row:
        id_ = seat.organisation_id
        if answer := rsvp_answer_text(id_, rsvps, sources):
            status = Status(answer, "good" if rsvps[id_] in ATTENDING_ANSWERS else "neutral")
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
    columns = (*_COLUMNS, "meeting-contact", "label-phone") if contacts else _COLUMNS
    return screen(
        Heading(Text("meeting-who")),
        answer_counts_line(seats, rsvps),
        Table(ordered, to_row, columns, main_columns=4),
        buttons=[sign_in_sheet_button(meeting), meeting_card_button(meeting).as_back()],
        source=callbacks.ShowRsvps(meeting.id),
    )


def _seat_name(seat: Seat) -> Text | str:
    return seat.name if seat.votes else Text.of("meeting-observer", name=seat.name)


def answer_counts_line(seats: Sequence[Seat], rsvps: Mapping[int, RsvpAnswer]) -> Text:
    """Return the number of organisations per answer, including observers."""
    counts = count_answers(seats, rsvps)
    params = {answer.value: counts.get(answer, 0) for answer in RsvpAnswer}
    return Text("meeting-counts", {**params, "non_responders": counts.get(None, 0)})


def rsvp_table(
    meetings: Sequence[tuple[Meeting, Mapping[int, RsvpAnswer], Mapping[int, str]]],
    seats: Sequence[Seat],
    translate: Callable[[Text], str],
    now: datetime,
) -> spreadsheet_writer.Table:
    """Build the export with a row per meeting and seat, including non-responders.

    Each entry of `meetings` is (meeting, answers, sources), the last two keyed by organisation id.
    """
    header = tuple(translate(Text(f"table-reply-{column}")) for column in EXPORT_COLUMNS)
    rows = []
    for meeting, rsvps, sources in meetings:
        for seat in seats:
            answer = rsvps.get(seat.organisation_id)
            source = sources.get(seat.organisation_id)
            status = translate(Text("sheet-is-votes" if seat.votes else "sheet-is-observes"))
            answer_text = Text(f"meeting-answer-{answer}" if answer else "table-reply-none")
            source_name = translate(response_source_text(source)) if source else ""
            rows.append((meeting.title, seat.name, status, translate(answer_text), source_name))
    title = translate(Text("table-replies"))
    return spreadsheet_writer.Table(title, header, tuple(rows), now)


def rsvp_personal_data_line(rsvp: Mapping[str, object]) -> Text:
    """Format a row of `RsvpRepository.list_for_person` for `/mydata`."""
    answer, source = Text(f"meeting-answer-{rsvp['answer']}"), str(rsvp["source"])
    answer_text = response_with_source_text(answer, source) if source else answer
    return Text("data-reply", {**rsvp, "answer": answer_text})
