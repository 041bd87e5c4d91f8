"""Scheduled and manual reminders to vote, and quorum warnings to organisers."""

from __future__ import annotations

from collections.abc import Sequence

from bot.ballots import callbacks
from bot.ballots.closing_and_run_offs.rules import check_is_not_on_paper, quorum_shortfall
from bot.ballots.manual_votes.rules import non_voter_ids
from bot.ballots.overview.rules import Ballot, check_is_open, is_open_at
from bot.ballots.overview.views import (
    details_buttons,
    extend_button,
    question_blocks,
    vote_entry_button,
)
from bot.ballots.reminders.rules import is_reminder_current, upcoming_reminders
from bot.ballots.voting.views import ballot_button, ballot_text, choice_buttons, deadline_text
from bot.meetings.overview.rules import Seat, group_seats_by_person, votable_names
from bot.people.non_responders.views import (
    MAX_CONTACTS_ON_CARD,
    non_responders_button,
    phone_contact_line,
)
from bot.ui.feature import Feature, id_from_key
from bot.ui.pending_responses import (
    PendingResponse,
    PendingResponseHooks,
    PendingResponseList,
    Reminders,
    ResponseKind,
)
from bot.ui.request import Context, JobContext, Notification
from bot.ui.screen import Button, Heading, Row, Screen, Table, Text, screen


def schedule_vote_reminders(context: Context, ballot: Ballot) -> None:
    """Schedule the ballot's future reminder jobs, moving those that already exist."""
    for hours, at in upcoming_reminders(ballot, context.now, context.app.calendar).items():
        context.store.jobs.schedule("ballot reminder", f"{ballot.id}:{hours}", at)


def send_vote_reminders(job: JobContext) -> None:
    """Remind non-voters, and warn the organisers if the quorum is not reached.

    `job.key` is "<ballot id>:<hours before the deadline>". A late job does nothing if the next
    reminder is due. In quiet hours it is postponed, provided the ballot will still be open.
    """
    ballot_id, _, hours = job.key.partition(":")
    ballot = job.store.ballots.find(int(ballot_id))
    if ballot is None or not is_reminder_current(ballot, int(hours), job.now):
        return
    if job.app.calendar.is_quiet(job.now):
        quiet_hours_end = job.app.calendar.next_sending_time(job.now)
        if is_open_at(ballot, quiet_hours_end):
            job.store.jobs.schedule("ballot reminder", job.key, quiet_hours_end)
        return
    key = f"{job.key}:{ballot.number}:{ballot.closes_at:%Y%m%d%H%M}"
    reminders = _build_reminders(job, ballot.id)
    job.notify_each(Notification(*each, "ballot reminder", key) for each in reminders)
    if quorum_shortfall(ballot):
        job.notify_organisers(_build_quorum_warning(job, ballot), kind="ballot quorum", key=key)


def _build_quorum_warning(context: Context, ballot: Ballot) -> Screen:
    pending_ids = non_voter_ids(context.store.ballots.list_roll_entries(ballot.id))
    contacts = context.store.non_responders.list_contacts(pending_ids, context.app.channels)
    show_all = non_responders_button(ResponseKind.BALLOT, ballot.id, "ballot-pending-button")
    caption = Text.of("ballot-pending-now", count=len(contacts))
    contacts = contacts[:MAX_CONTACTS_ON_CARD]
    return screen(
        Heading(ballot_text("ballot-at-risk", ballot, missing=quorum_shortfall(ballot))),
        Text.of("ballot-at-risk-body", at=ballot.closes_at),
        Table(contacts, lambda contact: Row(phone_contact_line(contact)), caption=caption),
        buttons=[show_all.as_primary(), extend_button(ballot), ballot_button(ballot)],
    )


def refresh_quorum_warning(context: Context, _person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued warning; return False if the quorum is met or voting has ended."""
    ballot = context.store.ballots.get(id_from_key(key))
    lacks_quorum = is_open_at(ballot, context.now) and quorum_shortfall(ballot) > 0
    return _build_quorum_warning(context, ballot) if lacks_quorum else False


def refresh_vote_reminder(context: Context, person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued reminder for the person's organisations that still have no vote.

    Returns False if there are none, voting has ended or a later reminder is due.
    """
    ballot_id, hours, *_ = key.split(":")
    ballot = context.store.ballots.get(int(ballot_id))
    non_voters = context.store.ballots.list_non_voters_for_person(ballot.id, person_id)
    if not non_voters or not is_reminder_current(ballot, int(hours), context.now):
        return False
    return reminder_notice(ballot, [member.seat for member in non_voters])


def combine_vote_reminders(context: Context, _person_id: int, keys: Sequence[str]) -> Screen:
    """Merge a person's queued reminders, given by their message keys, into one message."""

    def to_row(key: str) -> Row:
        ballot = context.store.ballots.get(id_from_key(key))
        return Row(ballot.title, (deadline_text(ballot),), callbacks.ShowBallot(ballot.id))

    return screen(Heading(Text.of("ballot-reminders", count=len(keys))), Table(keys, to_row))


def _get_pending_votes(context: Context, ballot_id: int) -> PendingResponseList:
    """Describe who has not voted; at a meeting, only among those checked in."""
    ballot = context.store.ballots.get(ballot_id)
    check_is_open(ballot, context.now)
    check_is_not_on_paper(ballot)
    pending_ids = non_voter_ids(context.store.ballots.list_roll_entries(ballot.id))
    since = ballot.opens_at or context.now
    return PendingResponseList(
        ballot_text("ballot-pending", ballot),
        Button(Text("ballot-progress"), callbacks.ShowBallot(ballot.id)),
        [PendingResponse(voter_id, voter_id, since) for voter_id in pending_ids],
        manual_entry_button=None if ballot.is_secret else vote_entry_button(ballot),
    )


def _build_reminders(context: Context, ballot_id: int) -> Reminders:
    ballot = context.store.ballots.get(ballot_id)
    non_voters = group_seats_by_person(context.store.ballots.list_non_voters(ballot.id))
    return [(person, reminder_notice(ballot, seats)) for person, seats in non_voters.items()]


def _has_pending_vote(context: Context, ballot_id: int, person_id: int) -> bool:
    ballot = context.store.ballots.get(ballot_id)
    non_voters = context.store.ballots.list_non_voters_for_person(ballot.id, person_id)
    return is_open_at(ballot, context.now) and bool(non_voters)


def reminder_notice(ballot: Ballot, seats: Sequence[Seat]) -> Screen:
    """Build a reminder with voting buttons for those of `seats` that the person votes for."""
    names = votable_names(seats)
    return screen(
        *question_blocks(ballot, votable_count=len(names)),
        *(Text.of("ballot-reminder", name=seat.name) for seat in seats),
        deadline_text(ballot),
        buttons=[*choice_buttons(ballot, names), *details_buttons(ballot)],
    )


FEATURE = Feature(
    pending_responses={
        ResponseKind.BALLOT: PendingResponseHooks(
            _get_pending_votes, _build_reminders, _has_pending_vote
        )
    },
    jobs={"ballot reminder": send_vote_reminders},
    before_send={"ballot reminder": refresh_vote_reminder, "ballot quorum": refresh_quorum_warning},
    digests={"ballot reminder": combine_vote_reminders},
)
