"""The pictures of the guide: the assembly of 2016 played again and photographed on the chat page.

Run `python -m tests.support.screenshots` when a screen of the story has changed, and look at each picture;
`python -m tests.support.screenshots pages` takes those of the members' pages alone.
"""

from __future__ import annotations

import asyncio
import sys
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

from playwright.async_api import Browser, ViewportSize, async_playwright
from starlette.applications import Starlette

from bot.sandbox.clock import SandboxClock
from bot.sandbox.event_stream import Streams
from bot.sandbox.server import site
from bot.web_app import build_web_routes
from tests.scenarios.meetings import test_assembly_of_2016
from tests.support import users
from tests.support.http_server import serving
from tests.support.paths import ROOT
from tests.support.programs import require_program
from tests.support.samples.assembly_of_2016 import AT_MEETING, LEGAL_FORM, TITLE, members
from tests.support.scripted_bot import served
from tests.support.web_client import SECRET, logged_in
from tests.support.world import World

PICTURES = ROOT / "docs" / "pictures"
WIDTH, HEIGHT = 400, 1000
TALL = 1320
DESK, PAGE_HEIGHT = 1280, 760
ALONE = "document.getElementById('elsewhere').style.display = 'none'"
"""What waits for the other people of the sandbox is no news of who is photographed."""

HEAD = members()[0].person
ENGLISH = next(who.person for who in members() if who.number == 3)
READERS = {"ru": HEAD, "en": ENGLISH}


class Scene:
    """A played world as the page shows it."""

    def __init__(self, world: World) -> None:
        """Show this world; its people act elsewhere."""
        self.telegram = world.telegram
        self.streams = Streams(world.telegram)
        self._clock = SandboxClock(real=world.clock.now)

    async def reset(self) -> None:
        """Leave everything as it is."""

    def app(self) -> Any:
        """Compose the site."""
        zone = "Asia/Novosibirsk"
        return site(self.telegram, self._clock, reset=self.reset, streams=self.streams, zone=zone)


class Camera:
    """Photographs what a person sees."""

    def __init__(self, browser: Browser, address: str) -> None:
        """Look at the page at an address."""
        self._browser = browser
        self._address = address

    async def take(self, name: str, person: int, language: str, *, height: int = HEIGHT) -> None:
        """Keep the chat of a person as it is now."""
        size = ViewportSize(width=WIDTH, height=height)
        context = await self._browser.new_context(locale=language, viewport=size)
        page = await context.new_page()
        await page.goto(f"{self._address}/?person={person}")
        await page.wait_for_timeout(1200)
        await page.evaluate(ALONE)
        await page.screenshot(path=PICTURES / f"2016-{name}.{language}.png")
        await context.close()

    async def take_both(self, name: str, *, height: int = HEIGHT) -> None:
        """Keep it as a Russian and as an English reader sees it."""
        for language, person in READERS.items():
            await self.take(name, person, language, height=height)


@asynccontextmanager
async def camera(world: World) -> AsyncIterator[Camera]:
    """Open the page of a world in a browser."""
    async with (
        async_playwright() as playwright,
        served(Scene(world)) as address,  # type: ignore[arg-type]
    ):
        browser = await playwright.chromium.launch(
            executable_path=require_program("chromium"), args=["--no-sandbox"]
        )
        yield Camera(browser, address)
        await browser.close()


async def play(folder: Path) -> None:
    """Play the story and stop at each moment of the guide."""
    world = await test_assembly_of_2016.registered(folder)
    async with camera(world) as lens:
        await test_assembly_of_2016.notice(world)
        await lens.take("notice", HEAD, "ru")
        async with _in_english(world, ENGLISH):
            await world.says(ENGLISH, "/meetings")
            await world.presses(ENGLISH, TITLE[:30])
            await lens.take("notice", ENGLISH, "en")
        await _before(world, lens)
        await _meeting(world, lens)
        await test_assembly_of_2016.road_map_on_the_day(world)
        async with _in_english(world, ENGLISH):
            for person in READERS.values():
                await world.says(person, "/roadmap")
            await lens.take_both("roadmap")
        await test_assembly_of_2016.first_round(world)
        await _vote(world, lens)
        async with _in_english(world, ENGLISH):
            await test_assembly_of_2016.result_of_first_round(world)
            await lens.take_both("first-round")
        await test_assembly_of_2016.run_off(world)
        async with _in_english(world, ENGLISH):
            for language, person in READERS.items():
                await world.says(person, "/ballots")
                await world.presses(person, {"ru": "Решения", "en": "Decisions"}[language])
            await lens.take_both("register", height=TALL)
    await world.app.close()


