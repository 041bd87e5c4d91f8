"""The list of RSVPs and attendance, one organisation's row, and their buttons."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import Guest, Meeting, MeetingStage, Presence, Rsvp, Seat
from bot.features.assembly.operations.agenda import find_current
from bot.features.assembly.operations.attendance import filter_latecomers
from bot.features.assembly.operations.roll import list_seats
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import name_meeting
from bot.features.meetings.attendance import guests, rules
from bot.features.meetings.attendance.callbacks import (
    AddGuest,
    AddToCounts,
    Arrivals,
    CheckIn,
    CheckInAll,
    CheckInAsGuest,
    NameAttendee,
    RecordRsvp,
    SetPresence,
    ShowSeat,
)
from bot.features.meetings.attendance.labels import (
    PRESENCE_LABELS,
    RSVP_LABELS,
    RSVP_STATUS_LABELS,
    ask_for_rsvp,
)
from bot.features.meetings.attendance.numbers import number_seats
from bot.features.meetings.attendance.quorum import quorum_sentence
from bot.features.meetings.attendance.seats import (
    count_quorum,
    filter_admitted,
    list_barred_ids,
    name_attendees,
    name_expected,
    name_in_list,
)
from bot.framework.records import reminders, responses
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.request import Request
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    ButtonKind,
    Callout,
    Choice,
    Heading,
    Icon,
    Meta,
    Options,
    Row,
    Screen,
    Status,
    Table,
    Text,
    TextInput,
    Value,
    joined,
    screen,
)

MIN_SEARCHED_ROWS = 8
"""A shorter list needs no search field."""
SIGN_IN_SHEET = "sheet"
"""The name of the download."""

_CHECK_IN_LABELS = {
    Presence.IN_PERSON: Text("attendance-here-in_person"),
    Presence.ONLINE: Text("attendance-here-online"),
}
_SET_PRESENCE_LABELS = {
    Presence.IN_PERSON: Text("attendance-set-in_person"),
    Presence.ONLINE: Text("attendance-set-online"),
    Presence.LEFT: Text("attendance-set-left"),
    Presence.ABSENT: Text("attendance-set-absent"),
}
_CHECK_IN_ALL_TEXT_KEYS = {
    Arrivals.PROMISED: "attendance-all-promised",
    Arrivals.EVERYBODY: "attendance-all-everybody",
}
_EMPTY_LIST_TITLES = {
    MeetingStage.BEFORE: Text("attendance-nobody-promised"),
    MeetingStage.RUNNING: Text("attendance-nobody-yet"),
    MeetingStage.AFTER: Text("attendance-nobody-came"),
}
_RSVP_COUNT_KEYS = {
    Rsvp.COMING: "rsvp-count-coming",
    Rsvp.ONLINE: "rsvp-count-online",
    Rsvp.COLLEAGUE: "rsvp-count-colleague",
    Rsvp.NOT_COMING: "rsvp-count-not_coming",
    None: "rsvp-count-silent",
}


def count_rsvps(seats: Sequence[Seat]) -> Text | None:
    """Say how many gave each answer, leaving out those that nobody gave."""
    counts = Counter(seat.rsvp for seat in seats)
    parts = []
    for answer, key in _RSVP_COUNT_KEYS.items():
        if counts[answer]:
            parts.append(Text.of(key, count=counts[answer]))
    return joined(*parts)


def rsvp_options(meeting: Meeting, chosen: Rsvp | None = None, organisation_id: int = 0) -> Options:
    """Return the answers. By default they suit anybody: the organisation is found at the press."""
    buttons = []
    for answer in rules.list_answers(meeting):
        callback = RecordRsvp(meeting.id, answer, organisation_id)
        buttons.append(Button(RSVP_LABELS[answer], callback, is_chosen=answer is chosen))
    return ask_for_rsvp(buttons, chosen)


def check_in_options(meeting: Meeting, awaited: Sequence[Seat]) -> Options:
    """Return the buttons for the one organisation that they name. With several, a press asks."""
    organisation_id = 0
    note = Text("attendance-here-note")
    if len(awaited) == 1:
        organisation_id = awaited[0].organisation_id
        note = Text.of("attendance-here-for", name=awaited[0].name)
    if all(seat.has_left for seat in awaited):
        note = Text.of("attendance-here-again", names=", ".join(seat.name for seat in awaited))
    buttons = []
    for mode in rules.list_modes(meeting):
        buttons.append(Button(_CHECK_IN_LABELS[mode], CheckIn(meeting.id, mode, organisation_id)))
    return Options(Text("attendance-here-question"), buttons, note)


def guest_check_in_options(meeting: Meeting) -> Options:
    """Return a guest's one button: no paper states how a guest attended."""
    button = Button(_CHECK_IN_LABELS[rules.list_modes(meeting)[0]], CheckInAsGuest(meeting.id))
    return Options(Text("attendance-here-question"), [button], Text("attendance-here-note"))


