"""Organisers enter votes received by phone or on paper; organisations can change them."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.ballots import TITLE, VOTER_BASE, add_voters, cast_vote, open_ballot
from tests.support.steps.meeting_ballots import confirm_results
from tests.support.world import World

VOTER_2, VOTER_3 = VOTER_BASE + 2, VOTER_BASE + 3
CERAMICS_NAME = "ООО «Приобская биокерамика»"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A ballot without a meeting is open to three participants; one of them has voted."""
    await add_voters(world, 2, 3, 4)
    await open_ballot(world)
    await cast_vote(world, VOTER_2, "За")
    return world


async def _open_manual_votes(world: World, source_label: str) -> str:
    await world.says(users.ORGANISER, "/ballots")
    return await world.presses(users.ORGANISER, TITLE, "Внести голос", source_label)


async def test_phone_vote_counts_and_is_marked_as_manual(cluster: World) -> None:
    prompt = await _open_manual_votes(cluster, "По телефону")
    assert "По телефону: кто проголосовал?" in prompt
    assert "ООО «Обь-Имплант»" not in prompt, "it has already voted"
    assert f"{CERAMICS_NAME}: какой голос?" in await cluster.presses(users.ORGANISER, CERAMICS_NAME)
    restarted = await cluster.restart()
    assert f"Голос внесён: {CERAMICS_NAME} — «Против»" in await restarted.presses(
        users.ORGANISER, "Против"
    )
    notice = restarted.screen(VOTER_3)
    assert f"{CERAMICS_NAME}\n\nГолос «Против»" in notice
    assert "со слов по телефону" in notice

    restarted.clock.tick(days=5)
    await restarted.settle()
    await confirm_results(restarted)
    assert "Голосов внесено за участников: 1." in restarted.screen(VOTER_2)
    names = await restarted.presses(VOTER_2, "Голоса поимённо")
    assert f"{CERAMICS_NAME} · Против · внесено за участника: по телефону" in names
    await restarted.app.close()


async def test_own_vote_replaces_manual_vote_and_cannot_be_overwritten(
    cluster: World,
) -> None:
    await _open_manual_votes(cluster, "На бумаге")
    await cluster.presses(users.ORGANISER, CERAMICS_NAME, "Против")
    confirmation = await cluster.presses(VOTER_3, "Оспорить", "Проголосовать самим", "За")
    assert "внесли за вас с бумаги: «Против»" in confirmation
    await cluster.presses(VOTER_3, "Подтвердить голос")
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, last_message_id, "kr:1:2:phone:against")
    await cluster.settle()
    assert "уже проголосовала сама" in cluster.alert(users.ORGANISER)
    votes = "SELECT organisation_id, choice, ground FROM votes WHERE superseded_at IS NULL"
    assert await cluster.rows(votes) == [(1, "for", ""), (2, "for", "")]


async def test_same_vote_entered_by_two_organisers_is_recorded_once(cluster: World) -> None:
    organisers = (users.ORGANISER, users.SECOND_ORGANISER)
    for organiser in organisers:
        last_message_id = cluster.messages(organiser)[-1]["message_id"]
        cluster.telegram.press(organiser, last_message_id, "kr:1:2:phone:for")
    await cluster.settle()
    assert await cluster.rows("SELECT COUNT(*) FROM votes WHERE ground = 'phone'") == [(1,)]
    notices = [m for m in cluster.messages(VOTER_3) if "Запись за вашу организацию" in m["text"]]
    assert len(notices) == 1


async def test_manual_vote_notice_in_english(cluster: World) -> None:
    await cluster.says(VOTER_3, "/language")
    await cluster.presses(VOTER_3, "English")
    await _open_manual_votes(cluster, "На бумаге")
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, last_message_id, "kr:1:2:paper:for")
    await cluster.settle()
    assert f"Entered for {CERAMICS_NAME}\n\nVote “For”" in cluster.screen(VOTER_3)
    assert "from paper. Entered by: Ольга Секретарёва." in cluster.screen(VOTER_3)
