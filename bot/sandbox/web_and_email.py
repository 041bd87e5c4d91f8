"""The web and email channels of the sandbox, with one host name per person.

`http://p2002.localhost:8080/` is the website in the browser of person 2002, with cookies of its
own; `/mailbox` on that host shows their emails. The bot knows nothing of this: it links to
PUBLIC_URL and to t.me, and the sandbox leads those links to the person's host and chat.
"""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Sequence
from functools import partial

from starlette.applications import Starlette
from starlette.datastructures import URL, Headers, MutableHeaders
from starlette.responses import PlainTextResponse, RedirectResponse
from starlette.routing import BaseRoute
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from bot.channels.email.parser import IncomingEmail
from bot.sandbox.demo.cluster import NEWCOMER, mailbox_address
from bot.sandbox.demo.content import load_content
from bot.sandbox.mailbox import FakeMailboxes, MailboxPages
from bot.sandbox.telegram.fake import FakeTelegram

PERSON_HOST = re.compile(r"p(\d{1,15})\.localhost(:\d{1,5})?", re.ASCII | re.IGNORECASE)
GUEST_HOST = "p0.localhost"
"""Where a link to the website leads if it is opened outside anybody's chat or mailbox."""
RELOAD_SECONDS = 2
"""How soon a browser asks again for a page that it opened before the demo was ready."""

_CHAT_PATH = re.compile(r"/($|sandbox/|bot|file/bot|healthz|readyz|metrics|favicon)")
_BOT_LINK = re.compile(rf'href="https://t\.me/{FakeTelegram.bot_username}(?:\?(start=[\w-]*))?"')


class HostRouter:
    """Routes `p<id>.localhost` to that person's pages, other hosts to the chat page."""

    def __init__(
        self,
        chat_app: ASGIApp,
        mailboxes: FakeMailboxes,
        *,
        get_routes: Callable[[], Sequence[BaseRoute]],
        public_url: str,
        chat_url: str,
        on_email: Callable[[IncomingEmail], Awaitable[None]],
    ) -> None:
        """Create the router.

        `get_routes` is called per request because a reset replaces the web channel's routes.
        `on_email` receives replies written in a mailbox.
        """
        self._chat_app = chat_app
        self._mailboxes = mailboxes
        self._get_routes = get_routes
        self._public_url = public_url
        self._chat_url = chat_url
        self._on_email = on_email

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._chat_app(scope, receive, send)
            return
        host = Headers(scope=scope).get("host", "")
        app = self._chat_app
        if match := PERSON_HOST.fullmatch(host):
            person_id = int(match[1])
            app = self._build_person_app(person_id)
            send = _editing_html(send, partial(self._redirect_links, person_id, host))
        elif f"http://{host}" == self._public_url and not _CHAT_PATH.match(scope["path"]):
            app = RedirectResponse(URL(scope=scope).replace(hostname=GUEST_HOST))
        await app(scope, receive, send)

    def _build_person_app(self, person_id: int) -> ASGIApp:
        routes = self._get_routes()
        if not routes:
            please_wait = load_content(self._mailboxes.language).please_wait
            return PlainTextResponse(please_wait, 503, headers={"Refresh": str(RELOAD_SECONDS)})
        mailbox = MailboxPages(self._mailboxes, mailbox_address(person_id), self._on_email)
        return Starlette(routes=[*mailbox.routes, *routes])

    def _redirect_links(self, person_id: int, host: str, page: str) -> str:
        """Lead a page's links to the person's own host, and to their chat in place of t.me."""
        page = page.replace(f'href="{self._public_url}', f'href="http://{host}')
        chat_person = person_id or NEWCOMER  # a guest has no account, so borrows the newcomer's
        return _BOT_LINK.sub(rf'href="{self._chat_url}/?person={chat_person}&amp;\1"', page)


def _editing_html(send: Send, edit: Callable[[str], str]) -> Send:
    """Return a `send` that passes HTML pages through `edit`. Pages are sent in one piece."""
    is_page = False

    async def send_edited(message: Message) -> None:
        nonlocal is_page
        if message["type"] == "http.response.start":
            headers = MutableHeaders(scope=message)
            is_html = headers.get("content-type", "").startswith("text/html")
            is_page = is_html and "content-disposition" not in headers
            if is_page:
                del headers["content-length"]
        elif is_page:
            message["body"] = edit(message.get("body", b"").decode()).encode()
        await send(message)

    return send_edited
