"""Renders the Jinja templates of the web interface."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property, partial
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING, TypeVar

from jinja2 import Environment, FileSystemLoader
from starlette.responses import HTMLResponse, Response

from bot.ballots.callbacks import CastVote
from bot.channels.web import navigation
from bot.channels.web.files import is_inline_image
from bot.channels.web.form_fields import FORM_NAVIGATION_TAGS, render_form_subject
from bot.channels.web.markup import extract_numbered_list, split_heading, to_page_html
from bot.home.callbacks import ShowMenu, ShowTasks
from bot.ui.forms.callbacks import SubmitForm
from bot.ui.i18n import Language, language_from_code, restore_links
from bot.ui.request import Sender
from bot.ui.screen import Text
from storage.database import ReadOnlyError

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from markupsafe import Markup
    from starlette.requests import Request as HttpRequest

    from bot.channels.web.auth import Authenticator, Visitor
    from bot.channels.web.embedding import Embedding
    from bot.channels.web.navigation import Viewer
    from bot.channels.web.screen_cache import PageScreen
    from bot.core.inbound.dispatch import Dispatcher
    from bot.core.inbound.throttling import Throttle
    from bot.ui.app_context import AppContext
    from bot.ui.rendering import RenderedScreen
    from bot.ui.request import Request

WEB_DIR = Path(__file__).parent
PRIMARY_BUTTON_TAGS = {SubmitForm.TAG, CastVote.TAG}
"""Callbacks whose buttons are highlighted as the main action."""

T = TypeVar("T")


class PageRenderer:
    """Loads the data for a page, read-only, and renders it."""

    def __init__(
        self,
        dispatcher: Dispatcher,
        app_context: AppContext,
        auth: Authenticator,
        embedding: Embedding,
        *,
        throttle: Throttle,
    ) -> None:
        self._dispatcher = dispatcher
        self.app_context = app_context
        self._auth = auth
        self.embedding = embedding
        self._throttle = throttle

    @cached_property
    def _templates(self) -> Environment:
        return Environment(
            loader=FileSystemLoader(WEB_DIR / "templates"),
            autoescape=True,
            trim_blocks=True,
            lstrip_blocks=True,
        )

    async def render_screen(
        self,
        http_request: HttpRequest,
        visitor: Visitor,
        screen: PageScreen,
        *,
        confirm_fields: Mapping[str, str] = {},
    ) -> Response:
        """Render a screen as a page, with an input if it shows the open form's current step.

        With `confirm_fields`, renders a confirmation form that posts them instead. A screen reached
        through a link to a state-changing button says that the button still has to be pressed.
        """
        viewer = await self._read_as_visitor(
            http_request,
            visitor,
            lambda request: navigation.load_viewer(request, screen.callback_data, screen.files),
        )
        step = (
            viewer.form_step
            if viewer.form_step and viewer.form_step.is_shown_in(screen.html)
            else None
        )
        if step:
            step = replace(step, subject_html=await self._load_form_subject(http_request, visitor))
        title, body_html = split_heading(
            screen.html.replace(step.value_html, "") if step else screen.html
        )
        if step and title == step.progress:
            title, body_html = split_heading(body_html)
        variables = {"screen": screen, "confirm_fields": confirm_fields, "title": title}
        has_side_effects = screen.callback_data and not self._dispatcher.is_read_only_callback(
            screen.callback_data
        )
        variables["unpressed_label"] = (
            navigation.find_button_label(screen.buttons, screen.callback_data)
            if has_side_effects and screen.is_from_link
            else ""
        )
        variables["body"] = extract_numbered_list(body_html, () if step else screen.buttons)
        return self.render_in_layout(visitor, viewer, "screen.html", step=step, **variables)

    async def _load_form_subject(self, http_request: HttpRequest, visitor: Visitor) -> str:
        """Return the card of the form's subject; "" if rendering it would need a write."""
        try:
            return await self._read_as_visitor(http_request, visitor, render_form_subject)
        except ReadOnlyError:
            return ""

    async def render_home(
        self, http_request: HttpRequest, visitor: Visitor, *, pop_alert: Callable[[], str]
    ) -> Response | None:
        """Render the user's task list; None, without calling `pop_alert`, if not permitted."""
        tasks_data = self.app_context.renderer.codec.encode(ShowTasks())

        def load(request: Request) -> tuple[Viewer, list[navigation.PageTask]]:
            viewer = navigation.load_viewer(request, tasks_data)
            return viewer, navigation.list_tasks(request) if viewer.can_see_tasks else []

        viewer, tasks = await self._read_as_visitor(http_request, visitor, load)
        if not viewer.can_see_tasks:
            return None
        title = self.translate("page-desk", viewer.language)
        return self.render_in_layout(
            visitor, viewer, "home.html", tasks=tasks, title=title, alert=pop_alert()
        )

    async def is_waiting_applicant(self, http_request: HttpRequest, visitor: Visitor) -> bool:
        """Return whether the user is an applicant, not a member or staff, and has no tasks."""
        return await self._read_as_visitor(http_request, visitor, navigation.is_waiting_applicant)

    async def render_notices(
        self, http_request: HttpRequest, visitor: Visitor, page: int
    ) -> Response:
        """Render one page, counted from 0, of the messages sent to the user."""
        limit, offset = navigation.NOTICES_PER_PAGE + 1, page * navigation.NOTICES_PER_PAGE

        def load(request: Request) -> tuple[Viewer, list[navigation.PageNotice]]:
            viewer = navigation.load_viewer(request, navigation.NOTICES_SECTION)
            is_registered = viewer.is_registered
            rows = (
                navigation.list_notices(request, limit=limit, offset=offset)
                if is_registered
                else []
            )
            names = navigation.load_file_names(request, navigation.list_file_references(rows))
            return replace(viewer, notices=(), file_names=names), rows

        viewer, notices = await self._read_as_visitor(http_request, visitor, load)
        variables = {
            "title": self.translate("page-notices", viewer.language),
            "page": page,
            "is_wide": True,
        }
        variables |= {
            "notices": notices[: navigation.NOTICES_PER_PAGE],
            "has_more": len(notices) == limit,
        }
        return self.render_in_layout(visitor, viewer, "notices.html", **variables)

    def render_in_layout(
        self, visitor: Visitor, viewer: Viewer, template: str, **variables: object
    ) -> Response:
        """Render a template that has the menu and sidebar, with a new CSRF token.

        Also exempts the first button press on this page from throttling.
        """
        csrf_token = self._auth.create_csrf_token(visitor)
        self._throttle.grant_free_press(session_chat_id(visitor), page_message_id(csrf_token))
        return self.render_template(
            template,
            viewer.language,
            viewer=viewer,
            csrf_token=csrf_token,
            file_token=partial(self._auth.create_file_token, visitor),
            is_inline_image=is_inline_image,
            is_read_only=self._dispatcher.is_read_only_callback,
            is_form_navigation=lambda data: data.partition(":")[0] in FORM_NAVIGATION_TAGS,
            is_primary=lambda data: data.lstrip("=").partition(":")[0] in PRIMARY_BUTTON_TAGS,
            mini_app_url=self.app_context.mini_app_url,
            menu_data=self.app_context.renderer.codec.encode(ShowMenu()),
            **variables,
        )

    async def find_notice_with_button(
        self, visitor: Visitor, http_request: HttpRequest, callback_data: str
    ) -> RenderedScreen | None:
        """Return the user's newest recent notice that still has this button, or None."""
        return await self._read_as_visitor(
            http_request,
            visitor,
            lambda request: navigation.find_notice_with_button(request, callback_data),
        )

    async def load_basic_viewer(self, visitor: Visitor, http_request: HttpRequest) -> Viewer:
        """Return a Viewer with only the person id and language filled in."""
        return await self._read_as_visitor(http_request, visitor, navigation.basic_viewer)

    async def load_viewer(
        self, visitor: Visitor, http_request: HttpRequest, callback_data: str
    ) -> Viewer:
        """Load the user's menu, notices and open form for the screen of `callback_data`."""
        return await self._read_as_visitor(
            http_request, visitor, lambda request: navigation.load_viewer(request, callback_data)
        )

    async def _read_as_visitor(
        self, http_request: HttpRequest, visitor: Visitor, load: Callable[[Request], T]
    ) -> T:
        sender = Sender(visitor.address, "", http_request.headers.get("accept-language", ""))
        return await self._dispatcher.read_as(sender, load)

    def browser_language(self, http_request: HttpRequest) -> Language:
        """Choose the language from Accept-Language, falling back to the cluster's default."""
        return language_from_code(
            http_request.headers.get("accept-language", ""), self.app_context.default_language
        )

    def translate(self, key: str, language: Language, **values: object) -> str:
        """Return the locale message `key`, filled with `values`, as plain text."""
        return self.app_context.renderer.translator.to_plain_text(Text.of(key, **values), language)

    def render_template(self, template: str, language: Language, **variables: object) -> Response:
        """Render a template with the translation helpers and add the security headers."""
        texts, embedding = self.app_context.renderer.translator, self.embedding
        translate = texts.for_language(language)

        def page_html(html: str) -> Markup:
            return to_page_html(
                html, expand_label=translate("page-read-more"), base_path=embedding.base_path
            )

        page = restore_links(
            self._templates.get_template(template).render(
                cluster=self.app_context.cluster_name,
                language=language,
                translate=translate,
                format_datetime=lambda at: texts.format_datetime(at, language),
                split_heading=split_heading,
                page_html=page_html,
                base_path=embedding.base_path,
                is_framed=embedding.is_framed,
                **variables,
            )
        )
        return HTMLResponse(page, headers=embedding.security_headers)


def page_message_id(csrf_token: str) -> int:
    """Hash a page's CSRF token into a number that the core uses as its message id."""
    return int.from_bytes(sha256(csrf_token.encode()).digest()[:6])


def session_chat_id(visitor: Visitor) -> int:
    """Hash the session key into a number that the core uses as the browser's chat id."""
    return int.from_bytes(sha256(visitor.session_key.encode()).digest()[:6])
