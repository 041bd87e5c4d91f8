"""The cluster map in the chat and on the website."""

from __future__ import annotations

import re
from unittest.mock import Mock

import pytest

from bot.lib.reports import chart_cache, render_process
from tests.plugins.cooperation.steps import show_connectedness, state_link
from tests.support.drawings import list_texts
from tests.support.labels import ru
from tests.support.steps.records import edit_fields
from tests.support.steps.roadmap import (
    HEAD,
    METHODIST,
    add_responsible_organisations,
)
from tests.support.users import ORGANISER
from tests.support.web_client import (
    telegram_user_browser,
)
from tests.support.world import World

FIGURE = "Всего связей: 1"


@pytest.fixture(autouse=True)
def draw(monkeypatch: pytest.MonkeyPatch) -> Mock:
    """Really draw charts, and record the calls."""
    spy = Mock(side_effect=render_process.render)
    monkeypatch.setattr(chart_cache, "charts", chart_cache.ChartCache(spy))
    return spy


@pytest.fixture
async def link(world: World) -> None:
    """A confirmed link, whose map nobody has seen."""
    await add_responsible_organisations(world)
    await state_link(world, HEAD, "Обской", "ЦКР", "Испытания")
    await world.presses(METHODIST, ru("link-confirm"))


async def test_only_staff_get_a_map_that_marks_contracts(world: World, link, draw: Mock):
    await edit_fields(world, METHODIST, {ru("label-link_contract"): "Д-17"})
    await world.presses(HEAD, ru("link-confirm"))
    await world.execute("UPDATE links SET has_contract = 1")
    for reader, sees_contracts in ((HEAD, False), (ORGANISER, True)):
        await show_connectedness(world, reader)
        texts = list_texts(draw.call_args.args[0].lay_out())
        assert (ru("map-contract") in texts) == sees_contracts


async def test_list_is_browsed_in_one_message_below_one_photo(world: World, link):
    before = len(world.messages(HEAD))
    await show_connectedness(world, HEAD)
    await world.presses(HEAD, "2", ru("links-on-map"))  # the first participant, after the link
    photo, figures = world.messages(HEAD)[before:]
    assert "photo" in photo
    assert FIGURE in figures["text"]


async def test_page_shows_the_map(world: World, link):
    page = await telegram_user_browser(world, HEAD)
    await page.opens("/cooperation")
    await page.presses(ru("connectedness-title"))
    [path] = re.findall(r'src="(/chart/[^"]+)" alt="[^"]+" width="1650" height=', page.html)
    assert (await page.client.get(path)).content.startswith(b"\x89PNG")
