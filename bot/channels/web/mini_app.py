"""Sign-in for the Telegram Mini App, using the init data signed by Telegram."""

from __future__ import annotations

import hmac
import json
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING
from urllib.parse import parse_qsl

from starlette.routing import Route

from bot.address import EMAIL, telegram_address
from bot.channels.web.login import is_same_origin, read_form_field

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

    from starlette.requests import Request
    from starlette.responses import Response

    from bot.channels.web.auth import Authenticator
    from bot.channels.web.login import SessionGuard
    from bot.channels.web.rendering import PageRenderer
    from storage.database import Database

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
    if not hmac.compare_digest(
        provided_hash.encode(), sign_init_data(check_string, bot_token).encode()
    ):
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


class MiniAppLogin:
    """Routes that exchange Telegram's init data, once, for a session cookie."""

    def __init__(
        self,
        database: Database,
        pages: PageRenderer,
        auth: Authenticator,
        sessions: SessionGuard,
        *,
        bot_token: str,
        now: Callable[[], datetime],
    ) -> None:
        self._database = database
        self._pages = pages
        self._auth = auth
        self._sessions = sessions
        self._bot_token = bot_token
        self._now = now
        self.routes = [
            Route("/login", self._show_form),
            Route("/login", self._sign_in, methods=["POST"]),
        ]

    async def _show_form(self, request: Request) -> Response:
        """Serve the page whose script posts the init data from the URL fragment."""
        return self._render_page(request, "")

    async def _sign_in(self, request: Request) -> Response:
        now = self._now()
        init_data = verify_init_data(await read_form_field(request, "data"), self._bot_token, now)
        if init_data is None or not is_same_origin(request):
            return self._render_page(request, "page-opened-late")
        address = telegram_address(init_data.telegram_id)
        if not await self._database.transaction(
            lambda store: store.sessions.mark_token_used(
                init_data.signature, now + INIT_DATA_TTL + _MAX_CLOCK_SKEW
            )
        ):
            current = self._auth.read_session_cookie(request)  # a reload repeats the init data
            is_signed_in = current is not None and current.address == address
            if is_signed_in:
                return self._pages.embedding.redirect("/")
            return self._render_page(request, "page-opened-late")
        visitor = self._auth.create_visitor(address, init_data.name)
        response = self._pages.embedding.redirect("/")
        await self._sessions.refresh_session(visitor, response)
        self._auth.set_session_cookie(response, visitor)
        return response

    def _render_page(self, request: Request, error_key: str) -> Response:
        error = (
            self._pages.translate(error_key, self._pages.browser_language(request))
            if error_key
            else ""
        )
        return _mini_app_page(self._pages, request, error=error, can_sign_in=not error)


def telegram_only_login_endpoint(pages: PageRenderer) -> Callable[[Request], Awaitable[Response]]:
    """Return the /login endpoint for a cluster without email; it refers users to the bot."""

    async def endpoint(request: Request) -> Response:
        return _mini_app_page(pages, request)

    return endpoint


def _mini_app_page(pages: PageRenderer, request: Request, **variables: object) -> Response:
    language = pages.browser_language(request)
    title, has_email = (
        pages.translate("page-opening", language),
        EMAIL in pages.app_context.channels,
    )
    return pages.render_template(
        "mini_app.html", language, title=title, has_email=has_email, **variables
    )
