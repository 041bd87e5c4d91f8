"""The sentences in which minutes state a ballot's decision, numbers and verdict."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from zoneinfo import ZoneInfo

from bot.features.assembly.ballot_words import (
    show_question,
    show_titles,
)
from bot.features.assembly.counting.choices import selected_keys, winning_options
from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST,
    AGAINST_ALL,
    BUILT_IN_CHOICES,
    FOR,
    Ballot,
    BallotKind,
    Dissent,
    Threshold,
    ThresholdBase,
    Verdict,
)
from bot.features.assembly.views import join_texts
from bot.features.ballots.verdict_and_bars import count_silent, count_unfilled
from bot.features.decisions.wording import voted_resolution
from bot.features.minutes.models import Content, MinutedItem, Resolution, Result
from bot.framework.i18n import Language, Translator
from bot.framework.screen import TableDate, Text

_CHOICE_LABELS = {
    FOR: Text("minutes-choice-for"),
    AGAINST: Text("minutes-choice-against"),
    ABSTAIN: Text("minutes-choice-abstain"),
    AGAINST_ALL: Text("minutes-choice-against_all"),
}


def with_full_stop(text: str) -> str:
    if text.endswith((".", "!", "?", "…", ":", ";")):
        return text
    return f"{text}."


def list_titles(ballot: Ballot, keys: Iterable[str]) -> str:
    return "; ".join(ballot.get_option(key).title for key in keys)


def _titles_text(ballot: Ballot, keys: Iterable[str], separator: str = "; ") -> Text:
    return show_titles([ballot.get_option(key) for key in keys], separator)


def choice_text(ballot: Ballot, choice: str) -> Text:
    if choice in BUILT_IN_CHOICES:
        return _CHOICE_LABELS[choice]
    return _titles_text(ballot, selected_keys(ballot, choice))


def is_resolution(result: Result) -> bool:
    """Return whether the ballot decided something, if only some of its seats."""
    if result.ballot.is_procedural or result.ballot.cancel_reason:
        return False
    return result.outcome.has_decided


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
        return Text.of("minutes-doc-as-voted", text=ballot.question)
    if ballot.correction:
        return Text.of("minutes-doc-correction", text=ballot.correction)
    return None


def question_text(ballot: Ballot) -> str:
    """Return what was voted on, with its only candidate if it has one."""
    question = _printed_question(ballot)
    if len(ballot.options) == 1:
        return f"{question.rstrip('.:')}: {ballot.options[0].title}"
    return question


def clause_text(section: MinutedItem, resolution: Resolution) -> Text:
    """Return the words of a resolution, without its number and any correction."""
    if resolution.ballot_id is None:
        return Text.of("as-is", text=with_full_stop(resolution.text))
    result = section.get_result(resolution.ballot_id)
    ballot = replace(result.ballot, question=_printed_question(result.ballot))
    if result.outcome.verdict is Verdict.ORDERED:
        return Text.of(
            "minutes-resolved-order", question=show_question(ballot.question), order=_order(result)
        )
    return voted_resolution(ballot, winning_options(ballot, result.outcome))


def _order(result: Result) -> Text:
    """Return the options by place, as in "1) A; 2) B, C"."""
    places = []
    for place, keys in enumerate(result.outcome.order, 1):
        titles = _titles_text(result.ballot, keys, ", ")
        places.append(Text.of("minutes-ranked-place", place=place, titles=titles))
    return join_texts(places)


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
        names = _titles_text(ballot, result.outcome.winners)
        parts.append(Text.of("minutes-round-winners", names=names))
    return join_texts(parts, "minutes-space")


def _numbers(result: Result) -> Text:
    ballot = result.ballot
    if result.outcome.is_withheld:
        return Text("minutes-withheld")
    if ballot.is_for_or_against:
        kind = BallotKind.MOTION
        tallies = join_texts(list_tallies(result), "minutes-comma")
    else:
        kind = ballot.kind
        tallies = join_texts(list_tallies(result))
    issued = ballot.paper_count.issued if ballot.paper_count else 0
    return Text.of(
        "minutes-numbers",
        procedure="hands" if ballot.has_hand_totals else ballot.procedure.value,
        issued=issued,
        invalid=result.outcome.invalid,
        kind=kind.value,
        tallies=tallies,
        verdict=_verdict_text(result),
    )


def list_keys_in_order(result: Result) -> list[str]:
    """Return a ballot's choices: the options with most votes first, and then the built-in ones."""
    keys = result.ballot.keys
    options = [key for key in keys if key not in BUILT_IN_CHOICES]
    options.sort(key=lambda key: -result.outcome.tallies[key])
    return [*options, *result.ballot.built_in_choices]


