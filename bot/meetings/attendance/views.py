"""Check-in screens and notices: the roll, bulk check-in and the check-in code."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.ballots.voting.views import choice_text
from bot.home.menu.views import menu_button
from bot.meetings import callbacks
from bot.meetings.attendance.rules import (
    Attendee,
    CheckInRecord,
    ExpectedAttendee,
    Quorum,
    RollEntry,
)
from bot.meetings.minutes.rules import VoteImpact
from bot.meetings.minutes_approval.views import sign_in_sheet_button
from bot.meetings.overview.rules import Meeting, MeetingStatus, Seat
from bot.meetings.overview.views import (
    back_to_manage_button,
    draft_minutes_button,
    manage_button,
    meeting_card_button,
    minutes_button,
    optional_list,
    quorum_line,
    rsvp_or_check_in_buttons,
)
from bot.people.models import Authority, Basis, Listing
from bot.reports.checkin_poster import CheckinPoster, render_poster_png
from bot.ui.feature import PRIORITY_NORMAL, PRIORITY_TODAY, Task
from bot.ui.lazy_list import LazyList
from bot.ui.screen import (
    Button,
    Heading,
    LazyFile,
    Row,
    Screen,
    ShortTime,
    Table,
    Text,
    TextInput,
    screen,
)

_ROLL_COLUMNS = ("attendance-who", "attendance-status", "label-attendee")


def open_check_in_button(meeting: Meeting, now: datetime) -> Button:
    """Return the button that opens check-in, labelled for late entry on a past meeting."""
    label = "attendance-enter" if meeting.plan.is_past(now) else "attendance-open"
    return Button(Text(label), callbacks.OpenCheckIn(meeting.id))


def roll_button(meeting: Meeting) -> Button:
    return Button(Text("attendance-roll-button"), callbacks.ShowRoll(meeting.id))


def close_meeting_button(meeting: Meeting) -> Button:
    return Button(Text("meeting-close"), callbacks.AskToCloseMeeting(meeting.id))


def confirm_check_in_screen(meeting: Meeting, *texts: Text) -> Screen:
    confirm = Button(Text("attendance-early-yes"), callbacks.OpenCheckInEarly(meeting.id))
    return screen(*texts, buttons=[confirm.as_primary(), back_to_manage_button(meeting)])


def roll_screen(
    meeting: Meeting,
    load_roll: Callable[[int, int], Sequence[RollEntry]],
    guests: Mapping[int, CheckInRecord],
    quorum: Quorum,
    *,
    roll_size: int,
    expected_count: int,
    can_undo: bool,
) -> Screen:
    """Build the live roll, with the quorum and a check-in toggle per seat and guest.

    `load_roll(offset, limit)` returns part of the roll; guests follow it. After the meeting is
    closed, the same screen corrects its draft minutes.
    """
    source = callbacks.ShowRoll(meeting.id)
    is_late = meeting.is_over or meeting.is_recorded_retroactively
    guest_rows = [_guest_row(meeting, guest_id, guest) for guest_id, guest in guests.items()]

    def load_rows(offset: int, limit: int) -> list[Row]:
        entries = load_roll(offset, limit)
        rows = [_roll_row(meeting, entry, marks_expected=not is_late) for entry in entries]
        return (rows + guest_rows[max(0, offset - roll_size) :])[:limit]

    rows = LazyList(roll_size + len(guests), load_rows)
    guest_button = Button(Text("attendance-add-guest"), callbacks.StartRecordGuest(meeting.id))
    bulk = Button(
        Text.of("expected-all", count=expected_count), callbacks.AskToCheckInExpected(meeting.id)
    )
    undo = Button(Text("attendance-undo"), callbacks.UndoOpenCheckIn(meeting.id))
    buttons = [
        manage_button(meeting).as_primary(),
        bulk if expected_count > 1 else None,
        None if is_late else check_in_code_button(meeting),
        guest_button,
        Button(Text("attendance-refresh"), source),
        sign_in_sheet_button(meeting),
        close_meeting_button(meeting),
        undo.as_destructive() if can_undo else None,
        meeting_card_button(meeting).as_back(),
    ]
    if meeting.is_over:
        buttons = [guest_button, draft_minutes_button(meeting.id).as_back()]
    return screen(
        Heading(Text("attendee-button" if is_late else "attendance-roll-button")),
        Text("attendance-roll-late") if is_late else None,
        quorum_line(quorum),
        Text.of("expected-left", count=expected_count) if expected_count else None,
        Table(rows, lambda row: row, _ROLL_COLUMNS),
        buttons=buttons,
        source=source,
        live=None if meeting.is_over else source,
        text_input=TextInput(source),
    )


def roll_matches_screen(meeting: Meeting, entries: Sequence[RollEntry]) -> Screen:
    """Show the part of the roll that a typed name matches."""
    return screen(
        Heading(Text("attendance-roll-button")),
        Table(entries, partial(_roll_row, meeting), _ROLL_COLUMNS),
        buttons=[roll_button(meeting).as_back()],
        text_input=TextInput(callbacks.ShowRoll(meeting.id)),
    )


def _roll_row(meeting: Meeting, entry: RollEntry, *, marks_expected: bool = False) -> Row:
    seat, ids = entry.seat, (meeting.id, entry.seat.organisation_id)
    if entry.check_in:
        details = (Text(f"attendance-is-{entry.check_in.mode}"), entry.check_in.attendee.name)
        withdraw = Button(Text("attendance-withdraw"), callbacks.WithdrawCheckIn(*ids))
        return Row(seat.name, details, buttons=[withdraw])
    status = Text("attendance-check-in-expected") if marks_expected and entry.is_expected else None
    check_in = Button(Text("attendance-check-in-organisation"), callbacks.CheckInOrganisation(*ids))
    return Row(seat.name, (status, None), buttons=[check_in])


def _guest_row(meeting: Meeting, guest_id: int, guest: CheckInRecord) -> Row:
    remove = Button(Text("attendance-withdraw"), callbacks.WithdrawGuest(meeting.id, guest_id))
    return Row(guest.attendee.name, (Text("attendance-is-guest"), None), buttons=[remove])


def attendee_recorded_text(attendee: Attendee) -> Text:
    """Confirm a check-in by staff, with the authority as the minutes will state it."""
    name = ", ".join(filter(None, (attendee.name, attendee.position))) or None
    authority = minutes_authority_text(attendee.authority)
    if authority is None:
        return Text.of("attendance-recorded", name=name)
    return Text.of("attendance-recorded-authority", name=name, authority=authority)


def with_someone_else_button(roll: Screen, callback: callbacks.CheckInOrganisation) -> Screen:
    """Offer to replace the person just checked in. Live updates keep the button."""
    return replace(
        roll,
        buttons=(*roll.buttons, _someone_else_button(callback)),
        live=callback if roll.live else None,
    )


def _someone_else_button(callback: callbacks.CheckInOrganisation) -> Button:
    record = callbacks.StartRecordAttendee(callback.meeting_id, callback.organisation_id)
    return Button(Text("attendance-someone-else"), record).as_option()


def confirm_withdrawal_screen(
    callback: callbacks.WithdrawCheckIn,
    seat: Seat,
    impacts: Sequence[VoteImpact],
    *,
    loses_quorum: bool,
) -> Screen:
    """Ask whether to remove an organisation from draft minutes, showing what depends on it."""
    confirm = callbacks.ConfirmWithdrawCheckIn(callback.meeting_id, seat.organisation_id)
    back = Button(Text("form-back"), callbacks.ShowRoll(callback.meeting_id))
    return screen(
        Heading(Text.of("attendee-sure-away", name=seat.name)),
        *optional_list("attendee-voted", map(_vote_impact_line, impacts)),
        Text("attendee-loses-quorum") if loses_quorum else None,
        buttons=[Button(Text("attendee-yes"), confirm).as_destructive(), back.as_back()],
    )


def _vote_impact_line(impact: VoteImpact) -> Text:
    params = {"title": impact.ballot.title, "choice": choice_text(impact.ballot, impact.choice)}
    if not impact.was_decisive:
        return Text.of("attendee-vote", **params)
    verdict = Text(f"verdict-{impact.verdict_if_absent}")
    return Text.of("attendee-vote-decisive", **params, verdict=verdict)


def choose_representative_screen(
    callback: callbacks.CheckInOrganisation, people: Sequence[Listing]
) -> Screen:
    """Ask which of an organisation's listed people has come, if any."""
    choose = partial(callbacks.CheckInRepresentative, callback.meeting_id, callback.organisation_id)
    back = Button(Text("form-back"), callbacks.ShowRoll(callback.meeting_id))
    return screen(
        Heading(Text("attendance-who-came")),
        Table(people, lambda person: Row(person.name, link=choose(person.person_id))),
        buttons=[_someone_else_button(callback), back.as_back()],
    )


