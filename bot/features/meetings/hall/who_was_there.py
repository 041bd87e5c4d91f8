"""The list in which staff correct who was in the hall for one decision, typed or voted."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from functools import partial

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_wording
from bot.features.assembly.models import AgendaItem, Ballot, Meeting, MeetingStage, Moment, Seat
from bot.features.assembly.operations import attendance, ballots, votes
from bot.features.assembly.operations.corrections import Question, changing_facts
from bot.features.assembly.operations.hall_numbers import invitee_key, number_invitees
from bot.features.assembly.operations.roll import list_seats, load_turnout
from bot.features.decisions import typed
from bot.features.meetings.agenda import services
from bot.features.meetings.agenda.handlers import show_item
from bot.features.meetings.attendance.cards import who_came_button
from bot.features.meetings.hall.callbacks import MarkInBallotHall, MarkInTypedHall
from bot.features.meetings.hall.state import load_hall
from bot.framework.callbacks import Callback
from bot.framework.permissions import Permission
from bot.framework.records import access
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    Closing,
    Heading,
    Marker,
    Options,
    Row,
    Screen,
    Table,
    Text,
    lines,
    screen,
)
from bot.lib.refusal import Refusal

routes = Routes(Permission.RUN_MEETING, section=callbacks.ShowMeetings, marker=Marker.MEETING)


@routes.page(callbacks.ShowTypedHall, path="/agenda/{}/hall/{}")
def show_typed_hall(request: Request, agenda_item: AgendaItem, digest: int) -> Screen:
    """Show the list, or ask for which resolution; show the item if there is none to correct."""
    meeting = request.store.meetings.get(agenda_item.meeting_id)
    texts = _list_correctable(request, meeting, agenda_item)
    if not texts:
        return show_item(request, agenda_item)
    back = Button(Text("form-back"), callbacks.ShowAgendaItem(agenda_item.id)).as_back()
    show = partial(callbacks.ShowTypedHall, agenda_item.id)
    if not digest and len(texts) == 1:
        [digest] = texts
    if digest not in texts:
        rows = Table(list(texts), lambda each: Row(texts[each], link=show(each)))
        return screen(Heading(Text("hall-for-which")), rows, buttons=[back], source=show(0))

    _text, moment = typed.list_typed(agenda_item)[typed.find_place(agenda_item, digest)]
    turnout = load_turnout(request, meeting)
    seats = turnout.list_came(moment)
    has_quorum = turnout.has_quorum(moment)
    hall_ids = _select_ticked(moment, seats, has_quorum=has_quorum)
    mark = partial(MarkInTypedHall, agenda_item.id, digest)
    return screen(
        Heading(Text("hall-who-was-there"), summary=texts[digest]),
        *_hall_blocks(request, meeting, seats, hall_ids, mark, has_quorum=has_quorum),
        buttons=[who_came_button(meeting), back],
        source=show(digest),
    )


def _list_correctable(request: Request, meeting: Meeting, item: AgendaItem) -> dict[int, str]:
    if not services.is_changeable(meeting) or meeting.stage(request.now) is MeetingStage.BEFORE:
        return {}
    return typed.list_correctable(request, item)


def _select_ticked(moment: Moment, seats: Sequence[Seat], *, has_quorum: bool) -> frozenset[int]:
    """Return who counts. A mark added afterwards does not while the quorum hangs on it."""
    came_ids = [seat.organisation_id for seat in seats]
    if has_quorum:
        return moment.select_hall(came_ids)
    return moment.select_for_quorum(came_ids)


@routes.button(MarkInTypedHall, refresh=show_typed_hall)
def mark_in_typed_hall(
    request: Request, agenda_item: AgendaItem, digest: int, voter: int, is_ticked: int
) -> Screen:
    meeting = services.get_meeting(request, agenda_item)
    place = typed.find_place(agenda_item, digest)
    if digest not in _list_correctable(request, meeting, agenda_item):
        raise Refusal("hall-cannot-change")
    _text, moment = typed.list_typed(agenda_item)[place]
    turnout = load_turnout(request, meeting)
    seats = turnout.list_came(moment)
    _check_came(seats, voter)
    hall_ids = _select_ticked(moment, seats, has_quorum=turnout.has_quorum(moment)) - {voter}
    if is_ticked:
        hall_ids |= {voter}
    corrected = Moment(moment.roll_version, hall_ids=hall_ids)
    return show_typed_hall(
        request, typed.save_moment(request, agenda_item, place, corrected), digest
    )


@routes.page(callbacks.ShowBallotHall, path="/ballots/{}/hall")
def show_ballot_hall(request: Request, ballot: Ballot) -> Screen:
    """Show the list, or the ballot's card if its hall cannot be corrected."""
    meeting = request.store.meetings.get(ballot.meeting_id)
    if ballot.is_prepared or ballot.is_final_or_cancelled or not services.is_changeable(meeting):
        return access.show_card(request, ballot)
    hall = load_hall(request, meeting, ballot)
    hall_ids = {entry.organisation_id for entry in hall.present}
    seats = _list_came(request, meeting, ballot)
    mark = partial(MarkInBallotHall, ballot.id)
    back = Button(Text("form-back"), callbacks.ShowBallot(ballot.id)).as_back()
    return screen(
        Heading(Text("hall-who-was-there"), summary=show_wording(ballot)),
        *_hall_blocks(request, meeting, seats, hall_ids, mark, has_quorum=hall.has_quorum),
        buttons=[who_came_button(meeting), back],
        source=callbacks.ShowBallotHall(ballot.id),
    )


