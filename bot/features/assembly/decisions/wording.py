"""Words an adopted ballot as a resolution, for the register and the minutes."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bot.features.assembly.models import Decision
from bot.framework.screen import Text

_QUESTION_START = re.compile(
    r"(?:(?:в|на|к|о|об|с|по|для|из|за|от)\s+)?(?:кто|кого|кому|кем|что|как|как[а-я]{2,3}|чей|где|когда)\s"
    r"|(?:do|does|did|is|are|shall|should|will|would|can|could|may|must|has|have|which|what|who|whom"
    r"|whose|how|when|where|why)\s",
    re.IGNORECASE,
)
"""Opening words that make a sentence a question, even without a question mark."""

_RESOLUTION_START = re.compile(
    r"(?:не\s+)?[а-яё]+(?:ть|ти|чь)(?:ся|сь)?\b(?!\s+ли\b)|[a-z]", re.IGNORECASE
)
"""A Russian resolution begins with an infinitive: «Утвердить», «Не переносить»."""

_STARTS_WITH_VERB = re.compile(
    r"([а-яё]+[аяеиыу]ть(ся)?|[а-яё]*(вести|нести|влечь)"
    r"|to|elect|appoint|choose|select|approve|adopt)\s",
    re.IGNORECASE,
)


def starts_with_verb(text: str) -> bool:
    """Return True for «Избрать совет», and False for «Выборы совета» or «О совете»."""
    return bool(_STARTS_WITH_VERB.match(text))


def as_statement(question: str) -> str:
    """Turn a ballot's question into a statement: «Утвердить план?» gives «Утвердить план.».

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


def decision_text(decision: Decision) -> Text:
    """Return the words that were voted on, with any editorial correction beside them."""
    text = resolution(decision.question, decision.winners.splitlines())
    if decision.correction:
        return Text.of("resolution-corrected", text=text, correction=decision.correction)
    return text


def decision_number(decision: Decision) -> Text:
    return Text.of("decision-number", number=str(decision.number), on=decision.decided_on)
