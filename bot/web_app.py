"""Assembles the web interface from the components in `bot.channels.web`."""

from __future__ import annotations

import time
from collections.abc import Awaitable, Callable, Sequence
from datetime import datetime

from starlette.routing import BaseRoute, Mount, Route

from bot.address import Address
from bot.app import App
from bot.channels.email.rendering import OutgoingEmail
from bot.channels.web.auth import Authenticator
from bot.channels.web.embedding import Embedding
from bot.channels.web.login import EmailLogin, SessionGuard
from bot.channels.web.mini_app import MiniAppLogin, telegram_only_login_endpoint
from bot.channels.web.rendering import PageRenderer
from bot.channels.web.routes import WebRoutes
from bot.core.inbound.dispatch import Dispatcher

TELEGRAM_WEB_ORIGIN = "https://web.telegram.org"
MAX_FORM_BYTES = 256 * 1024
WEB_BOT_ID = 0
"""Pseudo bot id under which web requests are recorded for deduplication."""


def build_web_routes(
    app: App,
    *,
    secret: str,
    public_url: str,
    send_email: Callable[[Address, OutgoingEmail], Awaitable[None]] | None,
    now: Callable[[], datetime],
    bot_token: str = "",
    frame_ancestors: str = TELEGRAM_WEB_ORIGIN,
    clock: Callable[[], float] = time.monotonic,
) -> Sequence[BaseRoute]:
    """Return the Starlette routes of the web interface.

    `secret` signs cookies and links. Sign-in by email is disabled if `send_email` is None. With a
    `bot_token`, the pages are also served under /app as a Telegram Mini App, which the origins in
    `frame_ancestors` may embed.
    """
    is_secure = public_url.startswith("https:")
    dispatcher = Dispatcher(
        app.database, app.context, app.open_forms, now=now, throttle=app.throttle, bot_id=WEB_BOT_ID
    )

    def build_components(
        embedding: Embedding,
    ) -> tuple[Authenticator, PageRenderer, SessionGuard, WebRoutes]:
        auth = Authenticator(secret, is_secure=is_secure, is_framed=embedding.is_framed)
        pages = PageRenderer(dispatcher, app.context, auth, embedding, throttle=app.throttle)
        sessions = SessionGuard(app.database, auth, embedding, now=now)
        web = WebRoutes(
            dispatcher,
            app.database,
            pages,
            auth,
            sessions,
            app.file_store,
            on_commit=app.wake_outboxes,
        )
        return auth, pages, sessions, web

    mini_app_routes: list[BaseRoute] = []
    if bot_token:
        auth, pages, sessions, web = build_components(Embedding("/app", frame_ancestors))
        mini_app = MiniAppLogin(app.database, pages, auth, sessions, bot_token=bot_token, now=now)
        mini_app_routes.append(Mount("/app", routes=[*mini_app.routes, *web.routes]))
    auth, pages, sessions, web = build_components(Embedding())
    if send_email is None:
        return _with_body_limit(
            [*mini_app_routes, Route("/login", telegram_only_login_endpoint(pages)), *web.routes]
        )
    login = EmailLogin(
        app.database,
        pages,
        auth,
        sessions,
        send_email=send_email,
        throttle=app.throttle,
        clock=clock,
        public_url=public_url,
    )
    return _with_body_limit([*mini_app_routes, *login.routes, *web.routes])


def _with_body_limit(routes: Sequence[BaseRoute]) -> Sequence[BaseRoute]:
    return [Mount("", routes=routes, max_body_size=MAX_FORM_BYTES)]
