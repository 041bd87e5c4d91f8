"""Handlers for opening check-in, checking in by button, code or the roll, and corrections."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from functools import partial

from bot.ballots.opening.views import ballot_opened_notice
from bot.ballots.staff_entries.rules import EntryKind
from bot.ballots.staff_entries.services import confirm_presence, record_entry
from bot.home.menu.views import menu_button
from bot.meetings import callbacks
from bot.meetings.attendance import forms, rules, views
from bot.meetings.attendance.quorum import meeting_quorum
from bot.meetings.attendance.rules import Attendee
from bot.meetings.minutes.rules import VoteImpact, assess_vote_impact, check_is_draft
from bot.meetings.overview.handlers import show_meeting_for_organisation
from bot.meetings.overview.rules import Meeting, MeetingStatus, Seat
from bot.meetings.overview.services import (
    get_seat,
    has_opened_ballots,
    list_own_seats,
    load_meeting_card,
    load_own_meeting_card,
    recipient_count_text,
)
from bot.meetings.reminders.services import announce_check_in, schedule_check_in_reminder
from bot.meetings.rsvp.rules import RsvpAnswer
from bot.people.models import Listing
from bot.people.non_responders.services import unreachable_lines
from bot.people.organisations.rules import check_not_contact
from bot.refusal import Refusal
from bot.reports.checkin_poster import CheckinPoster, render_poster_html
from bot.text_folding import fold_case
from bot.ui.feature import Feature, FormRoute, FreeMessage, Route, Task, id_from_key
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.forms.subjects import pack_ids, unpack_ids
from bot.ui.i18n import refusal_text
from bot.ui.parsing.rich_text import strip_html
from bot.ui.permissions import Permission
from bot.ui.policies import ObjectIds
from bot.ui.rendering import BUTTON_ROWS_PER_PAGE
from bot.ui.request import Context, Request
from bot.ui.screen import LazyFile, Screen, Text, screen

OpenCheckInCallback = callbacks.OpenCheckIn | callbacks.OpenCheckInEarly | callbacks.UndoOpenCheckIn


_RUN = Permission.RUN_MEETINGS


def open_check_in(request: Request, callback: callbacks.OpenCheckIn) -> Screen:
    """Open check-in and notify invitees; ask first if it is early."""
    meeting = _get_openable_meeting(request, callback.meeting_id)
    if rules.is_early_for_check_in(meeting.plan, request.now):
        hours, minutes = divmod((meeting.plan.starts - request.now) // timedelta(minutes=1), 60)
        who = recipient_count_text(request)
        early = Text.of("attendance-early", hours=hours, minutes=minutes, who=who)
        return views.confirm_check_in_screen(meeting, early, *unreachable_lines(request))
    return _open_check_in(request, meeting)


def open_check_in_early(request: Request, callback: callbacks.OpenCheckInEarly) -> Screen:
    """Open check-in and notify invitees, after the user confirmed it."""
    return _open_check_in(request, _get_openable_meeting(request, callback.meeting_id))


def _get_openable_meeting(request: Request, meeting_id: int) -> Meeting:
    meeting = request.store.meetings.get(meeting_id)
    held_on = meeting.plan.local_date(request.app.zone)
    rules.check_can_open_check_in(meeting, today=request.today, held_on=held_on)
    return meeting


def _open_check_in(request: Request, meeting: Meeting) -> Screen:
    """Freeze the roll, create the code and, unless the meeting is past, notify invitees."""
    request.store.meetings.open_check_in(meeting.id, request.now)
    as_of = meeting.plan.starts if meeting.plan.is_past(request.now) else None
    request.store.attendance.create_roll(meeting.id, as_of=as_of)
    codes_in_use = {code.code for code in request.store.check_in_codes.list_active()}
    code = rules.generate_check_in_code(meeting.id, request.app.new_ref(), codes_in_use)
    request.store.check_in_codes.save(code)
    updated = request.store.meetings.get(meeting.id)
    details = _retroactive_details(request, meeting)
    request.audit("registration opened", meeting=meeting.id, **details)
    if not updated.is_recorded_retroactively:
        announce_check_in(request, updated, key=_opening_notice_key(updated))
    return _load_roll_screen(request, updated)


def _opening_notice_key(meeting: Meeting) -> str:
    """Include the time, so that reopening after an undo notifies people again."""
    return f"{meeting.id}:{meeting.opened_at:%Y%m%dT%H%M%S}"


def undo_open_check_in(request: Request, callback: callbacks.UndoOpenCheckIn) -> Screen:
    """Return a meeting to the announced state and delete its roll.

    Raises:
        Refusal: If check-in is not open, anyone has ever checked in, or voting has started.
    """
    meeting = request.store.meetings.get(callback.meeting_id)
    rules.check_meeting_in_progress(meeting)
    if not _can_undo_opening(request, meeting):
        raise Refusal("attendance-used")
    request.store.attendance.delete_roll(meeting.id)
    request.store.meetings.undo_open_check_in(meeting.id)
    request.audit("registration taken back", meeting=meeting.id)
    schedule_check_in_reminder(request, meeting)
    return load_own_meeting_card(request, meeting.id).prepend(Text("attendance-undone"))


def _can_undo_opening(request: Request, meeting: Meeting) -> bool:
    has_voting_started = has_opened_ballots(request, meeting)
    return not has_voting_started and not request.store.attendance.has_check_ins(meeting.id)


def _retroactive_details(request: Request, meeting: Meeting) -> dict[str, str]:
    """Return the journal details that flag an entry made when the meeting is past."""
    return {"entered": "afterwards"} if meeting.plan.is_past(request.now) else {}


def is_check_in_notice_relevant(context: Context, _person_id: int, key: str) -> bool:
    """Return whether a queued notice is for the current check-in, and it is not too late."""
    meeting = context.store.meetings.get(id_from_key(key))
    is_open = meeting.status is MeetingStatus.REGISTRATION
    is_current = is_open and key in {_opening_notice_key(meeting), str(meeting.id)}
    return is_current and not meeting.plan.is_past(context.now)


def show_roll_or_card(request: Request, callback: OpenCheckInCallback) -> Screen:
    """Show the roll while check-in is open, otherwise the meeting card."""
    meeting = request.store.meetings.get(callback.meeting_id)
    if meeting.status is MeetingStatus.REGISTRATION:
        return _load_roll_screen(request, meeting)
    return load_own_meeting_card(request, meeting.id)


def self_check_in(request: Request, callback: callbacks.CheckIn) -> Screen:
    """Check in the user's organisation, then show an open ballot or the meeting card."""
    meeting = request.store.meetings.get(callback.meeting_id)
    seat = get_seat(request, callback.organisation_id)
    receipt = _check_in_own_seat(request, meeting, seat, callback.mode)
    return _screen_after_check_in(request, meeting, (seat,)).prepend(receipt)


