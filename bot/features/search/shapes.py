"""Tells from its grammar alone whether a typed text is a few words to search for, or is speech.

Nothing here knows what people write about. A name or a topic is a noun phrase, and everything else
gives itself away: by a pronoun, a negation, a verb, a second sentence or a smiley.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto
from itertools import dropwhile

from bot.lib.parsing.text_folding import fold_spelling, fold_words, simplify_characters
from bot.lib.vocabulary import messages as vocabulary

MAX_PHRASE_WORDS = 10
_MAX_BARE_NUMBER_CHARS = 5
"""The longest text of digits that is an answer, such as "2" or "11:00", rather than an INN."""

_VERB = re.compile(vocabulary.VERB_PATTERN)
_OPENING_VERB = re.compile(vocabulary.OPENING_VERB_PATTERN)
_WORD = re.compile(r"(?<![\w@/.-])[^\W\d_]+(?:['’][^\W\d_]+)?(?![\w@-]|\.\w)")
"""A word that stands alone: not a part of an address, of initials or of a hyphenated name."""
_NUMBER_SIGN = re.compile(r"\bno\.? ?(?=\d)", re.IGNORECASE)
"""The "no." of "minutes no. 8", which is no negation."""
_SENTENCE_BREAK = re.compile(r"(?:\w{5}\.|[!?])\s+\w|\S\s*\n\s*\S")
"""A full stop after a short word is taken for an abbreviation's, as in "No. 8"."""
_EXCLAMATION_OR_SMILEY = re.compile(r"!|^[^(]*[)]|[(]$|[\u2600-\u27bf\U0001f300-\U0001faff]")
_LEAD_IN_WORDS = vocabulary.GREETINGS | vocabulary.OPENING_PARTICLES
_SPEECH_WORDS = vocabulary.PERSONAL_WORDS | vocabulary.NEGATIONS | vocabulary.SENTENCE_WORDS


class Shape(Enum):
    """What a text is, grammatically."""

    PHRASE = auto()
    """A name or a topic: "draft charter"."""
    LOOKUP = auto()
    """A question that a search may answer: "who does sterilisation?"."""
    QUESTION = auto()
    """Any other text that opens with a question word: "when is the meeting?"."""
    STATEMENT = auto()
    """Anything else that is said to somebody: "we cannot come", "is there parking?", "+"."""


@dataclass(frozen=True)
class Reading:
    """What grammar tells of a text."""

    shape: Shape
    possible_verbs: tuple[str, ...] = ()
    """The folded words of a phrase that end as verbs do. If one is a verb, this is a statement."""
    is_personal: bool = False
    """Whether a question speaks of "me" or "you", and so may be meant for a human."""

    def is_phrase_in(self, text: str) -> bool:
        """Return whether it is a phrase, given a text that it was found in.

        Whatever looks like a verb, but stands there exactly as it was typed, is taken for a noun.
        """
        if self.shape is not Shape.PHRASE:
            return False
        if not self.possible_verbs:
            return True
        return set(self.possible_verbs) <= set(fold_words(fold_spelling(text)))


def read(text: str) -> Reading:
    """Return the shape of a plain text in Russian or English."""
    text = simplify_characters(text)  # a soft hyphen or a stress mark would split a word
    all_words = _list_words(text)
    if all_words and vocabulary.GREETINGS.issuperset(all_words):
        return Reading(Shape.PHRASE)  # a bare greeting names the menu
    words = list(dropwhile(_LEAD_IN_WORDS.__contains__, all_words))
    has_lead_in = len(words) < len(all_words)
    sentence_count = len(_SENTENCE_BREAK.findall(text)) + 1
    if sentence_count > 1 + has_lead_in or _has_nothing_to_look_for(text):
        return Reading(Shape.STATEMENT)

    question_shape = _find_question_shape(words)
    if question_shape is not None:
        is_personal = not vocabulary.PERSONAL_WORDS.isdisjoint(words)
        return Reading(question_shape, is_personal=is_personal)
    if has_lead_in or _is_speech(text, words):
        return Reading(Shape.STATEMENT)
    return Reading(Shape.PHRASE, _list_possible_verbs(words))


def _list_words(text: str) -> list[str]:
    """Return the folded words, without the abbreviations among them, such as "IT"."""
    is_shouted = text.isupper()
    words = []
    for word in _WORD.findall(_NUMBER_SIGN.sub("", text)):
        is_abbreviation = len(word) > 1 and word.isupper() and not is_shouted
        if not is_abbreviation:
            words += fold_words(fold_spelling(word))
    return words


def _has_nothing_to_look_for(text: str) -> bool:
    """Return whether a text is only signs or a short number, as "+" and "2" are."""
    if any(character.isalpha() for character in text):
        return False
    return len(text) <= _MAX_BARE_NUMBER_CHARS or not fold_words(text)


def _find_question_shape(words: Sequence[str]) -> Shape | None:
    """Return the kind of question that the first word opens; a preposition may stand before it.

    A negation makes it a complaint or an excuse: "why was I not invited".
    """
    if not vocabulary.NEGATIONS.isdisjoint(words):
        return None
    opening = next(dropwhile(vocabulary.PREPOSITIONS.__contains__, words), "")
    if opening in vocabulary.LOOKUP_OPENINGS:
        return Shape.LOOKUP
    if opening in vocabulary.QUESTION_OPENINGS:
        return Shape.QUESTION
    return None


def _is_speech(text: str, words: Sequence[str]) -> bool:
    if len(words) > MAX_PHRASE_WORDS or not _SPEECH_WORDS.isdisjoint(words):
        return True
    if words and words[0] in vocabulary.PREPOSITIONS:
        return True
    return _EXCLAMATION_OR_SMILEY.search(text) is not None


def _list_possible_verbs(words: Sequence[str]) -> tuple[str, ...]:
    verbs = [word for word in words if _VERB.fullmatch(word)]
    if words and _OPENING_VERB.fullmatch(words[0]):
        verbs.append(words[0])
    return tuple(verbs)
