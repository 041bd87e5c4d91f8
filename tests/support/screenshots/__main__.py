"""The command behind `make screenshots`."""

from __future__ import annotations

import argparse
import asyncio
import os
import re
import shutil
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

from playwright.async_api import Browser, Playwright, async_playwright, expect

from bot.framework.i18n import Language
from tests.support.paths import ROOT
from tests.support.programs import require_program
from tests.support.screenshots.animation import save_animation
from tests.support.screenshots.camera import ALL_PICTURES_DIR, SavingCamera
from tests.support.screenshots.names import STORY_PICTURES, TASK_PICTURES
from tests.support.screenshots.tasks import TASKS, open_tour
from tests.support.story.cast import BROWSER_LOCALES, open_story
from tests.support.story.steps import play
from tests.support.timeouts import HANG_TIMEOUT_MS

DOCS_PICTURES_DIR = ROOT / "docs" / "pictures"
BROWSER_TEXT_JS = """() => Object.assign(document.createElement("input"), { required: true })
  .validationMessage"""
"""Returns one of the browser's own texts."""


def check_paper_font() -> None:
    """Stop if LibreOffice would print the papers in a font of other widths."""
    command = (require_program("fc-match"), "Times New Roman")
    font = subprocess.run(command, capture_output=True, check=True, text=True).stdout
    if not re.search("Times|Liberation|Tinos", font):
        raise SystemExit("The papers' font is missing. On Debian: apt install fonts-liberation")


async def launch_browser(playwright: Playwright, language: Language) -> Browser:
    """Start Chromium in this language, which its date and file fields follow.

    They ignore the page's language, and on Linux `--lang` is ignored too.
    """
    locale = BROWSER_LOCALES[language]
    browser = await playwright.chromium.launch(
        executable_path=require_program("chromium"),
        args=["--no-sandbox", "--disable-lcd-text", f"--lang={locale}"],
        env={**os.environ, "LANGUAGE": locale.replace("-", "_")},
    )
    async with await browser.new_page() as page:
        browser_text = await page.evaluate(BROWSER_TEXT_JS)
    if language is Language.RU and browser_text.isascii():
        raise SystemExit("Chromium has no translations. On Debian: apt install chromium-l10n")
    return browser


async def picture_the_story(browser: Browser, language: Language) -> None:
    camera = SavingCamera(language)
    with TemporaryDirectory() as folder:
        async with open_story(browser, Path(folder), language, camera) as story:
            await play(story)
    assert camera.taken == set(STORY_PICTURES)
    save_animation(language)


async def picture_the_tasks(browser: Browser, language: Language) -> None:
    camera = SavingCamera(language)
    with TemporaryDirectory() as folder:
        async with open_tour(browser, Path(folder), language, camera) as tour:
            for task in TASKS:
                await task(tour)
    assert camera.taken == set(TASK_PICTURES)


def copy_shown_pictures() -> None:
    """Copy to docs/pictures those of the pictures that a document refers to."""
    for document in (*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md")):
        text = document.read_text(encoding="utf-8")
        for name in re.findall(r"pictures/([\w.-]+\.(?:png|webp))", text):
            if (ALL_PICTURES_DIR / name).exists():
                shutil.copy(ALL_PICTURES_DIR / name, DOCS_PICTURES_DIR)


async def main() -> None:
    parser = argparse.ArgumentParser(description="Take the documentation's pictures.")
    parser.add_argument("languages", nargs="*", type=Language, default=list(Language))
    parser.add_argument("--only", choices=("story", "tasks"))
    arguments = parser.parse_args()

    check_paper_font()
    ALL_PICTURES_DIR.mkdir(parents=True, exist_ok=True)
    expect.set_options(timeout=HANG_TIMEOUT_MS)
    async with async_playwright() as playwright:
        for language in arguments.languages:
            async with await launch_browser(playwright, language) as browser:
                if arguments.only != "tasks":
                    await picture_the_story(browser, language)
                if arguments.only != "story":
                    await picture_the_tasks(browser, language)
    copy_shown_pictures()


if __name__ == "__main__":
    asyncio.run(main())
