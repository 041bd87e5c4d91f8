"""Sends the ballots that are open in a hall to the representatives who are there."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from functools import partial

from bot.features.assembly import callbacks
from bot.features.assembly.models import Ballot, Meeting
from bot.features.assembly.operations.unable_voters import find_unable_voters
from bot.features.assembly.operations.votes import is_taking_votes
from bot.features.ballots import question_heading
from bot.features.ballots.links import details_button
from bot.features.ballots.options_panel import takes_one_press
from bot.features.ballots.voters import list_own_voters
from bot.features.people.listings.rules import filter_representatives
from bot.framework.messages import MessageKind, Sound
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Marker, Screen, Text, screen


def voting_notice(context: Context, ballot: Ballot) -> Screen:
    """Return the message that asks for a vote in a hall."""
    meeting = context.store.meetings.get(ballot.meeting_id)
    heading = replace(
        question_heading.heading(context, meeting, ballot), eyebrow=Text("ballot-notice-in-hall")
    )
    body = question_heading.notice_part(context, meeting, ballot)
    buttons = [*body.buttons, details_button(ballot).not_in_chat()]
    if not takes_one_press(ballot):
        go_vote = Button(Text("ballot-go-vote"), callbacks.ShowBallot(ballot.id))
        buttons.insert(0, go_vote.as_primary().not_in_chat())
    notice = screen(heading, *body.blocks, buttons=buttons).marked(Marker.BALLOT)
    return notice.introduced_for_email(Text.of("email-hall-ballot", meeting=meeting.title))


def _current_notice(context: Context, _person_id: int, subject: Subject) -> bool | Screen:
    """Return the queued notice with the ballot's present words; False if the voting is over.

    All who are sent it together get the same screen, which the outbox then renders once.
    """
    build = partial(_build_current_notice, context, subject.id)
    return context.store.load_once(("hall notice", subject.id, context.now), build)


def _build_current_notice(context: Context, ballot_id: int) -> bool | Screen:
    ballot = context.store.ballots.get(ballot_id)
    meeting = context.store.meetings.get(ballot.meeting_id)
    if not is_taking_votes(context, meeting, ballot):
        return False
    return voting_notice(context, ballot)


def _redraw_notice(request: Request, ballot: Ballot) -> Screen | None:
    """Return the notice while the reader can vote and has not. Otherwise it is the card."""
    if not is_taking_votes(request, request.store.meetings.get(ballot.meeting_id), ballot):
        return None
    box = request.store.votes.load_part(ballot.id, request.list_acting_ids(), request.actor.id)
    voters = list_own_voters(request, ballot, box)
    if voters and all(voter.may_vote and not voter.has_voted for voter in voters):
        return voting_notice(request, ballot)
    return None


HALL_BALLOT = MessageKind(
    "hall ballot", redraw=_redraw_notice, before_send=_current_notice, sound=Sound.ALWAYS
)


def send_ballot(
    context: Context, meeting: Meeting, ballot: Ballot, only_ids: Collection[int] | None = None
) -> None:
    """Send a ballot at once to those who are present and have no vote yet. Nobody gets it twice.

    Nothing is sent for a paper ballot, or once the meeting is over.

    Args:
        only_ids: Limits it to these organisations.
    """
    if not is_taking_votes(context, meeting, ballot):
        return
    box = context.store.votes.load_box(ballot)
    listings_by_organisation = context.store.listings.list_by_organisation()
    recipients = []
    for entry in box.awaited_in_hall:
        if only_ids is None or entry.organisation_id in only_ids:
            listings = listings_by_organisation.get(entry.organisation_id, ())
            recipients += filter_representatives(listings)
    unable_ids = find_unable_voters(context, [ballot]).person_ids
    recipients = [listing for listing in recipients if listing.person_id not in unable_ids]
    context.notify_all(recipients, voting_notice(context, ballot), kind=HALL_BALLOT, about=ballot)


def was_sent(context: Context, ballot: Ballot) -> bool:
    current = context.store.copies.list_current(Subject.of(ballot))
    return any(copy.kind == HALL_BALLOT.name for copy in current)


def send_to_latecomers(context: Context, meeting: Meeting, arrived_ids: Collection[int]) -> None:
    """Send the open ballots to organisations that have just been checked in."""
    for ballot in context.store.ballots.list_for_meeting(meeting.id):
        send_ballot(context, meeting, ballot, arrived_ids)
