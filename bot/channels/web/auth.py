"""Signing and verification of session cookies, CSRF tokens, sign-in and file links."""

from __future__ import annotations

import hmac
import secrets
from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

from itsdangerous import BadData, URLSafeSerializer, URLSafeTimedSerializer

from bot.address import Address
from storage.sessions import LASTS

if TYPE_CHECKING:
    from starlette.requests import Request
    from starlette.responses import Response

LINK_MINUTES = 20
LINK_LIVES = timedelta(minutes=LINK_MINUTES)
_BYTES = 16


@dataclass(frozen=True)
class Visitor:
    """A browser whose user has proved ownership of an address, registered or not."""

    address: Address
    key: str
    """A random secret that identifies this browser's session."""
    called: str = ""
    """The name reported by Telegram; empty after sign-in by email."""

    @property
    def name(self) -> str:
        """The display name, or else the part of the address before the @."""
        return self.called or self.address.value.partition("@")[0]


class Authenticator:
    """Creates and verifies signed values. Does not use the database."""

    def __init__(self, secret: str, *, is_secure: bool, is_framed: bool = False) -> None:
        """`is_secure` means HTTPS; `is_framed` selects a separate, partitioned cookie."""
        self._secret = secret.encode()
        self._cookies = URLSafeTimedSerializer(secret, salt="visitor")
        self._links = URLSafeTimedSerializer(secret, salt="link")
        self._files = URLSafeSerializer(secret, salt="file")
        name = "framed" if is_framed else "visitor"
        self.cookie = f"__Host-{name}" if is_secure else name
        alone = "Secure; SameSite=lax" if is_secure else "SameSite=lax"
        self._kind = "Secure; SameSite=None; Partitioned" if is_framed else alone

    def link_for(self, email: str) -> str:
        """Return a signed, timestamped token with the address and a nonce for a sign-in link."""
        return str(self._links.dumps([email, secrets.token_urlsafe(_BYTES)]))

    def read_link(self, link: str) -> tuple[str, str] | None:
        """Return (email, nonce), or None if the token is invalid or older than LOGIN_LINK_TTL.

        The caller must mark the nonce as used, not the token, which has several valid encodings.
        """
        try:
            email, mark = self._links.loads(link, max_age=int(LINK_LIVES.total_seconds()))
        except (BadData, ValueError):
            return None
        return str(email), str(mark)

    def sign_file(self, visitor: Visitor, reference: str) -> str:
        """Return a URL token that lets only this visitor's address download the file."""
        return str(self._files.dumps([*visitor.address, reference]))

    def read_file(self, visitor: Visitor, signed: str) -> str | None:
        """Return the file reference, or None if the token is invalid or for another address."""
        try:
            channel, value, reference = self._files.loads(signed)
        except (BadData, ValueError):
            return None
        return str(reference) if (channel, value) == visitor.address else None

    def welcome(self, address: Address, called: str = "") -> Visitor:
        """Return a Visitor with a new random session key. Nothing is saved."""
        return Visitor(address, secrets.token_urlsafe(_BYTES), called)

    def pass_for(self, visitor: Visitor) -> str:
        """Return the signed value of the visitor's session cookie."""
        return str(self._cookies.dumps([*visitor.address, visitor.key, visitor.called]))

    def admit(self, response: Response, visitor: Visitor) -> None:
        self._leave(response, self.pass_for(visitor), int(LASTS.total_seconds()))

    def dismiss(self, response: Response) -> None:
        """Expire the cookie, repeating its attributes, which browsers require for deletion."""
        self._leave(response, "", 0)

    def _leave(self, response: Response, value: str, lasts: int) -> None:
        kept = f"{self.cookie}={value}; Max-Age={lasts}; Path=/; HttpOnly; {self._kind}"
        response.headers.append("set-cookie", kept)

    def recognise(self, request: Request) -> Visitor | None:
        """Return the cookie's visitor, or None if the cookie is missing, invalid or expired.

        Does not check whether the session is still open in the database.
        """
        try:
            given = request.cookies.get(self.cookie, "")
            known = self._cookies.loads(given, max_age=int(LASTS.total_seconds()))
            channel, value, key, *called = known
        except (BadData, ValueError):
            return None
        return Visitor(Address(channel, value), key, *called)

    def page_token(self, visitor: Visitor) -> str:
        """Return a new token, bound to the session, for the forms of one page."""
        number = secrets.token_hex(_BYTES // 2)
        return f"{number}.{self._sign(visitor, number)}"

    def is_own_page(self, visitor: Visitor, token: str) -> bool:
        """Return whether the token was issued for this visitor's session."""
        number, _, signature = token.partition(".")
        return hmac.compare_digest(signature.encode(), self._sign(visitor, number).encode())

    def _sign(self, visitor: Visitor, number: str) -> str:
        said = f"{visitor.key}:{number}".encode()
        return hmac.new(self._secret, said, "sha256").hexdigest()[: 2 * _BYTES]
