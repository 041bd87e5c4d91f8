"""The road map's Gantt chart in the chat and on the website."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from unittest.mock import Mock

import pytest

from bot.features.roadmap.callbacks import ShowGantt
from bot.features.roadmap.models import ActionItem, Phase
from bot.framework.request import Request
from bot.lib.charts.gantt import Gantt
from bot.lib.reports import chart_cache, render_process
from tests.support.drawings import list_texts
from tests.support.labels import ru
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser
from tests.support.steps.roadmap import MARK_DONE, OTHER, OWNER, OWNER_NAME, add_item
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

PHASE = ru("phase-initiation")


@pytest.fixture(autouse=True)
def draw(monkeypatch: pytest.MonkeyPatch) -> Mock:
    """Really draw charts, and record the calls."""
    spy = Mock(side_effect=render_process.render)
    monkeypatch.setattr(chart_cache, "charts", chart_cache.ChartCache(spy))
    monkeypatch.setattr(chart_cache.charts, "request", Mock(wraps=chart_cache.charts.request))
    return spy


def last_chart() -> Gantt[str]:
    return chart_cache.charts.request.call_args.args[0]


async def add_milestones(world: World, count: int, **changes: object) -> None:
    def work(request: Request) -> None:
        for number in range(1, count + 1):
            item = ActionItem(
                text=f"Шаг {number}",
                due=request.today + timedelta(days=5 * number),
                phase=Phase.DEVELOPMENT,
                published_on=request.today,
            )
            item_id = request.store.action_items.add(item)
            request.store.action_items.update(replace(item, id=item_id, **changes))

    await as_organiser(world, work)


async def test_member_gets_the_picture_with_one_press_and_not_before(cluster: World, draw: Mock):
    await add_milestones(cluster, 6)

    assert "Шаг 5" in await cluster.says(OTHER, "/roadmap"), "the list loses no row to the button"
    assert not draw.called
    await cluster.presses(OTHER, ru("gantt-open"))

    photo, message = cluster.messages(OTHER)[-2:]
    assert "photo" in photo
    assert ru("gantt-title") in message["text"]


async def test_all_pages_are_reachable_in_the_chat_and_on_the_website(cluster: World):
    await add_milestones(cluster, 50)
    await cluster.says(OTHER, "/roadmap")
    page = await telegram_user_browser(cluster, OTHER)
    await page.opens("/roadmap")

    in_chat = []
    for label in ("gantt-open", "gantt-next", "gantt-next"):
        await cluster.presses(OTHER, ru(label))
        in_chat += [row.title for row in last_chart().rows]
    on_site = []
    for label in ("gantt-title", "gantt-next", "gantt-next"):
        await page.presses(ru(label))
        on_site += [row.title for row in last_chart().rows]

    assert in_chat == on_site == [f"Шаг {number}" for number in range(1, 51)]
    assert ru("gantt-next") not in page.html
    assert "45–50 из 50" in await page.opens("/roadmap/chart/99")
    assert "23–44 из 50" in await page.presses(ru("gantt-previous"))


async def test_picture_can_be_forwarded_since_only_the_list_says_what_is_late(cluster: World):
    await add_item(cluster, "Каталог", OWNER_NAME, "03.03.2026", PHASE)
    await add_item(cluster, "Сайт", OWNER_NAME, "06.03.2026", PHASE)
    cluster.clock.tick(days=3)

    for person in (ORGANISER, OWNER, OTHER):
        page = await telegram_user_browser(cluster, person)
        is_late_on_list = ru("action-stage-overdue") in (await page.opens("/roadmap")).lower()
        assert is_late_on_list is (person != OTHER)
        await page.opens("/roadmap/chart/1")
        late, in_time = last_chart().rows
        assert ru("action-stage-overdue") not in list_texts(last_chart().lay_out())
        assert late.mark is in_time.mark


async def test_reached_milestone_does_not_show_the_date_that_it_missed(cluster: World):
    await add_item(cluster, "Каталог", OWNER_NAME, "03.03.2026", PHASE)
    cluster.clock.tick(days=3)
    await cluster.presses(ORGANISER, *MARK_DONE)

    await press(cluster, OTHER, ShowGantt(1))

    assert [row.day_text for row in last_chart().rows] == ["05.03.2026"]


async def test_without_published_milestones_there_is_no_chart(cluster: World, draw: Mock):
    await add_milestones(cluster, 1, published_on=None)

    await cluster.says(OTHER, "/roadmap")
    assert ru("gantt-open") not in await cluster.all_labels(OTHER)
    page = await telegram_user_browser(cluster, OTHER)
    assert ru("gantt-title") not in await page.opens("/roadmap")
    await press(cluster, OTHER, ShowGantt(1))
    assert not draw.called
