"""Organisers' live cards that show the quorum and the turnout."""

from __future__ import annotations

import asyncio
from datetime import UTC, datetime

import pytest

from bot.ui.rendered import RenderedScreen
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps import ballots
from tests.support.steps.ballots import VOTER_BASE, add_voters, cast_vote
from tests.support.steps.live_cards import advance_time, count_edits, latest_message
from tests.support.steps.meetings import (
    CERAMICS,
    OBSERVER,
    REPRESENTATIVES,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.world import World

ORGANISER, SECOND_ORGANISER = users.ORGANISER, users.SECOND_ORGANISER
MORNING = datetime(2026, 3, 16, 2, 30, tzinfo=UTC)


@pytest.fixture
@cached_step
async def assembly(world: World) -> World:
    """Check-in is open and an organiser is viewing the roll."""
    await set_up_members(world)
    await schedule_meeting(world)
    world.clock.current_time = MORNING
    await open_meeting_controls(world)
    await world.presses(ORGANISER, "Открыть регистрацию")
    return world


async def test_roll_updates_at_most_every_three_seconds(assembly: World) -> None:
    assert "Зарегистрировано 0 из 2" in assembly.screen(ORGANISER)
    before = count_edits(assembly, ORGANISER)
    await advance_time(assembly, seconds=2)
    await assembly.presses(users.APPLICANT, "Я на месте")
    await assembly.presses(REPRESENTATIVES[OBSERVER], "Я на связи")
    assert count_edits(assembly, ORGANISER) == before
    await advance_time(assembly, seconds=1)
    assert "Зарегистрировано 1 из 2" in assembly.screen(ORGANISER)
    assert "Кворум есть" in assembly.screen(ORGANISER)
    assert "Снять отметку: ООО «Обь-Имплант»" in assembly.labels(ORGANISER)
    await assembly.presses(REPRESENTATIVES[CERAMICS], "Я на связи")
    await advance_time(assembly, seconds=2)
    assert count_edits(assembly, ORGANISER) == before + 1
    await advance_time(assembly, seconds=1)
    assert "Зарегистрировано 2 из 2" in assembly.screen(ORGANISER)
    assert count_edits(assembly, ORGANISER) == before + 2


async def test_roll_shows_closing_by_another_organiser(assembly: World) -> None:
    await open_meeting_controls(assembly, person=SECOND_ORGANISER)
    await assembly.presses(SECOND_ORGANISER, "Регистрация")
    await assembly.presses(users.APPLICANT, "Я на месте")
    card_id = latest_message(assembly)["message_id"]
    restarted = await assembly.restart()
    await restarted.presses(SECOND_ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    await advance_time(restarted, seconds=3)
    [closed] = [m for m in restarted.messages(ORGANISER) if m["message_id"] == card_id]
    assert closed["text"].startswith("Кто был на собрании")
    assert "Зарегистрировано 1 из 2" in closed["text"]
    assert "Закрыть собрание" not in str(closed["buttons"])
    assert "ПРОЕКТ ПРОТОКОЛА" in restarted.screen(SECOND_ORGANISER)
    assert await restarted.rows("SELECT * FROM live_cards WHERE is_dormant = 0") == []
    await restarted.app.close()


async def test_meeting_panel_updates_the_quorum(assembly: World) -> None:
    assert "Зарегистрировано 0 из 2" in await open_meeting_controls(
        assembly, person=SECOND_ORGANISER
    )
    await assembly.presses(users.APPLICANT, "Я на месте")
    await advance_time(assembly, seconds=3)
    assert "Зарегистрировано 1 из 2" in assembly.screen(SECOND_ORGANISER)
    await assembly.presses(ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    await advance_time(assembly, seconds=3)
    assert "Протокол" in str([m["buttons"] for m in assembly.messages(SECOND_ORGANISER)[-2:]])
    assert await assembly.rows("SELECT * FROM live_cards WHERE is_dormant = 0") == []


async def test_members_cards_are_not_live(assembly: World) -> None:
    await assembly.presses(users.APPLICANT, "Я на месте")
    before = count_edits(assembly, users.APPLICANT)
    await assembly.presses(REPRESENTATIVES[CERAMICS], "Я на связи")
    await advance_time(assembly, minutes=1)
    assert count_edits(assembly, users.APPLICANT) == before


async def test_turnout_updates_without_revealing_results(world: World) -> None:
    await add_voters(world, 2, 3)
    await ballots.open_ballot(world)
    screen_text = await world.presses(ORGANISER, "Карточка голосования")
    assert "Проголосовало: 0 из 2" in screen_text
    card_id = latest_message(world)["message_id"]
    await cast_vote(world, VOTER_BASE + 2, "За")
    await advance_time(world, seconds=3)
    assert "Проголосовало: 1 из 2" in world.screen(ORGANISER)
    assert "За:" not in world.screen(ORGANISER)
    await cast_vote(world, VOTER_BASE + 3, "За")
    await advance_time(world, seconds=3)
    assert "Проголосовало: 2 из 2" in world.screen(ORGANISER)
    assert latest_message(world)["message_id"] == card_id


async def test_result_replaces_turnout_when_the_ballot_closes(world: World) -> None:
    await add_voters(world, 2, 3)
    await ballots.open_ballot(world, closes="2 марта 11:00")
    await world.presses(ORGANISER, "Карточка голосования")
    card_id = latest_message(world)["message_id"]
    await cast_vote(world, VOTER_BASE + 2, "За")
    await advance_time(world, hours=1, seconds=1)
    await advance_time(world, seconds=3)
    [final_card] = [m for m in world.messages(ORGANISER) if m["message_id"] == card_id]
    assert "За: 1" in final_card["text"]
    assert await world.rows("SELECT * FROM live_cards WHERE is_dormant = 0") == []


async def test_roll_stops_updating_for_removed_organiser(assembly: World) -> None:
    await open_meeting_controls(assembly, person=SECOND_ORGANISER)
    roll = await assembly.presses(SECOND_ORGANISER, "Регистрация")
    await assembly.app.database.transaction(lambda store: store.organisers.remove(2, MORNING))
    await assembly.presses(users.APPLICANT, "Я на месте")
    await advance_time(assembly, seconds=3)
    assert assembly.screen(SECOND_ORGANISER) == roll
    assert await assembly.rows("SELECT person_id FROM live_cards WHERE is_dormant = 0") == [(1,)]


async def test_in_flight_refresh_does_not_overwrite_a_reply(
    assembly: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The organiser presses a button while the request that edits the card is blocked."""
    sender, request_started, release = (
        assembly.app.telegram_sender,
        asyncio.Event(),
        asyncio.Event(),
    )
    monkeypatch.setattr("bot.channels.telegram.edit_locks.REFRESH_WAIT_SECONDS", 0)
    edit = sender.edit_text

    async def delayed_edit(chat_id: int, message_id: int, rendered: RenderedScreen) -> None:
        if (
            chat_id == ORGANISER
            and "Зарегистрировано 1" in rendered.html
            and not request_started.is_set()
        ):
            request_started.set()
            await release.wait()
        await edit(chat_id, message_id, rendered)

    sender.edit_text = delayed_edit
    await assembly.presses(users.APPLICANT, "Я на месте")
    assembly.clock.tick(seconds=3)
    refresh_task = asyncio.create_task(assembly.app.live_card_updater.refresh_due_cards())
    await request_started.wait()
    card_id = latest_message(assembly)["message_id"]
    assembly.telegram.press_label(ORGANISER, card_id, "Вести собрание")
    batch = await assembly.fetch_updates()
    assembly._offset = batch[-1].update_id + 1
    await asyncio.gather(*map(assembly.app.update_receiver.accept, batch))
    await assembly.app.update_receiver.shut_down()
    answer = assembly.screen(ORGANISER)
    release.set()
    await refresh_task
    answer_id = latest_message(assembly)["message_id"]
    assert answer_id > card_id
    assert "Дальше" in assembly.labels(ORGANISER)
    assert assembly.screen(ORGANISER) == answer
    await advance_time(assembly, seconds=3)
    assert assembly.screen(ORGANISER) == answer
    assert await assembly.rows("SELECT message_id FROM live_cards WHERE is_dormant = 0") == [
        (answer_id,)
    ]
