"""Regenerates docs/pictures in both languages. Run `make screenshots` and look at the results.

The guides show an empty cluster on its way to its first minutes; the READMEs show the demo
cluster. Clocks are fixed and no picture shows a random code, so a picture changes only with its
screen, the browser or the fonts.
"""

from __future__ import annotations

import asyncio
import shutil
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from io import BytesIO
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory

from PIL import Image
from playwright.async_api import Browser, Page, async_playwright
from starlette.applications import Starlette

from bot.app.runtime import build_web_routes
from bot.base.address import telegram_address
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo import cluster as demo
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.driver import button_label
from bot.sandbox.demo.hints import UNDECIDED_VOTER, list_hints, open_hint
from bot.sandbox.event_stream import EventStreams
from bot.sandbox.server import create_sandbox_app
from bot.ui.i18n import Language
from tests.support.demo import open_demo
from tests.support.http_server import serve_asgi
from tests.support.paths import ROOT
from tests.support.programs import require_program
from tests.support.steps.accounts import emailed_code
from tests.support.steps.spreadsheets import upload_spreadsheet
from tests.support.web_client import PUBLIC_URL, SECRET, FakeMailer, create_session_cookie
from tests.support.world import START_TIME, World, make_settings

PICTURES_DIR = ROOT / "docs" / "pictures"
PHONE_WIDTH_PX, CHAT_WIDTH_PX, DESKTOP_WIDTH_PX = 400, 520, 1100
TALL_WINDOW_PX = 1400
PALETTE_SIZE = 128
ORGANISER = demo.ORGANISERS[0]
MEETING_START, MEETING_TIME = "17.03.2026 10:00", START_TIME + timedelta(days=15)


@dataclass(frozen=True)
class MeetingTexts:
    """What the organiser of the first meeting types."""

    header: tuple[str, ...]
    """The column headings of the participant list."""
    title: str
    place: str
    agenda: str
    note: str
    motion: str


MEETING_TEXTS = {
    Language.EN: MeetingTexts(
        header=("Name", "Contact", "Position", "Phone", "Email"),
        title="First general meeting",
        place="Medical Park, conference hall",
        agenda="Why we need a cluster — Anna Dawson — 15\nWorking group",
        note="Six organisations are ready to share a testing centre",
        motion="Set up a working group to draft the charter",
    ),
    Language.RU: MeetingTexts(
        header=("Название", "Контакт", "Должность", "Телефон", "Почта"),
        title="Первое общее собрание",
        place="Медтехнопарк, конференц-зал",
        agenda="Зачем нам кластер — Анна Демидова — 15\nО рабочей группе",
        note="Шесть организаций готовы создать общий испытательный центр",
        motion="Создать рабочую группу для подготовки устава",
    ),
}


class Camera:
    """Saves a world's chats and web pages as `<name>.<language>.png`."""

    def __init__(self, browser: Browser, world: World) -> None:
        self._browser, self._world = browser, world

    async def message(self, name: str, person: int) -> None:
        """Save the newest message in a person's chat, with its buttons."""
        telegram = self._world.telegram
        streams = EventStreams(telegram)
        sandbox = create_sandbox_app(
            telegram,
            SandboxClock(real=self._world.clock.now),
            restart=lambda _language: asyncio.sleep(0),
            streams=streams,
            zone=str(self._world.app.context.zone),
        )
        async with (
            serve_asgi(sandbox) as url,
            self._open_page(CHAT_WIDTH_PX, TALL_WINDOW_PX) as page,
        ):
            await page.goto(f"{url}/?person={person}")
            newest = page.locator("#messages > li").last
            self._save(name, await newest.screenshot(animations="disabled"))
            streams.close()

    async def page(
        self,
        name: str,
        person: int,
        path: str,
        *,
        width: int = DESKTOP_WIDTH_PX,
        height: int = 720,
        selector: str = "",
    ) -> None:
        """Save a web page as the person sees it: the window (in pixels), or only `selector`."""
        world = self._world
        routes = build_web_routes(
            world.app,
            secret=SECRET,
            public_url="http://127.0.0.1",
            send_email=None,
            now=world.clock.now,
            clock=world.clock.timestamp,
        )
        site = Starlette(routes=routes)
        async with serve_asgi(site) as url, self._open_page(width, height) as page:
            await page.context.add_cookies([await create_session_cookie(world, person, url)])
            await page.goto(f"{url}{path}")
            for image in await page.locator("main img").all():  # charts load lazily
                await image.scroll_into_view_if_needed()
                await image.evaluate("image => image.decode()")
            self._save(name, await (page.locator(selector) if selector else page).screenshot())

    @asynccontextmanager
    async def _open_page(self, width: int, height: int) -> AsyncIterator[Page]:
        async with await self._browser.new_context(
            locale=self._world.language, viewport={"width": width, "height": height}
        ) as context:
            yield await context.new_page()

    def _save(self, name: str, png: bytes) -> None:
        picture = Image.open(BytesIO(png)).convert("RGB")
        picture = picture.quantize(PALETTE_SIZE, Image.Quantize.MAXCOVERAGE)
        picture.save(PICTURES_DIR / f"{name}.{self._world.language}.png", optimize=True)


