"""Listing and reminding non-responders, and recording responses on their behalf."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps import ballots, roadmap
from tests.support.steps.ballots import TITLE
from tests.support.steps.meeting_ballots import open_check_in
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    OBSERVER,
    REPRESENTATIVES,
    open_meeting_card,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.people import (
    download_personal_data,
)
from tests.support.world import World

ORGANISER, SECOND_ORGANISER, STRANGER = users.ORGANISER, users.SECOND_ORGANISER, users.STRANGER
FIRST_MEMBER, SECOND_MEMBER = REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]
MAKER_NAME, CERAMICS_NAME = "ООО «Обь-Имплант»", "ООО «Приобская биокерамика»"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A scheduled meeting; the ceramics representative has blocked the bot."""
    await set_up_members(world)
    world.telegram.block(SECOND_MEMBER)
    await schedule_meeting(world)
    return world


async def assert_callbacks_refused(world: World, person: int, *callbacks: str) -> None:
    """Send forged callbacks and check that each is answered as out of date."""
    message_id = world.messages(person)[-1]["message_id"]
    for data in callbacks:
        world.telegram.press(person, message_id, data)
        await world.settle()
        assert "устарела" in world.alert(person)
        world.clock.tick(seconds=10)


async def record_response(
    world: World, organisation: str, answer: str, source: str, *, organiser: int = ORGANISER
) -> str:
    """Record an organisation's response, starting from the open non-responder list."""
    await world.presses(organiser, organisation, answer)
    return await world.says(organiser, source)


async def test_unreachable_members_are_listed_first_with_phone_numbers(
    cluster: World,
) -> None:
    await open_meeting_controls(cluster)
    listing = await cluster.presses(ORGANISER, "Кто не ответил")
    assert "Не ответили: 3" in listing
    assert "Ответа ждём с 2 марта 2026 г." in listing
    assert (
        f"сообщения до них не доходят\n• {CERAMICS_NAME}\nВера Полевая, +7 383 000-00-03" in listing
    )


async def test_reminders_respect_the_hourly_limit_and_quiet_hours(
    cluster: World,
) -> None:
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Кто не ответил")
    assert "Его получат 2 человека" in await cluster.presses(ORGANISER, "Напомнить: 2")
    assert "Вы придёте? Ещё не ответили" in cluster.screen(FIRST_MEMBER)
    await cluster.presses(ORGANISER, "Напомнить: 2")
    assert "через час" in cluster.alert(ORGANISER)
    cluster.clock.tick(hours=11)
    assert "Сейчас тихие часы" in await cluster.presses(ORGANISER, "Напомнить: 2")
    await cluster.presses(REPRESENTATIVES[OBSERVER], "Буду онлайн")
    cluster.clock.tick(hours=13)
    await cluster.settle()
    people = (FIRST_MEMBER, REPRESENTATIVES[OBSERVER])
    reminders = [sum("Напоминаем" in m["text"] for m in cluster.messages(p)) for p in people]
    assert reminders == [2, 1], "an RSVP cancels the queued reminder"


async def test_organisation_is_notified_of_a_recorded_rsvp_and_can_change_it(
    cluster: World,
) -> None:
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Кто не ответил")
    receipt = await record_response(cluster, MAKER_NAME, "Придут очно", "По телефону")
    assert f"Ответ отмечен. {MAKER_NAME}: «Придут очно», по телефону." in receipt
    assert "Организатор отметил ответ вашей организации" in cluster.screen(FIRST_MEMBER)
    assert "организатор отметил ваш ответ — «Придут очно», по телефону" in await open_meeting_card(
        cluster, FIRST_MEMBER
    )
    await open_meeting_controls(cluster)
    responses = await cluster.presses(ORGANISER, "Кто придёт")
    assert f"{MAKER_NAME} · «Придут очно», по телефону" in responses
    restarted = await cluster.restart()
    await restarted.presses(FIRST_MEMBER, "Не смогу")
    assert "ваш ответ — «Не смогу»" in await open_meeting_card(restarted, FIRST_MEMBER)
    await open_meeting_controls(restarted)
    responses = await restarted.presses(ORGANISER, "Кто придёт")
    assert f"{MAKER_NAME} · Не смогут ·" in responses
    await restarted.presses(ORGANISER, "Карточка собрания", "Кто не ответил")
    assert MAKER_NAME not in restarted.screen(ORGANISER), "a member's RSVP is not overridden"
    assert MAKER_NAME not in str(restarted.labels(ORGANISER))
    assert "Ответ: Буду очно" in await download_personal_data(restarted, ORGANISER)
    await restarted.app.close()


async def test_cancelling_entry_returns_to_the_list(cluster: World) -> None:
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Кто не ответил", MAKER_NAME, "Не смогут")
    assert "Не ответили: 3" in await cluster.presses(ORGANISER, "Отмена")


