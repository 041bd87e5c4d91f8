"""Expiry, renewal and verification of powers of attorney."""

from __future__ import annotations

from datetime import date, timedelta

import pytest

from bot.address import telegram_address
from bot.people.organisations.rules import Authority, Basis
from bot.sandbox.demo.cluster import start_and_consent
from storage.store import Store
from tests.support import users
from tests.support.steps.ballots import (
    TITLE,
    VOTER_BASE,
    add_representative,
    add_voters,
    cast_votes,
    open_ballot,
)
from tests.support.steps.meetings import open_meeting_card, open_meeting_controls, schedule_meeting
from tests.support.steps.people import (
    admit_organisation,
    download_personal_data,
    register_organisers,
)
from tests.support.world import World

ORGANISER, SECOND_ORGANISER = users.ORGANISER, users.SECOND_ORGANISER
DEPUTY, HEAD = VOTER_BASE + 2, VOTER_BASE + 92
NAME = users.participant(2).short_name
TODAY = date(2026, 3, 2)


async def _submit_power_of_attorney(
    world: World, person: int, *, number: str = "8/26", until: str = "31.12.2026"
) -> str:
    """Fill in and submit the form, which must already be open."""
    await world.says(person, f"№ {number} от 02.03.2026 до {until}")
    return await world.presses(person, "Пропустить", "Отправить")


async def test_expired_authority_can_be_renewed_from_a_refused_vote(
    world: World,
) -> None:
    await add_voters(world, 2, until=TODAY - timedelta(days=1))
    await open_ballot(world)
    await world.presses(DEPUTY, "За")
    assert "доверенность действовала по 1 марта 2026" in world.alert(DEPUTY)
    prompt = await world.presses(DEPUTY, f"Доверенность: {NAME}")
    assert "Доверенность: номер, дата и срок" in prompt
    restarted = await world.restart()
    receipt = await _submit_power_of_attorney(restarted, DEPUTY)
    assert "вы уже можете действовать от организации" in receipt
    await restarted.presses(DEPUTY, "Голосование № 1")
    await restarted.presses(DEPUTY, "За")
    assert "Голос принят" in await restarted.presses(DEPUTY, "Подтвердить голос")

    assert "чтобы никто не остался без голоса" in restarted.screen(ORGANISER)
    await restarted.presses(ORGANISER, "Проверено")
    assert "Ваши полномочия проверены" in restarted.screen(DEPUTY)
    await restarted.says(SECOND_ORGANISER, "/participants")
    mandate = await restarted.presses(SECOND_ORGANISER, NAME, "Человек 502")
    assert "Полномочия проверены: Ольга Секретарёва" in mandate
    await restarted.app.close()


async def test_power_of_attorney_is_exported_and_erased_with_personal_data(
    world: World,
) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(3))
    await world.says(users.APPLICANT, "/organisation")
    name = users.participant(3).name
    await world.presses(users.APPLICANT, "Представители: 1", name, "Новая доверенность")
    await _submit_power_of_attorney(world, users.APPLICANT)
    assert "доверенность № 8/26" in await download_personal_data(world, users.APPLICANT)
    await world.says(users.APPLICANT, "/forget")
    await world.presses(users.APPLICANT, "Да, стереть")
    assert "8/26" not in str(await world.rows("SELECT * FROM powers"))


async def test_expired_authority_can_be_renewed_at_check_in(world: World) -> None:
    await add_voters(world, 2, until=TODAY - timedelta(days=1))
    await schedule_meeting(world)
    world.clock.tick(days=13, hours=23, minutes=30)
    await open_meeting_controls(world)
    await world.presses(ORGANISER, "Открыть регистрацию")
    screen_text = await open_meeting_card(world, DEPUTY)
    assert "Ваша доверенность не действует" in screen_text
    assert "Я на месте" not in world.labels(DEPUTY)
    await world.presses(DEPUTY, f"Доверенность: {NAME}")
    await _submit_power_of_attorney(world, DEPUTY)
    await open_meeting_card(world, DEPUTY)
    assert "регистрация принята" in await world.presses(DEPUTY, "Я на месте")


async def test_expiry_warnings_come_two_weeks_before_and_on_the_last_day(
    world: World,
) -> None:
    await add_voters(world, 2)
    await add_representative(world, 2, HEAD)
    await world.says(DEPUTY, "/organisation")
    await world.presses(DEPUTY, "Представители: 2", "Человек 502", "Указать полномочия")
    await world.presses(DEPUTY, "По доверенности")
    await _submit_power_of_attorney(world, DEPUTY, until="31.03.2026")
    world.clock.tick(days=15)
    await world.settle()
    assert "действует по 31 марта 2026" in world.screen(DEPUTY)
    assert "Доверенность заканчивается: Человек 502" in world.screen(HEAD)
    assert "доверенности, срок которых вышел или выходит: 1" in await world.says(ORGANISER, "/desk")
    assert f"Человек 502 · {NAME} · действует по 31 марта" in await world.presses(
        ORGANISER, "Доверенности"
    )
    count_before = len(world.messages(HEAD))
    world.clock.tick(days=14)
    await world.settle()
    assert len(world.messages(HEAD)) == count_before + 1

    await world.presses(DEPUTY, "Новая доверенность")
    await _submit_power_of_attorney(world, DEPUTY, until="31.12.2026")
    assert "срок которых" not in await world.says(ORGANISER, "/desk")


