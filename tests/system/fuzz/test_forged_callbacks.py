"""Forged, malformed and stale callback data cannot bypass permissions."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.steps.application_form import fill_application_until
from tests.support.steps.callbacks import OUTDATED_ALERT, dispatch_callbacks
from tests.support.steps.people import (
    add_colleague,
    admit_organisation,
    register_organisers,
    submit_application,
)
from tests.support.world import World

APPLICANT = users.APPLICANT
CHECKED_TABLES = (
    "people",
    "consents",
    "organisations",
    "organisation_history",
    "representatives",
    "applications",
    "organisers",
    "proposals",
    "outbox",
    "journal",
)
MALFORMED_CALLBACKS = (
    "",
    ":",
    "x",
    "da",
    "da:",
    "da:-1",
    "da:0x1",
    "da: 1",
    "da:1:2",
    "da:01",
    "da:zzzzzzzzzzzzzzzz",
    "da:\u0661",
    "DA:1",
    "принять:1",
    "el:ru:",
    "el:de:",
    "ea:ru:'; DROP TABLE people; --",
    "fd:0:0:../../etc/passwd",
    "fd:0:0:application",
    "fa:0:" + "9" * 46,
    "\N{PILE OF POO}" * 16,
    '{"update_id":1}',
    "null",
    "page:0:",
    "page:0:da:3",
    "more:zz:page:0:more:1:da:3",
)


async def snapshot(world: World) -> dict[str, list[tuple[object, ...]]]:
    return {table: await world.rows(f"SELECT * FROM {table}") for table in CHECKED_TABLES}


async def send_callbacks(world: World, person: int, callbacks: list[str]) -> None:
    """Send each callback as if it came from the bot's latest message."""
    message_id = world.messages(person)[-1]["message_id"]
    for data in callbacks:
        world.telegram.press(person, message_id, data)
    await world.settle()


@pytest.mark.parametrize("person", [users.STRANGER, APPLICANT])
async def test_malformed_callbacks_change_nothing(world: World, person: int) -> None:
    await set_up_pending_applications(world)
    await world.starts(person)
    before = await snapshot(world)
    await dispatch_callbacks(world, person, list(MALFORMED_CALLBACKS))
    assert await snapshot(world) == before
    assert await world.rows("SELECT error_code FROM handled_updates WHERE error_code <> ''") == []


async def set_up_pending_applications(world: World) -> None:
    """Accept one organisation; leave a colleague's and a newcomer's applications pending."""
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    await add_colleague(world, users.participant(2))
    world.telegram.add_person("Ждана", person_id=402)
    await submit_application(world, users.participant(3), person=402)


def alert_texts(world: World, person: int) -> list[str]:
    return [alert["text"] for alert in world.telegram.alerts(person)]


async def test_callback_without_a_message_is_ignored(world: World) -> None:
    await set_up_pending_applications(world)
    before = await snapshot(world)
    world.telegram.press(users.ORGANISER, None, "da:3")
    await world.settle()
    assert await snapshot(world) == before


