"""What a meeting's card, notice and record type show of RSVPs and attendance."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly import callbacks
from bot.features.assembly.attendance import rules, views
from bot.features.assembly.attendance.labels import RSVP_LABELS
from bot.features.assembly.attendance.seats import count_quorum
from bot.features.assembly.attendance.sign_in_sheet import build_sign_in_sheet
from bot.features.assembly.models import Meeting, Seat, Stage
from bot.features.assembly.operations.roll import list_seats
from bot.features.assembly.policies import runs_meeting
from bot.framework.records.models import Response
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Progress, Screen, Text, screen

DOWNLOADS = {views.SIGN_IN_SHEET: build_sign_in_sheet}


def card_part(request: Request, meeting: Meeting) -> Screen:
    """Return the blocks and buttons for this user at this stage; none if it is cancelled."""
    if meeting.cancel_reason:
        return screen()
    listings = request.store.listings.list_for_person(request.actor.id)
    own_seats = list_seats(request, meeting, [listing.organisation_id for listing in listings])

    buttons = _answer_buttons(request, meeting, own_seats)
    if request.actor.link_subject is None:  # an emailed link does not reach the list
        buttons.append(_list_button(request, meeting))
    return screen(
        _describe_own_seats(own_seats, meeting.stage(request.now)),
        quorum_line(request, meeting),
        buttons=[*buttons, projector_button(request, meeting)],
    )


def _answer_buttons(request: Request, meeting: Meeting, own_seats: Sequence[Seat]) -> list[Button]:
    """Return the buttons to check in or else to RSVP; none if the user has nothing to answer."""
    is_emailed_link = request.actor.link_subject is not None
    if meeting.stage(request.now) is Stage.RUNNING and not is_emailed_link:
        acting_ids = request.list_acting_ids()
        if any(seat.organisation_id in acting_ids and not seat.is_in_hall for seat in own_seats):
            return views.check_in_buttons(meeting)
    if rules.takes_rsvps(meeting, request.now) and any(not seat.is_present for seat in own_seats):
        chosen = own_seats[0].rsvp if len(own_seats) == 1 else None
        return views.rsvp_buttons(meeting, chosen)
    return []


def _list_button(request: Request, meeting: Meeting) -> Button:
    """Return the button of the list. It is primary while entering who came is the next step."""
    stage = meeting.stage(request.now)
    is_runner = runs_meeting(request, meeting)
    label = views.list_title(stage, is_runner=is_runner)
    button = Button(label, callbacks.ShowAttendance(meeting.id))
    is_next_step = (
        is_runner
        and stage is not Stage.BEFORE
        and rules.awaits_entry(meeting, list_seats(request, meeting))
        and not any(item.is_reached for item in request.store.agenda.list_for(meeting.id))
    )
    return button.as_primary() if is_next_step else button.as_section()


def _describe_own_seats(own_seats: Sequence[Seat], stage: Stage) -> Text | None:
    """Return a line for each of the user's organisations that has come or has answered."""
    lines = []
    for seat in own_seats:
        if seat.is_present:
            lines.append(Text.of("attendance-own", name=seat.name, status=views.status(seat)))
        elif seat.rsvp and stage is not Stage.AFTER:
            lines.append(Text.of("rsvp-own", name=seat.name, answer=RSVP_LABELS[seat.rsvp]))
    if not lines:
        return None
    return Text.of("lines", lines=tuple(lines))


def quorum_line(context: Context, meeting: Meeting) -> Progress:
    return views.quorum_progress(count_quorum(context, meeting))


def who_came_button(meeting: Meeting) -> Button:
    return Button(Text("attendance-who-came-question"), callbacks.ShowAttendance(meeting.id))


def projector_button(request: Request, meeting: Meeting) -> Button | None:
    """Return the button that gives the projector's link to those who run the meeting.

    There is none without a website, or after the meeting.
    """
    is_usable = request.app.public_url and meeting.stage(request.now) is not Stage.AFTER
    if not (is_usable and runs_meeting(request, meeting)):
        return None
    return Button(Text("projector"), callbacks.ShowProjectorLink(meeting.id))


def entry_button(meeting: Meeting, response: Response) -> Button | None:
    """Return the call list's button that enters or changes an RSVP."""
    if meeting.closed_at:
        return None
    label = Text("rsvp-change") if response.answered_at else Text("rsvp-enter")
    return Button(label, callbacks.ShowSeat(meeting.id, response.organisation_id))