def closed_roll_screen(meeting: Meeting, quorum: Quorum) -> Screen:
    """Show the final quorum to someone who cannot correct the attendance."""
    return screen(
        Heading(Text("attendance-over")),
        quorum_line(quorum),
        buttons=[minutes_button(meeting.id), meeting_card_button(meeting).as_back()],
        source=callbacks.ShowRoll(meeting.id),
    )


def open_or_close_task(meeting: Meeting, now: datetime) -> Task | None:
    """Return the task to open check-in or close a past meeting; None while it runs."""
    is_past = meeting.plan.is_past(now)
    if meeting.status is MeetingStatus.ANNOUNCED:
        key = "task-meeting-enter" if is_past else "task-meeting-start"
        button = open_check_in_button(meeting, now)
    elif is_past:
        key = "task-meeting-close"
        button = manage_button(meeting)
    else:
        return None
    text = Text.of(key, title=meeting.title, at=ShortTime(meeting.plan.starts, now))
    return Task(None, text, button, priority=PRIORITY_NORMAL if is_past else PRIORITY_TODAY)


def confirm_bulk_check_in_screen(meeting: Meeting, attendees: Sequence[ExpectedAttendee]) -> Screen:
    """Ask to confirm, listing who will be checked in and who lacks authority."""
    lines = []
    unauthorised = []
    for attendee in attendees:
        name = attendee.seat.name
        if person := attendee.representative:
            lines.append(Text.of(f"expected-{attendee.mode}", name=name, person=person.name))
        else:
            unauthorised.append(name)
    label = Text.of("expected-yes", count=len(lines))
    confirm = Button(label, callbacks.CheckInExpected(meeting.id))
    back = Button(Text("form-back"), callbacks.ShowRoll(meeting.id))
    return screen(
        Heading(Text("expected-sure")),
        Table(lines, Row),
        Table(unauthorised, Row, caption=Text("expected-without-authority")),
        buttons=[confirm.as_primary() if lines else None, back.as_back()],
    )


