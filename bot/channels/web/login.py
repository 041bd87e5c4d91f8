"""Web sessions, checks on authenticated requests, and sign-in by emailed link."""

from __future__ import annotations

import re
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING
from urllib.parse import quote, urlsplit

from starlette.responses import Response
from starlette.routing import Route

from bot.address import email_address
from bot.channels.email.rendering import render_link_email
from bot.channels.web.auth import LOGIN_LINK_MINUTES, LOGIN_LINK_TTL
from bot.core.delivery.channel import DeliveryError
from bot.core.inbound.throttling import ThrottleDecision
from bot.refusal import Refusal
from bot.ui.i18n import refusal_text
from bot.ui.parsing import contacts
from bot.ui.parsing.text import MAX_MESSAGE_UTF16_UNITS
from storage.database import DatabaseUnavailableError

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

    from starlette.requests import Request

    from bot.address import Address
    from bot.channels.email.rendering import OutgoingEmail
    from bot.channels.web.auth import Authenticator
    from bot.channels.web.rendering import PageRenderer
    from bot.core.inbound.throttling import Throttle
    from bot.people.accounts.rules import Person
    from bot.ui.i18n import Language
    from storage.database import Database
    from storage.store import Store

RESEND_INTERVAL_SECONDS = 60.0
"""Minimum time between sign-in emails to one address."""

_MAX_TRACKED_ADDRESSES = 10_000
_NEXT_PATH = re.compile(r"/[pc]/[A-Za-z0-9_.:=/-]{1,120}")
"""Allowed redirect targets. Strict, because anyone can have one put into an email."""

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable
    from datetime import datetime

    from starlette.requests import Request
    from starlette.responses import Response

    from bot.channels.web.auth import Authenticator, Visitor
    from bot.channels.web.embedding import Embedding
    from storage.database import Database
    from storage.store import Store

    Endpoint = Callable[[Request, Visitor], Awaitable[Response]]


class SessionGuard:
    """Protects endpoints and keeps the sessions in the database up to date."""

    def __init__(
        self,
        database: Database,
        auth: Authenticator,
        embedding: Embedding,
        *,
        now: Callable[[], datetime],
    ) -> None:
        self._database = database
        self._auth = auth
        self._embedding = embedding
        self.now = now

    def require_login(
        self, endpoint: Endpoint, *, on_invalid_form: Endpoint, on_long_text: Endpoint
    ) -> Callable[[Request], Awaitable[Response]]:
        """Wrap an endpoint so that it gets a signed-in Visitor; others are sent to /login.

        A POST that fails the CSRF check goes to `on_invalid_form` instead, and a request with an
        overlong value goes to `on_long_text`.
        """

        async def check_and_call(request: Request) -> Response:
            visitor = self._auth.read_session_cookie(request)
            if visitor is None or not await self._is_logged_in(visitor):
                signed_out_param = "&left=1" if visitor else ""
                return self._embedding.redirect(
                    f"/login?next={quote(request.url.path)}{signed_out_param}"
                )
            if request.method == "POST" and not await self._passes_csrf_check(request, visitor):
                return await on_invalid_form(request, visitor)
            if await _has_long_text(request):
                return await on_long_text(request, visitor)
            return await endpoint(request, visitor)

        async def guarded(request: Request) -> Response:
            try:
                return await check_and_call(request)
            finally:
                await request.close()  # closes uploaded files

        return guarded

    async def _is_logged_in(self, visitor: Visitor) -> bool:
        """Check the session in the database.

        An address that is not a sign-in method yet (before consent, or just linked from the chat)
        has no session row; its key only has to be unrevoked.
        """

        def check(store: Store) -> bool:
            if not store.accounts.is_verified(visitor.address):
                return not store.sessions.is_token_used(visitor.session_key)
            return store.sessions.is_active(visitor.address, visitor.session_key, self.now())

        return await self._database.read(check)

    async def _passes_csrf_check(self, request: Request, visitor: Visitor) -> bool:
        has_valid_token = self._auth.is_valid_csrf_token(
            visitor, await read_form_field(request, "page")
        )
        return is_same_origin(request) and has_valid_token

    async def refresh_session(self, visitor: Visitor, response: Response) -> Visitor:
        """Mark the address as verified and open or touch its session; return the visitor.

        If the session was revoked, for example by erasing the account, returns a new Visitor and
        sets its cookie on `response`. A busy database is ignored, since the user's action is
        already committed.
        """
        if await self._database.read(
            lambda store: store.sessions.is_token_used(visitor.session_key)
        ):
            new_visitor = self._auth.create_visitor(visitor.address, visitor.display_name)
            self._auth.set_session_cookie(response, new_visitor)
            return new_visitor
        now = self.now()

        def save(store: Store) -> None:
            store.accounts.mark_verified(visitor.address, now)
            if not store.sessions.add(visitor.address, visitor.session_key, now):
                store.sessions.touch(visitor.session_key, now)

        with suppress(DatabaseUnavailableError):
            await self._database.transaction(save)
        return visitor


