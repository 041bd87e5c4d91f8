"""Sign-in by a one-time link sent by email."""

from __future__ import annotations

import secrets
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial
from urllib.parse import quote

import structlog
from starlette.background import BackgroundTask
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from bot.address import Address, canonical_mailbox, email_address
from bot.channels.email.parser import LOGIN_NONCE_PREFIX
from bot.channels.email.rendering import OutgoingEmail, render_link_email
from bot.channels.web.limits import RateLimit
from bot.channels.web.rendering import PageRenderer
from bot.channels.web.sessions import (
    LoginLink,
    SessionGuard,
    is_same_origin,
    read_form_field,
    read_next_path,
)
from bot.core.delivery.channel import DeliveryError, SendOutcome
from bot.core.http_server import client_network
from bot.core.inbound.recent_dict import RecentDict
from bot.refusal import Refusal
from bot.ui.i18n import Language, refusal_text
from bot.ui.parsing import phone_and_email
from storage.database import DatabaseUnavailableError
from storage.store import Store

LOGIN_LINK_MINUTES = 20
LOGIN_LINK_TTL = timedelta(minutes=LOGIN_LINK_MINUTES)
EMAILS_PER_MAILBOX = 3
EMAILS_PER_NETWORK = 60
_MAX_ENTERED_CHARS = 1000

log = structlog.get_logger("veche.login")


