"""RSVP receipts and notices, attendee lists and the RSVP export."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from urllib.parse import quote, urlencode

from bot.address import TELEGRAM
from bot.meetings import callbacks
from bot.meetings.minutes_approval.views import sheet_button
from bot.meetings.overview.rules import Meeting, Seat
from bot.meetings.overview.views import back_to, buttons_of
from bot.meetings.rsvp.rules import (
    COMING,
    Answer,
    Replied,
    counted,
    possible_answers,
    takes_replies,
)
from bot.people.non_responders.rules import Contact
from bot.people.non_responders.views import (
    said_by,
    silent_button,
    source_text,
    whom_to_phone,
    with_source,
)
from bot.reports.spreadsheet_writer import Table
from bot.ui.app_context import AppContext
from bot.ui.pending_responses import Matter
from bot.ui.screen import Button, Screen, Text, in_rows, pages, screen
from bot.ui.sharing import letter_button

ON_PAGE = 20


def taken(meeting: Meeting, seat: Seat, answer: Answer) -> Text:
    """Return the confirmation of an RSVP, with the deadline for changing it."""
    return Text.of(
        "meeting-reply-taken",
        name=seat.name,
        answer=Text(f"meeting-answer-{answer}"),
        title=meeting.title,
        until=meeting.plan.reply_by,
    )


def reply_of(
    organisation_id: int, replies: Mapping[int, Answer], sources: Mapping[int, str]
) -> Text | None:
    """Return an organisation's answer, with its source if staff entered it, or None."""
    if organisation_id not in replies:
        return None
    said, source = Text(f"meeting-entered-{replies[organisation_id]}"), sources.get(organisation_id)
    return said_by(said, source) if source else said


def entered(meeting: Meeting, seat: Seat, answer: Answer, source: str, *, now: datetime) -> Screen:
    """Build the notice to an organisation that staff entered an RSVP on its behalf."""
    key = "meeting-reply-entered" if takes_replies(meeting, now) else "meeting-reply-entered-late"
    said = said_by(Text(f"meeting-entered-{answer}"), source)
    plan = {"title": meeting.title, "until": meeting.plan.reply_by}
    buttons = [*buttons_of(meeting, [seat], now=now), [back_to(meeting)]]
    return screen(Text.of(key, name=seat.name, answer=said, **plan), buttons=buttons)


def is_it_a_reply(
    meeting: Meeting, seats: Sequence[Seat], answers: Collection[Answer], *, now: datetime
) -> Screen:
    """Ask whether a free message was meant as an RSVP, with buttons for `answers`."""
    said = Text.of("meeting-is-it-a-reply", title=meeting.title, at=meeting.plan.starts)
    return screen(said, buttons=_meant(meeting, seats, answers, now=now))


def no_reply(
    meeting: Meeting, seats: Sequence[Seat], answers: Collection[Answer], *, now: datetime
) -> Screen:
    """Explain that a typed reply does not count as an RSVP, with buttons for `answers`."""
    said = Text.of("meeting-not-by-words", title=meeting.title, at=meeting.plan.starts)
    return screen(said, buttons=_meant(meeting, seats, answers, now=now))


def _meant(
    meeting: Meeting, seats: Sequence[Seat], answers: Collection[Answer], *, now: datetime
) -> list[Sequence[Button]]:
    if len(seats) > 1:
        return buttons_of(meeting, seats, now=now)
    own, able = seats[0].organisation_id, possible_answers(meeting.plan)
    meant = [
        Button(Text(f"meeting-answer-{answer}"), callbacks.Reply(meeting.id, own, answer))
        for answer in answers
        if answer in able
    ]
    return in_rows(meant)


def invitation(organisation: str, inn: str) -> Text:
    """Return the text to forward to a colleague who does not use the bot yet."""
    return Text.of("meeting-invitation", name=organisation, inn=inn)


def share_button(app_context: AppContext, words: str, *, door: str) -> Button:
    """Return a link that shares `text` in Telegram, or by email on other channels."""
    label = Text("meeting-invite-colleague")
    if door != TELEGRAM:
        return letter_button(
            label, subject=app_context.cluster_name, body=f"{words}\n{app_context.public_url}"
        )
    query = urlencode({"url": app_context.address, "text": words}, quote_via=quote)
    return Button(label, url=f"https://t.me/share/url?{query}")


