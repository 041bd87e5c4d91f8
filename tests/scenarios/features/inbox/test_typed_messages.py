"""Any typed text gets the same buttons, and nothing is guessed from its words."""

from __future__ import annotations

import pytest

from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.absentee import send_vote
from tests.support.steps.announcements import send_announcement
from tests.support.steps.inbox import SEND, let_staff_hear, reply_to_newest
from tests.support.steps.meetings import call_meeting
from tests.support.steps.people import register_organisers
from tests.support.steps.records import wait
from tests.support.steps.voters import add_representative, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

MEMBER = 502


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 7, 13)
    await send_announcement(world, "Счёт за аренду оплачивает дирекция")
    return world


@pytest.mark.parametrize("procedure", ["ballot-procedure-open", "ballot-procedure-secret"])
async def test_every_text_gets_the_same_offer(cluster: World, procedure: str) -> None:
    await call_meeting(cluster)
    await send_vote(cluster, "Создать ассоциацию", {ru("label-ballot_procedure"): ru(procedure)})
    messages = ("I cannot come on the 13th", "буду", "+", "Мы за!", "да", "нет", "отправьте")
    for text in (*messages, "Ассоциация", "аренда", "привет", "когда собрание?", "Участники"):
        offer = await cluster.says(MEMBER, text)
        assert offer.startswith(f"{ru('inbox-offer')}\n\n{ru('inbox-words-change-nothing')}")
        first, *_of_plugins, last = cluster.labels(MEMBER)
        assert [first, last] == [SEND, ru("inbox-tasks", count=2)]
    assert await cluster.rows("SELECT 1 FROM votes") == []
    assert await cluster.rows("SELECT DISTINCT state FROM inbox_items") == [("held",)]


async def test_an_organiser_with_tasks_gets_the_menu(cluster: World) -> None:
    await add_representative(cluster, 2, ORGANISER)
    await send_vote(cluster)
    await cluster.says(ORGANISER, "Кто не проголосовал?")
    assert "Новый опрос или голосование" in cluster.labels(ORGANISER)
    assert ru("menu-button") in cluster.labels(ORGANISER)


async def test_without_tasks_the_last_button_is_the_menu(cluster: World) -> None:
    assert await cluster.says(MEMBER, "Пришлите счёт") == ru("inbox-offer")
    first, *_of_plugins, last = cluster.labels(MEMBER)
    assert [first, last] == [SEND, ru("menu-button")]


async def test_the_receipt_replaces_the_offer_and_staff_hear_within_seconds(cluster: World) -> None:
    await cluster.says(MEMBER, "Мы <b>не</b> согласны & просим отсрочку")
    count = len(cluster.messages(MEMBER))
    assert await cluster.presses(MEMBER, SEND) == ru("inbox-sent")
    assert cluster.labels(MEMBER) == [ru("menu-button")]
    assert len(cluster.messages(MEMBER)) == count
    await wait(cluster, minutes=0, seconds=5)
    assert "Мы <b>не</b> согласны & просим отсрочку" in cluster.screen(ORGANISER)


@pytest.mark.parametrize("seconds", [0, 40])
async def test_each_offer_sends_only_its_own_text(cluster: World, seconds: int) -> None:
    await cluster.says(MEMBER, "банкротство")
    cluster.clock.tick(seconds=seconds)
    await cluster.says(MEMBER, "Пришлите счёт")
    await cluster.presses(MEMBER, SEND)
    assert await cluster.says(MEMBER, "банкротство соседа") == ru("inbox-offer")
    assert "Пришлите счёт" in await let_staff_hear(cluster)
    assert "банкротство" not in str(cluster.messages(ORGANISER))


async def test_the_receipt_of_a_reply_has_the_answers_of_its_notice(cluster: World) -> None:
    await call_meeting(cluster)
    assert await reply_to_newest(cluster, MEMBER, "Приедем вдвоём") == ru("inbox-sent")
    assert await cluster.rows("SELECT rsvp FROM seats WHERE rsvp IS NOT NULL") == []
    assert ru("rsvp-coming") in cluster.labels(MEMBER)
    await cluster.presses(MEMBER, ru("rsvp-coming"))
    assert await cluster.rows("SELECT rsvp FROM seats WHERE rsvp IS NOT NULL") == [("coming",)]


async def test_a_new_cluster_has_add_participants_in_view(world: World) -> None:
    await register_organisers(world)
    await world.says(ORGANISER, "/participants")
    assert ru("organisation-new") in world.labels(ORGANISER)
    await world.says(ORGANISER, "ООО Ромашка, Анна Орлова")
    assert ru("organisation-add-typed") in world.labels(ORGANISER)
