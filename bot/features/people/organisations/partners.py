"""Finds participants by their names, or by what their cards offer."""

from __future__ import annotations

from collections.abc import Iterable

from bot.features.people.models import Organisation
from bot.lib.parsing.matching import Term, list_keywords
from bot.lib.parsing.text import join_filled
from bot.lib.parsing.text_folding import contains_words, fold_spelling

ROOT_CHARS = 6
"""How much of a stem must match: enough for «стерильная» (sterile) to find «стерилизация»."""


def describe_offers(organisation: Organisation) -> str:
    details = organisation.details
    return join_filled("\n", (details.offers, details.specialisation))


def find_by_words(words: str, organisations: Iterable[Organisation]) -> list[Organisation]:
    """Return those whose names or INN have all the words, then those whose offers do."""
    terms = [Term(word, ROOT_CHARS) for word in list_keywords(words)]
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
