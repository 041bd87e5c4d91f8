"""Counting: from votes to quorum, votes needed and verdict, in integers and fractions."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from fractions import Fraction
from math import ceil
from typing import NamedTuple

from bot.ballots.opening.rules import Roll
from bot.ballots.overview.rules import (
    CLOSING_SECOND,
    Ballot,
    Choice,
    Kind,
    QuorumRule,
    Terms,
    Threshold,
    Whole,
)
from bot.ballots.voting.rules import Vote

_SHARES = {
    Threshold.TWO_THIRDS: Fraction(2, 3),
    Threshold.THREE_QUARTERS: Fraction(3, 4),
    Threshold.UNANIMOUS: Fraction(1),
}


_PAIR = 2


_TAKING_PART = {True: "present", False: "voters"}


class Verdict(StrEnum):
    """What came of it; TIE needs a repeat vote between the tied, RUN_OFF opens by itself."""

    ADOPTED = "adopted"
    NOT_ADOPTED = "not_adopted"
    NO_QUORUM = "no_quorum"
    RUN_OFF = "run_off"
    TIE = "tie"


@dataclass(frozen=True)
class Outcome:
    """The result, with everything that must be said about it.

    `quorum` is how many had to take part; `whole` is what the threshold was a share of, and
    `needed` the smallest number of votes that decides; `votes` are those for the proposal or for
    the strongest option. `winner` is what was adopted; `leaders` stand in the run-off (under TIE
    only the one who is sure to); `tied` have equally many votes. `why` is the key of a sentence
    that `numbers` fill. `is_by_hands` says that hands were counted, and nobody's vote has a name;
    `entered` counts the votes that organisers entered.
    """

    eligible: int
    took_part: int
    quorum: int
    tallies: Mapping[str, int]
    whole: int
    needed: int
    votes: int
    verdict: Verdict
    why: str
    winner: str = ""
    leaders: tuple[str, ...] = ()
    tied: tuple[str, ...] = ()
    is_by_hands: bool = False
    entered: int = 0

    @property
    def has_quorum(self) -> bool:
        return self.took_part >= self.quorum

    @property
    def numbers(self) -> dict[str, int]:
        """What fills the sentence `why`."""
        names = ("eligible", "took_part", "quorum", "whole", "needed", "votes")
        return {name: getattr(self, name) for name in names}


def quorum_needed(rule: QuorumRule, eligible: int) -> int:
    """Return the smallest number of organisations that must take part."""
    match rule:
        case QuorumRule.GTE_HALF:
            return (eligible + 1) // 2
        case QuorumRule.GT_HALF:
            return eligible // 2 + 1
        case QuorumRule.NONE:
            return 0


def votes_needed(threshold: Threshold, whole: int, *, rival: int = 0) -> int:
    """Return the smallest number of votes that decides: never 0, even if nobody took part.

    `whole` counts organisations; `rival` the votes of the strongest rival, for PLURALITY alone.
    """
    match threshold:
        case Threshold.PLURALITY:
            return rival + 1
        case Threshold.MAJORITY:
            return whole // 2 + 1
        case _:
            return max(1, ceil(_SHARES[threshold] * whole))


def decided(
    kind: Kind, terms: Terms, tallies: Mapping[str, int], *, eligible: int, took_part: int
) -> Outcome:
    """Return the outcome of counted votes.

    `tallies` holds the number of votes for every choice, abstentions too; `took_part` also counts
    those who were at the meeting and did not vote.
    """
    ranked = _ranked(kind, tallies)
    quorum = quorum_needed(terms.quorum, eligible)
    whole = took_part if terms.whole is Whole.PARTICIPATING else eligible
    needed = votes_needed(terms.threshold, whole, rival=ranked[1][1])
    if took_part < quorum:
        ruling = _Ruling(Verdict.NO_QUORUM, "no-quorum")
    elif ranked[0][1] >= needed:
        ruling = _Ruling(Verdict.ADOPTED, f"adopted-{kind}", winner=ranked[0][0])
    elif kind is Kind.FOR_AGAINST:
        is_equal = ranked[0][1] == ranked[1][1] > 0
        ruling = _Ruling(Verdict.NOT_ADOPTED, "equal" if is_equal else "too-few")
    else:
        ruling = _undecided(ranked, terms.threshold)
    return Outcome(
        eligible=eligible,
        took_part=took_part,
        quorum=quorum,
        tallies=tallies,
        whole=whole,
        needed=needed,
        votes=ranked[0][1],
        verdict=ruling.verdict,
        why=f"decision-why-{ruling.why}",
        winner=ruling.winner,
        leaders=ruling.leaders,
        tied=ruling.tied,
    )


class _Ruling(NamedTuple):
    verdict: Verdict
    why: str
    winner: str = ""
    leaders: tuple[str, ...] = ()
    tied: tuple[str, ...] = ()


def _ranked(kind: Kind, tallies: Mapping[str, int]) -> list[tuple[str, int]]:
    """Return the choices that can win, the strongest first; a proposal is always first."""
    standing = [(choice, votes) for choice, votes in tallies.items() if choice != Choice.ABSTAIN]
    if kind is Kind.SINGLE_CHOICE:
        standing.sort(key=lambda one: -one[1])
    return standing


def _undecided(ranked: Sequence[tuple[str, int]], threshold: Threshold) -> _Ruling:
    """Tell what follows when no option has enough votes.

    A run-off needs two options that have votes at all.
    """
    chosen = [(option, votes) for option, votes in ranked if votes]
    if not chosen:
        return _Ruling(Verdict.NOT_ADOPTED, "nothing-chosen")
    if threshold is Threshold.PLURALITY:
        return _tied(chosen, votes=chosen[0][1])
    if len(ranked) == _PAIR:
        is_equal = ranked[0][1] == ranked[1][1]
        return _Ruling(Verdict.NOT_ADOPTED, "pair-equal" if is_equal else "pair")
    if len(chosen) < _PAIR:
        return _Ruling(Verdict.NOT_ADOPTED, "lone-option")
    leaders = tuple(option for option, votes in chosen if votes >= chosen[1][1])
    if len(leaders) > _PAIR:
        return _tied(chosen, votes=chosen[1][1])
    return _Ruling(Verdict.RUN_OFF, "run-off", leaders=leaders)


def _tied(chosen: Sequence[tuple[str, int]], *, votes: int) -> _Ruling:
    leaders = tuple(option for option, its_votes in chosen if its_votes > votes)
    tied = tuple(option for option, its_votes in chosen if its_votes == votes)
    why = "second-place-tied" if leaders else "first-place-tied"
    return _Ruling(Verdict.TIE, why, leaders=leaders, tied=tied)


def what_decides(
    kind: Kind, terms: Terms, *, eligible: int, options: int, at_meeting: bool
) -> tuple[str, dict[str, str | int]]:
    """Return the key of the sentence that says what will count as adopted, and what fills it.

    `eligible` counts the roll, before the opening those who would be on it now; `options` counts
    those of a single choice. `at_meeting` says that anyone who is present takes part, even without
    a vote.
    """
    of = Whole.ELIGIBLE.value if terms.whole is Whole.ELIGIBLE else _TAKING_PART[at_meeting]
    leads_on = options > _PAIR and terms.threshold is not Threshold.PLURALITY
    return f"decision-by-{kind}", {
        "threshold": terms.threshold.value,
        "of": "rivals" if terms.threshold is Threshold.PLURALITY else of,
        "needed": votes_needed(terms.threshold, eligible),
        "eligible": eligible,
        "otherwise": "run_off" if leads_on else "nothing",
        "rule": terms.quorum.value,
        "quorum": quorum_needed(terms.quorum, eligible),
    }


def counted(ballot: Ballot, votes: Iterable[Vote]) -> dict[int, Vote]:
    """Return the vote of each organisation that counts: its last one before the closing.

    Votes may come in any order: their numbers say which was committed last, even if the clock went
    back in between.
    """
    end = ballot.closes_at and ballot.closes_at + CLOSING_SECOND
    in_time = (vote for vote in votes if end is None or vote.at < end)
    return {vote.organisation_id: vote for vote in sorted(in_time, key=lambda vote: vote.id)}


def tally(ballot: Ballot, votes: Iterable[Vote]) -> dict[str, int]:
    """Return how many organisations made each choice, in the order of the choices."""
    made = Counter(vote.choice for vote in counted(ballot, votes).values())
    return {choice: made[choice] for choice in ballot.choices}


def outcome(
    ballot: Ballot, roll: Roll, votes: Collection[Vote], *, present: Collection[int] = ()
) -> Outcome:
    """Return what the organisations of the roll decided.

    `present` are the ids of the organisations that were registered at the meeting when the ballot
    closed, also those that came after its opening. Of the roll everybody took part who was present
    or voted, even if they left after their vote. Observers and others who are not on the roll do
    not count; the quorum is always a share of the whole roll.
    """
    standing = counted(ballot, votes)
    taking_part = standing.keys() | (roll.organisations & frozenset(present))
    came = decided(
        ballot.kind,
        ballot.terms,
        tally(ballot, votes),
        eligible=len(roll.organisations),
        took_part=len(taking_part),
    )
    return replace(came, entered=sum(vote.is_entered for vote in standing.values()))


def needed_for_quorum(eligible: int) -> int:
    """Return how many organisations make a quorum, as it is counted for the ballots there."""
    return max(1, quorum_needed(QuorumRule.GTE_HALF, eligible))
