"""What a meeting's card, notice and record type show of RSVPs and attendance."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting, MeetingStage, Rsvp, Seat, select_ids_by_rsvp
from bot.features.assembly.operations.roll import list_seats, list_voting_seats
from bot.features.assembly.policies import runs_meeting
from bot.features.meetings.attendance import guests, rules, views
from bot.features.meetings.attendance.callbacks import (
    RecordGuestRsvp,
    RecordRsvp,
    ShowProjectorLink,
    ShowRsvpFor,
    ShowSeat,
)
from bot.features.meetings.attendance.labels import RSVP_LABELS, RSVP_RECEIPTS, RSVP_STATUS_LABELS
from bot.features.meetings.attendance.quorum import quorum_bar, quorum_figures
from bot.features.meetings.attendance.seats import (
    count_quorum,
    find_coming_colleague,
    list_own_seats,
)
from bot.features.meetings.attendance.sign_in_sheet import build_sign_in_sheet
from bot.framework.dates import by_time, local_day, until_day
from bot.framework.records import responses
from bot.framework.records.answered import find_colleagues_receipt
from bot.framework.records.declaration import GivenAnswer
from bot.framework.records.models import Audience, Response, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Button,
    ChatOnly,
    Figure,
    Group,
    NotInChat,
    Options,
    Screen,
    Section,
    Text,
    by_channel,
    joined,
    lines,
)

DOWNLOADS = {views.SIGN_IN_SHEET: build_sign_in_sheet}
EXCERPT_ROWS = 5
"""How many of those who come a member sees on the meeting's page."""


def ask_to_check_in(request: Request, meeting: Meeting) -> Options | None:
    """Return "I am here" for a representative or a guest who has yet to check in."""
    if meeting.stage(request.now) is not MeetingStage.RUNNING or request.actor.link_subject:
        return None
    seats = list_seats(request, meeting, request.list_acting_ids())
    if awaited := [seat for seat in seats if not seat.is_in_hall]:
        return views.check_in_options(meeting, awaited)
    guest = guests.find_guest(request, meeting, request.actor.id)
    if seats or guest is None or guest.is_present:
        return None
    return views.guest_check_in_options(meeting)


def own_answer(request: Request, meeting: Meeting) -> Options | Text | None:
    """Ask the user to check in or else to RSVP. If neither is needed, say what is on record."""
    own_seats = list_own_seats(request, meeting, request.actor.id)
    receipt = _describe_own_seats(own_seats, meeting.stage(request.now))
    if check_in := ask_to_check_in(request, meeting):
        # In a chat, the receipt would hide the prompt.
        return replace(check_in, receipt=receipt and by_channel(elsewhere=receipt))
    if not own_seats:
        return guests.own_answer(request, meeting)
    if rules.takes_rsvps(meeting, request.now) and any(not seat.is_present for seat in own_seats):
        chosen = own_seats[0].rsvp if len(own_seats) == 1 else None
        options = views.rsvp_options(meeting, chosen)
        if chosen:
            [seat] = own_seats
            named = find_colleagues_receipt(
                request, meeting, seat.organisation_id, RSVP_LABELS[chosen]
            )
            own_receipt = by_channel(chat=named or options.receipt, elsewhere=receipt)
            receipt = _name_colleague(request, seat) or own_receipt
        return replace(options, note=_rsvp_note(request, meeting, own_seats), receipt=receipt)
    return receipt


def _name_colleague(request: Request, seat: Seat) -> Text | None:
    colleague = find_coming_colleague(request, seat)
    if colleague is None:
        return None
    name = colleague.name or Text("rsvp-your-colleague")
    return Text.of("rsvp-by-colleague", name=name, answer=str(seat.rsvp))


def for_one_of_several(
    request: Request, meeting: Meeting, card: Screen, organisation_id: int
) -> Screen:
    """Turn a chat's card to one of the user's organisations, if they have others too."""
    if not request.is_in_chat or meeting.stage(request.now) is not MeetingStage.BEFORE:
        return card
    seats = list_own_seats(request, meeting, request.actor.id)
    own_ids = [seat.organisation_id for seat in seats]
    if organisation_id not in own_ids or len(seats) == 1:
        return card
    position = own_ids.index(organisation_id)
    current = seats[position]
    others = [*seats[position + 1 :], *seats[:position]]  # so that switching reaches each in turn
    answers = []
    for seat in (current, *others):
        answer = _name_colleague(request, seat) or RSVP_STATUS_LABELS[seat.rsvp]
        answers.append(joined(seat.name, answer))
    show_next = ShowRsvpFor(meeting.id, others[0].organisation_id)
    card = card.append_buttons(Button(Text("poll-other-organisation"), show_next, row=3))
    buttons = views.rsvp_options(meeting, current.rsvp, organisation_id).buttons
    if current.rsvp:
        return card.amend_options(buttons=buttons, receipt=lines(*answers))
    prompt = joined(current.name, Text("rsvp-question"))
    return card.amend_options(buttons=buttons, prompt=prompt, receipt=None)


