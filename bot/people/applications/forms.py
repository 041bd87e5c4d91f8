"""Application forms: questions about the organisation and its representative.

One message, such as pasted requisites, can answer several questions at once.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date
from functools import partial

from bot.people.applications.rules import Kind, acts_as, is_entrepreneur, is_numbered
from bot.people.organisations.cluster_roles import CLUSTER_ROLES
from bot.people.organisations.rules import LEGAL_FORMS, Basis
from bot.refusal import Refusal
from bot.ui.forms.engine import Answers, Asked, Form, Offer, Question, Takes
from bot.ui.forms.questions import attachment, choice, typed
from bot.ui.parsing import legal_forms, requisites
from bot.ui.parsing.contacts import email, looks_like_phone, phone, shown_phone
from bot.ui.parsing.dates import checked_date
from bot.ui.parsing.identifiers import check_ogrn_fits, inn, kpp, ogrn
from bot.ui.parsing.person_names import person
from bot.ui.parsing.power_of_attorney import power_of_attorney
from bot.ui.parsing.requisites import Requisites
from bot.ui.parsing.text import line, name, paragraph, sensible
from bot.ui.screen import Tappable, Text

Read = Mapping[str, str | None]
"""Answers parsed from one message, by question key; None clears an answer."""

_HEAD, _NONE, _BY_PROXY = "head", "none", ("proxy_number",)
_WITHOUT = re.compile(
    r"\W*(?:(?:пока\s+)?(?:нет|без)\s+доверенност\w+|доверенност\w+\s+(?:пока\s+|ещё\s+|еще\s+)?нет"
    r"|(?:i have )?no power of attorney)\W*",
    re.IGNORECASE,
)
_SHORT_LABEL = 26
_EARLIEST_PROXY = date(1990, 1, 1)

_name, _position = sensible(name(100)), sensible(name(100))

ORGANISATION_FORMS = tuple(form for form in LEGAL_FORMS if form != "ip")
"""Entrepreneurs are recognised by the length of their INN and are not asked for a legal form."""

PASTED, READ = "pasted", "read"
"""Extra draft keys: pasted text with several INNs, and a marker that requisites were parsed."""

_OF_REQUISITES = ("ogrn", "kpp", "full_name", "short_name", "legal_form", "address")
_BY_CARD, _BY_NAME = ("requisites",), ("requisites", "full_name")
_LONGEST_LINE, _LONGEST_OFFER = 200, 500

_full_name, _short_name = sensible(name(300)), sensible(name(100))

_WORDS_AND_SCAN = (typed("text", paragraph(1000)), replace(attachment("scan"), waits=True))
"""A reply can include a scan, because reviewers often ask for a missing one."""

whole_reply = paragraph(3000)
"""Validates a reply together with its later additions."""


def _read_oneself(text: str, asked: Asked) -> Read:
    told = person(text)
    if is_entrepreneur(asked.answers):
        return {"name": _name(told.name)}
    position = _read_position(told.position, asked) if told.position else {}
    return {"name": _name(told.name), **position}


def _read_position(text: str, _asked: Asked) -> Read:
    position = _position(text)
    return {"position": position, "basis": acts_as(position)}


def _is_it_you(answers: Answers) -> Offer:
    """Suggest the head of the organisation named in the requisites as the applicant."""
    head, position = answers.get("head", ""), answers.get("head_position", "")
    if not head:
        return Offer()
    said = ", ".join(filter(None, (head, position)))
    return Offer(((Text("offer-me"), said),), Text.of("offer-head", head=said))


def _known(key: str, shown: Callable[[str], Text]) -> Callable[[Answers], Offer]:

    def offer(answers: Answers) -> Offer:
        known = answers.get(key)
        return Offer(((shown(known), known),)) if known else Offer()

    return offer


def _short(address: str) -> Text:
    """Use the address as the button label only if it fits on a phone screen."""
    is_short = len(address) <= _SHORT_LABEL
    return Text.of("as-is", text=address) if is_short else Text("offer-known-email")


def _read_proxy(text: str, asked: Asked) -> Read:
    """Parse the number of a power of attorney and any dates written with it."""
    if text == _HEAD:
        return {"basis": Basis.HEAD}
    said = power_of_attorney(text)
    found: dict[str, str] = {"proxy_number": _proxy_number(said.number)}
    for key, day, parse in (
        ("proxy_date", said.issued, _proxy_date),
        ("proxy_until", said.until, _proxy_until),
    ):
        if day:
            found[key] = parse(day, Asked({**asked.answers, **found}, asked.now))
    return found


def _read_proxy_or_none(text: str, asked: Asked) -> Read:
    """Also accept "no power of attorney", which makes the colleague a contact."""
    if text == _NONE or _WITHOUT.fullmatch(text):
        return {"basis": Basis.CONTACT}
    return _read_proxy(text, asked)


def _proxy_number(text: str) -> str:
    number = line(50)(text)
    if not is_numbered(number):
        raise Refusal("form-proxy-number")
    return number


def _not_needed(_answers: Answers) -> Offer:
    return Offer(((Text("offer-head-needs-none"), _HEAD),))


def _may_have_none(answers: Answers) -> Offer:
    return Offer((*_not_needed(answers).answers, (Text("basis-contact"), _NONE)))


def _proxy_date(text: str, asked: Asked) -> str:
    return checked_date(text, asked.today, check=partial(_check_proxy_date, today=asked.today))


def _check_proxy_date(day: date, *, today: date) -> None:
    if day > today:
        raise Refusal("form-proxy-date-future", date=day)
    if day < _EARLIEST_PROXY:
        raise Refusal("form-proxy-too-old", date=day)


def _proxy_until(text: str, asked: Asked) -> str:
    given = date.fromisoformat(asked.answers.get("proxy_date") or _EARLIEST_PROXY.isoformat())
    return checked_date(
        text, asked.today, check=partial(_check_term, given=given, today=asked.today)
    )


def _check_term(day: date, *, given: date, today: date) -> None:
    if day < given:
        raise Refusal("form-proxy-before-date", date=day, given=given)
    if day < today:
        raise Refusal("form-proxy-expired", date=day)


def of_organisation(key: str) -> Callable[[Answers], bool]:
    """Build a condition that hides a question from entrepreneurs unless already answered."""
    return lambda answers: not is_entrepreneur(answers) or bool(answers.get(key))


def _is_proxy(answers: Answers) -> bool:
    return answers.get("basis") == Basis.PROXY


REPRESENTATIVE = (
    Question(
        "name",
        lambda text, _asked: _name(text),
        reads=_read_oneself,
        offers=_is_it_you,
        asks=lambda answers: "own_name" if is_entrepreneur(answers) else "name",
    ),
    Question(
        "position",
        lambda text, _asked: _position(text),
        reads=_read_position,
        said_by=("name",),
        when=of_organisation("position"),
    ),
    replace(
        choice("basis", (Basis.HEAD, Basis.PROXY), when=of_organisation("basis")), said_by=("name",)
    ),
    Question(
        "proxy_number",
        lambda text, _asked: _proxy_number(text),
        reads=_read_proxy,
        offers=_not_needed,
        when=_is_proxy,
    ),
    Question(
        "proxy_date", _proxy_date, when=_is_proxy, shown=date.fromisoformat, said_by=_BY_PROXY
    ),
    Question(
        "proxy_until", _proxy_until, when=_is_proxy, shown=date.fromisoformat, said_by=_BY_PROXY
    ),
    attachment("scan", when=_is_proxy),
    Question(
        "phone",
        lambda text, _asked: phone(text),
        shown=shown_phone,
        takes=Takes.CONTACT,
        offers=_known("known_phone", shown_phone),
        is_meant_by=looks_like_phone,
    ),
    Question(
        "email",
        lambda text, _asked: email(text),
        shown=Tappable,
        offers=_known("known_email", _short),
        is_meant_by=lambda text: "@" in text and "\n" not in text,
    ),
)

_OF_COLLEAGUES = {
    "basis": replace(choice("basis", tuple(Basis)), said_by=("name",)),
    "proxy_number": replace(
        next(question for question in REPRESENTATIVE if question.key == "proxy_number"),
        reads=_read_proxy_or_none,
        offers=_may_have_none,
    ),
}
COLLEAGUE = tuple(_OF_COLLEAGUES.get(question.key, question) for question in REPRESENTATIVE)
"""For joining a registered organisation, where a person without authority can be a contact."""
_address, _activity = sensible(line(300)), sensible(line(_LONGEST_LINE))


def _read_inn(text: str, asked: Asked) -> Read:
    if pasted := asked.answers.get(PASTED):
        return _understood(requisites.read(pasted, inn=inn(text)))
    found = requisites.read(text)
    if len(found.inns) > 1:
        return {PASTED: text}
    if not (found.has_words or (found.inns and found.has_numbers)):
        return {"inn": inn(text)}
    return _understood(found)


def _understood(found: Requisites) -> Read:
    """Convert requisites to answers. Text needs confirmation; validated numbers do not."""
    said = {key: getattr(found, key) for key in _OF_REQUISITES}
    said |= {"inn": "".join(found.inns), "known_phone": found.phone, "known_email": found.email}
    said |= {"head": found.person.name, "head_position": found.person.position}
    if is_entrepreneur(said):
        said |= {"legal_form": "", "kpp": ""}
    again = {READ: "", "requisites": None} if found.has_words else {}
    return {PASTED: None, **{key: value for key, value in said.items() if value}, **again}


def _read_more(text: str, asked: Asked) -> Read:
    if text == "yes":
        return {"requisites": text}
    found = _understood(requisites.read(text, inn=asked.answers.get("inn", "")))
    if not {*_OF_REQUISITES} & found.keys():
        raise Refusal("form-choose-button")
    return found


def _or_requisites(read: Callable[[str, Asked], Read]) -> Callable[[str, Asked], Read]:
    """Wrap the parser of one field so that it also accepts a whole block of requisites."""

    def reads(text: str, asked: Asked) -> Read:
        found = requisites.read(text)
        if not (found.has_words and (found.inns or found.has_numbers)):
            return read(text, asked)
        if len(found.inns) != 1:
            found = requisites.read(text, inn=asked.answers.get("inn", ""))
        return _understood(found)

    return reads


def _which_inn(answers: Answers) -> Offer:
    """Offer a choice if the pasted text has several INNs, or say that it has none."""
    if not answers.get(PASTED):
        is_missing = READ in answers and "inn" not in answers
        return Offer(said=Text("requisites-no-inn") if is_missing else None)
    inns = requisites.read(answers[PASTED]).inns
    return Offer(tuple((Text.of("as-is", text=n), n) for n in inns), Text("requisites-which-inn"))


def _beside(answers: Answers) -> Offer:
    """Show the applicant's details so far, falling back to those found in the requisites."""
    label, who = ("label-name", "name") if answers.get("name") else ("offer-of-head", "head")
    position = answers.get("position" if who == "name" else "head_position")
    known = {
        label: ", ".join(filter(None, (answers.get(who), position))),
        "label-phone": answers.get("phone") or answers.get("known_phone", ""),
        "label-email": answers.get("email") or answers.get("known_email", ""),
    }
    lines = tuple(
        Text.of("form-line", label=Text(key), value=shown_phone(v) if key == "label-phone" else v)
        for key, v in known.items()
        if v
    )
    return Offer(said=Text.of("lines", lines=lines) if lines else None)


