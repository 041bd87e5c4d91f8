"""If the demo that the page asks for cannot be filled, the page says why and leads back."""

from __future__ import annotations

from pathlib import Path

from playwright.async_api import BrowserContext, expect

from tests.support import fork_server
from tests.support.bot_process import free_port, kill_and_wait, wait_until
from tests.support.refused_demo import REASON, run_sandbox_that_fails_in_english
from tests.support.sandbox_page import USES_BROWSER_LOOP, button

pytestmark = USES_BROWSER_LOOP


async def test_failed_switch_of_language_is_explained(tmp_path: Path, context: BrowserContext):
    port = free_port()
    url = f"http://127.0.0.1:{port}"
    output = tmp_path / "output.txt"
    output.touch()
    process = fork_server.start(
        run_sandbox_that_fails_in_english,
        folder=tmp_path,
        environment={"HTTP_PORT": str(port)},
        output=output,
    )
    try:
        await wait_until(lambda: "is open" in output.read_text())
        page = await context.new_page()
        await page.goto(url)
        await page.locator("#guide .more button").last.click()
        await expect(page.locator("#guide")).to_contain_text(REASON)
        await page.reload()
        await expect(page.locator("#guide")).to_contain_text("--empty")
        assert REASON in output.read_text()

        await button(page, "Open the Russian demo").click()
        await expect(page.locator("#guide li")).to_have_count(4)
    finally:
        await kill_and_wait(process)
