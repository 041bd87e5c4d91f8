"""Votes that came by telephone or on paper are entered; their organisations may change them."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.ballots import FIRST, TITLE, call, seat_voters, vote
from tests.support.world import World

ONE, TWO = FIRST + 2, FIRST + 3
CERAMICS = "ООО «Приобская биокерамика»"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """A ballot without a meeting is open to three participants; one of them has voted."""
    await seat_voters(world, 2, 3, 4)
    await call(world)
    await vote(world, ONE, "За")
    return world


async def _enter_list(world: World, way: str) -> str:
    await world.says(users.ORGANISER, "/ballots")
    return await world.presses(users.ORGANISER, TITLE, "Внести голос", way)


async def test_a_vote_by_telephone_counts_and_is_marked_as_such(cluster: World) -> None:
    asked = await _enter_list(cluster, "По телефону")
    assert "По телефону: кто проголосовал?" in asked
    assert "ООО «Обь-Имплант»" not in asked, "it has voted by itself"
    place = next(line[0] for line in asked.splitlines() if CERAMICS in line)
    assert f"{CERAMICS}: какой голос?" in await cluster.presses(users.ORGANISER, place)
    again = await cluster.restart()
    assert f"Голос внесён: {CERAMICS} — «Против»" in await again.presses(users.ORGANISER, "Против")
    told = again.screen(TWO)
    assert f"Организатор внёс голос: {CERAMICS} — «Против»" in told
    assert "со слов по телефону" in told

    again.clock.tick(days=5)
    await again.settle()
    assert "Голосов внесено организаторами: 1." in again.screen(ONE)
    names = await again.presses(ONE, "Голоса поимённо")
    assert f"{CERAMICS} — Против (внесено организатором: по телефону)" in names
    await again.app.close()


async def test_the_organisation_changes_what_was_entered_and_then_it_stands(
    cluster: World,
) -> None:
    asked = await _enter_list(cluster, "На бумаге")
    place = next(line[0] for line in asked.splitlines() if CERAMICS in line)
    await cluster.presses(users.ORGANISER, place, "Против")
    sure = await cluster.presses(TWO, "Изменить голос", "За")
    assert "организатор внёс с бумаги: «Против»" in sure
    await cluster.presses(TWO, "Подтвердить голос")
    newest = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, newest, "kr:1:2:phone:against")
    await cluster.settle()
    assert "уже проголосовала сама" in cluster.alert(users.ORGANISER)
    votes = "SELECT organisation_id, choice, ground FROM votes WHERE superseded_at IS NULL"
    assert await cluster.rows(votes) == [(1, "for", ""), (2, "for", "")]


async def test_two_organisers_enter_the_same_vote_once(cluster: World) -> None:
    both = (users.ORGANISER, users.SECOND_ORGANISER)
    for organiser in both:
        newest = cluster.messages(organiser)[-1]["message_id"]
        cluster.telegram.press(organiser, newest, "kr:1:2:phone:for")
    await cluster.settle()
    assert await cluster.rows("SELECT COUNT(*) FROM votes WHERE ground = 'phone'") == [(1,)]
    told = [m for m in cluster.messages(TWO) if "Организатор внёс голос" in m["text"]]
    assert len(told) == 1


async def test_nobody_else_enters_votes(cluster: World) -> None:
    await enter(cluster, users.STRANGER)
    for person in (ONE, users.STRANGER):
        newest = cluster.messages(person)[-1]["message_id"]
        for press in ("ki:1:0:phone", "km:1:2:phone", "kr:1:2:phone:for"):
            cluster.telegram.press(person, newest, press)
            await cluster.settle()
            assert "устарела" in cluster.alert(person)
            cluster.clock.tick(seconds=10)
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(1,)]


async def test_it_is_said_in_english_too(cluster: World) -> None:
    await cluster.says(TWO, "/language")
    await cluster.presses(TWO, "English")
    await _enter_list(cluster, "На бумаге")
    newest = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, newest, "kr:1:2:paper:for")
    await cluster.settle()
    assert f"An organiser has entered a vote: {CERAMICS} — “For”" in cluster.screen(TWO)
    assert "It was entered from paper." in cluster.screen(TWO)
