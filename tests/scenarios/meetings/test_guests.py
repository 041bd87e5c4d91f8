"""Guests who belong to no organisation and are invited to one meeting."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.steps import meetings
from tests.support.steps.emails import EmailWorld, email_links, email_text, open_email_world
from tests.support.users import ORGANISER
from tests.support.web_client import WebSite

GUEST_EMAIL = "orlova@example.org"
OTHER_ITEM = "Закрытый вопрос о смете"


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    """Two meetings, to the first of which a guest is invited by name and email."""
    async with open_email_world(tmp_path) as world:
        await meetings.set_up_members(world)
        await meetings.schedule_meeting(world)
        await meetings.open_meeting_controls(world)
        await world.presses(ORGANISER, "Кто ведёт собрание", "Пригласить гостя")
        await world.says(ORGANISER, f"Анна Орлова, {GUEST_EMAIL}")
        await meetings.schedule_meeting(world, starts="30.03.2026 10:00", agenda=OTHER_ITEM)
        yield world


async def test_guest_gets_the_notice_of_that_meeting_only(cluster: EmailWorld) -> None:
    [notice] = cluster.mail.emails_to(GUEST_EMAIL)
    for fact in (meetings.TITLE, "16 марта 2026", meetings.PLACE, "О создании кластера"):
        assert fact in email_text(notice).replace("\xa0", " ")

    browser, link = WebSite(cluster).new_client(), email_links(notice)["Карточка собрания"]
    assert meetings.PLACE in await browser.opens(link)
    assert OTHER_ITEM not in await browser.opens(link.replace("/meetings/1", "/meetings/2"))


async def test_guest_who_signs_in_reads_that_meeting_only(cluster: EmailWorld) -> None:
    browser = await WebSite(cluster).new_client().logs_in(GUEST_EMAIL)
    await browser.presses("Согласен(на)")
    assert "О создании кластера" in await browser.opens("/meetings/1")
    assert "16 марта" in await browser.opens("/meetings")
    assert "30 марта" not in browser.text
    assert OTHER_ITEM not in await browser.opens("/meetings/2", status=403)
    assert "Обь-Имплант" not in await browser.opens("/participants", status=403)
