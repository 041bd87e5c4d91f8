"""The routes of RSVPs, check-in and "Who came?"."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_wording
from bot.features.assembly.models import Guest, Meeting, MeetingStage, Presence, Rsvp, Seat
from bot.features.assembly.operations import attendance
from bot.features.assembly.operations.corrections import Question, changing_facts, refuse
from bot.features.assembly.operations.hall_numbers import invitee_key
from bot.features.assembly.operations.meetings import correct_roll, list_later_seats
from bot.features.assembly.operations.roll import list_invited_ids, list_seats
from bot.features.assembly.policies import may_see
from bot.features.meetings.attendance import forms, guests, projector, rules, services, views
from bot.features.meetings.attendance.callbacks import (
    AddGroupToCounts,
    AddGuest,
    AddToCounts,
    Arrivals,
    CheckIn,
    CheckInAll,
    CheckInAsGuest,
    NameAttendee,
    RecordGuestRsvp,
    RecordRsvp,
    SaveTicksAsLeft,
    SetGuestPresence,
    SetPresence,
    ShowProjectorLink,
    ShowRsvpFor,
    ShowSeat,
)
from bot.features.meetings.attendance.cards import for_one_of_several
from bot.features.meetings.attendance.check_in import check_in_screen, mark_toast, matches_screen
from bot.features.meetings.attendance.export import export_rsvps
from bot.features.meetings.attendance.labels import (
    GUEST_STATUS_LABELS,
    MARK_RECEIPTS,
    RSVP_STATUS_LABELS,
)
from bot.features.meetings.attendance.seats import (
    filter_admitted,
    find_seat_once,
    get_seat,
    name_attendees,
    search_seats,
)
from bot.features.people.accounts.start import postpone_link
from bot.features.people.callbacks import NewListing
from bot.features.people.policies import may_manage_people
from bot.framework.acting import Acting, ActingFor
from bot.framework.callbacks import Callback
from bot.framework.feature import Feature, FreeMessage
from bot.framework.forms.draft import Answers
from bot.framework.forms.questions import picked_ids, to_picked
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.forms.subjects import pack_callback
from bot.framework.i18n import refusal_text
from bot.framework.permissions import Permission
from bot.framework.policies import authorise_callback
from bot.framework.records import call_list
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Callout,
    ChatOnly,
    Closing,
    Heading,
    Linkified,
    Marker,
    NotInChat,
    ReplyKind,
    Row,
    Screen,
    Table,
    Text,
    lines,
    screen,
)
from bot.framework.stamps import HarmlessEntry, describe_entry
from bot.lib.parsing.rich_text import strip_html
from bot.lib.refusal import Refusal

MAX_MATCHES = 5
"""How many organisations are offered for a typed name."""

routes = Routes(Permission.RUN_MEETING, section=callbacks.ShowMeetings, marker=Marker.MEETING)


def _show_page(request: Request, callback: Callback) -> Screen:
    """Show the page of a button, as if it had been pressed."""
    authorise_callback(request, callback)
    return request.app.routes[type(callback)].handler(request, callback)


def show_card(request: Request, meeting: Meeting) -> Screen:
    return _show_page(request, callbacks.ShowMeeting(meeting.id))


@routes.page(
    callbacks.ShowAttendance, permission=Permission.SEE_MEETINGS, path="/meetings/{}/attendance"
)
def show_attendance(request: Request, meeting: Meeting) -> Screen:
    if views.may_check_others_in(request, meeting) and request.is_in_chat:
        return check_in_screen(request, meeting)
    return views.list_screen(request, meeting)


# RSVPs


def _list_rsvp(request: Request, meeting: Meeting, callback: RecordRsvp) -> list[object]:
    seat = find_seat_once(request, meeting, callback.acting_for)
    if seat is None or seat.rsvp is None:
        return []
    return [describe_entry(request, seat.organisation_id, seat.rsvp_by, str(seat.rsvp))]


@routes.button(
    RecordRsvp,
    permission=Permission.READ,
    refresh=show_card,
    acting=Acting(among=list_invited_ids, by_contacts=True, rests_on=_list_rsvp),
    is_answer=True,
    allows_email_link=True,
)
def record_rsvp(request: Request, meeting: Meeting, answer: Rsvp, acting_for: ActingFor) -> Screen:
    services.save_rsvp(request, meeting, acting_for, answer)
    if acting_for.is_entered:
        entered = Text.of("rsvp-entered", name=acting_for.name, answer=RSVP_STATUS_LABELS[answer])
        return call_list.call_list_screen(request, meeting).prepend(entered)
    card = show_card(request, meeting).with_toast(Text("rsvp-saved"))
    card = for_one_of_several(request, meeting, card, acting_for.organisation_id)
    if answer is not Rsvp.COLLEAGUE:
        return card
    if not may_manage_people(request, request.actor.id, acting_for.organisation_id):
        return _with_advice(card, Text("rsvp-colleague-ask"))
    add = Button(Text("listing-add"), NewListing(acting_for.organisation_id))
    return _with_advice(card, Text("rsvp-colleague-add")).prepend_buttons(add.in_row(2))


@routes.button(
    ShowRsvpFor, only_opens=True, permission=Permission.READ, refresh=show_card, is_answer=True
)
def show_rsvp_for(request: Request, meeting: Meeting, invitee: int) -> Screen:
    return for_one_of_several(request, meeting, show_card(request, meeting), invitee)


def _with_advice(card: Screen, advice: Text) -> Screen:
    """Put advice under a chat's receipt, and above a page, which shows it once."""
    return card.prepend(NotInChat(advice)).append(ChatOnly(Closing(advice)))


