"""The pages that anybody can read: the front page, help, and the terms for personal data."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from bot.channels.web.cards import ROWS_PER_PAGE, PageCard
from bot.channels.web.redirects import local_referrer
from bot.channels.web.rendering import PageRenderer
from bot.channels.web.security_headers import redirect
from bot.features.home.front_page import FRONT_PAGE_PATH, FrontFigures, count_figures, front_screen
from bot.features.home.views import website_help_screen
from bot.features.people.accounts.views import consent_text
from bot.framework.i18n import language_from_code
from bot.framework.rendering import Viewport
from bot.framework.screen import Heading, Screen, Text, screen
from storage.database import Database

FIGURES_TTL = timedelta(minutes=1)
"""How long the front page's figures are kept, so that visitors cannot load the database."""

Endpoint = Callable[[Request], Awaitable[Response]]


@dataclass
class PublicPages:
    """The endpoints that need no session. Only the figures are read from the database."""

    pages: PageRenderer
    database: Database
    now: Callable[[], datetime]
    _figures: FrontFigures | None = field(default=None, init=False)
    _counted_at: datetime | None = field(default=None, init=False)

    def list_routes(self, show_own_page: Endpoint) -> list[Route]:
        """Return the routes. `show_own_page` serves their paths to a browser with a session."""

        def for_visitors(show_public_page: Endpoint) -> Endpoint:
            async def choose(request: Request) -> Response:
                if self.pages.auth.read_session_cookie(request):
                    return await show_own_page(request)
                return await show_public_page(request)

            return choose

        return [
            Route("/", for_visitors(self._show_front_page)),
            Route("/help", for_visitors(self._show_help)),
            Route(FRONT_PAGE_PATH, self._show_front_page),
            Route("/privacy", self._show_privacy_terms),
            Route("/language/{code}", self._switch_language),
        ]

    async def _show_front_page(self, request: Request) -> Response:
        app = self.pages.app_context
        figures = None
        if app.cluster.get().shows_figures:
            figures = await self._get_figures()
        return self._render(request, front_screen(app, figures), is_cover=True)

    async def _get_figures(self) -> FrontFigures | None:
        """Count them once a minute. Requests that come meanwhile get the previous ones."""
        now = self.now()
        if self._counted_at is None or abs(now - self._counted_at) >= FIGURES_TTL:
            self._counted_at = now
            self._figures = await self.database.read(
                lambda store: count_figures(self.pages.app_context, store)
            )
        return self._figures

    async def _show_help(self, request: Request) -> Response:
        return self._render(request, website_help_screen(self.pages.app_context))

    async def _show_privacy_terms(self, request: Request) -> Response:
        app = self.pages.app_context
        if not app.cluster.get().is_described:
            return redirect("/")
        heading = Heading(Text("page-personal-data"), summary=Text("page-personal-data-hint"))
        return self._render(request, screen(heading, consent_text(app)))

    async def _switch_language(self, request: Request) -> Response:
        """Remember a visitor's language in a cookie, and return to the page that they were on."""
        default = self.pages.app_context.default_language
        language = language_from_code(request.path_params["code"], default)
        response = redirect(local_referrer(request))
        self.pages.auth.set_language_cookie(response, language)
        return response

    def _render(self, request: Request, content: Screen, *, is_cover: bool = False) -> Response:
        language = self.pages.browser_language(request)
        viewport = Viewport(rows_per_page=ROWS_PER_PAGE)
        rendered = self.pages.app_context.renderer.render_page(content, language, viewport)
        return self.pages.render_template(
            "public_screen.html",
            language,
            card=PageCard(rendered),
            is_cover=is_cover,
            has_session=self.pages.auth.read_session_cookie(request) is not None,
        )
