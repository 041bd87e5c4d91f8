"""Web sessions and the checks on every request of a signed-in user."""

from __future__ import annotations

import hmac
import re
import secrets
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from urllib.parse import quote

from itsdangerous import BadData, URLSafeTimedSerializer
from starlette.datastructures import FormData
from starlette.requests import Request
from starlette.responses import Response

from bot.address import Address, email_address
from bot.channels.web.security_headers import redirect
from bot.ui.parsing.text import MAX_MESSAGE_UTF16_UNITS
from bot.ui.request import Sender
from storage.database import Database, DatabaseUnavailableError
from storage.store import Store

SESSION_TTL = timedelta(days=30)
FILE_LINK_SECONDS = 24 * 60 * 60
MAX_FORM_BYTES = 64 * 1024
"""For a form without files, and for each text field of an upload."""
MAX_FORM_FIELDS = 60
MAX_FORM_FILES = 20
_TOKEN_BYTES = 16
_SECTION = r"(?!login|leave|static)[a-z][a-z-]{0,30}"
_NEXT_PATH = re.compile(
    rf"/({_SECTION})(/[\w=-][\w.:=-]{{0,120}}){{0,2}}(\?[\w:=&%+-]{{1,200}})?", re.ASCII
)
"""Allowed targets after sign-in. Strict, because anyone can have one put into an email."""


@dataclass(frozen=True)
class Visitor:
    """A browser whose user has proved ownership of an address, registered or not."""

    address: Address
    session_key: str
    """A random secret that identifies this browser's session."""
    display_name: str = ""
    """The name reported by Telegram; empty after sign-in by email."""
    accept_language: str = ""
    """The Accept-Language header of the current request."""

    @property
    def sender(self) -> Sender:
        """The user as handlers see them."""
        return Sender(self.address, self.display_name, self.accept_language)


@dataclass(frozen=True)
class LoginLink:
    email: str
    nonce: str
    """Marked as used instead of the token, which has several valid encodings."""
    issued_at: datetime


Endpoint = Callable[[Request, Visitor], Awaitable[Response]]


