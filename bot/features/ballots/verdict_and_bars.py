"""The result of a counted ballot: its verdict, bars and numbers, wherever they are shown."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import chain

from bot.features.assembly.ballot_words import show_wording
from bot.features.assembly.counting.ballot_file import check_code
from bot.features.assembly.counting.choices import winning_options
from bot.features.assembly.counting.rules import list_evenly_split
from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST,
    AGAINST_ALL,
    BUILT_IN_CHOICES,
    FOR,
    Ballot,
    BallotKind,
    Outcome,
    Threshold,
    Verdict,
)
from bot.features.assembly.views import altered_callout, join_texts, sentences
from bot.features.ballots import question_heading, status_and_terms
from bot.features.decisions.wording import voted_resolution
from bot.framework.screen import (
    Block,
    Callout,
    ChatOnly,
    Figure,
    Figures,
    Heading,
    Mark,
    StatusTone,
    Text,
    by_channel,
    joined,
    lines,
)

MAX_RESULT_OPTIONS = 7
"""How many options get a bar in a result, so that it fits a phone. The details list all."""

_TALLY_LABELS = {
    FOR: Text("result-choice-for"),
    AGAINST: Text("result-choice-against"),
    ABSTAIN: Text("result-choice-abstain"),
    AGAINST_ALL: Text("result-choice-against_all"),
}


def result_blocks(ballot: Ballot, outcome: Outcome) -> list[Block]:
    """Return the verdict, bars and numbers, for a message or a hall's screen with the question."""
    blocks: list[Block] = [verdict_callout(ballot, outcome), *bar_blocks(ballot, outcome)]
    numbers = [_describe_turnout(ballot, outcome), *list_turnout_notes(ballot, outcome)]
    blocks.append(lines(*numbers, _describe_check_code(ballot)))
    return blocks


def _describe_check_code(ballot: Ballot) -> Text | None:
    if not ballot.file_sha256:
        return None
    return Text.of("result-check-code", code=check_code(ballot.file_sha256))


def count_towards_quorum(outcome: Outcome) -> int:
    """Return the number to show beside the quorum. A secret ballot fails by its votes alone."""
    return outcome.voted if outcome.is_withheld else outcome.took_part


def count_silent(ballot: Ballot, outcome: Outcome) -> int:
    """Return how many of those shown beside the quorum were in the hall without voting.

    It is 0 where totals cannot tell: on paper, and if a voter could raise a hand several times.
    """
    if ballot.is_on_paper or (ballot.has_hand_totals and ballot.has_several_marks):
        return 0
    return count_towards_quorum(outcome) - outcome.voted


def _describe_turnout(ballot: Ballot, outcome: Outcome) -> Text:
    count = count_towards_quorum(outcome)
    key = "result-voted" if count == outcome.voted else "result-turnout"
    if count_silent(ballot, outcome):
        key = "result-attended"
    return Text.of(key, took_part=count, eligible=outcome.eligible, quorum=outcome.quorum)


def count_unfilled(ballot: Ballot, outcome: Outcome) -> int:
    """Return the seats left empty by a ballot that has filled some."""
    if ballot.has_selection and outcome.winners:
        return ballot.seats - len(outcome.winners)
    return 0


def chat_verdict(ballot: Ballot, outcome: Outcome, winner: Text | None = None) -> Text:
    """Return a result's one line of status, with the option that has won if that is given."""
    if ballot.cancel_reason:
        return Text("ballot-state-cancelled")
    if ballot.mismatches:
        return Text("ballot-altered-title")
    verdict = _word_verdict(ballot, outcome)
    if winner:
        verdict = Text.of("result-tally", choice=verdict, votes=winner)
    return status_and_terms.mark_if_unsigned(ballot, verdict)


def _word_verdict(ballot: Ballot, outcome: Outcome) -> Text:
    if unfilled := count_unfilled(ballot, outcome):
        elected = len(outcome.winners)
        news = Text.of("result-partly-elected", count=elected, of=ballot.seats, unfilled=unfilled)
        if status_and_terms.is_advisory(ballot):
            return Text.of("result-as-recommendation", verdict=news)
        return news
    verdict = status_and_terms.verdict_text(ballot, outcome.verdict)
    if ballot.is_procedural:
        return verdict
    return Text.of("result-news", verdict=outcome.verdict.value, label=verdict)


