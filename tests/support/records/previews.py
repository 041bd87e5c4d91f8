"""Clients that preview an email before they send it, and compare the two."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from bot.channels.email.rendering import OutgoingEmail
from bot.framework.callbacks import Callback
from bot.framework.email_preview import PreviewEmail
from bot.framework.forms.callbacks import SubmitForm
from tests.support import users
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.records.setup import MEMBERS, set_up_cluster
from tests.support.steps.emails import link_email
from tests.support.web_client import PUBLIC_URL, FakeMailer
from tests.support.world import World, make_settings

READERS = {MEMBERS[0]: "first@example.org", MEMBERS[1]: "second@example.org"}
"""The members who get emails. The third one uses Telegram."""
TABLES = ("journal", "outbox", "jobs", "changes", "responses", "files", "sqlite_sequence")


@asynccontextmanager
async def open_cluster(folder: Path) -> AsyncIterator[World]:
    world = await World.open(make_settings(folder, public_url=PUBLIC_URL), mail=FakeMailer())
    users.add_accounts(world.telegram)
    await set_up_cluster(world)
    for account, address in READERS.items():
        await link_email(world, account, address)
    try:
        yield world
    finally:
        await world.close()


async def read_tables(world: World) -> dict[str, list]:
    rows = {}
    for table in TABLES:
        rows[table] = await world.rows(f"SELECT * FROM {table} ORDER BY 1")
    rows["sqlite_sequence"] = [row for row in rows["sqlite_sequence"] if row[0] != "drafts"]
    return rows


def list_words(text: str) -> list[str]:
    return re.findall(r"\w+", re.sub(r"https?://\S+", "", text))


def without_targets(html: str) -> str:
    return re.sub(r' href="[^"]*"', "", html)


class Previewing(Client):
    """Remembers the last preview, and opens one before each form that offers it is submitted."""

    preview_text = ""
    preview_html = ""

    async def press(self, callback_type: type[Callback], **values: object) -> str:
        if callback_type is SubmitForm:
            self.preview_text = ""
            if self.find(PreviewEmail):
                await self.preview()
        return await super().press(callback_type, **values)

    async def preview(self) -> None:
        """Press "Preview the email", and check that this sends and stores nothing."""
        self.world.app.mailer.emails.clear()
        before = await read_tables(self.world)
        self.preview_text = await self.press(PreviewEmail)
        assert await read_tables(self.world) == before
        assert not self.world.app.mailer.emails
        if isinstance(self, PageClient):
            self.preview_html = (await self.page.client.get(find_frame(self.page.html))).text

    async def assert_sent_as_previewed(self, *, hours: int = 0) -> OutgoingEmail:
        self.world.clock.tick(hours=hours)
        await self.world.settle()
        mailboxes = self.world.app.mailer.emails
        [address] = [address for address in mailboxes if address in self.preview_text]
        email = mailboxes[address][0]
        assert " ".join(email.subject.split()) in self.preview_text
        if isinstance(self, PageClient):
            assert self.preview_html == without_targets(email.html)
        else:
            assert " ".join(list_words(email.text)) in " ".join(list_words(self.preview_text))
            assert "://" not in self.preview_text
        return email


class InChat(Previewing, ChatClient):
    pass


class OnPage(Previewing, PageClient):
    pass


def find_frame(page: str) -> str:
    [path] = re.findall(r'<iframe class="email" src="([^"]+)" sandbox=', page)
    return path
