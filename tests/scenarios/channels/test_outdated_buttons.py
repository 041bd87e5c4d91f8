"""A button that this version cannot read says so and offers "My tasks", in every channel."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.labels import ru
from tests.support.steps import meetings
from tests.support.steps.emails import ANNA_EMAIL, EmailWorld, email_links, open_email_world
from tests.support.steps.people import list_by_email
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.web_client import WebSite, telegram_user_browser

MEMBER = VOTER_BASE + 2
OUTDATED = ("polls", "=fq:1:0", "nw")
"""A type that is gone, one that has lost a field, and one that has gained a field."""


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        yield world


async def test_in_the_chat_and_on_the_site_even_without_tasks(cluster: EmailWorld) -> None:
    await add_voters(cluster, 2)
    browser = await telegram_user_browser(cluster, MEMBER)
    for data in OUTDATED:
        await cluster.says(MEMBER, "/menu")
        assert ru("menu-no-tasks") in cluster.screen(MEMBER)
        cluster.telegram.press(MEMBER, cluster.messages(MEMBER)[-1]["message_id"], data)
        await cluster.settle()
        assert cluster.alert(MEMBER) == ru("button-expired")
        await cluster.presses(MEMBER, ru("menu-tasks"))

        assert ru("button-expired") in await browser.opens(f"/p/{data}", status=404)
        await browser.presses(ru("menu-tasks"))
        assert browser.url == "/tasks"

        await browser.opens("/meetings")
        assert ru("button-expired") in await browser.posts(data=data)
        assert browser.url == "/tasks"


async def test_from_an_emailed_link(cluster: EmailWorld) -> None:
    await meetings.set_up_members(cluster)
    await list_by_email(cluster, "Орлова Вера", ANNA_EMAIL, organisation="Лад")
    await meetings.call_meeting(cluster)
    [notice] = cluster.mail.emails_to(ANNA_EMAIL)
    link = email_links(notice)[ru("rsvp-coming")]
    prefix, _data = link.split("/p/")
    browser = WebSite(cluster).new_client()
    for data in OUTDATED:
        opened = await browser.opens(f"{prefix}/p/{data}")
        pressed = await browser.submits(browser.button(ru("rsvp-coming")), data=data)
        for page in (opened, pressed):
            assert ru("button-expired") in page
            assert ru("menu-tasks") in page
            assert meetings.TITLE in page
    await cluster.settle()
    assert await cluster.rows("SELECT rsvp FROM seats") == []
    assert len(cluster.mail.emails_to(ANNA_EMAIL)) == 1, "no sign-in code"

    await browser.presses(ru("menu-tasks"))
    assert browser.url.startswith("/login")
    assert "tasks" in browser.url
