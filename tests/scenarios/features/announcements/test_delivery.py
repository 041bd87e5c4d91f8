"""Who gets an announcement, the count on its card, and whom staff should call."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.faults import Fault
from tests.support.labels import ru
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    compose_announcement,
    schedule_announcement,
    set_up_audience,
)
from tests.support.steps.callbacks import OUTDATED_ALERT, dispatch_callbacks
from tests.support.steps.inbox import let_staff_hear
from tests.support.steps.meetings import call_meeting
from tests.support.steps.records import (
    ANNAS_ORGANISATION,
    BORISS_ORGANISATION,
    NOTICE,
    ONLY_ANNA,
    add_organisations,
    announce,
    delete,
    list_person,
    make_former,
    texts,
    wait,
)
from tests.support.users import STRANGER
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


@pytest.mark.essential
async def test_the_author_gets_no_echo_but_counts_as_reached(cluster: World) -> None:
    await add_organisations(cluster, "Технопарк")
    await list_person(cluster, ORGANISER, "Технопарк")
    await announce(cluster)
    assert NOTICE not in texts(cluster, ORGANISER)
    assert not texts(cluster, SECOND_ORGANISER, ANNOUNCEMENT_TEXT), "staff are no audience"
    assert "Доставлено 3 из 3 нынешних участников" in cluster.screen(ORGANISER)
    assert ru("call-list-unreached-button") not in await cluster.all_labels(ORGANISER)


@pytest.mark.essential
async def test_the_author_gets_no_echo_of_a_scheduled_one(cluster: World) -> None:
    await list_person(cluster, ORGANISER, ANNAS_ORGANISATION)
    cluster.clock.tick(hours=13)
    await schedule_announcement(cluster, "03.03.2026 09:00")
    await wait(cluster, hours=10)
    assert cluster.screen(ANNA) == NOTICE
    assert NOTICE not in texts(cluster, ORGANISER)


async def test_a_person_of_two_organisations_gets_one_copy(cluster: World) -> None:
    await list_person(cluster, ANNA, BORISS_ORGANISATION)
    await announce(cluster)
    assert texts(cluster, ANNA, ANNOUNCEMENT_TEXT) == [NOTICE]


async def test_a_former_organisation_gets_nothing(cluster: World) -> None:
    await make_former(cluster, BORISS_ORGANISATION)
    await announce(cluster)
    assert "Доставлено 1 из 1" in cluster.screen(ORGANISER)
    assert not texts(cluster, BORIS, ANNOUNCEMENT_TEXT)


async def test_a_later_member_reads_only_what_was_for_everybody(cluster: World) -> None:
    await announce(cluster, ru("label-announcement_confirm"), text="Для всех")
    await announce(cluster, *ONLY_ANNA, text="Для одной")
    await start_and_consent(cluster, STRANGER)
    await add_organisations(cluster, "Новичок")
    await list_person(cluster, STRANGER, "Новичок")
    await cluster.says(STRANGER, "/menu")
    assert "Для одной" not in await cluster.presses(STRANGER, ru("menu-messages"))
    assert await cluster.presses(STRANGER, "Для всех") == "Для всех"
    assert ru("announcement-acknowledge") not in cluster.labels(STRANGER)


@pytest.mark.essential
async def test_those_who_were_not_reached_are_on_the_call_list(cluster: World) -> None:
    await add_organisations(cluster, "Завод")
    cluster.telegram.block(BORIS)
    await cluster.settle()
    review = await compose_announcement(cluster)
    assert BORISS_ORGANISATION in review
    assert "Завод" in review
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    await wait(cluster)
    assert "Доставлено 1 из 3" in cluster.screen(ORGANISER)

    calls = await cluster.presses(ORGANISER, ru("call-list-unreached-button"))
    assert "Не доставлено\n• Завод\nнет ни представителя, ни телефона" in calls
    assert BORISS_ORGANISATION in calls
    assert "+7 383 000-00-07" in calls
    assert ANNAS_ORGANISATION not in calls


async def test_a_member_cannot_open_the_call_list_or_remind(cluster: World) -> None:
    await announce(cluster, ru("label-announcement_confirm"))
    replies = await dispatch_callbacks(
        cluster, ANNA, ["call:1:announcement", "nudge:1:announcement"]
    )
    assert [alert for alert, _ in replies] == [OUTDATED_ALERT] * 2
    assert not texts(cluster, BORIS, "Напоминание")


async def test_the_card_follows_a_delivery_that_a_restart_interrupts(cluster: World) -> None:
    cluster.telegram.faults.add(Fault("429", method="sendmessage", chat_id=BORIS, retry_after=60))
    await announce(cluster)
    assert "Доставлено 1 из 2" in cluster.screen(ORGANISER)
    assert ru("call-list-unreached-button") not in cluster.labels(ORGANISER)

    restarted = await cluster.restart()
    await wait(restarted, minutes=2)
    for person in (ANNA, BORIS):
        assert texts(restarted, person, ANNOUNCEMENT_TEXT) == [NOTICE]
    assert "Доставлено 2 из 2" in restarted.screen(ORGANISER)


async def test_progress_does_not_close_the_buttons_behind_more(cluster: World) -> None:
    cluster.telegram.faults.add(Fault("429", method="sendmessage", chat_id=BORIS, retry_after=60))
    await call_meeting(cluster)  # an announcement's card has too few buttons
    await cluster.presses(ORGANISER, ru("more-button"))
    behind_more = cluster.labels(ORGANISER)
    assert ru("record-delete") in behind_more
    await wait(cluster, minutes=2)
    assert cluster.labels(ORGANISER) == behind_more
    assert ru("record-delivered-to-all") in await cluster.presses(ORGANISER, ru("form-back"))


@pytest.mark.parametrize("position", [-1, -2], ids=["text", "file without buttons"])
async def test_a_reply_reaches_the_organisers_with_its_subject(
    cluster: World, position: int
) -> None:
    await announce(cluster, files=("1.pdf", "2.pdf"))
    message_id = cluster.messages(ANNA)[position]["message_id"]
    cluster.telegram.say(ANNA, "А во сколько начало?", reply_to=message_id)
    await wait(cluster, minutes=5)
    await let_staff_hear(cluster)
    [item] = texts(cluster, SECOND_ORGANISER, "А во сколько начало?")
    assert "Объявление" in item


async def test_a_reply_to_the_news_of_a_recall_arrives_too(cluster: World) -> None:
    await announce(cluster)
    await delete(cluster)
    cluster.telegram.say(ANNA, "А что там было?", reply_to=cluster.messages(ANNA)[-1]["message_id"])
    await cluster.settle()
    await wait(cluster, minutes=5)
    assert texts(cluster, SECOND_ORGANISER, "А что там было?")