def redraw_for_guest(request: Request, meeting: Meeting, guest: int) -> Screen:
    """Redraw a guest's invitation, but not the inbox message under which staff pressed."""
    if guest:
        return show_card(request, meeting)
    return show_card(request, meeting).shown_as(ReplyKind.CARD)


@routes.button(
    RecordGuestRsvp,
    permission=Permission.SEE_MEETINGS,
    refresh=redraw_for_guest,
    rests_on=guests.list_entered_rsvp,
    allows_email_link=True,
)
def record_guest_rsvp(request: Request, meeting: Meeting, answer: Rsvp, guest: int) -> Screen:
    """Save the user's answer as a guest or, for staff, the answer of the guest with this id."""
    if guest and not request.actor.is_organiser:
        raise Refusal("button-expired")
    invited = guests.get_guest(request, meeting, guest or request.actor.id)
    guests.save_rsvp(request, meeting, invited, answer)
    if not guest:
        return redraw_for_guest(request, meeting, guest).with_toast(Text("rsvp-saved"))
    entered = Text.of("rsvp-entered", name=invited.name, answer=GUEST_STATUS_LABELS[answer])
    return show_attendance(request, meeting).prepend(entered)


# Checking oneself in


def list_own_invited_ids(request: Request, meeting: Meeting) -> list[int]:
    own_ids = request.list_own_ids()
    return [seat.organisation_id for seat in list_seats(request, meeting, own_ids)]


@routes.button(
    CheckIn,
    permission=Permission.REPRESENT,
    refresh=show_card,
    acting=Acting(among=list_own_invited_ids),
    is_answer=True,
)
def check_in(request: Request, meeting: Meeting, mode: Presence, acting_for: ActingFor) -> Screen:
    services.check_is_open(request, meeting)
    if acting_for.is_entered:  # an organiser who is only a contact there
        raise Refusal("attendance-not-representative")
    if mode not in rules.list_modes(meeting):
        raise Refusal("attendance-mode-impossible")
    seat = get_seat(request, meeting, acting_for.organisation_id)
    services.check_in_self(request, meeting, seat, mode)
    return _show_after_check_in(request, meeting, seat)


@routes.button(
    CheckInAsGuest, permission=Permission.SEE_MEETINGS, refresh=show_card, is_answer=True
)
def check_in_as_guest(request: Request, meeting: Meeting) -> Screen:
    services.check_is_open(request, meeting)
    guest = guests.get_guest(request, meeting, request.actor.id)
    services.set_guests_present(request, meeting, [guest.person_id], is_present=True)
    return show_card(request, meeting).prepend(Text("attendance-guest-checked-in"))


