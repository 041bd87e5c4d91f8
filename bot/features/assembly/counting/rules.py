"""Counts a ballot, and decides whose vote is their own and what is final without a signature."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from bot.features.assembly.counting.choices import count_allowed_marks, selected_keys
from bot.features.assembly.counting.majorities import quorum_needed, votes_needed
from bot.features.assembly.counting.models import RollCounts, VoteTotals
from bot.features.assembly.counting.schulze import count_preferences, schulze_order
from bot.features.assembly.models import (
    AGAINST,
    AGAINST_ALL,
    FOR,
    Ballot,
    BallotBox,
    BallotKind,
    LegalForce,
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
    """The fields of an `Outcome` that apply only if the ballot had a quorum."""

    verdict: Verdict
    winners: tuple[str, ...] = ()
    leaders: tuple[str, ...] = ()
    tied: tuple[str, ...] = ()


def count_box(ballot: Ballot, box: BallotBox) -> Outcome:
    """Count a ballot. An organisation takes part if it voted or was in the hall."""
    if ballot.is_secret:
        choices = Counter(box.secret_choices.values())
    else:
        choices = Counter(vote.choice for vote in box.votes.values())
    took_part = sum(entry.is_present or entry.organisation_id in box.votes for entry in box.voters)
    return count_totals(ballot, VoteTotals(choices, len(box.voters), took_part))


def count_totals(ballot: Ballot, totals: VoteTotals) -> Outcome:
    """Count a ballot from the sums of its box or, if only totals were entered, from those."""
    eligible = totals.eligible
    paper = ballot.paper_count
    if paper:
        took_part = paper.issued if ballot.is_on_paper else totals.took_part
        outcome = count_choices(ballot, paper.totals, eligible=eligible, took_part=took_part)
        voted = min(outcome.voted, paper.issued - paper.invalid)
        return replace(outcome, voted=voted, invalid=paper.invalid)
    return count_choices(ballot, totals.choices, eligible=eligible, took_part=totals.took_part)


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
    terms = ballot.terms
    voted = sum(choices.values())
    quorum = quorum_needed(terms.quorum, eligible)
    outcome = Outcome(Verdict.NO_QUORUM, eligible, took_part, quorum, voted)
    secret_turnout = took_part if ballot.is_on_paper else voted
    if ballot.is_secret and secret_turnout < quorum:
        return outcome

    tallies, mentions = _add_up(ballot, choices)
    options = _list_option_keys(ballot)
    base = took_part if terms.base is ThresholdBase.PARTICIPATING else eligible
    leader_votes = max(tallies[key] for key in options)
    outcome = replace(outcome, tallies=tallies, base=base, leader_votes=leader_votes)
    against_all = mentions[AGAINST_ALL]

    if ballot.is_for_or_against:
        needed = votes_needed(terms.threshold, base, rival=tallies[AGAINST])
        ruling = _rule_on_motion(tallies, needed)
    elif ballot.has_selection:
        if ballot.kind is BallotKind.RANKING:
            pairwise = count_preferences(options, _to_rankings(ballot, choices))
            outcome = replace(outcome, pairwise=pairwise, order=schulze_order(options, pairwise))
            threshold = Threshold.PLURALITY
        else:
            outcome = replace(outcome, order=_order_by_marks(options, tallies))
            threshold = terms.threshold
        needed = votes_needed(threshold, base, rival=against_all)
        qualified = {key for key in options if mentions[key] >= needed}
        ruling = _fill_seats(ballot, outcome.order, qualified)
    else:
        ranked = Counter({key: tallies[key] for key in options}).most_common()
        _runner_up, runner_up_votes = ranked[1]
        needed = votes_needed(terms.threshold, base, rival=max(runner_up_votes, against_all))
        ruling = _choose_one(ranked, needed, terms.threshold, against_all=against_all)

    outcome = replace(outcome, needed=needed)
    if took_part < quorum:
        return outcome
    return replace(outcome, **ruling._asdict())


def _add_up(ballot: Ballot, choices: Mapping[str, int]) -> tuple[dict[str, int], Counter[str]]:
    """Return the tally of each of `Ballot.keys`, and the number of votes that mention it.

    The two differ only in a ranking, whose tallies count first preferences.
    """
    tallies = dict.fromkeys(ballot.keys, 0)
    mentions = Counter[str]()
    for choice, count in choices.items():
        keys = selected_keys(ballot, choice)
        for key in set(keys):
            mentions[key] += count
        tallied_keys = keys[:1] if ballot.kind is BallotKind.RANKING else keys
        for key in tallied_keys:
            tallies[key] += count
    return tallies, mentions


def _list_option_keys(ballot: Ballot) -> list[str]:
    """Return the keys that can win."""
    if ballot.is_for_or_against:
        return [FOR]
    return ballot.option_keys


def _to_rankings(ballot: Ballot, choices: Mapping[str, int]) -> dict[Ranking, int]:
    """Return how many voters cast each ranking. A voter cannot rank two options equally."""
    rankings: dict[Ranking, int] = {}
    for choice, count in choices.items():
        ranking = tuple((key,) for key in selected_keys(ballot, choice))
        rankings[ranking] = count
    return rankings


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
    """Return a tie between the options with this many `votes`. Those with more are the leaders."""
    leaders = tuple(option for option, option_votes in ranked if option_votes > votes)
    tied = tuple(option for option, option_votes in ranked if option_votes == votes)
    return _Ruling(Verdict.TIE, leaders=leaders, tied=tied)


def _order_by_marks(options: Sequence[str], marks: Mapping[str, int]) -> Ranking:
    """Order the options by their marks. Those with equally many share a place."""
    places = []
    for mark_count in sorted({marks[key] for key in options}, reverse=True):
        places.append(tuple(key for key in options if marks[key] == mark_count))
    return tuple(places)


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
    options = ballot.options
    seats = ballot.seats
    max_marks = ballot.max_marks
    remaining_keys = {*outcome.leaders, *outcome.tied} or _list_runners_up(ballot, outcome)
    if remaining_keys:
        options = tuple(option for option in options if option.key in remaining_keys)
        seats = min(seats - len(outcome.winners), len(options))
        max_marks = min(max_marks, count_allowed_marks(ballot.kind, seats, len(options)))
    return Ballot(
        question=ballot.words_to_reuse,
        kind=ballot.kind,
        options=options,
        elects_people=ballot.elects_people,
        resolution=ballot.resolution,
        seats=seats,
        max_marks=max_marks,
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
    return set(ballot.option_keys) - {*outcome.winners}


def may_have_next_round(ballot: Ballot, outcome: Outcome) -> bool:
    """Return whether its count left the question open. The next round need not await finality."""
    if not ballot.verdict or ballot.cancel_reason:
        return False
    is_decided = outcome.verdict in {Verdict.ADOPTED, Verdict.ORDERED}
    return not is_decided or bool(_list_runners_up(ballot, outcome))


def list_evenly_split(ballot: Ballot, outcome: Outcome) -> tuple[str, ...]:
    """Return the choices that share the lead in a ballot that was not adopted, as at 4:4.

    The verdict is then NOT_ADOPTED and not TIE, because none of them has the majority.
    """
    votes = outcome.leader_votes
    if outcome.verdict is not Verdict.NOT_ADOPTED or not votes:
        return ()
    if ballot.is_for_or_against:
        return (FOR, AGAINST) if outcome.tallies[AGAINST] == votes else ()
    if ballot.kind is BallotKind.RANKING or votes <= outcome.tallies.get(AGAINST_ALL, 0):
        return ()
    leaders = tuple(key for key in _list_option_keys(ballot) if outcome.tallies[key] == votes)
    if len(leaders) > max(ballot.seats, 1):
        return leaders
    return ()


def needs_next_round(ballot: Ballot, outcome: Outcome) -> bool:
    """Return whether a choice ended in a run-off or with equal votes, so that voting goes on."""
    if ballot.is_for_or_against or not may_have_next_round(ballot, outcome):
        return False
    is_split = bool(list_evenly_split(ballot, outcome))
    return is_split or outcome.verdict in {Verdict.RUN_OFF, Verdict.TIE}


def is_unsettled(ballot: Ballot, outcome: Outcome) -> bool:
    """Return whether a next round is worth offering: it may have one, and was not voted down."""
    if not may_have_next_round(ballot, outcome):
        return False
    if ballot.is_for_or_against and outcome.verdict is Verdict.NOT_ADOPTED:
        return bool(list_evenly_split(ballot, outcome))
    return True


def classify_press(
    listing: Listing,
    entry: RollEntry,
    votes: Iterable[Vote],
    *,
    is_organiser: bool,
    is_listed_by_staff: bool,
    today: date,
) -> VoteSource:
    """Return whether a vote that a representative presses is the organisation's own, or why not.

    It is if they were listed before the ballot opened, or by a colleague who was. An organiser has
    own votes for one organisation at most.

    Args:
        is_listed_by_staff: An organiser lists people as staff, even where she is their colleague.
            Otherwise she could list a second account of hers after the notice has gone out.
    """
    is_listed_by_colleague = (
        listing.listed_by in entry.representative_ids and not is_listed_by_staff
    )
    if not (listing.person_id in entry.representative_ids or is_listed_by_colleague):
        return VoteSource.LISTED_LATE
    if listing.power and listing.power.is_expired(today):
        return VoteSource.EXPIRED_POWER
    if is_organiser:
        for vote in votes:
            is_for_another = vote.organisation_id != entry.organisation_id
            if vote.is_own and vote.person_id == listing.person_id and is_for_another:
                return VoteSource.ORGANISER
    return VoteSource.OWN


def is_final_at_once(ballot: Ballot, box: BallotBox) -> bool:
    """Return whether the result of a remote ballot needs no signature.

    A body that acts under a charter always needs one: people must answer for its minutes.
    """
    if ballot.terms.legal_force is LegalForce.STATUTORY:
        return False
    return is_decided_by_own_votes(ballot, box)


def may_replace(vote: Vote, person_id: int, source: VoteSource, *, is_organiser: bool) -> bool:
    """Return whether a person may see an organisation's open vote, and put another in its place.

    A pressed vote, own or not, gives way only to whoever pressed it, and to the own vote of a
    colleague who is not an organiser.

    Args:
        source: How the person's vote would count.
        is_organiser: Whether they are one, or were one at any moment since the opening.
    """
    if not vote.source.is_pressed:
        return True
    if not source.is_pressed:
        return False
    if vote.person_id == person_id:
        return True
    return source is VoteSource.OWN and not is_organiser


def is_decided_by_own_votes(ballot: Ballot, box: BallotBox) -> bool:
    """Return whether the own votes of at least two people give the same verdict by themselves.

    The pressed votes must give it by themselves too. Otherwise an organiser could discount her
    opponents by ending their powers of attorney, and then outvote them with votes that she enters.
    Secret votes cannot be told apart, so all of them must be own.
    """
    own_votes = {
        organisation_id: vote for organisation_id, vote in box.votes.items() if vote.is_own
    }
    if len({vote.person_id for vote in own_votes.values()}) < MIN_DECIDING_PEOPLE:
        return False
    if ballot.is_secret:
        return len(own_votes) == len(box.votes)
    with_all_votes = effect_of(count_box(ballot, box))
    with_pressed_votes = effect_of(count_box(ballot, replace(box, votes=box.pressed_votes)))
    with_own_votes = effect_of(count_box(ballot, replace(box, votes=own_votes)))
    return with_all_votes == with_pressed_votes == with_own_votes


def effect_of(outcome: Outcome) -> object:
    """Return what an outcome decides, without its numbers, so that two can be compared."""
    order = outcome.order if outcome.verdict is Verdict.ORDERED else ()
    return outcome.verdict, set(outcome.winners), set(outcome.leaders), set(outcome.tied), order


def has_every_own_vote(counts: RollCounts) -> bool:
    """Return whether every voter has cast its own vote, so that staff may close it early."""
    return counts.own == counts.eligible
