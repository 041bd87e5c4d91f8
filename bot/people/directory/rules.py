"""How people name a participant they look for, and which words of its card are meant by that."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import IntEnum

from bot.people.organisations.rules import Particulars, folded
from bot.refusal import Refusal

STAYS = timedelta(days=1)
"""How long a list waits for another word when nothing else has been opened since."""

_LONGEST_NAME = 120
_LONGEST_CALL = 3
"""How many words may find nothing and still be a search; more of them are a message to somebody."""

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
"""The words around what is looked for."""

_ENDING = re.compile(
    r"(?<=\w{3})(иями|ями|ами|иях|ях|ах|иям|ям|ам|ией|ей|ой|ий|ый|ов|ев|ия|ие|ии|ию|ыми|ими"
    r"|ого|его|ому|ему|ая|яя|ое|ее|ые|ую|юю|ых|их|ым|им|ом|ем|[аоеыиуюяьйs])$"
)
"""What is cut off a Russian word, and off an English plural: the longest that leaves three."""

_SHORTEST_WITH_A_SLIP = 4

PAUSE = timedelta(days=30)
"""How long an organisation waits before it asks the same one again."""

HEARD_WITHIN = timedelta(minutes=15)
"""After that it is known whether the bot could write to anybody there."""


class Part(IntEnum):
    """A part of a card; its number is what a word that stands there is worth."""

    ANY = 0
    NEEDS = 5
    OFFERS = 10
    ADDRESS = 100
    SPECIALISATION = 500
    NAME = 10_000


@dataclass(frozen=True)
class Search:
    """What somebody looks for, and the page on which they are.

    Without words it is everybody, perhaps of one cluster role. With a part of the card it is for
    partners: the words are what one offers or needs oneself, and any of them will do.
    """

    id: int
    words: str
    cluster_role: str
    part: Part
    page: int
    looked_at: datetime


@dataclass(frozen=True)
class Match:
    """A participant that was found, and the best part of its card in which the words stand."""

    organisation_id: int
    part: Part


@dataclass(frozen=True)
class Matches:
    """What a search has found, the best first; `is_near` when not every word is there."""

    found: Sequence[Match]
    is_near: bool = False


def is_on_screen(search: Search | None, *, pressed_at: datetime | None, now: datetime) -> bool:
    """Tell whether a list is the last thing that somebody opened: what is typed next searches it.

    After a restart nobody knows what was pressed before.
    """
    if search is None or now - search.looked_at > STAYS:
        return False
    return pressed_at is None or pressed_at <= search.looked_at


def may_be_name(text: str) -> bool:
    """Tell what may name a participant from a message to somebody."""
    return len(text) <= _LONGEST_NAME and "\n" not in text and not text.endswith("!")


def is_call(text: str) -> bool:
    """Tell whether a text looks for something even where nothing is found.

    A question is for the organisers, unless it asks for somebody: «кто делает стерилизацию?».
    """
    if sought_in(text) != text.rstrip("? "):
        return True
    return len(text.split()) <= _LONGEST_CALL and not text.endswith("?")


def sought_in(text: str) -> str:
    """Return what is looked for: «стерилизацию» of «Найди, кто у нас делает стерилизацию?»."""
    asked = text.rstrip("? ")
    found = _ASKING.sub("", asked)
    return found if stems(found) else asked


def stems(text: str) -> list[str]:
    """Return the stems of a text, each once; a number in groups of digits is one of them."""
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
"""Stems that half of all cards have: they tell nothing about who fits whom."""


def telling(text: str) -> list[str]:
    """Return the stems by which partners are found: no general ones, if others are left."""
    found = stems(text)
    return [stem for stem in found if stem not in _GENERAL] or found


def slips(stem: str) -> set[str]:
    """Return what is left of a stem without any one letter, and the stem itself.

    Two words that differ by one typing error have one of these in common: a letter that is wrong,
    missing or one too many, or two that changed places.
    """
    if len(stem) < _SHORTEST_WITH_A_SLIP:
        return {stem}
    return {stem, *(stem[:place] + stem[place + 1 :] for place in range(len(stem)))}


def stems_of(p: Particulars) -> dict[Part, list[str]]:
    """Return by which stems a card is found, for each of its parts."""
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
    """Return the line of a text that says most of what is sought, cut to what a telephone shows."""
    wanted = tuple(stems(sought))
    lines = [line.strip(" .,") for line in re.split(r"[\n;]", text) if line.strip(" .,")]
    best = max(lines, key=lambda line: sum(s.startswith(wanted) for s in stems(line)), default="")
    return best if len(best) <= _LINE else f"{best[:_LINE].rsplit(' ', 1)[0]}…"


def others(matches: Matches, own: Collection[int]) -> Matches:
    """Leave one's own organisations out, unless they are named: they are no partners."""
    found = [m for m in matches.found if m.part is Part.NAME or m.organisation_id not in own]
    return Matches(found, matches.is_near)


@dataclass(frozen=True)
class Acquaintance:
    """A request and what became of it; `is_made` when somebody has given their contact.

    `name`, `language` and `position` are the asker's. It `holds` while both organisations take part
    and the asker still acts for theirs.
    """

    id: int
    asker_id: int
    name: str
    language: str
    position: str
    from_organisation_id: int
    asking: str
    organisation_id: int
    asked: str
    words: str
    asked_at: datetime
    answered_by: int | None
    answered_at: datetime | None
    is_made: bool
    holds: bool

    @property
    def person_id(self) -> int:
        """Whoever hears the answer."""
        return self.asker_id

    @property
    def waits(self) -> bool:
        return self.holds and self.answered_at is None


def recent(latest: Acquaintance | None, now: datetime) -> Acquaintance | None:
    """Return a request that is too young to be repeated."""
    return latest if latest and now < latest.asked_at + PAUSE else None


def check_may_ask(latest: Acquaintance | None, now: datetime) -> None:
    """Refuse to ask again, and say when it was asked."""
    if found := recent(latest, now):
        raise Refusal("acquaintance-asked-already", organisation=found.asked, at=found.asked_at)


def check_may_answer(acquaintance: Acquaintance) -> None:
    """Refuse a second contact; whoever said "not now" may still give one."""
    if acquaintance.is_made:
        raise Refusal("acquaintance-made-already", name=acquaintance.asking)
    if not acquaintance.holds:
        raise Refusal("acquaintance-over", organisation=acquaintance.asking)
