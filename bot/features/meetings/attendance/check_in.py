"""The chat's list of who has come, in which a number checks an organisation in or out."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting, Presence, Seat
from bot.features.assembly.operations.roll import list_seats
from bot.features.meetings.attendance import guests, rules, views
from bot.features.meetings.attendance.callbacks import SetPresence, ShowSeat
from bot.features.meetings.attendance.quorum import short_quorum_sentence
from bot.features.meetings.attendance.seats import count_quorum, name_attendees, name_expected
from bot.features.people.organisations.rules import name_sort_key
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
    screen,
)
from bot.lib.parsing.person_names import surname_with_initials

_MARKS = {
    Presence.IN_PERSON: Text("attendance-mark-in_person"),
    Presence.ONLINE: Text("attendance-mark-online"),
    Presence.LEFT: Text("attendance-cell-left"),
}


def check_in_screen(request: Request, meeting: Meeting) -> Screen:
    """Return the list, with the person whom each mark records. A mark moves no row."""

    def to_row(seat: Seat) -> Row:
        presence = Presence.ABSENT if seat.is_in_hall else rules.expected_mode(meeting, seat)
        return Row(
            seat.name,
            [names.get(seat.organisation_id)],
            link=SetPresence(meeting.id, seat.organisation_id, presence),
            status=_MARKS.get(rules.presence_of(seat)),
            is_chosen=seat.is_in_hall,
        )

    seats = sorted(list_seats(request, meeting), key=lambda seat: name_sort_key(seat.name))
    attendees = name_attendees(request, meeting, seats)
    names = {id_: surname_with_initials(name) for id_, name in attendees.items()}
    names.update(name_expected(request, seats))
    quorum = short_quorum_sentence(count_quorum(request, meeting))
    prompt = Text("attendance-press-number") if seats else Text("attendance-nobody-invited")
    first, *others = _list_actions(request, meeting, seats)
    back = Button(Text("form-back"), callbacks.ShowMeeting(meeting.id)).as_back()
    return screen(
        Heading(Text("attendance-who-came-question"), summary=quorum),
        Table(seats, to_row),
        guests.guest_table(request, meeting),
        Closing(prompt),
        buttons=[first.as_primary(), *map(Button.as_rare, others), back],
        source=callbacks.ShowAttendance(meeting.id),
        text_input=TextInput(ShowSeat(meeting.id)),
    )


def _list_actions(request: Request, meeting: Meeting, seats: Sequence[Seat]) -> list[Button]:
    """Return the actions, the next step first."""
    run = Button(Text("item-run"), views.show_current_item(request, meeting))
    correct = Button(Text("attendance-correct"), ShowSeat(meeting.id))
    others = [correct, views.tick_off_button(meeting), views.sheet_button(meeting)]
    if rules.is_correction(meeting, seats):
        return [run, *others]
    check_in_all = views.check_in_all_buttons(meeting, seats)
    if not rules.is_entry_complete(meeting, seats):
        return [*check_in_all, *others]
    return [run, *check_in_all, *others]
