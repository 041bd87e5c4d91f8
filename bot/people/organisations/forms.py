"""Forms and parsers for editing an organisation's details."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace

from bot.people.organisations.rules import (
    CLUSTER_ROLES,
    EMPTY_ANSWERS,
    LEGAL_FORMS,
    MAX_NEEDS_CHARS,
    OPTIONAL_FIELDS,
    OrganisationField,
)
from bot.refusal import Refusal
from bot.ui.forms.engine import Form, Widget
from bot.ui.forms.questions import single_question_form, text_question
from bot.ui.parsing.tax_numbers import parse_inn, parse_kpp, parse_ogrn
from bot.ui.parsing.text import line_parser, name_parser, normalise_text, paragraph_parser

NEEDS_FORM = single_question_form("needs", paragraph_parser(MAX_NEEDS_CHARS))

FIELD_CHOICES = {
    OrganisationField.LEGAL_FORM: LEGAL_FORMS,
    OrganisationField.CLUSTER_ROLE: CLUSTER_ROLES,
}
"""Allowed values of the fields that are chosen with buttons."""

_PARSERS: Mapping[OrganisationField, Callable[[str], str]] = {
    OrganisationField.OFFERS: paragraph_parser(500),
    OrganisationField.NEEDS: paragraph_parser(MAX_NEEDS_CHARS),
    OrganisationField.SPECIALISATION: line_parser(200),
    OrganisationField.ADDRESS: line_parser(300),
    OrganisationField.SHORT_NAME: name_parser(100),
    OrganisationField.FULL_NAME: name_parser(300),
    OrganisationField.INN: parse_inn,
    OrganisationField.OGRN: parse_ogrn,
    OrganisationField.KPP: parse_kpp,
}


REQUIRED_FIELD_FORM = single_question_form("card_line", paragraph_parser(500))
CLEARABLE_FIELD_FORM = Form(
    "card_line_or_none",
    (
        replace(
            text_question("text", paragraph_parser(500), Widget.TEXTAREA, optional=True),
            prompt_key=lambda _answers: "card_line",
        ),
    ),
)


AMENDMENT_REFUSAL_FORM = single_question_form("amendment_refusal", paragraph_parser(500))


def parse_field_value(field: OrganisationField, text: str) -> str | None:
    """Validate and normalise a field's new value; None clears an optional field.

    Raises:
        Refusal: If the text is not valid for the field.
    """
    if field in FIELD_CHOICES:
        if text not in FIELD_CHOICES[field]:
            raise Refusal("form-choose-button")
        return text
    if field in OPTIONAL_FIELDS and normalise_text(text).casefold() in {"", *EMPTY_ANSWERS}:
        return None
    return _PARSERS[field](text)


def form_for_field(field: OrganisationField, current_value: str | None) -> Form:
    """Return the edit form, which offers clearing only for an optional field with a value."""
    if current_value and field in OPTIONAL_FIELDS:
        return CLEARABLE_FIELD_FORM
    return REQUIRED_FIELD_FORM