def is_same_origin(request: Request) -> bool:
    """Check Sec-Fetch-Site, or Origin for older browsers; True if both are absent."""
    fetch_site = request.headers.get("sec-fetch-site")
    if fetch_site is None and "origin" in request.headers:
        return urlsplit(request.headers["origin"]).netloc == request.headers.get("host")
    return fetch_site in {None, "same-origin"}


async def read_form_field(request: Request, name: str) -> str:
    """Return a posted field, stripped and with CRLF converted to LF; "" if it is missing."""
    return _normalise_field((await request.form()).get(name, ""))


def _normalise_field(value: object) -> str:
    """Strip a field and make each line break one character: browsers send CRLF."""
    return str(value).replace("\r\n", "\n").strip()


async def _has_long_text(request: Request) -> bool:
    """Return whether any path parameter, query parameter or form field is over the limit."""
    values = [*request.path_params.values(), *request.query_params.values()]
    if request.method == "POST":
        values.extend((await request.form()).values())
    return any(len(_normalise_field(value)) > MAX_MESSAGE_UTF16_UNITS for value in values)


class EmailLogin:
    """Routes for signing in with a one-time link sent by email."""

    def __init__(
        self,
        database: Database,
        pages: PageRenderer,
        auth: Authenticator,
        sessions: SessionGuard,
        *,
        send_email: Callable[[Address, OutgoingEmail], Awaitable[None]],
        throttle: Throttle,
        clock: Callable[[], float],
        public_url: str,
    ) -> None:
        """`clock` returns monotonic seconds."""
        self._database = database
        self._pages = pages
        self._auth = auth
        self._sessions = sessions
        self._send_email = send_email
        self._throttle = throttle
        self._clock = clock
        self._public_url = public_url.rstrip("/")
        self._last_sent_at: dict[str, float] = {}
        self.routes = [
            Route("/login", self._show_form),
            Route("/login", self._send_link, methods=["POST"]),
            Route("/login/{link}", self._show_confirmation),
            Route("/login/{link}", self._sign_in, methods=["POST"]),
        ]

    async def _show_form(self, request: Request) -> Response:
        return self._render_page(request, "", is_signed_out="left" in request.query_params)

    async def _send_link(self, request: Request) -> Response:
        """Send a link; the response does not reveal whether the address is registered."""
        entered, next_path = (
            await read_form_field(request, "email"),
            safe_next_path(await read_form_field(request, "next")),
        )
        if not is_same_origin(request):
            return self._render_page(request, "page-send-again", address=entered[:100])
        try:
            email = contacts.parse_email(entered).lower()
        except Refusal as refusal:
            return self._invalid_email_page(request, refusal, entered[:100])
        if error_key := self._apply_rate_limits(request, email):
            return self._render_page(request, error_key, address=email)
        link = f"{self._public_url}/login/{self._auth.create_login_token(email)}?next={next_path}"
        try:
            await self._send_email(
                email_address(email), self._login_email(self._pages.browser_language(request), link)
            )
        except DeliveryError:
            self._last_sent_at.pop(email, None)
            return self._render_page(request, "page-letter-failed", address=email)
        return self._render_page(request, "page-letter-sent", address=email, is_sent=True)

    def _invalid_email_page(self, request: Request, refusal: Refusal, entered: str) -> Response:
        """Show the validation error and prefill the suggested correction, if any."""
        message = self._pages.app_context.renderer.translator.to_plain_text(
            refusal_text(refusal), self._pages.browser_language(request)
        )
        return self._render_page(
            request, "", message=message, address=refusal.suggestion or entered
        )

    def _apply_rate_limits(self, request: Request, email: str) -> str:
        """Limit emails per address and per IP; return an error's locale key, "" if allowed."""
        now, host = self._clock(), request.client.host if request.client else ""
        if (
            now - self._last_sent_at.get(email, now - RESEND_INTERVAL_SECONDS)
            < RESEND_INTERVAL_SECONDS
        ):
            return "page-letter-wait"
        if (
            self._throttle.admit(email_address(f"@{host}"), costs_token=True)
            is not ThrottleDecision.ALLOW
        ):
            return "page-letter-many"
        self._last_sent_at.pop(email, None)
        self._last_sent_at[email] = now
        while len(self._last_sent_at) > _MAX_TRACKED_ADDRESSES:
            del self._last_sent_at[next(iter(self._last_sent_at))]
        return ""

    def _login_email(self, language: Language, link: str) -> OutgoingEmail:
        translate = self._pages.translate
        body = translate("page-letter-body", language, link=link, minutes=LOGIN_LINK_MINUTES)
        label = translate("page-come-in", language)
        return render_link_email(
            translate("page-letter-subject", language), body, link=link, label=label
        )

    async def _show_confirmation(self, request: Request) -> Response:
        """Ask for confirmation, so that email link scanners do not use up the link."""
        token = request.path_params["link"]
        verified = self._auth.verify_login_token(token)
        if verified is None:
            return self._render_page(request, "page-link-old")
        email, _ = verified
        person = await self._database.read(partial(_find_account_owner, email))
        return self._render_page(
            request, "", address=email, login_token=token, name=person.name if person else ""
        )

    async def _sign_in(self, request: Request) -> Response:
        """Use up the link and open a session; a cross-site POST only gets the confirmation."""
        if not is_same_origin(request):
            return await self._show_confirmation(request)
        verified, expires_at = (
            self._auth.verify_login_token(request.path_params["link"]),
            self._sessions.now(),
        )
        expires_at += LOGIN_LINK_TTL
        try:
            if verified is None or not await self._database.transaction(
                lambda store: store.sessions.mark_token_used(verified[1], expires_at)
            ):
                return self._render_page(request, "page-link-old")
        except DatabaseUnavailableError:
            return self._render_page(request, "page-busy")
        visitor = self._auth.create_visitor(email_address(verified[0]))
        response = self._pages.embedding.redirect(
            safe_next_path(await read_form_field(request, "next"))
        )
        self._auth.set_session_cookie(response, visitor)
        await self._sessions.refresh_session(visitor, response)
        return response

    def _render_page(
        self, request: Request, key: str, *, address: str = "", **variables: object
    ) -> Response:
        language = self._pages.browser_language(request)
        message = (
            self._pages.translate(key, language, address=address, minutes=LOGIN_LINK_MINUTES)
            if key
            else ""
        )
        next_path = safe_next_path(request.query_params.get("next", ""))
        title = self._pages.translate("page-enter", language)
        variables = {
            "message": message,
            "address": address,
            "next": next_path,
            "title": title,
        } | variables
        return self._pages.render_template("login.html", language, **variables)


def _find_account_owner(email: str, store: Store) -> Person | None:
    """Return who signs in with this address; having it as a contact detail is not enough."""
    address = email_address(email)
    return store.people.find_by_address(address) if store.accounts.is_verified(address) else None


def safe_next_path(path: str) -> str:
    """Return `path` if it is a local callback or command URL, otherwise "/"."""
    return path if _NEXT_PATH.fullmatch(path) else "/"
