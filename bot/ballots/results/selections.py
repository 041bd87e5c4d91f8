"""The results of ballots with marks or rankings: totals by place and the pairwise table."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import combinations

from bot.ballots import callbacks
from bot.ballots.overview.rules import Ballot, BallotKind, Choice
from bot.ballots.quorum_and_counting.rules import Outcome
from bot.ballots.voting.views import choice_text, join_texts
from bot.ui.screen import Button, Heading, Row, Screen, Table, Text, screen

RANKING_CAST = "ranked"
"""Stands for every vote except an abstention in the totals of a ranked ballot."""


def published_tallies(ballot: Ballot, outcome: Outcome) -> Mapping[str, int]:
    """Return the votes by choice, with marks by place. First preferences would mislead."""
    if not (ballot.has_selection and outcome.order):  # a void ballot has no order
        return outcome.tallies
    abstained = {Choice.ABSTAIN.value: outcome.tallies[Choice.ABSTAIN]}
    if ballot.kind is BallotKind.RANKED:
        return {RANKING_CAST: outcome.voted - abstained[Choice.ABSTAIN], **abstained}
    return {key: outcome.tallies[key] for place in outcome.order for key in place} | abstained


def count_options_below(outcome: Outcome) -> dict[str, int]:
    """Return how many options are placed below each one, in the order of the result."""
    order = outcome.order
    return {key: sum(map(len, order[i + 1 :])) for i, place in enumerate(order) for key in place}


def has_ranking(outcome: Outcome) -> bool:
    """Return whether a ranked ballot gave an order: it had a quorum, and not all abstained."""
    return outcome.has_quorum and any(outcome.pairwise.values())


def rankings_cast_text(outcome: Outcome) -> Text:
    abstained = outcome.tallies[Choice.ABSTAIN]
    return Text.of("minutes-rankings", ranked=outcome.voted - abstained, abstained=abstained)


def place_lines(ballot: Ballot, outcome: Outcome) -> tuple[Text, ...]:
    """Return a numbered line per option of a ranking. Tied options share their number."""
    lines: list[Text] = []
    for place in outcome.order:
        number = len(lines) + 1
        lines += (
            Text.of("ballot-ranked-option", place=number, option=choice_text(ballot, key))
            for key in place
        )
    return tuple(lines)


def order_text(ballot: Ballot, outcome: Outcome) -> Text:
    return Text.of("result-order", options=join_texts(place_lines(ballot, outcome)))


def options_text(ballot: Ballot, keys: tuple[str, ...]) -> Text:
    return join_texts([choice_text(ballot, key) for key in keys])


def winners_text(ballot: Ballot, outcome: Outcome) -> Text:
    winners = options_text(ballot, outcome.winners)
    if ballot.is_provisional:
        return Text.of("result-leading", options=winners)
    if ballot.kind is BallotKind.ELECTION:
        return Text.of("result-elected", options=winners)
    return Text.of("result-winners" if outcome.winners[1:] else "result-winner", option=winners)


def tie_text(ballot: Ballot, outcome: Outcome) -> Text:
    """Name the tied options and what they are tied for."""
    options = options_text(ballot, outcome.tied)
    if ballot.seats > 1:
        return Text.of("result-tied", seats=outcome.empty_seats, options=options)
    return Text.of(
        "result-tied-second" if outcome.leaders else "result-tied-first", options=options
    )


def pairwise_screen(ballot: Ballot, outcome: Outcome) -> Screen:
    """Show a row for every two options, which unlike a matrix fits a phone."""

    def to_row(pair: tuple[str, str]) -> Row:
        a, b = pair
        score = f"{outcome.pairwise[a, b]} : {outcome.pairwise[b, a]}"
        option, rival = choice_text(ballot, a), choice_text(ballot, b)
        return Row(Text.of("result-pair", option=option, rival=rival, score=score))

    pairs = list(combinations((key for place in outcome.order for key in place), 2))
    return screen(
        Heading(Text("result-pairwise")),
        Text("result-pairwise-hint"),
        Table(pairs, to_row),
        buttons=[Button(Text("ballot-result"), callbacks.ShowBallot(ballot.id)).as_back()],
        source=callbacks.ShowPairwise(ballot.id),
    )
