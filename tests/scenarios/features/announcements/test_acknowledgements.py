"""Acknowledging an announcement, staff's entries, reminders and the task that follows them."""

from __future__ import annotations

import pytest

from bot.features.people.models import ListingRole
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import ru, ru_prefix, ticked
from tests.support.steps.announcements import (
    ANNA,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    set_up_audience,
)
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.people import download_personal_data
from tests.support.steps.records import (
    ANNAS_ORGANISATION,
    BORISS_ORGANISATION,
    NOTICE,
    ONLY_ANNA,
    announce,
    delayed_delivery,
    edit,
    list_person,
    open_card,
    texts,
    wait,
)
from tests.support.users import STRANGER
from tests.support.world import MORE, World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


REMINDER = ru_prefix("announcement-reminder-news", "by")
ENTERED = ru("response-entered")


@pytest.fixture
async def asked(cluster: World) -> World:
    """An announcement of Monday 10:00 that both organisations must acknowledge by Thursday."""
    await announce(cluster, ru("label-announcement_confirm"))
    return cluster


async def enter_for_anna(world: World) -> str:
    return await open_card(world, ru("call-list-button"), ANNAS_ORGANISATION)


@pytest.mark.essential
async def test_one_press_ticks_the_notice_and_ends_the_task(asked: World) -> None:
    before = texts(asked, ANNA)
    assert before[-1] == f"{NOTICE}\n\nПодтвердите, что прочитали, до 5 марта, 18:00."
    await asked.presses(ANNA, ru("announcement-acknowledge"), ru("announcement-acknowledge"))
    assert texts(asked, ANNA) == [*before[:-1], f"{NOTICE}\n\n✓ Прочтение подтверждено"]
    assert asked.alert(ANNA) == ru("announcement-thanks")
    assert asked.labels(ANNA)[0] == ticked(ru("announcement-acknowledge"))
    await wait(asked)
    assert "Прочитали 1 из 2" in asked.screen(ORGANISER)
    assert "Прочитать до" not in await asked.says(ANNA, "/desk")
    assert "Прочитать до" in await asked.says(BORIS, "/desk")
    assert "Ответы на запросы: 1" in await download_personal_data(asked, ANNA)


async def test_a_notice_with_a_file_is_ticked_in_place(cluster: World) -> None:
    await announce(cluster, ru("label-announcement_confirm"), files=("agenda.pdf",))
    await cluster.presses(ANNA, ru("announcement-acknowledge"))
    assert cluster.messages(ANNA)[-2]["kind"] == "document"
    assert cluster.labels(ANNA)[0] == ticked(ru("announcement-acknowledge"))


async def test_a_contact_may_acknowledge(cluster: World) -> None:
    await start_and_consent(cluster, STRANGER)
    await list_person(cluster, STRANGER, ANNAS_ORGANISATION, ListingRole.CONTACT)
    await announce(cluster, ru("label-announcement_confirm"))
    await cluster.presses(STRANGER, ru("announcement-acknowledge"))
    assert ANNAS_ORGANISATION not in await open_card(cluster, ru("call-list-button"))


async def test_a_person_of_two_organisations_is_asked_for_which(asked: World) -> None:
    await list_person(asked, ANNA, BORISS_ORGANISATION)
    assert (await asked.presses(ANNA, ru("announcement-acknowledge"))).startswith(
        "За какую организацию?"
    )
    assert ANNAS_ORGANISATION not in await asked.says(ANNA, "стери")
    card = await asked.presses(ANNA, BORISS_ORGANISATION)
    assert card.startswith(f"Прочтение отмечено: {BORISS_ORGANISATION}")
    assert ru("announcement-confirmed") not in card
    card = await asked.presses(ANNA, ru("announcement-acknowledge"), ANNAS_ORGANISATION)
    assert card.startswith(f"Прочтение отмечено: {ANNAS_ORGANISATION}")
    assert "Прочитали 2 из 2" in await open_card(asked)