def _read_ogrn(text: str, asked: Asked) -> Read:
    found = requisites.read(text)
    if not (found.ogrn and found.kpp):
        return {"ogrn": _fitting_ogrn(text, asked)}
    return {"ogrn": _fitting_ogrn(found.ogrn, asked), "kpp": found.kpp}


def _fitting_ogrn(text: str, asked: Asked) -> str:
    number = ogrn(text)
    check_ogrn_fits(number, asked.answers.get("inn", ""))
    return number


def _read_name(text: str, _asked: Asked) -> Read:
    said = _full_name(text)
    full, short = legal_forms.full_name(said), legal_forms.short_name(said)
    form = legal_forms.legal_form(said)
    return {
        "full_name": full if len(full) <= requisites.LONGEST_NAME else said,
        "short_name": short if len(short) <= requisites.LONGEST_SHORT_NAME else None,
        "legal_form": form or None,
    }


def _read_activity(text: str, _asked: Asked) -> Read:
    """Use the first line as the specialisation, and any overflow or further lines as offers."""
    said = paragraph(_LONGEST_LINE + 1 + _LONGEST_OFFER)(text)
    first, _, rest = said.partition("\n")
    if len(first) > _LONGEST_LINE:
        cut = max(first.rfind(sign, 0, _LONGEST_LINE) for sign in (". ", "; ", ", "))
        cut = cut if cut > 0 else first.rfind(" ", 0, _LONGEST_LINE)
        first, rest = first[: cut + 1].strip(" ,;"), f"{first[cut + 1 :].strip()}\n{rest}".strip()
    offers = {"offers": paragraph(_LONGEST_OFFER)(rest)} if rest else {}
    return {"specialisation": _activity(first), **offers}


