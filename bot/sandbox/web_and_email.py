"""The web and email channels of the sandbox, with one host name per person.

`http://p2002.localhost:8080/` is the web page of person 2002; `/mailbox` on that host shows their
emails.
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

from bot.channels.email.parser import IncomingEmail
from bot.channels.email.rendering import OutgoingEmail
from bot.framework.i18n import Language
from bot.lib.address import Address
from bot.lib.parsing.rich_text import sanitise_html
from bot.sandbox.demo.content import load_content

PERSON_HOST = re.compile(r"p(\d{1,15})\.localhost(:\d{1,5})?", re.ASCII | re.IGNORECASE)
_LINK = re.compile(r"https?://[^\s<)]+")
_CONTENT_SECURITY_POLICY = (
    "default-src 'none'; style-src 'self'; frame-ancestors 'none'; base-uri 'none'"
)


class FakeMailboxes:
    """Replaces the SMTP server: holds outgoing emails in memory and displays them."""

    def __init__(self) -> None:
        self._emails: dict[str, list[OutgoingEmail]] = defaultdict(list)
        self.language = Language.RU

    async def send(self, to: Address, email: OutgoingEmail) -> None:
        self._emails[to.value].append(email)

    def clear(self) -> None:
        self._emails.clear()

    def render_inbox(
        self, address: str, *, demo_addresses: Collection[str], public_url: str, host: str
    ) -> Response:
        """Render the emails to `address` as HTML, newest first.

        Links to `public_url` are rewritten to `host`. Emails to anyone outside `demo_addresses`
        appear in every inbox, so a user can try signing in with their own address.
        """
        emails = []
        for recipient, received in self._emails.items():
            if recipient not in demo_addresses:
                emails += received
        emails += self._emails[address]
        labels = load_content(self.language).mailbox
        sections = [
            _render_email(email, public_url, host, labels["reply"]) for email in reversed(emails)
        ]
        body = "".join(sections) or f"<p>{labels['empty']}</p>"
        title = html.escape(address)
        page = (
            f'<!doctype html><html lang="{self.language}"><meta charset="utf-8">'
            f"<title>{title}</title>"
            '<meta name="viewport" content="width=device-width, initial-scale=1">'
            '<link rel="stylesheet" href="/static/page.css"><header>'
            f'<span class="cluster">{title}</span>'
            f'<a class="task-count" href="/">{labels["page"]}</a>'
            f'</header><main class="login">{body}</main></html>'
        )
        return HTMLResponse(page, headers={"Content-Security-Policy": _CONTENT_SECURITY_POLICY})


def _render_email(email: OutgoingEmail, public_url: str, host: str, reply_label: str) -> str:
    text = email.text.replace(public_url, f"http://{host}")
    body = _LINK.sub(r'<a href="\g<0>">\g<0></a>', sanitise_html(html.escape(text)))
    parts = [f"<h2>{html.escape(email.subject)}</h2>", f'<div class="content">{body}</div>']
    file_names = ", ".join(html.escape(file.name) for file in email.attachments)
    if file_names:
        parts.append(f"<p>📎 {file_names}</p>")
    if email.message_id or email.in_reply_to:
        parts.append(_render_reply_form(email, reply_label))
    return f'<section class="card">{"".join(parts)}</section>'


def _render_reply_form(email: OutgoingEmail, label: str) -> str:
    message_id = html.escape(email.message_id)
    subject = html.escape(email.subject)
    return (
        f'<form method="post"><input type="hidden" name="message_id" value="{message_id}">'
        f'<input type="hidden" name="subject" value="{subject}">'
        f'<textarea name="text" rows="2" required aria-label="{label}"></textarea>'
        f'<button class="primary">{label}</button></form>'
    )


async def _parse_reply_form(request: Request, address: str) -> IncomingEmail:
    form = await request.form()
    return IncomingEmail(
        address=address,
        message_id=f"<{secrets.token_hex(8)}@sandbox>",
        subject=str(form.get("subject", "")).removeprefix("Re: "),
        text=str(form.get("text", "")),
        referenced_ids=(str(form.get("message_id", "")),),
        is_verified=True,
    )


class HostRouter:
    """Routes `p<id>.localhost` to that person's pages, other hosts to the chat page."""

    def __init__(
        self,
        chat_app: ASGIApp,
        mailboxes: FakeMailboxes,
        *,
        get_routes: Callable[[], Sequence[BaseRoute]],
        addresses: Mapping[int, str],
        public_url: str,
        on_email: Callable[[IncomingEmail], Awaitable[None]],
    ) -> None:
        """Create the router.

        `get_routes` is called per request because a reset replaces the web channel's routes.
        `on_email` receives replies written in a mailbox. `addresses` maps Telegram ids to email
        addresses.
        """
        self._chat_app = chat_app
        self._mailboxes = mailboxes
        self._get_routes = get_routes
        self._addresses = addresses
        self._public_url = public_url
        self._on_email = on_email

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        app = self._chat_app
        if scope["type"] == "http":
            host = Headers(scope=scope).get("host", "")
            match = PERSON_HOST.fullmatch(host)
            if match:
                app = self._build_person_app(int(match[1]), host)
        await app(scope, receive, send)

    def _build_person_app(self, person_id: int, host: str) -> ASGIApp:
        address = self._addresses.get(person_id, f"p{person_id}@example.org")
        routes = self._get_routes()
        if not routes:
            return PlainTextResponse(load_content(self._mailboxes.language).please_wait, 503)

        async def show_inbox(_request: Request) -> Response:
            demo_addresses = {*self._addresses.values(), address}
            return self._mailboxes.render_inbox(
                address, demo_addresses=demo_addresses, public_url=self._public_url, host=host
            )

        async def submit_reply(request: Request) -> Response:
            if request.headers.get("sec-fetch-site", "same-origin") == "same-origin":
                await self._on_email(await _parse_reply_form(request, address))
            return RedirectResponse("/mailbox", 303)

        mailbox_routes = [
            Route("/mailbox", show_inbox),
            Route("/mailbox", submit_reply, methods=["POST"]),
        ]
        return Starlette(routes=[*mailbox_routes, *routes])
