"""Forms and parsers for editing an organisation's details."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace

from bot.people.organisations.cluster_roles import CLUSTER_ROLES
from bot.people.organisations.rules import LEGAL_FORMS, MAY_BE_EMPTY, NOTHING, Field
from bot.refusal import Refusal
from bot.ui.forms.engine import Form
from bot.ui.forms.questions import one_question, typed
from bot.ui.parsing.identifiers import inn, kpp, ogrn
from bot.ui.parsing.text import line, name, paragraph, tidy

NEEDS = one_question("needs", paragraph(500))

CHOICES = {Field.LEGAL_FORM: LEGAL_FORMS, Field.CLUSTER_ROLE: CLUSTER_ROLES}
"""Allowed values of the fields that are chosen with buttons."""

_PARSERS: Mapping[Field, Callable[[str], str]] = {
    Field.OFFERS: paragraph(500),
    Field.NEEDS: paragraph(500),
    Field.SPECIALISATION: line(200),
    Field.ADDRESS: line(300),
    Field.SHORT_NAME: name(100),
    Field.FULL_NAME: name(300),
    Field.INN: inn,
    Field.OGRN: ogrn,
    Field.KPP: kpp,
}


CORRECTION = one_question("card_line", paragraph(500))
CORRECTION_OR_NONE = Form(
    "card_line_or_none",
    (replace(typed("text", paragraph(500), optional=True), asks=lambda _answers: "card_line"),),
)


REFUSAL = one_question("amendment_refusal", paragraph(500))


def read(of: Field, text: str) -> str:
    """Validate and normalise a field's new value; "" clears an optional field.

    Raises:
        Refusal: If the text is not valid for the field.
    """
    if of in CHOICES:
        if text not in CHOICES[of]:
            raise Refusal("form-choose-button")
        return text
    if of in MAY_BE_EMPTY and tidy(text).casefold() in {"", *NOTHING}:
        return ""
    return _PARSERS[of](text)


FORMS = (CORRECTION, CORRECTION_OR_NONE)


def form_for(of: Field, now: str) -> Form:
    """Return the edit form, which offers clearing only for an optional field with a value."""
    return CORRECTION_OR_NONE if now and of in MAY_BE_EMPTY else CORRECTION
