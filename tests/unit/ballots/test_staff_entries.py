"""Whether an outcome depends on unconfirmed staff entries, against every possible truth."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from datetime import timedelta
from itertools import combinations, combinations_with_replacement, product

import pytest

from bot.ballots.overview.rules import Ballot, BallotKind, Option
from bot.ballots.quorum_and_counting.majorities import (
    DecisionClass,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.ballots.quorum_and_counting.rules import outcome_from_choices
from bot.ballots.staff_entries.rules import (
    Assessment,
    Doubt,
    EntryKind,
    EntryState,
    StaffEntry,
    attendance_entries_for,
    covered_entries,
    depends_on,
    list_doubts,
)
from tests.support.samples.ballots import NOON, make_vote

ELIGIBLE = 7
TERMS = VotingTerms(
    QuorumRule.GTE_HALF, Threshold.MAJORITY, ThresholdBase.PARTICIPATING, DecisionClass.ADVISORY
)
MOTION = Ballot(id=1, number=1, title="", question="", terms=TERMS)
CHOICE = replace(
    MOTION, kind=BallotKind.SINGLE_CHOICE, options=tuple(Option(key, key) for key in "123")
)
ELECTION = replace(CHOICE, kind=BallotKind.ELECTION, seats=2, max_marks=2)
RANKED = replace(CHOICE, kind=BallotKind.RANKED, max_marks=3)
MARKS = ["".join(marks) for size in (1, 2) for marks in combinations("ABC", size)]


def _entered(choice: str) -> Doubt:
    return Doubt((), choice, is_counted=True, is_surely_present=False, may_vote=True)


def _count(ballot: Ballot, votes: tuple[str, ...]):
    return outcome_from_choices(ballot, Counter(votes), eligible=ELIGIBLE, took_part=len(votes))


def _depends(ballot: Ballot, own: tuple[str, ...], entered: tuple[str, ...]) -> bool:
    votes = own + entered
    return depends_on(ballot, _count(ballot, votes), Counter(votes), [*map(_entered, entered)])


@pytest.mark.parametrize(
    ("ballot", "choices"), [(MOTION, MOTION.choices), (CHOICE, CHOICE.choices), (ELECTION, MARKS)]
)
def test_worst_cases_agree_with_trying_every_vote(ballot: Ballot, choices: list[str]):
    def effect(votes: tuple[str, ...]) -> object:
        outcome = _count(ballot, votes)
        return outcome.verdict, {*outcome.winners}, {*outcome.tied}, {*outcome.leaders}

    for own, entered in product(combinations_with_replacement(choices, 4), choices):
        truths = [own, (*own, "abstain"), *((*own, choice) for choice in choices)]
        could_differ = any(effect(truth) != effect((*own, entered)) for truth in truths)
        assert _depends(ballot, own, (entered,)) == could_differ, (own, entered)


def test_ranking_depends_only_on_decisive_entries():
    assert not _depends(RANKED, ("ABC",) * 4, ("ABC",))
    assert _depends(RANKED, ("ABC", "ABC", "BAC", "BAC"), ("ABC",))


def test_attendance_without_a_vote_matters_only_for_the_quorum_and_the_base():
    ticked = Doubt((), None, is_counted=True, is_surely_present=False, may_vote=False)
    for in_favour, expected in ((3, True), (4, False)):
        votes = {"for": in_favour}
        outcome = outcome_from_choices(MOTION, votes, eligible=ELIGIBLE, took_part=in_favour + 1)
        assert depends_on(MOTION, outcome, votes, [ticked]) is expected


def _entry(id_: int, kind: EntryKind, minute: int, **changes: object) -> StaffEntry:
    """An entry by person 1 for organisation 5 at meeting 3."""
    at = NOON + timedelta(minutes=minute)
    return replace(StaffEntry(id_, 5, "Лад", kind, 1, "Ольга", at, meeting_id=3), **changes)


def test_one_confirmation_covers_the_earlier_entries_of_the_meeting():
    earlier, entry, later = (_entry(id_, EntryKind.VOTE, 0) for id_ in (2, 3, 4))
    elsewhere = _entry(1, EntryKind.VOTE, 0, meeting_id=9)
    assert covered_entries(entry, [elsewhere, earlier, entry, later]) == [earlier]


@pytest.mark.parametrize(("removed", "back", "may_vote"), [(-9, -5, False), (1, 2, True)])
def test_a_removal_during_the_ballot_counts_even_if_undone(
    removed: int, back: int, *, may_vote: bool
):
    ballot = replace(MOTION, opens_at=NOON, closed_at=NOON + timedelta(minutes=5))
    entries = [_entry(1, EntryKind.REMOVAL, removed), _entry(2, EntryKind.CHECK_IN, back)]
    too_late = _entry(3, EntryKind.REMOVAL, 9)
    bearing = attendance_entries_for(ballot, [*entries, too_late], present_at_opening={5})
    [doubt] = list_doubts([5, 6], {}, {5}, bearing)
    assert (doubt.may_vote, doubt.is_surely_present) == (may_vote, False)


def test_an_own_vote_or_a_confirmation_leaves_no_doubt():
    check_in = _entry(1, EntryKind.CHECK_IN, 0)
    assert list_doubts([5], {5: make_vote(1, "for")}, {5}, [check_in]) == []
    assert list_doubts([5], {}, {5}, [replace(check_in, state=EntryState.CONFIRMED)]) == []


@pytest.mark.parametrize("state", [EntryState.OPEN, EntryState.DISPUTED])
def test_a_deciding_entry_needs_confirmation_and_if_disputed_a_ruling(state: EntryState):
    votes = ("for", "for", "for", "against", "against")
    doubt = replace(_entered("for"), entries=(_entry(1, EntryKind.VOTE, 0, state=state),))
    result = Assessment(MOTION, _count(MOTION, votes), Counter(votes), [doubt])
    assert result.needs_confirmation
    assert result.needs_ruling == (state is EntryState.DISPUTED)
    assert not result.rests_on({2})


@pytest.mark.parametrize(("attendance", "needs_ruling"), [(4, True), (5, False)])
def test_every_paper_needs_an_undisputed_attendee(attendance: int, *, needs_ruling: bool):
    disputed = _entry(1, EntryKind.CHECK_IN, 0, state=EntryState.DISPUTED)
    doubts = list_doubts([5], {}, {5}, [disputed])
    outcome = _count(MOTION, ("for",) * 4)
    result = Assessment(MOTION, outcome, {}, doubts, teller_id=2, attendance=attendance)
    assert (result.needs_confirmation, result.needs_ruling) == (True, needs_ruling)
