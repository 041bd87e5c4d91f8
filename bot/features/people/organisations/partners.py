"""The participants that are likely to meet a need, judging by their cards."""

from __future__ import annotations

from collections.abc import Iterable

from bot.features.people.models import Organisation
from bot.lib.parsing.matching import Term, list_keywords, stem
from bot.lib.parsing.text_folding import contains_words, fold_spelling
from bot.lib.vocabulary.organisations import GENERIC_OFFER_WORDS

_ROOT_CHARS = 6
"""How much of a stem must match: enough for «стерильная» (sterile) to find «стерилизация»."""
_GENERIC_ROOTS = frozenset(stem(word)[:_ROOT_CHARS] for word in GENERIC_OFFER_WORDS.split())


def describe_offers(organisation: Organisation) -> str:
    details = organisation.details
    return "\n".join(text for text in (details.offers, details.specialisation) if text)


def find_suppliers(need: str, organisations: Iterable[Organisation]) -> list[Organisation]:
    """Return those whose offers or specialisation have words of a need, those with most first.

    Generic words, such as "services", count only if the need has no others.
    """
    words = list_keywords(need)
    specific_words = [word for word in words if stem(word)[:_ROOT_CHARS] not in _GENERIC_ROOTS]
    terms = [Term(word, _ROOT_CHARS) for word in specific_words or words]
    matches = []
    for organisation in organisations:
        offers = fold_spelling(describe_offers(organisation))
        if count := sum(term.occurs_in(offers) for term in terms):
            matches.append((count, organisation))
    matches.sort(key=lambda match: match[0], reverse=True)
    return [organisation for _count, organisation in matches]


def find_by_words(words: str, organisations: Iterable[Organisation]) -> list[Organisation]:
    """Return those whose names or INN have all the words, then those whose offers do."""
    terms = [Term(word, _ROOT_CHARS) for word in list_keywords(words)]
    by_name = []
    by_offer = []
    for organisation in organisations:
        details = organisation.details
        offers = fold_spelling(describe_offers(organisation))
        if contains_words(f"{details.short_name} {details.full_name} {details.inn or ''}", words):
            by_name.append(organisation)
        elif terms and all(term.occurs_in(offers) for term in terms):
            by_offer.append(organisation)
    return by_name + by_offer
