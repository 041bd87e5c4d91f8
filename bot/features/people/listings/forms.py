"""The one form that lists a person and edits the listing."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from bot.features.people.labels import LISTING_ROLE_LABELS
from bot.features.people.models import Listing, ListingDetails, ListingRole, PowerOfAttorney
from bot.framework.forms import questions
from bot.framework.forms.engine import (
    Answers,
    Draft,
    Form,
    ParseContext,
    Question,
    Widget,
    format_answers,
)
from bot.framework.forms.phone_question import ContactFields, parse_address, phone_question
from bot.framework.forms.questions import YES, yes_or_no
from bot.framework.request import Request
from bot.lib.parsing.document_dates import parse_document_date
from bot.lib.parsing.person_names import MAX_POSITION_CHARS, split_name_and_position
from bot.lib.parsing.phone_and_email import reject_contacts
from bot.lib.parsing.text import line_parser, name_parser
from bot.lib.refusal import Refusal

NAME = "listing_name"
EMAIL = "listing_email"
ROLE = "listing_role"
POSITION = "listing_position"
PHONE = "listing_phone"
HAS_POWER = "listing_power"
POWER_NUMBER = "listing_power_number"
POWER_DATE = "listing_power_date"
POWER_UNTIL = "listing_power_until"
POWER_SCAN = "listing_power_scan"

HOLDER = "listing_holder"
"""The question about a known address under a new name, with the two answers below."""
SAME_PERSON = "same_person"
SHARED_MAILBOX = "shared_mailbox"
KNOWN_EMAIL = "known_email"
"""An entry of the draft, not a question: the address for which HOLDER is asked."""

_CONTACTS = ContactFields(EMAIL, PHONE)
_parse_name = reject_contacts(name_parser(150))
_parse_position = reject_contacts(line_parser(MAX_POSITION_CHARS))


def parse_person(text: str, context: ParseContext) -> dict[str, str]:
    """Take a name, and any position, address and telephone written beside it.

    Raises:
        Refusal: If one of them is invalid, or there is a second address or telephone.
    """
    words, answers = _CONTACTS.read(text, context)
    person = split_name_and_position(words)
    if person.position:
        answers[POSITION] = _parse_position(person.position)
    if person.name or not answers:
        answers[NAME] = _parse_name(person.name)
    return answers


def _has_power(answers: Answers) -> bool:
    return answers.get(HAS_POWER) == YES


def _parse_power_until(text: str, context: ParseContext) -> str:
    """Accept a past date too, if it has a year. One without means its next occurrence."""
    try:
        day = parse_document_date(text, context.today).isoformat()
    except Refusal:
        day = questions.parse_future_date_answer(text, context)
    if day < context.answers.get(POWER_DATE, ""):
        raise Refusal("listing-power-ends-early")
    return day


def role_question(*roles: ListingRole) -> Question:
    """Build the question whether a person may vote. It has no default (product rule 10)."""
    return replace(
        questions.choice_question(ROLE, roles),
        label_prefix="listing-role-choice",
        display=lambda role: LISTING_ROLE_LABELS[ListingRole(role)],
    )


def _takes_main_role(_request: Request, draft: Draft) -> bool:
    """Return whether somebody may be told of losing it. The first person opens with this role."""
    return draft.answers.get(ROLE) == ListingRole.MAIN and ROLE not in draft.initial_answers


LISTING_FORM = Form(
    "listing",
    (
        replace(questions.text_question(NAME, _parse_name, optional=True), parse_many=parse_person),
        _CONTACTS.accept_both(
            questions.text_question(EMAIL, parse_address, Widget.EMAIL, optional=True)
        ),
        questions.choice_question(
            HOLDER,
            (SAME_PERSON, SHARED_MAILBOX),
            when=lambda answers: answers.get(KNOWN_EMAIL) == answers.get(EMAIL, ""),
        ),
        role_question(ListingRole.REPRESENTATIVE, ListingRole.CONTACT, ListingRole.MAIN),
        questions.optional_text(POSITION, _parse_position),
        replace(_CONTACTS.accept_both(phone_question(PHONE)), optional=True, default=""),
        questions.switch(HAS_POWER, default=False),
        questions.text_question(POWER_NUMBER, line_parser(50), when=_has_power, optional=True),
        # Required, because a power without a date of issue is void (Civil Code, art. 186).
        replace(questions.past_date_question(POWER_DATE), when=_has_power),
        Question(
            POWER_UNTIL,
            _parse_power_until,
            widget=Widget.DATE,
            when=_has_power,
            optional=True,
            display=date.fromisoformat,
        ),
        questions.file_question(POWER_SCAN, when=_has_power),
    ),
    is_reviewed_if=_takes_main_role,
)
REPLACEMENT_FORM = replace(LISTING_FORM, name="replacement")


def to_answers(listing: Listing) -> Answers:
    power = listing.power or PowerOfAttorney()
    has_power = yes_or_no(listing.power)
    values = {
        NAME: listing.name,
        EMAIL: listing.shown_email,
        HOLDER: None,
        ROLE: listing.role,
        POSITION: listing.position,
        PHONE: listing.phone,
        HAS_POWER: has_power,
        POWER_NUMBER: power.number,
        POWER_DATE: power.issued,
        POWER_UNTIL: power.valid_until,
        POWER_SCAN: power.scan,
    }
    return format_answers(values)


def from_answers(answers: Answers) -> ListingDetails:
    values = {key: value for key, value in answers.items() if value}
    power = None
    if _has_power(answers):
        power = PowerOfAttorney(
            number=values.get(POWER_NUMBER),
            issued=questions.optional_date(values.get(POWER_DATE)),
            valid_until=questions.optional_date(values.get(POWER_UNTIL)),
            scan=values.get(POWER_SCAN),
        )
    return ListingDetails(
        name=values.get(NAME),
        email=values.get(EMAIL),
        position=values.get(POSITION),
        phone=values.get(PHONE),
        power=power,
    )
