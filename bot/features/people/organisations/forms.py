"""The forms that add and edit an organisation, and the form of its status."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import asdict, fields, replace

from bot.features.people.callbacks import NewOrganisation
from bot.features.people.labels import CLUSTER_ROLE_LABELS, LEGAL_FORM_LABELS
from bot.features.people.listings import forms as person
from bot.features.people.models import Organisation, OrganisationDetails, OrganisationStatus
from bot.features.people.organisations import rules
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import PartlyReadError
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Choices, ParseContext, Question, TextRules, Widget
from bot.framework.forms.questions import YES, yes_or_no
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.organisation_text import (
    TypedText,
    is_list,
)
from bot.lib.parsing.person_names import NameAndPosition
from bot.lib.parsing.phone_and_email import reject_contacts
from bot.lib.parsing.requisites import MAX_SHORT_NAME_CHARS, Requisites, extract_requisites
from bot.lib.parsing.tax_numbers import parse_inn, parse_kpp, parse_ogrn
from bot.lib.parsing.text import (
    join_filled,
    line_parser,
    name_parser,
    normalise_text,
    paragraph_parser,
    reason_parser,
    shorten,
    visible_length,
)
from bot.lib.refusal import Refusal

PREFIX = "organisation_"
"""The start of a question's key, which the name of its field in `OrganisationDetails` follows."""
PROFILE_FIELDS = (
    "specialisation",
    "offers",
    "needs",
    "partner_contact",
    "cluster_share",
    "address",
)
"""What an organisation's own representatives may edit."""
SHORT_NAME = "organisation_short_name"
FULL_NAME = "organisation_full_name"
INN = "organisation_inn"
VOTE = "organisation_vote"
"""The question whether a new organisation votes. Its answer is an `OrganisationStatus`."""
STATUS = "organisation_status"
REASON = "organisation_reason"
SAME = "organisation_same"
"""The question about a likely match, which is asked only of a new organisation that has one."""
ANOTHER = "another"
MATCH = "likely_match"
"""An entry of the draft, not a question: the name for which SAME is asked."""
PASTED_LIST = "pasted_list"
"""Another such entry: a list that was given for the name, on its way to the import."""
_CAN_IMPORT = "can_import"
"""Another: whether a plug-in takes such a list."""
_UNUSED = "pasted_person"
"""Another: the words of a pasted text that no field takes."""
_MISTYPED = "mistyped_numbers"
"""Another: its INN, OGRN or KPP, if that is no valid one."""
WITHOUT_CONTACTS = dict.fromkeys((person.EMAIL, person.PHONE), "")
"""A chat takes these beside a name, and does not ask for them. A page has the fields in view."""

_MAX_UNUSED_CHARS = 600
_MAX_PASTED_CHARS = 60_000


def _parse_short_name(text: str) -> str:
    if visible_length(normalise_text(text)) > MAX_SHORT_NAME_CHARS:
        advice = Text("organisation-full-name-field")
        raise Refusal("organisation-name-too-long", limit=MAX_SHORT_NAME_CHARS, advice=advice)
    return reject_contacts(name_parser(MAX_SHORT_NAME_CHARS))(text)


def _read_name(text: str, context: ParseContext) -> Answers:
    """Take a name, with any company details and person beside it, or set a list aside.

    Raises:
        PartlyReadError: If it is unclear which words are the name. The rest is kept.
    """
    if is_list(text):
        if context.answers.get(_CAN_IMPORT) != YES:
            raise Refusal("organisation-one-at-a-time")
        return {PASTED_LIST: text}
    found = extract_requisites(text)
    typed = TypedText(text)
    name = typed.find_name(found)
    answers = {key: context.answers.get(key, "") for key in WITHOUT_CONTACTS}
    used = [name]
    if name != typed.text:
        details = _read_details(found, context)
        answers |= details
        used += details.values()
    if named := typed.find_person(name, found):
        personal, words = _read_person(named, typed, context)
        answers |= personal
        used += words
    answers[_UNUSED] = typed.quote_unused(used)
    answers[_MISTYPED] = join_filled(", ", (found.wrong_inn, found.wrong_ogrn, found.wrong_kpp))
    if not name:
        raise PartlyReadError("organisation-name-unclear", answers)
    return {**answers, SHORT_NAME: _parse_short_name(name)}


def _read_details(found: Requisites, context: ParseContext) -> dict[str, str]:
    """Return the answers that pasted company details give, for the fields that are still empty."""
    if len(found.inns) > 1:
        raise Refusal("organisation-several-inns", numbers=", ".join(found.inns))
    pasted = {
        "inn": "".join(found.inns),
        "ogrn": found.ogrn,
        "kpp": found.kpp,
        "legal_form": found.legal_form,
        "address": found.address,
    }
    if found.full_name != found.short_name:
        pasted["full_name"] = found.full_name
    answers = {}
    for field, value in pasted.items():
        if value and not context.answers.get(PREFIX + field):
            answers[PREFIX + field] = value
    return answers


def _read_person(
    named: NameAndPosition, typed: TypedText, context: ParseContext
) -> tuple[dict[str, str], list[str]]:
    """Return the person's answers, and the words that gave them. An invalid one stays unused."""
    values = {
        person.NAME: named.name,
        person.POSITION: named.position,
        person.EMAIL: next(iter(typed.list_words("email")), ""),
        person.PHONE: next(iter(typed.list_words("phone")), ""),
    }
    answers = {}
    used = []
    for key, words in values.items():
        with suppress(Refusal):
            answers[key] = person.LISTING_FORM.questions_by_key[key].parse(words, context)
            used.append(words)
    return answers, used