def chat_numbers(ballot: Ballot, outcome: Outcome) -> Block:
    """Return what a chat shows under the verdict and the resolution."""
    blocks: list[Block | None] = [*bar_blocks(ballot, outcome)]
    is_unvoted = [not outcome.tallies[key] for key in list_ordered_keys(ballot, outcome)]
    if (
        any(is_unvoted[:MAX_RESULT_OPTIONS])
        and outcome.voted
        and ballot.kind is not BallotKind.RANKING
    ):
        blocks[1:] = [Text("result-others-unvoted")]
    explanations = _explain_verdict(ballot, outcome)
    if outcome.verdict is not Verdict.NO_QUORUM and not outcome.is_withheld:
        del explanations[0]  # the bars have those votes
        if has_threshold(ballot):
            explanations.insert(0, Text.of("result-needed", needed=outcome.needed))
    numbers = lines(
        _describe_turnout(ballot, outcome), *list_turnout_notes(ballot, outcome), *explanations
    )
    cancelled = Text("result-cancelled") if ballot.cancel_reason else None
    return ChatOnly(*blocks, numbers, lines(cancelled, _describe_check_code(ballot)))


def election_aloud(ballot: Ballot, outcome: Outcome, silent_names: Sequence[str]) -> list[Block]:
    """Return an election that filled seats as a chair reads it out, with no candidate left out."""
    blocks: list[Block] = [Heading(Text("result-elected")), bars(ballot, outcome, outcome.winners)]
    others = [key for key in list_ordered_keys(ballot, outcome) if key not in outcome.winners]
    others_votes = [outcome.tallies[key] for key in others]
    if any(others_votes):
        caption = Text("result-not-elected")
        if has_threshold(ballot) and max(others_votes) < outcome.needed:
            caption = Text.of("result-short-of", needed=outcome.needed)
        blocks += [Heading(caption), bars(ballot, outcome, others)]
    if unvoted := [tally_label(ballot, key) for key in others if not outcome.tallies[key]]:
        blocks.append(Text.of("result-unvoted", names=joined(*unvoted)))
    blocks.append(bars(ballot, outcome, ballot.built_in_choices))

    notes = list_turnout_notes(ballot, outcome)
    if silent_names and not ballot.paper_count:
        notes = [Text.of("result-silent-names", names="; ".join(silent_names))]
    _votes, *ties = _explain_verdict(ballot, outcome)
    turnout = _describe_turnout(ballot, outcome)
    return [*blocks, ChatOnly(lines(*ties, turnout, *notes))]


def worded_result(ballot: Ballot, outcome: Outcome) -> tuple[Callout, list[Block]]:
    """Return the verdict and the rest of `result_blocks`, for a page with another title.

    The verdict quotes the question, unless it has a resolution to quote.
    """
    verdict = verdict_callout(ballot, outcome)
    if verdict.quote is None:
        wording = show_wording(ballot)
        verdict = replace(verdict, quote=wording)
    return verdict, result_blocks(ballot, outcome)[1:]


def verdict_callout(ballot: Ballot, outcome: Outcome) -> Callout:
    """Return the verdict, the resolution, and a sentence on the votes."""
    if ballot.mismatches:
        return altered_callout()
    if ballot.cancel_reason:
        long_motion = None if ballot.options else _find_quotation(ballot, outcome)
        title = Text("ballot-state-cancelled")
        return Callout("neutral", title, long_motion, Text("result-cancelled"))
    explanation = _explain_verdict(ballot, outcome)
    if unfilled := count_unfilled(ballot, outcome):
        explanation.append(Text.of("result-empty-seats", count=unfilled))
    if outcome.verdict is Verdict.NO_QUORUM:
        explanation.append(Text("result-undecided"))
    verdict = status_and_terms.verdict_text(ballot, outcome.verdict)
    return Callout(
        _choose_tone(ballot, outcome),
        status_and_terms.mark_if_unsigned(ballot, verdict),
        quote=_find_quotation(ballot, outcome),
        text=sentences(*explanation),
    )


