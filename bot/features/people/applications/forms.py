"""The application form and the forms of a decision.

No question reads the database, so the form cannot reveal which organisations are known.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.features.inbox.forms import ANSWER_FORM
from bot.features.people.applications import models
from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.features.people.listings.forms import role_question
from bot.features.people.models import ListingDetails, ListingRole, OrganisationDetails
from bot.features.people.organisations.rules import CLUSTER_ROLES, ENTREPRENEUR, is_entrepreneur_inn
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import PartlyReadError
from bot.framework.forms.form import Form
from bot.framework.forms.phone_question import COUNTRY, ContactFields, parse_address, phone_question
from bot.framework.forms.question_types import Choices, ParseContext, Question, Suggestions, Widget
from bot.framework.screen import Text, by_channel
from bot.lib.parsing import requisites
from bot.lib.parsing.legal_forms import abbreviate_legal_form, detect_legal_form
from bot.lib.parsing.organisation_text import is_more_than_name, strip_greeting
from bot.lib.parsing.person_names import MAX_POSITION_CHARS, split_introduction
from bot.lib.parsing.phone_and_email import reject_contacts
from bot.lib.parsing.tax_numbers import check_ogrn_matches_inn, parse_inn, parse_kpp, parse_ogrn
from bot.lib.parsing.text import (
    count_letters,
    join_filled,
    line_parser,
    name_parser,
    normalise_text,
    reason_parser,
    reject_gibberish,
    visible_length,
)
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.organisations import INN_LABEL, OGRN_LABEL
from bot.lib.vocabulary.people import SELF_INTRODUCTION

ORGANISATION = models.ORGANISATION_KEY
FULL_NAME = models.FULL_NAME_KEY
INN = models.INN_KEY
OGRN = models.OGRN_KEY
KPP = models.KPP_KEY
ADDRESS = models.ADDRESS_KEY
ROLE = models.ROLE_KEY
SPECIALISATION = models.SPECIALISATION_KEY
NAME = models.NAME_KEY
POSITION = models.POSITION_KEY
PHONE = models.PHONE_KEY
EMAIL = models.EMAIL_KEY
PARTICIPANT = "applicant_participant"
LISTED = "applicant_listed"

IS_RUSSIAN = "is_russian"
"""An entry of the draft, not a question: an INN is required."""
_HEAD = "head"
"""An entry of the draft: the name and position of the head that the pasted details name."""

_MAX_NAME_CHARS = 100
_MAX_SPECIALISATION_CHARS = 200
_MAX_MESSAGE_CHARS = 1000
_MAX_DETAILS_CHARS = 6000
"""The longest text that is searched for details. Anybody can send one, and all others wait."""
_MORE_THAN_A_NAME = re.compile(
    rf"\n|\d{{9}}|\d{{6}},|\b(?:{INN_LABEL}|{OGRN_LABEL})\W{{0,3}}\d\d", re.IGNORECASE
)
_ONE_NUMBER = re.compile(rf"(?:{INN_LABEL})?\W*((?:\w[ -]?){{1,15}})\W*", re.IGNORECASE)

_Updates = Mapping[str, str | None]
"""New answers by question key. None removes an answer, so that its question is asked again."""

_CONTACTS = ContactFields(EMAIL, PHONE)
_parse_person = reject_contacts(reject_gibberish(name_parser(_MAX_NAME_CHARS)))
_parse_short_name = reject_contacts(reject_gibberish(name_parser(requisites.MAX_SHORT_NAME_CHARS)))
_parse_full_name = reject_contacts(reject_gibberish(name_parser(requisites.MAX_FULL_NAME_CHARS)))


def _is_number(text: str) -> bool:
    """Return whether a text is one number, perhaps mistyped with letters that look like digits."""
    match = _ONE_NUMBER.fullmatch(text)
    if match is None:
        return False
    number: str = match[1]
    return sum(character.isdigit() for character in number) > count_letters(number)


def _read_organisation(text: str, context: ParseContext) -> _Updates:
    """Take a name, an INN or whole company details."""
    _check_length(text)
    if _is_number(text):
        return {INN: parse_inn(text)}
    if _MORE_THAN_A_NAME.search(text.strip()):
        return _read_details(_extract(text, context), context)
    name = normalise_text(text)
    if is_more_than_name(name[: 2 * requisites.MAX_FULL_NAME_CHARS]):  # or else it is too long
        raise Refusal("organisation-name-unclear")
    short_name = abbreviate_legal_form(name)
    if visible_length(short_name) > requisites.MAX_SHORT_NAME_CHARS:
        raise PartlyReadError(
            "organisation-name-too-long",
            {FULL_NAME: _parse_full_name(name)},
            limit=requisites.MAX_SHORT_NAME_CHARS,
            advice=by_channel(
                chat=Text("application-full-name-kept"),
                elsewhere=Text("application-full-name-later"),
            ),
        )
    updates = {ORGANISATION: _parse_short_name(short_name)}
    if updates[ORGANISATION] != name:
        updates[FULL_NAME] = name
    return updates


def _read_inn(text: str, context: ParseContext) -> _Updates:
    """Take an INN, or company details that have one. Other words answer nothing."""
    _check_length(text)
    if _is_number(text):
        return {INN: parse_inn(text)}
    found = _extract(text, context)
    if not found.has_inn:
        raise Refusal("application-inn-absent")
    updates = _read_details(found, context)
    if INN not in updates:
        raise PartlyReadError("application-several-inns", updates)
    return updates


def has_inn(text: str) -> bool:
    """Return whether a text has an INN, valid or not, and is short enough to be details."""
    return len(text) <= _MAX_DETAILS_CHARS and requisites.extract_requisites(text).has_inn


def _check_length(text: str) -> None:
    if len(text) > _MAX_DETAILS_CHARS:
        raise Refusal("text-too-long", limit=_MAX_DETAILS_CHARS)


def _extract(text: str, context: ParseContext) -> requisites.Requisites:
    return requisites.extract_requisites(text, phone_region=context.answers.get(COUNTRY))


def _read_details(found: requisites.Requisites, context: ParseContext) -> _Updates:
    """Fill what was found. Details with another INN replace all the earlier ones."""
    if is_more_than_name(found.short_name):  # as "We are Acme Ltd" is
        found = replace(found, short_name="", full_name="")
    if found.wrong_inn and found.short_name and not found.wrong_ogrn:
        updates = _to_updates(found, context)
        raise PartlyReadError("application-inn-wrong", updates, number=found.wrong_inn)
    found.check_numbers()
    if not (found.inns or found.full_name):
        raise Refusal("application-not-read")
    return _to_updates(found, context)


def _to_updates(found: requisites.Requisites, context: ParseContext) -> _Updates:
    full_name = found.full_name
    if full_name == found.short_name:
        full_name = ""
    head = join_filled(", ", (found.person.name, found.person.position))
    values = {
        ORGANISATION: found.short_name,
        FULL_NAME: full_name,
        ADDRESS: found.address,
        _HEAD: head,
    }
    if len(found.inns) <= 1:  # otherwise it is unclear whose numbers they are
        values |= {INN: "".join(found.inns), OGRN: found.ogrn, KPP: found.kpp}
    earlier_inn = context.answers.get(INN)
    is_another_organisation = earlier_inn and values.get(INN) and values[INN] != earlier_inn

    updates: dict[str, str | None] = {}
    for key, value in values.items():
        if value:
            updates[key] = value
        elif is_another_organisation:
            is_required = key in {ORGANISATION, INN}
            updates[key] = None if is_required else ""
    if found.phone and not context.answers.get(PHONE):
        updates[PHONE] = found.phone
    return updates


def _parse_ogrn(text: str, context: ParseContext) -> str:
    number = parse_ogrn(text)
    check_ogrn_matches_inn(number, context.answers.get(INN, ""))
    return number


def _read_name_and_position(text: str, context: ParseContext) -> _Updates:
    _check_length(text)
    words, updates = _CONTACTS.read(text, context)
    person = split_introduction(re.sub(SELF_INTRODUCTION, "", strip_greeting(words)))
    if not person.name and (person.position or updates):
        raise Refusal("application-name-first")
    updates[NAME] = _parse_person(person.name)
    if person.position:
        updates[POSITION] = _parse_person(person.position)
    return updates


def _suggest_head(answers: Answers) -> Suggestions:
    head = answers.get(_HEAD)
    if not head or answers.get(NAME):
        return Suggestions()
    return Suggestions(((Text("application-me"), head),), Text.of("application-head", head=head))


def _needs_inn(answers: Answers) -> bool:
    return bool(answers.get(IS_RUSSIAN) or answers.get(INN))


def _pasted(question: Question) -> Question:
    """Show a question only if the answer to another, such as pasted details, has answered it."""
    return replace(question, when=lambda answers: bool(answers.get(question.key)))


APPLICATION_FORM = Form(
    models.FORM_NAME,
    (
        replace(questions.text_question(INN, parse_inn), parse_many=_read_inn, when=_needs_inn),
        replace(
            questions.text_question(ORGANISATION, _parse_short_name, Widget.TEXTAREA),
            parse_many=_read_organisation,
        ),
        _pasted(questions.optional_text(FULL_NAME, _parse_full_name)),
        _pasted(Question(OGRN, _parse_ogrn, optional=True, default="")),
        _pasted(questions.optional_text(KPP, parse_kpp)),
        questions.optional_text(ADDRESS, line_parser(requisites.MAX_ADDRESS_CHARS)),
        replace(
            questions.choice_question(ROLE, Choices(CLUSTER_ROLES, label_prefix="cluster-role")),
            display=lambda role: CLUSTER_ROLE_LABELS[role],
        ),
        questions.optional_text(SPECIALISATION, line_parser(_MAX_SPECIALISATION_CHARS)),
        replace(
            questions.text_question(NAME, _parse_person),
            parse_many=_read_name_and_position,
            suggest=_suggest_head,
        ),
        questions.optional_text(POSITION, reject_contacts(name_parser(MAX_POSITION_CHARS))),
        _CONTACTS.accept_both(phone_question(PHONE)),
        _pasted(questions.optional_text(EMAIL, parse_address, Widget.EMAIL)),
    ),
)

PARTICIPANT_FORM = Form(
    "application_participant",
    (
        questions.pick_organisation(PARTICIPANT),
        role_question(ListingRole.REPRESENTATIVE, ListingRole.CONTACT),
    ),
    is_irreversible=True,
)
REFUSAL_FORM = replace(
    questions.single_question_form(
        "application_refusal", reason_parser(_MAX_MESSAGE_CHARS), is_irreversible=True
    ),
    is_destructive=True,
)
MESSAGE_FORM = replace(ANSWER_FORM, name="application_message")


def to_organisation(answers: Answers) -> OrganisationDetails:
    full_name = answers.get(FULL_NAME) or answers[ORGANISATION]
    if is_entrepreneur_inn(answers.get(INN)):
        legal_form = ENTREPRENEUR
    else:
        legal_form = detect_legal_form(full_name)
    return OrganisationDetails(
        short_name=answers[ORGANISATION],
        full_name=full_name,
        inn=answers.get(INN) or None,
        ogrn=answers.get(OGRN) or None,
        kpp=answers.get(KPP) or None,
        legal_form=legal_form or None,
        cluster_role=answers[ROLE],
        specialisation=answers.get(SPECIALISATION) or None,
        address=answers.get(ADDRESS) or None,
    )


def to_listing(answers: Answers) -> ListingDetails:
    """Return the applicant's details. They have no email, which only the emailed code can add."""
    return ListingDetails(
        name=answers[NAME], position=answers.get(POSITION) or None, phone=answers[PHONE]
    )