async def test_authorised_callback_from_a_missing_message_works(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    world.telegram.press(users.ORGANISER, 99_999, "da:1")
    await world.settle()
    assert "Итог: принята" in world.screen(users.ORGANISER)


async def test_copying_an_organisers_name_grants_no_access(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    first, last, _ = users.NAMES[users.ORGANISER]
    world.telegram.data.people[users.ORGANISER].username = "secretary"
    world.telegram.add_person(
        first, last_name=last, username="secretary", language_code="ru", person_id=666
    )
    await start_and_consent(world, 666)
    assert "Такой команды нет" not in world.screen(666)
    assert "Такой команды нет" in await world.says(666, "/applications")
    assert "Такой команды нет" in await world.says(666, "/organisers")
    before = await snapshot(world)
    await send_callbacks(world, 666, ["da:1", "dx:1", "dr:1", "dk:1", "do:1", "dq:0", "ol", "od"])
    assert await snapshot(world) == before
    assert "Обь-Имплант" not in str(world.messages(666))


async def test_buttons_of_a_decided_application_show_the_decision(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    card = world.messages(users.SECOND_ORGANISER)[-1]
    await world.presses(users.ORGANISER, "Принять")
    for label in ("Принять", "Задать вопрос", "Вернуть на доработку", "Отклонить"):
        data = next(b["data"] for row in card["buttons"] for b in row if b["text"] == label)
        world.telegram.press(users.SECOND_ORGANISER, card["message_id"], data)
        await world.settle()
        assert "Заявка уже принята" in world.alert(users.SECOND_ORGANISER)
        assert "Итог: принята" in str(world.messages(users.SECOND_ORGANISER))


async def test_former_organiser_cannot_use_an_old_application_card(
    world: World,
) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    card = world.messages(users.SECOND_ORGANISER)[-1]
    await world.says(users.SECOND_ORGANISER, "/organisers")
    await world.presses(users.SECOND_ORGANISER, "Уйти из организаторов", "Да, уйти")
    before = await snapshot(world)
    for row in card["buttons"]:
        for button in row:
            world.telegram.press(users.SECOND_ORGANISER, card["message_id"], button["data"])
    await world.settle()
    assert await snapshot(world) == before
    assert set(alert_texts(world, users.SECOND_ORGANISER)) == {OUTDATED_ALERT}
    assert "Заявка № 1" not in world.messages(users.SECOND_ORGANISER)[-2]["text"]


async def test_organiser_removed_mid_form_cannot_reject(
    world: World,
) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await world.presses(users.SECOND_ORGANISER, "Отклонить")
    await world.app.database.transaction(
        lambda store: store.organisers.remove(2, world.clock.now())
    )
    await world.says(users.SECOND_ORGANISER, "не годится")
    assert "пока без организации" in world.screen(users.SECOND_ORGANISER)
    assert await world.rows("SELECT status FROM applications") == [("sent",)]


async def test_erased_representative_cannot_admit_a_colleague(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    await add_colleague(world, users.participant(2))
    card = world.messages(APPLICANT)[-1]
    await world.says(APPLICANT, "/forget")
    await world.presses(APPLICANT, "Да, стереть")
    await world.starts(APPLICANT)
    world.telegram.press(APPLICANT, card["message_id"], "da:2")
    await world.settle()
    assert await world.rows("SELECT status FROM applications WHERE id = 2") == [("sent",)]
    assert "Эта кнопка устарела" in world.alert(APPLICANT)


async def test_non_voting_representative_cannot_admit_or_hand_over(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    await add_colleague(world, users.participant(2))
    await world.presses(APPLICANT, "Принять")
    world.telegram.add_person("Третий", person_id=403)
    await start_and_consent(world, 403)
    await world.presses(403, "Подать заявку")
    await world.says(403, users.participant(2).inn)
    await world.presses(403, "Стать представителем")
    await world.says(403, "Третий Коллега, директор", "+7 383 000-00-05", "third@example.org")
    await world.presses(403, "Отправить")
    before = await snapshot(world)
    await send_callbacks(world, users.COLLEAGUE, ["da:3", "dx:3", "gv:1:1", "gv:1:2", "gq:1:1"])
    assert await snapshot(world) == before
    assert "Голос" not in world.screen(APPLICANT)


async def test_incomplete_form_cannot_be_submitted(world: World) -> None:
    await register_organisers(world)
    prompt = await fill_application_until(world, "address")
    message = world.messages(APPLICANT)[-1]
    version = message["buttons"][0][0]["data"].partition(":")[2]
    await send_callbacks(
        world, APPLICANT, [f"fd:{version}:0:application", f"fd:{version}:0:joining"]
    )
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(0,)]
    assert world.screen(APPLICANT) == prompt


async def test_stranger_cannot_open_restricted_forms(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await start_and_consent(world, users.STRANGER)
    await send_callbacks(
        world,
        users.STRANGER,
        [f"{tag}:1:{form}" for tag in ("fr", "fo", "fx") for form in ("refusal_reason", "reply")],
    )
    assert await world.rows("SELECT * FROM drafts") == []
