"""Application forms: questions about the organisation and its representative.

One message, such as pasted requisites, can answer several questions at once.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date
from functools import partial

from bot import legal_forms
from bot.people.applications.rules import (
    ApplicationKind,
    infer_basis,
    is_entrepreneur,
    is_valid_power_of_attorney_number,
)
from bot.people.organisations.rules import CLUSTER_ROLES, LEGAL_FORMS, Basis
from bot.refusal import Refusal
from bot.ui.forms.engine import (
    Answers,
    Form,
    InputKind,
    ParseContext,
    Question,
    Suggestions,
    Widget,
    always_ask,
)
from bot.ui.forms.questions import (
    ORIGINAL_TEXT_KEY,
    choice_question,
    file_question,
    left_out_text,
    text_question,
)
from bot.ui.parsing import requisites
from bot.ui.parsing.document_dates import parse_and_check_date
from bot.ui.parsing.person_names import split_name_and_position
from bot.ui.parsing.phone_and_email import looks_like_phone, parse_email, parse_phone, phone_text
from bot.ui.parsing.power_of_attorney import split_power_of_attorney
from bot.ui.parsing.requisites import Requisites
from bot.ui.parsing.tax_numbers import check_ogrn_matches_inn, parse_inn, parse_kpp, parse_ogrn
from bot.ui.parsing.text import (
    MAX_MESSAGE_UTF16_UNITS,
    line_parser,
    name_parser,
    paragraph_parser,
    reject_gibberish,
)
from bot.ui.screen import Linkified, Text

AnswerUpdates = Mapping[str, str | None]
"""Answers parsed from one message, by question key; None clears an answer."""

_HEAD_ANSWER = "head"
_NO_INN_ANSWERS = ("none", "no", "no inn", "we have no inn", "нет", "нет инн", "у нас нет инн")
_NO_POWER_OF_ATTORNEY_ANSWER = "no power of attorney"
_NO_POWER_OF_ATTORNEY_PATTERN = re.compile(
    r"\W*(?:(?:пока\s+)?(?:нет|без)\s+доверенност\w+|доверенност\w+\s+(?:пока\s+|ещё\s+|еще\s+)?нет"
    r"|(?:i have )?no power of attorney)\W*",
    re.IGNORECASE,
)
_MAX_LABEL_CHARS = 26
_MIN_POWER_OF_ATTORNEY_DATE = date(1990, 1, 1)


ORGANISATION_LEGAL_FORMS = tuple(form for form in LEGAL_FORMS if form != "ip")
"""Entrepreneurs are recognised by the length of their INN and are not asked for a legal form."""

PASTED_TEXT_KEY = "pasted"
"""Draft key of a pasted text with several INNs, until the user picks one."""
REQUISITES_PARSED_KEY = "read"
"""Draft key that marks answers as parsed from requisites, to be confirmed by the user."""

_REQUISITE_KEYS = ("ogrn", "kpp", "full_name", "short_name", "legal_form", "address")
_FROM_REQUISITES = ("requisites",)
_FROM_REQUISITES_OR_NAME = ("requisites", "full_name")
_MAX_SPECIALISATION_CHARS = 200
_MAX_OFFER_CHARS = 500

_parse_name = reject_gibberish(name_parser(100))
_parse_full_name = reject_gibberish(name_parser(300))
_parse_address = reject_gibberish(line_parser(300))

_REPLY_QUESTIONS = (
    text_question("text", paragraph_parser(1000), Widget.TEXTAREA),
    replace(file_question("scan"), on_demand=True),
)
"""A reply can include a scan, because reviewers often ask for a missing one."""

parse_combined_reply = paragraph_parser(3000)
"""Validates a reply together with its later additions."""
_parse_specialisation = reject_gibberish(line_parser(_MAX_SPECIALISATION_CHARS))


def _extract_name_and_position(text: str, context: ParseContext) -> AnswerUpdates:
    parsed = split_name_and_position(text)
    if is_entrepreneur(context.answers):
        return {"name": _parse_name(parsed.name)}
    position = _extract_position_and_basis(parsed.position, context) if parsed.position else {}
    return {"name": _parse_name(parsed.name), **position}


def _extract_position_and_basis(text: str, context: ParseContext) -> AnswerUpdates:
    position = _parse_name(text)
    if context.answers.get("basis") == Basis.CONTACT:  # never inferred, so the user chose it
        return {"position": position}
    return {"position": position, "basis": infer_basis(position)}


def _suggest_head(answers: Answers) -> Suggestions:
    """Suggest the head of the organisation named in the requisites as the applicant."""
    head, position = answers.get("head", ""), answers.get("head_position", "")
    if not head:
        return Suggestions()
    name_and_position = ", ".join(filter(None, (head, position)))
    return Suggestions(
        ((Text("offer-me"), name_and_position),), Text.of("offer-head", head=name_and_position)
    )


def _suggest_saved_value(
    key: str, make_label: Callable[[str], Text]
) -> Callable[[Answers], Suggestions]:

    def suggest(answers: Answers) -> Suggestions:
        value = answers.get(key)
        return Suggestions(((make_label(value), value),)) if value else Suggestions()

    return suggest


def _email_label(address: str) -> Text:
    """Use the address as the button label only if it fits on a phone screen."""
    is_short = len(address) <= _MAX_LABEL_CHARS
    return Text.of("as-is", text=address) if is_short else Text("offer-known-email")


def _extract_power_of_attorney(text: str, context: ParseContext) -> AnswerUpdates:
    """Parse the number of a power of attorney and any dates written with it."""
    if text == _HEAD_ANSWER:
        return {"basis": Basis.HEAD}
    parsed = split_power_of_attorney(text)
    answers: dict[str, str] = {"proxy_number": _parse_power_of_attorney_number(parsed.number)}
    for key, day, parse in (
        ("proxy_date", parsed.issued_on, _parse_power_of_attorney_date),
        ("proxy_until", parsed.valid_until, _parse_power_of_attorney_expiry),
    ):
        if day:
            answers[key] = parse(day, ParseContext({**context.answers, **answers}, context.now))
    return answers


def _extract_optional_power_of_attorney(text: str, context: ParseContext) -> AnswerUpdates:
    """Also accept "no power of attorney", which makes the colleague a contact."""
    if _NO_POWER_OF_ATTORNEY_PATTERN.fullmatch(text):
        return {"basis": Basis.CONTACT}
    return _extract_power_of_attorney(text, context)


def _parse_power_of_attorney_number(text: str) -> str:
    number = line_parser(50)(text)
    if not is_valid_power_of_attorney_number(number):
        raise Refusal("form-proxy-number")
    return number


def _suggest_head_basis(_answers: Answers) -> Suggestions:
    return Suggestions(((Text("offer-head-needs-none"), _HEAD_ANSWER),))


def _suggest_head_or_contact_basis(answers: Answers) -> Suggestions:
    contact = Text("basis-contact"), _NO_POWER_OF_ATTORNEY_ANSWER
    return Suggestions((*_suggest_head_basis(answers).answers, contact))


def _parse_power_of_attorney_date(text: str, context: ParseContext) -> str:
    check = partial(_check_power_of_attorney_date, today=context.today)
    return parse_and_check_date(text, context.today, check=check)


def _check_power_of_attorney_date(day: date, *, today: date) -> None:
    if day > today:
        raise Refusal("form-proxy-date-future", date=day)
    if day < _MIN_POWER_OF_ATTORNEY_DATE:
        raise Refusal("form-proxy-too-old", date=day)


def _parse_power_of_attorney_expiry(text: str, context: ParseContext) -> str:
    issued = date.fromisoformat(
        context.answers.get("proxy_date") or _MIN_POWER_OF_ATTORNEY_DATE.isoformat()
    )
    check = partial(_check_power_of_attorney_expiry, issued=issued, today=context.today)
    return parse_and_check_date(text, context.today, check=check)


def _check_power_of_attorney_expiry(day: date, *, issued: date, today: date) -> None:
    if day < issued:
        raise Refusal("form-proxy-before-date", date=day, given=issued)
    if day < today:
        raise Refusal("form-proxy-expired", date=day)


def _skip_for_entrepreneurs(key: str) -> Callable[[Answers], bool]:
    """Build a condition that hides a question from entrepreneurs unless already answered."""
    return lambda answers: not is_entrepreneur(answers) or bool(answers.get(key))


def _is_power_of_attorney(answers: Answers) -> bool:
    return answers.get("basis") == Basis.POWER_OF_ATTORNEY


POWER_OF_ATTORNEY_QUESTIONS = (
    Question(
        "proxy_number",
        lambda text, _context: _parse_power_of_attorney_number(text),
        parse_many=_extract_power_of_attorney,
        suggest=_suggest_head_basis,
        when=_is_power_of_attorney,
    ),
    Question(
        "proxy_date",
        _parse_power_of_attorney_date,
        widget=Widget.DATE,
        when=_is_power_of_attorney,
        display=date.fromisoformat,
        filled_by=("proxy_number",),
    ),
    Question(
        "proxy_until",
        _parse_power_of_attorney_expiry,
        widget=Widget.DATE,
        when=_is_power_of_attorney,
        display=date.fromisoformat,
        filled_by=("proxy_number",),
    ),
    file_question("scan", when=_is_power_of_attorney),
)


REPRESENTATIVE_QUESTIONS = (
    Question(
        "name",
        lambda text, _context: _parse_name(text),
        parse_many=_extract_name_and_position,
        suggest=_suggest_head,
        prompt_key=lambda answers: "own_name" if is_entrepreneur(answers) else "name",
    ),
    Question(
        "position",
        lambda text, _context: _parse_name(text),
        parse_many=_extract_position_and_basis,
        filled_by=("name",),
        when=_skip_for_entrepreneurs("position"),
    ),
    replace(
        choice_question(
            "basis", (Basis.HEAD, Basis.POWER_OF_ATTORNEY), when=_skip_for_entrepreneurs("basis")
        ),
        filled_by=("name",),
    ),
    *POWER_OF_ATTORNEY_QUESTIONS,
    Question(
        "phone",
        lambda text, _context: parse_phone(text),
        widget=Widget.PHONE,
        display=phone_text,
        input_kind=InputKind.CONTACT,
        suggest=_suggest_saved_value("known_phone", phone_text),
        recognises=looks_like_phone,
    ),
    Question(
        "email",
        lambda text, _context: parse_email(text),
        widget=Widget.EMAIL,
        display=Linkified,
        suggest=_suggest_saved_value("known_email", _email_label),
        recognises=lambda text: "@" in text and "\n" not in text,
    ),
)

_COLLEAGUE_OVERRIDES = {
    "basis": replace(choice_question("basis", tuple(Basis)), filled_by=("name",)),
    "proxy_number": replace(
        POWER_OF_ATTORNEY_QUESTIONS[0],
        parse_many=_extract_optional_power_of_attorney,
        suggest=_suggest_head_or_contact_basis,
    ),
}
COLLEAGUE_QUESTIONS = tuple(
    _COLLEAGUE_OVERRIDES.get(question.key, question) for question in REPRESENTATIVE_QUESTIONS
)
"""For joining a registered organisation, where a person without authority can be a contact."""


def _extract_inn_or_requisites(text: str, context: ParseContext) -> AnswerUpdates:
    if text.casefold() in _NO_INN_ANSWERS:
        return {"inn": ""}
    if pasted := context.answers.get(PASTED_TEXT_KEY):
        return _answers_from_requisites(
            requisites.extract_requisites(pasted, inn=parse_inn(text)), pasted
        )
    parsed = requisites.extract_requisites(text)
    if len(parsed.inns) > 1:
        return {PASTED_TEXT_KEY: text}
    if not (parsed.has_name_or_address or (parsed.inns and parsed.has_ogrn_or_kpp)):
        return {"inn": parse_inn(text)}
    return _answers_from_requisites(parsed, text)


def _answers_from_requisites(parsed: Requisites, text: str) -> AnswerUpdates:
    """Convert requisites to answers. Text needs confirmation; validated numbers do not."""
    answers = {key: getattr(parsed, key) for key in _REQUISITE_KEYS}
    answers["inn"] = "".join(parsed.inns)
    answers |= {"known_phone": parsed.phone, "known_email": parsed.email}
    answers |= {"head": parsed.person.name, "head_position": parsed.person.position}
    if is_entrepreneur(answers):
        answers |= {"legal_form": "", "kpp": ""}
    updates = {key: value for key, value in answers.items() if value}
    if parsed.has_name_or_address:
        updates |= {REQUISITES_PARSED_KEY: "", "requisites": None}
        updates[ORIGINAL_TEXT_KEY] = text[:MAX_MESSAGE_UTF16_UNITS]
    return {PASTED_TEXT_KEY: None, **updates}


def _extract_confirmation_or_requisites(text: str, context: ParseContext) -> AnswerUpdates:
    if text == "yes":
        return {"requisites": text}
    parsed = requisites.extract_requisites(text, inn=context.answers.get("inn", ""))
    answers = _answers_from_requisites(parsed, text)
    if not {*_REQUISITE_KEYS} & answers.keys():
        raise Refusal("form-choose-button")
    return answers


def _or_requisites(
    extract_field: Callable[[str, ParseContext], AnswerUpdates],
) -> Callable[[str, ParseContext], AnswerUpdates]:
    """Wrap the parser of one field so that it also accepts a whole block of requisites."""

    def extract(text: str, context: ParseContext) -> AnswerUpdates:
        parsed = requisites.extract_requisites(text)
        if not (parsed.has_name_or_address and (parsed.inns or parsed.has_ogrn_or_kpp)):
            return extract_field(text, context)
        if len(parsed.inns) != 1:
            parsed = requisites.extract_requisites(text, inn=context.answers.get("inn", ""))
        return _answers_from_requisites(parsed, text)

    return extract


def _suggest_inns(answers: Answers) -> Suggestions:
    """Offer a choice if the pasted text has several INNs, or say what to do without one."""
    if not answers.get(PASTED_TEXT_KEY):
        key = "requisites-no-inn" if REQUISITES_PARSED_KEY in answers else "application-without-inn"
        return Suggestions(hint=None if answers.get("inn") else Text(key))
    inns = requisites.extract_requisites(answers[PASTED_TEXT_KEY]).inns
    choices = tuple((Text.of("as-is", text=inn), inn) for inn in inns)
    return Suggestions(choices, Text("requisites-which-inn"))


def _contact_details_preview(answers: Answers) -> Suggestions:
    """Show the applicant's details so far, falling back to those found in the requisites."""
    label, name_key = ("label-name", "name") if answers.get("name") else ("offer-of-head", "head")
    position = answers.get("position" if name_key == "name" else "head_position")
    phone = answers.get("phone") or answers.get("known_phone")
    details = {
        label: ", ".join(filter(None, (answers.get(name_key), position))),
        "label-phone": phone and phone_text(phone),
        "label-email": answers.get("email") or answers.get("known_email", ""),
    }
    lines = tuple(
        Text.of("form-line", label=Text(key), value=value)
        for key, value in details.items()
        if value
    )
    return Suggestions(hint=Text.of("lines", lines=lines) if lines else None)


