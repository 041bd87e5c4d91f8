"""Who may ask for a page: whoever is logged in, and sends forms of our own pages alone."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING
from urllib.parse import quote, urlsplit

from bot.ui.typed.answers import LONGEST_MESSAGE
from storage.database import Busy

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable
    from datetime import datetime

    from starlette.requests import Request
    from starlette.responses import Response

    from bot.channels.web.place import Place
    from bot.channels.web.visitors import Doorkeeper, Visitor
    from storage.database import Database
    from storage.store import Store

    Answer = Callable[[Request, Visitor], Awaitable[Response]]


class Entry:
    """Recognises a browser, and keeps its session."""

    def __init__(
        self, database: Database, door: Doorkeeper, place: Place, *, now: Callable[[], datetime]
    ) -> None:
        """Lead whoever is not known to the login of a place."""
        self._database = database
        self._door = door
        self._place = place
        self.now = now

    def known(
        self, answer: Answer, *, refuse: Answer, refuse_long_text: Answer
    ) -> Callable[[Request], Awaitable[Response]]:
        """Let only those in who have proved by which address they come.

        A form that comes from another page than ours is refused, and so is text over the limit.
        """

        async def answered(request: Request) -> Response:
            visitor = self._door.recognise(request)
            if visitor is None or not await self._is_logged_in(visitor):
                left = "&left=1" if visitor else ""
                return self._place.lead(f"/login?next={quote(request.url.path)}{left}")
            if request.method == "POST" and not await self._is_own(request, visitor):
                return await refuse(request, visitor)
            if await _has_long_text(request):
                return await refuse_long_text(request, visitor)
            return await answer(request, visitor)

        async def closed(request: Request) -> Response:
            try:
                return await answered(request)
            finally:
                await request.close()  # uploaded files

        return closed

    async def _is_logged_in(self, visitor: Visitor) -> bool:
        """Tell whether a session is open.

        Whoever has not agreed yet has none, nor anyone whom their chat has just let in.
        """

        def unit(store: Store) -> bool:
            if not store.doors.is_open(visitor.address):
                return not store.sessions.is_spent(visitor.key)
            return store.sessions.is_open(visitor.address, visitor.key, self.now())

        return await self._database.read(unit)

    async def _is_own(self, request: Request, visitor: Visitor) -> bool:
        """Tell whether a form was sent from a page of ours."""
        is_theirs = self._door.is_own_page(visitor, await field(request, "page"))
        return is_same_site(request) and is_theirs

    async def stay(self, visitor: Visitor, onward: Response) -> Visitor:
        """Keep a session for whoever has just agreed, and note that this one is used.

        Whoever has logged themselves out, as by erasing their data, goes on as a stranger. What was
        decided before stands, even when nothing can be noted just now.
        """
        if await self._database.read(lambda store: store.sessions.is_spent(visitor.key)):
            stranger = self._door.welcome(visitor.address, visitor.called)
            self._door.admit(onward, stranger)
            return stranger
        now = self.now()

        def unit(store: Store) -> None:
            store.doors.verify(visitor.address, now)
            if not store.sessions.open(visitor.address, visitor.key, now):
                store.sessions.note(visitor.key, now)

        with suppress(Busy):
            await self._database.transaction(unit)
        return visitor


def is_same_site(request: Request) -> bool:
    """Tell whether a page of ours sent this; older browsers name only where it comes from."""
    sent_from = request.headers.get("sec-fetch-site")
    if sent_from is None and "origin" in request.headers:
        return urlsplit(request.headers["origin"]).netloc == request.headers.get("host")
    return sent_from in {None, "same-origin"}


async def field(request: Request, name: str) -> str:
    return _normalised((await request.form()).get(name, ""))


def _normalised(value: object) -> str:
    """Strip a field and make each line break one character: browsers send CRLF."""
    return str(value).replace("\r\n", "\n").strip()


async def _has_long_text(request: Request) -> bool:
    """Tell whether any path parameter, query parameter or form field is over the limit."""
    values = [*request.path_params.values(), *request.query_params.values()]
    if request.method == "POST":
        values.extend((await request.form()).values())
    return any(len(_normalised(value)) > LONGEST_MESSAGE for value in values)
