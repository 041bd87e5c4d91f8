"""Organisers enter the votes cast by a show of hands at a meeting."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.ballots import TITLE
from tests.support.steps.meeting_ballots import (
    close_voting,
    confirm_results,
    draft_motion,
    invite_three_voters,
    open_check_in,
    put_to_vote,
)
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    REPRESENTATIVES,
    close_meeting,
    open_meeting_controls,
)
from tests.support.world import World

FIRST_VOTER, SECOND_VOTER = REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]
MAKER_NAME, CERAMICS_NAME = "ООО «Обь-Имплант»", "ООО «Приобская биокерамика»"


@cached_step
async def open_the_ballot(world: World) -> None:
    await draft_motion(world)
    await open_check_in(world, FIRST_VOTER)
    third = users.participant(4).short_name
    await world.presses(users.ORGANISER, f"Отметить: {CERAMICS_NAME}", f"Отметить: {third}")
    await put_to_vote(world)


@pytest.fixture
async def cluster(world: World) -> World:
    """A ballot is open; one voter checked in unaided and an organiser checked in two."""
    await invite_three_voters(world)
    await open_the_ballot(world)
    return world


async def test_manual_votes_count_and_are_marked_in_results_and_minutes(
    cluster: World,
) -> None:
    await cluster.presses(FIRST_VOTER, "За", "Подтвердить голос")
    await open_meeting_controls(cluster)
    confirmation = await cluster.presses(users.ORGANISER, "Закрыть голосование")
    assert "Не внесены голоса 2 организаций" in confirmation
    assert "Ещё без голоса: 2" in await cluster.presses(users.ORGANISER, "Голоса из зала")
    assert MAKER_NAME not in str(cluster.labels(users.ORGANISER)), "it votes in the bot"
    table = await cluster.presses(users.ORGANISER, CERAMICS_NAME, "Против")
    assert f"{CERAMICS_NAME} · Против" in table
    assert users.participant(4).short_name in cluster.labels(users.ORGANISER)
    tally = await cluster.presses(users.ORGANISER, "Остальные (1): «За»", "Да, внести голоса")
    assert "За: 1\nПротив: 1\nВоздержались: 0\nЕщё без голоса: 0" in tally

    assert f"{CERAMICS_NAME}\n\nГолос «Против»" in cluster.screen(SECOND_VOTER)
    confirmation = await cluster.presses(
        SECOND_VOTER, "Оспорить", "Проголосовать самим", "Воздержаться"
    )
    assert "внесли за вас по поднятой руке: «Против»" in confirmation
    await cluster.presses(SECOND_VOTER, "Подтвердить голос")

    await close_voting(cluster)
    await confirm_results(cluster)
    assert "решение принято" in cluster.screen(SECOND_VOTER)
    names = await cluster.presses(SECOND_VOTER, "Голоса поимённо")
    assert (
        f"{users.participant(4).short_name} · За · внесено за участника: по поднятой руке" in names
    )
    await cluster.execute("UPDATE attendance SET mode = 'online'")
    names = await cluster.presses(SECOND_VOTER, "Итоги", "Голоса поимённо")
    assert "внесено за участника: по видеосвязи" in names, "an online vote is not a show of hands"
    assert f"{CERAMICS_NAME} · Воздержаться\n" in f"{names}\n"
    minutes = await close_meeting(cluster)
    assert "Голоса внесены за участников:\n" in minutes
    assert f"{users.participant(4).short_name} — «за» (по видеосвязи)" in minutes
    entries = [str(row[0]) for row in await cluster.rows("SELECT entry FROM journal")]
    assert sum('"action":"vote entered"' in entry for entry in entries) == 2


async def test_only_attendees_are_reminded_to_vote(cluster: World) -> None:
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Регистрация", "ООО «Приобская")
    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, TITLE)
    listing = await cluster.presses(users.ORGANISER, "Кто не проголосовал")
    assert "Не ответили: 2" in listing
    assert CERAMICS_NAME not in listing
    message_count = len(cluster.messages(SECOND_VOTER))
    assert "Его получат 2 человека" in await cluster.presses(users.ORGANISER, "Напомнить: 2")
    assert len(cluster.messages(SECOND_VOTER)) == message_count


async def test_organiser_cannot_overwrite_an_organisations_own_vote(cluster: World) -> None:
    await cluster.presses(SECOND_VOTER, "За", "Подтвердить голос")
    restarted = await cluster.restart()
    last_message_id = restarted.messages(users.ORGANISER)[-1]["message_id"]
    restarted.telegram.press(users.ORGANISER, last_message_id, "kr:1:2:hand:against")
    await restarted.settle()
    assert "уже проголосовала сама" in restarted.alert(users.ORGANISER)
    assert await restarted.rows("SELECT organisation_id, choice FROM votes") == [(2, "for")]
    await restarted.app.close()


async def test_bulk_entry_keeps_vote_cast_after_the_screen_was_shown(cluster: World) -> None:
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Голоса из зала")
    await cluster.presses(SECOND_VOTER, "Против", "Подтвердить голос")
    await cluster.presses(users.ORGANISER, "Остальные (3): «За»", "Да, внести голоса")
    votes = await cluster.rows("SELECT choice FROM votes ORDER BY organisation_id")
    assert votes == [("for",), ("against",), ("for",)]
    assert f"{MAKER_NAME}\n\nГолос «За»" in cluster.screen(FIRST_VOTER)
    assert "Остальные" not in str(cluster.labels(users.ORGANISER))


async def test_bulk_entry_is_refused_when_attendance_has_changed(cluster: World) -> None:
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Голоса из зала", "Остальные (3): «За»")
    await open_meeting_controls(cluster, person=users.SECOND_ORGANISER)
    await cluster.presses(users.SECOND_ORGANISER, "Регистрация", "ООО «Приобская")
    await cluster.presses(users.ORGANISER, "Да, внести голоса")
    assert "Список присутствующих изменился" in cluster.alert(users.ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(0,)]
    await cluster.presses(users.ORGANISER, "Остальные (2): «За»", "Да, внести голоса")
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(2,)]
