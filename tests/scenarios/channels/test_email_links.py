"""People who never signed in: what the links of their emails can and cannot do."""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncIterator, Mapping
from datetime import timedelta
from pathlib import Path
from unittest.mock import AsyncMock

import httpx
import pytest

from bot.channels.web.cards import PageCard, load_card
from bot.channels.web.email_links import MAX_OPEN_DOWNLOADS
from bot.channels.web.urls import to_path
from bot.features.assembly.callbacks import CastVote, GetMinutesFile, ShowMeetings
from bot.features.people.privacy.services import erase_person
from bot.framework.callbacks import Callback, read_stamp
from bot.framework.i18n import Language
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.lib.address import email_address
from bot.lib.refusal import Refusal
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.link_tokens import LINK_PATH
from storage.store import Store
from tests.support import users
from tests.support.bot_process import wait_until
from tests.support.labels import has_text, ru
from tests.support.steps import absentee, assembly, meetings, polls
from tests.support.steps.announcements import (
    compose_announcement,
    send_announcement,
)
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_attachments,
    email_links,
    email_text,
    link_email,
    open_email_world,
)
from tests.support.steps.minutes import person_id
from tests.support.steps.people import as_organiser, list_by_email
from tests.support.steps.records import open_card
from tests.support.steps.voting import open_remote_ballot
from tests.support.users import ORGANISER
from tests.support.web_client import PUBLIC_URL, WebClient, WebSite, telegram_user_browser

PDF = b"%PDF-1.7 charter"


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await meetings.set_up_members(world)
        await list_by_email(world, "Орлова Вера", ANNA_EMAIL, organisation="Лад")
        yield world


@pytest.fixture
def browser(cluster: EmailWorld) -> WebClient:
    return WebSite(cluster).new_client()


def links(world: EmailWorld) -> dict[str, str]:
    return email_links(world.mail.emails_to(ANNA_EMAIL)[-1])


async def sign_link(world: EmailWorld, subject: Subject, email: str = ANNA_EMAIL) -> str:
    """Return how the links of an email about this subject begin. A page's path follows it."""

    def sign(store: Store) -> str:
        person = store.people.find_by_address(email_address(email))
        return world.app.link_tokens.create(store, store.emails.find_recipient(person.id), subject)

    return LINK_PATH + await world.app.database.read(sign)


def path_of(world: EmailWorld, callback: Callback) -> str:
    codec = world.app.context.renderer.codec
    return to_path(codec, codec.encode(callback))


async def list_rsvps(world: EmailWorld) -> list[tuple[object, ...]]:
    return await world.rows("SELECT rsvp FROM seats")


async def test_meeting_notice_is_answered_in_two_actions_with_no_second_email(
    cluster: EmailWorld, browser: WebClient
) -> None:
    await meetings.call_meeting(cluster)
    page = await browser.opens(links(cluster)[ru("rsvp-coming")])
    assert meetings.TITLE in page
    assert "О создании кластера" in page
    assert await list_rsvps(cluster) == [], "a mail scanner opens every link"

    assert "Буду очно" in await browser.presses(ru("rsvp-coming"))
    assert await list_rsvps(cluster) == [("coming",)]
    cluster.clock.tick(minutes=5)
    await cluster.settle()
    [notice] = cluster.mail.emails_to(ANNA_EMAIL)
    assert list(email_attachments(notice)) == ["meeting.ics"]
    assert not browser.client.cookies


@pytest.mark.essential
async def test_forwarded_email_cannot_vote(cluster: EmailWorld, browser: WebClient) -> None:
    await absentee.send_vote(cluster)
    await browser.opens(links(cluster)[ru("ballot-go-vote")])
    [(organisation_id,)] = await cluster.rows("SELECT max(id) FROM organisations")
    button = browser.button(ru("ballot-choice-for"))
    data = cluster.app.context.renderer.codec.encode(CastVote(1, organisation_id, 0, "for"))
    await browser.submits(button, data=data + read_stamp(button.fields["data"]))
    assert browser.url.startswith("/login")
    assert await cluster.rows("SELECT 1 FROM votes") == []


async def test_another_site_cannot_press_a_button(cluster: EmailWorld, browser: WebClient) -> None:
    await absentee.send_vote(cluster)
    await browser.opens(links(cluster)[ru("ballot-go-vote")])
    browser.client.headers["sec-fetch-site"] = "cross-site"
    await browser.presses(ru("ballot-choice-for"))
    await cluster.settle()
    assert len(cluster.mail.emails_to(ANNA_EMAIL)) == 1


async def test_poll_is_answered_from_the_email(cluster: EmailWorld, browser: WebClient) -> None:
    await polls.send_poll(cluster)
    await browser.opens(links(cluster)["В парке"])
    assert "В парке 1" in await browser.presses("В парке")