def _choose_tone(ballot: Ballot, outcome: Outcome) -> StatusTone:
    if outcome.verdict is Verdict.NO_QUORUM:
        return "neutral"
    if outcome.verdict is Verdict.NOT_ADOPTED:
        return "bad"
    is_settled = outcome.verdict in {Verdict.ADOPTED, Verdict.ORDERED}
    if is_settled and (ballot.final_at or ballot.is_procedural):
        return "good"
    return "warning"


def _find_quotation(ballot: Ballot, outcome: Outcome) -> Text | None:
    """Return what was resolved or rejected. A motion's words are not repeated under its title."""
    winners = winning_options(ballot, outcome)
    if winners:
        return voted_resolution(ballot, winners)
    if len(ballot.options) == 1:
        return voted_resolution(ballot, ballot.options)
    if not ballot.options and not question_heading.fits_title(ballot):
        return voted_resolution(ballot, [])
    return None


def _explain_verdict(ballot: Ballot, outcome: Outcome) -> list[Text | None]:
    """Say how many voted for the motion or the winner, or which options lead or are tied."""
    if outcome.is_withheld:
        return [Text("result-withheld")]
    if outcome.verdict is Verdict.NO_QUORUM:
        return [Text.of("result-quorum-missed", count=outcome.quorum - outcome.took_part)]

    sentences = [_describe_votes(ballot, outcome)]
    if outcome.leaders:
        leaders = _join_titles(ballot, outcome.leaders)
        sentences.append(Text.of("result-leaders", options=leaders, count=len(outcome.leaders)))
    if outcome.tied:
        sentences.append(Text.of("result-tied", options=_join_titles(ballot, outcome.tied)))
    if split_keys := list_evenly_split(ballot, outcome):
        sentences.append(Text.of("result-evenly-split", options=_join_titles(ballot, split_keys)))
    return sentences


def _describe_votes(ballot: Ballot, outcome: Outcome) -> Text | None:
    numbers = {"votes": outcome.leader_votes, "base": outcome.base, "needed": outcome.needed}
    if ballot.is_for_or_against and outcome.winners:
        return Text.of("result-motion-adopted", **numbers)
    if ballot.is_for_or_against:
        return Text.of("result-motion-rejected", **numbers)
    if outcome.winners and not ballot.has_selection:
        return Text.of("result-winner", option=_join_titles(ballot, outcome.winners), **numbers)
    if has_threshold(ballot):
        return Text.of("result-needed", needed=outcome.needed)
    return None


def _join_titles(ballot: Ballot, keys: Sequence[str]) -> Text:
    *others, last = [status_and_terms.key_text(ballot, key) for key in keys]
    if not others:
        return last
    return Text.of("result-and", others=join_texts(others), last=last)


def has_threshold(ballot: Ballot) -> bool:
    """Return whether an option needs a number of votes, and not only more than the others."""
    if ballot.is_ranked:
        return False
    return bool(ballot.seats) and ballot.terms.threshold is not Threshold.PLURALITY


def list_ordered_keys(ballot: Ballot, outcome: Outcome) -> list[str]:
    """Return the options from the best to the worst; none for a motion or a withheld outcome."""
    if ballot.is_for_or_against or outcome.is_withheld:
        return []
    if outcome.order:
        return list(chain.from_iterable(outcome.order))
    keys = ballot.option_keys
    return sorted(keys, key=lambda key: -outcome.tallies[key])


def bar_blocks(ballot: Ballot, outcome: Outcome) -> list[Block]:
    """Return the bars of the leading options and the built-in choices; none if it is withheld."""
    if outcome.is_withheld:
        return []
    options = list_ordered_keys(ballot, outcome)
    built_in = [key for key in ballot.built_in_choices if outcome.tallies[key] or not options]
    hidden_count = len(options) - MAX_RESULT_OPTIONS
    if hidden_count <= 1:  # one more bar takes no more room than saying that it is left out
        return [bars(ballot, outcome, [*options, *built_in])]
    return [
        bars(ballot, outcome, [*options[:MAX_RESULT_OPTIONS], *built_in]),
        Text.of("result-more-options", count=hidden_count),
    ]


