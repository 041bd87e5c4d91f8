"""Signing and verification of session cookies, CSRF tokens, sign-in and file links."""

from __future__ import annotations

import hmac
import secrets
from dataclasses import dataclass, replace
from datetime import timedelta

from itsdangerous import BadData, URLSafeSerializer, URLSafeTimedSerializer
from starlette.requests import Request
from starlette.responses import Response

from bot.address import Address
from bot.ui.request import Sender
from storage.sessions import SESSION_TTL

LOGIN_LINK_MINUTES = 20
LOGIN_LINK_TTL = timedelta(minutes=LOGIN_LINK_MINUTES)
_TOKEN_BYTES = 16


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
        """The user as handlers see them; the name defaults to the address before the @."""
        name = self.display_name or self.address.value.partition("@")[0]
        return Sender(self.address, name, self.accept_language)


class Authenticator:
    """Creates and verifies signed values. Does not use the database."""

    def __init__(self, secret: str, *, is_secure: bool, is_framed: bool = False) -> None:
        """`is_secure` means HTTPS; `is_framed` selects a separate, partitioned cookie."""
        self._secret = secret.encode()
        self._cookie_signer = URLSafeTimedSerializer(secret, salt="visitor")
        self._login_signer = URLSafeTimedSerializer(secret, salt="link")
        self._file_signer = URLSafeSerializer(secret, salt="file")
        name = "framed" if is_framed else "visitor"
        self.cookie_name = f"__Host-{name}" if is_secure else name
        self._cookie_attributes = "Secure; SameSite=lax" if is_secure else "SameSite=lax"
        if is_framed:
            self._cookie_attributes = "Secure; SameSite=None; Partitioned"

    def create_login_token(self, email: str) -> str:
        """Return a signed, timestamped token with the address and a nonce for a sign-in link."""
        return str(self._login_signer.dumps([email, secrets.token_urlsafe(_TOKEN_BYTES)]))

    def verify_login_token(self, token: str) -> tuple[str, str] | None:
        """Return (email, nonce), or None if the token is invalid or older than LOGIN_LINK_TTL.

        The caller must mark the nonce as used, not the token, which has several valid encodings.
        """
        try:
            email, nonce = self._login_signer.loads(token, max_age=LOGIN_LINK_MINUTES * 60)
        except (BadData, ValueError):
            return None
        return str(email), str(nonce)

    def create_file_token(self, visitor: Visitor, reference: str) -> str:
        """Return a URL token that lets only this visitor's address download the file."""
        return str(self._file_signer.dumps([*visitor.address, reference]))

    def verify_file_token(self, visitor: Visitor, token: str) -> str | None:
        """Return the file reference, or None if the token is invalid or for another address."""
        try:
            channel, value, reference = self._file_signer.loads(token)
        except (BadData, ValueError):
            return None
        return str(reference) if (channel, value) == visitor.address else None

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
        try:
            cookie = request.cookies.get(self.cookie_name, "")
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
