"""The list of RSVPs and attendance, one organisation's row, and their buttons."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from bot.features.assembly import callbacks
from bot.features.assembly.attendance import rules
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
    Button,
    Choice,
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
_QUORUM_TEXTS = {
    Stage.BEFORE: "attendance-forecast",
    Stage.RUNNING: "attendance-quorum",
    Stage.AFTER: "attendance-quorum-past",
}


def quorum_progress(quorum: Quorum) -> Progress:
    text = Text.of(
        _QUORUM_TEXTS[quorum.stage],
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
    return [
        Button(Text(f"rsvp-{answer}"), callbacks.RecordRsvp(meeting.id, answer)).as_option(
            is_chosen=answer is chosen
        )
        for answer in rules.list_answers(meeting)
    ]


def rsvp_receipt(meeting: Meeting, name: str, answer: Rsvp) -> Screen:
    """It repeats the link, because a late answer may have missed the reminder."""
    label, link = Text(f"rsvp-{answer}"), meeting.link if answer is Rsvp.ONLINE else None
    return screen(
        Text.of("rsvp-saved", name=name, answer=label, title=meeting.title, at=meeting.starts_at),
        Facts({"rsvp-link": Linkified(link)}) if link else None,
        buttons=[Button(Text("rsvp-open-meeting"), callbacks.ShowMeeting(meeting.id))],
    )


def check_in_buttons(meeting: Meeting) -> list[Button]:
    return [
        Button(Text(f"attendance-here-{mode}"), callbacks.CheckIn(meeting.id, mode)).as_option()
        for mode in rules.list_modes(meeting)
    ]


def status(seat: Seat, *, is_rsvp_entered: bool = False) -> Status:
    """Return an organisation's attendance or, until it has come, its RSVP."""
    if seat.is_present:
        text = Text(f"attendance-is-{rules.presence_of(seat)}")
        return Status(text, "neutral" if seat.has_left else "good")
    if seat.rsvp is None:
        return Status(Text("rsvp-is-missing"), "warning")
    text = Text(f"rsvp-is-{seat.rsvp}")
    text = Text.of("rsvp-is-entered", answer=text) if is_rsvp_entered else text
    return Status(text, "active" if seat.rsvp in rules.PROMISES else "neutral")


def _row_buttons(request: Request, meeting: Meeting, seat: Seat) -> list[Button]:
    """Return what a user who `may_edit_rows` can enter for an organisation now."""
    if not rules.takes_attendance(meeting, request.now):
        return _rsvp_entry_buttons(meeting, seat)
    invitee, current = seat.organisation_id, rules.presence_of(seat)
    leaving = (Presence.LEFT, Presence.ABSENT) if seat.is_present else ()
    buttons = [
        Button(
            Text(f"attendance-set-{presence}"), callbacks.SetPresence(meeting.id, invitee, presence)
        ).as_option(is_chosen=presence is current)
        for presence in (*rules.list_modes(meeting), *leaving)
    ]
    name = Button(Text("attendance-set-person"), callbacks.NameAttendee(meeting.id, invitee))
    return [*buttons, name]


def _rsvp_entry_buttons(meeting: Meeting, seat: Seat) -> list[Button]:
    version = rsvp_version(seat)
    return [
        Button(
            Text(f"rsvp-is-{answer}"),
            callbacks.RecordRsvp(meeting.id, answer, seat.organisation_id, version),
        ).as_option(is_chosen=answer is seat.rsvp)
        for answer in rules.list_answers(meeting)
    ]


def may_edit_rows(request: Request, meeting: Meeting) -> bool:
    if rules.takes_attendance(meeting, request.now):
        return runs_meeting(request, meeting)
    return request.actor.is_organiser and rules.takes_rsvps(meeting, request.now)


def list_screen(request: Request, meeting: Meeting) -> Screen:
    """Those who run the meeting see everybody, and the others who will come or has come."""
    seats, stage = list_seats(request, meeting), meeting.stage(request.now)
    is_runner, is_editable = runs_meeting(request, meeting), may_edit_rows(request, meeting)
    names = name_attendees(request, meeting, seats)
    entered_ids = list_entered_rsvp_ids(request, meeting)

    def to_row(seat: Seat | Guest) -> Row:
        if isinstance(seat, Guest):
            came = Status(Text("attendance-guest-came"), "good") if seat.is_present else None
            return Row(Text.of("attendance-guest", name=seat.name), [came, None])
        state: Value = status(seat, is_rsvp_entered=seat.organisation_id in entered_ids)
        if stage is Stage.AFTER and not seat.is_present:
            state = Status(Text("attendance-is-absent"))
        if is_editable:
            state = Choice(state, _row_buttons(request, meeting, seat))
        title = seat.name if seat.votes else Text.of("attendance-observer", name=seat.name)
        unnamed = Text("attendance-no-name") if is_runner and seat.is_present else None
        return Row(title, [state, names.get(seat.organisation_id, unnamed)])

    invited: list[Seat | Guest] = [*seats, *request.store.meetings.list_guests(meeting.id)]
    rows = [
        row
        for row in invited
        if is_runner
        or row.is_present
        or (stage is not Stage.AFTER and isinstance(row, Seat) and row.rsvp in rules.PROMISES)
    ]
    columns = ("attendance-organisation", "attendance-status", "attendance-person")
    source = callbacks.ShowAttendance(meeting.id)
    return screen(
        Heading(Text(list_label(stage, is_runner=is_runner))),
        quorum_progress(count_quorum(request, meeting)),
        rsvp_counts(seats) if is_runner and stage is Stage.BEFORE else None,
        Table(rows, to_row, columns[:2] if stage is Stage.BEFORE else columns),
        buttons=[
            *(_runner_buttons(request, meeting, seats) if is_runner else []),
            Button(Text("form-back"), callbacks.ShowMeeting(meeting.id)).as_back(),
        ],
        source=source,
        text_input=TextInput(callbacks.ShowSeat(meeting.id)) if is_editable else None,
    )