def open_check_in(request: Request, payload: str) -> Screen | None:
    """Answer the QR code with the meeting's card, which has "I am here". A scan records nothing.

    Whoever must sign in first comes back here after the emailed code.
    """
    match = re.fullmatch(rf"{projector.CHECK_IN_PREFIX}([0-9]{{1,15}})", payload)
    if not match:
        return None
    if not request.has_permission(Permission.SEE_MEETINGS):
        postpone_link(request, payload)
        return request.app.show_home(request, None).prepend(Text("attendance-sign-in-first"))
    meeting = request.store.meetings.find(int(match[1]))
    if meeting is None or meeting.is_remote or not may_see(request, meeting):
        raise Refusal("attendance-not-representative")
    services.check_is_open(request, meeting)
    seats = list_seats(request, meeting, request.list_acting_ids())
    if not (seats or guests.find_guest(request, meeting, request.actor.id)):
        raise Refusal("attendance-not-representative")
    return show_card(request, meeting)


def _show_after_check_in(request: Request, meeting: Meeting, seat: Seat) -> Screen:
    """Show the meeting's card or, to a latecomer, the open ballot that awaits their vote."""
    own_ids = {seat.organisation_id}
    receipt = Text.of("attendance-checked-in", names=seat.name)
    for ballot in request.store.ballots.list_for_meeting(meeting.id):
        if ballot.is_open_electronically:
            box = request.store.votes.load_part(ballot.id, own_ids, request.actor.id)
            waiting_ids = box.voter_ids - box.votes.keys()
            if own_ids & waiting_ids:
                return _show_page(request, callbacks.ShowBallot(ballot.id)).prepend(receipt)
    return show_card(request, meeting).prepend(ChatOnly(receipt))  # a page opens with that fact


# Who came?


def _list_expected(request: Request, meeting: Meeting, who: Arrivals) -> list[object]:
    """Return whom the button names. A later check-in is harmless, unlike one that was removed."""
    rows: list[Seat | Guest] = [*list_seats(request, meeting)]
    if who is Arrivals.PROMISED:
        rows += request.store.meetings.list_guests(meeting.id)
        rows = rules.filter_promised(rows)
    arrivals = [HarmlessEntry() for _row in rules.filter_present(rows)]
    return [sorted(map(invitee_key, rows)), *arrivals]


@routes.button(CheckInAll, refresh=show_attendance, rests_on=_list_expected)
def check_in_all(request: Request, meeting: Meeting, who: Arrivals) -> Screen:
    rules.check_takes_attendance(meeting, request.now)
    seats = list_seats(request, meeting)
    arrived = filter_admitted(request, meeting, seats)
    guest_ids = []
    if who is Arrivals.PROMISED:
        arrived = rules.filter_promised(arrived)
        promised = rules.filter_promised(request.store.meetings.list_guests(meeting.id))
        guest_ids = [guest.person_id for guest in promised]
    with changing_facts(request, meeting):
        services.set_guests_present(request, meeting, guest_ids, is_present=True)
        marked = services.enter_arrivals(request, meeting, arrived)
    if question := _ask_who_came(request, meeting, marked):
        return question
    if not request.is_in_chat:
        return _show_after_entry(request, meeting, seats, marked)
    toast = Text.of("attendance-marked", count=len(marked))
    return _advise(request, meeting, marked, show_attendance(request, meeting)).with_toast(toast)


def _ask_who_came(request: Request, meeting: Meeting, arrived: Sequence[Seat]) -> Screen | None:
    """Ask, one organisation at a time, for the attendees whom a check-in could not name.

    The check-ins are saved already, so the quorum does not wait for the answers.
    """
    names = name_attendees(request, meeting, arrived)
    unnamed_ids = [seat.organisation_id for seat in arrived if seat.organisation_id not in names]
    if not unnamed_ids:
        return None
    subject = pack_callback(NameAttendee(meeting.id, unnamed_ids[0]))
    answers = {forms.ASKED_NEXT: to_picked(unnamed_ids[1:])}
    question = open_form_with_defaults(
        request, forms.ATTENDEE_FORM, subject, answers, step=forms.ATTENDEE
    )
    return question.shown_as(ReplyKind.STEP)


