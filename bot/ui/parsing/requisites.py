"""Extracts an organisation's requisites (names, tax numbers, address, head) from pasted text.

The input is a «карточка предприятия»: a table, a letterhead or the last page of a contract. Values
are recognised mainly by their labels; bank details are ignored.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from bot.refusal import Refusal
from bot.ui.parsing.contacts import email, phone
from bot.ui.parsing.identifiers import is_inn, is_kpp, is_ogrn, plain_digits
from bot.ui.parsing.legal_forms import ABBREVIATIONS, full_name, legal_form, short_name
from bot.ui.parsing.person_names import GENERAL, HEAD, NOBODY, Person, person_in
from bot.ui.parsing.requisite_labels import Heading, Part, parts_of
from bot.ui.parsing.text import LONGEST_MESSAGE, tidy
from bot.ui.parsing.vcard import headed, is_card, owner

LONGEST_NAME, LONGEST_SHORT_NAME, LONGEST_ADDRESS = 300, 100, 300

_NUMBER = re.compile(r"(?<![\w.+])[0-9]+(?:[  \u2009][0-9]+)*(?!\w)")
_KPP = re.compile(r"(?<!\w)[0-9]{4}[0-9A-Z]{2}[0-9]{3}(?!\w)")
_ADDRESS_OF_MAIL = re.compile(r"(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+")
_PHONE = re.compile(
    r"(?:\+?[78][\s(-]{0,3})?\(?[0-9]{3,5}\)?[\s-]{0,2}[0-9][0-9\s-]{4,9}[0-9](?:\s*,?\s*доб\.?\s*[0-9]{1,5})?"
)
_QUOTED = r"[«\"“„'][^\n\t;]{2,120}?[»\"”“'](?:[»\"”“'])?"
_NAMED = re.compile(rf"(?<!\w)(?:{ABBREVIATIONS})(?!\w)[^\n\t;,«\"“„']{{0,60}}{_QUOTED}")
_POSTCODE = re.compile(r"(?<![0-9])[1-6][0-9]{5},? [^\n\t;]{0,300}[^\W\d_]{3}[^\n\t;]*")
_OPENING, _CLOSING = re.compile(r"(?:(?<=[ («])|^)\"(?=\w)"), re.compile(r"(?<=\S)\"")


@dataclass(frozen=True)
class Requisites:
    """The details found in a text; missing ones are empty.

    The application form reads the fields by its stored question keys, so their names must match.
    """

    inns: tuple[str, ...] = ()
    """Candidate taxpayer numbers; several if it is unclear which is the organisation's own."""
    ogrn: str = ""
    kpp: str = ""
    full_name: str = ""
    short_name: str = ""
    legal_form: str = ""
    address: str = ""
    person: Person = NOBODY
    """The head of the organisation, or the owner of the vCard."""
    phone: str = ""
    email: str = ""

    @property
    def has_words(self) -> bool:
        """Whether a name, an address or a person was found, which the user should confirm."""
        return bool(self.full_name or self.address or self.person.name)

    @property
    def has_numbers(self) -> bool:
        return bool(self.ogrn or self.kpp)


def read(text: str, *, inn: str = "") -> Requisites:
    """Extract organisation details from pasted text or a vCard, leaving missing ones empty.

    Pass `inn` if the organisation's taxpayer number is already known.
    """
    if is_card(text):
        name, position = owner(text)
        fields = headed(text)[:LONGEST_MESSAGE]
        return replace(read(fields, inn=inn), person=Person(tidy(name), tidy(position)))
    parts = parts_of(plain_digits(text))
    inns = (inn,) if inn else _own_inns(parts)
    known = inns[0] if len(inns) == 1 else ""
    full, short = _names(parts)
    own = [part for part in parts if not part.is_of_bank]
    return Requisites(
        inns=inns,
        ogrn=next((n for part in own for n in _numbers(part.text) if is_ogrn(n)), ""),
        kpp=_kpp(parts, known),
        full_name=full,
        short_name=short,
        legal_form=legal_form(full) or legal_form(short),
        address=_address(own),
        person=_head(own, full),
        phone=_phone(parts),
        email=_email(own),
    )


def _numbers(text: str) -> list[str]:
    """Return the digit groups of a text; space-separated groups are also returned joined."""
    found = []
    for run in _NUMBER.findall(text):
        joined = re.sub(r"\s", "", run)
        found += [joined] if " " not in run else [*run.split(), joined]
    return found


def _own_inns(parts: Sequence[Part]) -> tuple[str, ...]:
    """Return the candidate INNs; those among the bank details only if there is no other."""
    labelled = [part for part in parts if part.heading in {Heading.INN, Heading.INN_KPP}]
    places = labelled or [part for part in parts if part.heading in _WITHOUT_HEADING]
    found = [(n, part.is_of_bank) for part in places for n in _numbers(part.text) if is_inn(n)]
    own = dict.fromkeys(n for n, is_of_bank in found if not is_of_bank)
    return tuple(own or dict.fromkeys(n for n, _ in found))


