"""Turns a page, a chat or a Word file into a small PNG file."""

from __future__ import annotations

import subprocess
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

from PIL import Image, ImageOps
from playwright.async_api import Locator

from bot.framework.i18n import Language
from tests.support.paths import ROOT
from tests.support.programs import require_program
from tests.support.story.cast import Camera
from tests.support.story.tabs import PHONE, Site

ALL_PICTURES_DIR = ROOT / "build" / "pictures"
PALETTE_SIZE = 256
PAPER_DPI = 100
EDGE_COLOUR = "#d0cdc1"
MAX_PAGE_HEIGHT_PX = 1100
PAGE_MARGIN_PX = 28

PAGE_END_JS = """(limit) => {
  const boxes = (selector) => [...document.querySelectorAll(selector)]
    .filter((element) => element.checkVisibility())
    .map((element) => element.getBoundingClientRect());
  const uncuttable = boxes("main :is(h2, h3, p, dd, li, tr, textarea, .button, .callout)");
  const ends = boxes("main > .body > *, main :is(section, fieldset, tr, li, .chart)")
    .map((box) => box.bottom)
    .filter((end) => end <= limit)
    .filter((end) => !uncuttable.some((box) => box.top < end - 1 && end + 1 < box.bottom));
  return Math.ceil(Math.max(...ends));
}"""
"""Returns the lowest place, down to `limit`, at which a part of the page ends and none is cut."""

ADD_STYLE_JS = """(css) => {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  document.adoptedStyleSheets.push(sheet);
}"""
"""The pages' content security policy forbids the <style> element that Playwright would add."""

HIDE_SANDBOX_TOOLS_CSS = """
#own-site, #own-mail, #open-drawer, #other-unread, #to-end, #toast, .tools {
  display: none !important;
}"""

SHOW_FROM_THE_END_JS = """() => {
  document.activeElement.blur();
  const chat = document.getElementById("scroll");
  chat.scrollTop = chat.scrollHeight;
}"""

MISSING_HEIGHT_JS = """(message) => {
  const chat = document.getElementById("scroll").getBoundingClientRect();
  return Math.max(0, Math.ceil(chat.top - message.getBoundingClientRect().top));
}"""
"""Returns how many pixels of a message are above the visible part of the chat."""


def picture_path(name: str, language: Language) -> Path:
    return ALL_PICTURES_DIR / f"{name}.{language}.png"


class SavingCamera(Camera):
    """Saves the pictures of one language."""

    def __init__(self, language: Language) -> None:
        self.language = language
        self.taken: set[str] = set()

    async def site(self, name: str, site: Site, max_height: int = MAX_PAGE_HEIGHT_PX) -> None:
        """Picture a phone's first screen, or a wide page down to the last part that fits."""
        page = site.page
        await page.mouse.move(0, 0)
        await page.evaluate("document.activeElement.blur(); scrollTo(0, 0)")
        await page.wait_for_function("() => [...document.images].every((image) => image.complete)")
        if page.viewport_size == PHONE:
            self._save(name, _to_image(await page.screenshot()))
            return
        whole_page = _to_image(await page.screenshot(full_page=True))
        end = await page.evaluate(PAGE_END_JS, max_height)
        background = whole_page.getpixel((0, end - 1))
        picture = Image.new("RGB", (whole_page.width, end + PAGE_MARGIN_PX), background)
        picture.paste(whole_page.crop((0, 0, whole_page.width, end + 1)))
        self._save(name, picture)

    async def chat(self, name: str, message: Locator, *, first: Locator | None = None) -> None:
        """Picture a phone's screen that ends with the message and its buttons.

        The screen grows for a message that has to scroll, so that all of it is shown.
        """
        page = message.page
        await page.mouse.move(0, 0)
        await page.evaluate(ADD_STYLE_JS, HIDE_SANDBOX_TOOLS_CSS)
        await page.evaluate(ADD_STYLE_JS, f"{await _selector(message)} ~ li {{ display: none }}")
        if first is not None:
            earlier = f"#messages > li:has(~ {await _selector(first)})"
            await page.evaluate(ADD_STYLE_JS, f"{earlier} {{ display: none }}")
        await page.evaluate(SHOW_FROM_THE_END_JS)
        size = page.viewport_size or PHONE
        height = size["height"] + await message.evaluate(MISSING_HEIGHT_JS)
        await page.set_viewport_size({"width": size["width"], "height": height})
        await page.evaluate(SHOW_FROM_THE_END_JS)
        self._save(name, _to_image(await page.screenshot()))
        await page.set_viewport_size(size)
        await page.evaluate("document.adoptedStyleSheets = []")

    async def paper(self, name: str, docx: bytes, page_number: int = 1) -> None:
        self._save(name, _to_image(_print_page(docx, page_number)))

    def _save(self, name: str, picture: Image.Image) -> None:
        """Save with a thin edge: a light picture would run into a document's white page."""
        edged = ImageOps.expand(ImageOps.crop(picture, 1), 1, EDGE_COLOUR)
        # The usual median cut changes rare colours, and without k-means the backgrounds shift.
        small = edged.quantize(PALETTE_SIZE, Image.Quantize.MAXCOVERAGE, kmeans=1)
        small.save(picture_path(name, self.language), optimize=True)
        self.taken.add(name)


async def _selector(message: Locator) -> str:
    return f'li[data-id="{await message.get_attribute("data-id")}"]'


def _to_image(png: bytes) -> Image.Image:
    return Image.open(BytesIO(png)).convert("RGB")


def _print_page(docx: bytes, page_number: int) -> bytes:
    """Return a PNG of one page of a Word file, as LibreOffice prints it."""
    with TemporaryDirectory() as folder:
        Path(folder, "paper.docx").write_bytes(docx)
        profile = f"-env:UserInstallation=file://{folder}/profile"
        to_pdf = [require_program("soffice"), profile, "--headless", "--convert-to", "pdf"]
        subprocess.run([*to_pdf, "paper.docx"], cwd=folder, capture_output=True, check=True)
        to_png = [require_program("pdftoppm"), "-png", "-singlefile", "-r", str(PAPER_DPI)]
        to_png += ["-f", str(page_number), "paper.pdf"]
        return subprocess.run(to_png, cwd=folder, capture_output=True, check=True).stdout
