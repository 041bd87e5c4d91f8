"""Somebody tries to use a right against the cluster: alone, it does not work."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import describe_organisation, introduce_oneself
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps import ballots
from tests.support.steps.ballots import FIRST
from tests.support.steps.people import apply
from tests.support.world import World

MAKER = 2
DIRECTOR, DEPUTY = FIRST + MAKER, 777
BOSS, SECOND = users.ORGANISER, users.SECOND_ORGANISER


@pytest.fixture
@played_once
async def voting(world: World) -> World:
    """An open ballot in which three organisations may vote; the maker is for it."""
    await ballots.seat_voters(world, MAKER, 3, 4)
    await ballots.seat(world, MAKER, DEPUTY)
    await ballots.call(world)
    await ballots.vote(world, DIRECTOR, "За")
    return world


async def _apply_to_join(world: World, person: int, *, inn: str) -> None:
    await world.says(person, "/menu")
    await world.presses(person, "Подать заявку")
    await world.says(person, inn)
    await world.presses(person, "Стать представителем")
    maker = users.participant(MAKER)
    await introduce_oneself(world, maker, person=person, today=world.clock.now().date())
    await world.presses(person, "Отправить")


async def _press(world: World, person: int, *data: str) -> None:
    """Press buttons that were never shown, as a script can."""
    newest = world.messages(person)[-1]["message_id"]
    for one in data:
        world.telegram.press(person, newest, one)
        await world.settle()


async def _counted(world: World) -> list[tuple[object, ...]]:
    return await world.rows("SELECT choice FROM votes WHERE superseded_at IS NULL")


async def test_an_organiser_who_joins_a_foreign_organisation_does_not_accept_himself(
    voting: World,
) -> None:
    await _apply_to_join(voting, BOSS, inn=users.participant(MAKER).inn)
    [(number,)] = await voting.rows("SELECT MAX(id) FROM applications")
    await _press(voting, BOSS, f"da:{number}")
    assert "По вашей заявке решает другой человек" in voting.alert(BOSS)
    await _press(voting, SECOND, f"da:{number}")
    assert "решаете не вы" in voting.alert(SECOND)
    assert await voting.rows("SELECT COUNT(*) FROM representatives") == [(4,)]
    assert await _counted(voting) == [("for",)]

    await voting.presses(DIRECTOR, "Принять")
    assert await voting.rows("SELECT COUNT(*) FROM representatives") == [(5,)]


async def _invent(world: World, person: int, number: int) -> None:
    """Apply for one more organisation, whatever the menu shows first."""
    who, today = users.participant(number), world.clock.now().date()
    await world.says(person, "/menu")
    is_first = "Подать заявку" in world.labels(person)
    if not is_first:
        await world.says(person, "/organisation")
    await world.presses(person, "Подать заявку" if is_first else "Добавить организацию")
    await describe_organisation(world, who, person=person)
    await introduce_oneself(world, who, person=person, today=today)
    await world.presses(person, "Отправить")


async def test_one_account_gets_no_votes_with_invented_organisations(world: World) -> None:
    await ballots.seat_voters(world, MAKER)
    for number in (3, 4, 5):
        await _invent(world, BOSS, number)
        [(application,)] = await world.rows("SELECT MAX(id) FROM applications")
        await _press(world, BOSS, f"da:{application}")
        assert await world.rows("SELECT COUNT(*) FROM organisations") == [(number - 2,)]
        await world.presses(SECOND, "Принять")
    told = str([message["text"] for message in world.messages(SECOND)])
    assert "теперь представляет несколько организаций" in told
    await _press(world, BOSS, "pa:99", "py:2:1")
    assert await world.rows("SELECT SUM(votes) FROM organisations") == [(1,)]


async def test_a_dismissed_deputy_votes_no_more(voting: World) -> None:
    await voting.says(DIRECTOR, "/organisation")
    await voting.presses(DIRECTOR, "Представители: 2", "Человек 777", "Прекратить полномочия")
    await voting.says(DIRECTOR, "Уволен 2 марта")
    await voting.presses(DIRECTOR, "Прекратить полномочия")
    told = voting.screen(DEPUTY)
    assert "Вы больше не представляете организацию ООО «Обь-Имплант»" in told
    assert "Уволен 2 марта" in told
    await voting.presses(DEPUTY, "Против")
    assert "Голосовать могут" in voting.alert(DEPUTY) + voting.screen(DEPUTY)
    assert await _counted(voting) == [("for",)]


async def test_forgetting_oneself_does_not_reset_the_limit_of_applications(world: World) -> None:
    await ballots.seat_voters(world)
    for number in (3, 4, 5, 7):
        await apply(world, users.participant(number))
        if "Заявка отправлена" in world.screen(users.APPLICANT):
            await world.says(users.APPLICANT, "/forget")
            await world.presses(users.APPLICANT, "Да, стереть")
    assert "За сутки можно отправить не больше 3 заявок" in world.alert(users.APPLICANT)
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(3,)]
    kept = await world.rows("SELECT sender FROM forgotten_applications")
    assert len(kept) == 3
    assert str(users.APPLICANT) not in str(kept)

    world.clock.tick(hours=24)
    await world.presses(users.APPLICANT, "Отправить")
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(4,)]
