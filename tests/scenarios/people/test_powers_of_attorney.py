"""A power of attorney ends: people hear of it, and the refusal itself leads to the next one."""

from __future__ import annotations

from datetime import date, timedelta

from bot.address import telegram_address
from bot.people.organisations.rules import Authority, Basis
from bot.sandbox.demo.cluster import enter
from storage.store import Store
from tests.support import users
from tests.support.steps.ballots import FIRST, call, seat, seat_voters
from tests.support.steps.meetings import call as call_meeting
from tests.support.steps.meetings import card, run
from tests.support.steps.people import accepted, own_file, seat_organisers
from tests.support.world import World

BOSS, SECOND = users.ORGANISER, users.SECOND_ORGANISER
DEPUTY, HEAD = FIRST + 2, FIRST + 92
NAME = users.participant(2).short_name
TODAY = date(2026, 3, 2)


async def _state(world: World, who: int, *, number: str = "8/26", until: str = "31.12.2026") -> str:
    """Fill in the short form that the button has opened."""
    await world.says(who, f"№ {number} от 02.03.2026 до {until}")
    return await world.presses(who, "Пропустить", "Отправить")


async def test_the_refusal_of_a_vote_leads_to_a_new_power_of_attorney_and_back(
    world: World,
) -> None:
    await seat_voters(world, 2, until=TODAY - timedelta(days=1))
    await call(world)
    await world.presses(DEPUTY, "За")
    assert "доверенность действовала по 1 марта 2026" in world.alert(DEPUTY)
    asked = await world.presses(DEPUTY, f"Доверенность: {NAME}")
    assert "Доверенность: номер, дата и срок" in asked
    again = await world.restart()
    sent = await _state(again, DEPUTY)
    assert "вы уже можете действовать от организации" in sent
    await again.presses(DEPUTY, "Голосование № 1")
    await again.presses(DEPUTY, "За")
    assert "Голос принят" in await again.presses(DEPUTY, "Подтвердить голос")

    assert "чтобы никто не остался без голоса" in again.screen(BOSS)
    await again.presses(BOSS, "Проверено")
    assert "Ваши полномочия проверены" in again.screen(DEPUTY)
    await again.says(SECOND, "/participants")
    mandate = await again.presses(SECOND, NAME, "Человек 502")
    assert "Полномочия проверены: Ольга Секретарёва" in mandate
    await again.app.close()


async def test_the_file_of_a_person_says_what_they_stated_and_an_erasure_forgets_it(
    world: World,
) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(3))
    await world.says(users.APPLICANT, "/organisation")
    name = users.participant(3).name
    await world.presses(users.APPLICANT, "Представители: 1", name, "Новая доверенность")
    await _state(world, users.APPLICANT)
    assert "доверенность № 8/26" in await own_file(world, users.APPLICANT)
    await world.says(users.APPLICANT, "/forget")
    await world.presses(users.APPLICANT, "Да, стереть")
    assert "8/26" not in str(await world.rows("SELECT * FROM powers"))


async def test_the_refusal_at_a_meeting_leads_there_too(world: World) -> None:
    await seat_voters(world, 2, until=TODAY - timedelta(days=1))
    await call_meeting(world)
    world.clock.tick(days=13, hours=23, minutes=30)
    await run(world)
    await world.presses(BOSS, "Открыть регистрацию")
    shown = await card(world, DEPUTY)
    assert "Ваша доверенность не действует" in shown
    assert "Я на месте" not in world.labels(DEPUTY)
    await world.presses(DEPUTY, f"Доверенность: {NAME}")
    await _state(world, DEPUTY)
    await card(world, DEPUTY)
    assert "регистрация принята" in await world.presses(DEPUTY, "Я на месте")


async def test_everybody_concerned_is_warned_two_weeks_before_and_on_the_last_day(
    world: World,
) -> None:
    await seat_voters(world, 2)
    await seat(world, 2, HEAD)
    await world.says(DEPUTY, "/organisation")
    await world.presses(DEPUTY, "Представители: 2", "Человек 502", "Указать полномочия")
    await world.presses(DEPUTY, "По доверенности")
    await _state(world, DEPUTY, until="31.03.2026")
    world.clock.tick(days=15)
    await world.settle()
    assert "действует по 31 марта 2026" in world.screen(DEPUTY)
    assert "Доверенность заканчивается: Человек 502" in world.screen(HEAD)
    assert "доверенности, срок которых вышел или выходит: 1" in await world.says(BOSS, "/desk")
    assert f"Человек 502, {NAME}: действует по 31 марта" in await world.presses(
        BOSS, "Доверенности"
    )
    told = len(world.messages(HEAD))
    world.clock.tick(days=14)
    await world.settle()
    assert len(world.messages(HEAD)) == told + 1

    await world.presses(DEPUTY, "Новая доверенность")
    await _state(world, DEPUTY, until="31.12.2026")
    assert "срок которых" not in await world.says(BOSS, "/desk")


