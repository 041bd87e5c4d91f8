"""Assembles the web interface from the components in `bot.channels.web`."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING

from starlette.routing import Mount, Route

from bot.channels.web.auth import Authenticator
from bot.channels.web.embedding import Place
from bot.channels.web.login import Entry, Login
from bot.channels.web.mini_app import MiniApp, only_by_bot
from bot.channels.web.rendering import Pages
from bot.channels.web.routes import Site
from bot.core.inbound.dispatch import Dispatch

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Sequence
    from datetime import datetime

    from starlette.routing import BaseRoute

    from bot.address import Address
    from bot.app import App
    from bot.channels.email.rendering import Letter

TELEGRAM_ON_THE_WEB = "https://web.telegram.org"
MAX_FORM_BYTES = 256 * 1024
BY_BROWSER = 0
"""Pseudo bot id under which web requests are recorded for deduplication."""


def page_routes(
    app: App,
    *,
    secret: str,
    address: str,
    send: Callable[[Address, Letter], Awaitable[None]] | None,
    now: Callable[[], datetime],
    token: str = "",
    framed_by: str = TELEGRAM_ON_THE_WEB,
    clock: Callable[[], float] = time.monotonic,
) -> Sequence[BaseRoute]:
    """Return the Starlette routes of the web interface.

    `secret` signs cookies and links. Sign-in by email is disabled if `send_email` is None. With a
    `bot_token`, the pages are also served under /app as a Telegram Mini App, which the origins in
    `frame_ancestors` may embed.
    """
    is_secure = address.startswith("https:")
    dispatch = Dispatch(
        app.database, app.context, app.open_forms, now=now, flood=app.flood, bot_id=BY_BROWSER
    )

    def rooms(place: Place) -> tuple[Authenticator, Pages, Entry, Site]:
        door = Authenticator(secret, is_secure=is_secure, is_framed=place.is_framed)
        pages = Pages(dispatch, app.context, door, place, flood=app.flood)
        entry = Entry(app.database, door, place, now=now)
        site = Site(dispatch, app.database, pages, door, entry, app.shelf, committed=app.wake)
        return door, pages, entry, site

    inside: list[BaseRoute] = []
    if token:
        door, pages, entry, site = rooms(Place("/app", framed_by))
        mini_app = MiniApp(app.database, pages, door, entry, token=token, now=now)
        inside.append(Mount("/app", routes=[*mini_app.routes, *site.routes]))
    door, pages, entry, site = rooms(Place())
    if send is None:
        return _limited([*inside, Route("/login", only_by_bot(pages)), *site.routes])
    login = Login(
        app.database,
        pages,
        door,
        entry,
        send=send,
        flood=app.flood,
        clock=clock,
        address=address,
    )
    return _limited([*inside, *login.routes, *site.routes])


def _limited(routes: Sequence[BaseRoute]) -> Sequence[BaseRoute]:
    return [Mount("", routes=routes, max_body_size=MAX_FORM_BYTES)]
