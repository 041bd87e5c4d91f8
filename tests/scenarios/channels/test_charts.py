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
from tests.support.labels import ru
from tests.support.steps.roadmap import (
    ASSEMBLY_TIME,
    HEAD,
    METHODIST,
    OFFICIAL,
    create_roadmap,
)
from tests.support.users import ORGANISER
from tests.support.web_client import WebClient, WebSite, create_session_cookie
from tests.support.world import World

READERS = (HEAD, METHODIST, OFFICIAL)
TITLE = ru("gantt-title")


@pytest.fixture(autouse=True)
def draw(monkeypatch: pytest.MonkeyPatch) -> Mock:
    """Really draw charts, and record the calls."""
    spy = Mock(side_effect=render_process.render)
    monkeypatch.setattr(chart_cache, "charts", chart_cache.ChartCache(spy))
    return spy


@pytest.fixture
async def roadmap(world: World) -> None:
    """A road map whose chart nobody has seen."""
    world.clock.current_time = ASSEMBLY_TIME
    await create_roadmap(world)


def photo_ids(world: World, *people: int) -> list[str]:
    messages = (message for person in people for message in world.messages(person))
    return [message["photo"][-1]["file_id"] for message in messages if "photo" in message]


async def read_chart(world: World) -> None:
    """Have every reader ask for the chart, and check that each gets its message."""
    for reader in READERS:
        await world.says(reader, "/roadmap")
        assert TITLE in await world.presses(reader, ru("gantt-open"))


async def test_chart_is_drawn_and_uploaded_once_for_all_readers(world: World, roadmap, draw: Mock):
    await read_chart(world)
    assert photo_ids(world, *READERS) == photo_ids(world, HEAD) * 3 != []
    assert draw.call_count == 1


async def test_message_arrives_if_drawing_fails(world: World, roadmap, draw: Mock):
    draw.side_effect = render_process.RenderError
    await read_chart(world)
    assert photo_ids(world, *READERS) == []


async def test_message_arrives_if_drawing_hangs(
    world: World, roadmap, draw: Mock, monkeypatch, request
):
    monkeypatch.setattr(chart_cache, "MESSAGE_WAIT_SECONDS", 0)
    release = Event()
    request.addfinalizer(release.set)
    draw.side_effect = lambda _chart: release.wait()
    await read_chart(world)


async def test_rejected_photo_is_not_tried_for_each_reader(world: World, roadmap):
    fault = Fault("400", "sendPhoto", times=9, description="Bad Request: IMAGE_PROCESS_FAILED")
    world.telegram.faults.add(fault)
    await read_chart(world)
    assert fault.times == 8


async def test_hanging_upload_is_not_tried_for_each_reader(world: World, roadmap, monkeypatch):
    monkeypatch.setattr(chart_photos, "PHOTO_TIMEOUT_SECONDS", 0)
    upload = Mock(side_effect=lambda *_, **__: asyncio.Event().wait())
    monkeypatch.setattr("telegram.Bot.send_photo", upload)
    await read_chart(world)
    assert upload.call_count == 1


async def test_retried_message_does_not_repeat_its_photo(world: World, roadmap):
    world.telegram.faults.add(fault := Fault("500", "sendMessage", HEAD, TITLE))
    await read_chart(world)
    assert (fault.times, len(photo_ids(world, HEAD))) == (0, 1)


async def sign_in(world: World, account: int) -> WebClient:
    site = WebSite(world, "http://veche.example")
    cookie = await create_session_cookie(world, account, site.address)
    return site.new_client(cookie=f"{cookie['name']}={cookie['value']}")


async def test_road_map_is_a_timeline_that_needs_no_picture(world: World, roadmap, draw: Mock):
    viewer = await sign_in(world, HEAD)
    assert "включение в реестр До 30 декабря" in await viewer.opens("/roadmap")
    assert viewer.html.count('<svg class="span"') == 11
    assert not draw.called


async def test_page_does_not_wait_for_its_chart_which_only_its_viewer_gets(
    world: World, roadmap, draw: Mock, request
):
    release = Event()
    request.addfinalizer(release.set)
    draw.side_effect = lambda _chart: release.wait() and b"png"
    viewer, other = await sign_in(world, HEAD), await sign_in(world, ORGANISER)
    await viewer.opens("/roadmap")
    await viewer.presses(ru("gantt-title"))
    [path] = re.findall(r'src="(/chart/[^"]+)" alt="[^"]+" width="1650" height=', viewer.html)
    assert f'href="{path}"' in viewer.html, "a press opens it at full size"
    release.set()
    assert (await viewer.client.get(path)).content == b"png"
    assert (await other.client.get(path)).status_code == 404
    assert (await viewer.site.new_client().client.get(path)).content != b"png"


async def test_chart_is_not_uploaded_again_after_a_reader_has_blocked_the_bot(
    world: World, roadmap
):
    world.telegram.faults.add(Fault("403", "sendPhoto", METHODIST))
    await read_chart(world)
    assert world.telegram.line.upload_counts == {"chart.png": 1}