def _screen_after_check_in(request: Request, meeting: Meeting, seats: tuple[Seat, ...]) -> Screen:
    """Return the first ballot of the meeting awaiting the user's vote, or else the card."""
    ids_by_name = {seat.name: seat.organisation_id for seat in list_own_seats(request)}
    repository = request.store.ballots
    unvoted = repository.list_pending_votes(request.actor.id, request.now)
    pending = [(ballot, name) for ballot, name in unvoted if ballot.meeting_id == meeting.id]
    if not pending:
        return load_meeting_card(request, meeting, seats)
    first_ballot = pending[0][0]
    names = {
        ids_by_name[name]: name
        for ballot, name in pending
        if ballot == first_ballot and name in ids_by_name
    }
    return ballot_opened_notice(first_ballot, names)


def _check_in_own_seat(
    request: Request, meeting: Meeting, seat: Seat, mode: rules.AttendanceMode
) -> Text:
    """Check in a seat on the user's own authority, and return the receipt text."""
    people = request.store.listings.list_for(seat.organisation_id)
    representative = next(person for person in people if person.person_id == request.actor.id)
    rules.check_can_self_check_in(meeting, request.now)
    rules.check_attendance_mode(meeting.plan, mode)
    if _get_roll_entry(request, meeting, seat.organisation_id).seat.votes:
        check_not_contact(representative.authority)
    attendee = Attendee.from_representative(representative)
    _record_check_in(request, meeting, seat.organisation_id, attendee, mode)
    confirm_presence(request, meeting.id, seat.organisation_id)
    check_in = _get_roll_entry(request, meeting, seat.organisation_id).check_in
    at = check_in.at if check_in else request.now
    return Text.of("attendance-registered", name=seat.name, title=meeting.title, at=at)