def _status(seat: Seat, stage: MeetingStage, *, is_late: bool = False) -> Status:
    """Return an organisation's attendance or, while it may still come, its RSVP."""
    presence = PRESENCE_LABELS[rules.presence_of(seat)]
    if is_late:
        return Status(Text.of("attendance-came-late", presence=presence), "good")
    if seat.is_in_hall:
        return Status(presence, "good")
    if seat.is_present or stage is MeetingStage.AFTER:
        return Status(presence)
    answer = RSVP_STATUS_LABELS[seat.rsvp]
    if seat.rsvp is None:
        return Status(answer, "warning")
    if seat.rsvp in rules.PROMISES:
        return Status(answer, "active")
    return Status(answer)


def _entry_buttons(
    request: Request, meeting: Meeting, seat: Seat, *, is_barred: bool
) -> list[Button]:
    """Return the attendance or RSVPs that a user who `may_edit_rows` can enter now."""
    buttons = []
    if not rules.takes_attendance(meeting, request.now):
        for answer in rules.list_answers(meeting):
            record = RecordRsvp(meeting.id, answer, seat.organisation_id)
            label = RSVP_STATUS_LABELS[answer]
            buttons.append(Button(label, record, is_chosen=answer is seat.rsvp))
        return buttons

    offered = [] if is_barred else list(rules.list_modes(meeting))
    if seat.is_present:
        offered += [Presence.LEFT, Presence.ABSENT]
    for presence in offered:
        callback = SetPresence(meeting.id, seat.organisation_id, presence)
        is_chosen = presence is rules.presence_of(seat)
        buttons.append(Button(_SET_PRESENCE_LABELS[presence], callback, is_chosen=is_chosen))
    return buttons


def _attendee_buttons(
    request: Request, meeting: Meeting, seat: Seat, *, is_barred: bool
) -> list[Button]:
    if not rules.takes_attendance(meeting, request.now) or (is_barred and not seat.is_present):
        return []
    name_attendee = NameAttendee(meeting.id, seat.organisation_id)
    buttons = [Button(Text("attendance-set-person"), name_attendee)]
    if filter_latecomers(request, meeting, [seat]):
        all_along = AddToCounts(meeting.id, seat.organisation_id)
        buttons.append(Button(Text("attendance-all-along"), all_along))
    return buttons


def may_check_others_in(request: Request, meeting: Meeting) -> bool:
    return rules.takes_attendance(meeting, request.now) and runs_meeting(request, meeting)


def may_edit_rows(request: Request, meeting: Meeting) -> bool:
    """Return whether the user can enter attendance or, before check-in opens, RSVPs."""
    if rules.takes_attendance(meeting, request.now):
        return runs_meeting(request, meeting)
    return request.actor.is_organiser and rules.takes_rsvps(meeting, request.now)


