"""The sandbox's mailboxes: they replace the mail servers, and show each email as it was sent."""

from __future__ import annotations

import secrets
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from urllib.parse import quote

from jinja2 import Environment, FileSystemLoader, StrictUndefined
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import HTMLResponse, RedirectResponse, Response
from starlette.routing import BaseRoute, Mount, Route
from starlette.staticfiles import StaticFiles

from bot.channels.email.parser import IncomingEmail
from bot.channels.email.rendering import OutgoingEmail
from bot.channels.web.static_files import static_url
from bot.framework.i18n import Language, format_long_date
from bot.lib.address import Address
from bot.sandbox.demo.cluster import is_demo_address
from bot.sandbox.demo.content import load_content

_PAGE_DIR = Path(__file__).parent / "mailbox_page"
_TEMPLATES = Environment(
    loader=FileSystemLoader(_PAGE_DIR), autoescape=True, undefined=StrictUndefined
)
_INBOX_POLICY = (
    "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; frame-src 'self'; "
    "font-src 'self'; frame-ancestors 'none'; base-uri 'none'"
)
_EMAIL_POLICY = (
    "default-src 'none'; style-src 'unsafe-inline'; img-src 'self' data:; form-action 'none'; "
    "frame-ancestors 'self'; sandbox allow-same-origin allow-top-navigation-by-user-activation"
)
"""What a mail program allows: styles and links, but no scripts or forms."""
_EMAIL_HEAD = '<!doctype html><base target="_top">'
"""What a mail program puts around an email's own HTML."""


@dataclass(frozen=True)
class SentEmail:
    number: int
    """Its place among the emails to everybody, counted from 0."""
    recipient: str
    email: OutgoingEmail
    sent_at: datetime
    """In the cluster's time zone."""


class FakeMailboxes:
    """Replaces the SMTP server, and holds the outgoing emails in memory."""

    def __init__(self, local_now: Callable[[], datetime] = lambda: datetime.now(UTC)) -> None:
        self._local_now = local_now
        self._sent: list[SentEmail] = []
        self.language = Language.RU
        self.sender = ""
        """What the From header of every email would say."""

    async def send(self, to: Address, email: OutgoingEmail) -> None:
        self._sent.append(SentEmail(len(self._sent), to.value, email, self._local_now()))

    def clear(self) -> None:
        self._sent.clear()

    def list_for(self, address: str) -> list[SentEmail]:
        """Return the emails to `address`, newest first.

        Emails to anybody outside the demo are in every mailbox, so that a visitor can try signing
        in with their own address.
        """
        found = []
        for sent in reversed(self._sent):
            if sent.recipient == address or not is_demo_address(sent.recipient):
                found.append(sent)
        return found


@dataclass(frozen=True)
class MailboxPages:
    """The pages of one person's mailbox."""

    mailboxes: FakeMailboxes
    address: str
    on_email: Callable[[IncomingEmail], Awaitable[None]]
    """Receives the replies that the person writes."""

    @property
    def routes(self) -> list[BaseRoute]:
        return [
            Route("/mailbox", self._show_inbox),
            Route("/mailbox/{number:int}", self._show_html),
            Route("/mailbox/{number:int}", self._submit_reply, methods=["POST"]),
            Route("/mailbox/{number:int}/{position:int}", self._download_attachment),
            Mount("/mailbox/static", StaticFiles(directory=_PAGE_DIR / "static")),
        ]

    async def _show_inbox(self, _request: Request) -> Response:
        language = self.mailboxes.language
        page = _TEMPLATES.get_template("inbox.html").render(
            language=language,
            labels=load_content(language).mailbox,
            address=self.address,
            sender=self.mailboxes.sender,
            format_day=partial(format_long_date, language=language),
            style_url=static_url("page.css"),
            emails=self.mailboxes.list_for(self.address),
        )
        headers = {"Content-Security-Policy": _INBOX_POLICY, "Cache-Control": "no-store"}
        return HTMLResponse(page, headers=headers)

    async def _show_html(self, request: Request) -> Response:
        email = self._get_email(request).email
        headers = {"Content-Security-Policy": _EMAIL_POLICY, "Cache-Control": "no-store"}
        return HTMLResponse(_EMAIL_HEAD + email.html, headers=headers)

    async def _download_attachment(self, request: Request) -> Response:
        attachments = self._get_email(request).email.attachments
        position = request.path_params["position"]
        if position >= len(attachments):
            raise HTTPException(404)
        file = attachments[position]
        headers = {"Content-Disposition": f"attachment; filename*=UTF-8''{quote(file.name)}"}
        return Response(file.content, media_type=file.media_type, headers=headers)

    async def _submit_reply(self, request: Request) -> Response:
        if request.headers.get("sec-fetch-site", "same-origin") != "same-origin":
            raise HTTPException(403)
        sent = self._get_email(request)
        form = await request.form()
        reply = IncomingEmail(
            address=sent.recipient,
            message_id=f"<{secrets.token_hex(8)}@sandbox>",
            subject=sent.email.subject.removeprefix("Re: "),
            text=str(form.get("text", "")),
            referenced_ids=(sent.email.message_id,),
            is_verified=True,
        )
        await self.on_email(reply)
        return RedirectResponse("/mailbox", 303)

    def _get_email(self, request: Request) -> SentEmail:
        for sent in self.mailboxes.list_for(self.address):
            if sent.number == request.path_params["number"]:
                return sent
        raise HTTPException(404)
