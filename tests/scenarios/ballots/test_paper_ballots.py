"""Ballots held on paper at a meeting, and secret ones in the minutes."""

from __future__ import annotations

import pytest

from bot.address import telegram_address
from bot.ballots import callbacks
from bot.meetings.scheduling_and_roles.rules import MeetingRole
from storage.store import Store
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.meeting_ballots import (
    VOTERS,
    close_voting,
    draft_motion,
    go_to_item,
    open_check_in,
    put_to_vote,
)
from tests.support.steps.meetings import (
    OBSERVER,
    REPRESENTATIVES,
    close_meeting,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.secret_ballots import cast_secret_vote, press, set_procedure
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

TELLER = REPRESENTATIVES[OBSERVER]


@pytest.fixture
@cached_step
async def hall(world: World) -> World:
    """A meeting with a teller, two voters and a prepared motion with a time limit."""
    await set_up_members(world)
    await schedule_meeting(world)
    await draft_motion(world, duration="5 минут")
    await open_check_in(world, *VOTERS)

    def appoint(store: Store) -> None:
        person = store.people.find_by_address(telegram_address(TELLER))
        role, now = MeetingRole.TELLER, world.clock.now()
        store.meeting_roles.assign(1, person.id, role, actor_id=person.id, now=now)

    await world.app.database.transaction(appoint)
    return world


@pytest.fixture
async def on_paper(hall: World) -> World:
    await set_procedure(hall, "paper")
    await put_to_vote(hall)
    return hall


async def read_minutes(world: World) -> str:
    await close_meeting(world)
    page = await telegram_user_browser(world, users.ORGANISER)
    return await page.opens("/meetings/1/minutes")


async def test_nobody_votes_in_the_bot_and_only_the_count_closes_it(on_paper: World) -> None:
    world, voter = on_paper, VOTERS[0]
    assert "получите бюллетень" in world.screen(voter)
    assert "Закрыть голосование" not in await world.all_labels(users.ORGANISER)
    assert "получите бюллетень" in await press(world, voter, callbacks.CastVote(1, 1, 0, "for"))
    assert "роголосовать" not in await world.says(voter, "/desk")
    for close in (callbacks.CloseBallot(1), callbacks.ConfirmCloseItemBallot(1)):
        assert "внесут подсчёт" in await press(world, users.ORGANISER, close)
    await press(world, voter, callbacks.StartPaperCount(1))
    assert await world.rows("SELECT 1 FROM drafts WHERE form = 'paper_count'") == []
    world.clock.tick(hours=1)
    await world.settle()
    assert await world.rows("SELECT closed_at, took_part FROM ballots") == [(None, 0)]
    await press(world, users.ORGANISER, callbacks.WithdrawBallot(1))
    assert await world.rows("SELECT called_at FROM ballots") == [(None,)]


async def test_a_teller_enters_the_count_in_the_chat(on_paper: World) -> None:
    world = on_paper
    await world.presses(TELLER, "Внести подсчёт")
    assert "с правом голоса: 2" in await world.says(TELLER, "3")
    assert "чем выдано: 2" in await world.says(TELLER, "2", "3")
    assert "2. Против" in await world.says(TELLER, "1")
    assert "3, а у вас 2" in await world.says(TELLER, "1 0")
    assert "действительных бюллетеней только 1" in await world.says(TELLER, "1 1 0")
    assert "Проверьте подсчёт" in await world.says(TELLER, "1 0 0")
    result = await world.presses(TELLER, "Внести и закрыть")
    assert "Выдано бюллетеней: 2, недействительных: 1" in result
    assert await world.rows("SELECT verdict FROM ballots") == [("not_adopted",)]
    assert "предварительно — решение не принято" in result
    assert "papers counted" in str(await world.rows("SELECT * FROM journal"))


async def test_the_count_entered_on_the_page_reaches_the_minutes(on_paper: World) -> None:
    page = await telegram_user_browser(on_paper, users.ORGANISER)
    await page.opens("/ballots/1")
    assert "2. Против" in await page.presses("Внести подсчёт")
    refused = await page.fills(paper_issued="2", paper_invalid="0", paper_totals="2 1 0")
    assert "Голосов получается 3" in refused
    await page.fills(paper_totals="2 0 0")
    await page.presses("Внести и закрыть голосование")
    await on_paper.settle()
    await on_paper.presses(TELLER, "Подтвердить итог")
    assert await on_paper.rows("SELECT file_sha256 <> '' FROM ballots") == [(1,)]
    assert "Выдано бюллетеней: 2, недействительных: 0" in await read_minutes(on_paper)


async def test_a_secret_motion_has_no_show_of_hands_and_no_names_in_the_minutes(
    hall: World,
) -> None:
    await set_procedure(hall, "secret")
    await go_to_item(hall)
    assert "Единогласно" not in str(await hall.all_labels(users.ORGANISER))
    assert "тайное" in await press(hall, users.ORGANISER, callbacks.AdoptUnanimously(1, 1))
    await put_to_vote(hall)
    assert "Голоса из зала" not in await hall.all_labels(users.ORGANISER)
    for voter in VOTERS:
        await cast_secret_vote(hall, voter, "За")
    await close_voting(hall)
    await press(hall, VOTERS[0], callbacks.StartDissent(1, 1))
    await hall.says(VOTERS[0], "Срок слишком короткий")
    minutes = await read_minutes(hall)
    assert "Голосование тайное" in minutes
    assert "Срок слишком короткий" in minutes
    assert "Голосовали против" not in minutes