def list_screen(request: Request, meeting: Meeting) -> Screen:
    """Return the list of the invited organisations and guests.

    Those who run the meeting see all of them. Others see only who will come or has come.
    """
    stage = meeting.stage(request.now)
    seats = list_seats(request, meeting)
    admitted = filter_admitted(request, meeting, seats)
    is_runner = runs_meeting(request, meeting)
    table = _seat_table(request, meeting, seats)
    guest_table = guests.guest_table(request, meeting)

    meta = [Meta(Icon.PEOPLE, quorum_sentence(count_quorum(request, meeting)))]
    if is_runner and stage is MeetingStage.BEFORE:
        meta.append(Meta(Icon.MAIL, count_rsvps(seats)))
    buttons = []
    sheet = None
    if is_runner and not meeting.cancel_reason:
        sheet = sheet_button(meeting)
        buttons = [*_runner_buttons(request, meeting, admitted), sheet]
    buttons.append(Button(Text("form-back"), callbacks.ShowMeeting(meeting.id)).as_back())

    title = list_title(stage, is_runner=is_runner)
    blocks: list[Block | None] = [Heading(title, meta=meta, link=sheet)]
    if may_check_others_in(request, meeting):
        blocks.append(_check_in_all_callout(meeting, admitted))
    if table.items or guest_table.items:
        blocks += [table, guest_table]
    elif is_runner:
        blocks.append(Callout("neutral", Text("attendance-nobody-invited")))
    else:
        blocks.append(Callout("neutral", _EMPTY_LIST_TITLES[stage]))

    name_search = None
    if may_edit_rows(request, meeting):
        name_search = TextInput(ShowSeat(meeting.id))
    source = callbacks.ShowAttendance(meeting.id)
    return screen(*blocks, buttons=buttons, source=source, text_input=name_search)


def _name_people(request: Request, meeting: Meeting, seats: Sequence[Seat]) -> Mapping[int, str]:
    """Return who came and, for a user who can check others in, whom that would name."""
    if may_check_others_in(request, meeting):
        return name_in_list(request, meeting, seats)
    return name_attendees(request, meeting, seats)


def _seat_table(request: Request, meeting: Meeting, seats: Sequence[Seat]) -> Table[Seat]:
    stage = meeting.stage(request.now)
    is_runner = runs_meeting(request, meeting)
    is_editable = may_edit_rows(request, meeting)
    names = _name_people(request, meeting, seats)
    entered_ids = responses.list_entered_ids(request, meeting)
    barred_ids = list_barred_ids(request, meeting, seats)
    latecomers = filter_latecomers(request, meeting, seats) if is_runner else []

    def to_row(invitee: Seat) -> Row:
        state: Value = _status(invitee, stage, is_late=invitee in latecomers)
        is_barred = invitee.organisation_id in barred_ids
        show_seat = None
        if is_editable:
            show_seat = ShowSeat(meeting.id, invitee.organisation_id)
            options = _entry_buttons(request, meeting, invitee, is_barred=is_barred)
            options += _attendee_buttons(request, meeting, invitee, is_barred=is_barred)
            state = Choice(state, options) if options else state
        elif not is_runner and _is_as_usual(invitee, stage):
            state = None
        notes: list[Value] = [names.get(invitee.organisation_id)]
        if is_runner and invitee.is_present and invitee.organisation_id not in names:
            notes.append(Text("attendance-no-name"))
        if is_barred:
            notes.append(Text("attendance-mark-former"))
        elif not invitee.votes:
            notes.append(Text("attendance-has-no-vote"))
        shows_rsvp = invitee.rsvp and not invitee.is_present and stage is not MeetingStage.AFTER
        if shows_rsvp and invitee.organisation_id in entered_ids:
            notes.append(Text("rsvp-is-entered"))
        avatar = Avatar(invitee.name, is_organisation=True)
        return Row(invitee.name, [joined(*notes)], lead=avatar, status=state, chat_link=show_seat)

    invitees = list(seats)
    if not is_runner:
        invitees = [invitee for invitee in invitees if rules.is_coming_or_came(invitee, stage)]
    if len(invitees) < MIN_SEARCHED_ROWS:
        return Table(invitees, to_row)
    return Table(invitees, to_row, search=Text("attendance-search"))