def _is_organisation(answers: Answers) -> bool:
    return not is_entrepreneur(answers)


def _was_told(key: str) -> Callable[[Answers], bool]:
    """Show a question only if another answer, or an older version of the form, filled it in."""
    return lambda answers: key in answers


_ORGANISATION = (
    Question(
        "inn",
        lambda text, _asked: inn(text),
        reads=_read_inn,
        offers=_which_inn,
        takes=Takes.CARD,
        is_meant_by=lambda text: bool(requisites.read(text).inns),
    ),
    replace(
        choice("requisites", ("yes",), when=_was_told(READ)),
        reads=_read_more,
        offers=_beside,
        confirms=("inn", *_OF_REQUISITES),
        beside=("name", "phone", "email"),
    ),
    Question(
        "ogrn",
        _fitting_ogrn,
        reads=_or_requisites(_read_ogrn),
        said_by=_BY_CARD,
        asks=lambda answers: "ogrnip" if is_entrepreneur(answers) else "ogrn",
    ),
    replace(
        typed("kpp", kpp, when=_is_organisation, optional=True, said_by=(*_BY_CARD, "ogrn")),
        reads=_or_requisites(lambda text, _asked: {"kpp": kpp(text)}),
    ),
    Question(
        "full_name",
        lambda text, _asked: _full_name(text),
        reads=_or_requisites(_read_name),
        said_by=_BY_CARD,
        when=of_organisation("full_name"),
    ),
    typed("short_name", _short_name, when=of_organisation("short_name"), said_by=_BY_NAME),
    replace(choice("legal_form", ORGANISATION_FORMS, when=_is_organisation), said_by=_BY_NAME),
    replace(
        typed("address", _address, said_by=_BY_CARD),
        reads=_or_requisites(lambda text, _asked: {"address": _address(text)}),
    ),
    choice("cluster_role", CLUSTER_ROLES),
    Question("specialisation", lambda text, _asked: _activity(text), reads=_read_activity),
    typed(
        "offers",
        paragraph(_LONGEST_OFFER),
        when=_was_told("offers"),
        optional=True,
        said_by=("specialisation",),
    ),
    typed(
        "needs",
        paragraph(_LONGEST_OFFER),
        when=_was_told("needs"),
        optional=True,
        said_by=("specialisation",),
    ),
)

APPLICATION = Form("application", _ORGANISATION + REPRESENTATIVE, takes_a_while=True)
JOINING = Form("joining", COLLEAGUE, takes_a_while=True)
FORMS = {Kind.ORGANISATION: APPLICATION, Kind.JOINING: JOINING}

REPLY = Form("reply", _WORDS_AND_SCAN)
SUPPLEMENT = Form("reply_supplement", _WORDS_AND_SCAN)
