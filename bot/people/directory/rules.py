"""Directory search (query parsing, stemming, typos) and rules for contact requests."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import IntEnum

from bot.people.organisations.rules import Particulars, folded
from bot.refusal import Refusal

STAYS = timedelta(days=1)
"""How long typed text still counts as a search if no other screen was opened."""

_LONGEST_NAME = 120
_LONGEST_CALL = 3
"""Longer text that matches nothing is treated as a message, not as a search."""

_LINE = 90
_SMALL = re.compile(
    "а|без|в|во|для|до|за|и|из|или|к|на|над|не|о|об|от|по|под|при|с|со|у"
    "|a|an|and|at|by|for|from|in|of|on|or|the|to|with"
)
_ASKING = re.compile(
    r"^((найди(те)?|найти|покажи(те)?|ищу|ищем|кто|у кого|who|find|show)\b[\s,:]*)+"
    r"((у нас|нам|мне|из них|здесь|есть|может|могут|умеет|умеют"
    r"|(с)?дела(ет|ют|ть)|производ(ит|ят|ить)|выпуска(ет|ют)|занима(ет|ют)ся|предлага(ет|ют)"
    r"|here|can|does|do|makes?|offers?|me)\b[\s,:]*)*",
    re.IGNORECASE,
)
"""Leading phrases such as "find" or "who makes", which are not search terms."""

_ENDING = re.compile(
    r"(?<=\w{3})(иями|ями|ами|иях|ях|ах|иям|ям|ам|ией|ей|ой|ий|ый|ов|ев|ия|ие|ии|ию|ыми|ими"
    r"|ого|его|ому|ему|ая|яя|ое|ее|ые|ую|юю|ых|их|ым|им|ом|ем|[аоеыиуюяьйs])$"
)
"""The longest Russian ending or English plural "s" that leaves three characters."""

_SHORTEST_WITH_A_SLIP = 4

PAUSE = timedelta(days=30)
"""Minimum time between contact requests from one organisation to the same other one."""

HEARD_WITHIN = timedelta(minutes=15)
"""Time allowed for delivery attempts before checking if a request reached anyone."""


class Part(IntEnum):
    """A searchable field of an organisation's card. The stored value is its rank weight."""

    ANY = 0
    NEEDS = 5
    OFFERS = 10
    ADDRESS = 100
    SPECIALISATION = 500
    NAME = 10_000


@dataclass(frozen=True)
class Search:
    """A person's saved directory search."""

    id: int
    words: str
    """The query; "" lists all participants."""
    cluster_role: str
    """Role to filter by; "" for no filter."""
    part: Part
    """ANY for a normal search. NEEDS or OFFERS for a partner search in that field.

    In a partner search `words` are the user's own offers or needs, and any word may match.
    """
    page: int
    """The zero-based page last viewed."""
    looked_at: datetime


@dataclass(frozen=True)
class Match:
    """An organisation found by a search."""

    organisation_id: int
    part: Part
    """The highest-weighted field that matched."""


@dataclass(frozen=True)
class Matches:
    """The matches of a search, best first."""

    found: Sequence[Match]
    is_near: bool = False
    """True if no card has all the words, so the matches have only some of them."""


def is_on_screen(search: Search | None, *, pressed_at: datetime | None, now: datetime) -> bool:
    """Return whether a search is the last thing the user opened, within the past day.

    Args:
        search: The user's latest search, if any.
        pressed_at: When they last used a button or command; None if unknown, as after a restart.
        now: The current time.
    """
    if search is None or now - search.looked_at > STAYS:
        return False
    return pressed_at is None or pressed_at <= search.looked_at


def may_be_name(text: str) -> bool:
    """Return whether text is one line of up to 120 characters that does not end in "!"."""
    return len(text) <= _LONGEST_NAME and "\n" not in text and not text.endswith("!")


def is_call(text: str) -> bool:
    """Return whether text should count as a search even if it matches nothing.

    True if it starts like «кто делает…» or "find…", or is at most three words and not a question.
    Other questions are meant for the organisers.
    """
    if sought_in(text) != text.rstrip("? "):
        return True
    return len(text.split()) <= _LONGEST_CALL and not text.endswith("?")


def sought_in(text: str) -> str:
    """Strip a leading search phrase and trailing question marks from text.

    «Найди, кто у нас делает стерилизацию?» gives «стерилизацию». The phrase stays if nothing
    searchable would be left.
    """
    asked = text.rstrip("? ")
    found = _ASKING.sub("", asked)
    return found if stems(found) else asked