def default_ticks(request: Request, meeting: Meeting) -> Answers:
    """Tick those who are present and, until staff have entered anybody, those who promised."""
    rules.check_takes_attendance(meeting, request.now)
    seats = filter_admitted(request, meeting, list_seats(request, meeting))
    rows: list[Seat | Guest] = [*seats, *request.store.meetings.list_guests(meeting.id)]
    present = rules.filter_present(rows)
    promised = rules.filter_promised(rows) if rules.awaits_entry(meeting, seats) else []
    return {
        forms.TICKS: forms.to_ticks([*present, *promised]),
        forms.WERE_PRESENT: forms.to_ticks(present),
    }


@routes.form(
    callbacks.TickAttendance, forms.TICKS_FORM, refresh=show_attendance, initial=default_ticks
)
def submit_ticks(request: Request, meeting: Meeting, answers: Answers) -> Screen:
    return _save_ticks(request, meeting, answers, have_left=False)


def _list_ticks(request: Request, meeting: Meeting) -> list[object]:
    draft = request.store.drafts.find(request.actor.id, forms.TICKS_FORM.name, meeting.id)
    return [draft and draft.answers.get(forms.TICKS)]


@routes.button(SaveTicksAsLeft, refresh=show_attendance, rests_on=_list_ticks)
def save_ticks_as_left(request: Request, meeting: Meeting) -> Screen:
    draft = request.store.drafts.find(request.actor.id, forms.TICKS_FORM.name, meeting.id)
    if draft is None:
        raise Refusal("button-expired")
    shown = _save_ticks(request, meeting, draft.answers, have_left=True)
    request.store.drafts.delete(request.actor.id, draft)
    return shown


def _save_ticks(request: Request, meeting: Meeting, answers: Answers, *, have_left: bool) -> Screen:
    """Save only what the user changed: people go on checking in while the form is open.

    Args:
        have_left: Whether she has said that those whom she unticked in the hall left early.
    """
    rules.check_takes_attendance(meeting, request.now)
    draft = request.store.drafts.find(request.actor.id, forms.TICKS_FORM.name, meeting.id)
    initial_ticks = draft.initial_answers[forms.WERE_PRESENT] if draft else ""
    were_present = set(picked_ids(initial_ticks))
    ticked = set(picked_ids(answers.get(forms.TICKS, "")))
    added = ticked - were_present
    removed = were_present - ticked

    seats = list_seats(request, meeting)
    invited = request.store.meetings.list_guests(meeting.id)
    absent = [seat for seat in seats if seat.is_present and invitee_key(seat) in removed]
    in_hall = [seat for seat in absent if seat.is_in_hall]
    offered = [*seats, *list_later_seats(request, meeting)]
    arrived = [seat for seat in offered if invitee_key(seat) in added]
    arrived_guest_ids = [guest.person_id for guest in invited if invitee_key(guest) in added]
    absent_guest_ids = [guest.person_id for guest in invited if invitee_key(guest) in removed]
    gate = changing_facts(request, meeting)
    if have_left:
        attendance.set_left(request, meeting, *in_hall)
        absent = [seat for seat in absent if seat.has_left]
    elif in_hall:
        gate = _taking_marks_off(request, meeting, in_hall, SaveTicksAsLeft(meeting.id))
    with gate:
        attendance.remove_attendance(request, meeting, absent)
        marked = services.enter_arrivals(request, meeting, arrived)
        services.set_guests_present(request, meeting, arrived_guest_ids, is_present=True)
        services.set_guests_present(request, meeting, absent_guest_ids, is_present=False)
    correct_roll(request, meeting)
    question = _ask_who_came(request, meeting, marked)
    return question or _show_after_entry(request, meeting, seats, marked)