def show_roll(request: Request, callback: callbacks.MeetingCallback) -> Screen:
    """Show the roll with the quorum, or only the quorum if it cannot be changed."""
    meeting = request.store.meetings.get(callback.meeting_id)
    if meeting.status is not MeetingStatus.CLOSED:
        rules.check_meeting_in_progress(meeting)
    return _load_roll_screen(request, meeting)


def search_roll(
    request: Request, callback: callbacks.ShowRoll, message: FreeMessage
) -> Screen | None:
    """Find organisations on the roll by a typed name; None if there are none."""
    meeting = request.store.meetings.get(callback.meeting_id)
    words = fold_case(strip_html(message.content.html)).split()
    ids = [
        organisation_id
        for organisation_id, name in request.store.attendance.list_names(meeting.id).items()
        if all(word in fold_case(name) for word in words)
    ]
    if not (words and ids) or meeting.status is not MeetingStatus.REGISTRATION:
        return None
    matches = request.store.attendance.list_entries(meeting.id, ids[:BUTTON_ROWS_PER_PAGE])
    return views.roll_matches_screen(meeting, matches)


def _get_editable_meeting(request: Request, meeting_id: int) -> Meeting:
    """Return the meeting if it is in progress or, for staff, its minutes are a draft."""
    meeting = request.store.meetings.get(meeting_id)
    minutes = request.store.minutes.find(meeting_id)
    if minutes and request.has_permission(Permission.MANAGE):
        check_is_draft(minutes)
    else:
        rules.check_meeting_in_progress(meeting)
    return meeting


def _get_roll_entry(request: Request, meeting: Meeting, organisation_id: int) -> rules.RollEntry:
    entries = request.store.attendance.list_entries(meeting.id, [organisation_id])
    if not entries:
        raise Refusal("attendance-not-on-roll")
    return entries[0]


def _list_named_people(request: Request, organisation_id: int) -> list[Listing]:
    people = request.store.listings.list_for(organisation_id)
    return [person for person in people if person.name]


def _get_listed_attendee(request: Request, organisation_id: int, person_id: int) -> Attendee:
    for person in _list_named_people(request, organisation_id):
        if person.person_id == person_id:
            return Attendee.from_representative(person)
    raise Refusal("attendance-person-gone")


def check_in_organisation(request: Request, callback: callbacks.CheckInOrganisation) -> Screen:
    """Check in an organisation's only authorised representative, or else ask who came."""
    meeting = _get_editable_meeting(request, callback.meeting_id)
    organisation_id = callback.organisation_id
    if _get_roll_entry(request, meeting, organisation_id).check_in:
        return _load_roll_screen(request, meeting)
    people = _list_named_people(request, organisation_id)
    if not people:
        return start_record_attendee(request, callback)
    authorised = rules.filter_authorised(people)
    if len(authorised) != 1:
        return views.choose_representative_screen(callback, people)
    attendee = Attendee.from_representative(authorised[0])
    roll = _check_in_by_staff(request, meeting, organisation_id, attendee)
    return views.with_someone_else_button(roll, callback)


def show_roll_after_check_in(request: Request, callback: callbacks.CheckInOrganisation) -> Screen:
    roll = show_roll(request, callback)
    return views.with_someone_else_button(roll, callback) if roll.live else roll


def check_in_representative(request: Request, callback: callbacks.CheckInRepresentative) -> Screen:
    """Check in the chosen person, first asking for their authority if a vote depends on it."""
    meeting = _get_editable_meeting(request, callback.meeting_id)
    entry = _get_roll_entry(request, meeting, callback.organisation_id)
    if entry.check_in:
        return _load_roll_screen(request, meeting)
    attendee = _get_listed_attendee(request, callback.organisation_id, callback.person_id)
    if entry.seat.votes and attendee.authority == rules.NO_AUTHORITY:
        subject = pack_ids(meeting.id, callback.organisation_id)
        initial = {"person_id": str(callback.person_id)}
        step = open_form(request, forms.VOTING_ATTENDEE_FORM, subject_id=subject, initial=initial)
        return step.prepend(Text.of("as-is", text=f"{entry.seat.name} — {attendee.name}"))
    return _check_in_by_staff(request, meeting, callback.organisation_id, attendee)