@asynccontextmanager
async def _in_english(world: World, person: int) -> AsyncIterator[None]:
    """Let a person read English for a while; the story is played in Russian."""
    await world.says(person, "/language")
    await world.presses(person, "English")
    yield
    await world.says(person, "/language")
    await world.presses(person, "Русский")


async def _before(world: World, lens: Camera) -> None:
    boss = users.ORGANISER
    await test_assembly_of_2016.replies(world)
    await lens.take("forecast", boss, "ru")
    async with _in_english(world, boss):
        await world.says(boss, "/meetings")
        await world.presses(boss, TITLE[:30], "Run the meeting")
        await lens.take("forecast", boss, "en")
    for ballot in AT_MEETING:
        await test_assembly_of_2016.prepare_at_item(world, ballot)
    await test_assembly_of_2016.registration(world)
    await lens.take("quorum", boss, "ru")
    async with _in_english(world, boss):
        await world.says(boss, "/meetings")
        await world.presses(boss, TITLE[:30], "Run the meeting", "Registration")
        await lens.take("quorum", boss, "en")


async def _meeting(world: World, lens: Camera) -> None:
    *first, last = AT_MEETING
    for ballot in first:
        await test_assembly_of_2016.vote_at_item(world, ballot)
        await test_assembly_of_2016.result_at_item(world, ballot)
    await test_assembly_of_2016.vote_at_item(world, last)
    async with _in_english(world, ENGLISH):
        await test_assembly_of_2016.result_at_item(world, last)
        await lens.take_both("result")
        await test_assembly_of_2016.closing(world)
        await world.says(ENGLISH, "/meetings")
        await world.presses(ENGLISH, TITLE[:30], "Minutes")
        await lens.take_both("minutes")


async def _vote(world: World, lens: Camera) -> None:
    """Show the last press before a vote counts, to somebody who has not voted yet."""
    voted = LEGAL_FORM.votes()
    person = next(who.person for who in members() if who.voting and who.number not in voted)
    await world.presses(person, "Ассоциация")
    await lens.take("vote", person, "ru")
    async with _in_english(world, person):
        await world.says(person, "/ballots")
        await world.presses(person, "Организационно-правовая форма", "Association")
        await lens.take("vote", person, "en")


async def play_on_pages(folder: Path) -> None:
    """Photograph the members' pages around the notice of the meeting."""
    world = await test_assembly_of_2016.registered(folder)
    given = {"secret": SECRET, "public_url": "http://127.0.0.1", "send_email": None}
    routes = build_web_routes(world.app, **given, now=world.clock.now, clock=world.clock.seconds)
    async with async_playwright() as playwright, serving(Starlette(routes=routes)) as address:
        browser = await playwright.chromium.launch(
            executable_path=require_program("chromium"), args=["--no-sandbox"]
        )

        async def take(name: str, person: int, language: str, path: str, width: int) -> None:
            size = ViewportSize(width=width, height=PAGE_HEIGHT)
            context = await browser.new_context(locale=language, viewport=size)
            await context.add_cookies([await logged_in(world, person, address)])
            page = await context.new_page()
            await page.goto(f"{address}{path}")
            await page.screenshot(path=PICTURES / f"page-{name}.{language}.png")
            await context.close()

        await test_assembly_of_2016.notice(world)
        await take("tasks", HEAD, "ru", "/", WIDTH)
        async with _in_english(world, ENGLISH):
            await take("tasks", ENGLISH, "en", "/", WIDTH)
        await test_assembly_of_2016.replies(world)
        table = "/table/replies?by=3"
        await take("table", users.ORGANISER, "ru", table, DESK)
        async with _in_english(world, users.ORGANISER):
            await take("table", users.ORGANISER, "en", table, DESK)
        await browser.close()
    await world.app.close()


def main() -> None:
    """Take every picture anew, or with `pages` those of the members' pages alone."""
    PICTURES.mkdir(exist_ok=True)
    for scene in [play_on_pages] if sys.argv[1:] == ["pages"] else [play, play_on_pages]:
        with tempfile.TemporaryDirectory() as folder:
            asyncio.run(scene(Path(folder)))


if __name__ == "__main__":
    main()
