"""The website: sign-in, the menu, forms and files."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path
from unittest.mock import patch

import pytest

from bot.features.absentee.callbacks import ShowGuide
from bot.features.meetings.papers import INVITATION
from bot.features.minutes.callbacks import GetMinutesScan
from bot.features.people.callbacks import ShowActivity
from bot.framework.feature import MenuSection
from bot.framework.menu import SECTION_LABELS
from bot.framework.screen import Text
from bot.lib.reports import render_process
from storage.database import DatabaseUnavailableError
from tests.support import users
from tests.support.labels import ru
from tests.support.steps import announcements, assembly, meetings, minutes
from tests.support.steps.people import (
    admit_organisation,
    register_organisers,
)
from tests.support.steps.staff import appoint_by_email
from tests.support.web_client import (
    PUBLIC_URL,
    FakeMailer,
    WebClient,
    WebSite,
    telegram_user_browser,
)
from tests.support.world import World, make_settings

VERA = "vera@ministry.example"
ORGANISER, ANNA = users.ORGANISER, users.APPLICANT


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    """An empty cluster with Telegram and email enabled."""
    settings = make_settings(tmp_path, public_url=PUBLIC_URL)
    world = await World.open(settings, mail=FakeMailer())
    users.add_accounts(world.telegram)
    yield world
    await world.app.close()


async def sign_in_and_consent(world: World, email: str = VERA) -> WebClient:
    browser = await WebSite(world).new_client().logs_in(email)
    await browser.presses(ru("consent-agree"))
    return browser


async def organiser_browser(world: World) -> WebClient:
    """Return the browser of an organiser who has no Telegram account."""
    await appoint_by_email(world, VERA, "Вера Полевая")
    return await sign_in_and_consent(world)


async def test_menu_highlights_the_section_of_the_page(world: World) -> None:
    vera = await organiser_browser(world)
    context = world.app.context
    pages = [(entry.callback, entry.section) for entry in context.features.menu if entry.section]
    assert {section for _callback, section in pages} == set(MenuSection)
    pages.append((ShowGuide(), MenuSection.BALLOTS))  # by the section of its route
    pages.append((ShowActivity(), MenuSection.PARTICIPANTS))  # by its Back button
    for callback, section in pages:
        await vera.opens(f"/p/{context.renderer.codec.encode(callback)}")
        highlighted = re.findall(r'aria-current="page"><svg.*?</svg>([^<]+?) ?<', vera.html)
        assert set(highlighted) == {context.in_default_language(SECTION_LABELS[section])}


async def test_sign_out_reports_a_busy_database(world: World) -> None:
    vera = await sign_in_and_consent(world)
    with patch.object(world.app.database, "transaction", side_effect=DatabaseUnavailableError):
        page = await vera.presses(ru("page-logout"))
    assert world.app.context.in_default_language(Text("page-busy")) in page


@pytest.mark.essential
async def test_new_user_signs_in_by_email_and_consents(world: World) -> None:
    vera = await WebSite(world).new_client().logs_in(VERA)
    assert "ваше согласие" in vera.text
    assert await world.rows("SELECT COUNT(*) FROM identities WHERE channel = 'email'") == [(0,)]
    await vera.presses(ru("consent-agree"))
    assert "Подать заявку" in vera.text
    assert await world.rows("SELECT address FROM identities WHERE channel = 'email'") == [(VERA,)]


@pytest.mark.essential
async def test_attached_file_can_be_downloaded(world: World) -> None:
    vera = await organiser_browser(world)
    await vera.opens("/announcements")
    await vera.presses(ru("announcement-new"))
    await vera.attaches("Повестка.pdf", content=b"%PDF-1.7 agenda", announcement_text="К собранию")
    assert "К собранию" in await vera.presses(ru("form-send-announcement"))
    response = await vera.client.get(vera.button("Повестка.pdf").action)
    assert response.content == b"%PDF-1.7 agenda"
    assert "attachment" in response.headers["content-disposition"]


async def test_form_with_an_error_keeps_the_attached_files(world: World) -> None:
    vera = await organiser_browser(world)
    await vera.opens("/announcements")
    await vera.presses(ru("announcement-new"))
    await vera.attaches("Схема.pdf", "Договор.pdf")
    assert vera.errors.keys() == {"announcement_text"}
    await vera.attaches("Смета.pdf", announcement_text="Субботник в 10:00")
    card = await vera.presses(ru("form-send-announcement"))
    for text in ("Субботник в 10:00", "Схема.pdf", "Договор.pdf", "Смета.pdf"):
        assert text in card


async def test_chat_message_does_not_answer_a_web_form(world: World) -> None:
    await register_organisers(world)
    participant = users.participant(2)
    await admit_organisation(world, participant, person=ANNA)
    anna = await telegram_user_browser(world, ANNA)
    await anna.opens("/c/help")
    await anna.presses(ru("inbox-write"))
    assert "никому не ушло" in await world.says(ANNA, "Петя, я обедаю")
    assert await world.rows("SELECT COUNT(*) FROM inbox_items WHERE state = 'open'") == [(0,)]


async def test_action_link_from_an_email_needs_confirmation(world: World) -> None:
    await announcements.set_up_audience(world)
    await announcements.send_announcement(
        world, announcements.ANNOUNCEMENT_TEXT, ru("label-announcement_confirm")
    )
    anna = await telegram_user_browser(world, ANNA)
    page_text = await anna.opens("/p/nk:1:0:n")
    assert "Просим подтвердить участие." in page_text
    assert "Чтобы продолжить, нажмите «Прочитано»" in page_text
    assert await world.rows("SELECT COUNT(answered_at) FROM responses") == [(0,)]
    assert "Прочтение отмечено" in await anna.presses(ru("announcement-acknowledge"))


async def test_photos_are_shown_inline_and_files_are_linked_by_name(world: World) -> None:
    await meetings.set_up_members(world)
    meeting = await assembly.add_meeting(world)
    await assembly.check_in(world, meeting)
    await minutes.issue_minutes(world, meeting)
    await world.presses(ORGANISER, ru("minutes-add-scan"))
    for name, content in {"Схема.jpg": b"\xff\xd8\xff\xe0", "Смета.pdf": b"%PDF-1.7"}.items():
        await world.sends_file(ORGANISER, name, content, mime="application/octet-stream")
    await world.presses(ORGANISER, ru("form-send-minutes_scan"))
    await world.app.file_fetcher.download_pending()
    anna = await telegram_user_browser(world, ANNA)
    await anna.opens(f"/p/{world.app.context.renderer.codec.encode(GetMinutesScan(meeting.id, 1))}")
    [picture] = re.findall(r'<img src="([^"]+)" alt="Схема.jpg"', anna.html)
    response = await anna.client.get(picture)
    assert response.headers["content-type"] == "image/jpeg"
    assert anna.button("Смета.pdf").action.startswith("/file/")


async def test_page_says_so_if_a_file_cannot_be_made(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    vera = await organiser_browser(world)
    await meetings.set_up_members(world)
    await meetings.call_meeting(world)
    await vera.opens("/meetings/1")
    report_url = next(link.action for link in vera.links if link.action.endswith(INVITATION))
    assert (await vera.client.get(report_url)).content.startswith(b"PK")
    monkeypatch.setattr(render_process, "MAX_ATTEMPTS", 0)
    page_text = await vera.opens(report_url)
    assert "Файл сделать не получилось." in page_text


async def test_personal_data_file_is_generated_on_download(world: World) -> None:
    vera = await sign_in_and_consent(world)
    await vera.opens("/c/mydata")
    [link] = re.findall(r'href="(/paper/[^"]+)"', vera.html)
    response = await vera.client.get(link)
    assert "my-data.html" in response.headers["content-disposition"]
    assert "<!doctype html>" in response.text
