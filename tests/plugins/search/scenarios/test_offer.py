"""The search joins the offer under a typed text, and leads back to the organisers."""

from __future__ import annotations

import pytest

from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.announcements import send_announcement
from tests.support.steps.inbox import SEND, WRITE, let_staff_hear
from tests.support.steps.meetings import TITLE, call_meeting
from tests.support.steps.voters import add_voters
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

MEMBER = 502
SEARCH = ru("inbox-search")


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 7, 13)
    await send_announcement(world, "Счёт за аренду оплачивает дирекция")
    return world


async def test_its_button_stands_between_the_other_two(cluster: World) -> None:
    await cluster.says(MEMBER, "Пришлите счёт")
    assert cluster.labels(MEMBER) == [SEND, SEARCH, ru("menu-button")]
    await call_meeting(cluster)
    for text in ("буду", "+", "аренда", "когда собрание?", "Участники"):
        await cluster.says(MEMBER, text)
        send, _invitation, *others = cluster.labels(MEMBER)
        assert [send, *others] == [SEND, SEARCH, ru("inbox-tasks", count=1)]
    assert [len(row) for row in cluster.messages(MEMBER)[-1]["buttons"]] == [1, 1, 2]


async def test_a_text_can_be_sent_after_a_look_at_the_tasks_and_a_search(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.says(MEMBER, "аренда")
    assert TITLE in await cluster.presses(MEMBER, ru("inbox-tasks", count=1))
    await cluster.presses(MEMBER, SEARCH, SEND)
    assert "аренда" in await let_staff_hear(cluster)


async def test_the_search_box_leads_to_the_organisers_if_nothing_fits(cluster: World) -> None:
    browser = await telegram_user_browser(cluster, MEMBER)
    await browser.opens("/")
    found = await browser.searches("аренда")
    not_found = await browser.searches("мы хотим выйти из кластера")
    assert not_found.count(WRITE) == found.count(WRITE) + 1
