"""Directory search: query parsing, stemming and typos."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import timedelta
from enum import IntEnum

from bot.people.organisations.rules import (
    OrganisationDetails,
    Representative,
    normalise_name,
)

_MAX_EXCERPT_CHARS = 90
_MAX_QUERY_CHARS = 500
"""A saved query is in an index, whose entries PostgreSQL limits to about 2,700 bytes."""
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


SAVED_SEARCH_TTL = timedelta(days=30)


class SearchField(IntEnum):
    """A searchable field of an organisation's card. The stored value is its rank weight."""

    ANY = 0
    OTHER_PEOPLE = 1
    """Names that the public card does not show. Every higher value is public."""
    NEEDS = 5
    OFFERS = 10
    ADDRESS = 100
    SPECIALISATION = 500
    SPOKESPERSON = 1_000
    NAME = 10_000


@dataclass(frozen=True)
class Search:
    """A query to the directory."""

    words: str
    part: SearchField = SearchField.ANY
    """ANY for a normal search. NEEDS or OFFERS for a partner search in that field.

    In a partner search `words` are the user's own offers or needs, and any word may match.
    OFFERS covers the specialisation too.
    """


@dataclass(frozen=True)
class SearchMatch:
    """An organisation found by a search."""

    organisation_id: int
    part: SearchField
    """The highest-weighted field that matched."""


@dataclass(frozen=True)
class SearchResults:
    """The matches of a search, best first."""

    matches: Sequence[SearchMatch]
    is_partial: bool = False
    """True if no card has all the words, so the matches have only some of them."""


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


def stems_by_field(details: OrganisationDetails) -> dict[SearchField, list[str]]:
    """Return the stems to index for each field. NAME also covers the INN and OGRN."""
    return {
        SearchField.NAME: _unique_stems(
            details.short_name, details.full_name, details.inn, details.ogrn
        ),
        SearchField.SPECIALISATION: _unique_stems(details.specialisation),
        SearchField.ADDRESS: _unique_stems(details.address),
        SearchField.OFFERS: _unique_stems(details.offers),
        SearchField.NEEDS: _unique_stems(details.needs),
    }


def find_spokesperson(people: Sequence[Representative]) -> Representative | None:
    """Return the one person whom the public card names: the first who is not just a contact."""
    return next((person for person in people if not person.is_contact), None)


def name_stems_by_field(people: Sequence[Representative]) -> dict[SearchField, list[str]]:
    """Return the stems to index for the names of an organisation's current people."""
    spokesperson = find_spokesperson(people)
    others = [person.name for person in people if person is not spokesperson]
    return {
        SearchField.SPOKESPERSON: _unique_stems(spokesperson.name) if spokesperson else [],
        SearchField.OTHER_PEOPLE: _unique_stems(*others),
    }


def _unique_stems(*texts: str | None) -> list[str]:
    return list(dict.fromkeys(stem for text in texts if text for stem in extract_stems(text)))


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


def exclude_own_organisations(results: SearchResults, own_ids: Collection[int]) -> SearchResults:
    """Drop the user's own organisations from the results, unless matched by a name."""
    names = {SearchField.NAME, SearchField.SPOKESPERSON, SearchField.OTHER_PEOPLE}
    remaining = [
        match
        for match in results.matches
        if match.part in names or match.organisation_id not in own_ids
    ]
    return SearchResults(remaining, results.is_partial)
