"""The list of RSVPs and attendance, one organisation's row, and their buttons."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from bot.features.assembly import callbacks
from bot.features.assembly.attendance import rules
from bot.features.assembly.attendance.labels import PRESENCE_LABELS, RSVP_LABELS, RSVP_STATUS_LABELS
from bot.features.assembly.attendance.seats import (
    Quorum,
    count_quorum,
    list_entered_rsvp_ids,
    name_attendees,
    rsvp_version,
)
from bot.features.assembly.models import Guest, Meeting, Presence, Rsvp, Seat, Stage
from bot.features.assembly.operations.agenda import find_current
from bot.features.assembly.operations.roll import list_seats
from bot.features.assembly.policies import runs_meeting
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Choice,
    Column,
    Facts,
    Heading,
    Linkified,
    Progress,
    Row,
    Screen,
    Status,
    Table,
    Text,
    TextInput,
    Value,
    screen,
)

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
    callbacks.Arrivals.PROMISED: "attendance-all-promised",
    callbacks.Arrivals.EVERYBODY: "attendance-all-everybody",
}
_QUORUM_TEXT_KEYS = {
    Stage.BEFORE: "attendance-forecast",
    Stage.RUNNING: "attendance-quorum",
    Stage.AFTER: "attendance-quorum-past",
}


def quorum_progress(quorum: Quorum) -> Progress:
    text = Text.of(
        _QUORUM_TEXT_KEYS[quorum.stage],
        count=quorum.count,
        eligible=quorum.eligible,
        missing=max(quorum.needed - quorum.count, 0),
    )
    return Progress(text, quorum.count, quorum.eligible)


def rsvp_counts(seats: Sequence[Seat]) -> Text:
    counts = Counter(seat.rsvp for seat in seats)
    by_answer = {answer.value: counts[answer] for answer in Rsvp}
    return Text.of("rsvp-counts", **by_answer, silent=counts[None])


def rsvp_buttons(meeting: Meeting, chosen: Rsvp | None = None) -> list[Button]:
    """Return the answers for any recipient: the organisation is found when one is pressed."""
    buttons = []
    for answer in rules.list_answers(meeting):
        button = Button(RSVP_LABELS[answer], callbacks.RecordRsvp(meeting.id, answer))
        buttons.append(button.as_option(is_chosen=answer is chosen))
    return buttons


def rsvp_receipt(meeting: Meeting, name: str, answer: Rsvp) -> Screen:
    """Confirm an RSVP.

    For "online" it repeats the meeting's link, because a late answer may have missed the reminder.
    """
    label = RSVP_LABELS[answer]
    receipt = screen(
        Text.of("rsvp-saved", name=name, answer=label, title=meeting.title, at=meeting.starts_at),
        buttons=[Button(Text("rsvp-open-meeting"), callbacks.ShowMeeting(meeting.id))],
    )
    if answer is Rsvp.ONLINE and meeting.link:
        return receipt.append(Facts({"rsvp-link": Linkified(meeting.link)}))
    return receipt


def check_in_buttons(meeting: Meeting) -> list[Button]:
    return [
        Button(_CHECK_IN_LABELS[mode], callbacks.CheckIn(meeting.id, mode)).as_option()
        for mode in rules.list_modes(meeting)
    ]


def status(seat: Seat, *, is_rsvp_entered: bool = False) -> Status:
    """Return an organisation's attendance or, until it has come, its RSVP."""
    if seat.is_present:
        text = PRESENCE_LABELS[rules.presence_of(seat)]
        if seat.has_left:
            return Status(text)
        return Status(text, "good")

    text = RSVP_STATUS_LABELS[seat.rsvp]
    if seat.rsvp is None:
        return Status(text, "warning")
    if is_rsvp_entered:
        text = Text.of("rsvp-is-entered", answer=text)
    if seat.rsvp in rules.PROMISES:
        return Status(text, "active")
    return Status(text)