def start_record_attendee(
    request: Request, callback: callbacks.StartRecordAttendee | callbacks.CheckInOrganisation
) -> Screen:
    """Ask for the name of who came for an organisation and, if it votes, their authority."""
    meeting = _get_editable_meeting(request, callback.meeting_id)
    seat = _get_roll_entry(request, meeting, callback.organisation_id).seat
    form = forms.VOTING_ATTENDEE_FORM if seat.votes else forms.NON_VOTING_ATTENDEE_FORM
    subject = pack_ids(meeting.id, seat.organisation_id)
    initial = {"person_id": "", "organisation": seat.name}
    question = open_form(request, form, subject_id=subject, initial=initial)
    return question.prepend(Text.of("as-is", text=seat.name))


def start_record_guest(request: Request, callback: callbacks.StartRecordGuest) -> Screen:
    meeting = _get_editable_meeting(request, callback.meeting_id)
    subject = pack_ids(meeting.id, 0)
    return open_form(request, forms.NON_VOTING_ATTENDEE_FORM, subject_id=subject)


def _get_form_target(request: Request, subject: int) -> tuple[Meeting, int | None]:
    """Return the meeting and the organisation's id; refuse if the roll cannot be changed."""
    meeting_id, organisation_id = unpack_ids(subject)
    return _get_editable_meeting(request, meeting_id), organisation_id or None


def _subject_ids(subject: int) -> ObjectIds:
    return {"meeting": unpack_ids(subject)[0]}


def show_roll_after_form(request: Request, subject: int) -> Screen:
    return show_roll(request, callbacks.ShowRoll(_subject_ids(subject)["meeting"]))


def check_authority_answer(request: Request, draft: Draft, answer: str) -> None:
    """Raise Refusal unless the answer is an authority that holds on the day of the meeting."""
    meeting, _ = _get_form_target(request, draft.subject)
    forms.parse_authority(answer, meeting.plan.local_date(request.app.zone))


def submit_attendee(request: Request, draft: Draft) -> Screen:
    """Check in a guest, or a person in place of whoever is recorded for the organisation."""
    meeting, organisation_id = _get_form_target(request, draft.subject)
    if organisation_id and (person_id := draft.initial_answers.get("person_id")):
        attendee = _get_listed_attendee(request, organisation_id, int(person_id))
    else:
        name, _, position = draft.answers["attendee"].strip(", ").partition(",")
        attendee = Attendee(name.strip(), position.strip() or None)
    if answer := draft.answers.get("attendee_authority"):
        held_on = meeting.plan.local_date(request.app.zone)
        attendee = replace(attendee, authority=forms.parse_authority(answer, held_on))
    if organisation_id:
        if _get_roll_entry(request, meeting, organisation_id).seat.votes:
            check_not_contact(attendee.authority)
        request.store.attendance.withdraw(meeting.id, organisation_id, request.now)
    return _check_in_by_staff(request, meeting, organisation_id, attendee)


def _check_in_by_staff(
    request: Request, meeting: Meeting, organisation_id: int | None, attendee: Attendee
) -> Screen:
    """Save a check-in, and show a receipt above the roll."""
    rsvp = _get_roll_entry(request, meeting, organisation_id).rsvp if organisation_id else None
    mode = rules.default_attendance_mode(meeting.plan, promised_online=rsvp is RsvpAnswer.ONLINE)
    if _record_check_in(request, meeting, organisation_id, attendee, mode) and organisation_id:
        record_entry(request, organisation_id, EntryKind.CHECK_IN, meeting_id=meeting.id)
    return _load_roll_screen(request, meeting).prepend(views.attendee_recorded_text(attendee))


