"""The page for the hall's projector. Its link needs no session, and can only read this page."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from http import HTTPStatus

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from bot.channels.web.projector_size import choose_size_class
from bot.channels.web.rendering import PageRenderer
from bot.features.meetings.attendance import projector
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context
from bot.framework.screen import Heading, Text, screen
from bot.lib.reports.qr import render_qr_svg
from storage.database import Database
from storage.store import Store

REFRESH_SECONDS = 5
"""How often the browser reloads the page."""


@lru_cache(maxsize=16)
def _render_check_in_code(link: str) -> str:
    """Return the QR code. It is the same at every reload, and drawing it blocks the event loop."""
    return render_qr_svg(link)


@dataclass
class ProjectorPage:
    pages: PageRenderer
    database: Database
    now: Callable[[], datetime]

    @property
    def route(self) -> Route:
        return Route(projector.PATH + "{token}", self._show)

    async def _show(self, request: HttpRequest) -> Response:
        """Show the meeting's state in the cluster's language, whatever that of the browser is."""
        app = self.pages.app_context

        def load(store: Store) -> tuple[RenderedScreen, str | None] | None:
            context = Context(self.now(), store, app)
            meeting = projector.find_meeting(context, request.path_params["token"])
            if meeting is None:
                return None
            content = projector.projector_screen(context, meeting)
            link = projector.check_in_link(context, meeting)
            return app.renderer.render_page(content, app.default_language), link

        loaded = await self.database.read(load)
        qr_svg = None
        if loaded:
            rendered, check_in_link = loaded
            if check_in_link:
                qr_svg = _render_check_in_code(check_in_link)
        else:
            ended = screen(Heading(Text("projector-ended")))
            rendered = app.renderer.render_page(ended, app.default_language)
        response = self.pages.render_template(
            "projector.html",
            app.default_language,
            rendered=rendered,
            qr_svg=qr_svg,
            size_class=choose_size_class(rendered),
        )
        if loaded:
            response.headers["Refresh"] = str(REFRESH_SECONDS)
        else:
            response.status_code = HTTPStatus.NOT_FOUND
        return response
