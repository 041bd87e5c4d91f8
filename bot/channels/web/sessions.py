"""Web sessions and the checks on every request of a signed-in user."""

from __future__ import annotations

import hmac
import re
import secrets
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import astuple, dataclass, replace
from datetime import datetime, timedelta
from http import HTTPStatus
from urllib.parse import quote

from itsdangerous import BadData, URLSafeTimedSerializer
from starlette.datastructures import FormData
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response

from bot.channels.web.security_headers import redirect
from bot.features.people.accounts.rules import SESSION_TTL, hash_text
from bot.framework.request import Sender
from bot.lib.address import Address
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS
from storage.database import Database, DatabaseUnavailableError
from storage.store import Store

CODE_REQUEST_TTL = timedelta(days=1)
"""How long a browser remembers that it has asked for a code.

This is longer than a code lives, so that asking for another keeps the wanted page and button.
"""
ERASURE_RECEIPT_TTL = timedelta(minutes=10)
LANGUAGE_TTL = timedelta(days=365)
FILE_LINK_SECONDS = 24 * 60 * 60
MAX_FORM_BYTES = 64 * 1024
"""The size limit for a request that needs to carry no more than a chat message."""
MAX_FIELD_CHARS = 60_000
"""No question takes more; see `TextRules.max_page_chars`."""
MAX_FORM_CHARS = 128 * 1024
"""The limit for all texts of a form. Up to it, a text that is too long is put back in its field."""
MAX_PART_BYTES = 256 * 1024
"""The limit for one text of a multipart form, in which a character takes up to 4 bytes."""
MAX_URL_ENCODED_BYTES = 1024 * 1024
"""The limit for any other form of a session, in which a character takes up to 12 bytes."""
MAX_FORM_FIELDS = 60
MAX_FORM_FILES = 20
_TOKEN_BYTES = 16
_SECTION = r"(?!login|leave|static)[a-z][a-z-]{0,30}"
_NEXT_PATH = re.compile(
    rf"/({_SECTION})(/[\w=-][\w.:=-]{{0,120}}){{0,2}}(\?[\w:=&%+-]{{1,200}})?", re.ASCII
)
"""Allowed targets after sign-in. Strict, because anyone can put one into a link."""


@dataclass(frozen=True)
class Visitor:
    """A browser whose user has proved an address, and may have yet to consent."""

    address: Address
    session_key: str
    """A random secret that identifies this browser's session."""
    next_path: str = "/"
    """The page to open once the user has consented."""
    pending_data: str = ""
    """The encoded callback to press at that point, or ""."""
    accept_language: str = ""
    """The browser's language in the current request; see `Authenticator.read_language`."""

    @classmethod
    def new(cls, address: Address, next_path: str = "/", pending_data: str = "") -> Visitor:
        """Return a visitor with a new session key. Nothing is saved."""
        return cls(address, secrets.token_urlsafe(_TOKEN_BYTES), next_path, pending_data)

    @property
    def session(self) -> str:
        """The name of the session in the database, from which the key cannot be recovered."""
        return hash_text(self.session_key)

    @property
    def sender(self) -> Sender:
        """The user as handlers see them."""
        return Sender(self.address, "", self.accept_language, self.session)


@dataclass(frozen=True)
class CodeRequest:
    """What a browser remembers between asking for a code and entering it."""

    browser_key: str
    """A random secret, without which the code is useless."""
    email: str
    next_path: str
    pending_data: str

    @property
    def requester(self) -> str:
        return hash_text(self.browser_key)


Endpoint = Callable[[Request, Visitor], Awaitable[Response]]


