"""The words of a resolution, and the citation of a decision, wherever they are shown."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from textwrap import shorten

from bot.features.assembly.ballot_words import (
    bilingual_text,
    show_question,
    show_titles,
    with_correction,
)
from bot.features.assembly.models import (
    WINNER_PLACE,
    Ballot,
    Bilingual,
    Decision,
    LegalForce,
    Option,
    Outcome,
    Verdict,
)
from bot.framework.request import Context
from bot.framework.screen import TableDate, Text
from bot.lib.vocabulary.ballots import (
    LEADING_VERB_PATTERN,
    QUESTION_START_PATTERN,
    RESOLUTION_START_PATTERN,
)

MAX_CITED_CHARS = 80
"""How much of its words cites a decision that has no minutes yet."""

_QUESTION_START = re.compile(QUESTION_START_PATTERN, re.IGNORECASE)
_RESOLUTION_START = re.compile(RESOLUTION_START_PATTERN, re.IGNORECASE)
_STARTS_WITH_VERB = re.compile(LEADING_VERB_PATTERN, re.IGNORECASE)


def starts_with_verb(text: str) -> bool:
    """Return whether a text begins as "Elect the council" does, unlike "Council elections"."""
    return bool(_STARTS_WITH_VERB.match(text))


def capitalise(text: str) -> str:
    """Begin a text with a capital, unless its first word is a name such as "iPhone"."""
    first_word = text.split(maxsplit=1)[0]
    if not first_word.islower():
        return text
    return text[0].upper() + text[1:]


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
    statement = capitalise(question.rstrip("?: "))
    return statement if statement.endswith((".", "!", "…")) else f"{statement}."


def resolution(question: str, winners: Sequence[str] = ()) -> Text:
    """Return what was adopted, never as a question; `winners` are the titles of options."""
    statement = as_statement(question)
    if not winners:
        if statement:
            return Text.of("as-is", text=statement)
        return Text.of("resolution-proposal", question=question)
    names = "; ".join(winners).removesuffix(".")
    if statement:
        return Text.of("resolution-with-winners", text=statement.removesuffix("."), winners=names)
    return Text.of("resolution-answer", question=question, winners=names)


def voted_resolution(ballot: Ballot, winners: Sequence[Option]) -> Text:
    """Return what a ballot resolves if these options win; `winners` is empty for a motion.

    The minutes, the register and the ballot's card all take their words from here. A resolution
    that was stored with the option or the ballot comes first. Otherwise the question is used.
    """
    titles = [option.title for option in winners]
    if len(winners) == 1 and winners[0].resolution:
        return bilingual_text(winners[0].resolution)
    if winners and ballot.subject_resolution:
        words = ballot.subject_resolution
        return bilingual_text(
            Bilingual(ru=_fill_in(words.ru, titles), en=_fill_in(words.en, titles))
        )
    if winners and ballot.resolution:
        return Text.of("as-is", text=_fill_in(ballot.resolution, titles))
    if not winners or starts_with_verb(ballot.question):
        return resolution(ballot.question, titles)
    key = "resolution-elect" if ballot.has_candidates else "resolution-answer"
    return Text.of(
        key,
        question=show_question(ballot.question),
        winners=show_titles(winners),
        count=len(winners),
    )


def _fill_in(resolution: str, titles: Sequence[str]) -> str:
    """Put the winners' titles in their place."""
    names = "; ".join(titles)
    if resolution.endswith(f"{WINNER_PLACE}."):
        names = names.removesuffix(".")  # as in "Lad Ltd."
    return resolution.replace(WINNER_PLACE, names)


def ordering_resolution(question: str, places: Sequence[str]) -> Text:
    """Return what a ballot resolves if it only puts its options in order, as "1) A; 2) B, C"."""
    numbered = [f"{number}) {titles}" for number, titles in enumerate(places, 1)]
    return Text.of("resolution-order", question=question, order="; ".join(numbered))


