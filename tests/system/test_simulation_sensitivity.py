"""The simulation notices faults that are put into the product on purpose."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.features.assembly.counting import rules
from bot.features.assembly.models import AbsenteeVote, BallotSubjectKind
from bot.features.assembly.operations import ballots, roll, votes
from bot.features.ballots import election_form
from bot.features.ballots.links import card_button
from bot.features.meetings.hall import views as hall_views
from bot.features.minutes import summary
from bot.features.minutes.models import Content
from bot.features.people.listings import losses
from bot.framework import stamps
from bot.framework.policies import object_ids
from bot.framework.records import reminders
from bot.framework.request import Notification
from bot.runtime.delivery import timing
from storage.cards import CardRepository
from storage.minutes import MinutesRepository
from storage.outbox import OutboxRepository
from tests.support import button_checks
from tests.support.simulation.actions import Proposal
from tests.support.simulation.invariants import Invariant, InvariantError
from tests.support.simulation.machine import CHEAT, STEPS_PER_RUN, Simulation, simulate
from tests.support.simulation.timing import simulate_timing

pytestmark = pytest.mark.nightly

MAX_STEPS = 5_000
"""The run ends at the first breach, usually within a few hundred."""


def forget_who_voted_in_secret(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the same person vote again. A colleague's second vote would break two invariants."""
    cast_vote = votes.cast_vote
    may_cast = votes.may_cast

    def may_cast_again(context, ballot, previous, person_id, source):
        if previous and previous.person_id == person_id:
            previous = None
        return may_cast(context, ballot, previous, person_id, source)

    def cast_unchecked(request, ballot, organisation_id, choice):
        with monkeypatch.context() as while_casting:
            if ballot.is_secret and not request.actor.is_organiser:
                while_casting.setattr(votes, "may_cast", may_cast_again)
            return cast_vote(request, ballot, organisation_id, choice)

    monkeypatch.setattr(votes, "cast_vote", cast_unchecked)


def let_staff_take_back_a_vote_that_is_not_own(monkeypatch: pytest.MonkeyPatch) -> None:
    load_box = votes._load_box

    def take_as_entered(context, ballot):
        box = load_box(context, ballot)
        for id_, vote in box.votes.items():
            if not vote.is_own and context.store.meetings.get(ballot.meeting_id).is_remote:
                box.votes[id_] = replace(vote, source=votes.VoteSource.ENTERED)
        return box

    monkeypatch.setattr(votes, "_load_box", take_as_entered)


def let_an_organiser_vote_over_her_colleague(monkeypatch: pytest.MonkeyPatch) -> None:
    may_replace = rules.may_replace

    def take_as_member(vote, person_id, source, *, is_organiser):
        return may_replace(vote, person_id, source, is_organiser=False)

    monkeypatch.setattr(rules, "may_replace", take_as_member)


def let_the_sender_run_an_absentee_vote(monkeypatch: pytest.MonkeyPatch) -> None:
    officer_ids = property(lambda vote: [vote.secretary_id])
    monkeypatch.setattr(AbsenteeVote, "officer_ids", officer_ids)