def _numbered_seat_table(request: Request, meeting: Meeting, seats: Sequence[Seat]) -> Table[Seat]:
    """Return `_seat_table` with the hall's numbers, once check-in is open."""
    if not rules.takes_attendance(meeting, request.now):
        return _seat_table(request, meeting, seats)
    numbers = number_seats(request, meeting)
    by_number = sorted(seats, key=lambda seat: numbers[seat.organisation_id])
    table = _seat_table(request, meeting, by_number)

    def to_row(seat: Seat) -> Row:
        return replace(table.to_row(seat), number=numbers[seat.organisation_id])

    return replace(table, to_row=to_row)


def _is_as_usual(seat: Seat, stage: MeetingStage) -> bool:
    """Return whether a list of those who come says all about a seat, so that it needs no badge."""
    if stage is MeetingStage.BEFORE:
        return seat.rsvp is Rsvp.COMING
    return stage is MeetingStage.AFTER and rules.presence_of(seat) is Presence.IN_PERSON


def list_title(stage: MeetingStage, *, is_runner: bool) -> Text:
    if stage is MeetingStage.BEFORE:
        return Text("attendance-who-comes")
    if is_runner:
        return Text("attendance-who-came-question")
    return Text("attendance-who-came")


def _runner_buttons(request: Request, meeting: Meeting, seats: Sequence[Seat]) -> list[Button]:
    """Return the buttons under the list for those who run the meeting."""
    if rules.takes_attendance(meeting, request.now):
        return _attendance_buttons(request, meeting, seats)
    if may_edit_rows(request, meeting):
        enter = Button(Text("rsvp-enter"), ShowSeat(meeting.id))
        return [enter, *reminders.list_remind_button(request, meeting)]
    return []


def _attendance_buttons(request: Request, meeting: Meeting, seats: Sequence[Seat]) -> list[Button]:
    """Return the ways to enter who came and, once that is done, the way on to the agenda."""
    is_first_entry = rules.awaits_entry(meeting, seats)
    buttons = []
    if rules.is_entry_complete(meeting, seats) and not meeting.closed_at:
        buttons.append(run_button(request, meeting).as_primary())
    if not is_first_entry and not rules.is_correction(meeting, seats):
        buttons += reversed(check_in_all_buttons(meeting, seats))  # "Everybody" first
    if seats and not _has_check_in_callout(meeting, seats):
        buttons.append(tick_off_button(meeting))
    if seats:
        buttons.append(Button(Text("attendance-correct"), ShowSeat(meeting.id)))
    if request.actor.is_organiser:
        buttons.append(Button(Text("attendance-add-guest"), AddGuest(meeting.id)))
    return buttons


def run_button(request: Request, meeting: Meeting) -> Button:
    return Button(Text("item-run"), show_current_item(request, meeting))


def sheet_button(meeting: Meeting) -> Button:
    return Button(Text("sign-in-sheet"), GetGeneratedFile.of(meeting, SIGN_IN_SHEET))


def tick_off_button(meeting: Meeting) -> Button:
    return Button(Text("attendance-tick"), callbacks.TickAttendance(meeting.id))


def _has_check_in_callout(meeting: Meeting, seats: Sequence[Seat]) -> bool:
    is_anybody_missing = not all(seat.is_present for seat in seats)
    return is_anybody_missing and rules.awaits_entry(meeting, seats)


def _check_in_all_callout(meeting: Meeting, seats: Sequence[Seat]) -> Callout | None:
    """Offer to check many in at once, until staff have entered anybody."""
    if not _has_check_in_callout(meeting, seats):
        return None
    buttons = [*check_in_all_buttons(meeting, seats), tick_off_button(meeting)]
    buttons = [replace(button, kind=ButtonKind.OPTION) for button in buttons]
    return Callout("active", Text("attendance-all-title"), buttons=buttons)