def _unused_requisites(answers: Answers) -> list[Text]:
    original = answers.get(ORIGINAL_TEXT_KEY, "")
    return left_out_text(requisites.find_unused_lines(original, inn=answers.get("inn", "")))


def _extract_ogrn_and_kpp(text: str, context: ParseContext) -> AnswerUpdates:
    parsed = requisites.extract_requisites(text)
    if not (parsed.ogrn and parsed.kpp):
        return {"ogrn": _parse_matching_ogrn(text, context)}
    return {"ogrn": _parse_matching_ogrn(parsed.ogrn, context), "kpp": parsed.kpp}


def _parse_matching_ogrn(text: str, context: ParseContext) -> str:
    number = parse_ogrn(text)
    check_ogrn_matches_inn(number, context.answers.get("inn", ""))
    return number


def _extract_names_and_legal_form(text: str, _context: ParseContext) -> AnswerUpdates:
    entered = _parse_full_name(text)
    full, short = legal_forms.expand_legal_form(entered), legal_forms.abbreviate_legal_form(entered)
    form = legal_forms.detect_legal_form(entered)
    return {
        "full_name": full if len(full) <= requisites.MAX_FULL_NAME_CHARS else entered,
        "short_name": short if len(short) <= requisites.MAX_SHORT_NAME_CHARS else None,
        "legal_form": form or None,
    }


