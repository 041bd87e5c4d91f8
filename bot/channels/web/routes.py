"""URL routes and GET endpoints of the web interface, which shows the chat's screens.

GET requests run handlers on a read-only database connection, so they cannot change data.
"""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property, partial
from typing import TYPE_CHECKING

from starlette.routing import Mount, Route
from starlette.staticfiles import StaticFiles

from bot.channels.web.actions import WebActions, build_incoming
from bot.channels.web.files import download_response, image_response
from bot.channels.web.rendering import WEB_DIR
from bot.channels.web.screen_cache import PageScreen, ScreenCache, to_page_screen
from bot.channels.web.tables import TableEndpoints
from bot.core.file_store import MAX_FILE_BYTES
from bot.core.inbound.events import ButtonPress
from bot.core.inbound.reply import render_files
from bot.reports.docx_process import DocxError
from bot.ui.feature import Command
from storage.database import ReadOnlyError

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.requests import Request
    from starlette.responses import Response

    from bot.channels.web.auth import Authenticator, Visitor
    from bot.channels.web.login import Endpoint, SessionGuard
    from bot.channels.web.rendering import PageRenderer
    from bot.core.file_store import FileStore
    from bot.core.inbound.dispatch import Dispatcher
    from bot.core.inbound.events import InboundEvent
    from bot.ui.screen import LazyFile, TextFile
    from storage.database import Database

MAX_UPLOAD_BYTES = 3 * MAX_FILE_BYTES
"""Allows several files at once, and lets an oversized file get an explanation instead of a 413."""