def _rsvp_note(request: Request, meeting: Meeting, own_seats: Sequence[Seat]) -> Text | None:
    if all(seat.rsvp for seat in own_seats):
        return Text("rsvp-may-change")
    for response in responses.list_owed_by(request, request.actor.id):
        if response.subject == Subject.of(meeting) and response.due_at > request.now:
            due_day = local_day(request, response.due_at)
            return by_channel(
                chat=Text.of("rsvp-by", by=by_time(response.due_at)),
                elsewhere=Text.of("rsvp-due", until=until_day(request, due_day)),
            )
    return None


def _describe_own_seats(own_seats: Sequence[Seat], stage: MeetingStage) -> Text | None:
    """Return a line for each of the user's organisations that has come or has answered."""
    sentences = []
    for seat in own_seats:
        if seat.is_present:
            presence = rules.presence_of(seat).value
            sentences.append(Text.of("attendance-own", name=seat.name, presence=presence))
        elif seat.rsvp and stage is not MeetingStage.AFTER:
            sentences.append(Text.of("rsvp-own", name=seat.name, answer=RSVP_LABELS[seat.rsvp]))
    if not sentences:
        return None
    return lines(*sentences)


def turnout(request: Request, meeting: Meeting) -> Group:
    """Return the quorum's meter. Those who run a coming meeting also get the other answers."""
    quorum = count_quorum(request, meeting)
    voters = []
    if quorum.stage is MeetingStage.BEFORE and runs_meeting(request, meeting):
        voters = list_voting_seats(request, meeting)
    answers = [seat.rsvp for seat in voters]
    figures = []
    if refused_count := answers.count(Rsvp.NOT_COMING):
        figures.append(Figure(Text("rsvp-is-not_coming"), refused_count))
    if silent_count := answers.count(None):
        figures.append(Figure(Text("rsvp-silent"), silent_count))
    bar = quorum_bar(quorum, views.count_rsvps([seat for seat in voters if seat.rsvp]))
    return Group(NotInChat(quorum_figures(quorum, *figures)), ChatOnly(bar))


def list_answers(context: Context, meeting: Meeting) -> list[tuple[Audience, GivenAnswer]]:
    """Return each RSVP that was given, with the organisations or the guest who gave it."""
    seats = context.store.seats.list_for(meeting.id)
    note = Text("rsvp-if-changed")
    answers = []
    for answer, receipt in RSVP_RECEIPTS.items():
        if ids := select_ids_by_rsvp(seats, answer):
            given = GivenAnswer(
                receipt, RecordRsvp(meeting.id, answer), note, words=RSVP_LABELS[answer]
            )
            answers.append((Audience(ids), given))
    for guest in context.store.meetings.list_guests(meeting.id):
        if guest.rsvp:
            press = RecordGuestRsvp(meeting.id, guest.rsvp)
            given = GivenAnswer(RSVP_RECEIPTS[guest.rsvp], press, note)
            answers.append((Audience(person_ids=[guest.person_id]), given))
    return answers


def list_section(request: Request, meeting: Meeting) -> Section:
    """Return the list of who comes: whole for those who enter it, and otherwise an excerpt."""
    is_runner = runs_meeting(request, meeting)
    label = views.list_title(meeting.stage(request.now), is_runner=is_runner)
    show_list = callbacks.ShowAttendance(meeting.id)
    if is_runner:
        return Section(label, show_list)
    return Section(label, show_list, max_rows=EXCERPT_ROWS)


def is_entry_next_step(request: Request, meeting: Meeting) -> bool:
    """Return whether the user has to enter who came, before anything else."""
    return (
        runs_meeting(request, meeting)
        and meeting.stage(request.now) is not MeetingStage.BEFORE
        and rules.awaits_entry(meeting, list_seats(request, meeting))
        and not any(item.is_reached for item in request.store.agenda.list_for(meeting.id))
    )


def who_came_button(meeting: Meeting) -> Button:
    return Button(Text("attendance-who-came-question"), callbacks.ShowAttendance(meeting.id))


def projector_button(request: Request, meeting: Meeting) -> Button | None:
    """Return the button that gives the projector's link to those who run the meeting.

    There is none without a website, or after the meeting.
    """
    is_usable = request.app.public_url and meeting.stage(request.now) is not MeetingStage.AFTER
    if not (is_usable and runs_meeting(request, meeting)):
        return None
    return Button(Text("projector"), ShowProjectorLink(meeting.id))


def entry_button(meeting: Meeting, response: Response) -> Button | None:
    """Return the call list's button that enters or changes an RSVP."""
    if meeting.closed_at:
        return None
    label = Text("rsvp-change") if response.answered_at else Text("rsvp-enter")
    return Button(label, ShowSeat(meeting.id, response.organisation_id))
