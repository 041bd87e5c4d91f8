"""The RSVPs of a meeting's guests, who answer for themselves and count towards no quorum."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.features.assembly.models import Guest, Meeting, MeetingStage, Rsvp
from bot.features.assembly.policies import runs_meeting
from bot.features.meetings.attendance import rules
from bot.features.meetings.attendance.callbacks import RecordGuestRsvp
from bot.features.meetings.attendance.labels import GUEST_STATUS_LABELS, RSVP_LABELS, ask_for_rsvp
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Avatar,
    Button,
    Choice,
    Options,
    Row,
    Status,
    Table,
    Text,
    Value,
    by_channel,
)
from bot.lib.parsing.text_folding import contains_words
from bot.lib.refusal import Refusal


def find_guest(context: Context, meeting: Meeting, person_id: int) -> Guest | None:
    for guest in context.store.meetings.list_guests(meeting.id):
        if guest.person_id == person_id:
            return guest
    return None


def get_guest(context: Context, meeting: Meeting, person_id: int) -> Guest:
    guest = find_guest(context, meeting, person_id)
    if guest is None:
        raise Refusal("rsvp-not-a-guest")
    return guest


def search_guests(guests: Sequence[Guest], words: str) -> list[Guest]:
    return [guest for guest in guests if contains_words(guest.name, words)]


def save_rsvp(request: Request, meeting: Meeting, guest: Guest, answer: Rsvp) -> None:
    """Save a guest's own answer, or one that staff enter.

    Raises:
        Refusal: If the meeting does not take this answer.
    """
    rules.check_rsvp(meeting, answer, request.now)
    if answer not in rules.list_guest_answers(meeting):
        raise Refusal("attendance-mode-impossible")
    is_entered = guest.person_id != request.actor.id
    if is_entered and guest.rsvp is answer:
        return
    request.store.attendance.save_guest_rsvp(
        meeting.id, guest.person_id, answer, request.now, is_entered=is_entered
    )
    request.store.cards.mark_stale_for_people(Subject.of(meeting), [guest.person_id], request.now)
    request.redraw_answers(meeting, ())
    if guest.rsvp is not answer:
        request.audit("guest rsvp saved", meeting=meeting.id, answer=answer)


def list_entered_rsvp(context: Context, meeting_id: int, guest: int) -> list[object]:
    """Return the answer that staff would replace; nothing for a guest's own button."""
    if not guest:
        return []
    load = partial(context.store.meetings.list_guests, meeting_id)
    invited = context.load_once(("guests", meeting_id), load)
    return [str(each.rsvp) for each in invited if each.person_id == guest and each.rsvp]


def guest_options(meeting: Meeting, chosen: Rsvp | None = None) -> Options:
    """Return the answers for any guest: whoever presses one answers for themselves."""
    buttons = []
    for answer in rules.list_guest_answers(meeting):
        callback = RecordGuestRsvp(meeting.id, answer)
        buttons.append(Button(RSVP_LABELS[answer], callback, is_chosen=answer is chosen))
    return ask_for_rsvp(buttons, chosen)


def own_answer(request: Request, meeting: Meeting) -> Options | None:
    """Ask the user to RSVP if they are a guest, and show the answer that they have given."""
    if not rules.takes_rsvps(meeting, request.now):
        return None
    guest = find_guest(request, meeting, request.actor.id)
    if guest is None or guest.is_present:
        return None
    options = guest_options(meeting, guest.rsvp)
    if guest.rsvp is None:
        return options
    receipt = Text.of("rsvp-own", name=guest.name, answer=RSVP_LABELS[guest.rsvp])
    return replace(options, receipt=by_channel(chat=options.receipt, elsewhere=receipt))


def may_enter_rsvps(request: Request, meeting: Meeting) -> bool:
    """Return whether the user can enter guests' answers. From check-in on, guests are ticked."""
    return request.actor.is_organiser and meeting.stage(request.now) is MeetingStage.BEFORE


def _entry_buttons(meeting: Meeting, guest: Guest) -> list[Button]:
    buttons = []
    for answer in rules.list_guest_answers(meeting):
        record = RecordGuestRsvp(meeting.id, answer, guest.person_id)
        buttons.append(Button(GUEST_STATUS_LABELS[answer], record, is_chosen=answer is guest.rsvp))
    return buttons


def entry_options(
    context: Context, meeting: Meeting, person_id: int, written_at: datetime
) -> Options | None:
    """Return the buttons with which staff enter the answer that a guest has written to them.

    There are none if the guest has answered by themselves since.
    """
    guest = find_guest(context, meeting, person_id)
    if (
        guest is None
        or meeting.cancel_reason
        or meeting.stage(context.now) is not MeetingStage.BEFORE
    ):
        return None
    if guest.rsvp_at and guest.rsvp_at > written_at and not guest.is_rsvp_entered:
        return None
    return Options(Text.of("inbox-file-as-one", name=guest.name), _entry_buttons(meeting, guest))


def _status(guest: Guest, stage: MeetingStage) -> Status | None:
    if guest.is_present:
        return Status(Text("attendance-is-present"), "good")
    if stage is MeetingStage.AFTER:
        return None
    if guest.rsvp in rules.PROMISES:
        return Status(GUEST_STATUS_LABELS[guest.rsvp], "active")
    return Status(GUEST_STATUS_LABELS[guest.rsvp])


def guest_table(request: Request, meeting: Meeting) -> Table[Guest]:
    """List the guests: all for those who run the meeting, and otherwise who will come or came."""
    stage = meeting.stage(request.now)
    is_runner = runs_meeting(request, meeting)
    guests = request.store.meetings.list_guests(meeting.id)
    if not is_runner:
        guests = [guest for guest in guests if rules.is_coming_or_came(guest, stage)]

    def to_row(guest: Guest) -> Row:
        state: Value = _status(guest, stage)
        if may_enter_rsvps(request, meeting):
            state = Choice(state, _entry_buttons(meeting, guest))
        notes = []
        if is_runner and guest.is_rsvp_entered and stage is MeetingStage.BEFORE:
            notes.append(Text("rsvp-is-entered"))
        return Row(guest.name, notes, lead=Avatar(guest.name), status=state)

    return Table(guests, to_row, caption=Text("label-meeting_guests"))


def entry_table(meeting: Meeting, guests: Sequence[Guest]) -> Table[Guest]:
    """List guests with the buttons that enter their answers, which a chat shows too."""

    def to_row(guest: Guest) -> Row:
        return Row(guest.name, buttons=_entry_buttons(meeting, guest), lead=Avatar(guest.name))

    return Table(guests, to_row, caption=Text("label-meeting_guests"))
