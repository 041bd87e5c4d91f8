"""Scenario steps for proving an email address in the chat. The world needs a `FakeMailer`."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from tests.support import users
from tests.support.labels import ru
from tests.support.web_client import PUBLIC_URL, FakeMailer, find_emailed_code
from tests.support.world import MORE, World, make_settings


@asynccontextmanager
async def open_world_with_mail(folder: Path) -> AsyncIterator[World]:
    """Yield an empty cluster with a website, a fake mailer and the standard Telegram users."""
    world = await World.open(make_settings(folder, public_url=PUBLIC_URL), mail=FakeMailer())
    users.add_accounts(world.telegram)
    try:
        yield world
    finally:
        await world.close()


def mailbox(world: World, email: str) -> list[str]:
    """Return the texts of the emails to an address, oldest first."""
    assert isinstance(world.app.mailer, FakeMailer)
    return [message.text for message in world.app.mailer.emails[email]]


def emailed_code(world: World, email: str) -> str:
    """Return the code in the latest email to an address, or ""."""
    return find_emailed_code("".join(mailbox(world, email)[-1:]))


async def request_code(world: World, account: int, email: str) -> str:
    """Ask in Telegram, after consent, to add an address; return the code that it got, or ""."""
    sent_count = len(mailbox(world, email))
    await world.says(account, "/menu")
    await world.presses(account, MORE, ru("menu-preferences"), ru("menu-account"))
    has_email = ru("account-change-email") in world.labels(account)
    await world.presses(
        account, ru("account-change-email") if has_email else ru("account-add-email")
    )
    await world.says(account, email)
    return emailed_code(world, email) if len(mailbox(world, email)) > sent_count else ""


async def prove_email(world: World, account: int, email: str) -> str:
    """Ask for a code in Telegram and type it; return the reply."""
    return await world.says(account, await request_code(world, account, email))


async def website_link(world: World, account: int) -> str:
    """Press "Open the website" in the chat's menu and return the link."""
    await world.settle()
    await world.says(account, "/menu")
    await world.presses(account, ru("menu-website"))
    return str(world.messages(account)[-1]["buttons"][0][0]["url"])
