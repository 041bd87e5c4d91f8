"""In the demo everybody has a mailbox, and can reply to what lies in it."""

from __future__ import annotations

import httpx
from starlette.responses import PlainTextResponse
from starlette.routing import Route

from bot.address import EMAIL, Address
from bot.channels.email.parser import IncomingEmail
from bot.channels.email.rendering import Attachment, OutgoingEmail
from bot.sandbox.web_and_email import ByHost, Mailboxes
from tests.support.web_client import forms_of

PAGES, ANNA = "http://localhost:8080", Address(EMAIL, "anna@example.org")
LETTER = OutgoingEmail(
    "Собрание",
    f"Ответить: {PAGES}/p/x",
    message_id="7.abc",
    attachments=(Attachment("a.pdf", b""),),
)


async def test_a_letter_is_answered_on_the_page_of_a_mailbox() -> None:
    mailboxes, taken = Mailboxes(), list[IncomingEmail]()

    async def take(letter: IncomingEmail) -> None:
        taken.append(letter)

    await mailboxes.send(ANNA, LETTER)
    known = {"emails": {2002: ANNA.value}, "pages": PAGES, "take": take}
    pages = [Route("/", PlainTextResponse("page"))]
    doors = ByHost(PlainTextResponse("chat"), mailboxes, routes=lambda: pages, **known)
    transport = httpx.ASGITransport(doors)
    async with httpx.AsyncClient(transport=transport, base_url="http://p2002.localhost") as anna:
        shown = (await anna.get("/mailbox")).text
        assert 'href="http://p2002.localhost/p/x"' in shown
        assert "a.pdf" in shown
        [form] = forms_of(shown)
        said = form.fields | {"text": "Придём\n\n> Собрание"}
        assert (await anna.post("/mailbox", data=said)).status_code == 303
        foreign = {"sec-fetch-site": "cross-site"}
        await anna.post("/mailbox", data=said, headers=foreign)
    [reply] = taken
    assert (reply.sender, reply.text, reply.referenced_ids) == (ANNA, "Придём", ("7.abc",))
