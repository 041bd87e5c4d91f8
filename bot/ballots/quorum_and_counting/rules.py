"""Vote counting: quorum, required majority and verdict, in exact arithmetic."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import NamedTuple

from bot.ballots.opening.rules import Roll
from bot.ballots.overview.rules import CLOSING_GRACE, Ballot, BallotKind, Choice
from bot.ballots.quorum_and_counting.majorities import (
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
    votes_needed,
)
from bot.ballots.quorum_and_counting.schulze import (
    Pairwise,
    Ranking,
    count_preferences,
    schulze_order,
)
from bot.ballots.voting.rules import Vote, selected_keys

_RUN_OFF_OPTIONS = 2


class Verdict(StrEnum):
    """The result of a counted ballot."""

    ADOPTED = "adopted"
    NOT_ADOPTED = "not_adopted"
    NO_QUORUM = "no_quorum"
    RUN_OFF = "run_off"
    """No option won; a second round between the two leaders opens automatically."""
    TIE = "tie"
    """Options are tied for a seat or a place in the run-off; the vote has to be repeated."""
    ORDERED = "ordered"
    """The ballot has no seats and only puts its options in order."""
    VOID = "void"
    """The ballot was annulled, so its votes are neither counted nor published."""


@dataclass(frozen=True)
class Outcome:
    """A verdict and the figures behind it. All counts are of organisations."""

    eligible: int
    took_part: int
    quorum: int
    """How many had to take part."""
    tallies: Mapping[str, int]
    """Votes by key of `Ballot.choices`: marks, or in a ranked ballot first preferences."""
    whole: int
    """The number of which the threshold is a share."""
    needed: int
    """The smallest number of votes that adopts a decision."""
    votes: int
    """Votes for the motion or for the leading option."""
    verdict: Verdict
    explanation_key: str
    """Locale key of the message that explains the verdict."""
    winners: tuple[str, ...] = ()
    """The adopted choices, best first. In a tie for the last seat, those certain of one."""
    leaders: tuple[str, ...] = ()
    """Keys of the options that reach the run-off; in a tie, only the one certain to."""
    tied: tuple[str, ...] = ()
    """Keys of the tied options."""
    manual_votes: int = 0
    """How many of the votes were entered by staff."""
    order: Ranking = ()
    """All options by place, where a vote lists several options."""
    pairwise: Pairwise = field(default_factory=dict)
    """Only in a ranked ballot."""
    voted: int = 0
    """How many valid votes were cast, abstentions included."""
    invalid: int = 0
    """Invalid papers."""
    empty_seats: int = 0
    """Seats without a winner, where a vote lists several options."""

    @property
    def winner(self) -> str:
        """The first of `winners`; "" if there is none."""
        return self.winners[0] if self.winners else ""

    @property
    def has_quorum(self) -> bool:
        return self.took_part >= self.quorum

    @property
    def explanation_values(self) -> dict[str, int]:
        """The variables of the message `explanation_key`."""
        return {
            "eligible": self.eligible,
            "took_part": self.took_part,
            "quorum": self.quorum,
            "whole": self.whole,
            "needed": self.needed,
            "votes": self.votes,
            "empty_seats": self.empty_seats,
        }


def void_outcome(ballot: Ballot) -> Outcome:
    return Outcome(
        eligible=ballot.eligible,
        took_part=0,
        quorum=0,
        tallies={},
        whole=0,
        needed=0,
        votes=0,
        verdict=Verdict.VOID,
        explanation_key="decision-why-void",
    )


def quorum_needed(rule: QuorumRule, eligible: int) -> int:
    """Return the smallest number of the `eligible` organisations that must take part."""
    match rule:
        case QuorumRule.GTE_HALF:
            return (eligible + 1) // 2
        case QuorumRule.GT_HALF:
            return eligible // 2 + 1
        case QuorumRule.TWO_THIRDS:
            return (2 * eligible + 2) // 3
        case QuorumRule.NONE:
            return 0


class _Ruling(NamedTuple):
    verdict: Verdict
    reason: str
    winners: tuple[str, ...] = ()
    leaders: tuple[str, ...] = ()
    tied: tuple[str, ...] = ()


def _ruling_without_winner(ranked: Sequence[tuple[str, int]], threshold: Threshold) -> _Ruling:
    """Choose between rejection, a tie and a run-off when no option has enough votes.

    A run-off requires two options with at least one vote each.
    """
    with_votes = [(option, votes) for option, votes in ranked if votes]
    if not with_votes:
        return _Ruling(Verdict.NOT_ADOPTED, "nothing-chosen")
    if threshold is Threshold.PLURALITY:
        return _tie_ruling(with_votes, votes=with_votes[0][1])
    if len(ranked) == _RUN_OFF_OPTIONS:
        is_equal = ranked[0][1] == ranked[1][1]
        return _Ruling(Verdict.NOT_ADOPTED, "pair-equal" if is_equal else "pair")
    if len(with_votes) < _RUN_OFF_OPTIONS:
        return _Ruling(Verdict.NOT_ADOPTED, "lone-option")
    leaders = tuple(option for option, votes in with_votes if votes >= with_votes[1][1])
    if len(leaders) > _RUN_OFF_OPTIONS:
        return _tie_ruling(with_votes, votes=with_votes[1][1])
    return _Ruling(Verdict.RUN_OFF, "run-off", leaders=leaders)


def _tie_ruling(with_votes: Sequence[tuple[str, int]], *, votes: int) -> _Ruling:
    leaders = tuple(option for option, option_votes in with_votes if option_votes > votes)
    tied = tuple(option for option, option_votes in with_votes if option_votes == votes)
    reason = "second-place-tied" if leaders else "first-place-tied"
    return _Ruling(Verdict.TIE, reason, leaders=leaders, tied=tied)


def _choose_one(ballot: Ballot, ranked: Sequence[tuple[str, int]], needed: int) -> _Ruling:
    """Rule on a motion or a single choice; `ranked` has (choice, votes), the leader first."""
    (leader, votes), (_, rival_votes), *_ = ranked
    if votes >= needed:
        return _Ruling(Verdict.ADOPTED, f"adopted-{ballot.kind}", winners=(leader,))
    if ballot.kind is BallotKind.FOR_AGAINST:
        return _Ruling(Verdict.NOT_ADOPTED, "equal" if votes == rival_votes > 0 else "too-few")
    return _ruling_without_winner(ranked, ballot.terms.threshold)


def outcome_from_choices(
    ballot: Ballot, choices: Mapping[str, int], *, eligible: int, took_part: int
) -> Outcome:
    """Count a ballot of any kind.

    Args:
        choices: How many organisations made each valid choice.
        eligible: Organisations on the roll.
        took_part: Organisations that voted, or attended the meeting without voting.
    """
    is_ranked, terms = ballot.kind is BallotKind.RANKED, ballot.terms
    selections = [(selected_keys(ballot, choice), count) for choice, count in choices.items()]
    tallies = dict.fromkeys(ballot.choices, 0)
    for keys, count in selections:
        for key in keys[:1] if is_ranked else keys:
            tallies[key] += count
    ranked = [(key, votes) for key, votes in tallies.items() if key != Choice.ABSTAIN]
    if ballot.kind is not BallotKind.FOR_AGAINST:  # a motion is led by "for", whatever its votes
        ranked.sort(key=lambda pair: -pair[1])
    options = [option.key for option in ballot.options]
    base = took_part if terms.whole is ThresholdBase.PARTICIPATING else eligible
    pairwise: Pairwise = {}
    order: Ranking = ()
    if is_ranked:
        rankings: dict[Ranking, int] = {
            tuple((key,) for key in keys): count for keys, count in selections
        }
        pairwise = count_preferences(options, rankings)
        order, needed = schulze_order(options, pairwise), 1
        qualified = {key for keys, count in selections if count for key in keys}
        ruling = _fill_seats(ballot, order, qualified)
        losers = set(options) - set(ruling.winners)
        if ruling.reason == "adopted-ranked" and any(
            pairwise[a, b] <= pairwise[b, a] for a in ruling.winners for b in losers
        ):
            ruling = ruling._replace(reason="adopted-by-paths")
    elif ballot.has_selection:
        order, needed = _order_by_marks(options, tallies), votes_needed(terms.threshold, base)
        ruling = _fill_seats(ballot, order, {key for key in options if tallies[key] >= needed})
    else:
        needed = votes_needed(terms.threshold, base, rival=ranked[1][1])
        ruling = _choose_one(ballot, ranked, needed)
    quorum = quorum_needed(terms.quorum, eligible)
    if took_part < quorum:
        ruling = _Ruling(Verdict.NO_QUORUM, "no-quorum")
    return Outcome(
        eligible=eligible,
        took_part=took_part,
        quorum=quorum,
        tallies=tallies,
        whole=base,
        needed=needed,
        votes=ranked[0][1],
        verdict=ruling.verdict,
        explanation_key=f"decision-why-{ruling.reason}",
        winners=ruling.winners,
        leaders=ruling.leaders,
        tied=ruling.tied,
        order=order,
        pairwise=pairwise,
        voted=sum(choices.values()),
        empty_seats=ballot.seats - len(ruling.winners) if ballot.has_selection else 0,
    )


def _order_by_marks(options: Sequence[str], marks: Mapping[str, int]) -> Ranking:
    levels = sorted({marks[key] for key in options}, reverse=True)
    return tuple(tuple(key for key in options if marks[key] == level) for level in levels)


def _fill_seats(ballot: Ballot, order: Ranking, qualified: Collection[str]) -> _Ruling:
    """Seat the `qualified` options place by place. A tie for the last seat is never broken."""
    if not any(key in qualified for place in order for key in place):
        return _Ruling(Verdict.NOT_ADOPTED, "nobody-qualified")
    if not ballot.seats:
        return _Ruling(Verdict.ORDERED, "ordered")
    winners: tuple[str, ...] = ()
    for place in order:
        candidates = tuple(key for key in place if key in qualified)
        if len(winners) + len(candidates) > ballot.seats:
            return _Ruling(Verdict.TIE, "last-seat-tied", winners, tied=candidates)
        winners += candidates
        if len(winners) == ballot.seats:
            reason = "adopted-ranked" if ballot.kind is BallotKind.RANKED else "adopted-marks"
            return _Ruling(Verdict.ADOPTED, reason, winners)
    return _Ruling(Verdict.ADOPTED, "seats-left", winners)


def describe_adoption_rule(
    kind: BallotKind,
    terms: VotingTerms,
    *,
    eligible: int,
    options: int,
    at_meeting: bool,
    seats: int = 1,
) -> tuple[str, dict[str, str | int]]:
    """Return (locale key, variables) of the message that states the quorum and majority.

    Args:
        eligible: Size of the roll; before the opening, the size it would have now.
        options: Number of options in a single-choice ballot.
        at_meeting: Whether everyone present counts as taking part, even without voting.
    """
    participants = "present" if at_meeting else "voters"
    base_label = "eligible" if terms.whole is ThresholdBase.ELIGIBLE else participants
    may_have_run_off = options > _RUN_OFF_OPTIONS and terms.threshold is not Threshold.PLURALITY
    counted_as = BallotKind.MULTIPLE_CHOICE if kind is BallotKind.ELECTION else kind
    return f"decision-by-{counted_as}", {
        "threshold": terms.threshold.value,
        "of": "rivals" if terms.threshold is Threshold.PLURALITY else base_label,
        "needed": votes_needed(terms.threshold, eligible),
        "eligible": eligible,
        "otherwise": "run_off" if may_have_run_off else "nothing",
        "rule": terms.quorum.value,
        "quorum": quorum_needed(terms.quorum, eligible),
        "seats": seats,
    }


def effective_votes(ballot: Ballot, votes: Iterable[Vote]) -> dict[int, Vote]:
    """Return each organisation's last vote before the deadline, by organisation id.

    `votes` may be in any order. They are compared by id, in case the clock was set back.
    """
    end = ballot.closes_at and ballot.closes_at + CLOSING_GRACE
    in_time = (vote for vote in votes if end is None or vote.at < end)
    return {vote.organisation_id: vote for vote in sorted(in_time, key=lambda vote: vote.id)}


def outcome_from_votes(
    ballot: Ballot,
    roll: Roll,
    votes: Collection[Vote],
    *,
    present: Collection[int] = (),
    secret_choices: Iterable[str] = (),
) -> Outcome:
    """Count individual votes and return the ballot's outcome.

    An organisation on the roll takes part if it was present or voted, even if it left afterwards.
    Observers and others off the roll are ignored. The quorum is a share of the whole roll.

    Args:
        present: Ids of the organisations checked in at the meeting when the ballot closed.
        secret_choices: In a secret ballot, the choices, which `votes` do not hold.
    """
    final_votes = effective_votes(ballot, votes)
    participant_ids = final_votes.keys() | (roll.organisation_ids & frozenset(present))
    open_choices = (vote.choice for vote in final_votes.values())
    outcome = outcome_from_choices(
        ballot,
        Counter(secret_choices if ballot.is_secret else open_choices),
        eligible=len(roll.organisation_ids),
        took_part=len(participant_ids),
    )
    return replace(outcome, manual_votes=sum(vote.is_manual for vote in final_votes.values()))


@dataclass(frozen=True)
class PaperCount:
    """What a teller found in the ballot box."""

    issued: int
    """Papers handed out. Their recipients took part, even if they cast none."""
    invalid: int
    totals: Mapping[str, int]
    """Valid papers by choice. Marks are counted for each option separately."""


def outcome_from_paper(ballot: Ballot, count: PaperCount) -> Outcome:
    """Return the outcome of a ballot held on paper, by the same rules as for electronic votes."""
    outcome = outcome_from_choices(
        ballot, count.totals, eligible=ballot.eligible, took_part=count.issued
    )
    voted = min(outcome.voted, count.issued - count.invalid)
    return replace(outcome, voted=voted, invalid=count.invalid)