def typed_resolution(text: str, correction: str | None) -> Text:
    """Return a resolution that was typed without a ballot, marked so, and with any correction."""
    return with_correction(Text.of("resolution-typed", text=as_sentence(text)), correction)


def as_sentence(text: str) -> str:
    if text.endswith((".", "!", "?", "…")):
        return text
    return f"{text.rstrip(';,:')}."


def signed_words(decision: Decision) -> Text:
    """Return the words that were voted on or signed, with a correction only if that is signed."""
    ballot = decision.ballot
    if ballot is None:
        words = Text.of("as-is", text=as_sentence(decision.text or ""))
    elif ballot.verdict is Verdict.ORDERED:
        words = ordering_resolution(ballot.question, decision.winners.splitlines())
    else:
        options = {option.title: option for option in ballot.options}
        winners = [options.get(title, Option("", title)) for title in decision.winners.splitlines()]
        words = voted_resolution(ballot, winners)
    return with_correction(words, decision.correction)


def decision_title(decision: Decision) -> Text:
    """Return `signed_words` for a screen, which also shows a correction that is not signed."""
    words = signed_words(decision)
    ballot = decision.ballot
    if ballot is None or ballot.correction in {None, decision.correction}:
        return words
    # One organiser can add a correction, so it must not pass for a part of the signed minutes.
    return Text.of("resolution-corrected-unsigned", text=words, correction=ballot.correction)


def decision_text(decision: Decision) -> Text:
    """Return `decision_title`, marked "without a vote" if it was typed."""
    if decision.ballot:
        return decision_title(decision)
    return typed_resolution(decision.text or "", decision.correction)


def get_legal_force(context: Context, decision: Decision) -> LegalForce:
    """Return that of its ballot or, if it was typed, that of its minutes."""
    if decision.ballot:
        return decision.ballot.terms.legal_force
    minutes = context.store.minutes
    return minutes.load_content(minutes.get_latest(decision.meeting_id)).legal_force


def outcome_text(ballot: Ballot, outcome: Outcome) -> Text:
    """Say how a ballot was adopted: "16 of 24 in favour", or "unanimously"."""
    if ballot.mismatches:
        return Text("ballot-altered-title")
    if ballot.has_selection:  # several winners have no one number
        return Text.of("decision-turnout", count=outcome.took_part, of=outcome.eligible)
    if outcome.leader_votes == outcome.took_part:
        return Text("decision-unanimous")
    return Text.of("decision-in-favour", count=outcome.leader_votes, of=outcome.took_part)


def decision_source(decision: Decision) -> Text:
    """Say where a decision comes from, for a line that stands beside its words.

    That is its minutes and clause, as in "minutes No. 3 of 19 Mar 2027, clause 1.1", or its date
    until they are issued. Any body but the general assembly is named.
    """
    if decision.clause is None or decision.minutes_day is None:
        source = Text.of("decision-dated", day=TableDate(decision.decided_on))
    else:
        is_clause = "." in decision.clause
        source = Text.of(
            "decision-in-clause" if is_clause else "decision-in-item",
            number=str(decision.minutes_number),
            day=TableDate(decision.minutes_day),
            clause=decision.clause,
        )
    if decision.body:
        return Text.of("decision-of-body", source=source, body=decision.body)
    return source


def minutes_and_clause(decision: Decision) -> Text:
    """Return where a decision is recorded, for a place that gives its date and body already."""
    if decision.clause is None:
        return Text("decision-no-minutes")
    return decision_source(replace(decision, body=None))


def citation(context: Context, decision: Decision) -> Text:
    """Return how other records refer to a decision: as `decision_source`, or by words and date."""
    if decision.clause is not None:
        return decision_source(decision)
    words = context.app.in_default_language(decision_text(decision))
    excerpt = shorten(words, MAX_CITED_CHARS, placeholder="…").removesuffix(".")
    return Text.of("decision-by-words", words=excerpt, source=decision_source(decision))
