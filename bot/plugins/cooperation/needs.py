"""Needs, and the participants that are likely to meet one, judging by their cards."""

from __future__ import annotations

from collections.abc import Iterable

from bot.features.people.models import Organisation
from bot.features.people.organisations.partners import ROOT_CHARS, describe_offers
from bot.lib.parsing.matching import Term, list_keywords, stem
from bot.lib.parsing.text import filled_lines
from bot.lib.parsing.text_folding import fold_spelling
from bot.plugins.cooperation.vocabulary import GENERIC_OFFER_WORDS

_GENERIC_ROOTS = frozenset(stem(word)[:ROOT_CHARS] for word in GENERIC_OFFER_WORDS.split())


def find_suppliers(need: str, organisations: Iterable[Organisation]) -> list[Organisation]:
    """Return those whose offers or specialisation have words of a need, those with most first.

    Generic words, such as "services", count only if the need has no others.
    """
    words = list_keywords(need)
    specific_words = [word for word in words if stem(word)[:ROOT_CHARS] not in _GENERIC_ROOTS]
    terms = [Term(word, ROOT_CHARS) for word in specific_words or words]
    matches = []
    for organisation in organisations:
        offers = fold_spelling(describe_offers(organisation))
        if count := sum(term.occurs_in(offers) for term in terms):
            matches.append((count, organisation))
    matches.sort(key=lambda match: match[0], reverse=True)
    return [organisation for _count, organisation in matches]


def split_needs(text: str | None) -> list[str]:
    """Return the needs in a text, one per line, without repeats."""
    needs: dict[str, str] = {}
    for need in filled_lines(text):
        needs.setdefault(need.casefold(), need)
    return list(needs.values())
