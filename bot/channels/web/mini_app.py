"""Sign-in for the Telegram Mini App, using the init data signed by Telegram."""

from __future__ import annotations

import hmac
import json
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from urllib.parse import parse_qsl

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from bot.address import EMAIL, telegram_address
from bot.channels.web.rendering import PageRenderer
from bot.channels.web.sessions import SessionGuard, is_same_origin, read_form_field, read_next_path
from storage.database import DatabaseUnavailableError

INIT_DATA_TTL = timedelta(minutes=10)

_MAX_CLOCK_SKEW = timedelta(minutes=1)
_MAX_INIT_DATA_CHARS = 4096


@dataclass(frozen=True)
class InitData:
    """The verified identity of the user who opened the Mini App."""

    telegram_id: int
    name: str
    signature: str
    """Differs for each launch, so it also serves as a nonce against replay."""


def verify_init_data(query_string: str, bot_token: str, now: datetime) -> InitData | None:
    """Verify Telegram's Mini App init data; None if forged, expired or without a user."""
    params = dict(parse_qsl(query_string[:_MAX_INIT_DATA_CHARS], keep_blank_values=True))
    provided_hash = params.pop("hash", "")
    check_string = "\n".join(f"{name}={value}" for name, value in sorted(params.items()))
    expected_hash = sign_init_data(check_string, bot_token)
    if not hmac.compare_digest(provided_hash.encode(), expected_hash.encode()):
        return None
    age = now - datetime.fromtimestamp(int(params["auth_date"]), UTC)
    user = json.loads(params.get("user", "{}"))
    if not -_MAX_CLOCK_SKEW <= age <= INIT_DATA_TTL or "id" not in user:
        return None
    name = " ".join(filter(None, (user.get("first_name"), user.get("last_name"))))
    return InitData(int(user["id"]), name, provided_hash)


def sign_init_data(check_string: str, bot_token: str) -> str:
    """Return the hex HMAC-SHA256 that Telegram puts in the `hash` field of init data."""
    key = hmac.digest(b"WebAppData", bot_token.encode(), "sha256")
    return hmac.new(key, check_string.encode(), "sha256").hexdigest()


@dataclass
class MiniAppLogin:
    """Routes that exchange Telegram's init data, once, for a session cookie."""

    pages: PageRenderer
    sessions: SessionGuard
    bot_token: str = field(repr=False)

    @property
    def routes(self) -> list[Route]:
        return [Route("/login", self._show_form), Route("/login", self._sign_in, methods=["POST"])]

    async def _show_form(self, request: Request) -> Response:
        """Serve the page whose script posts the init data from the URL fragment."""
        return await show_telegram_login(self.pages, request, can_sign_in=True)

    async def _sign_in(self, request: Request) -> Response:
        now = self.sessions.now()
        init_data = verify_init_data(await read_form_field(request, "data"), self.bot_token, now)
        if init_data is None or not is_same_origin(request):
            return await show_telegram_login(self.pages, request, error_key="page-mini-app-expired")
        address = telegram_address(init_data.telegram_id)
        ttl = INIT_DATA_TTL + _MAX_CLOCK_SKEW
        try:
            is_first_use = await self.sessions.claim_nonce(init_data.signature, ttl)
        except DatabaseUnavailableError:
            return await show_telegram_login(self.pages, request, error_key="page-busy")
        next_path = await read_next_path(request)
        if is_first_use:
            return await self.sessions.sign_in(address, next_path, init_data.name)
        current = self.sessions.auth.read_session_cookie(request)  # a reload repeats the init data
        if current is not None and current.address == address:
            return self.pages.embedding.redirect(next_path)
        return await show_telegram_login(self.pages, request, error_key="page-mini-app-expired")


async def show_telegram_login(
    pages: PageRenderer, request: Request, *, error_key: str = "", can_sign_in: bool = False
) -> Response:
    """Render the page that refers users to the bot; also /login of a cluster without email."""
    return pages.render_template(
        "mini_app.html",
        pages.browser_language(request),
        has_email=EMAIL in pages.app_context.channels,
        next=await read_next_path(request),
        error_key=error_key,
        can_sign_in=can_sign_in,
    )
