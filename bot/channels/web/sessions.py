"""Web sessions and the checks on every request of a signed-in user."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from urllib.parse import quote, urlsplit

from starlette.requests import Request
from starlette.responses import Response

from bot.address import Address
from bot.channels.web.auth import Authenticator, Visitor
from bot.channels.web.embedding import Embedding
from bot.ui.parsing.text import MAX_MESSAGE_UTF16_UNITS
from storage.database import Database, DatabaseUnavailableError
from storage.store import Store

Endpoint = Callable[[Request, Visitor], Awaitable[Response]]


@dataclass
class SessionGuard:
    """Protects endpoints and keeps the sessions in the database up to date."""

    database: Database
    auth: Authenticator
    embedding: Embedding
    now: Callable[[], datetime]

    def require_login(
        self, endpoint: Endpoint, *, on_invalid_form: Endpoint, on_long_text: Endpoint
    ) -> Callable[[Request], Awaitable[Response]]:
        """Wrap an endpoint so that it gets a signed-in Visitor; others are sent to /login.

        A POST that fails the CSRF check goes to `on_invalid_form` instead, and a request with an
        overlong value goes to `on_long_text`.
        """

        async def check_and_call(request: Request) -> Response:
            visitor = self.auth.read_session_cookie(request)
            if visitor is None or not await self._is_logged_in(visitor):
                signed_out = "&left=1" if visitor else ""
                return self.embedding.redirect(f"/login?next={quote(request.url.path)}{signed_out}")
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

        return await self.database.read(check)

    async def _passes_csrf_check(self, request: Request, visitor: Visitor) -> bool:
        token = await read_form_field(request, "page")
        return is_same_origin(request) and self.auth.is_valid_csrf_token(visitor, token)

    async def sign_in(self, address: Address, next_path: str, display_name: str = "") -> Response:
        """Open a session and return a redirect to `next_path` that sets its cookie."""
        visitor = self.auth.create_visitor(address, display_name)
        response = self.embedding.redirect(next_path)
        self.auth.set_session_cookie(response, visitor)
        await self.refresh_session(visitor, response)
        return response

    async def sign_out(self, visitor: Visitor) -> Response:
        """End the session and return a redirect to /login that clears its cookie."""
        now = self.now()
        await self.database.transaction(lambda store: store.sessions.end(visitor.session_key, now))
        response = self.embedding.redirect("/login?left=1")
        self.auth.clear_session_cookie(response)
        return response

    async def claim_nonce(self, nonce: str, ttl: timedelta) -> bool:
        """Mark a sign-in nonce as used for `ttl`; return False if it already was."""
        expires_at = self.now() + ttl
        return await self.database.transaction(
            lambda store: store.sessions.mark_token_used(nonce, expires_at)
        )

    async def refresh_session(self, visitor: Visitor, response: Response) -> Visitor:
        """Mark the address as verified and open or touch its session; return the visitor.

        If the session was revoked, for example by erasing the account, returns a new Visitor and
        sets its cookie on `response`. A busy database is ignored, since the user's action is
        already committed.
        """
        if await self.database.read(
            lambda store: store.sessions.is_token_used(visitor.session_key)
        ):
            new_visitor = self.auth.create_visitor(visitor.address, visitor.display_name)
            self.auth.set_session_cookie(response, new_visitor)
            return replace(new_visitor, accept_language=visitor.accept_language)
        now = self.now()

        def save(store: Store) -> None:
            store.accounts.mark_verified(visitor.address, now)
            if not store.sessions.add(visitor.address, visitor.session_key, now):
                store.sessions.touch(visitor.session_key, now)

        with suppress(DatabaseUnavailableError):
            await self.database.transaction(save)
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
