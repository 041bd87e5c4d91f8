"""What a meeting's card, notice and record type show of RSVPs and attendance."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.attendance import guests, rules, views
from bot.features.assembly.attendance.labels import RSVP_LABELS
from bot.features.assembly.attendance.quorum import quorum_figures
from bot.features.assembly.attendance.seats import count_quorum
from bot.features.assembly.attendance.sign_in_sheet import build_sign_in_sheet
from bot.features.assembly.models import Meeting, Rsvp, Seat, Stage
from bot.features.assembly.operations.roll import list_seats
from bot.features.assembly.policies import runs_meeting
from bot.framework.dates import local_day, until_day
from bot.framework.records import responses
from bot.framework.records.models import Response, Subject
from bot.framework.request import Request
from bot.framework.screen import Button, Figure, Figures, Options, Section, Text, lines

DOWNLOADS = {views.SIGN_IN_SHEET: build_sign_in_sheet}
EXCERPT_ROWS = 5
"""How many of those who come a member sees on the meeting's page."""


def own_answer(request: Request, meeting: Meeting) -> Options | Text | None:
    """Ask the user to check in or else to RSVP. If neither is needed, say what is on record."""
    listings = request.store.listings.list_for_person(request.actor.id)
    own_seats = list_seats(request, meeting, [listing.organisation_id for listing in listings])
    if not own_seats:
        return guests.own_answer(request, meeting)
    stage = meeting.stage(request.now)
    receipt = _describe_own_seats(own_seats, stage)

    if stage is Stage.RUNNING and request.actor.link_subject is None:
        acting_ids = request.list_acting_ids()
        if any(seat.organisation_id in acting_ids and not seat.is_in_hall for seat in own_seats):
            return replace(views.check_in_options(meeting), receipt=receipt)
    if rules.takes_rsvps(meeting, request.now) and any(not seat.is_present for seat in own_seats):
        chosen = own_seats[0].rsvp if len(own_seats) == 1 else None
        options = views.rsvp_options(meeting, chosen)
        return replace(options, note=_rsvp_note(request, meeting, own_seats), receipt=receipt)
    return receipt


def _rsvp_note(request: Request, meeting: Meeting, own_seats: Sequence[Seat]) -> Text | None:
    if all(seat.rsvp for seat in own_seats):
        return Text("rsvp-may-change")
    for response in responses.list_owed_by(request, request.actor.id):
        if response.subject == Subject.of(meeting) and response.due_at > request.now:
            due_day = local_day(request, response.due_at)
            return Text.of("rsvp-due", until=until_day(request, due_day))
    return None


def _describe_own_seats(own_seats: Sequence[Seat], stage: Stage) -> Text | None:
    """Return a line for each of the user's organisations that has come or has answered."""
    sentences = []
    for seat in own_seats:
        if seat.is_present:
            presence = rules.presence_of(seat).value
            sentences.append(Text.of("attendance-own", name=seat.name, presence=presence))
        elif seat.rsvp and stage is not Stage.AFTER:
            sentences.append(Text.of("rsvp-own", name=seat.name, answer=RSVP_LABELS[seat.rsvp]))
    if not sentences:
        return None
    return lines(*sentences)


def turnout(request: Request, meeting: Meeting) -> Figures | Text:
    """Return the quorum's meter. Those who run a coming meeting also get the other answers."""
    quorum = count_quorum(request, meeting)
    if quorum.stage is not Stage.BEFORE or not runs_meeting(request, meeting):
        return quorum_figures(quorum)
    answers = [seat.rsvp for seat in list_seats(request, meeting) if seat.votes]
    figures = []
    if refused_count := answers.count(Rsvp.NOT_COMING):
        figures.append(Figure(Text("rsvp-is-not_coming"), refused_count))
    if silent_count := answers.count(None):
        figures.append(Figure(Text("rsvp-silent"), silent_count))
    return quorum_figures(quorum, *figures)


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
        and meeting.stage(request.now) is not Stage.BEFORE
        and rules.awaits_entry(meeting, list_seats(request, meeting))
        and not any(item.is_reached for item in request.store.agenda.list_for(meeting.id))
    )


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
