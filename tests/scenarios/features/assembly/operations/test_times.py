"""Which real times a meeting has after its business, an edit of its form, or the issue."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.features.assembly.models import Meeting
from bot.features.assembly.operations import times
from bot.features.assembly.operations.agenda import make_current
from bot.framework.request import Request
from tests.support.steps import assembly as steps
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.world import World


def at(time: str, day: int = 3) -> datetime:
    naive = datetime.fromisoformat(f"2026-03-{day:02} {time}")
    return naive.replace(tzinfo=ZoneInfo("Asia/Novosibirsk"))


def span(text: str, day: int = 3) -> list[datetime | None]:
    """Return the two times of "10:00-12:00". An unknown one is "?"."""
    return [None if time == "?" else at(time, day) for time in text.split("-")]


HELD = Meeting(
    ref="",
    title="Совет",
    starts_at=at("10:00"),
    ends_at=at("12:00"),
    began_at=at("10:10"),
    last_business_at=at("11:00"),
)


@pytest.mark.parametrize(
    ("now", "ended_at"), [(at("11:30"), at("11:30")), (at("11:31"), None)], ids=["soon", "later"]
)
def test_minutes_issued_within_half_an_hour_end_the_meeting(now, ended_at):
    assert times.as_issued(HELD, now, began_at=None, ended_at=None).ended_at == ended_at


def test_minutes_issued_soon_after_the_finish_keep_its_time():
    finished = replace(HELD, ended_at=at("11:05"), closed_at=at("11:05"))
    assert times.as_issued(finished, at("11:10"), began_at=None, ended_at=None) == finished


@pytest.mark.parametrize(
    ("began_at", "ended_at"),
    [(at("09:00"), at("11:05")), (at("11:30"), None), (at("10:10", day=2), None)],
    ids=["earlier", "after the end", "another day"],
)
def test_a_corrected_beginning_drops_an_end_that_no_longer_fits(began_at, ended_at):
    finished = replace(HELD, ended_at=at("11:05"), closed_at=at("11:05"))
    issued = times.as_issued(finished, at("18:00"), began_at=began_at, ended_at=None)
    assert issued.began_at == began_at
    assert issued.ended_at == ended_at


async def test_business_after_the_announced_end_counts_until_an_hour_of_silence(world: World):
    meeting = await steps.add_meeting(world, starts_at=at("10:00"))

    def move_on(request: Request) -> Meeting:
        [item] = request.store.agenda.list_for(meeting.id)
        make_current(request, request.store.meetings.get(meeting.id), item)
        return request.store.meetings.get(meeting.id)

    for time in ("08:00", "12:00", "13:00", "14:00", "15:01"):
        world.clock.current_time = at(time)
        meeting = await as_organiser(world, move_on)

    assert meeting.began_at == at("12:00")
    assert meeting.last_business_at == at("14:00")


async def test_opening_and_counting_a_ballot_are_business_only_in_a_hall(world: World):
    await add_voters(world, 1, 2, 3)
    await steps.add_ballot(world, await steps.add_meeting(world, is_remote=True))
    ballot = await steps.add_ballot(world, await steps.add_meeting(world))
    world.clock.tick(minutes=40)
    await steps.close_ballot(world, ballot)

    vote = await world.app.database.read(lambda store: store.meetings.get(1))
    meeting = await world.app.database.read(lambda store: store.meetings.get(2))
    assert vote.began_at is None
    assert meeting.began_at == ballot.opened_at
    assert meeting.last_business_at == ballot.opened_at + timedelta(minutes=40)


EDITS = {
    # The meeting was planned for 10:00-12:00, and really ran from 10:10 to 11:40.
    "other fields": (at("20:00"), span("10:00-12:00"), "10:10-11:40"),
    "plan of a running meeting": (at("11:45"), span("09:00-11:30"), "10:10-11:40"),
    "put off until the evening": (at("11:45"), span("18:00-20:00"), "?-?"),
    "end moved along": (at("20:00"), span("09:30-11:30"), "09:30-11:40"),
    "only the start": (at("20:00"), span("09:30-12:00"), "09:30-12:00"),
    "only the end": (at("20:00"), span("10:00-12:30"), "10:10-12:30"),
    "start after the real end": (at("20:00"), span("11:50-13:50"), "11:50-?"),
}
"""Name -> (when the form is saved, the typed times, the real times after that)."""


async def edit_times(
    world: World, typed: list[datetime | None], *, has_end: bool = True, **fields: object
) -> list[datetime | None]:
    added = await steps.add_meeting(world, starts_at=at("10:00"), **fields)
    old = replace(added, began_at=at("10:10"), ended_at=at("11:40"))

    def work(request: Request) -> Meeting:
        request.store.meetings.save_real_times(old)
        edited = replace(old, starts_at=typed[0], ends_at=typed[1])
        request.store.meetings.update(edited)
        times.follow_edit(request, edited, old, has_end=has_end)
        return request.store.meetings.get(old.id)

    meeting = await as_organiser(world, work)
    return [meeting.began_at, meeting.ended_at]


@pytest.mark.parametrize("name", EDITS)
async def test_typed_times_are_real_only_once_the_meeting_is_over(world: World, name: str):
    now, typed, real = EDITS[name]
    world.clock.current_time = now
    assert await edit_times(world, typed) == span(real)


async def test_an_end_that_was_worked_out_from_the_agenda_is_not_real(world: World):
    world.clock.current_time = at("20:00")
    assert await edit_times(world, span("10:00-12:30"), has_end=False) == span("10:10-11:40")


async def test_a_corrected_day_keeps_the_hour_of_the_end(world: World):
    world.clock.current_time = at("20:00")
    assert await edit_times(world, span("10:00-12:00", day=2)) == span("10:00-11:40", day=2)


async def test_a_meeting_entered_afterwards_takes_both_typed_times_at_once(world: World):
    world.clock.current_time = at("11:45")
    assert await edit_times(world, span("09:00-11:00"), called_at=None) == span("09:00-11:00")


async def test_a_time_that_has_not_come_is_never_real(world: World):
    world.clock.current_time = at("11:45")
    real = await edit_times(world, span("12:00-15:00"), closed_at=at("11:40"))
    assert real == span("10:10-11:40")


def test_a_beginning_can_be_corrected_while_the_end_is_unknown():
    issued = times.as_issued(HELD, at("18:00"), began_at=at("10:00"), ended_at=None)
    assert issued == replace(HELD, began_at=at("10:00"))


async def test_an_edit_that_moves_no_time_keeps_the_corrected_end(world: World):
    world.clock.current_time = at("18:00")
    recorded = await steps.add_meeting(world, starts_at=at("10:00"), called_at=None)
    old = replace(recorded, began_at=at("10:10"), ended_at=at("11:05"))

    def rename(request: Request) -> Meeting:
        request.store.meetings.save_real_times(old)
        times.follow_edit(request, replace(old, title="Совет"), old, has_end=True)
        return request.store.meetings.get(old.id)

    assert (await as_organiser(world, rename)).ended_at == at("11:05")