_WITHOUT_HEADING = frozenset(
    {Heading.NONE, Heading.FULL_NAME, Heading.SHORT_NAME, Heading.ADDRESS, Heading.OGRN}
)


def _kpp(parts: Sequence[Part], inn: str) -> str:
    """Return the first valid KPP, searching from the INN's section; entrepreneurs have none."""
    if len(inn) not in {0, 10}:
        return ""
    after = next((n for n, part in enumerate(parts) if inn and inn in _numbers(part.text)), 0)
    named = [
        part
        for part in (*parts[after:], *parts[:after])
        if part.heading in {Heading.KPP, Heading.INN_KPP} or part is parts[after]
    ]
    own = [part for part in named if not part.is_of_bank] or named
    found = (n for part in own for n in _KPP.findall(part.text) if is_kpp(n) and n not in inn)
    return next(found, "")


def _names(parts: Sequence[Part]) -> tuple[str, str]:
    """Return (full name, short name), deriving a missing one from the other."""
    full = _first(parts, Heading.FULL_NAME, limit=LONGEST_NAME)
    short = _first(parts, Heading.SHORT_NAME, limit=LONGEST_NAME)
    first, *others = [name for name in (full, short) if name] or _mentioned(parts) or [""]
    full = full or full_name(first)
    short = short or short_name(others[0] if others else first)
    if full and full == short:
        full, short = full_name(first), short_name(first)
    return full, short if len(short) <= LONGEST_SHORT_NAME else ""


def _first(parts: Sequence[Part], heading: Heading, *, limit: int) -> str:
    own = (part.text for part in parts if part.heading is heading and not part.is_of_bank)
    named = (_neat(text) for text in own)
    return next((n for n in named if sum(map(str.isalpha, n)) > 1 and len(n) <= limit), "")


def _mentioned(parts: Sequence[Part]) -> list[str]:
    """Return the first name before any label, and a second one of the same legal form."""
    texts = (part.text for part in parts if part.heading is Heading.NONE and not part.is_of_bank)
    named = [name for text in texts for line in text.splitlines() if (name := _named(_neat(line)))]
    return [name for name in named if legal_form(name) == legal_form(named[0])][:2]


def _named(line: str) -> str:
    if found := _NAMED.search(line):
        return found[0]
    return line.partition(", ")[0] if legal_form(line) and len(line) <= LONGEST_NAME else ""


def _neat(text: str) -> str:
    """Join lines and normalise quotes: ООО "Ромашка" becomes ООО «Ромашка»."""
    joined = tidy(text).partition(", в лице ")[0].strip(" ,;:|/–—-")
    quoted = _CLOSING.sub("»", _OPENING.sub("«", joined))
    return re.sub(r"(?<=[\w»)]{2})\.$", "", quoted)


def _address(parts: Sequence[Part]) -> str:
    """Return the registered address, falling back to any other."""
    for heading in (Heading.LEGAL_ADDRESS, Heading.ADDRESS, Heading.OTHER_ADDRESS):
        if found := _first(parts, heading, limit=LONGEST_ADDRESS):
            return found
    places = (_POSTCODE.search(part.text) for part in parts)
    return next((_neat(place[0])[:LONGEST_ADDRESS] for place in places if place), "")


def _head(parts: Sequence[Part], name: str) -> Person:
    if legal_form(name) == "ip":
        return person_in(name.split(" ", 2)[-1], called="")
    for part in parts:
        if part.heading is Heading.HEAD and (found := person_in(part.text, called=part.called)):
            return found if found.position != HEAD else replace(found, position=_post(parts))
    return NOBODY


def _post(parts: Sequence[Part]) -> str:
    """Return the position given in a separate section, or the default one."""
    alone = (p for p in parts if p.heading is Heading.HEAD and not person_in(p.text, called=""))
    posts = (p.text.partition("\n")[0] if GENERAL.match(p.called) else p.called for p in alone)
    return next(filter(None, map(tidy, posts)), HEAD)


def _phone(parts: Sequence[Part]) -> str:
    texts = (part.text for part in parts if part.heading is Heading.PHONE)
    found = [n for text in texts for n in _PHONE.findall(text)]
    plain = [n for part in parts for n in _PHONE.findall(part.text) if n.startswith("+7")]
    return next(_readable(phone, [*found, *plain]), "")


def _readable(parse: Callable[[str], str], texts: Iterable[str]) -> Iterator[str]:
    """Yield the parsed texts, skipping those that the parser refuses."""
    for text in texts:
        with suppress(Refusal):
            yield parse(text)


def _email(parts: Sequence[Part]) -> str:
    found = (address for part in parts for address in _ADDRESS_OF_MAIL.findall(part.text))
    return next(_readable(email, found), "")
