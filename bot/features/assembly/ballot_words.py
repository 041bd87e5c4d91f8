"""Shows a ballot's question and the titles of its options, each reader's in their language.

They are stored in one language. Those of the ballot on the legal form are translated for as long
as they are the ready-made ones. Words that somebody typed are the same for everybody.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import cache
from zoneinfo import ZoneInfo

from bot.features.assembly.models import Ballot, Bilingual, Option
from bot.framework.i18n import Language, Translator
from bot.framework.screen import Text

LEGAL_FORM_QUESTION = Text("guide-question")
LEGAL_FORM_TITLES = {
    "association": Text("guide-option-association"),
    "ano": Text("guide-option-ano"),
    "ooo": Text("guide-option-ooo"),
    "nao": Text("guide-option-nao"),
    "fund": Text("guide-option-fund"),
    "economic_partnership": Text("guide-option-economic_partnership"),
    "existing_organisation": Text("guide-option-existing_organisation"),
    "other": Text("guide-option-other"),
}
_FORMER_ENGLISH_WORDS = {"guide-option-nao": "Non-public JSC (AO)"}
"""Other ready-made words, by locale key, that a stored ballot may have."""


def show_question(question: str, shorten: Callable[[str], str] = str) -> Text:
    """Return a question, or the title of an absentee vote that is named after it, for a screen."""
    words = _question_words(question)
    return bilingual_text(Bilingual(ru=shorten(words.ru), en=shorten(words.en)))


def show_wording(ballot: Ballot, shorten: Callable[[str], str] = str) -> Text:
    """Return the words that are voted on, with any correction. Each is shortened by itself."""
    question = show_question(ballot.question, shorten)
    return with_correction(question, shorten(ballot.correction or ""))


def with_correction(words: Text, correction: str | None) -> Text:
    """Put an editorial correction beside voted or signed words. It never replaces them."""
    if correction:
        return Text.of("resolution-corrected", text=words, correction=correction)
    return words


def show_title(option: Option) -> Text:
    return bilingual_text(title_words(option))


def show_titles(options: Iterable[Option], separator: str = "; ") -> Text:
    titles = [title_words(option) for option in options]
    ru = separator.join(title.ru for title in titles)
    en = separator.join(title.en for title in titles)
    return bilingual_text(Bilingual(ru=ru, en=en))


def show_stored_title(title: str) -> Text:
    """Return an option's title of which only the words are known, as in a decision."""
    for ready_made in LEGAL_FORM_TITLES.values():
        words = _recognise(title, ready_made)
        if not words.is_typed:
            return bilingual_text(words)
    return Text.of("as-is", text=title)


def translate_ballot(ballot: Ballot, language: Language) -> Ballot:
    """Return a copy to print in one language. It must never be saved or hashed."""
    options = []
    for option in ballot.options:
        options.append(replace(option, title=_pick(title_words(option), language)))
    question = _pick(_question_words(ballot.question), language)
    return replace(ballot, question=question, options=tuple(options))


def bilingual_text(words: Bilingual) -> Text:
    return Text.of("in-own-language", ru=words.ru, en=words.en)


def title_words(option: Option) -> Bilingual:
    return _recognise(option.title, LEGAL_FORM_TITLES.get(option.key))


def _question_words(question: str) -> Bilingual:
    return _recognise(question, LEGAL_FORM_QUESTION)


def _recognise(stored: str, ready_made: Text | None) -> Bilingual:
    """Return the ready-made words if `stored` is them in either language, or else `stored`."""
    if ready_made is not None:
        words = in_both_languages(ready_made.key)
        if stored in {words.ru, words.en}:
            return words
        if stored == _FORMER_ENGLISH_WORDS.get(ready_made.key):
            return Bilingual(ru=words.ru, en=stored)
    return Bilingual(ru=stored, en=stored)


@cache
def in_both_languages(key: str) -> Bilingual:
    """Return a message that has no variables."""
    translate = Translator(ZoneInfo("UTC")).to_plain_text
    return Bilingual(ru=translate(Text(key), Language.RU), en=translate(Text(key), Language.EN))


def _pick(words: Bilingual, language: Language) -> str:
    if language is Language.EN:
        return words.en
    return words.ru
