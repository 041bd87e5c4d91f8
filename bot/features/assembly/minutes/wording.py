"""The sentences in which minutes state a ballot's decision, numbers and verdict."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from bot.features.assembly.counting.choices import selected_keys, winning_options
from bot.features.assembly.decisions.wording import resolution, starts_with_verb
from bot.features.assembly.minutes.models import Result
from bot.features.assembly.models import (
    BUILT_IN_CHOICES,
    FOR,
    Ballot,
    BallotKind,
    BallotSubjectKind,
    Threshold,
    ThresholdBase,
    Verdict,
)
from bot.framework.screen import Text


def with_full_stop(text: str) -> str:
    return text if text.endswith((".", "!", "?", "…", ":", ";")) else f"{text}."


def join(texts: Iterable[Text], key: str = "minutes-comma") -> Text:
    """Join at least one text with the message `key`, which takes `first` and `second`."""
    items = list(texts)
    if len(items) == 1:
        return items[0]
    middle = len(items) // 2
    return Text.of(key, first=join(items[:middle], key), second=join(items[middle:], key))


def list_titles(ballot: Ballot, keys: Iterable[str], separator: str = "; ") -> str:
    titles = {option.key: option.title for option in ballot.options}
    return separator.join(titles[key] for key in keys)


def choice_text(ballot: Ballot, choice: str) -> Text:
    if choice in BUILT_IN_CHOICES:
        return Text(f"minutes-choice-{choice}")
    return Text.of("as-is", text=list_titles(ballot, selected_keys(ballot, choice)))


def is_resolution(result: Result) -> bool:
    """Return whether the ballot decided something, if only some of its seats."""
    ballot = result.ballot
    outcome = result.outcome
    is_decided = bool(outcome.winners) or outcome.verdict is Verdict.ORDERED
    return is_decided and not (ballot.is_procedural or ballot.cancel_reason)


def has_next_round(result: Result, results: Sequence[Result]) -> bool:
    following = (each.ballot for each in results if each.ballot.previous_id == result.ballot.id)
    return any(not ballot.cancel_reason for ballot in following)


def is_round(result: Result, results: Sequence[Result]) -> bool:
    """Return whether it is one of several rounds of a choice, given the results around it."""
    has_others = result.round_number > 1 or has_next_round(result, results)
    return has_others and not result.ballot.is_for_or_against


def is_printed_corrected(ballot: Ballot) -> bool:
    """Return whether its editorial correction is printed as the text, with the old words in a note.

    Words on which somebody pressed a vote stay the text. So do those whose correction renames an
    option, since that is not a wording.
    """
    return bool(ballot.correction and not ballot.is_pressed and "→" not in ballot.correction)


def _printed_question(ballot: Ballot) -> str:
    return str(ballot.correction) if is_printed_corrected(ballot) else ballot.question


def correction_note(ballot: Ballot) -> Text | None:
    if is_printed_corrected(ballot):
        return Text.of("minutes-doc-as-voted", text=ballot.question)
    return Text.of("minutes-doc-correction", text=ballot.correction) if ballot.correction else None


def question_text(ballot: Ballot) -> str:
    """Return what was voted on, with its only candidate if it has one."""
    question = _printed_question(ballot)
    if len(ballot.options) == 1:
        return f"{question.rstrip('.:')}: {ballot.options[0].title}"
    return question


def resolution_text(result: Result) -> Text:
    """Return the words of a decision, with the options that won in this and earlier rounds."""
    ballot = result.ballot
    outcome = result.outcome
    question = _printed_question(ballot)
    winners = [*result.earlier_winners, *(each.title for each in winning_options(ballot, outcome))]
    if outcome.verdict is Verdict.ORDERED:
        return Text.of("minutes-resolved-order", question=question, order=_order(result))
    if not winners or starts_with_verb(question):
        return resolution(question, winners)
    is_election = ballot.subject_kind is BallotSubjectKind.BODY
    key = "minutes-resolved-elect" if is_election else "resolution-answer"
    return Text.of(key, question=question, winners="; ".join(winners))


def _order(result: Result) -> str:
    return "; ".join(
        f"{place}) {list_titles(result.ballot, keys, ', ')}"
        for place, keys in enumerate(result.outcome.order, 1)
    )


def numbers_line(result: Result, results: Sequence[Result]) -> Text:
    """Return the one line of a vote: its round, seats, published numbers and verdict.

    Args:
        results: Those of the same minutes, among which it may have a next round.
    """
    ballot = result.ballot
    parts = []
    if is_round(result, results):
        parts.append(Text.of("minutes-round", number=result.round_number))
    has_several_seats = ballot.seats > 1 or bool(result.earlier_winners)
    if has_several_seats and not result.outcome.is_withheld:
        parts.append(Text.of("minutes-seats", count=ballot.seats))
    parts.append(_numbers(result))
    is_deciding_round = is_round(result, results) and is_resolution(result)
    if has_several_seats and is_deciding_round and result.outcome.winners:
        names = list_titles(ballot, result.outcome.winners).removesuffix(".")
        parts.append(Text.of("minutes-round-winners", names=names))
    return join(parts, "minutes-space")


def _numbers(result: Result) -> Text:
    ballot = result.ballot
    outcome = result.outcome
    if outcome.is_withheld:
        return Text("minutes-withheld")
    keys = list(ballot.keys)
    if not ballot.is_for_or_against:
        keys.sort(key=lambda key: (key in BUILT_IN_CHOICES, -outcome.tallies[key]))
    tallies = [
        Text.of(
            "minutes-tally",
            choice=Text(f"minutes-choice-{key}")
            if key in BUILT_IN_CHOICES
            else list_titles(ballot, [key]),
            votes=outcome.tallies[key],
        )
        for key in keys
    ]
    if (silent := outcome.took_part - outcome.voted - outcome.invalid) and not ballot.is_on_paper:
        tallies.append(Text.of("minutes-not-voting", count=silent))
    return Text.of(
        "minutes-numbers",
        procedure=ballot.procedure.value,
        issued=ballot.paper_count.issued if ballot.paper_count else 0,
        invalid=outcome.invalid,
        kind=(BallotKind.MOTION if ballot.is_for_or_against else ballot.kind).value,
        tallies=join(tallies, "minutes-comma" if ballot.is_for_or_against else "minutes-semicolon"),
        verdict=_verdict_text(result),
    )


def _verdict_text(result: Result) -> Text:
    ballot = result.ballot
    outcome = result.outcome
    if ballot.cancel_reason:
        return Text.of("minutes-cancelled", reason=ballot.cancel_reason)
    if outcome.verdict is Verdict.NO_QUORUM:
        return Text.of("minutes-no-quorum", count=outcome.took_part, quorum=outcome.quorum)
    if outcome.verdict is Verdict.RUN_OFF:
        return Text.of("minutes-run-off", names=list_titles(ballot, outcome.leaders))
    if outcome.verdict is Verdict.TIE:
        return Text.of("minutes-tie", names=list_titles(ballot, outcome.tied))
    is_adopted = outcome.verdict is not Verdict.NOT_ADOPTED
    is_unanimous = is_adopted and outcome.tallies.get(FOR) == outcome.took_part
    verdict = Text.of(
        "minutes-verdict-procedural" if ballot.is_procedural else "minutes-verdict",
        verdict="unanimous" if is_unanimous else "adopted" if is_adopted else "rejected",
    )
    if ballot.kind is BallotKind.RANKING and not ballot.is_for_or_against:
        is_stated = is_resolution(result) and outcome.verdict is Verdict.ORDERED
        key = "minutes-ranked" if is_stated else "minutes-ranked-order"
        verdict = Text.of(key, verdict=verdict, order=_order(result))
    elif _is_majority_in_doubt(result):
        verdict = Text.of("minutes-needed", verdict=verdict, count=outcome.needed)
    if empty_seats := _count_empty_seats(result):
        verdict = Text.of("minutes-seats-left", verdict=verdict, count=empty_seats)
    return Text.of("minutes-sentence", text=verdict)


def _count_empty_seats(result: Result) -> int:
    """Return the seats for which no option qualified, in a ballot that filled the others."""
    ballot = result.ballot
    outcome = result.outcome
    is_selected = ballot.has_selection and outcome.verdict is Verdict.ADOPTED
    return ballot.seats - len(outcome.winners) if is_selected else 0


def _is_majority_in_doubt(result: Result) -> bool:
    """Return whether a reader needs to be told how many votes it took."""
    terms = result.ballot.terms
    outcome = result.outcome
    if terms.threshold is Threshold.PLURALITY:
        return False
    is_ordinary = (terms.threshold, terms.base) == (Threshold.MAJORITY, ThresholdBase.PARTICIPATING)
    leads = outcome.leader_votes == max(outcome.tallies.values())
    is_surprise = leads and outcome.verdict is Verdict.NOT_ADOPTED
    return not is_ordinary or is_surprise or _count_empty_seats(result) > 0
