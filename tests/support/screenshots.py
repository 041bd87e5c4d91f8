"""Plays the customer's story and takes the documentation's pictures. Run `make screenshots`.

All pictures go to build/pictures as `<name>.<language>.png`, with the animation
`story.<language>.webp`. Those that a document shows are copied to docs/pictures: to add one, refer
to it there and run this again. `python -m tests.support.screenshots en` does one language.

`PICTURES` has the names. `-site` is the secretary's screen, 1280 px wide; `-phone` is the website
and `-chat` the chat on a director's phone, 390 px wide.
"""

from __future__ import annotations

import asyncio
import re
import shutil
import subprocess
import sys
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

from PIL import Image, ImageOps
from playwright.async_api import Locator, async_playwright, expect

from bot.framework.i18n import Language
from tests.support.paths import ROOT
from tests.support.programs import require_program
from tests.support.story.cast import Camera, open_story
from tests.support.story.steps import play
from tests.support.story.tabs import PHONE, Site
from tests.support.timeouts import HANG_TIMEOUT_MS

PICTURES = {
    "settings-site": "The form of the cluster's settings",
    "first-day-site": "The home page of an empty cluster, with the first steps",
    "apply-chat": "An application, ready to be sent",
    "front-page-phone": "What a visitor sees",
    "apply-phone": "The application form",
    "application-site": "An application that awaits the decision",
    "accepted-chat": "The welcome of an accepted organisation",
    "register-site": "The register of participants",
    "poll-chat": "A poll on dates",
    "poll-phone": "The same poll, answered",
    "poll-site": "Who can come when",
    "call-meeting-site": "The form that calls a meeting",
    "invitation-chat": "The invitation, with buttons to RSVP",
    "invitation-phone": "The meeting's page, with buttons to RSVP",
    "meeting-site": "The meeting's page, with the expected quorum",
    "group": "The meeting's card in the cluster's group",
    "check-in-phone": "The home page on the day of the meeting",
    "attendance-site": "The secretary records who came",
    "run-meeting-site": "An agenda item with a note for the minutes",
    "vote": "The ballot on the legal form, in the chat",
    "vote-phone": "The same ballot, with a vote cast",
    "result-site": "The counted ballot",
    "minutes": "The first page of the minutes, in Word",
    "sign-chat": "The chair is asked to sign",
    "minutes-site": "The signed minutes",
    "decisions-site": "The register of decisions",
    "milestone-chat": "The news that milestones are reached",
    "road-map-site": "The road map",
    "milestone-site": "A milestone that a decision has completed",
    "announcement-chat": "An announcement",
    "announcement-site": "The same announcement, with its delivery",
    "home-phone": "A director's home page at the end of the story",
    "dossier-site": "The dossier's page, with what is still missing",
    "dossier": "The dossier's title page, in Word",
}
ANIMATION = (
    ("application-site", "apply-chat"),
    ("register-site", "accepted-chat"),
    ("poll-site", "poll-chat"),
    ("meeting-site", "invitation-chat"),
    ("result-site", "vote"),
    ("minutes-site", "sign-chat"),
    ("road-map-site", "milestone-chat"),
    ("dossier-site", "announcement-chat"),
)
"""Each frame shows the secretary's screen beside a director's chat."""

ALL_PICTURES_DIR = ROOT / "build" / "pictures"
DOCS_PICTURES_DIR = ROOT / "docs" / "pictures"
PAGE_DPI = 90
PALETTE_SIZE = 256
MAX_PAGE_HEIGHT_PX = 1100
MIN_CHAT_HEIGHT_PX = 480
FRAME_HEIGHT_PX = 800
FRAME_GAP_PX = 20
FRAME_COLOUR = "#d9dedb"
FRAME_DURATION_MS = 3000
MAX_ANIMATION_BYTES = 2_000_000
CONTENT_BOTTOM_JS = """() => Math.max(...[...document.querySelectorAll("main > .body > *")]
  .map((part) => part.getBoundingClientRect().bottom + scrollY))"""
"""Returns where the page's content ends, in pixels from its top."""
CHAT_FRAME_HEIGHT_PX = 170
"""The chat's header and message field, with some room around the message."""
PAGE_MARGIN_PX = 32
HIDE_SANDBOX_TOOLS_CSS = "#to-end, #other-unread, .tools { visibility: hidden }"