@asynccontextmanager
async def open_empty_cluster(language: Language) -> AsyncIterator[World]:
    """Yield a cluster with the demo's name and Telegram accounts, but no participants."""
    with TemporaryDirectory() as folder:
        settings = make_settings(
            Path(folder),
            organisers=tuple(map(telegram_address, demo.ORGANISERS)),
            default_language=language,
            public_url=PUBLIC_URL,
            **load_content(language).settings,
        )
        world = await World.open(settings, mail=FakeMailer(), flood_clock=count(step=10).__next__)
        world.language = language
        demo.create_accounts(world)
        try:
            yield world
        finally:
            await world.close()


async def press(world: World, person: int, *keys: str) -> None:
    """Press the buttons with these locale keys in turn."""
    await world.presses(person, *(button_label(world, key) for key in keys))


async def import_participants(world: World) -> list[int]:
    """Import six participants; return the Telegram ids of the four who join."""
    texts, participants = MEETING_TEXTS[world.language], demo.load_participants(world.language)[:6]
    await demo.start_and_consent(world, ORGANISER)
    rows = [(p.short_name, p.name, p.head_position, p.phone, p.email) for p in participants]
    table = "\n".join(";".join(row) for row in (texts.header, *rows))
    await upload_spreadsheet(world, table.encode(), person=ORGANISER, name="participants.csv")
    await press(world, ORGANISER, "import-confirm")
    for participant in participants[:4]:
        await demo.start_and_consent(world, participant.person)
        await press(world, participant.person, "menu-on-the-list")
        await world.says(participant.person, participant.email)
        await world.says(participant.person, emailed_code(world, participant.email))
    return [participant.person for participant in participants[:4]]


async def capture_first_meeting(world: World, camera: Camera) -> None:
    """Follow "Your first meeting" in the organiser's guide."""
    texts, members = MEETING_TEXTS[world.language], await import_participants(world)

    await world.says(ORGANISER, "/meetings")
    await press(world, ORGANISER, "meeting-new")
    await world.says(ORGANISER, texts.title, MEETING_START, texts.place, texts.agenda)
    await press(world, ORGANISER, "label-meeting_chair")
    await world.presses(ORGANISER, demo.load_participants(world.language)[0].name)
    await press(world, ORGANISER, "form-send-meeting")
    await camera.message("notice", members[0])
    await camera.page("website", members[0], "/", width=PHONE_WIDTH_PX, height=700)
    await world.all_press_keys(members, "rsvp-coming")

    world.clock.current_time = MEETING_TIME
    await world.says(ORGANISER, "/meetings")
    await world.presses(ORGANISER, texts.title)
    await press(world, ORGANISER, "attendance-who-came-question")
    await world.presses(ORGANISER, f": {len(members)}")  # everybody who promised
    await world.says(ORGANISER, texts.note)
    await press(world, ORGANISER, "item-next", "item-motion")
    await world.says(ORGANISER, texts.motion)
    await camera.message("motion", ORGANISER)
    await press(world, ORGANISER, "hall-unanimously", "item-issue")
    await camera.message("minutes", ORGANISER)


async def capture_demo(world: World, camera: Camera) -> None:
    """Save the demo cluster's open ballot and the map of links."""
    await world.settle()  # a pending reminder would otherwise be the newest message
    open_hint(world.telegram, list_hints(is_empty=False)["vote"])
    await world.settle()
    await camera.message("vote", UNDECIDED_VOTER)
    await camera.page("map", UNDECIDED_VOTER, "/connectedness", selector="main img")


async def main() -> None:
    shutil.rmtree(PICTURES_DIR, ignore_errors=True)
    PICTURES_DIR.mkdir()
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(
            executable_path=require_program("chromium"), args=["--no-sandbox"]
        )
        for language in Language:
            async with open_empty_cluster(language) as world:
                await capture_first_meeting(world, Camera(browser, world))
            with TemporaryDirectory() as folder:
                async with open_demo(Path(folder), language) as world:
                    await capture_demo(world, Camera(browser, world))
        await browser.close()


if __name__ == "__main__":
    asyncio.run(main())