def keep_a_demotion_quiet(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(losses, "tell_of_demotion", lambda *_arguments: None)


def leave_out_those_present_who_did_not_vote(monkeypatch: pytest.MonkeyPatch) -> None:
    count_choices = rules.count_choices

    def count_only_voters(ballot, choices, *, eligible, took_part):
        # Only the first count: a wrong recount would show as a refused correction.
        voted = took_part if ballot.is_on_paper or ballot.verdict else sum(choices.values())
        return count_choices(ballot, choices, eligible=eligible, took_part=voted)

    monkeypatch.setattr(rules, "count_choices", count_only_voters)


def let_entered_votes_decide(monkeypatch: pytest.MonkeyPatch) -> None:
    is_decided = rules.is_decided_by_own_votes

    def take_all_as_own(ballot, box):
        own = {id_: replace(vote, source=votes.VoteSource.OWN) for id_, vote in box.votes.items()}
        return is_decided(ballot, replace(box, votes=own))

    monkeypatch.setattr(rules, "is_decided_by_own_votes", take_all_as_own)


def overwrite_signed_minutes_at_a_reissue(monkeypatch: pytest.MonkeyPatch) -> None:
    add = MinutesRepository.add

    def add_and_overwrite(self, edition, content):
        stored = add(self, edition, content)
        self._sql._connection.execute(
            "UPDATE minutes SET content = ? WHERE meeting_id = ? AND signed_at IS NOT NULL",
            (stored, edition.meeting_id),
        )
        return stored

    monkeypatch.setattr(MinutesRepository, "add", add_and_overwrite)


def journal_the_choice(monkeypatch: pytest.MonkeyPatch) -> None:
    cast_vote = votes.cast_vote

    def cast_and_journal(request, ballot, organisation_id, choice):
        request.audit("vote cast", ballot=ballot.id, choice=choice)
        return cast_vote(request, ballot, organisation_id, choice)

    monkeypatch.setattr(votes, "cast_vote", cast_and_journal)


def hide_the_button_that_closes_a_ballot(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(hall_views, "closing_button", lambda hall: card_button(hall.ballot))


def remind_every_day(monkeypatch: pytest.MonkeyPatch) -> None:
    def list_mornings(context, due_at):
        days = (due_at.date() - timedelta(days=count) for count in range(30, -1, -1))
        return {str(day): context.app.calendar.start_of_day(day) for day in days}

    monkeypatch.setattr(reminders, "reminder_times", list_mornings)


def let_a_by_election_replace_the_members(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(election_form, "read_subject_kind", lambda _answers: BallotSubjectKind.BODY)


def shorten_a_typed_resolution_for_the_signer(monkeypatch: pytest.MonkeyPatch) -> None:
    chat_clause = summary._chat_clause

    def show_excerpt(section, resolution):
        if resolution.ballot_id is None:
            resolution = replace(resolution, text=summary.excerpt(resolution.text))
        return chat_clause(section, resolution)

    monkeypatch.setattr(summary, "_chat_clause", show_excerpt)


def copy_new_names_to_the_roll(monkeypatch: pytest.MonkeyPatch) -> None:
    close_ballot = ballots.close_ballot

    def rename_and_close(context, ballot):
        context.store.votes._sql._connection.execute(
            "UPDATE ballot_rolls SET name = "
            "(SELECT short_name FROM organisations WHERE id = organisation_id) WHERE ballot_id = ?",
            (ballot.id,),
        )
        return close_ballot(context, ballot)

    monkeypatch.setattr(ballots, "close_ballot", rename_and_close)


def redraw_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(CardRepository, "list_to_draw", lambda *_arguments, **_options: [])


def let_the_roll_follow_the_register(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(roll, "has_fixed_roll", lambda *_arguments: False)


def count_newcomers_for_earlier_resolutions(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Content, "as_of", lambda content, _version: content)


def let_buttons_rest_on_no_entries(monkeypatch: pytest.MonkeyPatch) -> None:
    def list_only_wordings(context, callback, **_options: object):
        if not context.app.routes[type(callback)].acts:
            return []
        return stamps.list_wordings(context, object_ids(callback))

    monkeypatch.setattr(stamps, "list_grounds", list_only_wordings)


FAULTS = {
    let_buttons_rest_on_no_entries: Invariant.OLD_SCREENS,
    let_the_roll_follow_the_register: Invariant.ROLL,
    count_newcomers_for_earlier_resolutions: Invariant.CLAUSES,
    redraw_nothing: Invariant.CARDS,
    copy_new_names_to_the_roll: Invariant.MINUTES,
    let_an_organiser_vote_over_her_colleague: Invariant.PRESSED_VOTES,
    keep_a_demotion_quiet: Invariant.OPENNESS,
    forget_who_voted_in_secret: Invariant.ONE_VOTE,
    leave_out_those_present_who_did_not_vote: Invariant.COUNT,
    let_entered_votes_decide: Invariant.FINALITY,
    overwrite_signed_minutes_at_a_reissue: Invariant.PERMANENCE,
    shorten_a_typed_resolution_for_the_signer: Invariant.SIGNING,
    let_a_by_election_replace_the_members: Invariant.BODIES,
    journal_the_choice: Invariant.SECRECY,
    remind_every_day: Invariant.REMINDERS,
    hide_the_button_that_closes_a_ballot: Invariant.PROGRESS,
}


@pytest.mark.parametrize("plant", FAULTS)
def test_planted_fault_breaks_its_invariant(
    plant: Callable[[pytest.MonkeyPatch], None], monkeypatch: pytest.MonkeyPatch
):
    plant(monkeypatch)
    with pytest.raises(InvariantError) as failure:
        simulate(MAX_STEPS, shrinks=False, follows_cards=plant is redraw_nothing)
    assert failure.value.invariant is FAULTS[plant]
    button_checks.problems.clear()  # a text may name the button that the fault has hidden


class SenderStepsDown(Simulation):
    """Often makes three moves in a row that seldom meet by chance."""

    def send_absentee_vote(self) -> None:
        self.do(self.actions.send_absentee_vote, CHEAT, self.pick_body(), Proposal(), 1)
        self.checker.check()
        self.step_down_or_return()
        self.checker.check()
        if self.model.meetings:
            self.do(self.actions.cancel_meeting, CHEAT, self.model.meetings[-1])


def test_a_former_organiser_who_runs_her_vote_is_noticed(monkeypatch: pytest.MonkeyPatch):
    simulate(STEPS_PER_RUN, shrinks=False, machine=SenderStepsDown)
    let_the_sender_run_an_absentee_vote(monkeypatch)
    with pytest.raises(InvariantError) as failure:
        simulate(MAX_STEPS, shrinks=False, machine=SenderStepsDown)
    assert failure.value.invariant is Invariant.RIGHTS


class AttacksHerOwnBallot(Simulation):
    """Attacks the votes of a ballot as soon as it is sent, while most are still to be cast."""

    def send_absentee_vote(self) -> None:
        self.do(self.actions.send_absentee_vote, CHEAT, self.pick_body(), Proposal(), 1)
        for _ in range(3 if self.actions.was_accepted else 0):
            self.checker.check()
            self.attack_vote(self.model.meetings[-1].ballots)


def test_staff_who_take_back_a_vote_that_is_not_own_are_noticed(monkeypatch: pytest.MonkeyPatch):
    simulate(STEPS_PER_RUN, shrinks=False, machine=AttacksHerOwnBallot)
    let_staff_take_back_a_vote_that_is_not_own(monkeypatch)
    with pytest.raises(InvariantError) as failure:
        simulate(MAX_STEPS, shrinks=False, machine=AttacksHerOwnBallot)
    assert failure.value.invariant is Invariant.PRESSED_VOTES


def hold_every_message(monkeypatch: pytest.MonkeyPatch) -> None:
    to_message = Notification.to_message

    def as_automatic(notification, body, **_options: object):
        return to_message(notification, body, is_automatic=True)

    monkeypatch.setattr(Notification, "to_message", as_automatic)


def remind_on_the_day_of_the_notice(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(timing, "is_needless_reminder", lambda *_arguments: False)


def let_a_correction_overtake_a_reminder(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(OutboxRepository, "release_overtaken", lambda *_arguments: None)


TIMING_FAULTS = {
    hold_every_message: "not on time",
    remind_on_the_day_of_the_notice: "on the day of its notice",
    let_a_correction_overtake_a_reminder: "an old time",
}


@pytest.mark.parametrize("plant", TIMING_FAULTS)
def test_planted_fault_of_timing_is_noticed(
    plant: Callable[[pytest.MonkeyPatch], None], monkeypatch: pytest.MonkeyPatch
):
    plant(monkeypatch)
    with pytest.raises(AssertionError, match=TIMING_FAULTS[plant]):
        list(map(simulate_timing, range(8)))