async def test_announcement_is_acknowledged_and_its_file_closes_with_it(
    cluster: EmailWorld, browser: WebClient
) -> None:
    await compose_announcement(cluster)
    await cluster.sends_file(ORGANISER, "Устав.pdf", PDF, mime="application/pdf")
    await cluster.presses(ORGANISER, ru("label-announcement_confirm"))
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    [email] = cluster.mail.emails_to(ANNA_EMAIL)
    paths = email_links(email)
    assert not email_attachments(email)
    assert (await browser.client.get(paths["Устав.pdf"])).content == PDF
    assert "Просим подтвердить участие." in await browser.opens(
        paths[ru("announcement-acknowledge")]
    )
    assert "Чтобы продолжить, нажмите «Прочитано»" in browser.text
    await browser.presses(ru("announcement-acknowledge"))
    assert await cluster.rows("SELECT COUNT(*) FROM responses WHERE answered_at > 0") == [(1,)]

    await open_card(cluster, ru("record-cancel"))
    await cluster.says(ORGANISER, "Ошибка")
    await cluster.presses(ORGANISER, ru("record-cancel-yes"))
    await browser.opens(paths["Устав.pdf"], status=404)


async def test_materials_are_linked(cluster: EmailWorld, browser: WebClient) -> None:
    await meetings.fill_meeting_form(cluster)
    await cluster.sends_file(ORGANISER, "Устав.pdf", PDF, mime="application/pdf")
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    assert (await browser.client.get(links(cluster)["Устав.pdf"])).content == PDF
    await browser.opens(links(cluster)[ru("rsvp-coming")])
    assert (await browser.client.get(browser.button("Устав.pdf").action)).content == PDF


async def test_link_that_was_cut_short_shows_its_subject(
    cluster: EmailWorld, browser: WebClient
) -> None:
    await meetings.call_meeting(cluster)
    prefix = re.match(r"/e/[^/]+", links(cluster)[ru("rsvp-coming")])[0]
    page = await browser.opens(prefix)
    assert meetings.TITLE in page
    assert not has_text(page, "button-expired")


async def test_link_shows_no_other_subject(cluster: EmailWorld, browser: WebClient) -> None:
    await send_announcement(cluster, "Тайное слово")
    await meetings.call_meeting(cluster)
    prefix = re.match(r"/e/[^/]+", links(cluster)[ru("rsvp-coming")])[0]
    for path in ("/announcements/1", "/participants", "/", "/c/mydata", "/forms/inbox_item"):
        page = await browser.opens(prefix + path)
        assert "Тайное слово" not in page
        assert users.participant(meetings.CERAMICS).short_name not in page
    await browser.opens(prefix.replace(".meeting.", ".announcement.") + "/announcements/1")
    assert browser.url.startswith("/login")


@pytest.mark.parametrize("end", ["time", "listing", "address", "erasure"])
async def test_link_that_has_ended_leads_to_signing_in(
    cluster: EmailWorld, browser: WebClient, end: str
) -> None:
    await meetings.call_meeting(cluster, when="16.06.2026 10:00")
    await browser.opens(links(cluster)[ru("rsvp-coming")])
    [(person_id,)] = await cluster.rows("SELECT person_id FROM identities WHERE channel = 'email'")
    if end == "time":
        cluster.clock.tick(days=61)
    elif end == "listing":
        await cluster.execute(f"UPDATE listings SET ended_at = 1 WHERE person_id = {person_id}")
    elif end == "address":
        await cluster.execute("UPDATE identities SET address = 'a@b.org' WHERE channel = 'email'")
    else:
        await as_organiser(cluster, lambda r: erase_person(r, r.store.people.get(person_id)))
    assert meetings.TITLE not in await browser.presses(ru("rsvp-coming"))
    assert browser.url.startswith("/login") or end == "listing", "A listing's end is a refusal."
    assert await list_rsvps(cluster) == []


async def test_only_the_recipients_own_session_gets_the_ordinary_page(cluster: EmailWorld) -> None:
    member = meetings.REPRESENTATIVES[meetings.MANUFACTURER]
    await link_email(cluster, member, "own@example.org")
    await meetings.call_meeting(cluster)
    browser = await telegram_user_browser(cluster, member)
    await browser.opens(
        email_links(cluster.mail.emails_to("own@example.org")[-1])[ru("rsvp-coming")]
    )
    assert "<nav" in browser.html
    await browser.opens(links(cluster)[ru("rsvp-coming")])
    assert "<nav" not in browser.html


async def test_token_is_sent_to_no_other_site(cluster: EmailWorld, browser: WebClient) -> None:
    await meetings.call_meeting(cluster)
    response = await browser.client.get(links(cluster)[ru("rsvp-coming")])
    assert response.headers["referrer-policy"] == "same-origin"
    assert response.headers["cache-control"] == "no-store"
    assert PUBLIC_URL + "/e/" in email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])