def _row_buttons(request: Request, meeting: Meeting, seat: Seat) -> list[Button]:
    """Return what a user who `may_edit_rows` can enter for an organisation now."""
    if not rules.takes_attendance(meeting, request.now):
        return _rsvp_entry_buttons(meeting, seat)
    offered = list(rules.list_modes(meeting))
    if seat.is_present:
        offered += [Presence.LEFT, Presence.ABSENT]

    buttons = []
    for presence in offered:
        callback = callbacks.SetPresence(meeting.id, seat.organisation_id, presence)
        button = Button(_SET_PRESENCE_LABELS[presence], callback)
        buttons.append(button.as_option(is_chosen=presence is rules.presence_of(seat)))
    name_attendee = callbacks.NameAttendee(meeting.id, seat.organisation_id)
    buttons.append(Button(Text("attendance-set-person"), name_attendee))
    return buttons


def _rsvp_entry_buttons(meeting: Meeting, seat: Seat) -> list[Button]:
    buttons = []
    for answer in rules.list_answers(meeting):
        callback = callbacks.RecordRsvp(
            meeting.id, answer, seat.organisation_id, rsvp_version(seat)
        )
        button = Button(RSVP_STATUS_LABELS[answer], callback)
        buttons.append(button.as_option(is_chosen=answer is seat.rsvp))
    return buttons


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
    is_runner = runs_meeting(request, meeting)

    blocks: list[Block] = [
        Heading(list_title(stage, is_runner=is_runner)),
        quorum_progress(count_quorum(request, meeting)),
    ]
    if is_runner and stage is Stage.BEFORE:
        blocks.append(rsvp_counts(seats))
    blocks.append(_invitee_table(request, meeting, seats))

    buttons = _runner_buttons(request, meeting, seats) if is_runner else []
    buttons.append(Button(Text("form-back"), callbacks.ShowMeeting(meeting.id)).as_back())

    name_search = None
    if may_edit_rows(request, meeting):
        name_search = TextInput(callbacks.ShowSeat(meeting.id))
    source = callbacks.ShowAttendance(meeting.id)
    return screen(*blocks, buttons=buttons, source=source, text_input=name_search)


def _invitee_table(
    request: Request, meeting: Meeting, seats: Sequence[Seat]
) -> Table[Seat | Guest]:
    stage = meeting.stage(request.now)
    is_runner = runs_meeting(request, meeting)
    is_editable = may_edit_rows(request, meeting)
    names = name_attendees(request, meeting, seats)
    entered_ids = list_entered_rsvp_ids(request, meeting)

    def to_row(invitee: Seat | Guest) -> Row:
        if isinstance(invitee, Guest):
            return _guest_row(invitee)
        state: Value = status(invitee, is_rsvp_entered=invitee.organisation_id in entered_ids)
        if stage is Stage.AFTER and not invitee.is_present:
            state = Status(PRESENCE_LABELS[Presence.ABSENT])
        if is_editable:
            state = Choice(state, _row_buttons(request, meeting, invitee))
        attendee: Value = names.get(invitee.organisation_id)
        if attendee is None and is_runner and invitee.is_present:
            attendee = Text("attendance-no-name")
        title = invitee.name if invitee.votes else Text.of("attendance-observer", name=invitee.name)
        return Row(title, [state, attendee])

    invitees: list[Seat | Guest] = [*seats, *request.store.meetings.list_guests(meeting.id)]
    if not is_runner:
        invitees = [invitee for invitee in invitees if _is_coming_or_came(invitee, stage)]
    columns = [Column(Text("attendance-organisation")), Column(Text("attendance-status"))]
    if stage is not Stage.BEFORE:
        columns.append(Column(Text("attendance-person")))
    return Table(invitees, to_row, columns)


def _guest_row(guest: Guest) -> Row:
    state = Status(Text("attendance-guest-came"), "good") if guest.is_present else None
    return Row(Text.of("attendance-guest", name=guest.name), [state, None])


def _is_coming_or_came(invitee: Seat | Guest, stage: Stage) -> bool:
    if invitee.is_present:
        return True
    return stage is not Stage.AFTER and isinstance(invitee, Seat) and invitee.rsvp in rules.PROMISES


