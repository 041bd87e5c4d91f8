"""Finds a meeting's title among the words that other readers have left."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from bot.features.meetings.keys import TITLE
from bot.features.meetings.reading.places import EVENT, REQUEST
from bot.lib.parsing.clauses import EDGES, capitalise, is_filler
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.patterns import reword, says, search
from bot.lib.parsing.sentences import CUT, DateWords, Sentence, list_dates
from bot.lib.parsing.shapes import looks_like_person
from bot.lib.vocabulary import reading as words

_MAX_TITLE_CHARS = 120
_OUTSIDE_QUOTES = r"(?![^«“]{0,100}[»”])"
_SEPARATOR = rf"(?i)(?:[,;:!?()|>]| @ |{CUT}| [—–-] |{REQUEST}|https?\S+){_OUTSIDE_QUOTES}"
_LEADING = rf"(?i)^(?:(?:{words.SMALL_WORDS}|{words.BEFORE_TITLE}|{words.THEREFORE})(?::? |$))+"
_TRAILING = rf"(?i)(?: (?:{words.SMALL_WORDS}|{words.ONLINE}|{words.INSTEAD_OF})){{1,9}}$"


def read_title(reading: Reading, sentences: Sequence[Sentence], start: DateWords | None) -> None:
    """Fill in a title that has a label, and otherwise offer the likeliest phrase.

    Args:
        start: The words that say when the meeting is.
    """
    for sentence in sentences:
        title = Sentence(sentence.prose).find_labelled(words.TITLE_LABEL)
        if title and CUT not in title:
            reading.add(TITLE, [capitalise(re.sub(r"(?i)^(?:(?:re|fwd?): )+", "", title))])
            sentence.take_all()
            return
    if found := _choose_candidate(_find_candidates(sentences, start)):
        sentence, phrase = found
        sentence.take(phrase)
        reading.add(TITLE, [_to_title(phrase)], is_sure=False)


def _choose_candidate(candidates: Iterator[tuple[Sentence, str]]) -> tuple[Sentence, str] | None:
    """Return the first that says more than "meeting" alone, or else the very first."""
    first = None
    for pair in candidates:
        if not is_filler(pair[1]):
            return pair
        first = first or pair
    return first


def _find_candidates(
    sentences: Sequence[Sentence], start: DateWords | None
) -> Iterator[tuple[Sentence, str]]:
    """Yield what may be the title, the likeliest first.

    A phrase that names a kind of meeting leads: the nearest before the date, or else one after it
    or above it. Then come a heading, the first words beside the date, and the sentences below.
    """
    above = sentences
    below: Sequence[Sentence] = []
    beside = []
    nearest = []
    if start:
        above = sentences[: sentences.index(start.sentence)]
        below = sentences[len(above) + 1 :]
        beside = _list_phrases([start.sentence])
        lead = start.sentence.text.partition(start.text)[0]
        nearest = [pair for pair in reversed(beside) if pair[1] in lead]
    yield from filter(_names_event, [*nearest, *beside])
    phrases_above = _list_phrases([each for each in above if not list_dates([each])])
    yield from filter(_names_event, phrases_above)
    yield from (pair for pair in phrases_above if _is_heading(*pair))
    yield from (pair for pair in beside[:1] if _may_be_name(*pair))
    phrases_below = _list_phrases([each for each in below if not list_dates([each])])
    yield from filter(_names_event, phrases_below)


def _names_event(found: tuple[Sentence, str]) -> bool:
    return says(EVENT, found[1])


def _may_be_name(sentence: Sentence, phrase: str) -> bool:
    """Return False for a person, and for a single plain word unless the sentence begins with it.

    Nor is the word of "Colleagues, …" a name.
    """
    if sentence.prose.partition(phrase)[0].count(CUT) > 1:  # after the place come only remarks
        return False
    if " " in phrase:
        return not (phrase.istitle() and not phrase.isascii() and looks_like_person(phrase))
    return "-" in phrase or says(rf"^{re.escape(phrase)}(?!, \w)", sentence.prose)


def _is_heading(sentence: Sentence, phrase: str) -> bool:
    """Return whether a phrase of several words is all that its line says, without a full stop."""
    if len(sentence.text) > 2 * _MAX_TITLE_CHARS:
        return False
    is_whole = is_filler(re.sub(_LEADING, "", sentence.rest).replace(phrase, ""))
    return is_whole and " " in phrase and not says(r"[.,:?]$|\d", sentence.text)


def _list_phrases(sentences: Sequence[Sentence]) -> list[tuple[Sentence, str]]:
    """Cut at punctuation and at such words as "we invite you", and trim what leads up to a name."""
    phrases = []
    for sentence in sentences:
        for piece in re.split(_SEPARATOR, sentence.prose):
            phrase = _cut_before_event(piece.strip(EDGES))
            phrase = re.sub(_TRAILING, "", re.sub(_LEADING, "", phrase))
            if _may_be_title(phrase):
                phrases.append((sentence, phrase))
    return phrases


def _cut_before_event(phrase: str) -> str:
    """Turn "the engineers to a workshop on welding" into "a workshop on welding"."""
    event = search(EVENT, phrase)
    lead = event and search(rf"^.*\b(?:{words.BEFORE_EVENT}) ", phrase[: event.start()])
    return phrase[lead.end() :] if lead else phrase


def _may_be_title(phrase: str) -> bool:
    """Return False for a greeting, a label, an address, a denial, an order or those invited."""
    label = rf"(?:(?:{words.BEFORE_LABEL}) )?(?:{words.PLACE_LABEL}|{words.WHEN_LABEL})$"
    if says(rf"^(?:{words.GREETING}|{label})|@|{words.NEGATION}", phrase):
        return False
    if says(rf"^(?:{words.NOT_A_NAME})\b", phrase) and not says(f"^{EVENT}", phrase):
        return False
    return says(r"[^\W\d]{3}", phrase) and len(phrase) <= _MAX_TITLE_CHARS


def _to_title(phrase: str) -> str:
    if phrase.isupper() and " " in phrase:
        phrase = phrase.lower()
    return capitalise(reword(phrase, words.TO_NOMINATIVE))
