"""Regenerates docs/pictures in both languages. Run `make screenshots` and look at the results.

They show the demo cluster. The clock is fixed and no picture shows a random code, so a picture
changes only with its screen, the programs that draw it or the fonts.
"""

from __future__ import annotations

import asyncio
import shutil
import subprocess
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

from PIL import Image
from playwright.async_api import Browser, Page, ViewportSize, async_playwright

from bot.framework.i18n import Language
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo.cluster import find_group
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.hints import UNDECIDED_VOTER, list_hints, open_hint
from bot.sandbox.event_stream import EventStreams
from bot.sandbox.server import create_sandbox_app
from tests.support.demo import open_demo
from tests.support.http_server import serve_asgi
from tests.support.paths import ROOT
from tests.support.programs import require_program
from tests.support.steps.documents import last_file
from tests.support.world import World

PICTURES_DIR = ROOT / "docs" / "pictures"
WINDOW_PX = ViewportSize(width=520, height=850)
PAGE_DPI = 90
PALETTE_SIZE = 128


@asynccontextmanager
async def open_chat(browser: Browser, world: World, chat_id: int) -> AsyncIterator[Page]:
    """Yield the sandbox's page with a chat, as the director who has not voted yet sees it."""
    streams = EventStreams(world.telegram)
    sandbox = create_sandbox_app(
        world.telegram,
        SandboxClock(real=world.clock.now),
        restart=lambda _language: asyncio.sleep(0),
        streams=streams,
        zone=str(world.app.context.zone),
    )
    async with (
        serve_asgi(sandbox) as url,
        await browser.new_context(locale=world.language, viewport=WINDOW_PX) as context,
    ):
        page = await context.new_page()
        await page.goto(f"{url}/?person={UNDECIDED_VOTER}&chat={chat_id}")
        await page.locator("#messages > li").last.wait_for()
        yield page
        streams.close()


async def capture_group(browser: Browser, world: World) -> bytes:
    """Return a PNG of the group, scrolled to the card of the next meeting."""
    async with open_chat(browser, world, find_group(world.telegram)) as page:
        title = load_content(world.language).meeting_title
        card = page.locator("#messages > li", has_text=title).last
        await card.evaluate("card => card.scrollIntoView()")
        return await page.screenshot(animations="disabled")


async def capture_vote(browser: Browser, world: World) -> bytes:
    """Return a PNG of the private chat with the open ballot."""
    await world.settle()  # a pending reminder would otherwise be the newest message
    open_hint(world.telegram, list_hints(is_empty=False)["vote"])
    await world.settle()
    async with open_chat(browser, world, UNDECIDED_VOTER) as page:
        return await page.screenshot(animations="disabled")


async def download_minutes(world: World) -> bytes:
    """Return the Word file of the council's minutes."""
    await world.says(UNDECIDED_VOTER, "/meetings")
    await world.presses_keys(UNDECIDED_VOTER, "meetings-past")
    await world.presses(UNDECIDED_VOTER, load_content(world.language).council_meeting.title)
    await world.presses_keys(UNDECIDED_VOTER, "minutes-open", "minutes-get-file")
    return last_file(world, UNDECIDED_VOTER)


def draw_first_page(docx: bytes, folder: Path) -> bytes:
    """Return a PNG of the first page of a Word file, as LibreOffice prints it."""
    (folder / "page.docx").write_bytes(docx)
    profile = f"-env:UserInstallation=file://{folder}/profile"
    to_pdf = (require_program("soffice"), profile, "--headless", "--convert-to", "pdf", "page.docx")
    to_png = (require_program("pdftoppm"), "-png", "-singlefile", "-r", str(PAGE_DPI), "page.pdf")
    subprocess.run(to_pdf, cwd=folder, capture_output=True, check=True)
    return subprocess.run(to_png, cwd=folder, capture_output=True, check=True).stdout


def save(name: str, language: Language, png: bytes) -> None:
    picture = Image.open(BytesIO(png)).convert("RGB")
    picture = picture.quantize(PALETTE_SIZE, Image.Quantize.MAXCOVERAGE)
    picture.save(PICTURES_DIR / f"{name}.{language}.png", optimize=True)


async def main() -> None:
    shutil.rmtree(PICTURES_DIR, ignore_errors=True)
    PICTURES_DIR.mkdir()
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(
            executable_path=require_program("chromium"), args=["--no-sandbox"]
        )
        for language in Language:
            with TemporaryDirectory() as name:
                folder = Path(name)
                async with open_demo(folder, language) as world:
                    save("group", language, await capture_group(browser, world))
                    save("vote", language, await capture_vote(browser, world))
                    minutes = await download_minutes(world)
                save("minutes", language, draw_first_page(minutes, folder))
        await browser.close()


if __name__ == "__main__":
    asyncio.run(main())
