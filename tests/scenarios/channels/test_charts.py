"""Charts in chats and pages, and messages whose chart fails."""

from __future__ import annotations

import asyncio
import re
from threading import Event
from unittest.mock import Mock

import pytest

from bot.channels.telegram import chart_photos
from bot.lib.reports import chart_cache, render_process
from bot.sandbox.demo.driver import button_label
from bot.sandbox.telegram.faults import Fault
from tests.support.labels import ru
from tests.support.steps.cooperation import state_link
from tests.support.steps.roadmap import ASSEMBLY_TIME, HEAD, METHODIST, OFFICIAL, create_roadmap
from tests.support.users import ORGANISER
from tests.support.web_client import WebClient, WebSite, create_session_cookie
from tests.support.world import World

READERS = (HEAD, METHODIST, OFFICIAL)
PROGRESS = "Выполнено вех: 0 из 14"


@pytest.fixture(autouse=True)
def draw(monkeypatch: pytest.MonkeyPatch) -> Mock:
    """Really draw charts, and record the calls."""
    spy = Mock(side_effect=render_process.render)
    monkeypatch.setattr(chart_cache, "charts", chart_cache.ChartCache(spy))
    return spy


@pytest.fixture
async def roadmap(world: World, draw: Mock) -> None:
    """A roadmap whose chart of today nobody has seen."""
    world.clock.current_time = ASSEMBLY_TIME
    await create_roadmap(world)
    world.clock.tick(days=1)
    await world.settle()
    draw.reset_mock()


def photo_ids(world: World, *people: int) -> list[str]:
    messages = (message for person in people for message in world.messages(person))
    return [message["photo"][-1]["file_id"] for message in messages if "photo" in message]


async def read_roadmap(world: World) -> None:
    """Have every reader ask for the roadmap at once, and check that each gets it."""
    for reader in READERS:
        world.telegram.say(reader, "/roadmap")
    await world.settle()
    assert all(PROGRESS in world.screen(reader) for reader in READERS)


async def test_chart_is_drawn_and_uploaded_once_for_all_readers(world: World, roadmap, draw: Mock):
    await read_roadmap(world)
    assert photo_ids(world, *READERS) == photo_ids(world, HEAD) * 3 != []
    assert draw.call_count == 1


async def test_message_arrives_if_drawing_fails(world: World, roadmap, draw: Mock):
    draw.side_effect = render_process.RenderError
    await read_roadmap(world)
    assert photo_ids(world, *READERS) == []


async def test_message_arrives_if_drawing_hangs(
    world: World, roadmap, draw: Mock, monkeypatch, request
):
    monkeypatch.setattr(chart_cache, "MESSAGE_WAIT_SECONDS", 0)
    release = Event()
    request.addfinalizer(release.set)
    draw.side_effect = lambda _chart: release.wait()
    await read_roadmap(world)


async def test_rejected_photo_is_not_tried_for_each_reader(world: World, roadmap):
    fault = Fault("400", "sendPhoto", times=9, description="Bad Request: IMAGE_PROCESS_FAILED")
    world.telegram.faults.add(fault)
    await read_roadmap(world)
    assert fault.times == 8


async def test_hanging_upload_is_not_tried_for_each_reader(world: World, roadmap, monkeypatch):
    monkeypatch.setattr(chart_photos, "PHOTO_TIMEOUT_SECONDS", 0)
    upload = Mock(side_effect=lambda *_, **__: asyncio.Event().wait())
    monkeypatch.setattr("telegram.Bot.send_photo", upload)
    await read_roadmap(world)
    assert upload.call_count == 1


async def test_retried_message_does_not_repeat_its_photo(world: World, roadmap):
    world.telegram.faults.add(fault := Fault("500", "sendMessage", HEAD, "Выполнено"))
    await read_roadmap(world)
    assert (fault.times, len(photo_ids(world, HEAD))) == (0, 1)


async def test_roadmap_is_browsed_in_one_message_below_one_photo(world: World):
    world.clock.current_time = ASSEMBLY_TIME
    await create_roadmap(world)
    next_page = button_label(world, "page-later-arrow")
    before = len(world.messages(HEAD))
    await world.says(HEAD, "/menu")
    await world.presses(
        HEAD, ru("menu-roadmap"), next_page, ru("template-official_status"), ru("form-back")
    )
    photo, roadmap = world.messages(HEAD)[before:]
    assert "photo" in photo
    assert PROGRESS in roadmap["text"]
    await world.presses(ORGANISER, next_page)  # under a permanent message
    assert len(photo_ids(world, ORGANISER)) == 1


async def sign_in(world: World, account: int) -> WebClient:
    site = WebSite(world, "http://veche.example")
    cookie = await create_session_cookie(world, account, site.address)
    return site.new_client(cookie=f"{cookie['name']}={cookie['value']}")


async def test_page_has_its_timeline_even_if_nothing_can_be_drawn(
    world: World, roadmap, draw: Mock
):
    draw.side_effect = render_process.RenderError
    viewer = await sign_in(world, HEAD)
    assert f"{PROGRESS} Просрочено: 4" in await viewer.opens("/")
    assert '<span class="badge bad">просрочено</span>' in viewer.html
    assert "включение в реестр 30 дек., в плане" in await viewer.opens("/roadmap")
    assert viewer.html.count('<line class="bar ') == 14
    assert "/chart/" not in viewer.html
    assert not draw.called


async def test_page_does_not_wait_for_its_map_which_only_its_viewer_gets(
    world: World, roadmap, draw: Mock, request
):
    await state_link(world, HEAD, "Обской", "ЦКР", "Испытания")
    await world.presses(METHODIST, ru("link-confirm"))
    release = Event()
    request.addfinalizer(release.set)
    draw.side_effect = lambda _chart: release.wait() and b"png"
    viewer, other = await sign_in(world, HEAD), await sign_in(world, ORGANISER)
    await viewer.opens("/cooperation")
    await viewer.presses(ru("connectedness-title"))
    [path] = re.findall(r'src="(/chart/[^"]+)" alt="[^"]+" width="720" height=', viewer.html)
    release.set()
    assert (await viewer.client.get(path)).content == b"png"
    assert (await other.client.get(path)).status_code == 404
    assert (await viewer.site.new_client().client.get(path)).content != b"png"