async def test_concurrent_entry_saves_only_the_first_response(
    cluster: World,
) -> None:
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await open_meeting_controls(cluster, person=organiser)
        await cluster.presses(organiser, "Кто не ответил", CERAMICS_NAME)
        await cluster.presses(organiser, "Не смогут")
    await cluster.says(ORGANISER, "Письмом")
    restarted = await cluster.restart()
    assert "уже записан" in await restarted.says(SECOND_ORGANISER, "По телефону")
    assert await restarted.rows("SELECT source FROM meeting_replies") == [("letter",)]
    await restarted.app.close()


async def test_recorded_apology_appears_in_the_minutes(cluster: World) -> None:
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Кто не ответил")
    await record_response(cluster, CERAMICS_NAME, "Не смогут", "сказала директор")
    await open_check_in(cluster, FIRST_MEMBER)
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Закрыть собрание", "Да, закрыть")
    minutes = "\n".join(m["text"] for m in cluster.messages(ORGANISER)[-3:])
    assert f"Предупредили, что не придут: {CERAMICS_NAME} — сказала директор" in minutes


async def test_organiser_can_change_an_rsvp_after_the_deadline(cluster: World) -> None:
    await cluster.presses(FIRST_MEMBER, "Буду очно")
    cluster.clock.tick(days=11)
    await open_meeting_controls(cluster)
    listing = await cluster.presses(ORGANISER, "Кто не ответил")
    assert "Напомнить" in str(cluster.labels(ORGANISER))
    assert f"можно исправить\n• {MAKER_NAME}" in listing
    receipt = await record_response(cluster, MAKER_NAME, "Не смогут", "По телефону")
    assert f"{MAKER_NAME}: «Не смогут», по телефону" in receipt
    assert "Если это не так, измените ответ" in cluster.screen(FIRST_MEMBER)


async def test_non_staff_cannot_list_non_responders_or_answer_for_them(cluster: World) -> None:
    await cluster.says(STRANGER, "/start")
    callbacks = ("so:m:1:0", "sr:m:1", "sp:m:1:2", "sa:m:1:2:online")
    for person in (STRANGER, FIRST_MEMBER, REPRESENTATIVES[OBSERVER]):
        await assert_callbacks_refused(cluster, person, *callbacks)
    assert await cluster.rows("SELECT * FROM meeting_replies") == []


async def test_non_voters_can_be_reminded_but_not_answered_for(
    world: World,
) -> None:
    await ballots.add_voters(world, 2, 3)
    await ballots.open_ballot(world)
    await ballots.cast_vote(world, 502, "За")
    await world.says(ORGANISER, "/ballots")
    await world.presses(ORGANISER, TITLE)
    listing = await world.presses(ORGANISER, "Кто не проголосовал")
    assert "Не ответили: 1\n\nГолосование № 1" in listing
    assert CERAMICS_NAME in listing
    assert "Чтобы отметить ответ" not in listing
    await world.presses(ORGANISER, "Напомнить: 1")
    restarted = await world.restart()
    assert "голоса ещё нет" in restarted.screen(503)
    await assert_callbacks_refused(restarted, 502, "so:b:1:0", "sr:b:1")
    await ballots.cast_vote(restarted, 503, "За")
    assert "Ответили все" in await restarted.presses(ORGANISER, "Напомнить")
    await restarted.app.close()


async def test_overdue_milestone_status_can_be_recorded_by_phone(world: World) -> None:
    world.clock.current_time = roadmap.ASSEMBLY_TIME
    await roadmap.create_roadmap(world)
    world.clock.tick(days=1, hours=4)
    await world.settle()
    await world.says(ORGANISER, "/roadmap")
    listing = await world.presses(ORGANISER, "Напомнить, отметить ответ")
    assert "АО «Обской медтехнопарк»\nВеха № 4 «Общее собрание потенциальных участников»" in listing
    await world.presses(ORGANISER, "Обской медтехнопарк")
    await world.presses(ORGANISER, "Выполнена", "По телефону")
    notice = world.screen(roadmap.HEAD)
    assert "со слов вашей организации: веха № 4" in notice
    assert "со слов ответственного, по телефону" in world.screen(SECOND_ORGANISER), (
        "the approver is notified"
    )
    await world.presses(roadmap.HEAD, "Веха № 4")
    assert "выполнение ждёт подтверждения" in world.screen(roadmap.HEAD)
    await world.presses(roadmap.HEAD, "Ещё не выполнена")
    assert "выполнение ждёт подтверждения" not in world.screen(roadmap.HEAD)
    assert "со слов ответственного, по телефону" in await world.presses(roadmap.HEAD, "История")
    await assert_callbacks_refused(world, roadmap.HEAD, "so:r:0:0", "sa:r:0:4:done")


async def test_non_responder_list_in_english(cluster: World) -> None:
    await cluster.says(ORGANISER, "/language")
    await cluster.presses(ORGANISER, "English")
    await cluster.says(ORGANISER, "/meetings")
    await cluster.presses(ORGANISER, "Общее собрание")
    listing = await cluster.presses(ORGANISER, "Awaiting response")
    assert "Unreachable: please call\n• ООО" in listing
    await cluster.presses(ORGANISER, MAKER_NAME, "Online")
    assert "“Online”, by phone" in await cluster.presses(ORGANISER, "By phone")