async def test_unread_downloads_of_one_person_hold_only_a_few_files(cluster: EmailWorld) -> None:
    await meetings.fill_meeting_form(cluster)
    await cluster.sends_file(ORGANISER, "Устав.pdf", PDF, mime="application/pdf")
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    site = WebSite(cluster)
    is_reading = asyncio.Event()
    held = []

    async def serve_slow_reader(scope, receive, send) -> None:
        async def send_when_read(message) -> None:
            if message.get("body") == PDF:
                held.append(message)
                await is_reading.wait()
            await send(message)

        await site.asgi_app(scope, receive, send_when_read)

    site.transport = httpx.ASGITransport(serve_slow_reader)
    browser = site.new_client()
    downloads = asyncio.gather(*(browser.client.get(links(cluster)["Устав.pdf"]) for _ in range(9)))
    await wait_until(lambda: len(held) >= MAX_OPEN_DOWNLOADS)
    assert meetings.TITLE in await browser.opens(links(cluster)[ru("rsvp-coming")])
    assert len(held) == MAX_OPEN_DOWNLOADS
    is_reading.set()
    assert [response.content for response in await downloads] == [PDF] * 9


async def test_forwarded_email_of_the_chair_does_not_download_the_unissued_minutes(
    cluster: EmailWorld, browser: WebClient
) -> None:
    chair = meetings.REPRESENTATIVES[meetings.MANUFACTURER]
    await link_email(cluster, chair, "chair@example.org")
    meeting = await assembly.add_meeting(cluster, chair_id=await person_id(cluster, chair))
    link = await sign_link(cluster, Subject("minutes", meeting.id), "chair@example.org")
    draft = link + path_of(cluster, GetMinutesFile(meeting.id, 0, Language.RU))

    for path in (draft, f"{draft}?file=generated"):
        assert "content-disposition" not in (await browser.client.get(path)).headers
    chairs_browser = await telegram_user_browser(cluster, chair)
    response = await chairs_browser.client.get(f"{draft}?file=generated")
    assert ".docx" in response.headers["content-disposition"]
    await chairs_browser.opens(f"{draft}?file=999", status=404)


async def test_file_that_a_page_does_not_have_is_not_found(cluster, browser) -> None:
    await assembly.add_meeting(cluster)
    link = await sign_link(cluster, Subject("meeting", 1))
    page = await browser.opens(f"{link}/meetings/1?file=generated", status=404)
    assert has_text(page, "record-file-is-deleted")


async def test_pages_of_the_subject_are_linked_and_ask_for_no_code(cluster, browser) -> None:
    await meetings.call_meeting(cluster)
    link = await sign_link(cluster, Subject("meeting", 1))
    assert not has_text(await browser.opens(f"{link}/meetings/1/agenda"), "email-link-needs-code")
    way_back = browser.button(meetings.TITLE)
    assert (way_back.is_link, way_back.action) == (True, f"{link}/meetings/1")

    await browser.submits(way_back)
    assert not browser.button(ru("inbox-write")).is_link, "it stays, although it needs the code"
    page = await browser.presses(ru("rsvp-coming"))
    assert 'role="status"' in browser.html
    assert "О создании кластера" in page
    assert not has_text(page, "email-link-needs-code")
    assert not has_text(page, "flood-warning")


async def test_page_that_cannot_be_shown_is_not_offered_as_a_press(cluster, browser, monkeypatch):
    await open_remote_ballot(cluster)
    link = await sign_link(cluster, Subject("ballot", 1))

    def refuse_details(request: Request, path: str, query: Mapping[str, str]) -> PageCard:
        if path.endswith("/details"):
            raise Refusal("button-expired")
        return load_card(request, path, query)

    monkeypatch.setattr("bot.channels.web.email_links.load_card", refuse_details)
    page = await browser.opens(f"{link}/ballots/1/details")
    assert "Утвердить план" in page
    assert not has_text(page, "page-press-to-continue", label=...)


async def test_link_whose_subject_is_gone_offers_the_code(cluster, browser) -> None:
    link = await sign_link(cluster, Subject("meeting", 99))
    assert has_text(await browser.opens(f"{link}/meetings/99"), "email-link-needs-code")


async def test_page_that_needs_a_session_is_opened_after_the_code(cluster, browser) -> None:
    await assembly.add_meeting(cluster)
    await browser.opens(await sign_link(cluster, Subject("meeting", 1)) + "/participants")
    await browser.presses(ru("email-link-send-code"))
    await browser.enters_code(ANNA_EMAIL)
    await browser.presses(ru("consent-agree"))
    assert browser.url == "/participants"


async def test_button_that_needs_a_session_leads_to_its_own_page(cluster, browser) -> None:
    await assembly.add_meeting(cluster, starts_at=cluster.clock.now() + timedelta(days=7))
    await browser.opens(await sign_link(cluster, Subject("meeting", 1)) + "/meetings/1")
    data = cluster.app.context.renderer.codec.encode(ShowMeetings())
    await browser.submits(browser.button(ru("rsvp-coming")), data=data)
    await browser.enters_code(ANNA_EMAIL)
    await browser.presses(ru("consent-agree"))
    assert browser.url == "/meetings"


async def test_press_that_was_dropped_as_a_flood_is_explained(cluster, browser, monkeypatch):
    await meetings.call_meeting(cluster)
    await browser.opens(links(cluster)[ru("rsvp-coming")])
    monkeypatch.setattr(Dispatcher, "handle", AsyncMock(return_value=None))
    page = await browser.presses(ru("rsvp-coming"))
    assert has_text(page, "flood-warning")
    assert meetings.TITLE in page
