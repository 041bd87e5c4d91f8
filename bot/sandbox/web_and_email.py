"""The other doors of the demo: a page and a mailbox for everybody, each on a host name of its own.

`http://p2002.localhost:8080/` is the page of the person 2002, `/mailbox` there holds their letters.
"""

from __future__ import annotations

import html
import re
import secrets
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence

from starlette.applications import Starlette
from starlette.datastructures import Headers
from starlette.requests import Request
from starlette.responses import HTMLResponse, PlainTextResponse, RedirectResponse, Response
from starlette.routing import BaseRoute, Route
from starlette.types import ASGIApp, Receive, Scope, Send

from bot.address import EMAIL, Address
from bot.channels.email.parser import IncomingEmail
from bot.channels.email.rendering import OutgoingEmail
from bot.channels.email.reply_text import extract_reply
from bot.ui.parsing.rich_text import sanitise_html

HOST = re.compile(r"p(\d{1,15})\.localhost(:\d{1,5})?", re.ASCII | re.IGNORECASE)
_LINK = re.compile(r"https?://[^\s<]+")
_RULES = "default-src 'none'; style-src 'self'; frame-ancestors 'none'; base-uri 'none'"


class Mailboxes:
    """Takes letters in the place of a mail server, and shows them."""

    def __init__(self) -> None:
        """Begin with empty mailboxes."""
        self._letters: dict[str, list[OutgoingEmail]] = defaultdict(list)

    async def send(self, to: Address, letter: OutgoingEmail) -> None:
        self._letters[to.value].append(letter)

    def clear(self) -> None:
        self._letters.clear()

    def page(self, email: str, *, others: Collection[str], pages: str, host: str) -> Response:
        """Show the letters to an address, the newest first; their links lead to this host.

        Whoever tries the login with an address of their own finds its letters in every mailbox.
        """
        found = [one for to, sent in self._letters.items() if to not in others for one in sent]
        found = [*found, *self._letters[email]]
        letters = [_drawn(letter, pages, host) for letter in reversed(found)]
        said = "".join(letters) or "<p>Писем пока нет. No e-mails yet.</p>"
        name = html.escape(email)
        page = (
            f'<!doctype html><html lang="ru"><meta charset="utf-8"><title>{name}</title>'
            '<meta name="viewport" content="width=device-width, initial-scale=1">'
            '<link rel="stylesheet" href="/static/page.css"><header>'
            f'<span class="cluster">{name}</span><a class="due" href="/">Страница · Page</a>'
            f'</header><main class="login">{said}</main></html>'
        )
        return HTMLResponse(page, headers={"Content-Security-Policy": _RULES})


def _drawn(letter: OutgoingEmail, pages: str, host: str) -> str:
    text = letter.text.replace(pages, f"http://{host}")
    said = _LINK.sub(
        lambda link: f'<a href="{link[0]}">{link[0]}</a>', sanitise_html(html.escape(text))
    )
    files = ", ".join(html.escape(file.name) for file in letter.attachments)
    return (
        f'<section class="notice"><h2>{html.escape(letter.subject)}</h2>'
        f'<div class="words">{said}</div>{f"<p>📎 {files}</p>" if files else ""}'
        f"{_reply_form(letter) if letter.message_id or letter.in_reply_to else ''}</section>"
    )


def _reply_form(letter: OutgoingEmail) -> str:
    name, subject = html.escape(letter.message_id), html.escape(letter.subject)
    return (
        f'<form method="post"><input type="hidden" name="letter" value="{name}">'
        f'<input type="hidden" name="subject" value="{subject}">'
        '<textarea name="text" rows="2" required aria-label="Ответ на письмо · Reply"></textarea>'
        '<button class="first">Ответить на письмо · Reply</button></form>'
    )


async def _written(request: Request, email: str) -> IncomingEmail:
    """Return what somebody of the demo answers to a letter."""
    form = await request.form()
    subject, text = (str(form.get(name, "")) for name in ("subject", "text"))
    known = (str(form.get("letter", "")),)
    name = f"<{secrets.token_hex(8)}@sandbox>"
    return IncomingEmail(
        Address(EMAIL, email), name, subject.removeprefix("Re: "), extract_reply(text), known
    )


class ByHost:
    """Leads `p<person>.localhost` to the doors of that person, everything else to the chat page."""

    def __init__(
        self,
        chat: ASGIApp,
        mailboxes: Mailboxes,
        *,
        routes: Callable[[], Sequence[BaseRoute]],
        emails: Mapping[int, str],
        pages: str,
        take: Callable[[IncomingEmail], Awaitable[None]],
    ) -> None:
        """`routes` are the members' pages of now: the demo may have begun again.

        `take` is given what people answer to letters.
        """
        self._chat = chat
        self._mailboxes = mailboxes
        self._routes = routes
        self._emails = emails
        self._pages = pages
        self._take = take

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        host = Headers(scope=scope).get("host", "") if scope["type"] == "http" else ""
        person = HOST.fullmatch(host)
        app = self._doors(int(person[1]), host) if person else self._chat
        await app(scope, receive, send)

    def _doors(self, person: int, host: str) -> ASGIApp:
        email, routes = self._emails.get(person, f"p{person}@example.org"), self._routes()
        if not routes:
            return PlainTextResponse("Подождите несколько секунд. Wait a few seconds.", 503)

        async def mailbox(_request: Request) -> Response:
            others = {*self._emails.values(), email}
            return self._mailboxes.page(email, others=others, pages=self._pages, host=host)

        async def answer(request: Request) -> Response:
            if request.headers.get("sec-fetch-site", "same-origin") == "same-origin":
                await self._take(await _written(request, email))
            return RedirectResponse("/mailbox", 303)

        ours = [Route("/mailbox", mailbox), Route("/mailbox", answer, methods=["POST"])]
        return Starlette(routes=[*ours, *routes])