class Authenticator:
    """Creates and verifies signed values. Does not use the database."""

    def __init__(self, secret: str, *, is_secure: bool) -> None:
        """`is_secure` means HTTPS."""
        self._secret = secret.encode()
        self._cookie_signer = URLSafeTimedSerializer(secret, salt="visitor")
        self._link_signer = URLSafeTimedSerializer(secret)
        self.cookie_name = "__Host-visitor" if is_secure else "visitor"
        self._cookie_attributes = "Secure; SameSite=lax" if is_secure else "SameSite=lax"

    def create_login_token(self, link: LoginLink) -> str:
        """Return a signed token that starts with the nonce, so that incoming mail reveals it."""
        payload = [link.email, link.issued_at.isoformat()]
        return f"{link.nonce}.{self._link_signer.dumps(payload, salt=f'link {link.nonce}')}"

    def verify_login_token(self, token: str, ttl: timedelta) -> LoginLink | None:
        """Return the link, or None if the token is invalid or older than `ttl`."""
        nonce, _, signed = token.partition(".")
        try:
            email, issued_at = self._link_signer.loads(
                signed, max_age=int(ttl.total_seconds()), salt=f"link {nonce}"
            )
        except (BadData, ValueError):
            return None
        return LoginLink(email, nonce, datetime.fromisoformat(issued_at))

    def create_file_token(self, visitor: Visitor, access: str, reference: str) -> str:
        """Return a URL token for a file, valid only in this session with this `Viewer.access`."""
        return str(self._link_signer.dumps(reference, salt=visitor.session_key + access))

    def verify_file_token(self, visitor: Visitor, access: str, token: str) -> str | None:
        """Return the file reference, or None if the token is invalid or expired."""
        salt = visitor.session_key + access
        try:
            return str(self._link_signer.loads(token, max_age=FILE_LINK_SECONDS, salt=salt))
        except (BadData, ValueError):
            return None

    def create_visitor(self, address: Address, display_name: str = "") -> Visitor:
        """Return a Visitor with a new random session key. Nothing is saved."""
        return Visitor(address, secrets.token_urlsafe(_TOKEN_BYTES), display_name)

    def cookie_value(self, visitor: Visitor) -> str:
        """Return the signed value of the visitor's session cookie."""
        payload = [*visitor.address, visitor.session_key, visitor.display_name]
        return str(self._cookie_signer.dumps(payload))

    def set_session_cookie(self, response: Response, visitor: Visitor) -> None:
        self._write_cookie(response, self.cookie_value(visitor), int(SESSION_TTL.total_seconds()))

    def clear_session_cookie(self, response: Response) -> None:
        """Expire the cookie, repeating its attributes, which browsers require for deletion."""
        self._write_cookie(response, "", 0)

    def _write_cookie(self, response: Response, value: str, max_age_seconds: int) -> None:
        attributes = f"Max-Age={max_age_seconds}; Path=/; HttpOnly; {self._cookie_attributes}"
        response.headers.append("set-cookie", f"{self.cookie_name}={value}; {attributes}")

    def read_session_cookie(self, request: Request) -> Visitor | None:
        """Return the cookie's visitor, or None if the cookie is missing, invalid or expired.

        Does not check whether the session is still open in the database.
        """
        # `request.cookies` takes quadratic time before Python 3.11.10 (CVE-2024-7592).
        cookies = ";".join(["", *request.headers.getlist("cookie")]).replace(" ", "")
        cookie = cookies.rpartition(f";{self.cookie_name}=")[2].partition(";")[0]
        try:
            payload = self._cookie_signer.loads(cookie, max_age=int(SESSION_TTL.total_seconds()))
            channel, value, session_key, *display_name = payload
        except (BadData, ValueError):
            return None
        visitor = Visitor(Address(channel, value), session_key, *display_name)
        return replace(visitor, accept_language=request.headers.get("accept-language", ""))

    def create_csrf_token(self, visitor: Visitor) -> str:
        """Return a new token, bound to the session, for the forms of one page."""
        nonce = secrets.token_hex(_TOKEN_BYTES // 2)
        return f"{nonce}.{self._csrf_signature(visitor, nonce)}"

    def is_valid_csrf_token(self, visitor: Visitor, token: str) -> bool:
        """Return whether the token was issued for this visitor's session."""
        nonce, _, signature = token.partition(".")
        expected = self._csrf_signature(visitor, nonce)
        return hmac.compare_digest(signature.encode(), expected.encode())

    def _csrf_signature(self, visitor: Visitor, nonce: str) -> str:
        payload = f"{visitor.session_key}:{nonce}".encode()
        return hmac.new(self._secret, payload, "sha256").hexdigest()[: 2 * _TOKEN_BYTES]


@dataclass
class SessionGuard:
    """Protects endpoints and keeps the sessions in the database up to date."""

    database: Database
    auth: Authenticator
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
                target = f"{request.url.path}?{request.url.query}".rstrip("?")
                return redirect(f"/login?next={quote(target)}{signed_out}")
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

        An address that is not a sign-in method yet needs no session row;
        its key only has to be unrevoked.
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
        response = redirect(next_path)
        self.auth.set_session_cookie(response, visitor)
        await self.refresh_session(visitor, response)
        return response

    async def sign_out(self, visitor: Visitor) -> Response:
        """End the session and return a redirect to /login that clears its cookie."""
        until = self.now() + SESSION_TTL
        await self.database.transaction(
            lambda store: store.sessions.end(visitor.session_key, until)
        )
        response = redirect("/login?left=1")
        self.auth.clear_session_cookie(response)
        return response

    async def claim_link(self, link: LoginLink, ttl: timedelta) -> bool:
        """Mark a sign-in link as used for `ttl`; return False if it was used or revoked."""
        is_revoked = await self.is_link_revoked(link.email, link.issued_at)
        return not is_revoked and await self.claim_nonce(link.nonce, ttl)

    async def is_link_revoked(self, email: str, issued_at: datetime) -> bool:
        return await self.database.read(
            lambda store: store.accounts.is_credential_revoked(email_address(email), issued_at)
        )

    async def claim_nonce(self, nonce: str, ttl: timedelta) -> bool:
        """Mark a sign-in nonce as used for `ttl`; return False if it already was."""
        expires_at = self.now() + ttl
        return await self.database.transaction(
            lambda store: store.sessions.mark_token_used(nonce, expires_at)
        )

    async def refresh_session(self, visitor: Visitor, response: Response) -> Visitor:
        """Open or touch the session and return the visitor.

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
            if not store.sessions.add(visitor.address, visitor.session_key, now, SESSION_TTL):
                store.sessions.touch(visitor.session_key, now)

        with suppress(DatabaseUnavailableError):
            await self.database.transaction(save)
        return visitor


def is_same_origin(request: Request) -> bool:
    """Check Sec-Fetch-Site, or Origin for older browsers; True if both are absent."""
    fetch_site = request.headers.get("sec-fetch-site")
    if fetch_site is None and "origin" in request.headers:
        return request.headers["origin"].partition("://")[2] == request.headers.get("host")
    return fetch_site in {None, "same-origin"}


async def read_form(request: Request) -> FormData:
    """Parse the posted form once; raise HTTPException if it is malformed or over the limits."""
    return await request.form(
        max_files=MAX_FORM_FILES, max_fields=MAX_FORM_FIELDS, max_part_size=MAX_FORM_BYTES
    )


async def read_form_field(request: Request, name: str) -> str:
    """Return a posted field, stripped and with CRLF converted to LF; "" if it is missing."""
    return normalise_field((await read_form(request)).get(name, ""))


async def read_next_path(request: Request) -> str:
    """Return the local page that the field or parameter `next` names; "/" for anything else."""
    target = await read_form_field(request, "next") or request.query_params.get("next", "")
    match = _NEXT_PATH.fullmatch(target) or _NEXT_PATH.fullmatch(target.partition("?")[0])
    return match[0] if match else "/"


def normalise_field(value: object) -> str:
    """Strip a field and make each line break one character: browsers send CRLF."""
    return str(value).replace("\r\n", "\n").strip()


async def _has_long_text(request: Request) -> bool:
    """Return whether any path parameter, query parameter or form field is over the limit."""
    values = [*request.path_params.values(), *request.query_params.values()]
    if request.method == "POST":
        values.extend((await read_form(request)).values())
    return any(len(normalise_field(value)) > MAX_MESSAGE_UTF16_UNITS for value in values)