async def test_what_is_not_accepted_ends_with_its_reason(world: World) -> None:
    await seat_voters(world, 2, until=TODAY + timedelta(days=3))
    await world.says(DEPUTY, "/desk")
    await world.presses(DEPUTY, "Новая доверенность")
    await _state(world, DEPUTY)
    await world.presses(BOSS, "Не принимать")
    await world.says(BOSS, "Нет подписи руководителя")
    assert "Нет подписи руководителя" in world.screen(DEPUTY)
    held = "SELECT proxy_until, verified_at FROM representatives"
    assert await world.rows(held) == [("2026-03-05", None)]
    await world.presses(SECOND, "Проверено")
    assert "уже проверены: Ольга Секретарёва" in world.alert(SECOND)


async def _name_contact(world: World) -> None:
    """Let the deputy be on the card as a contact only."""

    def unit(store: Store) -> None:
        person = store.people.find_by_address(telegram_address(DEPUTY))
        assert person is not None
        (known,) = store.organisations.list_for_person(person.id)
        (own,) = store.organisations.list_representatives(known.id)
        store.authority_claims._set_authority(own.id, Authority(Basis.CONTACT))

    await world.app.database.transaction(unit)


async def test_a_contact_says_that_they_are_the_head_and_waits_a_day_at_most(
    world: World,
) -> None:
    await seat_voters(world, 2)
    await _name_contact(world)
    await call(world)
    await world.says(DEPUTY, "/organisation")
    await world.presses(DEPUTY, "Указать полномочия", "Руководитель")
    assert "самое позднее — 3 марта 2026" in await world.presses(DEPUTY, "Отправить")
    assert await world.rows("SELECT authority FROM representatives") == [("contact",)]
    world.clock.tick(hours=24)
    await world.settle()
    assert "Ваши полномочия действуют" in world.screen(DEPUTY)
    assert await world.rows("SELECT authority, is_voting FROM representatives") == [("head", 1)]


async def test_a_contact_beside_a_voting_colleague_waits_for_the_check(world: World) -> None:
    await seat_voters(world, 2)
    await _name_contact(world)
    await seat(world, 2, HEAD)
    await world.says(DEPUTY, "/organisation")
    await world.presses(DEPUTY, "Указать полномочия", "Руководитель")
    sent = await world.presses(DEPUTY, "Отправить")
    assert "когда полномочия проверит её основной представитель" in sent
    world.clock.tick(days=3)
    await world.settle()
    who = "SELECT authority, is_voting FROM representatives ORDER BY id"
    assert await world.rows(who) == [("contact", 0), ("head", 1)]
    await world.presses(HEAD, "Проверено")
    assert await world.rows(who) == [("head", 0), ("head", 1)]


async def test_nobody_checks_their_own_word_and_strangers_see_nothing(world: World) -> None:
    await seat_voters(world, 2, 24, until=TODAY + timedelta(days=3))
    await world.says(DEPUTY, "/desk")
    await world.presses(DEPUTY, "Новая доверенность")
    await _state(world, DEPUTY)
    await enter(world, users.STRANGER)
    for person in (DEPUTY, users.STRANGER, FIRST + 24):
        newest = world.messages(person)[-1]["message_id"]
        for data in ("hy:1", "ho:1", "hs:1", "hn:1"):
            world.telegram.press(person, newest, data)
            await world.settle()
            assert world.alert(person)
            assert "№ 8/26" not in world.screen(person) or person == DEPUTY
    assert await world.rows("SELECT settled_at FROM powers") == [(None,)]


async def test_an_english_reader_is_led_from_the_refusal_to_the_vote(world: World) -> None:
    await seat_voters(world, 2, until=TODAY - timedelta(days=1))
    await world.says(DEPUTY, "/language")
    await world.presses(DEPUTY, "English")
    await call(world)
    await world.presses(DEPUTY, "For")
    assert "your power of attorney was valid until 1 March 2026" in world.alert(DEPUTY)
    await world.presses(DEPUTY, f"Authority: {NAME}")
    await world.says(DEPUTY, "8/26", "02.03.2026", "31.12.2026")
    assert "you can act for" in await world.presses(DEPUTY, "Skip", "Send")
