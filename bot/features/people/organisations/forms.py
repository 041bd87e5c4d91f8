"""The one form that adds and edits an organisation, and the form of its status."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import asdict, replace

from bot.features.people.labels import CLUSTER_ROLE_LABELS, LEGAL_FORM_LABELS
from bot.features.people.models import Organisation, OrganisationDetails, OrganisationStatus
from bot.features.people.organisations import rules
from bot.framework.forms import questions
from bot.framework.forms.engine import Answers, Form, ParseContext, Question, Widget
from bot.framework.screen import Text
from bot.lib.parsing.requisites import MAX_SHORT_NAME_CHARS, Requisites, extract_requisites
from bot.lib.parsing.shapes import list_people
from bot.lib.parsing.tax_numbers import parse_inn, parse_kpp, parse_ogrn
from bot.lib.parsing.text import (
    join_filled,
    line_parser,
    name_parser,
    normalise_text,
    paragraph_parser,
    reason_parser,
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
CLUSTER_ROLE = "organisation_cluster_role"
VOTE = "organisation_vote"
"""The question whether a new public authority votes. Its answer is an `OrganisationStatus`."""
STATUS = "organisation_status"
REASON = "organisation_reason"
SAME = "organisation_same"
"""The question about a likely match, which is asked only of a new organisation that has one."""
ANOTHER = "another"
MATCH = "likely_match"
"""An entry of the draft, not a question: the name for which SAME is asked."""
_PERSONAL = "pasted_person"
"""Another such entry: the head, telephone and email in pasted details, which no field takes."""

_GROUPED_PHONE = re.compile(r"\b(?:[0-9][0-9 ()-]{2,12}-[0-9]{2}-[0-9]{2}|89[0-9]{9})\b")


def _parse_short_name(text: str) -> str:
    if visible_length(normalise_text(text)) > MAX_SHORT_NAME_CHARS:
        advice = Text("organisation-full-name-field")
        raise Refusal("organisation-name-too-long", limit=MAX_SHORT_NAME_CHARS, advice=advice)
    return name_parser(MAX_SHORT_NAME_CHARS)(text)


def _parse_name_or_details(text: str, context: ParseContext) -> dict[str, str | None]:
    """Take a name, or fill what is still empty from pasted company details."""
    found = extract_requisites(text)
    found.check_numbers()
    if len(found.inns) > 1:
        raise Refusal("organisation-several-inns", numbers=", ".join(found.inns))
    name = found.short_name or found.full_name
    has_several_lines = "\n" in text.strip()
    if not (name and (found.inns or found.ogrn or has_several_lines)):
        return {SHORT_NAME: _parse_short_name(text), _PERSONAL: None}
    pasted = {
        "full_name": found.full_name if found.full_name != name else "",
        "ogrn": found.ogrn,
        "kpp": found.kpp,
        "legal_form": found.legal_form,
        "address": found.address,
    }
    if found.inns:
        pasted["inn"] = found.inns[0]
    answers: dict[str, str | None] = {_PERSONAL: _quote_personal(text, found) or None}
    for field, value in pasted.items():
        if value and not context.answers.get(PREFIX + field):
            answers[PREFIX + field] = value
    answers[SHORT_NAME] = _parse_short_name(name)
    return answers


def _quote_personal(text: str, found: Requisites) -> str:
    """Return the person and the contact details that a text has."""
    people = [found.person.name] if found.person else list_people(text)[:1]
    phone = found.phone
    if not phone and (unlabelled := _GROUPED_PHONE.search(text)):
        phone = unlabelled[0]
    return join_filled(", ", (*people, phone, found.email))


def _note_personal(answers: Answers) -> list[Text]:
    if not answers.get(_PERSONAL):
        return []
    return [Text.of("organisation-person-not-saved", details=answers[_PERSONAL])]


def _parse_percent(text: str) -> str:
    match = re.fullmatch(r"(100|[0-9]{1,2})\s*%?", text.strip())
    if not match:
        raise Refusal("organisation-percent-shape")
    return str(int(match[1]))


def _optional_choice(
    field: str, choices: tuple[str, ...], labels: Mapping[str, Text], *, label_prefix: str
) -> Question:
    return replace(
        questions.choice_question(PREFIX + field, choices, default=""),
        optional=True,
        label_prefix=label_prefix,
        display=lambda value: labels[value],
    )


ORGANISATION_FORM = Form(
    "organisation",
    (
        replace(
            questions.text_question(SHORT_NAME, _parse_short_name),
            parse_many=_parse_name_or_details,
            notes=_note_personal,
        ),
        questions.optional_text(FULL_NAME, name_parser(300)),
        questions.optional_text(INN, parse_inn),
        _optional_choice(
            "cluster_role", rules.CLUSTER_ROLES, CLUSTER_ROLE_LABELS, label_prefix="cluster-role"
        ),
        questions.choice_question(
            VOTE,
            (OrganisationStatus.OBSERVES, OrganisationStatus.VOTES),
            when=lambda answers: answers.get(CLUSTER_ROLE) == rules.AUTHORITY,
        ),
        questions.optional_text(f"{PREFIX}specialisation", line_parser(200)),
        questions.optional_text(f"{PREFIX}offers", paragraph_parser(500), Widget.TEXTAREA),
        questions.optional_text(
            f"{PREFIX}needs", paragraph_parser(rules.MAX_NEEDS_CHARS), Widget.TEXTAREA
        ),
        questions.optional_text(f"{PREFIX}partner_contact", line_parser(150)),
        questions.optional_text(f"{PREFIX}cluster_share", _parse_percent),
        questions.optional_text(f"{PREFIX}address", line_parser(300)),
        questions.optional_text(f"{PREFIX}ogrn", parse_ogrn),
        questions.optional_text(f"{PREFIX}kpp", parse_kpp),
        _optional_choice(
            "legal_form", rules.LEGAL_FORMS, LEGAL_FORM_LABELS, label_prefix="legal-form"
        ),
        questions.choice_question(
            SAME,
            ("same", ANOTHER),
            when=lambda answers: answers.get(MATCH) == answers.get(SHORT_NAME, ""),
        ),
    ),
    summary=Text("organisation-new-summary"),
)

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
    values = {key.removeprefix(PREFIX): value for key, value in answers.items() if value}
    values.pop(SAME.removeprefix(PREFIX), None)
    values.pop(VOTE.removeprefix(PREFIX), None)
    return OrganisationDetails(**{"full_name": values["short_name"], **values})