def stems(text: str) -> list[str]:
    """Return the distinct case-folded word stems of a text, in order, without stop words.

    Text made only of digits, spaces and hyphens gives a single stem: its digits.
    """
    if re.fullmatch(r"[\d\s-]+", text):
        return ["".join(re.findall(r"\d", text))]
    words = (word for word in folded(text).split() if not _SMALL.fullmatch(word))
    return list(dict.fromkeys(_ENDING.sub("", word) for word in words))


_GENERAL = frozenset(
    stems(
        "услуги продукция товары оборудование производство материалы изделия работы компания"
        " система решения технологии разработка поставка продажа медицинский современный различный"
        " services products equipment production materials works systems solutions technologies"
        " development supply medical"
    )
)
"""Stems too common on cards to be useful for matching partners."""


def telling(text: str) -> list[str]:
    """Return a text's stems without generic ones like "services", unless all are generic."""
    found = stems(text)
    return [stem for stem in found if stem not in _GENERAL] or found


def slips(stem: str) -> set[str]:
    """Return the stem and every string made by deleting one character from it.

    Two words that differ by one substitution, insertion, deletion or swap of neighbours share a
    variant. A stem under four characters has only itself.
    """
    if len(stem) < _SHORTEST_WITH_A_SLIP:
        return {stem}
    return {stem, *(stem[:place] + stem[place + 1 :] for place in range(len(stem)))}


def stems_of(p: Particulars) -> dict[Part, list[str]]:
    """Return the stems to index for each field. NAME also covers the INN and OGRN."""
    return {
        Part.NAME: _together(p.short_name, p.full_name, p.inn, p.ogrn),
        Part.SPECIALISATION: stems(p.specialisation),
        Part.ADDRESS: stems(p.address),
        Part.OFFERS: stems(p.offers),
        Part.NEEDS: stems(p.needs),
    }


def _together(*texts: str) -> list[str]:
    return list(dict.fromkeys(stem for text in texts for stem in stems(text)))


def excerpt(text: str, sought: str) -> str:
    """Return the line or ";"-separated part that best matches a query, cut to 90 chars."""
    wanted = tuple(stems(sought))
    lines = [line.strip(" .,") for line in re.split(r"[\n;]", text) if line.strip(" .,")]
    best = max(lines, key=lambda line: sum(s.startswith(wanted) for s in stems(line)), default="")
    return best if len(best) <= _LINE else f"{best[:_LINE].rsplit(' ', 1)[0]}…"


def others(matches: Matches, own: Collection[int]) -> Matches:
    """Drop the user's own organisations from the results, unless matched by name."""
    found = [m for m in matches.found if m.part is Part.NAME or m.organisation_id not in own]
    return Matches(found, matches.is_near)


@dataclass(frozen=True)
class Acquaintance:
    """One organisation's request for contact details of another.

    It can be passed as a `Recipient` to notify the requester.
    """

    id: int
    asker_id: int
    name: str
    """The requester's name; `language` and `position` are also the requester's."""
    language: str
    position: str
    from_organisation_id: int
    asking: str
    organisation_id: int
    """The organisation that receives the request."""
    asked: str
    words: str
    """The requester's message, or ""."""
    asked_at: datetime
    answered_by: int | None
    """Person id of the representative who answered last."""
    answered_at: datetime | None
    is_made: bool
    holds: bool
    """True while both are participants and the requester still represents theirs."""

    @property
    def person_id(self) -> int:
        """The requester, who is notified of the response."""
        return self.asker_id

    @property
    def waits(self) -> bool:
        return self.holds and self.answered_at is None


def recent(latest: Acquaintance | None, now: datetime) -> Acquaintance | None:
    """Return `last_request` if it was made within CONTACT_REQUEST_COOLDOWN, else None."""
    return latest if latest and now < latest.asked_at + PAUSE else None


def check_may_ask(latest: Acquaintance | None, now: datetime) -> None:
    """Raise Refusal if the previous request was made within CONTACT_REQUEST_COOLDOWN."""
    if found := recent(latest, now):
        raise Refusal("acquaintance-asked-already", organisation=found.asked, at=found.asked_at)


def check_may_answer(acquaintance: Acquaintance) -> None:
    """Raise Refusal if a request is accepted or no longer valid. A declined one passes."""
    if acquaintance.is_made:
        raise Refusal("acquaintance-made-already", name=acquaintance.asking)
    if not acquaintance.holds:
        raise Refusal("acquaintance-over", organisation=acquaintance.asking)
