"""Turns an adopted ballot into the text of a resolution, for the register and the minutes."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bot.features.assembly.models import WINNER_PLACE, Ballot, Bilingual, Decision, Option
from bot.framework.screen import Text
from bot.lib.vocabulary.ballots import (
    LEADING_VERB_PATTERN,
    QUESTION_START_PATTERN,
    RESOLUTION_START_PATTERN,
)

_QUESTION_START = re.compile(QUESTION_START_PATTERN, re.IGNORECASE)
_RESOLUTION_START = re.compile(RESOLUTION_START_PATTERN, re.IGNORECASE)
_STARTS_WITH_VERB = re.compile(LEADING_VERB_PATTERN, re.IGNORECASE)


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
        return Text.of("resolution-proposal", question=question)
    names = "; ".join(winners).removesuffix(".")
    if statement:
        return Text.of("resolution-with-winners", text=statement.removesuffix("."), winners=names)
    return Text.of("resolution-answer", question=question, winners=names)


def bilingual_text(words: Bilingual) -> Text:
    return Text.of("in-own-language", ru=words.ru, en=words.en)


def voted_resolution(ballot: Ballot, winners: Sequence[Option]) -> Text:
    """Return what a ballot resolves if these options win; `winners` is empty for a motion.

    The minutes, the register and the ballot's card all take their words from here. A resolution
    that was stored with the option or the ballot comes first. Otherwise the question is used.
    """
    titles = [option.title for option in winners]
    if len(winners) == 1 and winners[0].resolution:
        return bilingual_text(winners[0].resolution)
    if winners and ballot.resolution:
        return Text.of("as-is", text=ballot.resolution.replace(WINNER_PLACE, "; ".join(titles)))
    if not winners or starts_with_verb(ballot.question):
        return resolution(ballot.question, titles)
    key = "resolution-elect" if ballot.is_election else "resolution-answer"
    return Text.of(key, question=ballot.question, winners="; ".join(titles))


def decision_text(decision: Decision) -> Text:
    """Return the words that were voted on, with any editorial correction beside them."""
    text = resolution(decision.question, decision.winners.splitlines())
    if decision.correction:
        return Text.of("resolution-corrected", text=text, correction=decision.correction)
    return text


def decision_number(decision: Decision) -> Text:
    return Text.of("decision-number", number=str(decision.number), on=decision.decided_on)
