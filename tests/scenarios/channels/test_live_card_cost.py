"""A live card shows every change, and costs little whatever the size of the cluster."""

from __future__ import annotations

import pytest

from bot.channels.telegram.live_cards import CLOCK_STEP, REFRESH_INTERVAL
from tests.support.labels import ru
from tests.support.running_workers import RunningWorkers
from tests.support.statements import count_rows, count_statements
from tests.support.steps import voting
from tests.support.steps.absentee import send_vote
from tests.support.steps.announcements import send_announcement
from tests.support.steps.live_cards import advance_time
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

VOTERS = (1, 2, 3, 4, 5)
LISTS_OF_IDS = {"list_absentee_roll"}
"""It says whom a vote is for, and builds no object for a row."""


@pytest.fixture(autouse=True)
async def voters(world: World) -> None:
    await add_voters(world, *VOTERS)
    world.clock.tick(seconds=60 - world.clock.now().second)  # the tests stay within one minute


async def refresh(world: World) -> None:
    await advance_time(world, seconds=REFRESH_INTERVAL.total_seconds())


async def test_idle_card_runs_no_statement_until_the_next_minute(world: World) -> None:
    await send_vote(world)
    async with RunningWorkers(world) as workers:
        for _ in range(3):  # it shows the delivery, and then finds nothing new
            await workers.advance(REFRESH_INTERVAL)
        with count_statements() as idle:
            for _ in range(10):
                await workers.advance(REFRESH_INTERVAL)
        with count_statements() as next_minute:
            await workers.advance(CLOCK_STEP)
    assert not idle
    assert next_minute["count_progress"] == 1


async def test_card_that_was_idle_shows_each_vote(world: World) -> None:
    [ballot] = (await send_vote(world)).ballots
    for number in VOTERS:
        await refresh(world)
        await refresh(world)
        before = world.screen(ORGANISER)
        await voting.vote(world, VOTER_BASE + number, ballot, ru("ballot-choice-for"))
        await refresh(world)
        assert world.screen(ORGANISER) != before
    labels = await world.all_labels(ORGANISER)
    assert ru("absentee-close") in labels
    assert ru("ballot-enter-vote") not in labels


async def test_sleeping_updater_is_woken_by_a_change(world: World) -> None:
    await send_vote(world)
    async with RunningWorkers(world) as workers:
        for _ in range(3):
            await workers.advance(REFRESH_INTERVAL)
        await world.execute("UPDATE ballots SET question = 'Another question'")
        await workers.advance(REFRESH_INTERVAL)
    assert "Another question" in world.screen(ORGANISER)


@pytest.mark.parametrize("send", [send_vote, send_announcement])
async def test_changed_card_counts_the_organisations_without_loading_them(world: World, send):
    await send(world)
    await world.settle()
    world.clock.tick(minutes=1)
    with count_rows() as rows, count_statements() as statements:
        await world.app.live_card_updater.refresh_due_cards()
    assert statements["count_progress"] == 1
    long_lists = {name for name, count in rows.items() if count >= len(VOTERS)}
    assert long_lists <= LISTS_OF_IDS
    assert statements["list_announcement_organisations"] <= 1
