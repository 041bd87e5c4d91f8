"""Who looks at a page: signed cookies, page tokens, and links that log in once."""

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
    """Whoever proved to come by an address; `key` is the secret of this browser.

    `called` is their name where a messenger has told it.
    """

    address: Address
    key: str
    called: str = ""

    @property
    def name(self) -> str:
        return self.called or self.address.value.partition("@")[0]


class Authenticator:
    """Signs and checks everything that a browser brings back."""

    def __init__(self, secret: str, *, is_secure: bool, is_framed: bool = False) -> None:
        """Sign with a secret that never leaves the data folder.

        Pages in the frame of another site have a cookie of their own: browsers keep it apart.
        """
        self._secret = secret.encode()
        self._cookies = URLSafeTimedSerializer(secret, salt="visitor")
        self._links = URLSafeTimedSerializer(secret, salt="link")
        self._files = URLSafeSerializer(secret, salt="file")
        name = "framed" if is_framed else "visitor"
        self.cookie = f"__Host-{name}" if is_secure else name
        alone = "Secure; SameSite=lax" if is_secure else "SameSite=lax"
        self._kind = "Secure; SameSite=None; Partitioned" if is_framed else alone

    def link_for(self, email: str) -> str:
        """Return what proves, once, that somebody reads letters to this address."""
        return str(self._links.dumps([email, secrets.token_urlsafe(_BYTES)]))

    def read_link(self, link: str) -> tuple[str, str] | None:
        """Return the address of a link and what is spent with it; None for a forged or old one.

        The link itself can be spelt in several ways.
        """
        try:
            email, mark = self._links.loads(link, max_age=int(LINK_LIVES.total_seconds()))
        except (BadData, ValueError):
            return None
        return str(email), str(mark)

    def sign_file(self, visitor: Visitor, reference: str) -> str:
        """Return a name under which a page offers a file to whoever looks, and to nobody else."""
        return str(self._files.dumps([*visitor.address, reference]))

    def read_file(self, visitor: Visitor, signed: str) -> str | None:
        """Return the reference of a file that one of our pages offered to this very visitor."""
        try:
            channel, value, reference = self._files.loads(signed)
        except (BadData, ValueError):
            return None
        return str(reference) if (channel, value) == visitor.address else None

    def welcome(self, address: Address, called: str = "") -> Visitor:
        """Let a new browser in."""
        return Visitor(address, secrets.token_urlsafe(_BYTES), called)

    def pass_for(self, visitor: Visitor) -> str:
        """Return what the cookie of a browser holds."""
        return str(self._cookies.dumps([*visitor.address, visitor.key, visitor.called]))

    def admit(self, response: Response, visitor: Visitor) -> None:
        """Leave the cookie by which this browser is known again."""
        self._leave(response, self.pass_for(visitor), int(LASTS.total_seconds()))

    def dismiss(self, response: Response) -> None:
        """Take the cookie back; a browser gives it up only to the rules by which it was left."""
        self._leave(response, "", 0)

    def _leave(self, response: Response, value: str, lasts: int) -> None:
        kept = f"{self.cookie}={value}; Max-Age={lasts}; Path=/; HttpOnly; {self._kind}"
        response.headers.append("set-cookie", kept)

    def recognise(self, request: Request) -> Visitor | None:
        """Return who the cookie says it is; whether they are still logged in says the database."""
        try:
            given = request.cookies.get(self.cookie, "")
            known = self._cookies.loads(given, max_age=int(LASTS.total_seconds()))
            channel, value, key, *called = known
        except (BadData, ValueError):
            return None
        return Visitor(Address(channel, value), key, *called)

    def page_token(self, visitor: Visitor) -> str:
        """Return a new token for the forms of one page."""
        number = secrets.token_hex(_BYTES // 2)
        return f"{number}.{self._sign(visitor, number)}"

    def is_own_page(self, visitor: Visitor, token: str) -> bool:
        """Tell whether a form comes from a page that this browser was given."""
        number, _, signature = token.partition(".")
        return hmac.compare_digest(signature.encode(), self._sign(visitor, number).encode())

    def _sign(self, visitor: Visitor, number: str) -> str:
        said = f"{visitor.key}:{number}".encode()
        return hmac.new(self._secret, said, "sha256").hexdigest()[: 2 * _BYTES]
