"""URL routes and GET endpoints of the web interface, which shows the chat's screens.

GET requests run handlers on a read-only database connection, so they cannot change data.
"""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property, partial
from typing import TYPE_CHECKING

from starlette.routing import Mount, Route
from starlette.staticfiles import StaticFiles

from bot.channels.web.actions import Acts, incoming
from bot.channels.web.files import handed, seen
from bot.channels.web.rendering import HERE
from bot.channels.web.screen_cache import Sheet, Sheets, sheet
from bot.channels.web.tables import Tables
from bot.core.file_store import LARGEST
from bot.core.inbound.events import Pressed
from bot.core.inbound.reply import files_of
from bot.reports.docx_process import DocxError
from bot.ui.feature import Command
from storage.database import WouldWrite

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.requests import Request
    from starlette.responses import Response

    from bot.channels.web.auth import Authenticator, Visitor
    from bot.channels.web.login import Answer, Entry
    from bot.channels.web.rendering import Pages
    from bot.core.file_store import FileStore
    from bot.core.inbound.dispatch import Dispatch
    from bot.core.inbound.events import Said
    from bot.ui.screen import LazyFile, TextFile
    from storage.database import Database

MAX_UPLOAD_BYTES = 3 * LARGEST
"""Allows several files at once, and lets an oversized file get an explanation instead of a 413."""


