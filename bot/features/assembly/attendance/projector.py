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
    if meeting.stage(context.now) is Stage.AFTER:
        return None
    return meeting


def check_in_link(context: Context, meeting: Meeting) -> str | None:
    """Return the link that the QR code holds; None unless check-in is open."""
    if meeting.stage(context.now) is not Stage.RUNNING:
        return None
    return context.app.start_link(f"{CHECK_IN_PREFIX}{meeting.id}")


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
        blocks.append(
            Text.of("projector-item", number=item.number, total=len(items), title=item.title)
        )
        if item.speaker:
            blocks.append(Text.of("projector-speaker", name=item.speaker))

    all_ballots = context.store.ballots.list_for_meeting(meeting.id)
    open_ballots = [ballot for ballot in all_ballots if ballot.is_open]
    for ballot in open_ballots:
        blocks += ballot_views.question_blocks(context, ballot)
        blocks.append(_turnout(context, ballot))

    counted = [ballot for ballot in all_ballots if ballot.closed_at and not ballot.cancel_reason]
    if counted and not open_ballots:
        last = max(counted, key=lambda ballot: (ballot.closed_at, ballot.id))
        last_voted_item = items[last.agenda_item_id]
        if last_voted_item != item:
            blocks.append(Text.of("projector-result", number=last_voted_item.number))
        blocks += ballot_views.question_blocks(context, last)
        blocks += ballot_views.result_blocks(last, ballots.count(context, last))
    return screen(title, *blocks)


def _turnout(context: Context, ballot: Ballot) -> Text | Progress:
    if ballot.is_on_paper:
        return Text("projector-on-paper")
    box = context.store.votes.load_box(ballot)
    voted = len(box.votes)
    present = sum(entry.is_present for entry in box.voters)
    return Progress(Text.of("projector-turnout", voted=voted, present=present), voted, present)