def withdraw_check_in(request: Request, callback: callbacks.WithdrawCheckIn) -> Screen:
    """Withdraw an organisation's check-in, if it has one, and show the roll.

    At a closed meeting, asks for confirmation if it voted or the quorum would be lost. Ballot
    results do not change: they count who was checked in when the ballot closed.
    """
    meeting, id_ = _get_editable_meeting(request, callback.meeting_id), callback.organisation_id
    entry = _get_roll_entry(request, meeting, id_)
    is_confirmed = isinstance(callback, callbacks.ConfirmWithdrawCheckIn)
    if entry.check_in and meeting.status is MeetingStatus.CLOSED and not is_confirmed:
        impacts = _list_vote_impacts(request, meeting, id_)
        quorum = request.store.attendance.count_quorum(meeting)
        is_last = quorum.registered == meeting_quorum(quorum.rule, quorum.eligible)
        loses = entry.seat.votes and is_last
        if impacts or loses:
            return views.confirm_withdrawal_screen(
                callback, entry.seat, impacts, loses_quorum=loses
            )
    if request.store.attendance.withdraw(meeting.id, id_, request.now):
        _audit_attendance(request, meeting, id_, is_present=False)
        record_entry(request, id_, EntryKind.REMOVAL, meeting_id=meeting.id)
    return _load_roll_screen(request, meeting)


def _list_vote_impacts(
    request: Request, meeting: Meeting, organisation_id: int
) -> list[VoteImpact]:
    """Assess the organisation's votes in the counted ballots."""
    store, impacts = request.store, []
    for ballot in store.ballots.list_for_meeting(meeting.id):
        if ballot.verdict and not ballot.void_reason:
            present_ids = store.attendance.list_present_ids(meeting.id, ballot.closed_at)
            votes, roll = store.ballots.list_votes(ballot.id), store.ballots.get_roll(ballot)
            impacts.append(assess_vote_impact(organisation_id, ballot, roll, votes, present_ids))
    return [impact for impact in impacts if impact]


def withdraw_guest(request: Request, callback: callbacks.WithdrawGuest) -> Screen:
    meeting = _get_editable_meeting(request, callback.meeting_id)
    if request.store.attendance.withdraw_guest(meeting.id, callback.guest_id, request.now):
        _audit_attendance(request, meeting, None, is_present=False)
    return _load_roll_screen(request, meeting)


def _record_check_in(
    request: Request,
    meeting: Meeting,
    organisation_id: int | None,
    attendee: Attendee,
    mode: rules.AttendanceMode,
) -> str:
    """Save a check-in and return its journal hash; "" if already checked in."""
    check_in = rules.CheckInRecord(mode, attendee, request.now)
    if not request.store.attendance.check_in(
        meeting.id, organisation_id, check_in, actor_id=request.actor.id
    ):
        return ""
    return _audit_attendance(request, meeting, organisation_id, is_present=True)


def _audit_attendance(
    request: Request, meeting: Meeting, organisation_id: int | None, *, is_present: bool
) -> str:
    was = "there" if is_present else "away"
    if organisation_id is None:
        return request.audit("guest recorded", meeting=meeting.id, was=was)
    details = {"meeting": meeting.id, "organisation": organisation_id}
    if meeting.status is MeetingStatus.CLOSED:
        return request.audit("attendance corrected", **details, was=was)
    if not is_present:
        return request.audit("registration withdrawn", **details)
    return request.audit(
        "organisation registered", **details, **_retroactive_details(request, meeting)
    )


def list_open_or_close_tasks(request: Request) -> list[Task]:
    """Return staff tasks for today's and recent meetings that need opening or closing."""
    if not request.has_permission(Permission.MANAGE):
        return []
    since, zone = request.now - rules.RETROACTIVE_CHECK_IN_PERIOD, request.app.zone
    tasks = (
        views.open_or_close_task(meeting, request.now)
        for meeting in request.store.meetings.list_active()
        if meeting.plan.starts >= since and meeting.plan.local_date(zone) <= request.today
    )
    return [task for task in tasks if task]


def _load_roll_screen(request: Request, meeting: Meeting) -> Screen:
    attendance = request.store.attendance
    quorum = attendance.count_quorum(meeting)
    minutes = request.store.minutes.find(meeting.id)
    is_staff = request.has_permission(Permission.MANAGE)
    if minutes and (minutes.is_approved or not is_staff):
        return views.closed_roll_screen(meeting, quorum)
    return views.roll_screen(
        meeting,
        partial(attendance.list_page, meeting.id),
        attendance.list_guests(meeting.id),
        quorum,
        roll_size=attendance.count_roll(meeting.id),
        expected_count=0 if meeting.is_over else attendance.count_expected(meeting.id),
        can_undo=_can_undo_opening(request, meeting),
    )