class SavingCamera(Camera):
    """Saves the pictures of one language."""

    def __init__(self, language: Language, folder: Path) -> None:
        self.language = language
        self.folder = folder
        self.taken: dict[str, Image.Image] = {}

    async def site(self, name: str, site: Site) -> None:
        """Picture the page from its top to the end of its content, or a phone's first screen."""
        page = site.page
        await page.mouse.move(0, 0)
        await page.evaluate("document.activeElement.blur(); scrollTo(0, 0)")
        if page.viewport_size == PHONE:
            self.save(name, await page.screenshot())
            return
        bottom = await page.evaluate(CONTENT_BOTTOM_JS) + PAGE_MARGIN_PX
        width = await page.evaluate("innerWidth")
        clip = {"x": 0, "y": 0, "width": width, "height": min(bottom, MAX_PAGE_HEIGHT_PX)}
        self.save(name, await page.screenshot(full_page=True, clip=clip))

    async def chat(self, name: str, message: Locator) -> None:
        """Picture the message in a window that is just high enough for it."""
        page = message.page
        height = await message.evaluate("message => message.offsetHeight") + CHAT_FRAME_HEIGHT_PX
        await page.mouse.move(0, 0)
        await page.set_viewport_size({**PHONE, "height": max(height, MIN_CHAT_HEIGHT_PX)})
        await message.evaluate("message => message.scrollIntoView({ block: 'center' })")
        self.save(name, await page.screenshot(style=HIDE_SANDBOX_TOOLS_CSS))
        await page.set_viewport_size(PHONE)

    async def paper(self, name: str, docx: bytes) -> None:
        self.save(name, draw_first_page(docx, self.folder))

    def save(self, name: str, png: bytes) -> None:
        picture = Image.open(BytesIO(png)).convert("RGB")
        self.taken[name] = picture
        small = picture.quantize(PALETTE_SIZE, Image.Quantize.MEDIANCUT)
        small.save(ALL_PICTURES_DIR / f"{name}.{self.language}.png", optimize=True)

    def save_animation(self) -> None:
        frames = [draw_frame(self.taken[site], self.taken[chat]) for site, chat in ANIMATION]
        path = ALL_PICTURES_DIR / f"story.{self.language}.webp"
        frames[0].save(
            path, save_all=True, append_images=frames[1:], duration=FRAME_DURATION_MS, quality=85
        )
        assert path.stat().st_size < MAX_ANIMATION_BYTES


def draw_first_page(docx: bytes, folder: Path) -> bytes:
    """Return a PNG of the first page of a Word file, as LibreOffice prints it."""
    (folder / "page.docx").write_bytes(docx)
    profile = f"-env:UserInstallation=file://{folder}/profile"
    to_pdf = (require_program("soffice"), profile, "--headless", "--convert-to", "pdf", "page.docx")
    to_png = (require_program("pdftoppm"), "-png", "-singlefile", "-r", str(PAGE_DPI), "page.pdf")
    subprocess.run(to_pdf, cwd=folder, capture_output=True, check=True)
    return subprocess.run(to_png, cwd=folder, capture_output=True, check=True).stdout


def draw_frame(site: Image.Image, chat: Image.Image) -> Image.Image:
    """Put a page and a chat side by side. A long page is cut, and a long chat made smaller."""
    size = (site.width + chat.width + 3 * FRAME_GAP_PX, FRAME_HEIGHT_PX + 2 * FRAME_GAP_PX)
    frame = Image.new("RGB", size, FRAME_COLOUR)
    page = Image.new("RGB", (site.width, FRAME_HEIGHT_PX), site.getpixel((0, site.height - 1)))
    page.paste(site)
    frame.paste(page, (FRAME_GAP_PX, FRAME_GAP_PX))
    phone = ImageOps.pad(chat, (chat.width, FRAME_HEIGHT_PX), color=FRAME_COLOUR)
    frame.paste(phone, (site.width + 2 * FRAME_GAP_PX, FRAME_GAP_PX))
    return frame


def copy_shown_pictures() -> None:
    """Copy to docs/pictures those of the pictures that a document refers to."""
    for document in (*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md")):
        text = document.read_text(encoding="utf-8")
        for name in re.findall(r"pictures/([\w.-]+\.(?:png|webp))", text):
            if (ALL_PICTURES_DIR / name).exists():
                shutil.copy(ALL_PICTURES_DIR / name, DOCS_PICTURES_DIR)


async def main(languages: list[Language]) -> None:
    ALL_PICTURES_DIR.mkdir(parents=True, exist_ok=True)
    expect.set_options(timeout=HANG_TIMEOUT_MS)
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(
            executable_path=require_program("chromium"), args=["--no-sandbox"]
        )
        for language in languages:
            with TemporaryDirectory() as folder:
                camera = SavingCamera(language, Path(folder))
                async with open_story(browser, Path(folder), language, camera) as story:
                    await play(story)
            assert set(camera.taken) == set(PICTURES)
            camera.save_animation()
        await browser.close()
    copy_shown_pictures()


if __name__ == "__main__":
    asyncio.run(main([Language(code) for code in sys.argv[1:] or Language]))
