"""Which entries a typed text finds, and in what order."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.features.search.models import Entry, Hit, Kind
from bot.lib.parsing.matching import Term, correct_typo, list_forms, list_keywords
from bot.lib.parsing.text_folding import fold_case, fold_words

_MAX_TERMS_WITH_TYPOS = 3
"""The most keywords in a text whose typos are corrected.

In a longer text, a word that is found nowhere is more likely to be beside the point than mistyped.
"""


@dataclass(frozen=True)
class Results:
    terms: Sequence[Term]
    """The words that were looked for, with typos corrected, the rarest first."""
    hits: Sequence[Hit]
    """What was found: the entries with the most words first, and among them the latest."""
    corrections: Sequence[str]
    """The words that were taken in place of typed ones that are nowhere."""


def search(text: str, entries: Sequence[Entry], kind_names: Mapping[Kind, str]) -> Results:
    """Find the entries that have any keyword of a text, or only those that it cites by number.

    The name of an entry's kind, its number and its year count as words, but find it by themselves
    only if nothing else was typed.
    """
    keywords = list_keywords(text)
    if not keywords:
        return Results(terms=[], hits=[], corrections=[])
    texts = [fold_case(f"{entry.title}\n{entry.text}") for entry in entries]
    positions = _locate_keywords(keywords, texts, kind_names)
    rarest_first = sorted(positions, key=lambda word: len(positions[word]))
    terms = [Term(word) for word in rarest_first]

    def rank(hit: Hit) -> tuple[int, str, int]:
        """Order by the number of words, then by date or, without one, by the words in the title."""
        if hit.entry.day:
            return hit.word_count, hit.entry.day, 0
        title = fold_case(hit.entry.title)
        return hit.word_count, "", sum(term.occurs_in(title) for term in terms)

    hits = _list_hits(entries, positions, kind_names)
    corrections = [word for word in positions if word not in keywords]
    return Results(terms, sorted(hits, key=rank, reverse=True), corrections)


def _locate_keywords(
    keywords: Sequence[str], texts: Sequence[str], kind_names: Mapping[Kind, str]
) -> dict[str, list[int]]:
    """Return, for each keyword, the positions of the texts that have it.

    A keyword that looks mistyped is replaced by its correction.
    """
    positions = {}
    for word in keywords:
        found_at = _find_positions(word, texts)
        is_known = found_at or _list_named_kinds(word, kind_names)
        correction = None
        if not is_known and len(keywords) <= _MAX_TERMS_WITH_TYPOS:
            correction = correct_typo(word, texts)
        if correction:
            positions[correction] = _find_positions(correction, texts)
        else:
            positions[word] = found_at
    return positions


def _find_positions(word: str, texts: Sequence[str]) -> list[int]:
    term = Term(word)
    return [position for position, text in enumerate(texts) if term.occurs_in(text)]


def _list_hits(
    entries: Sequence[Entry], positions: Mapping[str, list[int]], kind_names: Mapping[Kind, str]
) -> list[Hit]:
    """Return the entries that the words cite, as "minutes 8" does, or else all that they match.

    Args:
        positions: For each typed word, the positions of the entries that have it in their texts.
    """
    words_by_position: dict[int, set[str]] = defaultdict(set)
    words_by_kind: dict[Kind, set[str]] = defaultdict(set)
    for word, found_at in positions.items():
        for position in found_at:
            words_by_position[position].add(word)
        for kind in _list_named_kinds(word, kind_names):
            words_by_kind[kind].add(word)
    typed_numbers = {word for word in positions if word.isdecimal()}

    hits = []
    cited = []
    for position, entry in enumerate(entries):
        words_in_text = words_by_position.get(position, ())
        kind_words = words_by_kind[entry.kind]
        year = entry.day[:4]
        matching_numbers = typed_numbers & {str(entry.number), year}
        word_count = len(kind_words.union(matching_numbers, words_in_text))
        has_all_words = word_count == len(positions)
        if not (words_in_text or has_all_words):
            continue
        hit = Hit(entry, word_count, words_in_text)
        hits.append(hit)
        is_named_by_number = kind_words and str(entry.number) in typed_numbers
        if has_all_words and is_named_by_number and matching_numbers == typed_numbers:
            cited.append(hit)
    return cited or hits


def _list_named_kinds(word: str, kind_names: Mapping[Kind, str]) -> set[Kind]:
    """Return the kinds that a word names, as "minutes" names `Kind.MINUTES`."""
    return {kind for kind, names in kind_names.items() if count_known([word], names)}


def count_known(words: Sequence[str], text: str) -> int:
    """Count the words that occur in a text in any grammatical form."""
    known_forms: set[str] = set()
    for word in fold_words(text):
        known_forms.update(list_forms(word))
    return sum(not known_forms.isdisjoint(list_forms(word)) for word in words)


def asks_for(text: str, names: str, details: str = "") -> bool:
    """Return whether a text names a section, and has no keyword that is foreign to it.

    Args:
        names: Its label and synonyms. A text of filler words only, such as "where?", must consist
            of them.
        details: Other words that may be said of it, such as the title of a meeting.
    """
    words = fold_words(text)
    keywords = list_keywords(text) or words
    is_covered = count_known(keywords, f"{names} {details}") == len(keywords)
    return is_covered and count_known(words, names) > 0
