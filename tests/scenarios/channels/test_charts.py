"""Charts in chats and pages, and messages whose chart fails."""

from __future__ import annotations

import asyncio
import re
from threading import Event
from unittest.mock import Mock

import pytest

from bot.channels.telegram import chart_photos
from bot.lib.reports import chart_cache, render_process
from bot.sandbox.telegram.faults import Fault
from tests.plugins.cooperation.steps import show_connectedness, state_link
from tests.support.drawings import list_texts
from tests.support.labels import ru
from tests.support.steps.records import edit_fields
from tests.support.steps.roadmap import (
    ASSEMBLY_TIME,
    HEAD,
    METHODIST,
    OFFICIAL,
    add_responsible_organisations,
    create_roadmap,
)
from tests.support.users import ORGANISER
from tests.support.web_client import WebClient, WebSite, create_session_cookie
from tests.support.world import World

READERS = (HEAD, METHODIST, OFFICIAL)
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


def photo_ids(world: World, *people: int) -> list[str]:
    messages = (message for person in people for message in world.messages(person))
    return [message["photo"][-1]["file_id"] for message in messages if "photo" in message]


async def read_map(world: World) -> None:
    """Have every reader ask for the map of links, and check that each gets its figures."""
    for reader in READERS:
        assert FIGURE in await show_connectedness(world, reader)


async def test_chart_is_drawn_and_uploaded_once_for_all_readers(world: World, link, draw: Mock):
    await read_map(world)
    assert photo_ids(world, *READERS) == photo_ids(world, HEAD) * 3 != []
    assert draw.call_count == 1


async def test_only_staff_get_a_map_that_marks_contracts(world: World, link, draw: Mock):
    await world.presses(METHODIST, ru("link-details"))
    await edit_fields(world, METHODIST, {ru("label-link_contract"): "Д-17"})
    await world.execute("UPDATE links SET has_contract = 1")
    for reader, sees_contracts in ((HEAD, False), (ORGANISER, True)):
        await show_connectedness(world, reader)
        texts = list_texts(draw.call_args.args[0].lay_out())
        assert (ru("map-contract") in texts) == sees_contracts


async def test_message_arrives_if_drawing_fails(world: World, link, draw: Mock):
    draw.side_effect = render_process.RenderError
    await read_map(world)
    assert photo_ids(world, *READERS) == []


async def test_message_arrives_if_drawing_hangs(
    world: World, link, draw: Mock, monkeypatch, request
):
    monkeypatch.setattr(chart_cache, "MESSAGE_WAIT_SECONDS", 0)
    release = Event()
    request.addfinalizer(release.set)
    draw.side_effect = lambda _chart: release.wait()
    await read_map(world)


async def test_rejected_photo_is_not_tried_for_each_reader(world: World, link):
    fault = Fault("400", "sendPhoto", times=9, description="Bad Request: IMAGE_PROCESS_FAILED")
    world.telegram.faults.add(fault)
    await read_map(world)
    assert fault.times == 8


async def test_hanging_upload_is_not_tried_for_each_reader(world: World, link, monkeypatch):
    monkeypatch.setattr(chart_photos, "PHOTO_TIMEOUT_SECONDS", 0)
    upload = Mock(side_effect=lambda *_, **__: asyncio.Event().wait())
    monkeypatch.setattr("telegram.Bot.send_photo", upload)
    await read_map(world)
    assert upload.call_count == 1


async def test_retried_message_does_not_repeat_its_photo(world: World, link):
    world.telegram.faults.add(fault := Fault("500", "sendMessage", HEAD, "Всего связей"))
    await read_map(world)
    assert (fault.times, len(photo_ids(world, HEAD))) == (0, 1)


async def test_list_is_browsed_in_one_message_below_one_photo(world: World, link):
    before = len(world.messages(HEAD))
    await show_connectedness(world, HEAD)
    await world.presses(HEAD, "Обской", ru("links-on-map"))
    photo, figures = world.messages(HEAD)[before:]
    assert "photo" in photo
    assert FIGURE in figures["text"]


async def sign_in(world: World, account: int) -> WebClient:
    site = WebSite(world, "http://veche.example")
    cookie = await create_session_cookie(world, account, site.address)
    return site.new_client(cookie=f"{cookie['name']}={cookie['value']}")


async def test_road_map_is_a_timeline_that_needs_no_picture(world: World, draw: Mock):
    world.clock.current_time = ASSEMBLY_TIME
    await create_roadmap(world)
    viewer = await sign_in(world, HEAD)
    assert "включение в реестр До 30 декабря" in await viewer.opens("/roadmap")
    assert viewer.html.count('<svg class="span"') == 11
    assert not draw.called


async def test_page_does_not_wait_for_its_map_which_only_its_viewer_gets(
    world: World, link, draw: Mock, request
):
    release = Event()
    request.addfinalizer(release.set)
    draw.side_effect = lambda _chart: release.wait() and b"png"
    viewer, other = await sign_in(world, HEAD), await sign_in(world, ORGANISER)
    await viewer.opens("/cooperation")
    await viewer.presses(ru("connectedness-title"))
    [path] = re.findall(r'src="(/chart/[^"]+)" alt="[^"]+" width="1650" height=', viewer.html)
    assert f'href="{path}"' in viewer.html, "a press opens it at full size"
    release.set()
    assert (await viewer.client.get(path)).content == b"png"
    assert (await other.client.get(path)).status_code == 404
    assert (await viewer.site.new_client().client.get(path)).content != b"png"


async def test_chart_is_not_uploaded_again_after_a_reader_has_blocked_the_bot(world: World, link):
    world.telegram.faults.add(Fault("403", "sendPhoto", METHODIST))
    await read_map(world)
    assert world.telegram.line.upload_counts == {"chart.png": 1}