def check_in_code_button(meeting: Meeting) -> Button:
    return Button(Text("checkin-button"), callbacks.ShowCheckInCode(meeting.id))


def check_in_code_screen(meeting: Meeting, poster: CheckinPoster) -> Screen:
    """Build a message with the check-in code and a PNG of it for a projector."""
    heading = Heading(Text.of("checkin", code=" ".join(poster.code)))
    text = Text.of("checkin-text", title=meeting.title)
    print_button = Button(Text("checkin-print"), callbacks.DownloadCheckInPoster(meeting.id))
    image = LazyFile(f"{poster.code}.png", partial(render_poster_png, poster))
    return screen(heading, text, image, buttons=[print_button, roll_button(meeting).as_back()])


def wrong_code_screen(
    meetings: Sequence[Meeting], seats: Sequence[Seat], *, now: datetime, must_wait: bool
) -> Screen:
    """Say that the check-in code is wrong and, if `must_wait`, that retries are delayed.

    Offers the check-in buttons instead if exactly one meeting is in progress.
    """
    rows = rsvp_or_check_in_buttons(meetings[0], seats, now=now) if len(meetings) == 1 else []
    return screen(
        Text("checkin-wrong"),
        Text("checkin-or-button") if rows else None,
        Text("checkin-wrong-last") if must_wait else None,
        buttons=[*rows, menu_button()],
    )


def minutes_authority_text(authority: Authority) -> Text | None:
    """Word the basis on which a person acted, without the expiry date; None if none is recorded."""
    if authority.basis in {Basis.LISTED, Basis.CONTACT}:
        return None
    if authority.basis is not Basis.POWER_OF_ATTORNEY:
        return Text(f"minutes-acts-as-{authority.basis}")
    if authority.issued is None:
        key = "minutes-acts-by-undated-number" if authority.number else "minutes-acts-by-power"
    else:
        key = "minutes-acts-by-number" if authority.number else "minutes-acts-as-proxy"
    return Text.of(key, number=authority.number, issued=authority.issued)
