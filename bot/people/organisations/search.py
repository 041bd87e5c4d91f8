"""Finds participants by the word stems of their cards. It reads them all; there is no index."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache

from bot.people.models import Organisation
from bot.people.organisations.rules import normalise_name

_MAX_EXCERPT_CHARS = 90
_MAX_QUERY_CHARS = 500
_STOP_WORD = re.compile(
    "а|без|в|во|для|до|за|и|из|или|к|на|над|не|о|об|от|по|под|при|с|со|у"
    "|a|an|and|at|by|for|from|in|of|on|or|the|to|with"
)
_OFFERING_VERB = (
    r"(с?дела|уме|выпуска|предлага|поставля|оказыва|изготавлива|прода)([её]т|ют|ть)"
    r"|(производ|провод|изготов|постав)(ит|ят|ить)|занима[ею]тся|может|могут"
    r"|can|does|do|(make|offer|sell|provide|produce|manufacture)s?|suppl(y|ies)"
)
_FILLER = (
    r"у нас|в кластере|нам|мне|из них|здесь|есть|кто|who|here|me|an?"
    r"|(поставщик|производител|подрядчик)\w{0,2}|(supplier|manufacturer)s? (of|for)"
)
SEARCH_REQUEST = (
    r"(найди(те)?|найти|ищу|ищем|нуж(ен|на|ны)|у кого есть|где (купить|заказать)"
    rf"|find|looking for|need(?! to\b)|(кто|who)(-нибудь|-то)?( ({_FILLER}))* ({_OFFERING_VERB}))"
    r"\b(?! (помощь|help|ли)\b)"
)
"""A pattern for phrases that explicitly ask for a partner: «ищу», «кто делает», "who does"."""

_QUERY_PREFIX = re.compile(
    rf"^(.*?\b{SEARCH_REQUEST}|нужно|покажи(те)?|у кого|кто|who|show"
    r"|((дайте|какой|нужен) )?(телефон|почта|контакты)|как (связаться с|позвонить)"
    r"|(phone( number)?|email|contacts?) (of|for)|how (do i|can i|to) (contact|reach))\b[\s,:]*"
    rf"(({_FILLER}|{_OFFERING_VERB})[\s,:]+)*",
    re.IGNORECASE,
)
"""Everything before the search terms."""

_WORD_ENDING = re.compile(
    r"(?<=\w{3})(иями|ями|ами|иях|ях|ах|иям|ям|ам|ией|ей|ой|ий|ый|ов|ев|ия|ие|ии|ию|ыми|ими"
    r"|ого|его|ому|ему|ая|яя|ое|ее|ые|ую|юю|ых|их|ым|им|ом|ем|[аоеыиуюяьйs])$"
)
"""The longest Russian ending or English plural "s" that leaves three characters."""

_MIN_FUZZY_STEM_CHARS = 4
_PARTNER_STEM_CHARS = 6
"""So that «стерильная» finds «стерилизация»."""


def can_be_query(text: str) -> bool:
    """Return whether text is one line and no short reply, such as «да», that starts many words."""
    is_abbreviation = text.isupper() and len(text) == _MIN_FUZZY_STEM_CHARS - 1
    is_long_enough = is_abbreviation or len(text) >= _MIN_FUZZY_STEM_CHARS
    return is_long_enough and "\n" not in text and not text.endswith("!")


def extract_query(text: str) -> str:
    """Strip a leading search phrase and trailing question marks from text.

    «Найди, кто у нас делает стерилизацию?» gives «стерилизацию». The phrase stays if nothing
    searchable would be left. A very long text is cut.
    """
    question = text[:_MAX_QUERY_CHARS].rstrip("? ")
    query = _QUERY_PREFIX.sub("", question)
    return query if extract_stems(query) else question


def extract_stems(text: str) -> list[str]:
    """Return the distinct case-folded word stems of a text, in order, without stop words.

    Text made only of digits, spaces and hyphens gives a single stem: its digits.
    """
    if re.fullmatch(r"[\d\s-]+", text):
        return ["".join(re.findall(r"\d", text))]
    words = (word for word in normalise_name(text).split() if not _STOP_WORD.fullmatch(word))
    return list(dict.fromkeys(_WORD_ENDING.sub("", word) for word in words))


_GENERIC_STEMS = frozenset(
    stem[:_PARTNER_STEM_CHARS]
    for stem in extract_stems(
        "услуги продукция товары оборудование производство материалы изделия работы компания"
        " система решения технологии разработка поставка продажа медицинский современный различный"
        " services products equipment production materials works systems solutions technologies"
        " development supply medical supplier manufacturer contractor partner"
        " поставщик производитель подрядчик партнёр"
    )
)
"""Shortened stems too common on cards to be useful for matching partners."""


def extract_distinctive_stems(text: str) -> list[str]:
    """Return shortened stems without generic ones like "services", unless all are generic."""
    stems = list(dict.fromkeys(stem[:_PARTNER_STEM_CHARS] for stem in extract_stems(text)))
    return [stem for stem in stems if stem not in _GENERIC_STEMS] or stems


def typo_variants(stem: str) -> set[str]:
    """Return the stem and every string made by deleting one character from it.

    Two words that differ by one substitution, insertion, deletion or swap of neighbours share a
    variant. A stem under four characters has only itself.
    """
    if len(stem) < _MIN_FUZZY_STEM_CHARS:
        return {stem}
    return {stem, *(stem[:index] + stem[index + 1 :] for index in range(len(stem)))}


def best_matching_excerpt(text: str, query: str) -> str:
    """Return the line or ";"-separated part that best matches a query, cut to 90 chars."""
    query_stems = tuple(extract_distinctive_stems(query))
    lines = [line.strip(" .,") for line in re.split(r"[\n;]", text) if line.strip(" .,")]
    best = max(
        lines,
        key=lambda line: sum(stem.startswith(query_stems) for stem in extract_stems(line)),
        default="",
    )
    if len(best) <= _MAX_EXCERPT_CHARS:
        return best
    return f"{best[:_MAX_EXCERPT_CHARS].rsplit(' ', 1)[0]}…"


@dataclass(frozen=True)
class Match:
    organisation: Organisation
    text: str
    """The text of its card that fits best."""
    is_name: bool
    """Whether that is its name, one of its numbers or the name of one of its people."""
    is_need: bool = False


@lru_cache(maxsize=20_000)
def _stems(text: str) -> tuple[str, ...]:
    return tuple(extract_stems(text))


def _count_terms(terms: Sequence[tuple[str, ...]], stems: Sequence[str]) -> int:
    """Return how many terms start one of the stems. A term is the spellings of one word."""
    return sum(any(stem.startswith(spellings) for stem in stems) for spellings in terms)


def _list_spellings(stem: str, known: Iterable[str]) -> tuple[str, ...]:
    """Return the stem and, if no card has it, the known stems that are one typo away."""
    known = set(known)
    if any(each.startswith(stem) for each in known):
        return (stem,)
    variants = typo_variants(stem)
    return (stem, *(each for each in known if variants & typo_variants(each)))


def search(
    query: str, organisations: Sequence[Organisation], people: Mapping[int, Sequence[str]]
) -> tuple[list[Match], bool]:
    """Return the matches, best first, and whether they have all the words rather than some.

    Args:
        people: By organisation, the names of those people whom the user may see.
    """
    cards = [(each, *_list_texts(each, people.get(each.id, ()))) for each in organisations]
    known = {stem for _, names, rest in cards for text in names + rest for stem in _stems(text)}
    terms = [_list_spellings(stem, known) for stem in extract_stems(query) if stem]
    ranked = []
    for organisation, names, rest in cards:
        texts = names + rest
        if count := _count_terms(terms, [stem for text in texts for stem in _stems(text)]):
            best = max(texts, key=lambda text: _count_terms(terms, _stems(text)))
            field = 0 if best in names else rest.index(best) + 1
            ranked.append(
                (
                    count,
                    field,
                    Match(
                        organisation,
                        best,
                        is_name=not field,
                        is_need=best == organisation.details.needs,
                    ),
                )
            )
    ranked.sort(key=lambda each: (-each[0], each[1]))
    complete = [match for count, _field, match in ranked if count == len(terms)]
    return complete or [match for _count, _field, match in ranked], bool(complete)


def _list_texts(organisation: Organisation, people: Sequence[str]) -> tuple[list[str], list[str]]:
    """Return the names and numbers of a card, and the rest of it by falling importance."""
    details = organisation.details
    names = (details.short_name, details.full_name, details.inn, details.ogrn, *people)
    rest = (details.specialisation, details.offers, details.address, details.needs)
    return list(filter(None, names)), [text or "" for text in rest]


def describe_offers(organisation: Organisation) -> str:
    details = organisation.details
    return "\n".join(filter(None, (details.offers, details.specialisation)))


def find_suppliers(need: str, organisations: Iterable[Organisation]) -> list[Organisation]:
    """Return those whose offers or specialisation have any telling word of a need, best first."""
    terms = [(stem,) for stem in extract_distinctive_stems(need) if stem]
    counted = [(_count_terms(terms, _stems(describe_offers(each))), each) for each in organisations]
    return [each for count, each in sorted(counted, key=lambda pair: -pair[0]) if count]
