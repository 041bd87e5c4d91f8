"""Whoever voted against what was adopted has a dissenting opinion recorded."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.ballots import FIRST, TITLE, call, everybody_votes, seat_voters
from tests.support.steps.callbacks import answers_to
from tests.support.steps.meeting_ballots import finish, hold, prepare, put, vote
from tests.support.steps.meetings import CERAMICS, MAKER, PEOPLE, approve, gather, run
from tests.support.steps.meetings import call as call_meeting
from tests.support.steps.people import accepted, own_file
from tests.support.world import World

ONE, TWO = PEOPLE[MAKER], PEOPLE[CERAMICS]
CERAMICS_NAME = "ООО «Приобская биокерамика»"
WORDS = "Считаем срок нереальным"
THIRD = 2004


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """A meeting has adopted something by two votes to one."""
    await gather(world)
    world.telegram.add_person("Третий", person_id=THIRD)
    await accepted(world, users.participant(4), person=THIRD)
    await call_meeting(world)
    await prepare(world)
    await hold(world, ONE, TWO, THIRD)
    await put(world)
    await vote(world, ONE, "За")
    await vote(world, THIRD, "За")
    await vote(world, TWO, "Против")
    await finish(world)
    return world


async def test_an_opinion_is_recorded_read_and_changed(cluster: World) -> None:
    assert "Особое мнение" not in cluster.labels(ONE)
    await cluster.presses(TWO, "Особое мнение")
    again = await cluster.restart()
    await again.says(TWO, WORDS)
    assert f"Особое мнение записано: {CERAMICS_NAME}" in str(again.messages(TWO))
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert f"{CERAMICS_NAME} просит записать особое мнение" in again.screen(organiser)
    await again.presses(TWO, "Изменить особое мнение")
    await again.says(TWO, "Срок нужно продлить до осени")
    await again.says(ONE, "/ballots")
    result = await again.presses(ONE, TITLE)
    assert f"Особое мнение, {CERAMICS_NAME}: Срок нужно продлить до осени" in result
    assert WORDS not in result
    assert WORDS in await own_file(again, TWO)
    await again.app.close()


async def test_approved_minutes_take_no_opinion(cluster: World) -> None:
    await cluster.presses(TWO, "Особое мнение")
    await run(cluster)
    await cluster.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    await approve(cluster)
    refused = await cluster.says(TWO, WORDS)
    assert "уже утверждён" in refused
    assert await cluster.rows("SELECT COUNT(*) FROM dissents") == [(0,)]


async def test_only_who_was_against_has_one_recorded(cluster: World) -> None:
    await enter(cluster, users.STRANGER)
    for person, organisation in ((ONE, 1), (ONE, 2), (users.STRANGER, 2)):
        newest = cluster.messages(person)[-1]["message_id"]
        cluster.telegram.press(person, newest, f"bh:1:{organisation}")
        await cluster.settle()
        assert "которая голосовала против" in cluster.alert(person)
        cluster.clock.tick(seconds=10)


async def test_a_ballot_without_a_meeting_takes_one_for_three_days(world: World) -> None:
    await seat_voters(world, 2, 3, 4)
    await call(world)
    await everybody_votes(world, {2: "За", 3: "За", 4: "Против"})
    await world.says(FIRST + 4, "/language")
    await world.presses(FIRST + 4, "English")
    world.clock.tick(days=5)
    await world.settle()
    await world.presses(FIRST + 4, "Dissenting opinion")
    said = await world.says(FIRST + 4, "We need more time")
    assert "Dissenting opinion recorded" in said
    world.clock.tick(days=3)
    newest = world.messages(FIRST + 4)[-1]["message_id"]
    world.telegram.press(FIRST + 4, newest, "bh:1:3")
    await world.settle()
    assert "within 3 days" in world.alert(FIRST + 4)


async def test_notes_on_an_item_that_is_not_on_the_agenda_are_refused(cluster: World) -> None:
    for alert, _ in await answers_to(cluster, users.ORGANISER, ["mf:1:z", "yk:1:z:noted"]):
        assert "Такого пункта в повестке нет" in alert