def list_tallies(result: Result) -> list[Text]:
    """Return the votes for each choice, with the leading option first, and who did not vote."""
    ballot = result.ballot
    outcome = result.outcome
    tallies = []
    for key in list_keys_in_order(result):
        choice = _CHOICE_LABELS[key] if key in BUILT_IN_CHOICES else _titles_text(ballot, [key])
        tallies.append(Text.of("minutes-tally", choice=choice, votes=outcome.tallies[key]))
    if not_voting := count_silent(ballot, outcome):
        tallies.append(Text.of("minutes-not-voting", count=not_voting))
    return tallies


def _verdict_text(result: Result) -> Text:
    ballot = result.ballot
    outcome = result.outcome
    if ballot.cancel_reason:
        return Text.of("minutes-cancelled", reason=ballot.cancel_reason)
    if outcome.verdict is Verdict.NO_QUORUM:
        return Text.of("minutes-no-quorum", count=outcome.took_part, quorum=outcome.quorum)
    if outcome.verdict is Verdict.RUN_OFF:
        return Text.of("minutes-run-off", names=_titles_text(ballot, outcome.leaders))
    if outcome.verdict is Verdict.TIE:
        return Text.of("minutes-tie", names=_titles_text(ballot, outcome.tied))

    verdict = adoption_text(result)
    if ballot.is_ranked:
        is_stated = is_resolution(result) and outcome.verdict is Verdict.ORDERED
        key = "minutes-ranked" if is_stated else "minutes-ranked-order"
        verdict = Text.of(key, verdict=verdict, order=_order(result))
    elif is_majority_in_doubt(result):
        verdict = Text.of("minutes-needed", verdict=verdict, count=outcome.needed)
    if empty_seats := count_empty_seats(result):
        verdict = Text.of("minutes-seats-left", verdict=verdict, count=empty_seats)
    return Text.of("minutes-sentence", text=verdict)


def adoption_text(result: Result) -> Text:
    """Say whether a ballot that reached a verdict was adopted, and whether unanimously."""
    outcome = result.outcome
    if outcome.verdict is Verdict.NOT_ADOPTED:
        variant = "rejected"
    elif outcome.tallies.get(FOR) == outcome.took_part:
        variant = "unanimous"
    else:
        variant = "adopted"
    key = "minutes-verdict-procedural" if result.ballot.is_procedural else "minutes-verdict"
    return Text.of(key, verdict=variant)


def count_empty_seats(result: Result) -> int:
    """Return the seats for which no option qualified, in a ballot that filled the others."""
    if result.outcome.verdict is Verdict.ADOPTED:
        return count_unfilled(result.ballot, result.outcome)
    return 0


def count_unfilled_seats(result: Result, section: MinutedItem) -> int:
    """Return the seats that an election left empty, and that no later round was held for."""
    if has_next_round(result, section.results):
        return 0
    return count_unfilled(result.ballot, result.outcome)


def is_majority_in_doubt(result: Result) -> bool:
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
    return not is_ordinary or has_leader_failed or count_empty_seats(result) > 0


def dissenter_name(dissent: Dissent) -> Text:
    """Return whose dissent it is, and that staff entered it if they did."""
    if dissent.is_entered:
        return Text.of("minutes-dissent-entered", name=dissent.organisation)
    return Text.of("as-is", text=dissent.organisation)


def hours_text(content: Content, translator: Translator, language: Language) -> Text | None:
    """Return when a meeting really began and ended, as far as that is known; None if neither is.

    The translator must have the time zone of the content.
    """
    zone = ZoneInfo(content.time_zone)
    began_at = content.began_at
    ended_at = content.ended_at
    if ended_at is None:
        if began_at is None:
            return None
        beginning = translator.format_time_range(began_at, None, language)
        return Text.of("minutes-hours-began", time=beginning)

    end: str | Text = translator.format_time_range(ended_at, None, language)
    last_day = ended_at.astimezone(zone).date()
    if last_day != content.day:
        end = Text.of("minutes-day-and-time", day=TableDate(last_day), time=end)
    if began_at is None:
        return Text.of("minutes-hours-ended", time=end)
    beginning = f"{began_at.astimezone(zone):%H:%M}"
    if last_day == content.day:
        return Text.of("minutes-hours", first=beginning, last=end)
    start = Text.of("minutes-day-and-time", day=TableDate(content.day), time=beginning)
    return Text.of("minutes-period", first=start, last=end)
