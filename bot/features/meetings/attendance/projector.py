"""What the hall's screen shows, and the read-only link that opens it without a session."""

from __future__ import annotations

import hmac
from dataclasses import replace

from bot.features.assembly.ballot_words import show_question, show_titles
from bot.features.assembly.models import Ballot, Meeting, MeetingStage, filter_open
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.agenda import find_current
from bot.features.assembly.views import speaker_meta
from bot.features.ballots import status_and_terms
from bot.features.ballots.question_heading import list_remarks
from bot.features.ballots.verdict_and_bars import worded_result
from bot.features.meetings.attendance.quorum import quorum_figures
from bot.features.meetings.attendance.seats import count_quorum
from bot.framework.dates import weekday_and_time
from bot.framework.request import Context
from bot.framework.screen import (
    Aside,
    Block,
    Callout,
    Capitalised,
    Figure,
    Figures,
    Heading,
    Icon,
    Meta,
    Screen,
    Text,
    joined,
    lines,
    screen,
)

PATH = "/projector/"
CHECK_IN_PREFIX = "checkin-"
"""The start of the payload of the link in the QR code. The meeting's id follows it."""

_SIGNATURE_CHARS = 20
"""The length of a link's signature: 80 bits, short enough to be typed on the hall's laptop."""
_MAX_ID_DIGITS = 15


def make_token(context: Context, meeting: Meeting) -> str:
    """Return the end of the projector's address: the meeting's id and a signature."""
    key = context.app.signing_key("").encode()
    signature = hmac.new(key, f"projector {meeting.id} {meeting.ref}".encode(), "sha256")
    return f"{meeting.id}-{signature.hexdigest()[:_SIGNATURE_CHARS]}"


def find_meeting(context: Context, token: str) -> Meeting | None:
    """Return the meeting of a link; None if the link is forged or the meeting is over."""
    meeting_id = token.partition("-")[0][:_MAX_ID_DIGITS]
    if not token.isascii() or not meeting_id.isdigit():
        return None
    meeting = context.store.meetings.find(int(meeting_id))
    if meeting is None or not hmac.compare_digest(token, make_token(context, meeting)):
        return None
    if meeting.stage(context.now) is MeetingStage.AFTER:
        return None
    return meeting


def check_in_link(context: Context, meeting: Meeting) -> str | None:
    """Return the link that the QR code holds; None unless check-in is open."""
    if meeting.stage(context.now) is not MeetingStage.RUNNING:
        return None
    return context.app.start_link(f"{CHECK_IN_PREFIX}{meeting.id}")


def projector_screen(context: Context, meeting: Meeting) -> Screen:
    """Show the quorum, the current item, and the open ballots or else the last result.

    It has no notes, no names of voters and, until a ballot is counted, none of its choices.
    """
    if meeting.stage(context.now) is MeetingStage.BEFORE:
        start = Capitalised(weekday_and_time(context, meeting.starts_at))
        meta = [Meta(Icon.CLOCK, start), Meta(Icon.PLACE, meeting.place)]
        return screen(Heading(meeting.title, meta=meta), Text("projector-not-open"))

    items = {item.id: item for item in context.store.agenda.list_for(meeting.id)}
    item = find_current(list(items.values()), meeting)
    all_ballots = context.store.ballots.list_for_meeting(meeting.id)
    open_ballots = filter_open(all_ballots)
    counted = ballots.list_counted(all_ballots)

    heading = Heading(meeting.title)
    if item:
        position = Text.of("item-position", number=item.number, total=len(items))
        heading = Heading(item.title, joined(meeting.title, position))
        if not any(ballot.agenda_item_id == item.id for ballot in open_ballots + counted):
            heading = replace(heading, meta=speaker_meta(item))
    blocks: list[Block] = [heading]

    for ballot in open_ballots:
        blocks += _open_ballot_blocks(context, ballot)
    if counted and not open_ballots:
        last = counted[-1]
        last_voted_item = items[last.agenda_item_id]
        if last_voted_item != item:
            blocks.append(Text.of("projector-result", number=last_voted_item.number))
        verdict, numbers = worded_result(last, ballots.count(context, last))
        blocks += [verdict, *numbers]
    return screen(*blocks, Aside(quorum_figures(count_quorum(context, meeting))))


def _open_ballot_blocks(context: Context, ballot: Ballot) -> list[Block]:
    title = Text("projector-on-paper") if ballot.is_on_paper else Text("hall-is-open")
    notes = list_remarks(ballot)
    if ballot.options:
        notes.append(show_titles(ballot.options, " · "))
    text = lines(
        *notes,
        *status_and_terms.list_notes(context, ballot),
        status_and_terms.terms_note(context, ballot),
    )
    callout = Callout("active", title, show_question(ballot.question), text)

    counts = context.store.votes.count_roll(ballot.id)
    present = counts.present
    if ballot.is_on_paper or not present:
        return [callout]
    voted = counts.voted
    unit = Text.of("of-total", total=present)
    turnout = Figure(Text("hall-voted"), voted, unit, done=voted, total=present, tone="active")
    return [callout, Figures([turnout])]
