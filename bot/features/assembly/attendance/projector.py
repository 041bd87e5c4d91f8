"""What the hall's screen shows, and the read-only link that opens it without a session."""

from __future__ import annotations

import hmac

from bot.features.assembly.attendance import cards
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.models import Ballot, Meeting, Stage
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.agenda import find_current
from bot.framework.request import Context
from bot.framework.screen import Block, Heading, Progress, Screen, Text, screen

PATH = "/projector/"
CHECK_IN_PREFIX = "checkin-"
"""With the meeting's id, the payload of the link in the QR code."""

_SIGNATURE_CHARS = 20
"""80 bits, and still short enough to be typed on the hall's laptop."""


def make_token(context: Context, meeting: Meeting) -> str:
    key = context.app.signing_key("").encode()
    signature = hmac.new(key, f"projector {meeting.id} {meeting.ref}".encode(), "sha256")
    return f"{meeting.id}-{signature.hexdigest()[:_SIGNATURE_CHARS]}"


def find_meeting(context: Context, token: str) -> Meeting | None:
    """Return the meeting of a link; None if the link is forged or the meeting is over."""
    number = token.partition("-")[0][:15]
    is_number = token.isascii() and number.isdigit()
    meeting = context.store.meetings.find(int(number)) if is_number else None
    if meeting is None or not hmac.compare_digest(token, make_token(context, meeting)):
        return None
    return None if meeting.stage(context.now) is Stage.AFTER else meeting


def check_in_link(context: Context, meeting: Meeting) -> str | None:
    """Return what the QR code holds; None until check-in opens."""
    is_open = meeting.stage(context.now) is Stage.RUNNING
    return context.app.start_link(f"{CHECK_IN_PREFIX}{meeting.id}") if is_open else None


def projector_screen(context: Context, meeting: Meeting) -> Screen:
    """Show the quorum, the current item, and the open ballots or else the last result.

    It has no notes, no names of voters and, until a ballot is counted, none of its choices.
    The first block under the heading is the state of the check-in.
    """
    title = Heading(meeting.title)
    if meeting.stage(context.now) is Stage.BEFORE:
        return screen(title, Text.of("attendance-not-open", at=meeting.starts_at))
    items = {item.id: item for item in context.store.agenda.list_for(meeting.id)}
    blocks: list[Block | None] = [cards.quorum_line(context, meeting)]
    item = find_current(list(items.values()), meeting)
    if item:
        speaker = Text.of("projector-speaker", name=item.speaker) if item.speaker else None
        blocks += [
            Text.of("projector-item", number=item.number, total=len(items), title=item.title),
            speaker,
        ]
    all_ballots = context.store.ballots.list_for_meeting(meeting.id)
    open_ballots = [ballot for ballot in all_ballots if ballot.is_open]
    for ballot in open_ballots:
        blocks += [*ballot_views.question_blocks(ballot), _turnout(context, ballot)]
    counted = [(b.closed_at, b.id, b) for b in all_ballots if b.closed_at and not b.cancel_reason]
    if counted and not open_ballots:
        _, _, last = max(counted)
        earlier = items[last.agenda_item_id]
        blocks += [
            None if earlier == item else Text.of("projector-result", number=earlier.number),
            *ballot_views.question_blocks(last),
            *ballot_views.result_blocks(last, ballots.count(context, last)),
        ]
    return screen(title, *blocks)


def _turnout(context: Context, ballot: Ballot) -> Text | Progress:
    if ballot.is_on_paper:
        return Text("projector-on-paper")
    box = context.store.votes.load_box(ballot)
    voted, present = len(box.votes), sum(entry.is_present for entry in box.voters)
    return Progress(Text.of("projector-turnout", voted=voted, present=present), voted, present)