@dataclass
class EmailLogin:
    """Routes for signing in with a one-time link sent by email."""

    pages: PageRenderer
    sessions: SessionGuard
    send_email: Callable[[Address, OutgoingEmail], Awaitable[None]]
    public_url: str
    clock: Callable[[], float]
    """Returns monotonic seconds."""

    def __post_init__(self) -> None:
        # Shorter than a link's life, so whoever is refused for their address has a working link.
        interval = LOGIN_LINK_TTL.total_seconds() / 2
        self._repeats = RateLimit(self.clock, burst=1, interval_seconds=60)
        self._addresses = RateLimit(self.clock, burst=EMAILS_PER_MAILBOX, interval_seconds=interval)
        self._mailboxes = RateLimit(self.clock, burst=EMAILS_PER_MAILBOX, interval_seconds=interval)
        self._networks = RateLimit(self.clock, burst=EMAILS_PER_NETWORK, interval_seconds=60)
        self._last_link_at: RecentDict[str, datetime] = RecentDict(10_000)

    @property
    def routes(self) -> list[Route]:
        return [
            Route("/login", self._show_form),
            Route("/login", self._send_link, methods=["POST"]),
            Route("/login/{link}", self._show_confirmation),
            Route("/login/{link}", self._sign_in, methods=["POST"]),
        ]

    async def _show_form(self, request: Request) -> Response:
        """Show the form, with the address filled in if an emailed invitation leads here."""
        address = ""
        is_signed_out = "left" in request.query_params
        return await self._render_page(request, "", address=address, is_signed_out=is_signed_out)

    async def _send_link(self, request: Request) -> Response:
        """Send a link; the response does not reveal whether the address is registered."""
        entered = (await read_form_field(request, "email"))[:_MAX_ENTERED_CHARS]
        language = self.pages.browser_language(request)
        if not is_same_origin(request):
            return await self._render_page(request, "page-send-again", address=entered[:100])
        try:
            email = phone_and_email.parse_email(entered).lower()
        except Refusal as refusal:
            translator = self.pages.app_context.renderer.translator
            message = translator.to_plain_text(refusal_text(refusal), language)
            address = refusal.suggestion or entered[:100]
            return await self._render_page(request, "", address=address, message=message)
        next_path = await read_next_path(request)
        nonce = LOGIN_NONCE_PREFIX + secrets.token_hex(16)
        token = self.sessions.auth.create_login_token(LoginLink(email, nonce, self.sessions.now()))
        link = f"{self.public_url.rstrip('/')}/login/{token}?next={quote(next_path)}"
        # Replies and forwards repeat the Message-ID even if they hide the link, and so revoke it.
        outgoing = replace(self._login_email(language, link), message_id=nonce)
        return await self._send_within_limits(request, email, outgoing)

    async def _send_within_limits(
        self, request: Request, email: str, message: OutgoingEmail
    ) -> Response:
        """Apply the limits per address, mailbox and network, which anybody can use up.

        A registered address still gets a working link, but only after the response, so that neither
        the page nor its timing reveals who is registered.
        """
        if not (self._repeats.allows(email) and self._addresses.allows(email)):
            response = await self._render_page(request, "page-email-wait", address=email)
            response.background = BackgroundTask(self._replace_revoked_link, email, message)
            return response
        self._last_link_at[email] = self.sessions.now()
        network, mailbox = client_network(request.client), canonical_mailbox(email)
        self._repeats.charge(email)
        self._addresses.charge(email)
        if not (self._networks.allows(network) and self._mailboxes.allows(mailbox)):
            response = await self._render_page(request, "page-email-too-many", address=email)
            response.background = BackgroundTask(self._send_if_registered, email, message)
            return response
        self._networks.charge(network)
        self._mailboxes.charge(mailbox)
        if error_key := await self._try_send(email, message):
            self._repeats.charge(email, -1)
            self._refund(email)
            return await self._render_page(request, error_key, address=email)
        return await self._render_page(request, "page-email-sent", address=email, is_sent=True)

    async def _replace_revoked_link(self, email: str, message: OutgoingEmail) -> None:
        """Send one email per revocation, which anybody can cause with a forged email."""
        since = self._last_link_at.get(email, self.sessions.now())
        self._last_link_at[email] = self.sessions.now()
        if await self.sessions.is_link_revoked(email, since):
            await self._try_send(email, message)

    async def _send_if_registered(self, email: str, message: OutgoingEmail) -> None:
        address = email_address(email)
        if await self.sessions.database.read(lambda store: store.accounts.is_verified(address)):
            await self._try_send(email, message)

    async def _try_send(self, email: str, message: OutgoingEmail) -> str:
        """Return the locale key of the reason why the email was not sent; "" if it was."""
        try:
            await self.send_email(email_address(email), message)
        except DeliveryError as error:
            log.warning("sign-in email failed", reason=error.failure.detail)
            is_bad_address = error.failure.outcome is SendOutcome.RECIPIENT_GONE
            return "page-email-failed" if is_bad_address else "page-email-down"
        return ""

    def _refund(self, email: str) -> None:
        """Stop counting an email that was not sent, or whose link its recipient has used."""
        self._addresses.charge(email, -1)
        self._mailboxes.charge(canonical_mailbox(email), -1)

    def _login_email(self, language: Language, link: str) -> OutgoingEmail:
        translate = self.pages.translate
        body = translate("page-email-body", language, link=link, minutes=LOGIN_LINK_MINUTES)
        subject = translate("page-email-subject", language)
        return render_link_email(subject, body, link=link, label=translate("page-login", language))

    async def _show_confirmation(self, request: Request) -> Response:
        """Ask for confirmation, so that email link scanners do not use up the link."""
        token = request.path_params["link"]
        verified = self.sessions.auth.verify_login_token(token, LOGIN_LINK_TTL)
        if verified is None:
            return await self._render_page(request, "page-link-expired")
        email = verified.email
        name = await self.sessions.database.read(partial(_account_owner_name, email))
        return await self._render_page(request, "", address=email, login_token=token, name=name)

    async def _sign_in(self, request: Request) -> Response:
        """Use up the link and open a session; a cross-site POST only gets the confirmation."""
        if not is_same_origin(request):
            return await self._show_confirmation(request)
        verified = self.sessions.auth.verify_login_token(
            request.path_params["link"], LOGIN_LINK_TTL
        )
        try:
            if verified is None or not await self.sessions.claim_link(verified, LOGIN_LINK_TTL):
                return await self._render_page(request, "page-link-expired")
        except DatabaseUnavailableError:
            return await self._render_page(request, "page-busy")
        self._refund(verified.email)
        next_path = await read_next_path(request)
        return await self.sessions.sign_in(email_address(verified.email), next_path)

    async def _render_page(
        self,
        request: Request,
        key: str,
        *,
        address: str = "",
        message: str = "",
        **variables: object,
    ) -> Response:
        """Render the sign-in page with the locale message `key`, or else with `message`."""
        language = self.pages.browser_language(request)
        if key:
            message = self.pages.translate(
                key, language, address=address, minutes=LOGIN_LINK_MINUTES
            )
        next_path = await read_next_path(request)
        return self.pages.render_template(
            "login.html", language, message=message, address=address, next=next_path, **variables
        )


def _account_owner_name(email: str, store: Store) -> str:
    """Return who signs in with this address; having it as a contact detail is not enough."""
    address = email_address(email)
    person = store.people.find_by_address(address)
    return (person.name or "") if person and store.accounts.is_verified(address) else ""