def _list_came(request: Request, meeting: Meeting, ballot: Ballot) -> list[Seat]:
    seats = list_seats(request, meeting, request.store.votes.load_box(ballot).voter_ids)
    return [seat for seat in seats if seat.is_present]


@routes.button(MarkInBallotHall, refresh=show_ballot_hall)
def mark_in_ballot_hall(request: Request, ballot: Ballot, voter: int, is_ticked: int) -> Screen:
    """Put an organisation into a ballot's hall, or take it out unless it has pressed a vote."""
    meeting = services.get_meeting(request, ballot)
    ballots.check_is_unfinished(ballot)
    _check_came(_list_came(request, meeting, ballot), voter)
    box = request.store.votes.load_part(ballot.id, [voter])
    if box.get_voter(voter).is_present == bool(is_ticked):
        return show_ballot_hall(request, ballot)
    erases_hand = not is_ticked and voter in box.votes
    question = Question(
        Text("correction-question"), Text("correction-yes"), is_always_asked=erases_hand
    )
    with changing_facts(request, ballot, question):
        if is_ticked:
            attendance.add_to_ballot(request, ballot, [voter])
        else:
            votes.mark_absent(request, ballot, voter)
    return show_ballot_hall(request, request.store.ballots.get(ballot.id))


def _check_came(seats: Sequence[Seat], organisation_id: int) -> None:
    if all(seat.organisation_id != organisation_id for seat in seats):
        raise Refusal("hall-not-checked-in")


def _hall_blocks(
    request: Request,
    meeting: Meeting,
    seats: Sequence[Seat],
    hall_ids: Collection[int],
    mark: Callable[[int, int], Callback],
    *,
    has_quorum: bool,
) -> list[Block]:
    """List these voters in the order of the check-in, and count them. A mark moves no row.

    A chat has their numbers, and a page has a box to tick for each.
    """
    numbers = number_invitees(request, meeting)
    seats = sorted(seats, key=lambda seat: numbers[invitee_key(seat)])
    turnout = Text.of("hall-was-there", count=len(hall_ids), quorate=int(has_quorum))
    hint = Text("hall-who-was-there-hint")

    def to_row(seat: Seat) -> Row:
        is_ticked = seat.organisation_id in hall_ids
        return Row(
            Text.of("attendance-line", name=seat.name, marks=int(is_ticked)),
            link=mark(seat.organisation_id, int(not is_ticked)),
            is_chosen=is_ticked,
            number=numbers[invitee_key(seat)],
        )

    def to_option(seat: Seat) -> Button:
        is_ticked = seat.organisation_id in hall_ids
        callback = mark(seat.organisation_id, int(not is_ticked))
        return Button(Text.of("as-is", text=seat.name), callback, is_chosen=is_ticked)

    if request.is_in_chat:
        return [Table(seats, to_row), Closing(lines(turnout, hint))]
    return [Options(turnout, [to_option(seat) for seat in seats], hint, is_multiple=True)]


FEATURE = routes.feature()