def _show_after_entry(
    request: Request, meeting: Meeting, seats_before: Sequence[Seat], marked: Sequence[Seat]
) -> Screen:
    """Go on to the agenda if it is time, and say how many are checked in, and who is late."""
    if rules.is_correction(meeting, seats_before):
        shown = _advise(request, meeting, marked, show_attendance(request, meeting))
        return shown.prepend(Text("attendance-saved"))
    present = rules.filter_present(list_seats(request, meeting))
    if request.now < meeting.held_at:  # a note under an item would begin the meeting
        next_screen = show_attendance(request, meeting)
    else:
        next_screen = _show_page(request, views.show_current_item(request, meeting))
    next_screen = _advise(request, meeting, marked, next_screen)
    return next_screen.prepend(Text.of("attendance-entered", count=len(present)))


# One row of the list


@routes.page(ShowSeat, path="/meetings/{}/attendance/{}")
def show_seat(request: Request, meeting: Meeting, invitee: int) -> Screen:
    """Show one organisation's row or, if `invitee` is 0, ask which organisation is meant."""
    if not views.may_edit_rows(request, meeting):
        return show_attendance(request, meeting)
    if invitee:
        return views.seat_screen(request, meeting, get_seat(request, meeting, invitee))
    invited = _list_enterable_guests(request, meeting)
    return views.seat_picker_screen(
        request, meeting, list_seats(request, meeting), invited, is_filtered=False
    )


def _list_enterable_guests(request: Request, meeting: Meeting) -> list[Guest]:
    if not guests.may_enter_rsvps(request, meeting):
        return []
    return request.store.meetings.list_guests(meeting.id)


def find_in_hall(
    request: Request, target: callbacks.ShowAttendance, message: FreeMessage
) -> Screen | None:
    """Narrow "Who has come?" to a typed name. A single organisation opens, with all its choices."""
    meeting = request.store.meetings.get(target.meeting_id)
    words = strip_html(message.content.html)
    seats = search_seats(request, meeting, words)
    invited = guests.search_guests(request.store.meetings.list_guests(meeting.id), words)
    if not words.strip() or not views.may_check_others_in(request, meeting):
        return None
    if not (seats or invited):
        return _with_advice(check_in_screen(request, meeting), Text("attendance-no-match"))
    if len(seats) == 1 and not invited:
        return views.seat_screen(request, meeting, seats[0])
    return matches_screen(request, meeting, seats, invited).marked(Marker.MEETING)


def find_seat(request: Request, target: ShowSeat, message: FreeMessage) -> Screen | None:
    """Find the organisations and guests that a typed text names; None if there are none."""
    meeting = request.store.meetings.get(target.meeting_id)
    words = strip_html(message.content.html)
    matches = search_seats(request, meeting, words)
    invited = guests.search_guests(_list_enterable_guests(request, meeting), words)
    if not words.strip() or not (matches or invited):
        return None
    if len(matches) == 1 and not invited:
        return show_seat(request, meeting, matches[0].organisation_id)
    return views.seat_picker_screen(
        request, meeting, matches[:MAX_MATCHES], invited[:MAX_MATCHES], is_filtered=True
    )


@contextmanager
def _taking_marks_off(
    request: Request, meeting: Meeting, seats: Sequence[Seat], leave: Callback
) -> Iterator[None]:
    """Let the block remove check-ins, but once business has begun ask whether they only left.

    Args:
        leave: What marks them as having left instead.
    """
    question = Question(
        heading=Text.of("attendance-leaving-question", name=_join_names(seats)),
        yes=Text("attendance-never-here"),
        preface=Text("attendance-leaving-answers"),
        instead=[Button(Text("attendance-left-early"), leave)],
        is_always_asked=attendance.has_business(request, meeting),
    )
    with changing_facts(request, meeting, question):
        try:
            yield
        except Refusal as refusal:
            refuse(request, refusal_text(refusal), question.instead)


def _join_names(seats: Sequence[Seat]) -> str:
    return "; ".join(seat.name for seat in seats)


@routes.button(AddToCounts, refresh=show_seat)
def add_to_counts(request: Request, meeting: Meeting, invitee: int) -> Screen:
    seat = get_seat(request, meeting, invitee)
    return _count_from_start(
        request, meeting, attendance.filter_latecomers(request, meeting, [seat])
    )