def check_in_all_buttons(meeting: Meeting, seats: Sequence[Seat]) -> list[Button]:
    """Return the buttons that would check somebody in, each with how many it would add."""
    groups = {
        Arrivals.PROMISED: rules.filter_promised(seats),
        Arrivals.EVERYBODY: seats,
    }
    buttons = []
    for who, arrivals in groups.items():
        added_count = sum(not seat.is_present for seat in arrivals)
        if added_count:
            label = Text.of(_CHECK_IN_ALL_TEXT_KEYS[who], count=added_count)
            buttons.append(Button(label, CheckInAll(meeting.id, who)))
    return buttons


def show_current_item(
    request: Request, meeting: Meeting
) -> callbacks.ShowAgendaItem | callbacks.ShowMeeting:
    """Return the callback of the item under discussion; without an agenda, that of the card."""
    item = find_current(request.store.agenda.list_for(meeting.id), meeting)
    if item is None:
        return callbacks.ShowMeeting(meeting.id)
    return callbacks.ShowAgendaItem(item.id)


def _back_to_list(meeting: Meeting) -> Button:
    return Button(Text("form-back"), callbacks.ShowAttendance(meeting.id)).as_back()


def seat_picker_screen(
    request: Request,
    meeting: Meeting,
    seats: Sequence[Seat],
    invited: Sequence[Guest],
    *,
    is_filtered: bool,
) -> Screen:
    """Ask which organisation is meant.

    Args:
        invited: The guests whose answers can be entered right here.
        is_filtered: These are the matches of a typed name, which no callback can show again.
    """

    def to_row(seat: Seat) -> Row:
        show_seat = ShowSeat(meeting.id, seat.organisation_id)
        return Row(seat.name, link=show_seat, lead=Avatar(seat.name, is_organisation=True))

    show_picker = ShowSeat(meeting.id)
    source = None if is_filtered else show_picker
    return screen(
        Heading(Text("attendance-which"), summary=Text("attendance-which-hint")),
        Table(
            seats,
            to_row,
            search=Text("attendance-search"),
            in_chat=_numbered_seat_table(request, meeting, seats),
        ),
        guests.entry_table(meeting, invited),
        buttons=[_back_to_list(meeting)],
        source=source,
        text_input=TextInput(show_picker),
    )


def seat_screen(request: Request, meeting: Meeting, seat: Seat) -> Screen:
    invitee = seat.organisation_id
    attendee: Value = name_attendees(request, meeting, [seat]).get(invitee)
    if may_check_others_in(request, meeting):  # also in a held meeting: a mark would name them
        attendee = name_expected(request, [seat]).get(invitee, attendee)
    if attendee is None and seat.is_present:
        attendee = Text("attendance-no-name")
    heading = Heading(
        seat.name,
        eyebrow=meeting.title,
        status=_status(seat, meeting.stage(request.now)),
        meta=[name_meeting(meeting), Meta(Icon.PERSON, joined(attendee, seat.attendee_position))],
        lead=Avatar(seat.name, is_organisation=True),
    )
    is_barred = bool(list_barred_ids(request, meeting, [seat]))
    entries = _entry_buttons(request, meeting, seat, is_barred=is_barred)
    options = Options(Text("attendance-set-question"), entries)
    if not rules.takes_attendance(meeting, request.now):
        options = replace(options, prompt=Text("rsvp-enter-question"), note=Text("rsvp-enter-note"))
        if seat.rsvp and invitee in responses.list_entered_ids(request, meeting):
            options = replace(options, receipt=Text("rsvp-is-entered"))
    return screen(
        heading,
        Text.of("attendance-is-former", name=seat.name) if is_barred else None,
        options if entries else None,
        buttons=[
            *_attendee_buttons(request, meeting, seat, is_barred=is_barred),
            _back_to_list(meeting),
        ],
        source=ShowSeat(meeting.id, invitee),
        text_input=TextInput(callbacks.ShowAttendance(meeting.id)),  # the next name at the door
    )
