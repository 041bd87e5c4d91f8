"""What a meeting's card, notice and record type show of RSVPs and attendance."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.attendance import rules, views
from bot.features.assembly.attendance.seats import count_quorum
from bot.features.assembly.attendance.sign_in_sheet import build_sign_in_sheet
from bot.features.assembly.models import Meeting, Stage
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
    own_ids = [
        each.organisation_id for each in request.store.listings.list_for_person(request.actor.id)
    ]
    own, stage = list_seats(request, meeting, own_ids), meeting.stage(request.now)
    is_link, is_runner = request.actor.link_subject is not None, runs_meeting(request, meeting)
    acting_ids = request.list_acting_ids() if stage is Stage.RUNNING and not is_link else ()
    buttons: list[Button | None] = []
    if any(seat.organisation_id in acting_ids and not seat.is_in_hall for seat in own):
        buttons += views.check_in_buttons(meeting)
    elif rules.takes_rsvps(meeting, request.now) and not all(seat.is_present for seat in own):
        buttons += views.rsvp_buttons(meeting, own[0].rsvp if len(own) == 1 else None)

    label = Text(views.list_label(stage, is_runner=is_runner))
    show_list = Button(label, callbacks.ShowAttendance(meeting.id))
    is_next_step = (
        is_runner
        and stage is not Stage.BEFORE
        and rules.awaits_entry(meeting, list_seats(request, meeting))
        and not any(item.is_reached for item in request.store.agenda.list_for(meeting.id))
    )
    if not is_link:
        buttons.append(show_list.as_primary() if is_next_step else show_list.as_section())
    own_lines = tuple(
        Text.of("attendance-own", name=seat.name, status=views.status(seat))
        if seat.is_present
        else Text.of("rsvp-own", name=seat.name, answer=Text(f"rsvp-{seat.rsvp}"))
        for seat in own
        if seat.is_present or (seat.rsvp and stage is not Stage.AFTER)
    )
    return screen(
        Text.of("lines", lines=own_lines) if own_lines else None,
        views.quorum_progress(count_quorum(request, meeting)),
        buttons=[*buttons, projector_button(request, meeting)],
    )


def quorum_line(context: Context, meeting: Meeting) -> Progress:
    return views.quorum_progress(count_quorum(context, meeting))


def who_came_button(meeting: Meeting) -> Button:
    return Button(Text("attendance-who-came-question"), callbacks.ShowAttendance(meeting.id))


def projector_button(request: Request, meeting: Meeting) -> Button | None:
    """Return None without a website, after the meeting, or if the user does not run it."""
    is_usable = request.app.public_url and meeting.stage(request.now) is not Stage.AFTER
    if not (is_usable and runs_meeting(request, meeting)):
        return None
    return Button(Text("projector"), callbacks.ShowProjectorLink(meeting.id))


def entry_button(meeting: Meeting, response: Response) -> Button | None:
    """Return the call list's button that enters or changes an RSVP."""
    if meeting.closed_at:
        return None
    label = Text("rsvp-change" if response.answered_at else "rsvp-enter")
    return Button(label, callbacks.ShowSeat(meeting.id, response.organisation_id))
