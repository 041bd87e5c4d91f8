"""Counts a ballot, and decides whose vote is their own and what is final without a signature."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from bot.features.assembly.counting.choices import selected_keys
from bot.features.assembly.counting.majorities import quorum_needed, votes_needed
from bot.features.assembly.counting.schulze import count_preferences, schulze_order
from bot.features.assembly.models import (
    AGAINST,
    AGAINST_ALL,
    FOR,
    Ballot,
    BallotBox,
    BallotKind,
    Outcome,
    Ranking,
    RollEntry,
    Threshold,
    ThresholdBase,
    Verdict,
    Vote,
    VoteSource,
)
from bot.features.people.models import Listing

MIN_DECIDING_PEOPLE = 2
_RUN_OFF_OPTIONS = 2


class _Ruling(NamedTuple):
    verdict: Verdict
    winners: tuple[str, ...] = ()
    leaders: tuple[str, ...] = ()
    tied: tuple[str, ...] = ()


def count_box(ballot: Ballot, box: BallotBox) -> Outcome:
    """Count a ballot. An organisation takes part if it voted or was in the hall."""
    eligible = len(box.voters)
    if paper := ballot.paper_count:
        outcome = count_choices(ballot, paper.totals, eligible=eligible, took_part=paper.issued)
        voted = min(outcome.voted, paper.issued - paper.invalid)
        return replace(outcome, voted=voted, invalid=paper.invalid)
    open_choices = (vote.choice for vote in box.votes.values())
    choices = Counter(box.secret_choices.values() if ballot.is_secret else open_choices)
    took_part = sum(each.is_present or each.organisation_id in box.votes for each in box.voters)
    return count_choices(ballot, choices, eligible=eligible, took_part=took_part)


def count_choices(
    ballot: Ballot, choices: Mapping[str, int], *, eligible: int, took_part: int
) -> Outcome:
    """Count a ballot of any kind.

    A secret ballot in which fewer than a quorum voted fails, whoever was present, and its outcome
    has no numbers: they would show how the few voted.

    Args:
        choices: How many organisations made each valid choice.
        eligible: Organisations on the roll.
        took_part: Organisations that voted, or were in the hall without voting.
    """
    terms, voted = ballot.terms, sum(choices.values())
    quorum = quorum_needed(terms.quorum, eligible)
    turnout = Outcome(Verdict.NO_QUORUM, eligible, took_part, quorum, voted)
    if ballot.is_secret and (took_part if ballot.is_on_paper else voted) < quorum:
        return turnout

    is_ranking = ballot.kind is BallotKind.RANKING
    selections = [(selected_keys(ballot, choice), count) for choice, count in choices.items()]
    tallies, support = dict.fromkeys(ballot.keys, 0), Counter[str]()
    for keys, count in selections:
        support.update(dict.fromkeys(keys, count))
        for key in keys[:1] if is_ranking else keys:
            tallies[key] += count
    options = [FOR] if ballot.is_for_or_against else [option.key for option in ballot.options]
    base = took_part if terms.base is ThresholdBase.PARTICIPATING else eligible
    outcome = replace(
        turnout, tallies=tallies, base=base, leader_votes=max(tallies[key] for key in options)
    )

    if ballot.is_for_or_against:
        needed = votes_needed(terms.threshold, base, rival=tallies[AGAINST])
        ruling = _rule_on_motion(tallies, needed)
    elif not ballot.has_selection:
        ranked = sorted(((key, tallies[key]) for key in options), key=lambda pair: -pair[1])
        needed = votes_needed(terms.threshold, base, rival=max(ranked[1][1], support[AGAINST_ALL]))
        ruling = _choose_one(ranked, needed, terms.threshold, against_all=support[AGAINST_ALL])
    else:
        if is_ranking:
            rankings: dict[Ranking, int] = {
                tuple((key,) for key in keys): count for keys, count in selections
            }
            pairwise = count_preferences(options, rankings)
            outcome = replace(outcome, pairwise=pairwise, order=schulze_order(options, pairwise))
        else:
            outcome = replace(outcome, order=_order_by_marks(options, tallies))
        threshold = Threshold.PLURALITY if is_ranking else terms.threshold
        needed = votes_needed(threshold, base, rival=support[AGAINST_ALL])
        qualified = {key for key in options if support[key] >= needed}
        ruling = _fill_seats(ballot, outcome.order, qualified)
    outcome = replace(outcome, needed=needed)
    return outcome if took_part < quorum else replace(outcome, **ruling._asdict())


def _rule_on_motion(tallies: Mapping[str, int], needed: int) -> _Ruling:
    if tallies[FOR] >= needed:
        return _Ruling(Verdict.ADOPTED, winners=(FOR,))
    return _Ruling(Verdict.NOT_ADOPTED)


def _choose_one(
    ranked: Sequence[tuple[str, int]], needed: int, threshold: Threshold, *, against_all: int
) -> _Ruling:
    """Rule on a single choice; `ranked` has (option, votes), the leader first.

    A run-off requires two options with at least one vote each.
    """
    (leader, votes), (_rival, rival_votes), *others = ranked
    if votes >= needed:
        return _Ruling(Verdict.ADOPTED, winners=(leader,))
    if votes <= against_all:
        return _Ruling(Verdict.NOT_ADOPTED)
    if threshold is Threshold.PLURALITY:
        return _tie(ranked, votes)
    if not (others and rival_votes):
        return _Ruling(Verdict.NOT_ADOPTED)
    leaders = tuple(option for option, option_votes in ranked if option_votes >= rival_votes)
    if len(leaders) > _RUN_OFF_OPTIONS:
        return _tie(ranked, rival_votes)
    return _Ruling(Verdict.RUN_OFF, leaders=leaders)


def _tie(ranked: Sequence[tuple[str, int]], votes: int) -> _Ruling:
    leaders = tuple(option for option, option_votes in ranked if option_votes > votes)
    tied = tuple(option for option, option_votes in ranked if option_votes == votes)
    return _Ruling(Verdict.TIE, leaders=leaders, tied=tied)


def _order_by_marks(options: Sequence[str], marks: Mapping[str, int]) -> Ranking:
    levels = sorted({marks[key] for key in options}, reverse=True)
    return tuple(tuple(key for key in options if marks[key] == level) for level in levels)


def _fill_seats(ballot: Ballot, order: Ranking, qualified: Collection[str]) -> _Ruling:
    """Seat the `qualified` options place by place. A tie for the last seat is never broken."""
    if not qualified:
        return _Ruling(Verdict.NOT_ADOPTED)
    if not ballot.seats:
        return _Ruling(Verdict.ORDERED)
    winners: tuple[str, ...] = ()
    for place in order:
        candidates = tuple(key for key in place if key in qualified)
        if len(winners) + len(candidates) > ballot.seats:
            return _Ruling(Verdict.TIE, winners, tied=candidates)
        winners += candidates
        if len(winners) == ballot.seats:
            break
    return _Ruling(Verdict.ADOPTED, winners)


def next_round(ballot: Ballot, outcome: Outcome) -> Ballot:
    """Return the unsaved ballot that follows a run-off, a tie or vacant seats, or repeats one.

    It keeps only the options that are still in the running, and the seats still to fill.
    """
    running = {*outcome.leaders, *outcome.tied} or _list_runners_up(ballot, outcome)
    options = tuple(option for option in ballot.options if option.key in running) or ballot.options
    seats = min(ballot.seats - len(outcome.winners), len(options)) if running else ballot.seats
    most_marks = len(options) if ballot.kind is BallotKind.RANKING or not seats else seats
    return Ballot(
        question=ballot.correction or ballot.question,
        kind=ballot.kind,
        options=options,
        seats=seats,
        max_marks=min(ballot.max_marks, most_marks) if running else ballot.max_marks,
        procedure=ballot.procedure,
        terms=ballot.terms,
        is_procedural=ballot.is_procedural,
        left_out_ids=ballot.left_out_ids,
        left_out_reason=ballot.left_out_reason,
        previous_id=ballot.id,
        subject_kind=ballot.subject_kind,
        subject_id=ballot.subject_id,
        milestone_id=ballot.milestone_id,
    )


def _list_runners_up(ballot: Ballot, outcome: Outcome) -> set[str]:
    """Return the options that could still take a seat, if some seats were filled and some not."""
    if not 0 < len(outcome.winners) < ballot.seats or ballot.is_for_or_against:
        return set()
    return {option.key for option in ballot.options} - {*outcome.winners}


def may_have_next_round(ballot: Ballot, outcome: Outcome) -> bool:
    """Return whether its count left the question open. The next round need not await finality."""
    if not ballot.verdict or ballot.cancel_reason:
        return False
    is_decided = outcome.verdict in {Verdict.ADOPTED, Verdict.ORDERED}
    return not is_decided or bool(_list_runners_up(ballot, outcome))


def classify_press(
    listing: Listing, entry: RollEntry, votes: Iterable[Vote], *, is_organiser: bool, today: date
) -> VoteSource:
    """Return whether a vote that a representative presses is the organisation's own, or why not.

    It is if they were listed before the ballot opened, or by a colleague who was. An organiser has
    own votes for one organisation at most.
    """
    if {listing.person_id, listing.listed_by}.isdisjoint(entry.representative_ids):
        return VoteSource.LISTED_LATE
    if listing.power and listing.power.is_expired(today):
        return VoteSource.EXPIRED_POWER
    if is_organiser and any(
        vote.is_own
        and vote.person_id == listing.person_id
        and vote.organisation_id != entry.organisation_id
        for vote in votes
    ):
        return VoteSource.ORGANISER
    return VoteSource.OWN


def is_decided_by_own_votes(ballot: Ballot, box: BallotBox) -> bool:
    """Return whether the own votes of at least two people give the same verdict by themselves.

    Secret votes cannot be told apart, so all of them must be own.
    """
    own = {id_: vote for id_, vote in box.votes.items() if vote.is_own}
    if len({vote.person_id for vote in own.values()}) < MIN_DECIDING_PEOPLE:
        return False
    if ballot.is_secret:
        return len(own) == len(box.votes)
    return _effect(count_box(ballot, box)) == _effect(count_box(ballot, replace(box, votes=own)))


def _effect(outcome: Outcome) -> object:
    order = outcome.order if outcome.verdict is Verdict.ORDERED else ()
    return outcome.verdict, set(outcome.winners), set(outcome.leaders), set(outcome.tied), order


def has_every_own_vote(box: BallotBox) -> bool:
    """Return whether every voter has cast its own vote, so that staff may close it early."""
    return sum(vote.is_own for vote in box.votes.values()) == len(box.voters)
