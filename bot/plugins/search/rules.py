"""Which entries a typed text finds, and in what order."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache

from bot.lib.parsing.matching import list_forms, list_keywords
from bot.lib.parsing.text_folding import fold_spelling, respell_in_lookalikes, spell_roughly
from bot.plugins.search.matching import Fragment, Keyword, correct_typo, list_words
from bot.plugins.search.models import Entry, Hit, Kind

_MAX_FOLDED_ENTRIES = 10_000
"""About as many as a busy cluster has after 25 years."""
_MIN_SOUNDED_CHARS = 5
_MAX_TERMS_TO_GUESS = 3
"""The most keywords in a text in which fragments are looked for and typos are corrected.

In a longer text, a word that is found nowhere is more likely to be beside the point than mistyped.
"""


@dataclass(frozen=True)
class Results:
    terms: Sequence[Keyword]
    """The words that were looked for, with typos corrected, the rarest first."""
    hits: Sequence[Hit]
    """What was found: the entries with the most words first.

    Among them the void ones come last, and otherwise the latest comes first.
    """
    corrections: Sequence[str]
    """The words that were taken in place of typed ones that are nowhere."""

    @property
    def has_record_with_all_words(self) -> bool:
        """Whether anything but a section has every word, as typed, in its own title or text."""
        records = (hit for hit in self.hits if hit.entry.kind is not Kind.SECTION)
        is_found = any(len(hit.words_in_text) == len(self.terms) for hit in records)
        return is_found and not self.corrections


def search(text: str, entries: Sequence[Entry], kind_names: Mapping[str, str]) -> Results:
    """Find the entries that have any keyword of a text, or only those that it cites by number.

    The name of an entry's kind, its number and its year count as words, but find it by themselves
    only if nothing else was typed.
    """
    keywords = list_keywords(text)
    if not keywords:
        return Results(terms=[], hits=[], corrections=[])
    texts = [_fold_entry(entry.title, entry.text) for entry in entries]
    names = {}
    for position, entry in enumerate(entries):
        if entry.names:
            names[position] = fold_spelling(entry.names)

    correctable_texts = [*map(fold_spelling, kind_names.values()), *texts]

    terms = []
    corrections = []
    positions: dict[str, set[int]] = {}
    for word in keywords:
        term = Keyword(word)
        in_names = {position for position, name in names.items() if term.is_part_of_name(name)}
        in_texts = _find_positions(term, texts)
        is_known = in_texts or _list_named_kinds(word, kind_names)
        if not is_known and len(keywords) <= _MAX_TERMS_TO_GUESS:
            term = Fragment(word)
            in_texts = _find_positions(term, texts)
            in_names = in_names or _find_in_other_alphabet(word, names)
            if not (in_texts or in_names) and (correction := _correct(word, correctable_texts)):
                corrections.append(correction)
                term = Keyword(correction)
                in_texts = _find_positions(term, texts)
        if term.word not in positions:
            terms.append(term)
            positions[term.word] = in_texts | in_names
    terms.sort(key=lambda term: len(positions[term.word]))

    hits = _list_hits(entries, positions, kind_names)
    hits.sort(key=lambda hit: _rank(hit, terms), reverse=True)
    return Results(terms, hits, corrections)


@lru_cache(maxsize=_MAX_FOLDED_ENTRIES)
def _fold_entry(title: str, text: str) -> str:
    """Fold an entry's words. Every search reads all entries, and few change between two of them."""
    return fold_spelling(f"{title}\n{text}")


def _rank(hit: Hit, terms: Sequence[Keyword]) -> tuple[int, bool, str, int]:
    """Order by the number of words, the void last, and then by date or else by the title.

    A word of the title counts for more than a part of one.
    """
    entry = hit.entry
    title_score = 0
    if not entry.day:
        title = fold_spelling(entry.title)
        for term in terms:
            title_score += term.occurs_in(title) + term.is_part_of_name(title)
    return hit.word_count, entry.void is None, entry.day, title_score


def _correct(word: str, texts: Sequence[str]) -> str | None:
    """Return what may be meant by a word that is nowhere: its look-alike, or it without a typo."""
    lookalike = respell_in_lookalikes(word)
    if lookalike and _find_positions(Keyword(lookalike), texts):
        return lookalike
    return correct_typo(word, texts)


def _find_in_other_alphabet(word: str, names: Mapping[int, str]) -> set[int]:
    """Return the positions of the names in which a word sounds, as "Medluch" does in «Медлуч»."""
    if len(word) < _MIN_SOUNDED_CHARS or not word.isalpha():
        return set()
    sound = spell_roughly(word)
    return {position for position, name in names.items() if sound in spell_roughly(name)}


def _find_positions(term: Keyword, texts: Sequence[str]) -> set[int]:
    return {position for position, text in enumerate(texts) if term.occurs_in(text)}


def _list_hits(
    entries: Sequence[Entry], positions: Mapping[str, set[int]], kind_names: Mapping[str, str]
) -> list[Hit]:
    """Return the entries that the words cite, as "minutes 8" does, or else all that they match.

    Args:
        positions: For each typed word, the positions of the entries that have it in their texts.
    """
    words_by_position: dict[int, set[str]] = defaultdict(set)
    words_by_kind: dict[str, set[str]] = defaultdict(set)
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
        if not (words_in_text or kind_words or typed_numbers):  # as most entries are
            continue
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


def _list_named_kinds(word: str, kind_names: Mapping[str, str]) -> set[str]:
    """Return the kinds that a word names, as "minutes" names `Kind.MINUTES`."""
    term = Keyword(word)
    return {kind for kind, names in kind_names.items() if term.occurs_in(fold_spelling(names))}


def _count_known(words: Sequence[str], text: str) -> int:
    """Count the words that occur in a text in any grammatical form."""
    known_forms: set[str] = set()
    for word in list_words(text):
        known_forms.update(list_forms(word))
    return sum(not known_forms.isdisjoint(list_forms(word)) for word in words)


@lru_cache(maxsize=1)
def _split_query(text: str) -> tuple[Sequence[str], Sequence[str]]:
    """Return a text's distinct words and its keywords. It is compared with each section in turn."""
    words = list(dict.fromkeys(list_words(text)))
    return words, list_keywords(text) or words


def asks_for(text: str, names: str, details: str = "") -> bool:
    """Return whether a text names a section, and has no keyword that is foreign to it.

    Args:
        names: Its label and synonyms. A text of filler words only, such as "where?", must consist
            of them.
        details: Other words that may be said of it, such as the title of a meeting.
    """
    words, keywords = _split_query(text)
    is_covered = _count_known(keywords, f"{names} {details}") == len(keywords)
    return is_covered and _count_known(words, names) > 0