class Authenticator:
    """Creates and verifies signed values. Does not use the database."""

    def __init__(self, secret: str, *, is_secure: bool) -> None:
        """Create the signer. `is_secure` means that the site is served over HTTPS."""
        self._secret = secret.encode()
        self._signer = URLSafeTimedSerializer(secret)
        prefix = "__Host-" if is_secure else ""
        self.cookie_name = f"{prefix}visitor"
        self._code_cookie_name = f"{prefix}code"
        self._language_cookie_name = f"{prefix}language"
        self._cookie_attributes = "Secure; SameSite=lax" if is_secure else "SameSite=lax"

    def create_file_token(self, visitor: Visitor, access: str, reference: str) -> str:
        """Return a URL token for a file, valid only in this session with this `Viewer.access`."""
        return str(self._signer.dumps(reference, salt=visitor.session_key + access))

    def verify_file_token(self, visitor: Visitor, access: str, token: str) -> str | None:
        """Return the file reference, or None if the token is invalid or expired."""
        salt = visitor.session_key + access
        try:
            return str(self._signer.loads(token, max_age=FILE_LINK_SECONDS, salt=salt))
        except (BadData, ValueError):
            return None

    def cookie_value(self, visitor: Visitor) -> str:
        """Return the signed value of the visitor's session cookie."""
        payload = [*visitor.address, visitor.session_key, visitor.next_path, visitor.pending_data]
        return str(self._signer.dumps(payload, salt="visitor"))

    def set_session_cookie(self, response: Response, visitor: Visitor) -> None:
        self._write_cookie(response, self.cookie_name, self.cookie_value(visitor), SESSION_TTL)

    def clear_session_cookie(self, response: Response) -> None:
        self._write_cookie(response, self.cookie_name, "", timedelta())

    def read_session_cookie(self, request: Request) -> Visitor | None:
        """Return the cookie's visitor, or None if the cookie is missing, invalid or expired.

        Does not check whether the session is still open: see `SessionGuard.find_visitor`.
        """
        payload = self._read_cookie(request, self.cookie_name, SESSION_TTL)
        if payload is None:
            return None
        channel, address, session_key, next_path, pending_data = payload
        accept_language = self.read_language(request)
        return Visitor(
            Address(channel, address), session_key, next_path, pending_data, accept_language
        )

    def set_language_cookie(self, response: Response, language: str) -> None:
        value = self._signer.dumps([language], salt="language")
        self._write_cookie(response, self._language_cookie_name, value, LANGUAGE_TTL)

    def read_language(self, request: Request) -> str:
        """Return the language that the visitor has switched to, or else Accept-Language."""
        if payload := self._read_cookie(request, self._language_cookie_name, LANGUAGE_TTL):
            return payload[0]
        return request.headers.get("accept-language", "")

    def set_code_request(self, response: Response, code_request: CodeRequest) -> None:
        value = self._signer.dumps(astuple(code_request), salt="code")
        self._write_cookie(response, self._code_cookie_name, value, CODE_REQUEST_TTL)

    def clear_code_request(self, response: Response) -> None:
        self._write_cookie(response, self._code_cookie_name, "", timedelta())

    def read_code_request(self, request: Request) -> CodeRequest | None:
        payload = self._read_cookie(request, self._code_cookie_name, CODE_REQUEST_TTL)
        return CodeRequest(*payload) if payload else None

    def _write_cookie(self, response: Response, name: str, value: str, ttl: timedelta) -> None:
        """Set a cookie, or delete it if `ttl` is zero. Both need the same attributes."""
        max_age = int(ttl.total_seconds())
        attributes = f"Max-Age={max_age}; Path=/; HttpOnly; {self._cookie_attributes}"
        response.headers.append("set-cookie", f"{name}={value}; {attributes}")

    def _read_cookie(self, request: Request, name: str, ttl: timedelta) -> list[str] | None:
        # `request.cookies` takes quadratic time before Python 3.11.10 (CVE-2024-7592).
        cookies = ";".join(["", *request.headers.getlist("cookie")]).replace(" ", "")
        cookie = cookies.rpartition(f";{name}=")[2].partition(";")[0]
        salt = name.removeprefix("__Host-")
        try:
            return list(self._signer.loads(cookie, int(ttl.total_seconds()), salt=salt))
        except (BadData, ValueError):
            return None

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
            cookie_visitor = self.auth.read_session_cookie(request)
            if cookie_visitor is None:
                return redirect(_login_url(request))
            # The body is read first, or a slow one would outlast the end of its session.
            is_forged = not await self._passes_csrf_check(request, cookie_visitor)
            visitor = await self._find_current(cookie_visitor)
            if visitor is None:
                return redirect(f"{_login_url(request)}&ended=1")
            if is_forged:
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

    async def find_visitor(self, request: Request) -> Visitor | None:
        """Return the browser's visitor if their session is open."""
        cookie_visitor = self.auth.read_session_cookie(request)
        if cookie_visitor is None:
            return None
        return await self._find_current(cookie_visitor)

    async def _find_current(self, visitor: Visitor) -> Visitor | None:
        """Return the visitor under the session's present address; None if it has ended.

        A session from before consent ends when the consent is given somewhere else.
        """

        def find(store: Store) -> Visitor | None:
            session = store.sessions.find(visitor.session, self.now())
            if session is None:
                return None
            if session.address:
                return replace(visitor, address=session.address)
            has_consented = store.people.find_role_facts(visitor.address) is not None
            return None if has_consented else visitor

        return await self.database.read(find)

    async def _passes_csrf_check(self, request: Request, visitor: Visitor) -> bool:
        if request.method != "POST":
            return True
        token = await read_form_field(request, "page")
        return is_same_origin(request) and self.auth.is_valid_csrf_token(visitor, token)

    async def sign_out(self, visitor: Visitor) -> Response:
        """End the session and return a redirect to /login that clears its cookie."""
        await self.database.transaction(lambda store: store.sessions.end(visitor.session))
        response = redirect("/login?left=1")
        self.auth.clear_session_cookie(response)
        return response

    async def refresh_session(self, visitor: Visitor, response: Response) -> Visitor:
        """Return the visitor as their action has left them, perhaps under another address.

        Somebody who has erased their data gets a new session without rights, in which to read the
        receipt; its cookie is set on `response`. A busy database is ignored, since the action is
        already committed.
        """
        if current := await self._find_current(visitor):
            return current
        stranger = replace(Visitor.new(visitor.address), accept_language=visitor.accept_language)

        def open_if_erased(store: Store) -> bool:
            if store.people.find_by_address(visitor.address):
                return False
            store.sessions.add(stranger.session, None, self.now() + ERASURE_RECEIPT_TTL)
            return True

        with suppress(DatabaseUnavailableError):
            if await self.database.transaction(open_if_erased):
                self.auth.set_session_cookie(response, stranger)
                return stranger
        return visitor


