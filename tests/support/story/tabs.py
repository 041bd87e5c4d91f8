"""The browser tabs of the story's people. Buttons are named by locale key, and all calls wait.

No call looks for a hidden control: the story opens each menu and fold itself.
"""

from __future__ import annotations

from pathlib import Path

from playwright.async_api import Locator, Page, ViewportSize, expect

from tests.support.shipped_demo import Chat, Demo, press_button

DESKTOP = ViewportSize(width=1280, height=800)
PHONE = ViewportSize(width=390, height=844)


class Messenger(Chat):
    """A chat in which the bot also writes unasked, so that any message may be the last."""

    async def receives(self, text: str) -> Locator:
        """Wait for a message with this text, and return the newest such message."""
        message = self.page.locator("#messages > li.theirs", has_text=text).last
        await expect(message).to_be_visible()
        return message

    async def presses(self, *keys: str) -> None:
        """Press a button of the last message for each key."""
        for key in keys:
            await self.press(self.demo.label(key))

    async def takes_the_offer(self) -> None:
        """Press the first button, on which a form offers what it has read in a message."""
        labels = await self.labels()
        await self.press(labels[0])

    async def answers(self, text: str, key: str) -> None:
        """Press a button under the message that has both this text and that button."""
        messages = self.page.locator("#messages > li.theirs", has_text=text)
        label = self.demo.label(key)
        with_buttons = messages.filter(has=self.page.locator("button.key"), has_text=label)
        await press_button(with_buttons.last, label)


class Site:
    """The website in one person's browser."""

    def __init__(self, demo: Demo, page: Page) -> None:
        self.demo = demo
        self.page = page
        self.main = page.get_by_role("main")

    def control(self, label: str) -> Locator:
        """Locate a button or a link, which look alike, by its whole label."""
        button = self.main.get_by_role("button", name=label, exact=True)
        return button.or_(self.main.get_by_role("link", name=label, exact=True)).first

    async def clicks(self, control: Locator) -> None:
        await control.click()
        await expect(self.page.locator("body:not([aria-busy])")).to_be_attached()

    async def presses(self, *keys: str, **values: object) -> None:
        for key in keys:
            await self.clicks(self.control(self.demo.label(key, **values)))

    async def follows(self, title: str) -> None:
        await self.clicks(self.main.get_by_role("link", name=title).first)

    async def goes_home(self) -> None:
        await self.clicks(self.page.locator("a.brand"))

    async def opens_section(self, key: str) -> None:
        sections = self.page.get_by_role("navigation").first
        await self.clicks(sections.get_by_role("link", name=self.demo.label(key)))

    async def opens_settings(self) -> None:
        header = self.page.get_by_role("banner")
        await header.locator("summary").last.click()
        await self.clicks(header.get_by_role("link", name=self.demo.label("menu-preferences")))

    async def opens_other_actions(self) -> None:
        await self.main.locator(".menu > summary").first.click()

    async def opens_more_settings(self) -> None:
        """Open the fold in which a form keeps the questions that have defaults."""
        await self.main.locator(".defaults:not([open]) > summary").click()

    async def fills(self, **answers: str) -> None:
        """Type into fields, which are named as the form's questions are."""
        for name, answer in answers.items():
            await self.main.locator(f"[name={name}]:visible").fill(answer)

    async def chooses(self, label: str) -> None:
        await self.main.get_by_role("radio", name=label).first.check()

    async def sees(self, *texts: str) -> None:
        for text in texts:
            await expect(self.main).to_contain_text(text)

    async def downloads(self, key: str) -> bytes:
        async with self.page.expect_download() as started:
            await self.presses(key)
        download = await started.value
        return Path(await download.path()).read_bytes()