def bars(ballot: Ballot, outcome: Outcome, keys: Sequence[str]) -> Figures:
    """Return a bar for each of these keys. The first has the mark of the majority needed."""
    figures = []
    for key in keys:
        if _has_place(ballot, key):
            figures.append(_place_bar(ballot, outcome, key))
        else:
            figures.append(_votes_bar(ballot, outcome, key, is_first=key == keys[0]))
    return Figures(figures, as_bars=True)


def _has_place(ballot: Ballot, key: str) -> bool:
    """Return whether a key is shown by its place: in a ranking, first preferences would mislead."""
    return ballot.kind is BallotKind.RANKING and key not in BUILT_IN_CHOICES


def _votes_bar(ballot: Ballot, outcome: Outcome, key: str, *, is_first: bool) -> Figure:
    votes = outcome.tallies[key]
    total = max(outcome.base, 1)
    mark = None
    if is_first and has_threshold(ballot) and outcome.verdict is not Verdict.NO_QUORUM:
        mark = Mark(outcome.needed, Text.of("result-mark-needed", needed=outcome.needed))
    share = None
    if not ballot.has_selection:  # where a vote has several marks, shares would exceed the whole
        share = by_channel(elsewhere=Text.of("result-share", percent=round(100 * votes / total)))
    return Figure(
        tally_label(ballot, key),
        votes,
        unit=share,
        done=votes,
        total=total,
        mark=mark,
        tone=_choose_bar_tone(outcome, key),
    )


def _place_bar(ballot: Ballot, outcome: Outcome, key: str) -> Figure:
    """Return an option's place. Its bar is the share of the other options that are below it."""
    place = _find_place(outcome, key)
    same_place = outcome.order[_find_tier(outcome, key)]
    options_below = len(ballot.options) - (place - 1) - len(same_place)
    return Figure(
        status_and_terms.key_text(ballot, key),
        Text.of("result-place", place=place),
        done=options_below,
        total=len(ballot.options) - 1,
        tone=_choose_bar_tone(outcome, key),
    )


def _find_place(outcome: Outcome, key: str) -> int:
    return sum(len(keys) for keys in outcome.order[: _find_tier(outcome, key)]) + 1


def _find_tier(outcome: Outcome, key: str) -> int:
    """Return the index in `Outcome.order` of the equally ranked options that include this one."""
    return next(index for index, keys in enumerate(outcome.order) if key in keys)


def _choose_bar_tone(outcome: Outcome, key: str) -> StatusTone:
    if key in outcome.winners:
        return "good"
    if key in {AGAINST, AGAINST_ALL}:
        return "bad"
    return "neutral"


def tally_label(ballot: Ballot, key: str) -> Text:
    """Return what a result calls one of `Ballot.keys`: "Abstained" rather than "Abstain"."""
    if key in BUILT_IN_CHOICES:
        return _TALLY_LABELS[key]
    return status_and_terms.key_text(ballot, key)


def tally_text(ballot: Ballot, outcome: Outcome, key: str) -> Text:
    """Return a choice with its votes or its place, for a result in one line."""
    if _has_place(ballot, key):
        place = Text.of("result-place", place=_find_place(outcome, key))
        return Text.of("result-tally", choice=tally_label(ballot, key), votes=place)
    return Text.of("result-tally", choice=tally_label(ballot, key), votes=outcome.tallies[key])


def list_turnout_notes(ballot: Ballot, outcome: Outcome) -> list[Text]:
    """Say how many of those who took part gave no valid vote, and if no names were taken."""
    if outcome.is_withheld and outcome.took_part >= outcome.quorum:
        return [Text.of("result-too-few-voted", present=outcome.took_part, of=outcome.eligible)]
    if outcome.is_withheld:
        return []
    notes = []
    if silent_count := count_silent(ballot, outcome):
        notes.append(Text.of("result-silent", count=silent_count))
    if outcome.invalid:
        notes.append(Text.of("result-invalid", count=outcome.invalid))
    if ballot.has_hand_totals:
        notes.append(Text("ballot-hand-totals"))
    return notes
