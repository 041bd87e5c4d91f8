"""Motions raised during a meeting and decided in the bot or by a show of hands."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.meeting_ballots import (
    THIRD_VOTER,
    close_voting,
    confirm_results,
    go_to_item,
    invite_three_voters,
    open_check_in,
    vote_on_motion,
)
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    OBSERVER,
    REPRESENTATIVES,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.world import World

FIRST_VOTER, SECOND_VOTER = REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]
MOTION_TEXT = "Поручить совету подготовить устав до 1 мая"


@cached_step
async def start_the_meeting(world: World) -> None:
    await open_check_in(world, FIRST_VOTER, SECOND_VOTER)


@pytest.fixture
async def cluster(world: World) -> World:
    """A meeting is in progress with two of its three voters checked in."""
    await invite_three_voters(world)
    await start_the_meeting(world)
    return world


async def _propose_motion(world: World, organiser: int = users.ORGANISER) -> str:
    """Type a motion for the second agenda item and return the ballot card."""
    await go_to_item(world, person=organiser)
    await world.presses(organiser, "Голосовать")
    return await world.says(organiser, MOTION_TEXT)


async def test_typed_motion_becomes_a_ballot(cluster: World) -> None:
    card = await _propose_motion(cluster)
    assert MOTION_TEXT in card
    assert "О создании кластера" in card
    assert f"Открыто голосование № 1 «О создании кластера»\n\n{MOTION_TEXT}" in cluster.screen(
        FIRST_VOTER
    )
    await vote_on_motion(cluster, FIRST_VOTER, "За")
    await vote_on_motion(cluster, SECOND_VOTER, "За")
    result_line = "Вопрос 2: голосование № 1 «О создании кластера» — решение принято"
    assert result_line in await close_voting(cluster)


async def test_votes_entered_in_bulk_appear_in_the_minutes(cluster: World) -> None:
    await _propose_motion(cluster)
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Голоса из зала")
    restarted = await cluster.restart()
    await restarted.presses(users.ORGANISER, "Остальные (2): «За»", "Да, внести голоса")
    await close_voting(restarted)
    await confirm_results(restarted)
    assert "решение принято" in restarted.screen(THIRD_VOTER)
    assert "Голоса поимённо" in restarted.labels(THIRD_VOTER)

    await open_meeting_controls(restarted)
    await restarted.presses(users.ORGANISER, "Закрыть собрание")
    minutes = await restarted.presses(users.ORGANISER, "Да, закрыть собрание")
    assert "Голосовали: «за» — 2, «против» — 0, «воздержались» — 0. Решение принято." in minutes
    await restarted.app.close()


async def test_concurrent_bulk_entries_record_each_vote_once(cluster: World) -> None:
    await _propose_motion(cluster)
    organisers = (users.ORGANISER, users.SECOND_ORGANISER)
    for organiser in organisers:
        await open_meeting_controls(cluster, person=organiser)
        await cluster.presses(organiser, "Голоса из зала", "Остальные (2): «Против»")
    for organiser in organisers:
        last_message_id = cluster.messages(organiser)[-1]["message_id"]
        cluster.telegram.press_label(organiser, last_message_id, "Да, внести голоса")
    await cluster.settle()
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(2,)]
    await close_voting(cluster)
    await confirm_results(cluster)
    results = [
        m for m in cluster.messages(FIRST_VOTER) if "завершено: решение не принято" in m["text"]
    ]
    assert len(results) == 1


async def test_only_organisers_put_motions_and_only_during_a_meeting(cluster: World) -> None:
    await start_and_consent(cluster, users.STRANGER)
    for person in (users.STRANGER, REPRESENTATIVES[OBSERVER], FIRST_VOTER):
        last_message_id = cluster.messages(person)[-1]["message_id"]
        for callback_data in ("tgu:1:2", "tgv:1:2"):
            cluster.telegram.press(person, last_message_id, callback_data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person)
            cluster.clock.tick(seconds=10)
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, last_message_id, "tgv:1:2")
    await cluster.settle()
    assert "Собрание завершено" in cluster.alert(users.ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM ballots") == [(0,)]


async def test_motion_on_late_item_requires_a_reason(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    await open_meeting_controls(world)
    await world.presses(users.ORGANISER, "Повестка", "Добавить вопрос")
    await world.says(users.ORGANISER, "О бюджете")
    await world.presses(users.ORGANISER, "Добавить в повестку")
    await open_check_in(world, FIRST_VOTER, SECOND_VOTER)
    await open_meeting_controls(world)
    await world.presses(users.ORGANISER, "Другой пункт", "О бюджете", "Голосовать")
    prompt = await world.says(users.ORGANISER, MOTION_TEXT)
    assert "Почему собрание решает этот вопрос?" in prompt
    assert "Напишите словами" in await world.says(users.ORGANISER, "2 0 0")
    await world.says(users.ORGANISER, "Все участники согласны")
    await open_meeting_controls(world)
    await world.presses(
        users.ORGANISER, "Голоса из зала", "Остальные (2): «За»", "Да, внести голоса"
    )
    await close_voting(world)
    await confirm_results(world)
    assert "решение принято" in world.screen(FIRST_VOTER)
    journal_entries = await world.rows("SELECT entry FROM journal")
    assert sum("late item admitted" in str(entry) for entry in journal_entries) == 1
