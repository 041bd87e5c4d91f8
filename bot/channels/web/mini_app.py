"""Sign-in for the Telegram Mini App, using the init data signed by Telegram."""

from __future__ import annotations

import hmac
import json
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING
from urllib.parse import parse_qsl

from starlette.routing import Route

from bot.address import EMAIL, telegram_account
from bot.channels.web.login import field, is_same_site

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

    from starlette.requests import Request
    from starlette.responses import Response

    from bot.channels.web.auth import Authenticator
    from bot.channels.web.login import Entry
    from bot.channels.web.rendering import Pages
    from storage.database import Database

GOOD_FOR = timedelta(minutes=10)

_AHEAD = timedelta(minutes=1)
_LONGEST = 4096


@dataclass(frozen=True)
class Opened:
    """The verified identity of the user who opened the Mini App."""

    account: int
    name: str
    mark: str
    """Differs for each launch, so it also serves as a nonce against replay."""


def read_signed(data: str, token: str, now: datetime) -> Opened | None:
    """Verify Telegram's Mini App init data; None if forged, expired or without a user."""
    given = dict(parse_qsl(data[:_LONGEST], keep_blank_values=True))
    mark = given.pop("hash", "")
    said = "\n".join(f"{name}={value}" for name, value in sorted(given.items()))
    if not hmac.compare_digest(mark.encode(), signature(said, token).encode()):
        return None
    age = now - datetime.fromtimestamp(int(given["auth_date"]), UTC)
    user = json.loads(given.get("user", "{}"))
    if not -_AHEAD <= age <= GOOD_FOR or "id" not in user:
        return None
    name = " ".join(filter(None, (user.get("first_name"), user.get("last_name"))))
    return Opened(int(user["id"]), name, mark)


def signature(said: str, token: str) -> str:
    """Return the hex HMAC-SHA256 that Telegram puts in the `hash` field of init data."""
    key = hmac.digest(b"WebAppData", token.encode(), "sha256")
    return hmac.new(key, said.encode(), "sha256").hexdigest()


class MiniApp:
    """Routes that exchange Telegram's init data, once, for a session cookie."""

    def __init__(
        self,
        database: Database,
        pages: Pages,
        door: Authenticator,
        entry: Entry,
        *,
        token: str,
        now: Callable[[], datetime],
    ) -> None:
        self._database = database
        self._pages = pages
        self._door = door
        self._entry = entry
        self._token = token
        self._now = now
        self.routes = [
            Route("/login", self._ask),
            Route("/login", self._enter, methods=["POST"]),
        ]

    async def _ask(self, request: Request) -> Response:
        """Serve the page whose script posts the init data from the URL fragment."""
        return self._page(request, "")

    async def _enter(self, request: Request) -> Response:
        now = self._now()
        opened = read_signed(await field(request, "data"), self._token, now)
        if opened is None or not is_same_site(request):
            return self._page(request, "page-opened-late")
        address = telegram_account(opened.account)
        if not await self._database.transaction(
            lambda store: store.sessions.spend(opened.mark, now + GOOD_FOR + _AHEAD)
        ):
            known = self._door.recognise(request)  # a reload repeats the init data
            is_here = known is not None and known.address == address
            if is_here:
                return self._pages.place.lead("/")
            return self._page(request, "page-opened-late")
        visitor = self._door.welcome(address, opened.name)
        entered = self._pages.place.lead("/")
        await self._entry.stay(visitor, entered)
        self._door.admit(entered, visitor)
        return entered

    def _page(self, request: Request, key: str) -> Response:
        said = self._pages.say(key, self._pages.spoken(request)) if key else ""
        return _opening(self._pages, request, said=said, is_entrance=not said)


def only_by_bot(pages: Pages) -> Callable[[Request], Awaitable[Response]]:
    """Return the /login endpoint for a cluster without email; it refers users to the bot."""

    async def shown(request: Request) -> Response:
        return _opening(pages, request)

    return shown


def _opening(pages: Pages, request: Request, **given: object) -> Response:
    language = pages.spoken(request)
    title, has_mail = pages.say("page-opening", language), EMAIL in pages.house.channels
    return pages.draw("opening.html", language, title=title, has_mail=has_mail, **given)
