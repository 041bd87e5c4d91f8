"""Redelivered updates, double taps and simultaneous users each have one effect."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import en, ru
from tests.support.presses import press_label
from tests.support.steps.application_form import (
    chat_transcript,
    fill_application,
    fill_application_until,
)
from tests.support.steps.people import (
    add_colleague,
    admit_organisation,
    register_organisers,
    submit_application,
)
from tests.support.steps.records import texts
from tests.support.world import World

APPLICANT = users.APPLICANT
AFFECTED_TABLES = (
    "people",
    "consents",
    "organisations",
    "changes",
    "activity",
    "listings",
    "applications",
    "organisers",
    "drafts",
    "journal",
    "restore_times",
)


async def dump_tables(world: World) -> dict[str, list[tuple[object, ...]]]:
    return {
        **{t: await world.rows(f"SELECT * FROM {t}") for t in AFFECTED_TABLES},
        "outbox": await world.rows("SELECT person_id, kind, key FROM outbox"),
    }


async def deliver_five_times(world: World, *, concurrently: bool) -> None:
    batch = await world.fetch_updates()
    assert batch
    if concurrently:
        await asyncio.gather(*(world.app.update_receiver.accept(u) for u in list(batch) * 5))
    else:
        for update in list(batch) * 5:
            await world.app.update_receiver.accept(update)
    await world.app.update_receiver.shut_down()


def clear_seen_updates(world: World) -> None:
    """Clear the in-memory record of processed updates, as a restart does."""
    world.app.update_receiver._seen_updates.clear()


def queue_callback(world: World, person: int, label: str, *, times: int = 1) -> None:
    """Press the button on the newest message that has it, without waiting for a reply."""
    message = world.find_message_with_button(person, label)
    for _ in range(times):
        press_label(world.telegram, person, message, label)


@pytest.mark.parametrize("concurrently", [True, False], ids=["concurrent", "sequential"])
@pytest.mark.essential
async def test_redelivered_submission_creates_one_application(
    world: World, concurrently: bool
) -> None:
    await register_organisers(world)
    await fill_application(world)
    queue_callback(world, APPLICANT, ru("form-send-application"))
    updates = await world.fetch_updates()
    await deliver_five_times(world, concurrently=concurrently)
    assert await world.rows("SELECT id, status FROM applications") == [(1, "pending")]
    assert "Заявка отправлена" in world.screen(APPLICANT)
    clear_seen_updates(world)
    for update in updates:
        await world.app.update_receiver.accept(update)
    await world.app.update_receiver.shut_down()
    assert "Ждёт решения" in world.screen(APPLICANT)
    await world.settle()
    cards = [m for m in world.messages(users.ORGANISER) if "хочет вступить" in m["text"]]
    assert len(cards) == 1


@pytest.mark.parametrize("concurrently", [True, False], ids=["concurrent", "sequential"])
async def test_redelivered_answer_advances_the_form_one_step(
    world: World, concurrently: bool
) -> None:
    await fill_application_until(world, "role")
    world.telegram.say(APPLICANT, ru("cluster-role-supplier"))
    await deliver_five_times(world, concurrently=concurrently)
    assert "Как вас зовут" in world.screen(APPLICANT)
    assert chat_transcript(world).count("Как вас зовут") == 1
    await world.settle()
    assert "телефон" in await world.says(APPLICANT, "Иванова Анна, директор")


async def test_every_registration_step_is_idempotent(
    world: World,
) -> None:
    await register_organisers(world)
    steps = [
        lambda: world.telegram.start(APPLICANT),
        lambda: queue_callback(world, APPLICANT, ru("consent-agree")),
        lambda: queue_callback(world, APPLICANT, ru("newcomer-apply")),
        lambda: world.telegram.say(APPLICANT, users.participant(2).inn),
        lambda: world.telegram.say(APPLICANT, "/cancel"),
        lambda: world.telegram.say(APPLICANT, "/language"),
        lambda: queue_callback(world, APPLICANT, ru("language-en")),
        lambda: world.telegram.say(APPLICANT, "/language"),
        lambda: queue_callback(world, APPLICANT, en("language-ru")),
    ]
    for step in steps:
        await _assert_redelivery_has_no_effect(world, step)
    await world.says(APPLICANT, "/menu")
    await world.presses(APPLICANT, ru("newcomer-apply"), ru("form-delete"))
    await world.says(APPLICANT, "/menu")
    await fill_application(world)
    world.clock.tick(minutes=1)  # stay within the limit of actions per minute
    for step in [
        lambda: queue_callback(world, APPLICANT, ru("form-send-application")),
        lambda: queue_callback(world, users.ORGANISER, ru("application-refuse")),
        lambda: world.telegram.say(users.ORGANISER, "Исправьте адрес"),
        lambda: queue_callback(world, users.ORGANISER, ru("form-send-application_refusal")),
        lambda: queue_callback(world, APPLICANT, ru("application-edit")),
    ]:
        await _assert_redelivery_has_no_effect(world, step)
    await world.presses(APPLICANT, ru("label-applicant_address"))
    for step in [
        lambda: world.telegram.say(APPLICANT, "633000, г. Бердск"),
        lambda: queue_callback(world, APPLICANT, ru("form-send-application")),
        lambda: queue_callback(world, users.SECOND_ORGANISER, ru("application-accept")),
        lambda: world.telegram.say(APPLICANT, "/forget"),
        lambda: queue_callback(world, APPLICANT, ru("erase-yes")),
    ]:
        await _assert_redelivery_has_no_effect(world, step)


async def _assert_redelivery_has_no_effect(world: World, step: Callable[[], object]) -> None:
    step()
    batch = await world.fetch_updates()
    await world.settle()
    before = await dump_tables(world)
    world.clock.tick(seconds=1)
    clear_seen_updates(world)
    for update in batch:
        await world.app.update_receiver.accept(update)
    await world.settle()
    assert await dump_tables(world) == before


@pytest.mark.parametrize("concurrently", [True, False], ids=["concurrent", "sequential"])
async def test_redelivered_start_gets_one_greeting(world: World, concurrently: bool) -> None:
    world.telegram.start(users.STRANGER)
    await deliver_five_times(world, concurrently=concurrently)
    [greeting] = world.messages(users.STRANGER)
    assert "находят партнёров" in greeting["text"]


async def test_double_tap_on_send_submits_once_and_leaves_the_confirmation(world: World) -> None:
    await register_organisers(world)
    await fill_application(world)
    queue_callback(world, APPLICANT, ru("form-send-application"), times=2)
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(1,)]
    assert "Заявка отправлена" in world.screen(APPLICANT)
    assert not world.alert(APPLICANT)
    assert len(texts(world, APPLICANT, "Заявка отправлена")) == 1


async def test_late_press_on_send_is_answered_with_the_application(world: World) -> None:
    await register_organisers(world)
    await fill_application(world)
    message, data = await world._find_button(APPLICANT, ru("form-send-application"))
    for _ in range(2):
        world.clock.tick(minutes=1)
        world.telegram.press(APPLICANT, message, data)
        await world.settle()
    assert "Заявка отправлена" in world.screen(APPLICANT)
    assert "Эта кнопка устарела" in world.alert(APPLICANT)


@pytest.mark.parametrize(
    ("label", "expected"),
    [
        (ru("application-accept"), ru("application-toast")),
        (ru("application-write"), "Что написать от имени организаторов?"),
        (ru("application-refuse"), "Причина отказа"),
    ],
)
async def test_twenty_taps_on_a_decision_apply_it_once(
    world: World, label: str, expected: str
) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    queue_callback(world, users.ORGANISER, label, times=20)
    await world.settle()
    assert expected in world.screen(users.ORGANISER)
    times = int(label == ru("application-accept"))
    assert await world.rows("SELECT COUNT(*) FROM organisations") == [(times,)]
    assert await world.rows("SELECT COUNT(*) FROM listings") == [(times,)]
    assert chat_transcript(world).count("Заявка принята") == times


@pytest.mark.parametrize("label", [ru("consent-agree"), ru("consent-refuse")])
async def test_double_tap_on_consent_is_applied_once(world: World, label: str) -> None:
    await world.starts(APPLICANT)
    queue_callback(world, APPLICANT, label, times=2)
    await world.settle()
    agreed = label == ru("consent-agree")
    assert await world.rows("SELECT COUNT(*) FROM consents") == [(int(agreed),)]
    assert (ru("menu-newcomer") in world.screen(APPLICANT)) == agreed


async def test_double_tap_in_a_form_moves_one_step(world: World) -> None:
    await fill_application_until(world, "role")
    queue_callback(world, APPLICANT, ru("cluster-role-supplier"), times=2)
    await world.settle()
    assert "Как вас зовут" in world.screen(APPLICANT)
    assert not world.alert(APPLICANT)
    queue_callback(world, APPLICANT, ru("form-back"), times=2)
    await world.settle()
    assert "Какая у неё роль" in world.screen(APPLICANT)


async def test_double_taps_on_a_new_role_and_on_erasure_are_applied_once(
    world: World,
) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    await add_colleague(world, users.participant(2))
    await world.says(APPLICANT, "/organisation")
    await world.presses(
        APPLICANT,
        ru("organisation-people-button"),
        "Напарник",
        ru("record-edit"),
        ru("label-listing_role"),
        ru("listing-role-main"),
    )
    queue_callback(world, APPLICANT, ru("record-save-and-tell"), times=2)
    await world.settle()
    roles = await world.rows("SELECT role FROM current_listings ORDER BY id")
    assert roles == [("representative",), ("main",)]
    await world.says(APPLICANT, "/forget")
    queue_callback(world, APPLICANT, ru("erase-yes"), times=2)
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM people WHERE erased_at IS NOT NULL") == [(1,)]


async def test_simultaneous_applications_with_one_inn_are_both_submitted(world: World) -> None:
    await register_organisers(world)
    await fill_application(world)
    await start_and_consent(world, users.COLLEAGUE)
    await fill_application(world, person=users.COLLEAGUE)
    for person in (APPLICANT, users.COLLEAGUE):
        queue_callback(world, person, ru("form-send-application"))
    await world.settle()
    for person in (APPLICANT, users.COLLEAGUE):
        assert "Заявка отправлена" in world.screen(person)
    assert await world.rows("SELECT status FROM applications") == [("pending",)] * 2


async def test_organisation_added_during_the_form_is_shown_to_staff(world: World) -> None:
    await register_organisers(world)
    await fill_application(world, person=users.COLLEAGUE)
    await admit_organisation(world, users.participant(2))
    assert "Заявка отправлена" in await world.presses(users.COLLEAGUE, ru("form-send-application"))
    assert "Эта организация уже есть" in world.screen(users.ORGANISER)


async def test_out_of_order_updates_are_all_processed(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    world.telegram.say(APPLICANT, "/help")
    world.telegram.start(users.STRANGER)
    batch = await world.fetch_updates()
    for update in reversed(batch):
        await world.app.update_receiver.accept(update)
    await world.app.update_receiver.shut_down()
    assert "Как здесь всё устроено" in world.screen(APPLICANT)
    assert "находят партнёров" in world.screen(users.STRANGER)
