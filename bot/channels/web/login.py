"""Web sessions, checks on authenticated requests, and sign-in by emailed link."""

from __future__ import annotations

import re
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING
from urllib.parse import quote, urlsplit

from starlette.responses import Response
from starlette.routing import Route

from bot.address import by_mail
from bot.channels.email.rendering import letter_with_link
from bot.channels.web.auth import LINK_LIVES, LINK_MINUTES
from bot.core.delivery.channel import NotDelivered
from bot.core.inbound.throttling import Reaction
from bot.refusal import Refusal
from bot.ui.i18n import refused
from bot.ui.parsing import contacts
from bot.ui.parsing.text import LONGEST_MESSAGE
from storage.database import Busy

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

    from starlette.requests import Request

    from bot.address import Address
    from bot.channels.email.rendering import Letter
    from bot.channels.web.auth import Authenticator
    from bot.channels.web.rendering import Pages
    from bot.core.inbound.throttling import Flood
    from bot.people.privacy.rules import Person
    from bot.ui.i18n import Language
    from storage.database import Database
    from storage.store import Store

EVERY = 60.0
"""Minimum time between sign-in emails to one address."""

_MOST = 10_000
_WITHIN = re.compile(r"/[pc]/[A-Za-z0-9_.:=/-]{1,120}")
"""Allowed redirect targets. Strict, because anyone can have one put into an email."""

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable
    from datetime import datetime

    from starlette.requests import Request
    from starlette.responses import Response

    from bot.channels.web.auth import Authenticator, Visitor
    from bot.channels.web.embedding import Place
    from storage.database import Database
    from storage.store import Store

    Answer = Callable[[Request, Visitor], Awaitable[Response]]


class Entry:
    """Protects endpoints and keeps the sessions in the database up to date."""

    def __init__(
        self, database: Database, door: Authenticator, place: Place, *, now: Callable[[], datetime]
    ) -> None:
        self._database = database
        self._door = door
        self._place = place
        self.now = now

    def known(
        self, answer: Answer, *, refuse: Answer, refuse_long_text: Answer
    ) -> Callable[[Request], Awaitable[Response]]:
        """Wrap an endpoint so that it gets a signed-in Visitor; others are sent to /login.

        A POST that fails the CSRF check goes to `on_invalid_form` instead, and a request with an
        overlong value goes to `on_long_text`.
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
                await request.close()  # closes uploaded files

        return closed

    async def _is_logged_in(self, visitor: Visitor) -> bool:
        """Check the session in the database.

        An address that is not a sign-in method yet (before consent, or just linked from the chat)
        has no session row; its key only has to be unrevoked.
        """

        def unit(store: Store) -> bool:
            if not store.doors.is_open(visitor.address):
                return not store.sessions.is_spent(visitor.key)
            return store.sessions.is_open(visitor.address, visitor.key, self.now())

        return await self._database.read(unit)

    async def _is_own(self, request: Request, visitor: Visitor) -> bool:
        is_theirs = self._door.is_own_page(visitor, await field(request, "page"))
        return is_same_site(request) and is_theirs

    async def stay(self, visitor: Visitor, onward: Response) -> Visitor:
        """Mark the address as verified and open or touch its session; return the visitor.

        If the session was revoked, for example by erasing the account, returns a new Visitor and
        sets its cookie on `response`. A busy database is ignored, since the user's action is
        already committed.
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
    """Check Sec-Fetch-Site, or Origin for older browsers; True if both are absent."""
    sent_from = request.headers.get("sec-fetch-site")
    if sent_from is None and "origin" in request.headers:
        return urlsplit(request.headers["origin"]).netloc == request.headers.get("host")
    return sent_from in {None, "same-origin"}


async def field(request: Request, name: str) -> str:
    """Return a posted field, stripped and with CRLF converted to LF; "" if it is missing."""
    return _normalised((await request.form()).get(name, ""))


def _normalised(value: object) -> str:
    """Strip a field and make each line break one character: browsers send CRLF."""
    return str(value).replace("\r\n", "\n").strip()


async def _has_long_text(request: Request) -> bool:
    """Return whether any path parameter, query parameter or form field is over the limit."""
    values = [*request.path_params.values(), *request.query_params.values()]
    if request.method == "POST":
        values.extend((await request.form()).values())
    return any(len(_normalised(value)) > LONGEST_MESSAGE for value in values)


