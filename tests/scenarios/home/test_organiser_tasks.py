"""The desk of organisers leads: today's meeting, a quorum in danger, replies, late milestones."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meeting_ballots import hold
from tests.support.steps.meetings import CERAMICS, OBSERVER, PEOPLE, TITLE, call, gather, run, texts
from tests.support.steps.people import accepted
from tests.support.steps.roadmap import DAY_OF_ASSEMBLY, made
from tests.support.world import World

BOSS, SECOND = users.ORGANISER, users.SECOND_ORGANISER
DEADLINE = datetime(2026, 3, 12, 11, tzinfo=UTC)  # Thursday, 18:00
MORNING = datetime(2026, 3, 16, 2, tzinfo=UTC)


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """Four voters and an observer are called to Monday, 16 March; nobody has replied."""
    await gather(world)
    for number in (4, 5):
        person = 2000 + number
        world.telegram.add_person(f"Человек {number}", person_id=person)
        await accepted(world, users.participant(number), person=person)
    await call(world)
    return world


async def desk(world: World, who: int = BOSS) -> str:
    return await world.says(who, "/desk")


async def test_a_quorum_in_danger_names_three_to_phone(cluster: World) -> None:
    assert "для кворума" not in await desk(cluster), "there are two weeks to reply"
    await cluster.presses(users.APPLICANT, "Буду очно")
    cluster.clock.tick(days=8)
    await cluster.settle()
    shown = await desk(cluster)
    assert f"для кворума не хватает ответов: {TITLE}" in shown
    assert "Обещали участвовать 1, нужно 2. Позвоните:" in shown
    assert shown.count("+7") == 3
    assert "Обь-Имплант" not in shown
    await cluster.presses(BOSS, "Кто не ответил", "Напомнить: 4")
    assert "напоминание" in cluster.screen(BOSS).lower()
    await cluster.presses(PEOPLE[CERAMICS], "Буду очно")
    assert "для кворума" not in await desk(cluster)


async def test_replies_are_named_before_their_deadline(cluster: World) -> None:
    for person in (users.APPLICANT, PEOPLE[CERAMICS], 2004):
        await cluster.presses(person, "Буду очно")
    cluster.clock.tick(days=9)
    await cluster.settle()
    assert "ещё не ответили 2 организации" in await desk(cluster)
    assert "не ответили" not in await desk(cluster, PEOPLE[OBSERVER])


async def test_todays_meeting_comes_first_also_while_it_is_going_on(cluster: World) -> None:
    cluster.clock.moment = MORNING
    await cluster.settle()
    lines = (await desk(cluster)).splitlines()
    assert lines[1].startswith("— открыть регистрацию, 16 марта 2026")
    await hold(cluster, users.APPLICANT)
    again = await cluster.restart()
    assert f"— идёт собрание: {TITLE}" in (await desk(again)).splitlines()[1]
    await again.app.close()


async def test_at_the_deadline_organisers_learn_who_is_missing_and_ask_once_more(
    cluster: World,
) -> None:
    await cluster.presses(users.APPLICANT, "Буду очно")
    cluster.clock.moment = DEADLINE
    await cluster.settle()
    assert not [text for text in texts(cluster, BOSS) if "Срок ответов истёк" in text]
    cluster.clock.tick(seconds=1)
    await cluster.settle()
    for organiser in (BOSS, SECOND):
        said = cluster.screen(organiser)
        assert said.startswith(f"Срок ответов истёк: собрание «{TITLE}»")
        assert "Обещали участвовать: 1 из 4, для кворума нужно 2" in said
        assert "Не ответили: 4\n" in said
        assert "ответить можно будет до 13 марта 2026 г., пятница, 18:00" in said
    asked = await cluster.presses(BOSS, "Продлить срок и напомнить")
    assert "Напоминание отправляется" in asked
    assert "Напоминаем: ответ нужен до 13 марта" in cluster.screen(PEOPLE[CERAMICS])
    assert "Напоминаем" not in cluster.screen(users.APPLICANT)
    await cluster.presses(PEOPLE[CERAMICS], "Буду очно")
    assert "Обещали участвовать: 2 из 4" in await run(cluster)


async def test_when_two_extend_the_second_reminds_nobody_twice(cluster: World) -> None:
    cluster.clock.moment = DEADLINE
    cluster.clock.tick(seconds=1)
    await cluster.settle()
    await cluster.presses(BOSS, "Продлить срок и напомнить")
    await cluster.presses(SECOND, "Продлить срок и напомнить")
    assert "Не ответили: 5" in cluster.screen(SECOND)
    found = [text for text in texts(cluster, users.APPLICANT) if "ответ нужен до 13" in text]
    assert len(found) == 1


async def test_members_extend_nothing_and_choose_no_reminders(cluster: World) -> None:
    person = PEOPLE[OBSERVER]
    for data in ("sl:1", "sh:1", "sj:1:meeting: soon"):
        cluster.telegram.press(person, cluster.messages(person)[-1]["message_id"], data)
        await cluster.settle()
        assert "устарела" in cluster.alert(person), data


async def test_late_milestones_lead_to_their_list(world: World) -> None:
    world.clock.moment = DAY_OF_ASSEMBLY
    await made(world)
    assert "просрочен" not in await desk(world)
    world.clock.tick(days=45)
    await world.settle()
    shown = await desk(world)
    assert "просрочены 2 вехи, самая ранняя — № " in shown
    assert "Просроченные" in await world.presses(BOSS, "Просроченные: 2")
