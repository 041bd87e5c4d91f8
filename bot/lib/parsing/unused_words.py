"""Finds the words of a message that a form's reader did not take, and the reason among them."""

from __future__ import annotations

import re
from collections.abc import Iterable

from bot.lib.parsing.clauses import (
    FILLER,
    is_courtesy,
    is_filler,
    is_quoted,
    is_reason,
    list_content_words,
    only_words,
    split_clauses,
    trim,
)
from bot.lib.parsing.date_bounds import names_time
from bot.lib.parsing.patterns import says, search
from bot.lib.parsing.sentences import CUT, Sentence, split_sentences
from bot.lib.parsing.text import normalise_filled
from bot.lib.vocabulary import reading as words

_MAX_LEADING_WORDS = 2
"""More words before a value say something of their own, as in "Bring a passport and come at"."""


def list_unused(sentences: Iterable[Sentence]) -> list[str]:
    """Return each sentence of which nothing was taken, and what is left of the others.

    Each is an unbroken run of her words. Those that only lead up to a value are left out.
    """
    unused = []
    for sentence in sentences:
        if CUT not in sentence.rest:
            unused.append(sentence.typed)
            continue
        *pieces, last = sentence.rest.split(CUT)
        for piece in map(trim, [*map(_drop_lead, pieces), last]):
            unused += _find_as_typed(piece, sentence)
    return [re.sub(r"^\) ?| ?\($", "", line) for line in unused if not is_filler(line)]


def _find_as_typed(piece: str, sentence: Sentence) -> list[str]:
    """Return a piece, or else, if its dates were rewritten, the typed clauses that it is from."""
    if piece in sentence.typed:
        return [piece]
    content = {word for word in list_content_words(piece) if not names_time(word)}
    clauses = split_clauses(sentence.typed)
    return [clause for clause in clauses if content.intersection(list_content_words(clause))]


def select_whole_sentences(text: str, unused: Iterable[str]) -> list[str]:
    """Return the sentences of a text, as she typed them, that are among the unused lines whole."""
    wanted = set(map(only_words, unused))
    sentences = [
        each for line in normalise_filled(text.splitlines()) for each in split_sentences(line)
    ]
    return [each for each in dict.fromkeys(sentences) if only_words(each) in wanted]


def select_reason(text: str, unused: Iterable[str]) -> list[str]:
    """Return the unused words of the first line that has any which can be a reason.

    Later lines of a letter are seldom its reason, and end in a signature. Pieces that follow each
    other stay one, as she typed them: a full stop between them may be that of "Prof. Smith".
    """
    candidates = list(filter(_may_be_reason, map(_drop_open_end, unused)))
    for line in normalise_filled(text.splitlines()):
        if pieces := [piece for piece in candidates if piece in line]:
            whole = search(r"\W*".join(map(re.escape, pieces)), line)
            return [whole[0]] if whole else pieces
    return []


def _drop_open_end(piece: str) -> str:
    """Turn "Anna is ill, so the yearly review moves from 3 May to" into "Anna is ill"."""
    if not says(rf"\b(?:{words.TO_NEW_DATE}|{words.AT_PLACE})$", piece):
        return piece
    last_clause = split_clauses(piece)[-1]
    return trim(re.sub(rf"(?i)\b(?:{words.THEREFORE}) $", "", piece.removesuffix(last_clause)))


def _may_be_reason(piece: str) -> bool:
    """Return False for a greeting, a quoted line, and the "is off" that a date has left behind."""
    if is_courtesy(piece) or is_quoted(piece):
        return False
    return not is_filler(re.sub(rf"(?i){words.NEGATION}|\d", "", piece))


def _drop_lead(piece: str) -> str:
    """Turn "The hall is taken, so the council meets on " into "The hall is taken"."""
    lead = split_clauses(piece.rstrip(": —–-"))[-1]
    if is_reason(lead):
        return re.sub(rf"(?i)(?: {FILLER}){{1,9}}\W*$", "", piece)
    is_request = says(rf"\b(?:{words.REQUEST_WORDS})\b|{words.PUT_OFF}", lead)
    if not is_request and len(list_content_words(lead)) > _MAX_LEADING_WORDS:
        return piece
    return re.sub(rf"(?i)\b(?:{words.THEREFORE}) $", "", piece[: piece.rindex(lead)])
