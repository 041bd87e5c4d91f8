"""The sentences of minutes in version 1.0.0. Frozen: see the docstring of the package."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from bot.features.assembly.counting.choices import selected_keys, winning_options
from bot.features.assembly.minutes.models import Result
from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST,
    AGAINST_ALL,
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
from bot.lib.vocabulary.minutes_1_0 import (
    LEADING_VERB_PATTERN,
    QUESTION_START_PATTERN,
    RESOLUTION_START_PATTERN,
)

_QUESTION_START = re.compile(QUESTION_START_PATTERN, re.IGNORECASE)
_RESOLUTION_START = re.compile(RESOLUTION_START_PATTERN, re.IGNORECASE)
_STARTS_WITH_VERB = re.compile(LEADING_VERB_PATTERN, re.IGNORECASE)

_CHOICE_LABELS = {
    FOR: Text("minutes-1-0-choice-for"),
    AGAINST: Text("minutes-1-0-choice-against"),
    ABSTAIN: Text("minutes-1-0-choice-abstain"),
    AGAINST_ALL: Text("minutes-1-0-choice-against_all"),
}


def starts_with_verb(text: str) -> bool:
    """Return whether a text begins as "Elect the council" does, unlike "Council elections"."""
    return bool(_STARTS_WITH_VERB.match(text))


def as_statement(question: str) -> str:
    """Turn a ballot's question into a statement: "Approve the plan?" gives "Approve the plan.".

    Returns "" if the text can only be read as a question, such as "Who should chair?".
    """
    question = question.strip()
    last_sentence = re.split(r"(?<=[.!?])\s+", question)[-1]
    if _QUESTION_START.match(last_sentence):
        return ""
    if question.endswith("?") and not _RESOLUTION_START.match(last_sentence):
        return ""
    statement = question.rstrip("?: ")
    return statement if statement.endswith((".", "!", "…")) else f"{statement}."


def resolution(question: str, winners: Sequence[str] = ()) -> Text:
    """Return what was adopted, never as a question; `winners` are the titles of options."""
    statement = as_statement(question)
    if not winners:
        if statement:
            return Text.of("as-is", text=statement)
        return Text.of("minutes-1-0-resolution-proposal", question=question)
    names = "; ".join(winners).removesuffix(".")
    if statement:
        return Text.of(
            "minutes-1-0-resolution-with-winners", text=statement.removesuffix("."), winners=names
        )
    return Text.of("minutes-1-0-resolution-answer", question=question, winners=names)


def with_full_stop(text: str) -> str:
    if text.endswith((".", "!", "?", "…", ":", ";")):
        return text
    return f"{text}."


def join(texts: Iterable[Text], key: str = "minutes-1-0-comma") -> Text:
    """Join at least one text with the message `key`, which takes `first` and `second`."""
    items = list(texts)
    if len(items) == 1:
        return items[0]
    middle = len(items) // 2  # halving keeps the nesting shallow for a long list
    return Text.of(key, first=join(items[:middle], key), second=join(items[middle:], key))


def list_titles(ballot: Ballot, keys: Iterable[str], separator: str = "; ") -> str:
    titles = {option.key: option.title for option in ballot.options}
    return separator.join(titles[key] for key in keys)


def choice_text(ballot: Ballot, choice: str) -> Text:
    if choice in BUILT_IN_CHOICES:
        return _CHOICE_LABELS[choice]
    return Text.of("as-is", text=list_titles(ballot, selected_keys(ballot, choice)))


def is_resolution(result: Result) -> bool:
    """Return whether the ballot decided something, if only some of its seats."""
    if result.ballot.is_procedural or result.ballot.cancel_reason:
        return False
    return bool(result.outcome.winners) or result.outcome.verdict is Verdict.ORDERED


def has_next_round(result: Result, results: Sequence[Result]) -> bool:
    for other in results:
        if other.ballot.previous_id == result.ballot.id and not other.ballot.cancel_reason:
            return True
    return False


def is_round(result: Result, results: Sequence[Result]) -> bool:
    """Return whether it is one of several rounds of a choice, given the results around it."""
    has_others = result.round_number > 1 or has_next_round(result, results)
    return has_others and not result.ballot.is_for_or_against


def is_printed_corrected(ballot: Ballot) -> bool:
    """Return whether a ballot's editorial correction is printed in place of its question.

    The old words then go into a note. Words on which somebody pressed a vote are never replaced.
    Neither are those whose correction renames an option ("old → new"), which would not read as a
    question.
    """
    return bool(ballot.correction and not ballot.is_pressed and "→" not in ballot.correction)


def _printed_question(ballot: Ballot) -> str:
    if is_printed_corrected(ballot):
        return str(ballot.correction)
    return ballot.question


def correction_note(ballot: Ballot) -> Text | None:
    """Return the note with whichever wording is not printed as the question; None without one."""
    if is_printed_corrected(ballot):
        return Text.of("minutes-1-0-doc-as-voted", text=ballot.question)
    if ballot.correction:
        return Text.of("minutes-1-0-doc-correction", text=ballot.correction)
    return None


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
    winners = list(result.earlier_winners)
    winners += [option.title for option in winning_options(ballot, outcome)]
    if outcome.verdict is Verdict.ORDERED:
        return Text.of("minutes-1-0-resolved-order", question=question, order=_order(result))
    if not winners or starts_with_verb(question):
        return resolution(question, winners)
    is_election = ballot.subject_kind is BallotSubjectKind.BODY
    key = "minutes-1-0-resolved-elect" if is_election else "minutes-1-0-resolution-answer"
    return Text.of(key, question=question, winners="; ".join(winners))


def _order(result: Result) -> str:
    """Return the options by place, as in "1) A; 2) B, C"."""
    places = []
    for place, keys in enumerate(result.outcome.order, 1):
        titles = list_titles(result.ballot, keys, ", ")
        places.append(f"{place}) {titles}")
    return "; ".join(places)


def numbers_line(result: Result, results: Sequence[Result]) -> Text:
    """Return the one line of a vote: its round, seats, published numbers and verdict.

    Args:
        results: Those of the same minutes, among which it may have a next round.
    """
    ballot = result.ballot
    parts = []
    if is_round(result, results):
        parts.append(Text.of("minutes-1-0-round", number=result.round_number))
    has_several_seats = ballot.seats > 1 or bool(result.earlier_winners)
    if has_several_seats and not result.outcome.is_withheld:
        parts.append(Text.of("minutes-1-0-seats", count=ballot.seats))
    parts.append(_numbers(result))
    is_deciding_round = is_round(result, results) and is_resolution(result)
    if has_several_seats and is_deciding_round and result.outcome.winners:
        names = list_titles(ballot, result.outcome.winners).removesuffix(".")
        parts.append(Text.of("minutes-1-0-round-winners", names=names))
    return join(parts, "minutes-1-0-space")


def _numbers(result: Result) -> Text:
    ballot = result.ballot
    if result.outcome.is_withheld:
        return Text("minutes-1-0-withheld")
    if ballot.is_for_or_against:
        kind = BallotKind.MOTION
        tallies = join(_list_tallies(result), "minutes-1-0-comma")
    else:
        kind = ballot.kind
        tallies = join(_list_tallies(result), "minutes-1-0-semicolon")
    issued = ballot.paper_count.issued if ballot.paper_count else 0
    return Text.of(
        "minutes-1-0-numbers",
        procedure=ballot.procedure.value,
        issued=issued,
        invalid=result.outcome.invalid,
        kind=kind.value,
        tallies=tallies,
        verdict=_verdict_text(result),
    )


def _list_tallies(result: Result) -> list[Text]:
    """Return the votes for each choice, with the leading option first, and who did not vote."""
    ballot = result.ballot
    outcome = result.outcome
    keys = list(ballot.keys)
    if not ballot.is_for_or_against:
        keys.sort(key=lambda key: (key in BUILT_IN_CHOICES, -outcome.tallies[key]))

    tallies = []
    for key in keys:
        choice = _CHOICE_LABELS[key] if key in BUILT_IN_CHOICES else list_titles(ballot, [key])
        tallies.append(Text.of("minutes-1-0-tally", choice=choice, votes=outcome.tallies[key]))
    not_voting = outcome.took_part - outcome.voted - outcome.invalid
    if not_voting and not ballot.is_on_paper:
        tallies.append(Text.of("minutes-1-0-not-voting", count=not_voting))
    return tallies


def _verdict_text(result: Result) -> Text:
    ballot = result.ballot
    outcome = result.outcome
    if ballot.cancel_reason:
        return Text.of("minutes-1-0-cancelled", reason=ballot.cancel_reason)
    if outcome.verdict is Verdict.NO_QUORUM:
        return Text.of("minutes-1-0-no-quorum", count=outcome.took_part, quorum=outcome.quorum)
    if outcome.verdict is Verdict.RUN_OFF:
        return Text.of("minutes-1-0-run-off", names=list_titles(ballot, outcome.leaders))
    if outcome.verdict is Verdict.TIE:
        return Text.of("minutes-1-0-tie", names=list_titles(ballot, outcome.tied))

    verdict = _adoption_text(result)
    if ballot.kind is BallotKind.RANKING and not ballot.is_for_or_against:
        is_stated = is_resolution(result) and outcome.verdict is Verdict.ORDERED
        key = "minutes-1-0-ranked" if is_stated else "minutes-1-0-ranked-order"
        verdict = Text.of(key, verdict=verdict, order=_order(result))
    elif _is_majority_in_doubt(result):
        verdict = Text.of("minutes-1-0-needed", verdict=verdict, count=outcome.needed)
    if empty_seats := _count_empty_seats(result):
        verdict = Text.of("minutes-1-0-seats-left", verdict=verdict, count=empty_seats)
    return Text.of("minutes-1-0-sentence", text=verdict)


def _adoption_text(result: Result) -> Text:
    """Say whether a ballot that reached a verdict was adopted, and whether unanimously."""
    outcome = result.outcome
    if outcome.verdict is Verdict.NOT_ADOPTED:
        variant = "rejected"
    elif outcome.tallies.get(FOR) == outcome.took_part:
        variant = "unanimous"
    else:
        variant = "adopted"
    key = "minutes-1-0-verdict-procedural" if result.ballot.is_procedural else "minutes-1-0-verdict"
    return Text.of(key, verdict=variant)


def _count_empty_seats(result: Result) -> int:
    """Return the seats for which no option qualified, in a ballot that filled the others."""
    if result.ballot.has_selection and result.outcome.verdict is Verdict.ADOPTED:
        return result.ballot.seats - len(result.outcome.winners)
    return 0


def _is_majority_in_doubt(result: Result) -> bool:
    """Return whether a reader needs to be told how many votes it took.

    They do if the majority is not the ordinary one, if the choice with the most votes still failed,
    or if seats stayed empty.
    """
    terms = result.ballot.terms
    outcome = result.outcome
    if terms.threshold is Threshold.PLURALITY:
        return False
    is_ordinary = (
        terms.threshold is Threshold.MAJORITY and terms.base is ThresholdBase.PARTICIPATING
    )
    has_most_votes = outcome.leader_votes == max(outcome.tallies.values())
    has_leader_failed = has_most_votes and outcome.verdict is Verdict.NOT_ADOPTED
    return not is_ordinary or has_leader_failed or _count_empty_seats(result) > 0
