"""Assembles the web interface from the components in `bot.channels.web`."""

from __future__ import annotations

import time
from collections.abc import Awaitable, Callable, Sequence
from datetime import datetime
from functools import partial

from starlette.routing import BaseRoute, Mount, Route

from bot.address import Address
from bot.app import App
from bot.channels.email.rendering import OutgoingEmail
from bot.channels.web.actions import WebActions
from bot.channels.web.auth import Authenticator
from bot.channels.web.embedding import Embedding
from bot.channels.web.login import EmailLogin
from bot.channels.web.mini_app import MiniAppLogin, show_telegram_login
from bot.channels.web.rendering import PageRenderer
from bot.channels.web.routes import WebRoutes
from bot.channels.web.sessions import SessionGuard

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
    dispatcher = app.create_dispatcher(now=now, bot_id=WEB_BOT_ID)

    def build_site(embedding: Embedding) -> WebRoutes:
        auth = Authenticator(secret, is_secure=is_secure, is_framed=embedding.is_framed)
        pages = PageRenderer(dispatcher, app.context, auth, embedding, app.throttle)
        sessions = SessionGuard(app.database, auth, embedding, now)
        return WebRoutes(
            WebActions(dispatcher, app.database, pages, sessions, app.file_store, app.wake_outboxes)
        )

    routes: list[BaseRoute] = []
    if bot_token:
        site = build_site(Embedding("/app", frame_ancestors))
        mini_app = MiniAppLogin(site.pages, site.sessions, bot_token)
        routes.append(Mount("/app", routes=[*mini_app.routes, *site.routes]))
    site = build_site(Embedding())
    if send_email is None:
        routes.append(Route("/login", partial(show_telegram_login, site.pages)))
    else:
        login = EmailLogin(site.pages, site.sessions, app.throttle, send_email, public_url, clock)
        routes.extend(login.routes)
    return [Mount("", routes=[*routes, *site.routes], max_body_size=MAX_FORM_BYTES)]