def list_title(stage: Stage, *, is_runner: bool) -> Text:
    if stage is Stage.BEFORE:
        return Text("attendance-who-comes")
    if is_runner:
        return Text("attendance-who-came-question")
    return Text("attendance-who-came")


def _runner_buttons(request: Request, meeting: Meeting, seats: Sequence[Seat]) -> list[Button]:
    """Return the buttons under the list for those who run the meeting."""
    if meeting.cancel_reason:
        return []
    buttons = []
    if rules.takes_attendance(meeting, request.now):
        buttons += _attendance_buttons(request, meeting, seats)
    elif may_edit_rows(request, meeting):
        buttons.append(Button(Text("rsvp-enter"), callbacks.ShowSeat(meeting.id)))
    buttons.append(Button(Text("sign-in-sheet"), GetGeneratedFile.of(meeting, SIGN_IN_SHEET)))
    return buttons


def _attendance_buttons(request: Request, meeting: Meeting, seats: Sequence[Seat]) -> list[Button]:
    """Return the ways to enter who came and, once that is done, the way on to the agenda."""
    promised = rules.filter_promised(seats)
    is_first_entry = rules.awaits_entry(meeting, seats)
    has_promises_to_enter = is_first_entry and any(not seat.is_present for seat in promised)
    is_anybody_present = any(seat.is_present for seat in seats)

    buttons = []
    if is_anybody_present and not has_promises_to_enter and not meeting.closed_at:
        to_agenda = Button(Text("attendance-to-agenda"), show_current_item(request, meeting))
        buttons.append(to_agenda.as_primary())
    if seats:
        buttons.append(Button(Text("attendance-tick"), callbacks.TickAttendance(meeting.id)))
        buttons.append(Button(Text("attendance-correct"), callbacks.ShowSeat(meeting.id)))
    if rules.is_correction(meeting, seats):
        return buttons

    groups = {callbacks.Arrivals.PROMISED: promised, callbacks.Arrivals.EVERYBODY: seats}
    for who, arrivals in groups.items():
        if all(seat.is_present for seat in arrivals):
            continue
        label = Text.of(_CHECK_IN_ALL_TEXT_KEYS[who], count=len(arrivals))
        button = Button(label, callbacks.CheckInAll(meeting.id, who))
        if is_first_entry:
            button = button.as_option()
        buttons.append(button)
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


def seat_picker_screen(meeting: Meeting, seats: Sequence[Seat], *, is_filtered: bool) -> Screen:
    """Ask which organisation is meant.

    Args:
        is_filtered: `seats` are the matches of a typed name, which no callback can show again.
    """

    def to_row(seat: Seat) -> Row:
        return Row(seat.name, link=callbacks.ShowSeat(meeting.id, seat.organisation_id))

    show_picker = callbacks.ShowSeat(meeting.id)
    source = None if is_filtered else show_picker
    return screen(
        Heading(Text("attendance-which")),
        Text("attendance-which-hint"),
        Table(seats, to_row),
        buttons=[_back_to_list(meeting)],
        source=source,
        text_input=TextInput(show_picker),
    )


def seat_screen(request: Request, meeting: Meeting, seat: Seat) -> Screen:
    invitee = seat.organisation_id
    is_rsvp_entered = invitee in list_entered_rsvp_ids(request, meeting)
    attendee: Value = name_attendees(request, meeting, [seat]).get(invitee)
    if attendee is None and seat.is_present:
        attendee = Text("attendance-no-name")
    facts: dict[str, Value] = {
        "attendance-meeting": meeting.title,
        "attendance-status": status(seat, is_rsvp_entered=is_rsvp_entered),
        "attendance-person": attendee,
        "attendance-position": seat.attendee_position,
    }
    return screen(
        Heading(seat.name),
        Facts(facts),
        buttons=[*_row_buttons(request, meeting, seat), _back_to_list(meeting)],
        source=callbacks.ShowSeat(meeting.id, invitee),
    )
