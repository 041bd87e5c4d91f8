"""Which entries a typed text finds, and in what order."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import chain, compress

from bot.features.search.models import Entry, Hit, Kind
from bot.lib.parsing.matching import Term, correct_typo, list_forms, list_keywords
from bot.lib.parsing.text_folding import fold_case, fold_words

_MAX_TERMS_WITH_TYPOS = 3
"""In a longer text, a word that is found nowhere is more likely just not the subject."""
_STATEMENT_WORDS = frozenset({"не", "нет", "я", "меня", "мы", "нас", "not", "no", "t", "i", "we"})
"""Negations and the first person; "t" is that of "won't"."""


@dataclass(frozen=True)
class Results:
    terms: Sequence[Term]
    """The words that were looked for, with typos corrected, the rarest first."""
    hits: Sequence[Hit]
    """Those with the most words first, and among them the latest."""
    corrections: Sequence[str]
    """The words that were taken in place of typed ones that are nowhere."""


def search(text: str, entries: Sequence[Entry], kind_names: Mapping[Kind, str]) -> Results:
    """Find the entries that have any keyword of a text, or only those that it cites by number.

    The name of an entry's kind, its number and its year count as words, but find it by themselves
    only if nothing else was typed.
    """
    typed = list_keywords(text)
    texts = [fold_case(f"{entry.title}\n{entry.text}") for entry in entries] if typed else []
    positions: dict[str, list[int]] = {}
    for word in typed:
        found = _find_positions(word, texts)
        is_known = found or _list_named_kinds(word, kind_names)
        may_be_typo = not is_known and len(typed) <= _MAX_TERMS_WITH_TYPOS
        if may_be_typo and (corrected := correct_typo(word, texts)):
            positions[corrected] = _find_positions(corrected, texts)
        else:
            positions[word] = found
    terms = [Term(word) for word in sorted(positions, key=lambda word: len(positions[word]))]

    def rank(hit: Hit) -> tuple[int, str, int]:
        if hit.entry.day:
            return hit.word_count, hit.entry.day, 0
        return hit.word_count, "", sum(term.occurs_in(fold_case(hit.entry.title)) for term in terms)

    hits = _list_hits(entries, positions, kind_names) if typed else []
    corrections = [word for word in positions if word not in typed]
    return Results(terms, sorted(hits, key=rank, reverse=True), corrections)


def _find_positions(word: str, texts: Sequence[str]) -> list[int]:
    return list(compress(range(len(texts)), map(Term(word).occurs_in, texts)))


def _list_hits(
    entries: Sequence[Entry], positions: Mapping[str, list[int]], kind_names: Mapping[Kind, str]
) -> list[Hit]:
    """`positions` says, for each word, which entries have it in their texts."""
    in_texts: dict[int, set[str]] = defaultdict(set)
    naming: dict[Kind, set[str]] = defaultdict(set)
    for word, found in positions.items():
        for position in found:
            in_texts[position].add(word)
        for kind in _list_named_kinds(word, kind_names):
            naming[kind].add(word)
    numbers = {word for word in positions if word.isdecimal()}
    hits, cited = [], []
    for position, entry in enumerate(entries):
        own_numbers = numbers and numbers & {str(entry.number), entry.day[:4]}
        in_text = in_texts.get(position, ())
        word_count = len(naming[entry.kind].union(own_numbers, in_text))
        is_complete = word_count == len(positions)
        if in_text or is_complete:
            hits.append(Hit(entry, word_count, in_text))
        is_numbered = is_complete and naming[entry.kind] and str(entry.number) in numbers
        if is_numbered and own_numbers == numbers:
            cited.append(hits[-1])
    return cited or hits


def _list_named_kinds(word: str, kind_names: Mapping[Kind, str]) -> set[Kind]:
    return {kind for kind, names in kind_names.items() if _count_known([word], names)}


def _count_known(words: Sequence[str], text: str) -> int:
    known = set(chain.from_iterable(map(list_forms, fold_words(text))))
    return sum(not known.isdisjoint(list_forms(word)) for word in words)


def asks_for(text: str, names: str, details: str = "") -> bool:
    """Return whether a text names a section, and has no keyword that is foreign to it.

    Args:
        names: Its label and synonyms. A text of filler words only, such as «где?», must consist
            of them.
        details: Other words that may be said of it, such as the title of a meeting.
    """
    words = fold_words(text)
    keywords = list_keywords(text) or words
    is_covered = _count_known(keywords, f"{names} {details}") == len(keywords)
    return is_covered and _count_known(words, names) > 0


def may_be_statement(text: str) -> bool:
    """Return whether a text may tell the organisers something, as «меня не будет» does."""
    return not (text.endswith("?") or _STATEMENT_WORDS.isdisjoint(fold_words(text)))