def _login_url(request: Request) -> str:
    target = f"{request.url.path}?{request.url.query}".rstrip("?")
    return f"/login?next={quote(target)}"


def is_same_origin(request: Request) -> bool:
    """Check Sec-Fetch-Site, or Origin for older browsers; True if both are absent."""
    fetch_site = request.headers.get("sec-fetch-site")
    if fetch_site is None and "origin" in request.headers:
        return request.headers["origin"].partition("://")[2] == request.headers.get("host")
    return fetch_site in {None, "same-origin"}


def is_multipart(request: Request) -> bool:
    return request.headers.get("content-type", "").lower().startswith("multipart/form-data")


async def read_form(request: Request) -> FormData:
    """Parse the posted form once.

    Raises:
        HTTPException: If it is malformed or over the limits, or if there is no room for the
            temporary file in which a large upload is received.
    """
    max_part_size = MAX_PART_BYTES if is_multipart(request) else MAX_URL_ENCODED_BYTES
    try:
        form = await request.form(
            max_files=MAX_FORM_FILES, max_fields=MAX_FORM_FIELDS, max_part_size=max_part_size
        )
    except OSError as error:
        raise HTTPException(HTTPStatus.INSUFFICIENT_STORAGE) from error
    if (
        sum(len(value) for _, value in form.multi_items() if isinstance(value, str))
        > MAX_FORM_CHARS
    ):
        raise HTTPException(HTTPStatus.REQUEST_ENTITY_TOO_LARGE)
    return form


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