def _extract_specialisation_and_offers(text: str, _context: ParseContext) -> AnswerUpdates:
    """Use the first line as the specialisation, and any overflow or further lines as offers."""
    entered = paragraph_parser(_MAX_SPECIALISATION_CHARS + 1 + _MAX_OFFER_CHARS)(text)
    first, _, rest = entered.partition("\n")
    if len(first) > _MAX_SPECIALISATION_CHARS:
        cut = max(
            first.rfind(separator, 0, _MAX_SPECIALISATION_CHARS) for separator in (". ", "; ", ", ")
        )
        cut = cut if cut > 0 else first.rfind(" ", 0, _MAX_SPECIALISATION_CHARS)
        first, rest = first[: cut + 1].strip(" ,;"), f"{first[cut + 1 :].strip()}\n{rest}".strip()
    offers = {"offers": paragraph_parser(_MAX_OFFER_CHARS)(rest)} if rest else {}
    return {"specialisation": _parse_specialisation(first), **offers}


def _is_organisation(answers: Answers) -> bool:
    return not is_entrepreneur(answers)


def _if_answered(key: str) -> Callable[[Answers], bool]:
    """Show a question only if another answer filled it in."""
    return lambda answers: key in answers


_ORGANISATION_QUESTIONS = (
    Question(
        "inn",
        lambda text, _context: parse_inn(text),
        parse_many=_extract_inn_or_requisites,
        suggest=_suggest_inns,
        recognises=lambda text: bool(requisites.extract_requisites(text).inns),
    ),
    replace(
        choice_question("requisites", ("yes",), when=_if_answered(REQUISITES_PARSED_KEY)),
        parse_many=_extract_confirmation_or_requisites,
        suggest=_contact_details_preview,
        notes=_unused_requisites,
        confirms=("inn", *_REQUISITE_KEYS),
        also_editable=("name", "phone", "email"),
    ),
    Question(
        "ogrn",
        _parse_matching_ogrn,
        parse_many=_or_requisites(_extract_ogrn_and_kpp),
        filled_by=_FROM_REQUISITES,
        prompt_key=lambda answers: "ogrnip" if is_entrepreneur(answers) else "ogrn",
    ),
    replace(
        text_question(
            "kpp",
            parse_kpp,
            when=_is_organisation,
            optional=True,
            filled_by=(*_FROM_REQUISITES, "ogrn"),
        ),
        parse_many=_or_requisites(lambda text, _context: {"kpp": parse_kpp(text)}),
    ),
    Question(
        "full_name",
        lambda text, _context: _parse_full_name(text),
        parse_many=_or_requisites(_extract_names_and_legal_form),
        filled_by=_FROM_REQUISITES,
        when=_skip_for_entrepreneurs("full_name"),
    ),
    text_question(
        "short_name",
        _parse_name,
        when=_skip_for_entrepreneurs("short_name"),
        filled_by=_FROM_REQUISITES_OR_NAME,
    ),
    replace(
        choice_question("legal_form", ORGANISATION_LEGAL_FORMS, when=_is_organisation),
        filled_by=_FROM_REQUISITES_OR_NAME,
    ),
    replace(
        text_question("address", _parse_address, filled_by=_FROM_REQUISITES),
        parse_many=_or_requisites(lambda text, _context: {"address": _parse_address(text)}),
    ),
    choice_question("cluster_role", CLUSTER_ROLES),
    Question(
        "specialisation",
        lambda text, _context: _parse_specialisation(text),
        widget=Widget.TEXTAREA,
        parse_many=_extract_specialisation_and_offers,
    ),
    *(
        text_question(
            key,
            paragraph_parser(_MAX_OFFER_CHARS),
            Widget.TEXTAREA,
            when=_if_answered(key),
            optional=True,
            filled_by=("specialisation",),
        )
        for key in ("offers", "needs")
    ),
)