class WebRoutes:
    """The endpoints for signed-in users.

    Receipts still go through the outbox because a page, unlike a chat, keeps no history.
    """

    def __init__(
        self,
        dispatcher: Dispatcher,
        database: Database,
        pages: PageRenderer,
        auth: Authenticator,
        sessions: SessionGuard,
        file_store: FileStore,
        *,
        on_commit: Callable[[], None],
    ) -> None:
        self._dispatcher = dispatcher
        self._database = database
        self._pages = pages
        self._embedding = pages.embedding
        self._auth = auth
        self._sessions = sessions
        self._file_store = file_store
        self._screens = ScreenCache()
        self._tables = TableEndpoints(dispatcher, pages)
        self._actions = WebActions(
            dispatcher, database, pages, sessions, file_store, self._screens, on_commit=on_commit
        )
        self._require_login: Callable[[Endpoint], Callable[..., object]] = partial(
            sessions.require_login,
            on_invalid_form=self._actions.refuse_invalid_form,
            on_long_text=self._actions.refuse_long_text,
        )

    @cached_property
    def routes(self) -> list[Route | Mount]:
        """All routes. The last one matches any path, so mount other routes before these."""
        protected = self._require_login
        return [
            Route("/", protected(self._show_home)),
            Route("/now", protected(self._show_current_screen)),
            Route("/p/{data:path}", protected(self._show_callback)),
            Route("/c/{name}", protected(self._show_command)),
            Route("/c/{name}/{code}", protected(self._show_deep_link)),
            Route("/notices", protected(self._show_notices)),
            Route("/press", protected(self._actions.submit_button), methods=["POST"]),
            Route(
                "/say",
                protected(self._actions.submit_message),
                methods=["POST"],
                max_body_size=MAX_UPLOAD_BYTES,
            ),
            Route("/paper", protected(self._download_cached_file)),
            Route("/paper/c/{name}", protected(self._download_generated_file)),
            Route("/paper/p/{data:path}", protected(self._download_generated_file)),
            Route("/file/{signed}", protected(self._download_stored_file)),
            Route("/picture/{signed}", protected(self._show_image)),
            Route("/leave", protected(self._sign_out), methods=["POST"]),
            Route("/table/{name}", protected(self._tables.show_table)),
            Route("/table/{name}/file", protected(self._tables.download_table)),
            Mount("/static", StaticFiles(directory=WEB_DIR / "static")),
            Route("/{path:path}", protected(self._actions.handle_unknown_path)),
        ]

    async def _show_home(self, request: Request, visitor: Visitor) -> Response:
        """Show a waiting applicant's status, else the task list, else the current screen."""
        if await self._pages.is_waiting_applicant(request, visitor):
            return await self._show_read_only(
                request, visitor, Command("organisation"), command="organisation"
            )
        home = await self._pages.render_home(
            request, visitor, pop_alert=lambda: self._screens.pop_alert(visitor.session_key)
        )
        return home or await self._show_current_screen(request, visitor)

    async def _show_current_screen(self, request: Request, visitor: Visitor) -> Response:
        """Show the cached reply, or the start screen if there is none."""
        viewer = await self._pages.load_basic_viewer(visitor, request)
        screen = self._screens.find_screen(
            visitor.session_key, is_registered=viewer.is_registered
        ) or PageScreen("")
        if not screen.html:
            menu = await self._dispatcher.handle_read_only(
                build_incoming(request, visitor, Command("start"))
            )
            screen = to_page_screen(menu.rendered, alert=screen.alert) if menu else screen
        return await self._pages.render_screen(request, visitor, screen)

    async def _show_notices(self, request: Request, visitor: Visitor) -> Response:
        page_param = request.query_params.get("page", "")[:4]
        page = int(page_param) if page_param.isdecimal() else 0
        return await self._pages.render_notices(request, visitor, page)

    async def _show_callback(self, request: Request, visitor: Visitor) -> Response:
        data = request.path_params["data"]
        return await self._show_read_only(request, visitor, ButtonPress(data, ""), data=data)

    async def _show_command(self, request: Request, visitor: Visitor) -> Response:
        name = request.path_params["name"]
        return await self._show_read_only(request, visitor, Command(name), command=name)

    async def _show_deep_link(self, request: Request, visitor: Visitor) -> Response:
        """Greet a new user with the link's screen; a registered user must confirm it by POST."""
        name, code = request.path_params["name"], request.path_params["code"]
        if (await self._pages.load_basic_viewer(visitor, request)).is_registered:
            confirm_fields = {"command": f"{name} {code}"}
            return await self._pages.render_screen(
                request, visitor, PageScreen(""), confirm_fields=confirm_fields
            )
        return await self._show_read_only(request, visitor, Command(name, code))

    async def _show_read_only(
        self, request: Request, visitor: Visitor, event: InboundEvent, **confirm_fields: str
    ) -> Response:
        """Run a handler read-only; if it needs to write, offer a button to confirm instead."""
        callback_data = confirm_fields.get("data", "")
        try:
            reply = await self._dispatcher.handle_read_only(build_incoming(request, visitor, event))
        except ReadOnlyError:
            if notice := await self._pages.find_notice_with_button(visitor, request, callback_data):
                screen = replace(
                    to_page_screen(notice, callback_data=callback_data), is_from_link=True
                )
                return await self._pages.render_screen(request, visitor, screen)
            return await self._pages.render_screen(
                request,
                visitor,
                PageScreen("", callback_data=callback_data),
                confirm_fields=confirm_fields,
            )
        alert = self._screens.pop_alert(visitor.session_key)
        screen = (
            to_page_screen(
                reply.rendered, file=reply.file, alert=alert, callback_data=callback_data
            )
            if reply
            else PageScreen("")
        )
        download_path = (
            f"/paper/p/{callback_data}"
            if callback_data
            else f"/paper/c/{confirm_fields.get('command', '')}"
        )
        screen = replace(screen, download_path=download_path, is_from_link=True)
        return await self._pages.render_screen(request, visitor, screen)

    async def _download_cached_file(self, request: Request, visitor: Visitor) -> Response:
        return await self._render_download(
            request, visitor, self._screens.find_file(visitor.session_key), screen_path="/now"
        )

    async def _download_generated_file(self, request: Request, visitor: Visitor) -> Response:
        """Run the screen's handler again and return an up-to-date version of its file."""
        params = request.path_params
        event = Command(params["name"]) if "name" in params else ButtonPress(params["data"], "")
        try:
            reply = await self._dispatcher.handle_read_only(build_incoming(request, visitor, event))
        except ReadOnlyError:
            reply = None
        screen_path = request.url.path.removeprefix(self._embedding.base_path).removeprefix(
            "/paper"
        )
        return await self._render_download(
            request, visitor, reply.file if reply else None, screen_path=screen_path
        )

    async def _render_download(
        self,
        request: Request,
        visitor: Visitor,
        file: TextFile | LazyFile | None,
        *,
        screen_path: str,
    ) -> Response:
        """Return the file, or redirect to its screen if it is missing or fails to render."""
        if file is None:
            return self._embedding.redirect(screen_path)
        try:
            return self._download_response(await render_files(file))
        except DocxError:
            return await self._actions.redirect_with_alert(
                request, visitor, "page-without-file", path=screen_path
            )

    async def _download_stored_file(self, request: Request, visitor: Visitor) -> Response:
        reference = self._auth.verify_file_token(visitor, request.path_params["signed"])
        stored = await self._file_store.read(reference) if reference else None
        return (
            self._download_response([(stored.name, stored.content)])
            if stored
            else self._embedding.redirect("/now")
        )

    async def _show_image(self, request: Request, visitor: Visitor) -> Response:
        reference = self._auth.verify_file_token(visitor, request.path_params["signed"])
        stored = await self._file_store.read(reference) if reference else None
        response = (
            image_response(stored.content, self._embedding.security_headers) if stored else None
        )
        return response or await self._download_stored_file(request, visitor)

    def _download_response(self, files: list[tuple[str, bytes]]) -> Response:
        return download_response(files, self._embedding.security_headers)

    async def _sign_out(self, _request: Request, visitor: Visitor) -> Response:
        self._screens.discard(visitor.session_key)
        now = self._sessions.now()
        await self._database.transaction(lambda store: store.sessions.end(visitor.session_key, now))
        response = self._embedding.redirect("/login?left=1")
        self._auth.clear_session_cookie(response)
        return response