def _list_late_group(request: Request, meeting: Meeting, check_in_group: int) -> list[Seat]:
    seats = request.store.seats.list_for(meeting.id)
    group = [seat for seat in seats if seat.check_in_group == check_in_group]
    return attendance.filter_latecomers(request, meeting, group)


def _list_late_ids(request: Request, meeting: Meeting, check_in_group: int) -> list[object]:
    return [[seat.organisation_id for seat in _list_late_group(request, meeting, check_in_group)]]


@routes.button(AddGroupToCounts, refresh=show_attendance, rests_on=_list_late_ids)
def add_group_to_counts(request: Request, meeting: Meeting, check_in_group: int) -> Screen:
    return _count_from_start(request, meeting, _list_late_group(request, meeting, check_in_group))


def _count_from_start(request: Request, meeting: Meeting, late: Sequence[Seat]) -> Screen:
    """Count latecomers for the earlier decisions, and lead to the ballots that lack their hands."""
    rules.check_takes_attendance(meeting, request.now)
    if not late:
        raise Refusal("button-expired")
    missed = attendance.list_missed(request, meeting, late)
    heading = Text.of("attendance-all-along-question", name=_join_names(late))
    question = Question(heading, Text("attendance-all-along"), Text("attendance-all-along-note"))
    with changing_facts(request, meeting, question):
        attendance.add_to_counts(request, meeting, *late)
    receipt = Text.of("attendance-all-along-done", name=_join_names(late))
    by_hands = [ballot for ballot, _ids in missed if not ballot.is_secret]
    if not by_hands:
        return _with_advice(show_attendance(request, meeting), receipt)
    return screen(
        lines(receipt, Text("attendance-all-along-hands")),
        Table(
            by_hands, lambda ballot: Row(show_wording(ballot), link=callbacks.ShowHands(ballot.id))
        ),
        buttons=[Button(Text("form-back"), callbacks.ShowAttendance(meeting.id)).as_back()],
    )


def _list_presence(
    request: Request, meeting: Meeting, invitee: int, presence: Presence
) -> list[object]:
    """Return the check-in that a press would change. "Present" leaves one in the hall as it is."""
    seat = find_seat_once(request, meeting, invitee)
    if seat is None or not seat.is_present or (presence is Presence.PRESENT and seat.is_in_hall):
        return []
    return [str(rules.presence_of(seat))]


@routes.button(SetPresence, refresh=show_attendance, rests_on=_list_presence)
def set_presence(request: Request, meeting: Meeting, invitee: int, presence: Presence) -> Screen:
    rules.check_takes_attendance(meeting, request.now)
    seat = get_seat(request, meeting, invitee)
    if presence is Presence.ABSENT and seat.is_in_hall:
        leave = SetPresence(meeting.id, invitee, Presence.LEFT)
        with _taking_marks_off(request, meeting, [seat], leave):
            attendance.remove_attendance(request, meeting, [seat])
    else:
        with changing_facts(request, meeting):
            services.enter_presence(request, meeting, seat, presence)
    return _show_after_mark(request, meeting, seat)


def _show_after_mark(request: Request, meeting: Meeting, seat: Seat) -> Screen:
    """Show the list, and say what is now on record for this seat."""
    [saved] = request.store.seats.list_for(meeting.id, [seat.organisation_id]) or [seat]
    status = MARK_RECEIPTS[rules.presence_of(saved)]
    receipt = Text.of("attendance-row", name=seat.name, status=status)
    toast = mark_toast(request, meeting, seat, status)
    has_arrived = saved.is_present and not seat.is_present
    if has_arrived and (question := _ask_who_came(request, meeting, [saved])):
        return question.with_toast(toast)
    shown = _advise(request, meeting, [saved], show_attendance(request, meeting))
    return shown.prepend(NotInChat(receipt)).with_toast(toast)


