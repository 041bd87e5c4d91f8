"""Steps that set up bodies, meetings and ballots through the services. They send nothing."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import timedelta
from typing import Any, TypeVar

from bot.features.assembly.models import (
    AbsenteeVote,
    AgendaItem,
    Ballot,
    Meeting,
    MeetingFormat,
    Option,
)
from bot.features.assembly.operations import attendance, ballots, votes
from bot.features.assembly.operations.roll import list_seats
from bot.framework.permissions import load_actor
from bot.framework.request import Request, Sender
from bot.lib.address import telegram_address
from storage.store import Store
from tests.support.steps.people import as_organiser
from tests.support.world import World

T = TypeVar("T")


async def as_person(world: World, account: int, work: Callable[[Request], T]) -> T:
    """Call services as the holder of a Telegram account."""

    def unit(store: Store) -> T:
        address, app = telegram_address(account), world.app.context
        actor = load_actor(address, store.people.find_role_facts(address))
        sender = Sender(address, "")
        return work(Request(world.clock.now(), store, app, actor, app.default_language, sender))

    return await world.app.database.transaction(unit)


def options(*titles: str) -> tuple[Option, ...]:
    return tuple(Option(str(number), title) for number, title in enumerate(titles, 1))


async def add_body(world: World, name: str, organisation_ids: Sequence[int], **rules: Any) -> int:
    def work(request: Request) -> int:
        bodies = request.store.bodies
        body = replace(bodies.get(bodies.add(name)), has_chosen_force=True, **rules)
        bodies.update(body)
        bodies.replace_members(body.id, organisation_ids)
        return body.id

    return await as_organiser(world, work)


async def add_meeting(
    world: World, *item_titles: str, is_remote: bool = False, **fields: Any
) -> Meeting:
    """Add a called meeting that starts now and lasts two hours, or an absentee vote of a week."""

    def work(request: Request) -> Meeting:
        starts_at = fields.get("starts_at", request.now)
        defaults = {
            "ref": request.app.new_ref(),
            "title": "Заочное голосование" if is_remote else "Собрание участников",
            "starts_at": starts_at,
            "ends_at": starts_at + (timedelta(days=7) if is_remote else timedelta(hours=2)),
            "place": None if is_remote else "Технопарк, зал 2",
            "secretary_id": request.actor_id or None,
            "called_at": request.now,
        }
        if not is_remote:
            defaults["format"] = MeetingFormat.BOTH if fields.get("link") else MeetingFormat.HALL
        model = AbsenteeVote if is_remote else Meeting
        meeting = request.store.meetings.add(model(**defaults | fields))
        for number, title in enumerate(item_titles or ["О плане работы"], 1):
            request.store.agenda.add(AgendaItem(meeting_id=meeting.id, number=number, title=title))
        return meeting

    return await as_organiser(world, work)


async def check_in(world: World, meeting: Meeting, organisation_ids: Sequence[int] = ()) -> None:
    """Enter these organisations as present; by default all."""

    def work(request: Request) -> None:
        seats = [
            replace(seat, is_entered=True)
            for seat in list_seats(request, meeting)
            if seat.organisation_id in organisation_ids or not organisation_ids
        ]
        attendance.check_in(request, request.store.meetings.get(meeting.id), seats)

    await as_organiser(world, work)


async def mark_left(world: World, meeting: Meeting, organisation_id: int) -> None:
    def work(request: Request) -> None:
        [seat] = request.store.seats.list_for(meeting.id, [organisation_id])
        attendance.set_left(request, meeting, seat)

    await as_organiser(world, work)


async def add_ballot(
    world: World,
    meeting: Meeting,
    question: str = "Утвердить план работы",
    *,
    item: int = 1,
    is_open: bool = True,
    **fields: Any,
) -> Ballot:
    def work(request: Request) -> Ballot:
        item_id = request.store.agenda.list_for(meeting.id)[item - 1].id
        ballot = Ballot(meeting_id=meeting.id, agenda_item_id=item_id, question=question, **fields)
        ballot = request.store.ballots.add(ballot)
        return ballots.open_ballot(request, ballot) if is_open else ballot

    return await as_organiser(world, work)


async def load_ballot(world: World, ballot_id: int) -> Ballot:
    return await world.app.database.read(lambda store: store.ballots.get(ballot_id))


async def cast_vote(world: World, ballot: Ballot, account: int, choice: str) -> votes.Receipt:
    """Vote for the account's first organisation. `choice` is "for" or the like, or letters."""

    def work(request: Request) -> votes.Receipt:
        current = request.store.ballots.get(ballot.id)
        return votes.cast_vote(request, current, request.list_acting_ids()[0], choice)

    return await as_person(world, account, work)


async def enter_hands(world: World, ballot: Ballot, choices: dict[int, str | None]) -> Ballot:
    """Enter votes as staff, by organisation id."""
    return await as_organiser(
        world, lambda r: votes.enter_hands(r, r.store.ballots.get(ballot.id), choices)
    )


async def close_ballot(world: World, ballot: Ballot) -> Ballot:
    return await as_organiser(
        world, lambda r: ballots.close_ballot(r, r.store.ballots.get(ballot.id))
    )


async def finalise(world: World, ballot: Ballot) -> Ballot:
    """Make a counted result final, as a signature would."""
    return await as_organiser(world, lambda r: ballots.finalise(r, r.store.ballots.get(ballot.id)))
