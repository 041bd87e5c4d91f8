"""The one form that lists a person and edits the listing."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from bot.features.people.labels import LISTING_ROLE_LABELS
from bot.features.people.models import Listing, ListingDetails, ListingRole, PowerOfAttorney
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.engine import format_answers
from bot.framework.forms.form import Form
from bot.framework.forms.phone_question import ContactFields, parse_address, phone_question
from bot.framework.forms.question_types import Choices, ParseContext, Question, Suggestions, Widget
from bot.framework.forms.questions import YES, yes_or_no
from bot.framework.request import Request
from bot.framework.screen import Text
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
"""The question about a known address under a new name, with the three answers below."""
SAME_PERSON = "same_person"
SHARED_MAILBOX = "shared_mailbox"
PASSED = "passed"
KNOWN_EMAIL = "known_email"
"""An entry of the draft, not a question: the address for which HOLDER is asked."""

RENAMED = "listing_renamed"
"""The question about a new name on a card: SAME_PERSON or SUCCESSOR."""
SUCCESSOR = "successor"
NEW_NAME = "new_name"
"""An entry of the draft: the name for which RENAMED is asked."""

OLD_ADDRESS = "listing_old_address"
"""The question about the address of a replaced person: PASSED, KEPT or SHARED_MAILBOX."""
KEPT = "kept"
OLD_EMAIL = "old_email"
"""An entry of the draft: the address for which OLD_ADDRESS is asked."""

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
        questions.choice_question(ROLE, Choices(roles, label_prefix="listing-role-choice")),
        display=lambda role: LISTING_ROLE_LABELS[ListingRole(role)],
    )


def find_passed_email(answers: Answers) -> str | None:
    """Return the entered address if staff have said that it has passed from its known holder."""
    return answers.get(EMAIL) if answers.get(HOLDER) == PASSED else None


def _takes_something_away(_request: Request, draft: Draft) -> bool:
    """Return whether somebody may lose an address or the main role, which the first person has."""
    takes_role = draft.answers.get(ROLE) == ListingRole.MAIN and ROLE not in draft.initial_answers
    return takes_role or bool(find_passed_email(draft.answers))


def _is_renamed(answers: Answers) -> bool:
    return answers.get(NEW_NAME) == answers.get(NAME, "")


def _has_successor_with_old_address(answers: Answers) -> bool:
    return _is_renamed(answers) and answers.get(RENAMED) == SUCCESSOR and _has_old_address(answers)


def _has_old_address(answers: Answers) -> bool:
    return bool(answers.get(OLD_EMAIL))


def _offer_old_address(answers: Answers) -> Suggestions:
    if not _has_old_address(answers):
        return Suggestions()
    return Suggestions(((Text("listing-same-email"), answers[OLD_EMAIL]),))


def _name_old_address(answers: Answers) -> Suggestions:
    return Suggestions(hint=Text.of("listing-old-address-is", email=answers.get(OLD_EMAIL)))


_NAME = replace(questions.text_question(NAME, _parse_name, optional=True), parse_many=parse_person)
_EMAIL = _CONTACTS.accept_both(
    questions.text_question(EMAIL, parse_address, Widget.EMAIL, optional=True)
)
_OLD_ADDRESS = replace(
    questions.choice_question(OLD_ADDRESS, (PASSED, KEPT, SHARED_MAILBOX)),
    suggest=_name_old_address,
)
_DETAILS = (
    questions.choice_question(
        HOLDER,
        (SAME_PERSON, SHARED_MAILBOX, PASSED),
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
)

LISTING_FORM = Form(
    "listing",
    (
        _NAME,
        questions.choice_question(RENAMED, (SAME_PERSON, SUCCESSOR), when=_is_renamed),
        _EMAIL,
        replace(_OLD_ADDRESS, when=_has_successor_with_old_address),
        *_DETAILS,
    ),
    is_reviewed_if=_takes_something_away,
)
REPLACEMENT_FORM = Form(
    "replacement",
    (
        _NAME,
        replace(_EMAIL, suggest=_offer_old_address),
        replace(_OLD_ADDRESS, when=_has_old_address),
        *_DETAILS,
    ),
)


def to_answers(listing: Listing) -> Answers:
    power = listing.power or PowerOfAttorney()
    has_power = yes_or_no(listing.power)
    values = {
        NAME: listing.name,
        EMAIL: listing.shown_email,
        RENAMED: None,
        OLD_ADDRESS: None,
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