def _note_unused(answers: Answers) -> list[Text]:
    notes = []
    if words := answers.get(_UNUSED):
        notes.append(Text.of("organisation-unused-words", words=shorten(words, _MAX_UNUSED_CHARS)))
    if numbers := answers.get(_MISTYPED):
        notes.append(Text.of("organisation-mistyped-number", number=numbers))
    return notes


def _look_up_import(context: Context) -> Answers:
    return {_CAN_IMPORT: yes_or_no(NewOrganisation in context.app.features.text_handlers)}


def _person_question(key: str, label: Text, prompt: Text) -> Question:
    """Return a question of the listing's form, worded for a page that is about an organisation."""
    return replace(person.LISTING_FORM.questions_by_key[key], label=label, prompt=prompt)


def _parse_percent(text: str) -> str:
    match = re.fullmatch(r"(100|[0-9]{1,2})\s*%?", text.strip())
    if not match:
        raise Refusal("organisation-percent-shape")
    return str(int(match[1]))


def _optional_choice(
    field: str, choices: tuple[str, ...], labels: Mapping[str, Text], *, label_prefix: str
) -> Question:
    return replace(
        questions.choice_question(PREFIX + field, Choices(choices, label_prefix), default=""),
        optional=True,
        display=lambda value: labels[value],
    )


def _in_view(question: Question) -> Question:
    """Drop the default of an optional question, since a page folds those that have one."""
    return replace(question, default=None)


_NAME = questions.text_question(SHORT_NAME, _parse_short_name)
_INN = questions.optional_text(INN, parse_inn)
_COMPANY_DETAILS = (
    _optional_choice(
        "cluster_role", rules.CLUSTER_ROLES, CLUSTER_ROLE_LABELS, label_prefix="cluster-role"
    ),
    questions.optional_text(FULL_NAME, reject_contacts(name_parser(300))),
    questions.optional_text(f"{PREFIX}address", line_parser(300)),
    questions.optional_text(f"{PREFIX}ogrn", parse_ogrn),
    questions.optional_text(f"{PREFIX}kpp", parse_kpp),
    _optional_choice("legal_form", rules.LEGAL_FORMS, LEGAL_FORM_LABELS, label_prefix="legal-form"),
)
_PROFILE = (
    _in_view(questions.optional_text(f"{PREFIX}specialisation", line_parser(200))),
    _in_view(questions.optional_text(f"{PREFIX}offers", paragraph_parser(500), Widget.TEXTAREA)),
    _in_view(
        questions.optional_text(
            f"{PREFIX}needs", paragraph_parser(rules.MAX_NEEDS_CHARS), Widget.TEXTAREA
        )
    ),
    questions.optional_text(f"{PREFIX}partner_contact", line_parser(150)),
    questions.optional_text(f"{PREFIX}cluster_share", _parse_percent),
)
_PERSON = (
    replace(
        _person_question(
            person.NAME, Text("organisation-person"), Text("organisation-person-prompt")
        ),
        chat_prompt=lambda _answers: Text("organisation-person-question"),
    ),
    _person_question(person.EMAIL, Text("label-listing_email"), Text("organisation-email-prompt")),
    person.LISTING_FORM.questions_by_key[person.HOLDER],
    _in_view(
        _person_question(
            person.PHONE, Text("label-listing_phone"), Text("organisation-phone-prompt")
        )
    ),
    _person_question(
        person.POSITION, Text("label-listing_position"), Text("organisation-position-prompt")
    ),
)

ORGANISATION_FORM = Form(
    "organisation",
    (
        replace(
            _NAME,
            parse_many=_read_name,
            notes=_note_unused,
            widget=Widget.TEXTAREA,
            text=TextRules(max_page_chars=_MAX_PASTED_CHARS),
            look_up=_look_up_import,
            prompt_key=lambda _answers: "new_organisation",
        ),
        *_PERSON,
        questions.choice_question(VOTE, (OrganisationStatus.VOTES, OrganisationStatus.OBSERVES)),
        _INN,
        *_COMPANY_DETAILS,
        questions.choice_question(
            SAME,
            ("same", ANOTHER),
            when=lambda answers: answers.get(MATCH) == answers.get(SHORT_NAME, ""),
        ),
    ),
    is_reviewed_if=lambda _request, draft: bool(
        _note_unused(draft.answers) or person.find_passed_email(draft.answers)
    ),
    echo=lambda _request, draft: draft.answers.get(SHORT_NAME),
    read=lambda _request, text, _context: Reading({SHORT_NAME: text}, is_plain=True),
)
EDIT_FORM = Form("organisation", (_NAME, _in_view(_INN), *_PROFILE, *_COMPANY_DETAILS))

STATUS_FORM = Form(
    "status",
    (
        questions.choice_question(STATUS, tuple(OrganisationStatus)),
        questions.optional_text(REASON, reason_parser(500), Widget.TEXTAREA),
    ),
    echo=lambda request, draft: request.store.organisations.get(draft.subject).name,
)


def to_answers(organisation: Organisation) -> Answers:
    """Return the form's answers. A full name that only repeats the short one is left empty."""
    values = asdict(organisation.details)
    values["full_name"] = organisation.details.distinct_full_name
    return {PREFIX + field: value or "" for field, value in values.items()}


def from_answers(answers: Answers) -> OrganisationDetails:
    names = [field.name for field in fields(OrganisationDetails)]
    values = {name: answers[PREFIX + name] for name in names if answers.get(PREFIX + name)}
    return OrganisationDetails(**{"full_name": values["short_name"], **values})