def ask_to_check_in_expected(request: Request, callback: callbacks.AskToCheckInExpected) -> Screen:
    """Preview the check-in of everyone who promised to attend and is not checked in."""
    meeting = request.store.meetings.get(callback.meeting_id)
    return views.confirm_bulk_check_in_screen(meeting, _get_expected_attendees(request, meeting))


def check_in_expected(request: Request, callback: callbacks.CheckInExpected) -> Screen:
    """Check in all who promised to attend and have an authorised representative."""
    meeting = request.store.meetings.get(callback.meeting_id)
    expected = _get_expected_attendees(request, meeting)
    count = 0
    for each in expected:
        if each.representative:
            person = Attendee.from_representative(each.representative)
            _record_check_in(request, meeting, each.seat.organisation_id, person, each.mode)
            record_entry(
                request, each.seat.organisation_id, EntryKind.CHECK_IN, meeting_id=meeting.id
            )
            count += 1
    receipt = Text.of("expected-done", count=count, left=len(expected) - count)
    return _load_roll_screen(request, meeting).prepend(receipt)


def _get_expected_attendees(request: Request, meeting: Meeting) -> list[rules.ExpectedAttendee]:
    rules.check_meeting_in_progress(meeting)
    store = request.store
    entries = [entry for entry in store.attendance.list_roll(meeting.id) if entry.is_expected]
    if not entries:
        raise Refusal("expected-nobody")
    rsvps = store.rsvps.list_current(meeting.id, (entry.seat.organisation_id for entry in entries))
    people = store.listings.list_by_organisation()
    attendees = []
    for entry in entries:
        id_, promised_online = entry.seat.organisation_id, entry.rsvp is RsvpAnswer.ONLINE
        mode = rules.default_attendance_mode(meeting.plan, promised_online=promised_online)
        authorised = rules.filter_authorised(people.get(id_, []))
        person = rules.pick_representative(authorised, rsvps[id_].person_id)
        attendees.append(rules.ExpectedAttendee(entry.seat, mode, person))
    return attendees


def show_check_in_code(request: Request, callback: callbacks.ShowCheckInCode) -> Screen:
    meeting, poster = _get_meeting_and_poster(request, callback.meeting_id)
    return views.check_in_code_screen(meeting, poster)


def download_check_in_poster(request: Request, callback: callbacks.DownloadCheckInPoster) -> Screen:
    """Send the printable check-in poster in the user's language."""
    meeting, poster = _get_meeting_and_poster(request, callback.meeting_id)
    translate, language = request.app.renderer.translator.to_plain_text, request.language
    instructions = [translate(Text(key), language) for key in ("checkin-scan", "checkin-type")]
    render = partial(render_poster_html, poster, meeting.title, instructions, language=language)
    return screen(Text("checkin-sheet"), LazyFile(f"{poster.code}.html", render))


def _get_meeting_and_poster(request: Request, meeting_id: int) -> tuple[Meeting, CheckinPoster]:
    meeting = request.store.meetings.get(meeting_id)
    rules.check_meeting_in_progress(meeting)
    if poster := find_poster(request, meeting.id):
        return meeting, poster
    raise Refusal("checkin-none")


def find_poster(request: Request, meeting_id: int) -> CheckinPoster | None:
    for code in request.store.check_in_codes.list_active():
        if code.meeting_id == meeting_id:
            return CheckinPoster(code.code, request.app.start_link(code.link))
    return None


