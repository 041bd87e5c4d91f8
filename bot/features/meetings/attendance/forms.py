"""The forms "Who came?", "Who came for this organisation?" and "Add a guest"."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from bot.features.assembly.models import Guest, Seat
from bot.features.assembly.operations.hall_numbers import invitee_key
from bot.features.assembly.operations.meetings import list_later_seats
from bot.features.assembly.operations.roll import list_seats
from bot.features.meetings.attendance.seats import filter_admitted, name_expected
from bot.features.people.models import Listing
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Suggestions
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.parsing.phone_and_email import reject_contacts
from bot.lib.parsing.text import join_filled, name_parser
from bot.lib.parsing.text_folding import fold_case
from bot.lib.refusal import Refusal

TICKS = "attendance_ticks"
ATTENDEE = "attendance_person"
GUEST = "attendance_guest"
WERE_PRESENT = "were_present"
"""An initial answer that is not asked: the ticks that were saved when the form was opened."""
LISTED = "listed"
"""An initial answer that is not asked: the organisation's people, one on each line."""
ORGANISATION = "organisation"
"""An initial answer that is not asked: the name of the organisation whose attendee is asked for."""
ASKED_NEXT = "asked_next"
"""Not a question: the ids of the other organisations that the same press left without a name."""

MAX_ATTENDEE_CHARS = 200
MAX_GUEST_CHARS = 150
MAX_SUGGESTED_PEOPLE = 4


def to_ticks(rows: Iterable[Seat | Guest]) -> str:
    return questions.to_picked(map(invitee_key, rows))


def _list_invited(context: Context, meeting_id: int) -> dict[int, str]:
    meeting = context.store.meetings.get(meeting_id)
    seats = filter_admitted(context, meeting, list_seats(context, meeting))
    later_seats = list_later_seats(context, meeting)
    names = name_expected(context, [*seats, *later_seats])

    def describe(seat: Seat) -> str:
        if seat.organisation_id in names:
            return f"{seat.name}, {names[seat.organisation_id]}"
        return seat.name

    options = {invitee_key(seat): describe(seat) for seat in seats}
    for guest in context.store.meetings.list_guests(meeting_id):
        label = Text.of("attendance-guest", name=guest.name)
        options[invitee_key(guest)] = context.app.in_default_language(label)
    for seat in later_seats:
        label = Text.of("attendance-entered-later", name=describe(seat))
        options[invitee_key(seat)] = questions.in_user_language(context, label)
    return options


TICKS_FORM = Form(
    "attendance", (questions.pick(TICKS, subject_options=_list_invited, many=True, optional=True),)
)


def describe_person(name: str | None, position: str | None) -> str:
    return join_filled(", ", (name, position))


def list_named(listings: Sequence[Listing]) -> dict[str, Listing]:
    """Return the people who have a name, by "name, position"."""
    return {
        describe_person(listing.name, listing.position): listing
        for listing in listings
        if listing.name
    }


def to_attendee(answer: str, listings: Sequence[Listing]) -> Listing | tuple[str, str]:
    """Return the listed person whom an answer names, else its name and position."""
    for label, listing in list_named(listings).items():
        if fold_case(answer) in {fold_case(label), fold_case(listing.name or "")}:
            return listing
    name, _, position = answer.strip(", ").partition(",")
    return name.strip(), position.strip()


def _parse_attendee(text: str) -> str:
    if len(text.strip().splitlines()) > 1:
        raise Refusal("attendance-one-person")
    return reject_contacts(name_parser(MAX_ATTENDEE_CHARS))(text)


def _suggest_listed(answers: Answers) -> Suggestions:
    labels = answers.get(LISTED, "").splitlines()[:MAX_SUGGESTED_PEOPLE]
    people = tuple((Text.of("as-is", text=label), label) for label in labels)
    return Suggestions(people, hint=Text.of("as-is", text=answers.get(ORGANISATION, "")))


ATTENDEE_FORM = Form(
    "attendee",
    (
        replace(
            questions.text_question(ATTENDEE, _parse_attendee, optional=True),
            suggest=_suggest_listed,
        ),
    ),
)


def _parse_guest(text: str) -> str:
    if "@" in text or "\n" in text.strip():
        raise Refusal("attendance-one-guest")
    return reject_contacts(name_parser(MAX_GUEST_CHARS))(text)


GUEST_FORM = Form("hall_guest", (questions.text_question(GUEST, _parse_guest),))