async def test_a_member_cannot_answer_for_another_organisation(asked: World) -> None:
    [(alert, _)] = await dispatch_callbacks(asked, ANNA, ["nk:1:2:c"])
    assert "вы не можете отвечать за неё" in alert
    assert "Прочитали 0 из 2" in await open_card(asked)


@pytest.mark.essential
async def test_an_entry_is_told_to_the_organisation_and_can_be_undone(asked: World) -> None:
    calls = await enter_for_anna(asked)
    assert ANNAS_ORGANISATION in calls.partition("Внесено организаторами")[2]
    assert asked.screen(ANNA).startswith(ENTERED)
    assert "Внесено" not in await asked.presses(ORGANISER, ru("announcement-undo"))
    assert "Прочитали 0 из 2" in await asked.presses(ORGANISER, ru("form-back"))
    await asked.presses(ORGANISER, MORE)
    assert ru("record-delete") in asked.labels(ORGANISER)


async def test_an_entry_that_is_undone_before_its_message_goes_is_not_told(asked: World) -> None:
    with delayed_delivery(asked):
        await enter_for_anna(asked)
        await asked.presses(ORGANISER, ru("announcement-undo"))
    await wait(asked)
    assert not texts(asked, ANNA, ENTERED)


async def test_an_own_answer_replaces_an_entry_and_cannot_be_undone(asked: World) -> None:
    stop_redrawing(asked)
    await enter_for_anna(asked)
    await asked.presses(ANNA, ru("announcement-acknowledge"))
    assert ANNAS_ORGANISATION not in await asked.presses(ORGANISER, ru("announcement-undo"))
    assert "Прочитали 1 из 2" in await asked.presses(ORGANISER, ru("form-back"))


async def test_an_entry_never_replaces_an_own_answer(asked: World) -> None:
    stop_redrawing(asked)
    await open_card(asked, ru("call-list-button"))
    await asked.presses(ANNA, ru("announcement-acknowledge"))
    assert "Внесено" not in await asked.presses(ORGANISER, ANNAS_ORGANISATION)
    assert not texts(asked, ANNA, ENTERED)


async def test_the_silent_are_reminded_and_then_become_a_task_for_staff(asked: World) -> None:
    await asked.presses(ANNA, ru("announcement-acknowledge"))
    await wait(asked, days=2, hours=22)
    assert not texts(asked, BORIS, REMINDER)
    await wait(asked, hours=1)
    assert asked.screen(BORIS).startswith(REMINDER)
    assert asked.labels(BORIS) == [ru("announcement-acknowledge"), ru("inbox-write")]
    assert "срок прошёл" not in await asked.says(ORGANISER, "/desk")

    await wait(asked, days=7)
    assert [len(texts(asked, person, REMINDER)) for person in (ANNA, BORIS)] == [0, 1]
    assert "Не ответила 1 организация" in await asked.says(ORGANISER, "/desk")
    assert "+7 383 000-00-07" in await asked.presses(ORGANISER, "Не ответила 1 организация")
    await asked.presses(BORIS, ru("announcement-acknowledge"))
    assert "срок прошёл" not in await asked.says(ORGANISER, "/desk")


async def test_staff_remind_by_hand_once_a_day(asked: World) -> None:
    stop_redrawing(asked)
    await asked.presses(ANNA, ru("announcement-acknowledge"))
    await open_card(asked, ru("call-list-button"), person=SECOND_ORGANISER)
    assert "Напоминание отправлено" in await open_card(
        asked, ru("call-list-button"), ru("reminder-button")
    )
    assert ru("reminder-button") not in await asked.all_labels(ORGANISER)
    await asked.presses(SECOND_ORGANISER, ru("reminder-button"))
    assert "раз в день" in asked.alert(SECOND_ORGANISER)

    asked.clock.tick(days=1)
    await open_card(asked, ru("call-list-button"), ru("reminder-button"))
    assert [len(texts(asked, person, REMINDER)) for person in (ANNA, BORIS)] == [0, 2]