def check_in_by_code(request: Request, message: FreeMessage) -> Screen | None:
    """Check in the user's organisations if a message is a valid check-in code.

    Returns None if the message does not look like a code or no check-in is open. Wrong codes are
    counted.

    Raises:
        Refusal: While the delay after repeated wrong codes is running.
    """
    if message.is_edited or message.content.file:
        return None
    digits = rules.parse_check_in_code(strip_html(message.content.html))
    codes = request.store.check_in_codes.list_active() if digits else []
    if not codes:
        return None
    failures = request.store.check_in_codes.find_failed_attempts(request.actor.id, request.now)
    rules.check_can_try_code(failures, request.now)
    matched = next((code for code in codes if code.code == digits), None)
    if matched is not None:
        request.store.check_in_codes.delete_failed_attempts(request.actor.id)
        return _check_in_all_own_seats(request, matched)
    failure_count = failures.many + 1 if failures else 1
    request.store.check_in_codes.save_failed_attempts(request.actor.id, failure_count, request.now)
    meetings = [request.store.meetings.get(code.meeting_id) for code in codes]
    must_wait = failure_count >= rules.CODE_ATTEMPTS_BEFORE_DELAY
    return views.wrong_code_screen(
        meetings, list_own_seats(request), now=request.now, must_wait=must_wait
    )


def check_in_by_link(request: Request, payload: str) -> Screen | None:
    """Check in the user's organisations from a scanned QR code; None for other links.

    Raises:
        Refusal: If the link belongs to no open check-in.
    """
    if not rules.is_check_in_link(payload):
        return None
    for code in request.store.check_in_codes.list_active():
        if code.link == payload:
            return _check_in_all_own_seats(request, code)
    raise Refusal("checkin-closed")


def _check_in_all_own_seats(request: Request, code: rules.CheckInCode) -> Screen:
    meeting, seats = request.store.meetings.get(code.meeting_id), list_own_seats(request)
    if not seats:
        return screen(Text("checkin-for-nobody"), buttons=[menu_button()])
    mode = rules.AttendanceMode.IN_PERSON if meeting.plan.place else rules.AttendanceMode.ONLINE
    results = []
    for seat in seats:
        try:
            results.append(_check_in_own_seat(request, meeting, seat, mode))
        except Refusal as refusal:
            results.append(refusal_text(refusal))
    receipt = Text.of("lines", lines=tuple(results))
    return _screen_after_check_in(request, meeting, seats).prepend(receipt)


_opening = partial(Route, permission=_RUN, refresh=show_roll_or_card)
_on_roll = partial(Route, permission=_RUN, refresh=show_roll)
_form = partial(
    FormRoute, refresh=show_roll_after_form, subject=_subject_ids, precondition=_get_form_target
)

FEATURE = Feature(
    routes=(
        _opening(callbacks.OpenCheckIn, open_check_in),
        _opening(callbacks.OpenCheckInEarly, open_check_in_early),
        _opening(callbacks.UndoOpenCheckIn, undo_open_check_in),
        _opening(callbacks.ShowCheckInCode, show_check_in_code),
        _opening(callbacks.DownloadCheckInPoster, download_check_in_poster),
        Route(
            callbacks.CheckIn, self_check_in, Permission.RSVP, refresh=show_meeting_for_organisation
        ),
        Route(callbacks.ShowRoll, show_roll, _RUN),
        Route(callbacks.CheckInOrganisation, check_in_organisation, _RUN, show_roll_after_check_in),
        _on_roll(callbacks.CheckInRepresentative, check_in_representative),
        _on_roll(callbacks.WithdrawCheckIn, withdraw_check_in),
        _on_roll(callbacks.ConfirmWithdrawCheckIn, withdraw_check_in),
        _on_roll(callbacks.WithdrawGuest, withdraw_guest),
        _on_roll(callbacks.StartRecordAttendee, start_record_attendee),
        _on_roll(callbacks.StartRecordGuest, start_record_guest),
        _on_roll(callbacks.AskToCheckInExpected, ask_to_check_in_expected),
        _on_roll(callbacks.CheckInExpected, check_in_expected),
    ),
    forms=(
        _form(
            forms.VOTING_ATTENDEE_FORM,
            _RUN,
            submit_attendee,
            checks={"attendee_authority": check_authority_answer},
        ),
        _form(forms.NON_VOTING_ATTENDEE_FORM, _RUN, submit_attendee),
    ),
    before_send={"meeting registration": is_check_in_notice_relevant},
    tasks=(list_open_or_close_tasks,),
    text_handlers={callbacks.ShowRoll: search_roll},
    message_handlers=(check_in_by_code,),
    deep_links=(check_in_by_link,),
)
