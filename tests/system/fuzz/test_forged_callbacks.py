"""Forged, malformed and stale callback data cannot bypass permissions."""

from __future__ import annotations

import pytest

from bot.features.people import callbacks
from bot.framework.callbacks import Callback
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.application_form import fill_application_until
from tests.support.steps.callbacks import OUTDATED_ALERT, dispatch_callbacks
from tests.support.steps.people import (
    add_colleague,
    admit_organisation,
    register_organisers,
    submit_application,
)
from tests.support.steps.staff import remove_organiser
from tests.support.world import World

APPLICANT = users.APPLICANT
ACCEPT = callbacks.AcceptApplication(1, 1, 0, callbacks.Admission.NEW_VOTER)
CHECKED_TABLES = (
    "people",
    "consents",
    "organisations",
    "listings",
    "invitations",
    "applications",
    "organisers",
    "activity",
    "outbox",
    "journal",
)
MALFORMED_CALLBACKS = (
    "",
    ":",
    "x",
    "aps",
    "aps:",
    "aps:-1",
    "aps:0x1",
    "aps: 1",
    "aps:1:2",
    "aps:01",
    "aps:zzzzzzzzzzzzzzzz",
    "aps:\u0661",
    "APS:1",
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
    "page:0:aps:1",
    "more:zz:page:0:more:1:aps:1",
)


async def snapshot(world: World) -> dict[str, list[tuple[object, ...]]]:
    return {table: await world.rows(f"SELECT * FROM {table}") for table in CHECKED_TABLES}


def encode(world: World, callback: Callback) -> str:
    return world.app.context.renderer.codec.encode(callback)


async def send_callbacks(world: World, person: int, payloads: list[str | Callback]) -> None:
    """Send each callback as if it came from the bot's latest message."""
    message_id = world.messages(person)[-1]["message_id"]
    for payload in payloads:
        data = payload if isinstance(payload, str) else await world.button_data(person, payload)
        world.telegram.press(person, message_id, data)
    await world.settle()


@pytest.mark.parametrize("person", [users.STRANGER, APPLICANT])
async def test_malformed_callbacks_change_nothing(world: World, person: int) -> None:
    await set_up_pending_application(world)
    await world.starts(person)
    before = await snapshot(world)
    await dispatch_callbacks(world, person, list(MALFORMED_CALLBACKS))
    assert await snapshot(world) == before
    assert await world.rows("SELECT error_code FROM handled_updates WHERE error_code <> ''") == []


async def set_up_pending_application(world: World) -> None:
    """Add an organisation with two people, and leave a newcomer's application pending."""
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    await add_colleague(world, users.participant(2))
    world.telegram.add_person("Ждана", person_id=402)
    await submit_application(world, users.participant(3), person=402)


def alert_texts(world: World, person: int) -> list[str]:
    return [alert["text"] for alert in world.telegram.alerts(person)]


async def test_callback_without_a_message_is_ignored(world: World) -> None:
    await set_up_pending_application(world)
    before = await snapshot(world)
    world.telegram.press(users.ORGANISER, None, encode(world, ACCEPT))
    await world.settle()
    assert await snapshot(world) == before


async def test_authorised_callback_from_a_missing_message_works(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    world.telegram.press(users.ORGANISER, 99_999, encode(world, ACCEPT))
    await world.settle()
    assert ru("application-toast") in world.screen(users.ORGANISER)
    assert await world.rows("SELECT status FROM applications") == [("accepted",)]


async def test_copying_an_organisers_name_grants_no_access(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    first, last, _ = users.NAMES[users.ORGANISER]
    world.telegram.data.people[users.ORGANISER].username = "secretary"
    world.telegram.add_person(
        first, last_name=last, username="secretary", language_code="ru", person_id=666
    )
    await start_and_consent(world, 666)
    assert ru("command-unknown") not in world.screen(666)
    assert "Заявка" not in await world.says(666, "/applications")
    assert ru("command-unknown") in await world.says(666, "/organisers")
    before = await snapshot(world)
    forged = [
        ACCEPT,
        callbacks.ShowApplication(1),
        callbacks.WithdrawApplication(1),
        callbacks.RefuseApplication(1, 1),
        callbacks.ShowOrganisers(),
        callbacks.InviteOrganiser(),
    ]
    await send_callbacks(world, 666, forged)
    assert await snapshot(world) == before
    assert "Обь-Имплант" not in str(world.messages(666))


async def test_buttons_of_a_decided_application_show_the_decision(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    card = world.messages(users.SECOND_ORGANISER)[-1]
    await world.presses(users.ORGANISER, "Принять")
    for label in ("Принять", "Отклонить"):
        data = next(b["data"] for row in card["buttons"] for b in row if b["text"] == label)
        world.telegram.press(users.SECOND_ORGANISER, card["message_id"], data)
        await world.settle()
        assert "заявка уже принята" in world.alert(users.SECOND_ORGANISER)
        assert ru("application-toast") in world.screen(users.SECOND_ORGANISER)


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
    await remove_organiser(world, users.SECOND_ORGANISER)
    await world.says(users.SECOND_ORGANISER, "не годится")
    assert ru("menu-newcomer") in world.screen(users.SECOND_ORGANISER)
    assert await world.rows("SELECT status FROM applications") == [("pending",)]


PEOPLE_BUTTONS = [
    callbacks.NewListing(1),
    callbacks.ReplaceListing(1),
    callbacks.Invite(1),
    callbacks.MakeMain(2, callbacks.Place.CARD),
    EditRecord(1, "listing"),
    RemoveRecord(1, "listing"),
]
"""What the main representative of the first organisation may press."""


async def test_erased_main_representative_cannot_manage_people(world: World) -> None:
    await set_up_pending_application(world)
    await world.says(APPLICANT, "/forget")
    await world.presses(APPLICANT, "Да, стереть")
    await start_and_consent(world, APPLICANT)
    before = await snapshot(world)
    await send_callbacks(world, APPLICANT, [*PEOPLE_BUTTONS, callbacks.Invite(2)])
    assert await snapshot(world) == before
    assert await world.rows("SELECT * FROM drafts") == []
    assert "Эта кнопка устарела" in world.alert(APPLICANT)


async def test_ordinary_representative_cannot_manage_people(world: World) -> None:
    await set_up_pending_application(world)
    before = await snapshot(world)
    await send_callbacks(world, users.COLLEAGUE, [*PEOPLE_BUTTONS, ACCEPT])
    assert await snapshot(world) == before
    assert await world.rows("SELECT * FROM drafts") == []
    assert len(alert_texts(world, users.COLLEAGUE)) == len(PEOPLE_BUTTONS) + 1


async def test_incomplete_form_cannot_be_submitted(world: World) -> None:
    await register_organisers(world)
    prompt = await fill_application_until(world, "name")
    message = world.messages(APPLICANT)[-1]
    version = message["buttons"][0][0]["data"].partition(":")[2]
    await send_callbacks(
        world, APPLICANT, [f"fd:{version}:0:application", f"fd:{version}:0:own_name"]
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
        [ResumeForm(1, form) for form in ("listing", "status")],
    )
    assert await world.rows("SELECT * FROM drafts") == []