class Site:
    """The endpoints for signed-in users.

    Receipts still go through the outbox because a page, unlike a chat, keeps no history.
    """

    def __init__(
        self,
        dispatch: Dispatch,
        database: Database,
        pages: Pages,
        door: Authenticator,
        entry: Entry,
        file_store: FileStore,
        *,
        committed: Callable[[], None],
    ) -> None:
        self._dispatch = dispatch
        self._database = database
        self._pages = pages
        self._place = pages.place
        self._door = door
        self._entry = entry
        self._shelf = file_store
        self._sheets = Sheets()
        self._tables = Tables(dispatch, pages)
        self._acts = Acts(
            dispatch, database, pages, entry, file_store, self._sheets, committed=committed
        )
        self._known: Callable[[Answer], Callable[..., object]] = partial(
            entry.known, refuse=self._acts.refuse, refuse_long_text=self._acts.refuse_long_text
        )

    @cached_property
    def routes(self) -> list[Route | Mount]:
        """All routes. The last one matches any path, so mount other routes before these."""
        known = self._known
        return [
            Route("/", known(self._home)),
            Route("/now", known(self._now)),
            Route("/p/{data:path}", known(self._look_at_press)),
            Route("/c/{name}", known(self._look_at_command)),
            Route("/c/{name}/{code}", known(self._look_at_link)),
            Route("/notices", known(self._notices)),
            Route("/press", known(self._acts.press), methods=["POST"]),
            Route("/say", known(self._acts.say), methods=["POST"], max_body_size=MAX_UPLOAD_BYTES),
            Route("/paper", known(self._last_paper)),
            Route("/paper/c/{name}", known(self._paper)),
            Route("/paper/p/{data:path}", known(self._paper)),
            Route("/file/{signed}", known(self._file)),
            Route("/picture/{signed}", known(self._picture)),
            Route("/leave", known(self._leave), methods=["POST"]),
            Route("/table/{name}", known(self._tables.show)),
            Route("/table/{name}/file", known(self._tables.give)),
            Mount("/static", StaticFiles(directory=HERE / "static")),
            Route("/{path:path}", known(self._acts.find_nothing)),
        ]

    async def _home(self, request: Request, visitor: Visitor) -> Response:
        """Show a waiting applicant's status, else the task list, else the current screen."""
        if await self._pages.awaits_decision(request, visitor):
            return await self._looked(
                request, visitor, Command("organisation"), command="organisation"
            )
        home = await self._pages.home(
            request, visitor, alert=lambda: self._sheets.alert(visitor.key)
        )
        return home or await self._now(request, visitor)

    async def _now(self, request: Request, visitor: Visitor) -> Response:
        """Show the cached reply, or the start screen if there is none."""
        member = await self._pages.member(visitor, request)
        shown = self._sheets.last(visitor.key, is_member=member.is_known) or Sheet("")
        if not shown.words:
            menu = await self._dispatch.look(incoming(request, visitor, Command("start")))
            shown = sheet(menu.rendered, alert=shown.alert) if menu else shown
        return await self._pages.sheet(request, visitor, shown)

    async def _notices(self, request: Request, visitor: Visitor) -> Response:
        number = request.query_params.get("page", "")[:4]
        page = int(number) if number.isdecimal() else 0
        return await self._pages.notices(request, visitor, page)

    async def _look_at_press(self, request: Request, visitor: Visitor) -> Response:
        data = request.path_params["data"]
        return await self._looked(request, visitor, Pressed(data, ""), data=data)

    async def _look_at_command(self, request: Request, visitor: Visitor) -> Response:
        name = request.path_params["name"]
        return await self._looked(request, visitor, Command(name), command=name)

    async def _look_at_link(self, request: Request, visitor: Visitor) -> Response:
        """Greet a new user with the link's screen; a registered user must confirm it by POST."""
        name, code = request.path_params["name"], request.path_params["code"]
        if (await self._pages.member(visitor, request)).is_known:
            again = {"command": f"{name} {code}"}
            return await self._pages.sheet(request, visitor, Sheet(""), again=again)
        return await self._looked(request, visitor, Command(name, code))

    async def _looked(
        self, request: Request, visitor: Visitor, said: Said, **again: str
    ) -> Response:
        """Run a handler read-only; if it needs to write, offer a button to confirm instead."""
        at = again.get("data", "")
        try:
            reply = await self._dispatch.look(incoming(request, visitor, said))
        except WouldWrite:
            if told := await self._pages.told(visitor, request, at):
                shown = replace(sheet(told, at=at), is_link=True)
                return await self._pages.sheet(request, visitor, shown)
            return await self._pages.sheet(request, visitor, Sheet("", at=at), again=again)
        alert = self._sheets.alert(visitor.key)
        shown = sheet(reply.rendered, paper=reply.paper, alert=alert, at=at) if reply else Sheet("")
        paper_at = f"/paper/p/{at}" if at else f"/paper/c/{again.get('command', '')}"
        shown = replace(shown, paper_at=paper_at, is_link=True)
        return await self._pages.sheet(request, visitor, shown)

    async def _last_paper(self, request: Request, visitor: Visitor) -> Response:
        return await self._drawn(request, visitor, self._sheets.paper(visitor.key), of="/now")

    async def _paper(self, request: Request, visitor: Visitor) -> Response:
        """Run the screen's handler again and return an up-to-date version of its file."""
        asked = request.path_params
        said = Command(asked["name"]) if "name" in asked else Pressed(asked["data"], "")
        try:
            reply = await self._dispatch.look(incoming(request, visitor, said))
        except WouldWrite:
            reply = None
        of = request.url.path.removeprefix(self._place.path).removeprefix("/paper")
        return await self._drawn(request, visitor, reply.paper if reply else None, of=of)

    async def _drawn(
        self, request: Request, visitor: Visitor, paper: TextFile | LazyFile | None, *, of: str
    ) -> Response:
        """Return the file, or redirect to its screen if it is missing or fails to render."""
        if paper is None:
            return self._place.lead(of)
        try:
            return self._saved(await files_of(paper))
        except DocxError:
            return await self._acts.again(request, visitor, "page-without-file", at=of)

    async def _file(self, request: Request, visitor: Visitor) -> Response:
        reference = self._door.read_file(visitor, request.path_params["signed"])
        kept = await self._shelf.read(reference) if reference else None
        return self._saved([(kept.name, kept.content)]) if kept else self._place.lead("/now")

    async def _picture(self, request: Request, visitor: Visitor) -> Response:
        reference = self._door.read_file(visitor, request.path_params["signed"])
        kept = await self._shelf.read(reference) if reference else None
        shown = seen(kept.content, self._place.headers) if kept else None
        return shown or await self._file(request, visitor)

    def _saved(self, files: list[tuple[str, bytes]]) -> Response:
        return handed(files, self._place.headers)

    async def _leave(self, _request: Request, visitor: Visitor) -> Response:
        self._sheets.forget(visitor.key)
        now = self._entry.now()
        await self._database.transaction(lambda store: store.sessions.end(visitor.key, now))
        left = self._place.lead("/login?left=1")
        self._door.dismiss(left)
        return left
