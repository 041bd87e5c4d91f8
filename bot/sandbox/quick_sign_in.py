"""Opens the website as a demo person in one press. Only the sandbox has this route.

It asks for no proof: the sandbox listens on loopback, where a visitor can be anybody in the chat.
"""

from __future__ import annotations

import re
from dataclasses import dataclass

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from bot.channels.web.security_headers import redirect
from bot.channels.web.sessions import SessionGuard, Visitor
from bot.features.people.accounts.services import open_session
from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.lib.address import telegram_address
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.web_and_email import PERSON_HOST
from storage.store import Store

_LOCAL_PATH = re.compile(r"/(\w[\w/-]*)?", re.ASCII)


@dataclass(frozen=True)
class QuickSignIn:
    """Serves `http://p<id>.localhost/enter?next=<path>`, which signs in as Telegram user <id>."""

    sessions: SessionGuard
    app: AppContext
    telegram: FakeTelegram

    @property
    def route(self) -> Route:
        return Route("/enter", self._enter)

    async def _enter(self, request: Request) -> Response:
        host = PERSON_HOST.fullmatch(request.headers.get("host", ""))
        path = request.query_params.get("next", "/")
        if host is None or int(host[1]) == 0 or not _LOCAL_PATH.fullmatch(path):
            raise HTTPException(404)
        person = self.telegram.data.people.get(int(host[1]))
        if person and not person.started:
            # A real account comes to the site from its chat, so the bot can write to it.
            self.telegram.start(person.id)
        address = telegram_address(int(host[1]))
        response = redirect(path)
        signed_in = await self.sessions.find_visitor(request)
        if signed_in and signed_in.address == address:
            return response

        visitor = Visitor.new(address)

        def sign_in(store: Store) -> None:
            open_session(Context(self.sessions.now(), store, self.app), visitor.session, address)

        await self.sessions.database.transaction(sign_in)
        self.sessions.auth.set_session_cookie(response, visitor)
        return response
