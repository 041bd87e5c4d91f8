"""Upgrading 0.6.0 data that has a paused announcement and head counts."""

from __future__ import annotations

import sqlite3
from collections.abc import AsyncIterator
from contextlib import closing
from pathlib import Path

import pytest

from tests.support.legacy_data import restore_backup, unpack_data_folder, upgraded_world
from tests.support.steps.live_cards import advance_time, latest_message
from tests.support.world import World

pytestmark = pytest.mark.sqlite_only

SENDER, REASON_AUTHOR, COUNT_AUTHOR, VOTER, OBSERVER = 101, 103, 104, 201, 2024
PAUSED_TEXT = "Собрание переносится на пятницу"
STOP_NOTICE = "Рассылка объявления № 3 остановлена\n\nОна была приостановлена"
OBSERVER_DELIVERY_QUERY = "SELECT state FROM deliveries WHERE campaign_id = 3 AND person_id = 5"
STOPPED_IDS_QUERY = "SELECT id FROM announcements WHERE stopped_at IS NOT NULL"


@pytest.fixture
async def upgraded(tmp_path: Path) -> AsyncIterator[World]:
    async with upgraded_world(unpack_data_folder(tmp_path)) as world:
        await world.settle()
        yield world


def count_messages(world: World, person: int, text: str) -> int:
    return sum(text in message.get("text", "") for message in world.messages(person))


def edit_old_database(folder: Path, script: str) -> None:
    with closing(sqlite3.connect(folder / "veche.db")) as connection:
        connection.executescript(script)


async def press(world: World, person: int, callback: str) -> str:
    await world.says(person, "/menu")
    world.telegram.press(person, latest_message(world, person)["message_id"], callback)
    await world.settle()
    return world.screen(person)


async def test_paused_announcement_is_stopped_and_its_sender_notified_once(upgraded: World) -> None:
    await advance_time(upgraded, hours=1)
    assert await upgraded.rows(STOPPED_IDS_QUERY) == [(3,)]
    assert await upgraded.rows(OBSERVER_DELIVERY_QUERY) == [("cancelled",)]
    assert count_messages(upgraded, SENDER, STOP_NOTICE) == 1
    assert count_messages(upgraded, VOTER, PAUSED_TEXT) == 1
    assert count_messages(upgraded, OBSERVER, PAUSED_TEXT) == 0
    assert "Открыт приём заявок" in str(upgraded.messages(OBSERVER))
    assert "wg:3" not in str(upgraded.messages(SENDER)), "the live card is redrawn"
    entries = await upgraded.rows("SELECT 1 FROM journal WHERE entry LIKE '%announcement stopped%'")
    assert len(entries) == 1


async def test_paused_announcement_in_a_backup_is_stopped(tmp_path: Path) -> None:
    async with upgraded_world(await restore_backup(tmp_path)) as world:
        await world.settle()
        assert await world.rows(STOPPED_IDS_QUERY) == [(3,)]
        assert await world.rows(OBSERVER_DELIVERY_QUERY) == [("cancelled",)]
        notices = "SELECT person_id FROM deliveries WHERE kind = 'paused announcement stopped'"
        assert await world.rows(notices) == [(1,)]


async def test_paused_announcement_with_nothing_unsent_is_not_stopped(tmp_path: Path) -> None:
    settings = unpack_data_folder(tmp_path)
    edit_old_database(tmp_path, "DELETE FROM deliveries WHERE campaign_id = 3 AND state = 'ready'")
    async with upgraded_world(settings) as world:
        await world.settle()
        assert await world.rows(STOPPED_IDS_QUERY) == []
        assert count_messages(world, SENDER, STOP_NOTICE) == 0


async def test_queued_notice_that_offers_to_resume_is_not_sent(tmp_path: Path) -> None:
    settings = unpack_data_folder(tmp_path)
    edit_old_database(
        tmp_path,
        """
        INSERT INTO deliveries
            (person_id, kind, about, policy, body, state, created_at, due_at, not_before)
        SELECT 1, 'campaign halted', '3:2026-03-18T02:30:40+00:00', policy, body, state,
            created_at, due_at, due_at
        FROM deliveries WHERE campaign_id = 3 AND state = 'ready'
        """,
    )
    async with upgraded_world(settings) as world:
        await world.settle()
        states = await world.rows("SELECT state FROM deliveries WHERE kind = 'campaign halted'")
        assert states == [("expired",)]


@pytest.mark.parametrize("callback", ["wp:4", "wg:3", "kb:6", "kk:4:for", "xe:2"])
async def test_removed_buttons_are_out_of_date(upgraded: World, callback: str) -> None:
    await press(upgraded, SENDER, callback)
    assert "устарела" in upgraded.alert(SENDER)


async def test_old_head_counts_stay_in_results_and_minutes(upgraded: World) -> None:
    result = await press(upgraded, VOTER, "bo:2")
    assert "Голосовали поднятием рук" in result
    assert "Голоса поимённо" not in await upgraded.all_labels(VOTER)
    approved_minutes = await press(upgraded, VOTER, "up:1")
    assert "«за» — 3, «против» — 1, «воздержались» — 0" in approved_minutes
    draft_minutes = await press(upgraded, SENDER, "up:2")
    assert "«за» — 3, «против» — 0, «воздержались» — 1" in draft_minutes


async def test_head_count_without_a_result_is_settled_from_its_totals(upgraded: World) -> None:
    await press(upgraded, SENDER, "kr:7:2:hand:against")
    assert await upgraded.rows("SELECT 1 FROM votes WHERE ballot_id = 7") == []
    result = await press(upgraded, VOTER, "bo:7")
    assert "решение принято" in result
    assert "За: 4\nПротив: 0" in result


async def test_unconfirmed_head_count_is_dropped_and_its_ballot_can_be_held(
    upgraded: World,
) -> None:
    assert await upgraded.rows("SELECT form FROM drafts WHERE person_id IN (6, 7)") == []
    await upgraded.says(REASON_AUTHOR, "Все участники согласны")
    await upgraded.presses(COUNT_AUTHOR, "Записать итог")
    assert "устарела" in upgraded.alert(COUNT_AUTHOR)

    await advance_time(upgraded, hours=1)  # to the meeting's start
    await press(upgraded, SENDER, "kv:6:3")
    await press(upgraded, SENDER, "kh:6")
    await upgraded.presses(SENDER, "Остальные (4): «За»", "Да, внести голоса")
    await press(upgraded, SENDER, "kx:6")
    assert "За: 4\nПротив: 0" in await press(upgraded, VOTER, "bo:6")
