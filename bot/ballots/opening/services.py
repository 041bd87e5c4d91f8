"""A called ballot opens at its time; one that its meeting did not come to is released."""

from __future__ import annotations

from dataclasses import replace

from bot.ballots.opening.rules import Roll, check_may_open, frozen_roll
from bot.ballots.opening.views import not_opened, opened, released
from bot.ballots.overview.rules import CLOSING_SECOND, Ballot, is_open_at
from bot.ballots.reminders.services import set_reminders
from bot.meetings.overview.rules import MeetingStatus, by_person, names_of
from bot.refusal import Refusal
from bot.ui.feature import subject_of
from bot.ui.i18n import refused
from bot.ui.request import Due, Occasion


def open_ballot(due: Due) -> None:
    """Freeze the roll and tell its voters; a ballot that cannot open goes back to the organisers.

    One that is served late opens late, unless it should be closed by now.
    """
    ballot = due.store.ballots.find(int(due.about))
    if ballot is None or ballot.called_at is None or ballot.is_opened:
        return
    organisations = due.store.ballots.list_eligible(ballot.meeting_id)
    try:
        check_may_open(ballot, eligible=len(organisations), now=due.now)
    except Refusal as refusal:
        _give_back(due, ballot, refusal)
        return
    numbered = replace(ballot, number=due.store.ballots.next_number())
    roll = frozen_roll(numbered, organisations)
    if due.store.ballots.open(numbered, roll):
        _follow(due, replace(numbered, roll_hash=roll.hash), roll)


def _follow(due: Due, ballot: Ballot, roll: Roll) -> None:
    """Enter the opening into the journal, plan what comes next, and tell the voters."""
    where = {"meeting": ballot.meeting_id, "item": ballot.item} if ballot.meeting_id else {}
    due.enter(
        "ballot opened",
        ballot=ballot.id,
        number=ballot.number,
        eligible=len(roll.organisations),
        hash=roll.hash,
        **where,
    )
    if ballot.closes_at is not None:
        closing = ballot.closes_at + CLOSING_SECOND
        due.store.due_work.schedule("ballot closing", str(ballot.id), closing)
    set_reminders(due, ballot)
    about = f"{ballot.id}:{ballot.number}"
    for person, seats in by_person(due.store.ballots.list_voters(ballot.id)).items():
        due.tell(person, opened(ballot, names_of(seats)), kind="ballot opened", about=about)


def is_taking_votes(occasion: Occasion, _person_id: int, about: str) -> bool:
    ballot = occasion.store.ballots.find(subject_of(about))
    return ballot is not None and is_open_at(ballot, occasion.now)


def is_being_prepared(occasion: Occasion, _person_id: int, about: str) -> bool:
    """Tell whether a ballot that did not open still waits for an organiser."""
    ballot = occasion.store.ballots.find(subject_of(about))
    return ballot is not None and ballot.called_at is None


def _give_back(due: Due, ballot: Ballot, refusal: Refusal) -> None:
    due.store.ballots.call_off(ballot.id)
    about = f"{ballot.id}:{due.due_at.isoformat()}"
    due.tell_organisers(not_opened(ballot, refused(refusal)), kind="ballot not opened", about=about)


def release(due: Due) -> None:
    """Let the ballots that waited for a meeting that is over be prepared without one.

    Nothing is lost, and nothing opens by itself: the organisers are told and decide.
    """
    meeting = due.store.meetings.find(int(due.about))
    if meeting is None or meeting.status not in {MeetingStatus.CLOSED, MeetingStatus.CANCELLED}:
        return
    for ballot in due.store.ballots.list_of_meeting(meeting.id):
        if due.store.ballots.release(ballot.id):
            said = released(ballot, meeting)
            due.tell_organisers(said, kind="ballot released", about=str(ballot.id))