def with_colleague(shown: Screen, names: Sequence[str], share: Button) -> Screen:
    """Add how a colleague can attend after the first paragraph, and the share button."""
    key = "meeting-colleagues-known" if names else "meeting-colleague-unknown"
    recorded, *others = shown.paragraphs
    paragraphs = (recorded, Text.of(key, names=", ".join(names)), *others)
    return replace(shown, paragraphs=paragraphs, buttons=((share,), *shown.buttons))


MEETINGS = 10

REPLY = ("meeting", "name", "votes", "answer", "how")


def who_comes(meeting: Meeting, replied: Sequence[Replied], *, page: int) -> Screen:
    """Build one page of the organisations that promised to attend."""
    coming = [each for each in replied if each.answer in COMING]
    head = Text.of("meeting-who-comes", title=meeting.title)
    none = [] if coming else [Text("meeting-nobody-yet")]
    turn = _turn(meeting, coming, page)
    return screen(head, *_groups(coming, page), *none, buttons=[turn, [back_to(meeting)]])


def who_answered(
    meeting: Meeting, replied: Sequence[Replied], lost: Sequence[Contact], *, silent: int, page: int
) -> Screen:
    """Build one page of all RSVPs for staff; the first starts with contacts to phone."""
    rest = [silent_button(Matter.MEETING, meeting.id)] if silent else []
    return screen(
        Text.of("meeting-who-answered", title=meeting.title),
        *(whom_to_phone(lost) if not page else ()),
        *_groups(replied, page),
        *([Text.of("meeting-silent-count", count=silent)] if silent else []),
        buttons=[
            _turn(meeting, replied, page),
            rest,
            [sheet_button(meeting)],
            [Button(Text("form-back"), callbacks.Manage(meeting.id))],
        ],
    )


def _turn(meeting: Meeting, replied: Sequence[Replied], page: int) -> list[Button]:
    is_more = len(replied) > (page + 1) * ON_PAGE
    return pages(page, is_more=is_more, to=lambda at: callbacks.OpenAnswers(meeting.id, at))


def _groups(replied: Sequence[Replied], page: int) -> list[Text]:
    """Group the page's RSVPs by answer. Headings show the count over all pages."""
    shown = replied[page * ON_PAGE : (page + 1) * ON_PAGE]
    found = []
    for answer in Answer:
        lines = tuple(_line(each) for each in shown if each.answer is answer)
        count = sum(each.answer is answer for each in replied)
        found += [Text.of(f"meeting-group-{answer}", count=count, lines=lines)] if lines else []
    return found


def _line(one: Replied) -> Text:
    seat = one.seat
    name = Text.of("meeting-voter" if seat.votes else "meeting-observer", name=seat.name)
    return with_source(name, one.source)


def counts(seats: Sequence[Seat], replies: Mapping[int, Answer]) -> Text:
    """Return the number of organisations per answer, including observers."""
    found = counted(seats, replies)
    known = {answer.value: found.get(answer, 0) for answer in Answer}
    return Text("meeting-counts", {**known, "silent": found.get(None, 0)})


def table(
    found: Sequence[tuple[Meeting, Mapping[int, Answer], Mapping[int, str]]],
    seats: Sequence[Seat],
    say: Callable[[Text], str],
    now: datetime,
) -> Table:
    """Build the export with a row per meeting and seat, including non-responders.

    Each entry of `meetings` is (meeting, answers, sources), the last two keyed by organisation id.
    """
    head = tuple(say(Text(f"table-reply-{column}")) for column in REPLY)
    rows = tuple(
        (
            meeting.title,
            seat.name,
            say(Text("list-is-votes" if seat.votes else "list-is-observes")),
            say(Text(f"meeting-answer-{replies[seat.organisation_id]}"))
            if seat.organisation_id in replies
            else say(Text("table-reply-none")),
            say(source_text(sources[seat.organisation_id]))
            if seat.organisation_id in sources
            else "",
        )
        for meeting, replies, sources in found
        for seat in seats
    )
    opens = tuple(callbacks.OpenReplies(meeting.id) for meeting, *_ in found for _ in seats)
    return Table(say(Text("table-replies")), head, rows, now, opens=opens)


def own(reply: Mapping[str, object]) -> Text:
    """Format a row of `RsvpRepository.list_for_person` for `/mydata`."""
    answer, source = Text(f"meeting-answer-{reply['answer']}"), str(reply["source"])
    return Text("kept-reply", {**reply, "answer": said_by(answer, source) if source else answer})
