"""The chart of a ballot's result."""

from __future__ import annotations

from bot.ballots.overview.rules import Ballot, BallotKind
from bot.ballots.quorum_and_counting.majorities import Threshold
from bot.ballots.quorum_and_counting.rules import Outcome
from bot.ballots.results.selections import count_options_below, published_tallies
from bot.ballots.voting.views import ballot_text, choice_text, verdict_text
from bot.chart import Bar, Chart, Line, Tone
from bot.ui.screen import Text, Value


def result_chart(ballot: Ballot, outcome: Outcome) -> Chart[Value]:
    """Compare the votes with the majority needed or, without a quorum, the turnout with that.

    A ranking shows how many rivals are below each option, and has no majority, like a contest.
    """
    bars: list[Bar[Value]] = []
    if outcome.has_quorum:
        needed, label_key = outcome.needed, "result-chart-needed"
        is_ranked = ballot.kind is BallotKind.RANKED
        counts = count_options_below(outcome) if is_ranked else published_tallies(ballot, outcome)
        for choice, count in counts.items():
            tone: Tone = "accent" if choice in {*outcome.winners, *outcome.leaders} else "muted"
            ahead = Text.of("result-chart-ahead", count=count, rivals=len(counts) - 1)
            bars.append(
                Bar(choice_text(ballot, choice), 0, count, ahead if is_ranked else count, tone)
            )
    else:
        needed, label_key = outcome.quorum, "result-chart-quorum"
        bars.append(
            Bar(Text("result-chart-turnout"), 0, outcome.took_part, outcome.took_part, "bad")
        )
        bars.append(Bar(Text("result-chart-roll"), 0, outcome.eligible, outcome.eligible, "muted"))
    title = ballot_text("result-chart", ballot, verdict=verdict_text(ballot, outcome.verdict))
    explanation = Text(outcome.explanation_key, outcome.explanation_values)
    alt_text = Text.of("result-chart-alt", explanation=explanation)
    is_contest = ballot.has_selection and ballot.terms.threshold is Threshold.PLURALITY
    marker: Line[Value] = Line(needed, Text.of(label_key, count=needed))
    return Chart(
        title, alt_text, tuple(bars), None if is_contest and outcome.has_quorum else marker
    )
