"""The chat's list of who has come, in which a number checks somebody in or out."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly import callbacks
from bot.features.assembly.models import Guest, Meeting, MeetingStage, Presence, Seat
from bot.features.assembly.operations.attendance import filter_latecomers
from bot.features.assembly.operations.hall_numbers import invitee_key, number_invitees
from bot.features.assembly.operations.roll import list_seats
from bot.features.meetings.attendance import rules, views
from bot.features.meetings.attendance.callbacks import (
    AddGuest,
    SetGuestPresence,
    SetPresence,
    ShowSeat,
)
from bot.features.meetings.attendance.quorum import short_quorum_sentence
from bot.features.meetings.attendance.seats import (
    count_quorum,
    filter_admitted,
    list_barred_ids,
    name_in_list,
)
from bot.framework.chat_layout.pages import MAX_HALL_ITEMS_PER_PAGE
from bot.framework.request import Request
from bot.framework.screen import (
    Button,
    Closing,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    joined,
    lines,
    screen,
)
from bot.lib.parsing.person_names import name_for_list
from bot.lib.parsing.text import shorten_line

MAX_TOAST_NAME_CHARS = 50

_REMARKS = {
    Presence.ONLINE: Text("attendance-mark-online"),
    Presence.LEFT: Text("attendance-cell-left"),
}


def check_in_screen(request: Request, meeting: Meeting) -> Screen:
    """Return the list, with the person whom each mark records. A mark moves no row."""
    seats = list_seats(request, meeting)
    admitted = filter_admitted(request, meeting, seats)
    guests = request.store.meetings.list_guests(meeting.id)
    quorum = short_quorum_sentence(count_quorum(request, meeting))
    prompt = Text("attendance-press-number") if seats else Text("attendance-nobody-invited")
    back = Button(Text("form-back"), callbacks.ShowMeeting(meeting.id)).as_back()
    show_list = callbacks.ShowAttendance(meeting.id)
    return screen(
        Heading(Text("attendance-who-came-question"), summary=meeting.title),
        *_list_tables(request, meeting, seats, guests),
        Closing(lines(quorum, _count_without_vote(seats, guests), prompt)),
        buttons=[*_list_actions(request, meeting, admitted), back],
        source=show_list,
        text_input=TextInput(show_list),
    )


def matches_screen(
    request: Request, meeting: Meeting, seats: Sequence[Seat], guests: Sequence[Guest]
) -> Screen:
    """Return the lines of the list that a typed name has found, as many as have buttons."""
    seats = seats[:MAX_HALL_ITEMS_PER_PAGE]
    guests = guests[: MAX_HALL_ITEMS_PER_PAGE - len(seats)]
    show_list = callbacks.ShowAttendance(meeting.id)
    return screen(
        Heading(Text("attendance-who-came-question"), summary=meeting.title),
        *_list_tables(request, meeting, seats, guests),
        Closing(Text("attendance-press-number")),
        buttons=[Button(Text("form-back"), show_list).as_back()],
        text_input=TextInput(show_list),
    )


def mark_toast(request: Request, meeting: Meeting, invitee: Seat | Guest, status: Text) -> Text:
    """Name whom a number has marked, since their line may be off the screen."""
    # A former member who is stored as checked in loses its number together with its mark.
    number = number_invitees(request, meeting).get(invitee_key(invitee), 0)
    name = shorten_line(invitee.name, MAX_TOAST_NAME_CHARS)
    return Text.of("attendance-toast", number=number, name=name, status=status)


def _list_tables(
    request: Request, meeting: Meeting, seats: Sequence[Seat], guests: Sequence[Guest]
) -> list[Table[int]]:
    """Return those who vote and then the others, each by number."""
    numbers = number_invitees(request, meeting)
    everybody: list[Seat | Guest] = [*seats, *guests]
    invitees = {numbers[invitee_key(invitee)]: invitee for invitee in everybody}
    people = name_in_list(request, meeting, seats)
    names = {id_: name_for_list(name) for id_, name in people.items()}
    barred_ids = list_barred_ids(request, meeting, seats)
    latecomers = filter_latecomers(request, meeting, seats)

    def to_row(number: int) -> Row:
        invitee = invitees[number]
        if isinstance(invitee, Guest):
            return _guest_row(meeting, invitee, number)
        if invitee.organisation_id in barred_ids:
            return _former_member_row(meeting, invitee, number)
        attendee = names.get(invitee.organisation_id)
        return _seat_row(meeting, invitee, number, attendee, is_late=invitee in latecomers)

    voters = {numbers[invitee_key(seat)] for seat in seats if seat.votes}
    return [
        Table(sorted(voters), to_row),
        Table(sorted(invitees.keys() - voters), to_row, caption=Text("attendance-others")),
    ]


def _seat_row(
    meeting: Meeting, seat: Seat, number: int, attendee: str | None, *, is_late: bool
) -> Row:
    name = Text.of("attendance-line", name=seat.name, marks=int(seat.is_in_hall))
    person = attendee and Text.of("attendance-line-person", name=attendee)
    presence = Presence.ABSENT if seat.is_in_hall else Presence.PRESENT
    remarks = [_REMARKS.get(rules.presence_of(seat))]
    if is_late:
        remarks.append(Text("attendance-mark-late"))
    return Row(
        joined(name, person, *remarks),
        link=SetPresence(meeting.id, seat.organisation_id, presence),
        is_chosen=seat.is_in_hall,
        number=number,
    )


def _former_member_row(meeting: Meeting, seat: Seat, number: int) -> Row:
    """Return a line whose number opens the seat, which says why it cannot be checked in."""
    line = joined(seat.name, _REMARKS.get(rules.presence_of(seat)), Text("attendance-mark-former"))
    return Row(line, link=ShowSeat(meeting.id, seat.organisation_id), number=number)


def _guest_row(meeting: Meeting, guest: Guest, number: int) -> Row:
    name = Text.of("attendance-line-guest", name=guest.name)
    presence = Presence.ABSENT if guest.is_present else Presence.PRESENT
    return Row(
        Text.of("attendance-line", name=name, marks=int(guest.is_present)),
        link=SetGuestPresence(meeting.id, guest.person_id, presence),
        is_chosen=guest.is_present,
        number=number,
    )


def _count_without_vote(seats: Sequence[Seat], guests: Sequence[Guest]) -> Text | None:
    observer_count = sum(seat.is_in_hall for seat in seats if not seat.votes)
    guest_count = sum(guest.is_present for guest in guests)
    if observer_count + guest_count == 0:
        return None
    return Text.of("attendance-without-vote", observers=observer_count, guests=guest_count)


def _list_actions(request: Request, meeting: Meeting, seats: Sequence[Seat]) -> list[Button]:
    """Return two buttons in view, so that a mark moves no row. What states a fact is never blue."""
    buttons = []
    if rules.is_entry_complete(meeting, seats):
        buttons.append(views.run_button(request, meeting).as_primary())
    if not rules.is_correction(meeting, seats):
        buttons += reversed(views.check_in_all_buttons(meeting, seats))  # "Everybody" first
    if (
        meeting.stage(request.now) is MeetingStage.AFTER
    ):  # the form also has those who were listed later
        buttons.append(views.tick_off_button(meeting))
    if request.actor.is_organiser:
        buttons.append(Button(Text("attendance-add-guest"), AddGuest(meeting.id)))
    correct = Button(Text("attendance-correct"), ShowSeat(meeting.id))
    buttons += [correct, views.sheet_button(meeting)]
    first, second, *others = buttons
    return [first.in_row(1), second.in_row(2), *map(Button.as_rare, others)]