class Login:
    """Routes for signing in with a one-time link sent by email."""

    def __init__(
        self,
        database: Database,
        pages: Pages,
        door: Authenticator,
        entry: Entry,
        *,
        send: Callable[[Address, Letter], Awaitable[None]],
        flood: Flood,
        clock: Callable[[], float],
        address: str,
    ) -> None:
        """`clock` returns monotonic seconds."""
        self._database = database
        self._pages = pages
        self._door = door
        self._entry = entry
        self._send = send
        self._flood = flood
        self._clock = clock
        self._address = address.rstrip("/")
        self._sent: dict[str, float] = {}
        self.routes = [
            Route("/login", self._ask),
            Route("/login", self._write, methods=["POST"]),
            Route("/login/{link}", self._offer),
            Route("/login/{link}", self._enter, methods=["POST"]),
        ]

    async def _ask(self, request: Request) -> Response:
        return self._page(request, "", is_back="left" in request.query_params)

    async def _write(self, request: Request) -> Response:
        """Send a link; the response does not reveal whether the address is registered."""
        typed, onward = await field(request, "email"), inside(await field(request, "next"))
        if not is_same_site(request):
            return self._page(request, "page-send-again", address=typed[:100])
        try:
            email = contacts.email(typed).lower()
        except Refusal as refusal:
            return self._corrected(request, refusal, typed[:100])
        if fault := self._fault(request, email):
            return self._page(request, fault, address=email)
        link = f"{self._address}/login/{self._door.link_for(email)}?next={onward}"
        try:
            await self._send(by_mail(email), self._letter(self._pages.spoken(request), link))
        except NotDelivered:
            self._sent.pop(email, None)
            return self._page(request, "page-letter-failed", address=email)
        return self._page(request, "page-letter-sent", address=email, is_sent=True)

    def _corrected(self, request: Request, refusal: Refusal, typed: str) -> Response:
        """Show the validation error and prefill the suggested correction, if any."""
        said = self._pages.house.renderer.texts.plain(refused(refusal), self._pages.spoken(request))
        return self._page(request, "", said=said, address=refusal.suggestion or typed)

    def _fault(self, request: Request, email: str) -> str:
        """Limit emails per address and per IP; return an error's locale key, "" if allowed."""
        now, host = self._clock(), request.client.host if request.client else ""
        if now - self._sent.get(email, now - EVERY) < EVERY:
            return "page-letter-wait"
        if self._flood.weigh(by_mail(f"@{host}"), costs=True) is not Reaction.PASS:
            return "page-letter-many"
        self._sent.pop(email, None)
        self._sent[email] = now
        while len(self._sent) > _MOST:
            del self._sent[next(iter(self._sent))]
        return ""

    def _letter(self, language: Language, link: str) -> Letter:
        say = self._pages.say
        said = say("page-letter-body", language, link=link, minutes=LINK_MINUTES)
        label = say("page-come-in", language)
        return letter_with_link(say("page-letter-subject", language), said, link=link, label=label)

    async def _offer(self, request: Request) -> Response:
        """Ask for confirmation, so that email link scanners do not use up the link."""
        link = request.path_params["link"]
        known = self._door.read_link(link)
        if known is None:
            return self._page(request, "page-link-old")
        email, _ = known
        person = await self._database.read(partial(_owner, email))
        return self._page(request, "", address=email, link=link, name=person.name if person else "")

    async def _enter(self, request: Request) -> Response:
        """Use up the link and open a session; a cross-site POST only gets the confirmation."""
        if not is_same_site(request):
            return await self._offer(request)
        known, until = self._door.read_link(request.path_params["link"]), self._entry.now()
        until += LINK_LIVES
        try:
            if known is None or not await self._database.transaction(
                lambda store: store.sessions.spend(known[1], until)
            ):
                return self._page(request, "page-link-old")
        except Busy:
            return self._page(request, "page-busy")
        visitor = self._door.welcome(by_mail(known[0]))
        entered = self._pages.place.lead(inside(await field(request, "next")))
        self._door.admit(entered, visitor)
        await self._entry.stay(visitor, entered)
        return entered

    def _page(self, request: Request, key: str, *, address: str = "", **given: object) -> Response:
        language = self._pages.spoken(request)
        said = self._pages.say(key, language, address=address, minutes=LINK_MINUTES) if key else ""
        onward = inside(request.query_params.get("next", ""))
        title = self._pages.say("page-enter", language)
        given = {"said": said, "address": address, "next": onward, "title": title} | given
        return self._pages.draw("login.html", language, **given)


def _owner(email: str, store: Store) -> Person | None:
    """Return who signs in with this address; having it as a contact detail is not enough."""
    address = by_mail(email)
    return store.people.find_by_address(address) if store.doors.is_open(address) else None


def inside(path: str) -> str:
    """Return `path` if it is a local callback or command URL, otherwise "/"."""
    return path if _WITHIN.fullmatch(path) else "/"
