"""The participants that are likely to meet a need, judging by their cards."""

from __future__ import annotations

from collections.abc import Iterable

from bot.features.people.models import Organisation
from bot.lib.parsing.matching import Term, list_keywords, stem
from bot.lib.parsing.text_folding import fold_case

_ROOT_CHARS = 6
"""So that «стерильная» finds «стерилизация»."""
_GENERIC_WORDS = (
    "услуги продукция товары оборудование производство материалы изделия работы компания"
    " система решения технологии разработка поставка продажа медицинский современный различный"
    " services products equipment production materials works systems solutions technologies"
    " development supply medical supplier manufacturer contractor partner"
    " поставщик производитель подрядчик партнер"
)
"""They are on too many cards to tell one partner from another."""
_GENERIC_ROOTS = frozenset(stem(word)[:_ROOT_CHARS] for word in _GENERIC_WORDS.split())


def describe_offers(organisation: Organisation) -> str:
    details = organisation.details
    return "\n".join(filter(None, (details.offers, details.specialisation)))


def find_suppliers(need: str, organisations: Iterable[Organisation]) -> list[Organisation]:
    """Return those whose offers or specialisation have any telling word of a need, best first."""
    words = list_keywords(need)
    telling = [word for word in words if stem(word)[:_ROOT_CHARS] not in _GENERIC_ROOTS]
    terms = [Term(word, _ROOT_CHARS) for word in telling or words]
    counted = []
    for organisation in organisations:
        offers = fold_case(describe_offers(organisation))
        if count := sum(term.occurs_in(offers) for term in terms):
            counted.append((count, organisation))
    return [organisation for _count, organisation in sorted(counted, key=lambda pair: -pair[0])]