async def test_rejected_power_of_attorney_is_reverted_with_a_reason(world: World) -> None:
    await add_voters(world, 2, until=TODAY + timedelta(days=3))
    await world.says(DEPUTY, "/desk")
    await world.presses(DEPUTY, "Новая доверенность")
    await _submit_power_of_attorney(world, DEPUTY)
    await world.presses(ORGANISER, "Не принимать")
    await world.says(ORGANISER, "Нет подписи руководителя")
    assert "Нет подписи руководителя" in world.screen(DEPUTY)
    authority_query = "SELECT proxy_until, verified_at FROM representatives"
    assert await world.rows(authority_query) == [("2026-03-05", None)]
    await world.presses(SECOND_ORGANISER, "Проверено")
    assert "уже проверены: Ольга Секретарёва" in world.alert(SECOND_ORGANISER)


@pytest.mark.parametrize("is_rejected", [True, False])
async def test_result_marks_a_vote_cast_under_rejected_authority(
    world: World, *, is_rejected: bool
) -> None:
    await add_voters(world, 2, until=TODAY - timedelta(days=1))
    await add_voters(world, 3)
    await world.says(DEPUTY, "/desk")
    await world.presses(DEPUTY, "Новая доверенность")
    await _submit_power_of_attorney(world, DEPUTY)
    await open_ballot(world)
    await cast_votes(world, {2: "За", 3: "За"})
    world.clock.tick(days=5)
    await world.settle()
    await world.says(ORGANISER, "/desk")
    await world.presses(ORGANISER, "Проверить полномочия")
    await world.presses(ORGANISER, "Не принимать" if is_rejected else "Проверено")
    if is_rejected:
        await world.says(ORGANISER, "Нет подписи руководителя")
    await world.says(VOTER_BASE + 3, "/ballots")
    result = await world.presses(VOTER_BASE + 3, TITLE)
    assert (f"которые потом не приняли: {NAME}." in result) is is_rejected


async def _demote_deputy_to_contact(world: World) -> None:

    def update_authority(store: Store) -> None:
        person = store.people.find_by_address(telegram_address(DEPUTY))
        assert person is not None
        (organisation,) = store.organisations.list_for_person(person.id)
        (representative,) = store.organisations.list_representatives(organisation.id)
        store.authority_claims._set_authority(representative.id, Authority(Basis.CONTACT))

    await world.app.database.transaction(update_authority)


@pytest.mark.parametrize("is_founding", [True, False])
async def test_sole_contacts_claim_takes_effect_after_a_day_unless_a_ballot_has_opened(
    world: World, *, is_founding: bool
) -> None:
    await add_voters(world, 2)
    await _demote_deputy_to_contact(world)
    await world.says(DEPUTY, "/organisation")
    await world.presses(DEPUTY, "Указать полномочия", "Руководитель")
    assert "самое позднее — 3 марта 2026" in await world.presses(DEPUTY, "Отправить")
    if not is_founding:
        await open_ballot(world)
    assert await world.rows("SELECT authority FROM representatives") == [("contact",)]
    world.clock.tick(hours=24)
    await world.settle()
    notice = "Ваши полномочия действуют" if is_founding else "Укажите полномочия ещё раз"
    assert notice in world.screen(DEPUTY)
    mandate = ("head", 1) if is_founding else ("contact", 0)
    assert await world.rows("SELECT authority, is_voting FROM representatives") == [mandate]


async def test_contact_with_a_voting_colleague_must_be_verified(world: World) -> None:
    await add_voters(world, 2)
    await _demote_deputy_to_contact(world)
    await add_representative(world, 2, HEAD)
    await world.says(DEPUTY, "/organisation")
    await world.presses(DEPUTY, "Указать полномочия", "Руководитель")
    receipt = await world.presses(DEPUTY, "Отправить")
    assert "когда полномочия проверит её основной представитель" in receipt
    world.clock.tick(days=3)
    await world.settle()
    authority_query = "SELECT authority, is_voting FROM representatives ORDER BY id"
    assert await world.rows(authority_query) == [("contact", 0), ("head", 1)]
    await world.presses(HEAD, "Проверено")
    assert await world.rows(authority_query) == [("head", 0), ("head", 1)]


async def test_holder_and_outsiders_cannot_verify_a_power_of_attorney(world: World) -> None:
    await add_voters(world, 2, 24, until=TODAY + timedelta(days=3))
    await world.says(DEPUTY, "/desk")
    await world.presses(DEPUTY, "Новая доверенность")
    await _submit_power_of_attorney(world, DEPUTY)
    await start_and_consent(world, users.STRANGER)
    for person in (DEPUTY, users.STRANGER, VOTER_BASE + 24):
        message_id = world.messages(person)[-1]["message_id"]
        for data in ("hy:1", "ho:1", "hs:1", "hn:1"):
            world.telegram.press(person, message_id, data)
            await world.settle()
            assert world.alert(person)
            assert "№ 8/26" not in world.screen(person) or person == DEPUTY
    assert await world.rows("SELECT settled_at FROM powers") == [(None,)]


async def test_renewal_in_english(world: World) -> None:
    await add_voters(world, 2, until=TODAY - timedelta(days=1))
    await world.says(DEPUTY, "/language")
    await world.presses(DEPUTY, "English")
    await open_ballot(world)
    await world.presses(DEPUTY, "For")
    assert "your power of attorney was valid until 1 March 2026" in world.alert(DEPUTY)
    await world.presses(DEPUTY, f"Authority: {NAME}")
    await world.says(DEPUTY, "8/26", "02.03.2026", "31.12.2026")
    assert "you can now act for" in await world.presses(DEPUTY, "Skip", "Send")