def list_label(stage: Stage, *, is_runner: bool) -> str:
    if stage is Stage.BEFORE:
        return "attendance-who-comes"
    return "attendance-who-came-question" if is_runner else "attendance-who-came"


def _runner_buttons(
    request: Request, meeting: Meeting, seats: Sequence[Seat]
) -> list[Button | None]:
    if meeting.cancel_reason:
        return []
    sheet = Button(Text("sign-in-sheet"), GetGeneratedFile.of(meeting, SIGN_IN_SHEET))
    pick_row = callbacks.ShowSeat(meeting.id)
    if not rules.takes_attendance(meeting, request.now):
        may_enter = may_edit_rows(request, meeting)
        return [Button(Text("rsvp-enter"), pick_row) if may_enter else None, sheet]

    promised = [seat for seat in seats if seat.rsvp in rules.PROMISES]
    is_first_entry = rules.awaits_entry(meeting, seats)

    def check_in_all(who: callbacks.Arrivals, arrivals: Sequence[Seat]) -> Button | None:
        label = Text.of(f"attendance-all-{who}", count=len(arrivals))
        button = Button(label, callbacks.CheckInAll(meeting.id, who))
        if all(seat.is_present for seat in arrivals):
            return None
        return button.as_option() if is_first_entry else button

    all_promised = check_in_all(callbacks.Arrivals.PROMISED, promised)
    everybody = check_in_all(callbacks.Arrivals.EVERYBODY, seats)
    has_begun = any(seat.is_present for seat in seats) and not (is_first_entry and all_promised)
    to_agenda = Button(Text("attendance-to-agenda"), show_current_item(request, meeting))
    return [
        to_agenda.as_primary() if has_begun and not meeting.closed_at else None,
        Button(Text("attendance-tick"), callbacks.TickAttendance(meeting.id)) if seats else None,
        Button(Text("attendance-correct"), pick_row) if seats else None,
        *(() if rules.is_correction(meeting, seats) else (all_promised, everybody)),
        sheet,
    ]


def show_current_item(
    request: Request, meeting: Meeting
) -> callbacks.ShowAgendaItem | callbacks.ShowMeeting:
    """Return the callback of the item under discussion; without an agenda, that of the card."""
    item = find_current(request.store.agenda.list_for(meeting.id), meeting)
    return callbacks.ShowAgendaItem(item.id) if item else callbacks.ShowMeeting(meeting.id)


def _back_to_list(meeting: Meeting) -> Button:
    return Button(Text("form-back"), callbacks.ShowAttendance(meeting.id)).as_back()


def seat_picker_screen(meeting: Meeting, seats: Sequence[Seat], *, is_filtered: bool) -> Screen:
    source = callbacks.ShowSeat(meeting.id)
    return screen(
        Heading(Text("attendance-which")),
        Text("attendance-which-hint"),
        Table(
            seats,
            lambda s: Row(s.name, link=callbacks.ShowSeat(meeting.id, s.organisation_id)),
        ),
        buttons=[_back_to_list(meeting)],
        source=None if is_filtered else source,
        text_input=TextInput(source),
    )


def seat_screen(request: Request, meeting: Meeting, seat: Seat) -> Screen:
    invitee = seat.organisation_id
    is_rsvp_entered = invitee in list_entered_rsvp_ids(request, meeting)
    name = name_attendees(request, meeting, [seat]).get(invitee)
    facts: dict[str, Value] = {
        "attendance-meeting": meeting.title,
        "attendance-status": status(seat, is_rsvp_entered=is_rsvp_entered),
        "attendance-person": name or (Text("attendance-no-name") if seat.is_present else None),
        "attendance-position": seat.attendee_position,
    }
    return screen(
        Heading(seat.name),
        Facts(facts),
        buttons=[*_row_buttons(request, meeting, seat), _back_to_list(meeting)],
        source=callbacks.ShowSeat(meeting.id, invitee),
    )