def _advise(request: Request, meeting: Meeting, marked: Sequence[Seat], shown: Screen) -> Screen:
    """Name the latecomers among those who were checked in with these, and offer to correct that."""
    saved = request.store.seats.list_for(meeting.id, [seat.organisation_id for seat in marked])
    late = attendance.filter_latecomers(request, meeting, saved)
    if not late:
        return shown
    group = late[0].check_in_group
    all_along = Button(
        Text("attendance-all-along"), AddToCounts(meeting.id, late[0].organisation_id)
    )
    if group and len(together := _list_late_group(request, meeting, group)) > 1:
        late = together
        all_along = Button(Text("attendance-all-along-many"), AddGroupToCounts(meeting.id, group))
    advice = Text.of("attendance-is-late", name=_join_names(late), count=len(late))
    return _with_advice(shown, advice).prepend_buttons(all_along.in_row(1))


@routes.button(SetGuestPresence, refresh=show_attendance)
def set_guest_presence(
    request: Request, meeting: Meeting, guest: int, presence: Presence
) -> Screen:
    rules.check_takes_attendance(meeting, request.now)
    invited = guests.get_guest(request, meeting, guest)
    with changing_facts(request, meeting):
        services.set_guests_present(
            request, meeting, [guest], is_present=presence is not Presence.ABSENT
        )
    toast = mark_toast(request, meeting, invited, MARK_RECEIPTS[presence])
    return show_attendance(request, meeting).with_toast(toast)


@routes.form(AddGuest, forms.GUEST_FORM, permission=Permission.MANAGE, refresh=show_attendance)
def submit_guest(request: Request, meeting: Meeting, answers: Answers) -> Screen:
    rules.check_takes_attendance(meeting, request.now)
    with changing_facts(request, meeting):
        services.add_present_guest(request, meeting, answers[forms.GUEST])
    return show_attendance(request, meeting)


def list_people(request: Request, meeting: Meeting, invitee: int) -> Answers:
    """Return the initial answers of the attendee's form: the people whom it suggests."""
    rules.check_takes_attendance(meeting, request.now)
    seat = get_seat(request, meeting, invitee)
    named = forms.list_named(request.store.listings.list_for(seat.organisation_id))
    return {forms.ORGANISATION: seat.name, forms.LISTED: "\n".join(named)}


@routes.form(NameAttendee, forms.ATTENDEE_FORM, refresh=show_seat, initial=list_people)
def submit_attendee(request: Request, meeting: Meeting, invitee: int, answers: Answers) -> Screen:
    rules.check_takes_attendance(meeting, request.now)
    seat = get_seat(request, meeting, invitee)
    answer = answers[forms.ATTENDEE]
    attendee = forms.to_attendee(answer, request.store.listings.list_for(invitee))
    with changing_facts(request, meeting):
        services.enter_attendee(request, meeting, seat, attendee)
    receipt = Text.of("attendance-row", name=seat.name, status=answer or Text("attendance-no-name"))
    subject = pack_callback(NameAttendee(meeting.id, invitee))
    draft = request.store.drafts.find(request.actor.id, forms.ATTENDEE_FORM.name, subject)
    asked_next = draft.answers.get(forms.ASKED_NEXT, "") if draft else ""
    next_seats = list_seats(request, meeting, picked_ids(asked_next))
    question = _ask_who_came(request, meeting, rules.filter_present(next_seats))
    shown = question or _advise(request, meeting, [seat], show_attendance(request, meeting))
    return shown.prepend(receipt)


# The projector


@routes.page(ShowProjectorLink, path="/meetings/{}/projector")
def show_projector_link(request: Request, meeting: Meeting) -> Screen:
    if not request.app.public_url or meeting.stage(request.now) is MeetingStage.AFTER:
        raise Refusal("projector-ended")
    url = f"{request.app.public_url}{projector.PATH}{projector.make_token(request, meeting)}"
    return screen(
        Heading(Text("projector"), summary=Text("projector-summary")),
        Callout("neutral", Text("projector-link"), text=Linkified(url)),
        Text("projector-link-terms"),
        buttons=[
            Button(Text("projector-open"), url=url).as_primary(),
            Button(Text("form-back"), callbacks.ShowMeeting(meeting.id)).as_back(),
        ],
        source=ShowProjectorLink(meeting.id),
    )


FEATURE = routes.feature(
    hooks=Feature(
        deep_links=(open_check_in,),
        text_handlers={ShowSeat: find_seat, callbacks.ShowAttendance: find_in_hall},
        exports={"replies": export_rsvps},
    )
)