APPLICATION_FORM = Form(
    "application", _ORGANISATION_QUESTIONS + REPRESENTATIVE_QUESTIONS, is_long=True
)
JOINING_FORM = Form("joining", COLLEAGUE_QUESTIONS, is_long=True)
FORMS_BY_KIND = {
    ApplicationKind.ORGANISATION: APPLICATION_FORM,
    ApplicationKind.JOINING: JOINING_FORM,
}

REPLY_FORM = Form("reply", _REPLY_QUESTIONS)
REPLY_SUPPLEMENT_FORM = Form("reply_supplement", _REPLY_QUESTIONS)

INVITEE_FORM = Form("invited", COLLEAGUE_QUESTIONS, is_long=True)

QUESTIONS_BY_KEY = {question.key: question for question in APPLICATION_FORM.questions}


def _reworded(key: str, prompt_key: str) -> Question:
    """Return a question of the full form with another prompt, taking only its own answer."""
    return replace(
        QUESTIONS_BY_KEY[key],
        prompt_key=lambda _answers: prompt_key,
        when=always_ask,
        parse_many=None,
        filled_by=(),
        suggest=lambda _answers: Suggestions(),
    )


def _short_person_questions(*bases: Basis) -> tuple[Question, ...]:
    return (
        _reworded("name", "plain_name"),
        replace(_reworded("position", "position"), optional=True, on_demand=True),
        QUESTIONS_BY_KEY["email"],
        replace(
            _reworded("phone", "international_phone"),
            parse=lambda text, _context: parse_phone(text, region=None),
            optional=True,
            on_demand=True,
        ),
        replace(
            choice_question("basis", bases),
            label_prefix="basis-plain",
            prompt_key=lambda _answers: "has_proxy",
        ),
        *POWER_OF_ATTORNEY_QUESTIONS,
    )


NAME_AND_INN_QUESTIONS = (
    _reworded("short_name", "organisation_name"),
    replace(_reworded("inn", "optional_inn"), optional=True, input_kind=InputKind.TEXT),
)

# The forms of a cluster in which Russian identifiers are optional.
SHORT_APPLICATION_FORM = Form(
    "short_application",
    NAME_AND_INN_QUESTIONS + _short_person_questions(Basis.HEAD, Basis.POWER_OF_ATTORNEY),
    is_long=True,
)
SHORT_INVITEE_FORM = Form(
    "short_invited",
    _short_person_questions(Basis.HEAD, Basis.POWER_OF_ATTORNEY, Basis.CONTACT),
    is_long=True,
)
