"""A copy of last night is brought back in the afternoon: nobody is told anything twice."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

from bot.admin.backups import write_archive
from bot.admin.restore import restore_backup
from bot.sandbox.telegram.faults import Fault
from tests.support.steps import ballots
from tests.support.steps.announcements import ANNA, BORIS, BOSS, NEWS, SECOND, address, gather
from tests.support.world import World

AGAIN = "Повтор: возможно, вы уже получили это сообщение."


@pytest.fixture
async def cluster(world: World) -> World:
    await gather(world)
    return world


def copied(world: World) -> Path:
    """Copy the database as it is now."""
    target = world.settings.data_dir / f"{world.clock.now():%H%M%S}.zip"
    return write_archive(
        world.settings.database_path, world.settings.data_dir / "files", target, world.clock.now()
    ).path


async def brought_back(world: World, copy: Path) -> World:
    """Stop the bot, bring a copy back and start it again."""
    await world.app.close()
    clock = world.settings.data_dir / "clock.txt"
    clock.write_text(world.clock.now().isoformat())
    settings = world.settings.model_copy(update={"test_clock_file": clock})
    await asyncio.to_thread(restore_backup, settings, copy)
    again = await World.open(world.settings, clock=world.clock, telegram=world.telegram)
    await again.settle()
    again.clock.tick(seconds=10)
    await again.settle()
    return again


def got(world: World, person: int) -> list[str]:
    """Return how each message that holds the news began."""
    texts = [message["text"] for message in world.messages(person)]
    return [text.splitlines()[0] for text in texts if NEWS in text]


async def morning_sent_and_night_restored(world: World) -> World:
    """Plan an announcement, copy, let it go out, and go back to the copy."""
    await address(world)
    await world.presses(BOSS, "Назначить время")
    await world.says(BOSS, "сегодня 12:00")
    copy = copied(world)
    world.clock.tick(hours=2, minutes=1)
    await world.settle()
    assert got(world, ANNA) == ["Объявление № 1"]
    world.clock.tick(hours=3)
    return await brought_back(world, copy)


async def test_this_mornings_announcement_waits_for_an_organisers_word(cluster: World) -> None:
    world = await morning_sent_and_night_restored(cluster)
    world = await world.restart()
    world.clock.tick(hours=1)
    await world.settle()
    assert got(world, ANNA) == ["Объявление № 1"], "nothing goes out by itself"
    for organiser in (BOSS, SECOND):
        assert "База восстановлена из копии" in world.screen(organiser)
        assert "объявления: 3" in world.screen(organiser)  # the writer hears that it is late

    assert "Решено не отправлять" in await world.presses(BOSS, "Не отправлять")
    world.clock.tick(hours=1)
    await world.settle()
    assert got(world, ANNA) == got(world, BORIS) == ["Объявление № 1"]
    await world.presses(SECOND, "Отправить")
    assert "уже решено" in world.alert(SECOND)
    assert got(world, ANNA) == ["Объявление № 1"]
    await world.app.close()


async def test_what_is_sent_after_all_says_that_it_may_be_a_repetition(cluster: World) -> None:
    world = await morning_sent_and_night_restored(cluster)
    assert "Решено отправить" in await world.presses(SECOND, "Отправить")
    assert got(world, ANNA) == ["Объявление № 1", AGAIN]
    await world.app.close()


async def test_messages_that_were_on_their_way_in_the_copy_wait_too(cluster: World) -> None:
    await address(cluster)
    busy = Fault("429", method="sendmessage", chat_id=BORIS, retry_after=60)
    cluster.telegram.faults.add(busy)
    await cluster.presses(BOSS, "Отправить сейчас")
    copy = copied(cluster)
    cluster = await cluster.restart()
    cluster.clock.tick(minutes=2)
    await cluster.settle()
    assert got(cluster, BORIS) == ["Объявление № 1"]
    world = await brought_back(cluster, copy)
    await world.says(BOSS, "/desk")
    assert "объявления: 1" in await world.presses(BOSS, "Сообщения из копии базы")
    assert got(world, BORIS) == ["Объявление № 1"]
    await world.presses(BOSS, "Отправить")
    assert got(world, BORIS) == ["Объявление № 1", AGAIN]
    assert got(world, ANNA) == ["Объявление № 1"], "who had it in the copy does not get it again"
    await world.app.close()


async def test_a_ballot_that_was_to_close_closes_and_nobody_hears_of_it_twice(
    cluster: World,
) -> None:
    await ballots.call(cluster)
    copy = copied(cluster)
    cluster.clock.tick(days=7)
    await cluster.settle()
    before = len(cluster.messages(ANNA))
    world = await brought_back(cluster, copy)
    assert "голосования: " in world.screen(BOSS)
    assert await world.rows("SELECT count(*) FROM ballots WHERE closed_at IS NULL") == [(0,)]
    await world.presses(BOSS, "Не отправлять")
    assert len(world.messages(ANNA)) == before
    await world.app.close()


async def test_a_button_of_a_lost_ballot_is_no_vote_in_the_one_that_has_its_number_now(
    cluster: World,
) -> None:
    copy = copied(cluster)
    cluster.clock.tick(minutes=5)
    await ballots.call(cluster)
    lost = cluster.messages(ANNA)[-1]["message_id"]
    cluster.clock.tick(minutes=5)
    world = await brought_back(cluster, copy)
    await ballots.call(world)
    assert await world.rows("SELECT max(id) FROM ballots") == [(1,)]
    world.telegram.press_label(ANNA, lost, "За")
    await world.settle()
    assert "устарела" in world.alert(ANNA)
    await ballots.vote(world, ANNA, "За")
    assert await world.rows("SELECT count(*) FROM votes") == [(1,)]
    await world.app.close()


async def test_who_erased_their_data_after_the_copy_does_not_come_back(cluster: World) -> None:
    copy = copied(cluster)
    await cluster.says(ANNA, "/forget")
    await cluster.presses(ANNA, "Да, стереть")
    world = await brought_back(cluster, copy)
    assert await world.rows(f"SELECT * FROM identities WHERE address = '{ANNA}'") == []
    assert "Меню" not in world.labels(ANNA)
    await world.app.close()
    assert "Анна".encode() not in world.settings.database_path.read_bytes()


async def test_nobody_but_an_organiser_decides_and_with_nothing_to_send_nobody_is_asked(
    cluster: World,
) -> None:
    world = await brought_back(cluster, copied(cluster))
    assert "Ничего не ждёт отправки" in world.screen(BOSS)
    assert "Отправить" not in world.labels(BOSS)
    assert "копии базы" not in await world.says(BOSS, "/desk")
    assert "копии" not in world.screen(ANNA)
    await world.app.close()
