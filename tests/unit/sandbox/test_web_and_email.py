"""The sandbox's mailbox pages."""

from __future__ import annotations

import re

import httpx
from starlette.responses import PlainTextResponse
from starlette.routing import Route

from bot.channels.email.parser import IncomingEmail
from bot.channels.email.rendering import Attachment, OutgoingEmail
from bot.lib.address import EMAIL, Address
from bot.sandbox.web_and_email import FakeMailboxes, HostRouter
from tests.support.paths import ROOT
from tests.support.web_client import parse_forms

WEB_URL, ANNA = "http://localhost:8080", Address(EMAIL, "anna@example.org")
MEETING_EMAIL = OutgoingEmail(
    "Собрание",
    f"Ответить: {WEB_URL}/p/x",
    message_id="7.abc",
    attachments=(Attachment("a.pdf", b""),),
)


async def test_email_can_be_answered_from_the_mailbox_page() -> None:
    mailboxes, received = FakeMailboxes(), list[IncomingEmail]()

    async def receive(email: IncomingEmail) -> None:
        received.append(email)

    await mailboxes.send(ANNA, MEETING_EMAIL)
    options = {"addresses": {2002: ANNA.value}, "public_url": WEB_URL, "on_email": receive}
    pages = [Route("/", PlainTextResponse("page"))]
    app = HostRouter(PlainTextResponse("chat"), mailboxes, get_routes=lambda: pages, **options)
    transport = httpx.ASGITransport(app)
    async with httpx.AsyncClient(transport=transport, base_url="http://p2002.localhost") as anna:
        html = (await anna.get("/mailbox")).text
        assert 'href="http://p2002.localhost/p/x"' in html
        assert "a.pdf" in html
        [form] = parse_forms(html)
        form_data = form.fields | {"text": "Придём"}
        assert (await anna.post("/mailbox", data=form_data)).status_code == 303
        cross_site = {"sec-fetch-site": "cross-site"}
        await anna.post("/mailbox", data=form_data, headers=cross_site)
    [reply] = received
    assert (reply.sender, reply.text, reply.referenced_ids) == (ANNA, "Придём", ("7.abc",))


async def test_mailbox_page_uses_only_classes_of_the_web_stylesheet() -> None:
    mailboxes = FakeMailboxes()
    await mailboxes.send(ANNA, MEETING_EMAIL)
    page = mailboxes.render_inbox(ANNA.value, demo_addresses=(), public_url=WEB_URL, host="host")
    used = set(re.findall(r'class="([^"]+)"', bytes(page.body).decode()))
    stylesheet = (ROOT / "bot/channels/web/static/page.css").read_text(encoding="utf-8")
    assert used
    assert used <= set(re.findall(r"\.([\w-]+)", stylesheet))
