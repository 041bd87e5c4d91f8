"""Reads totals as a secretary says them: "for 12, against 2, 1 abstained", or by option names."""

from __future__ import annotations

import re

from bot.features.assembly.models import ABSTAIN, AGAINST, AGAINST_ALL, FOR, Ballot
from bot.lib.parsing.matching import list_forms
from bot.lib.parsing.text_folding import fold_case
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import ballots as vocabulary

_BUILT_IN_PATTERNS = {
    FOR: vocabulary.TOTAL_FOR_PATTERN,
    AGAINST: vocabulary.TOTAL_AGAINST_PATTERN,
    AGAINST_ALL: vocabulary.TOTAL_AGAINST_PATTERN,
    ABSTAIN: vocabulary.TOTAL_ABSTAIN_PATTERN,
}
_LIST_NUMBER = re.compile(r"^ *[0-9]{1,2}[.)] +(?=\D)", re.MULTILINE)
"""The "2." of a line that was copied from the list of choices."""
_NUMBER = "|".join(["[0-9]{1,6}", *vocabulary.TOTAL_NUMBER_WORDS])


def read_worded_totals(ballot: Ballot, text: str) -> list[int]:
    """Return a number for each of `Ballot.keys`; 0 for a choice that the text does not name.

    Raises:
        Refusal: Unless the text is pairs of a choice and its number, each choice at most once.
    """
    titles = {_plain(option.title): option.key for option in ballot.options}
    parts = _split(ballot, text, list(titles))
    if not parts or len(parts) % 2:
        raise Refusal("paper-not-understood")

    totals = {}
    for index in range(0, len(parts), 2):
        name, number = parts[index : index + 2]
        if name not in titles and re.fullmatch(_NUMBER, name):  # "12 for"
            name, number = number, name
        key = _find_key(ballot, name, titles)
        if key is None or key in totals or not re.fullmatch(_NUMBER, number):
            raise Refusal("paper-not-understood")
        totals[key] = int(vocabulary.TOTAL_NUMBER_WORDS.get(number, number))
    return [totals.get(key, 0) for key in ballot.keys]


def _plain(text: str) -> str:
    """Return only the words, numbers and commas, in lower case and with single spaces."""
    with_commas = re.sub(r"[;\n]", ",", fold_case(text))
    return " ".join(re.findall(r"\d+|[^\W\d_]+|,", with_commas))


def _split(ballot: Ballot, text: str, titles: list[str]) -> list[str]:
    """Return the numbers and the names between them. A title such as "Plant 12" stays whole."""
    longest_first = sorted(filter(None, titles), key=len, reverse=True)
    separator = "|".join([*longest_first, _NUMBER])
    fillers = vocabulary.TOTAL_FILLER_PATTERN
    if not ballot.is_for_or_against:  # "for Orlova 7" names an option
        fillers += f"|{vocabulary.TOTAL_FOR_PATTERN}"

    parts = []
    for part in re.split(rf"(\b(?:{separator})\b|,)", _plain(_LIST_NUMBER.sub("", text))):
        if part in titles:
            parts.append(part)
        elif words := _plain(re.sub(rf"\b(?:{fillers})\b|,", "", part)):
            parts.append(words)
    return parts


def _find_key(ballot: Ballot, name: str, titles: dict[str, str]) -> str | None:
    """Return the one choice that has this name, or all its words in any grammatical case."""
    if titles.get(name) in ballot.keys:
        return titles[name]
    for key in ballot.built_in_choices:
        if re.fullmatch(_BUILT_IN_PATTERNS[key], name):
            return key
    keys = [key for title, key in titles.items() if _has_words(title, name)]
    if len(keys) == 1 and keys[0] in ballot.keys:
        return keys[0]
    return None


def _has_words(title: str, words: str) -> bool:
    title_forms = {form for word in title.split() for form in list_forms(word)}
    return all(list_forms(word) & title_forms for word in words.split())
