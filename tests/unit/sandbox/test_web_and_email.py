"""The sandbox's mailbox pages, and where its links lead."""

from __future__ import annotations

import re

import httpx
import pytest
from starlette.responses import PlainTextResponse
from starlette.routing import Route

from bot.channels.email.parser import IncomingEmail
from bot.channels.email.rendering import Attachment, OutgoingEmail
from bot.lib.address import email_address
from bot.sandbox.demo.cluster import mailbox_address
from bot.sandbox.mailbox import FakeMailboxes
from bot.sandbox.web_and_email import HostRouter
from tests.support.paths import ROOT
from tests.support.web_client import parse_forms

WEB_URL = "http://localhost:8080"
ANNA = email_address(mailbox_address(2002))
MEETING_EMAIL = OutgoingEmail(
    "Собрание",
    f"Ответить: {WEB_URL}/p/x",
    html=(
        f'<a href="{WEB_URL}/p/x" style="color: green">Буду</a>'
        '<a href="https://t.me/veche_sandbox_bot?start=email">Telegram</a>'
    ),
    message_id="7.abc",
    attachments=(Attachment("Собрание.ics", b"BEGIN:VCALENDAR", "text/calendar"),),
)


@pytest.fixture
def received() -> list[IncomingEmail]:
    return []


@pytest.fixture
async def mailboxes() -> FakeMailboxes:
    mailboxes = FakeMailboxes()
    await mailboxes.send(ANNA, MEETING_EMAIL)
    return mailboxes


@pytest.fixture
def routes() -> list[Route]:
    return [Route("/", PlainTextResponse("page"))]


@pytest.fixture
async def anna(mailboxes, received, routes):
    async def receive(email: IncomingEmail) -> None:
        received.append(email)

    app = HostRouter(
        PlainTextResponse("chat"),
        mailboxes,
        get_routes=lambda: routes,
        public_url=WEB_URL,
        chat_url="http://127.0.0.1:8080",
        on_email=receive,
    )
    transport = httpx.ASGITransport(app)
    async with httpx.AsyncClient(transport=transport, base_url="http://p2002.localhost") as client:
        yield client


async def test_email_can_be_answered_from_the_mailbox_page(anna, received) -> None:
    html = (await anna.get("/mailbox")).text
    assert 'href="http://p2002.localhost/p/x"' in html
    [form] = parse_forms(html)
    assert (await anna.post(form.action, data={"text": "Придём"})).status_code == 303
    await anna.post(form.action, data={"text": "Нет"}, headers={"sec-fetch-site": "cross-site"})
    [reply] = received
    assert (reply.sender, reply.text, reply.referenced_ids) == (ANNA, "Придём", ("7.abc",))


async def test_email_is_shown_as_its_html_with_links_that_stay_in_the_sandbox(anna) -> None:
    [frame] = re.findall(r'<iframe src="([^"]+)"', (await anna.get("/mailbox")).text)
    response = await anna.get(frame)
    assert '<a href="http://p2002.localhost/p/x" style="color: green">Буду</a>' in response.text
    assert 'href="http://127.0.0.1:8080/?person=2002&amp;start=email"' in response.text
    assert "sandbox" in response.headers["content-security-policy"]
    assert "allow-scripts" not in response.headers["content-security-policy"]


async def test_mailbox_shows_the_sender_and_the_date(anna, mailboxes) -> None:
    mailboxes.sender = "Кластер <c@example.org>"
    html = (await anna.get("/mailbox")).text
    assert "Кластер &lt;c@example.org&gt;" in html
    assert re.search(r"\d{4} г\., \d\d:\d\d", html)


async def test_attachment_can_be_downloaded(anna) -> None:
    [link] = re.findall(r'href="([^"]+)" download>Собрание.ics', (await anna.get("/mailbox")).text)
    assert (await anna.get(link)).content == b"BEGIN:VCALENDAR"
    assert (await anna.get("/mailbox/0/1")).status_code == 404


@pytest.mark.parametrize(
    ("address", "is_shown"),
    [(mailbox_address(1001), False), (mailbox_address(2003), False), ("me@home.example", True)],
)
async def test_only_mail_to_outsiders_is_in_every_mailbox(anna, mailboxes, address, is_shown):
    await mailboxes.send(email_address(address), OutgoingEmail("Код", "123456"))
    assert ("123456" in (await anna.get("/mailbox")).text) == is_shown
    assert (await anna.get("/mailbox/1")).is_success == is_shown


@pytest.mark.parametrize("path", ["/login/link/abc", "/login?email=a", "/meetings/1"])
async def test_a_copied_link_to_the_website_opens_it(anna, path: str) -> None:
    response = await anna.get(WEB_URL + path)
    assert response.headers["location"] == f"http://p0.localhost:8080{path}"
    assert (await anna.get(f"{WEB_URL}/?person=2002")).text == "chat"


async def test_mailbox_page_uses_only_classes_of_its_stylesheets(anna) -> None:
    attributes = re.findall(r'class="([^"]+)"', (await anna.get("/mailbox")).text)
    used = set(" ".join(attributes).split())
    stylesheets = (ROOT / "bot/channels/web/static/page.css").read_text(encoding="utf-8")
    stylesheets += (await anna.get("/mailbox/static/mailbox.css")).text
    assert used
    assert used <= set(re.findall(r"\.([\w-]+)", stylesheets))


async def test_page_that_is_opened_before_the_demo_is_ready_reloads_itself(anna, routes) -> None:
    assert "refresh" not in (await anna.get("/")).headers
    routes.clear()
    response = await anna.get("/enter?next=/meetings")
    assert response.status_code == 503
    assert int(response.headers["refresh"]) > 0