async def test_a_reminder_by_hand_goes_at_night_to_those_who_are_still_silent(asked: World) -> None:
    asked.clock.tick(hours=13)
    with delayed_delivery(asked):
        await open_card(asked, ru("call-list-button"), ru("reminder-button"))
        await asked.presses(ANNA, ru("announcement-acknowledge"))
    await wait(asked)
    assert [len(texts(asked, person, REMINDER)) for person in (ANNA, BORIS)] == [0, 1]
    await open_card(asked, ru("call-list-button"))
    assert ru("reminder-button") not in await asked.all_labels(ORGANISER)


async def test_the_request_can_be_added_and_dropped_by_editing(cluster: World) -> None:
    await announce(cluster)
    await edit(cluster, ru("label-announcement_confirm"))
    assert cluster.labels(ANNA)[0] == ru("announcement-acknowledge")
    await edit(cluster, ru("label-announcement_confirm"))
    await wait(cluster, days=3)
    assert cluster.screen(ANNA) == NOTICE
    assert ru("announcement-acknowledge") not in cluster.labels(ANNA)


async def test_an_organisation_that_is_taken_off_is_no_longer_counted(asked: World) -> None:
    await asked.presses(BORIS, ru("announcement-acknowledge"))
    assert "Прочитали 0 из 1" in await edit(asked, *ONLY_ANNA)


async def test_a_correction_keeps_the_tick(asked: World) -> None:
    await asked.presses(ANNA, ru("announcement-acknowledge"))
    await edit(asked, text="Собрание в субботу")
    assert asked.screen(ANNA).startswith("Собрание в субботу")
    assert asked.screen(ANNA).endswith(ru("announcement-confirmed"))
    assert asked.labels(ANNA)[0] == ticked(ru("announcement-acknowledge"))
    assert asked.labels(BORIS)[0] == ru("announcement-acknowledge")


async def test_an_organisation_that_heard_of_an_entry_hears_of_its_undoing(asked: World) -> None:
    await enter_for_anna(asked)
    await asked.presses(ORGANISER, ru("announcement-undo"))
    assert asked.screen(ANNA).startswith(ru("response-entry-undone"))


async def test_a_told_correction_shows_the_answer_and_can_be_answered(asked: World) -> None:
    await asked.presses(ANNA, ru("announcement-acknowledge"))
    await edit(asked, ru("record-save-and-tell"), text="Собрание в субботу")
    await wait(asked, minutes=10)
    assert asked.screen(ANNA).startswith(ru("announcement-corrected-news"))
    assert asked.screen(ANNA).endswith(ru("announcement-confirmed"))
    assert asked.labels(BORIS)[0] == ru("announcement-acknowledge")


async def test_a_long_text_is_in_view_in_the_notice_reminder_and_card(cluster: World) -> None:
    text = "\n".join(f"Пункт {number}" for number in range(40))
    await announce(cluster, ru("label-announcement_confirm"), text=text)
    assert "Пункт 39" in cluster.unfolded(ANNA)
    await open_card(cluster, ru("call-list-button"), ru("reminder-button"))
    assert cluster.screen(ANNA).startswith(REMINDER)
    assert "Пункт 39" in cluster.unfolded(ANNA)
    await open_card(cluster, person=ANNA)
    assert "Пункт 39" in cluster.unfolded(ANNA)


async def test_an_erased_text_does_not_stay_in_a_reminder(asked: World) -> None:
    await open_card(asked, ru("call-list-button"), ru("reminder-button"))
    await edit(asked, text="Собрание в субботу")
    await open_card(asked, ru("record-history"), ru("history-erase"), ru("history-erase-yes"))
    await wait(asked)
    assert not texts(asked, ANNA, NOTICE)
