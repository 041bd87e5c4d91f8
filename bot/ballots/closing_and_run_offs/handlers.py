"""Handlers that close, extend, repeat or withdraw a ballot, or cancel its opening."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.ballots import callbacks
from bot.ballots.closing_and_run_offs import rules, views
from bot.ballots.closing_and_run_offs.services import close_and_count_ballot, refresh_result_notice
from bot.ballots.manual_votes.rules import awaiting_manual_entry
from bot.ballots.opening.handlers import manage_ballot
from bot.ballots.opening.services import check_subject, is_ballot_open
from bot.ballots.opening.views import manage_ballot_button
from bot.ballots.overview.rules import CLOSING_GRACE, CLOSING_JOB, Ballot, check_is_open
from bot.ballots.overview.views import manage_meeting_button
from bot.ballots.reminders.services import schedule_vote_reminders
from bot.ballots.verification.services import close_and_commit
from bot.ballots.voting.views import ballot_button, ballot_list_button, ballot_text, deadline_text
from bot.meetings.overview.rules import group_seats_by_person, votable_names
from bot.refusal import Refusal
from bot.ui.feature import Feature, Route, always_send
from bot.ui.permissions import Permission
from bot.ui.request import Notification, Request
from bot.ui.screen import Button, Heading, Screen, Text, screen


def ask_to_extend_ballot(request: Request, callback: callbacks.AskToExtendBallot) -> Screen:
    """Offer later closing dates for an open ballot that lacks a quorum."""
    ballot = _get_extendable_ballot(request, callback)
    closing_dates = {
        days: rules.extended_closing_time(
            ballot, days, request.local_now, request.app.calendar
        ).date()
        for days in rules.EXTENSION_WORKING_DAYS
    }
    return views.extension_confirmation_screen(ballot, closing_dates)


def _get_extendable_ballot(request: Request, callback: callbacks.BallotCallback) -> Ballot:
    ballot = request.store.ballots.get(callback.ballot_id)
    rules.check_may_extend(ballot, request.now)
    return ballot


def extend_ballot(request: Request, callback: callbacks.ExtendBallot) -> Screen:
    """Postpone the closing, reschedule the reminders and notify all voters.

    Raises:
        Refusal: If the ballot is not open, has a quorum or was already extended.
    """
    ballot = _get_extendable_ballot(request, callback)
    if callback.days not in rules.EXTENSION_WORKING_DAYS:
        raise Refusal("ballot-extended-before", at=ballot.closes_at)
    now = request.local_now
    closes_at = rules.extended_closing_time(ballot, callback.days, now, request.app.calendar)
    if not request.store.ballots.extend(ballot.id, closes_at):
        raise Refusal("ballot-extended-before", at=ballot.closes_at)
    extended = request.store.ballots.get(ballot.id)
    request.store.jobs.schedule(CLOSING_JOB, str(ballot.id), closes_at + CLOSING_GRACE)
    schedule_vote_reminders(request, extended)
    request.audit("ballot extended", ballot=ballot.id, until=closes_at.isoformat())
    key = f"{extended.id}:{extended.number}"
    non_voters = group_seats_by_person(request.store.ballots.list_non_voters(extended.id))
    names = {person.person_id: votable_names(seats) for person, seats in non_voters.items()}
    request.notify_each(
        Notification(
            person,
            views.extension_notice(extended, names.get(person.person_id, {})),
            kind="ballot extended",
            key=key,
        )
        for person in group_seats_by_person(request.store.ballots.list_voters(extended.id))
    )
    text = Text.of("ballot-extend-done", title=extended.title, until=deadline_text(extended))
    return screen(text, buttons=[ballot_button(extended)])


def repeat_ballot(request: Request, callback: callbacks.RepeatBallot) -> Screen:
    """Create and show an unpublished copy of a ballot that ended without a decision.

    If the ballot has already been repeated, the existing copy is shown.
    """
    ballot = request.store.ballots.get(callback.ballot_id)
    rules.check_may_repeat(ballot)
    existing = request.store.ballots.find_repeat(ballot.id)
    if existing is not None:
        return manage_ballot(request, callbacks.ManageBallot(existing.id))
    check_subject(request, ballot)
    meeting = request.store.meetings.find(ballot.meeting_id or 0)
    ballot = rules.narrow_to_tied(ballot, request.store.ballots.get_outcome(ballot))
    rescheduled = rules.reschedule_for_repeat(
        ballot, meeting, request.local_now, request.app.calendar
    )
    original, repeat_count = ballot, 1
    while original.repeats is not None:
        original, repeat_count = request.store.ballots.get(original.repeats), repeat_count + 1
    numbered = Text.of("ballot-again", title=original.title, times=repeat_count)
    title = request.app.in_default_language(numbered)
    repeat = replace(rescheduled, title=title, opens_at=None, run_off_of=None, repeats=ballot.id)
    new_id = request.store.ballots.add(repeat, actor_ref=request.actor.ref)
    request.audit("ballot repeated", ballot=new_id or 0, repeats=ballot.id)
    return manage_ballot(request, callbacks.ManageBallot(new_id or 0))


def ask_to_close_ballot(request: Request, callback: callbacks.AskToCloseBallot) -> Screen:
    ballot = _get_closable_ballot(request, callback)
    present = request.store.ballots.count_present(ballot)
    unentered = awaiting_manual_entry(request.store.ballots.list_roll_entries(ballot.id))
    return views.close_confirmation_screen(ballot, present, unentered=len(unentered))


def close_ballot(request: Request, callback: callbacks.CloseBallot) -> Screen:
    """Stop accepting votes now and schedule the job that counts them and sends the result."""
    ballot = _get_closable_ballot(request, callback)
    if not close_and_commit(request, ballot.id, at=request.now):
        raise Refusal("ballot-closed", at=request.now)
    request.store.jobs.schedule(CLOSING_JOB, str(ballot.id), request.now)
    text = ballot_text("ballot-close-done", ballot)
    result = Button(Text("ballot-to-result"), callbacks.ShowBallot(ballot.id))
    return screen(text, buttons=[result, manage_meeting_button(ballot) or ballot_list_button()])


def ask_to_withdraw_ballot(request: Request, callback: callbacks.AskToWithdrawBallot) -> Screen:
    return views.withdrawal_confirmation_screen(_get_withdrawable_ballot(request, callback))


def withdraw_ballot(request: Request, callback: callbacks.WithdrawBallot) -> Screen:
    """Unpublish a ballot that was opened by mistake and notify its voters.

    Its number is not reused, because people have already seen it.

    Raises:
        Refusal: If the ballot is not open or has a vote.
    """
    ballot = _get_withdrawable_ballot(request, callback)
    voters = request.store.ballots.list_voters(ballot.id)
    if not request.store.ballots.withdraw(ballot, actor_ref=request.actor.ref, now=request.now):
        raise Refusal("ballot-has-votes")
    entry_hash = request.audit("ballot taken back", ballot=ballot.id, number=ballot.number)
    heading = Heading(ballot_text("ballot-withdrawn", ballot))
    notice = screen(heading, Text("ballot-withdrawn-body"), buttons=[ballot_list_button()])
    request.notify_all(voters, notice, kind="ballot taken back", key=entry_hash)
    text = ballot_text("ballot-withdraw-done", ballot)
    return screen(text, buttons=[manage_ballot_button(ballot), ballot_list_button()])


def _get_withdrawable_ballot(request: Request, callback: callbacks.BallotCallback) -> Ballot:
    ballot = _get_open_ballot(request, callback)
    if ballot.took_part:
        raise Refusal("ballot-has-votes")
    return ballot


def _get_open_ballot(request: Request, callback: callbacks.BallotCallback) -> Ballot:
    ballot = request.store.ballots.find(callback.ballot_id)
    if ballot is None or not ballot.has_opened:
        raise Refusal("ballot-discarded")
    check_is_open(ballot, request.now)
    return ballot


def _get_closable_ballot(request: Request, callback: callbacks.BallotCallback) -> Ballot:
    ballot = _get_open_ballot(request, callback)
    rules.check_is_not_on_paper(ballot)
    if not rules.can_close_manually(ballot):
        raise Refusal("ballot-closes-by-itself", at=ballot.closes_at)
    return ballot


_organiser_route = partial(Route, permission=Permission.MANAGE, refresh=manage_ballot)

FEATURE = Feature(
    routes=(
        _organiser_route(callbacks.AskToExtendBallot, ask_to_extend_ballot),
        _organiser_route(callbacks.ExtendBallot, extend_ballot),
        _organiser_route(callbacks.RepeatBallot, repeat_ballot),
        _organiser_route(callbacks.AskToCloseBallot, ask_to_close_ballot),
        _organiser_route(callbacks.CloseBallot, close_ballot),
        _organiser_route(callbacks.AskToWithdrawBallot, ask_to_withdraw_ballot),
        _organiser_route(callbacks.WithdrawBallot, withdraw_ballot),
    ),
    jobs={CLOSING_JOB: close_and_count_ballot},
    before_send={
        "ballot result": refresh_result_notice,
        "ballot extended": is_ballot_open,
        "ballot taken back": always_send,
    },
)
