"""Renders the Jinja templates of the web interface."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cache, partial
from hashlib import sha256
from pathlib import Path
from typing import TypeVar

import jinja2
from jinja2 import Environment
from markupsafe import Markup
from starlette.requests import Request as HttpRequest
from starlette.responses import HTMLResponse, Response

from bot.channels.web import layout, urls
from bot.channels.web.cards import PageCard, find_linked_button, find_way_back, without_offered
from bot.channels.web.command_names import name_sections
from bot.channels.web.files import is_inline_image, recording_type, start_download
from bot.channels.web.markup import to_page_html
from bot.channels.web.navigation import Viewer
from bot.channels.web.prompts import split_prompt
from bot.channels.web.screen_cache import ScreenCache
from bot.channels.web.security_headers import SECURITY_HEADERS, redirect
from bot.channels.web.sessions import Authenticator, Visitor
from bot.channels.web.static_files import static_url
from bot.channels.web.timeline import build_axis
from bot.channels.web.unfinished_acts import describe_unfinished
from bot.features.home.callbacks import SwitchLanguage
from bot.framework.app_context import AppContext
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.i18n import (
    LANGUAGE_LABELS,
    Language,
    html_to_plain_text,
    language_from_code,
    restore_links,
)
from bot.framework.request import Request
from bot.framework.screen import ButtonKind
from bot.lib.charts.chart import Chart
from bot.lib.reports import chart_cache
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.inbound.throttling import Throttle

WEB_DIR = Path(__file__).parent

T = TypeVar("T")


@cache
def template_environment() -> Environment:
    environment = jinja2.Environment(
        loader=jinja2.FileSystemLoader(WEB_DIR / "templates"),
        autoescape=True,
        auto_reload=False,  # or each page asks the disk whether a dozen templates have changed
        undefined=jinja2.StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    environment.globals.update(
        arrange_actions=layout.arrange_actions,
        arrange_body=layout.arrange_body,
        build_axis=build_axis,
        find_way_back=find_way_back,
        group_blocks=layout.group_blocks,
        icon=_icon,
        is_inline_image=is_inline_image,
        list_columns=layout.list_columns,
        recording_type=recording_type,
        split_prompt=split_prompt,
        static_url=static_url,
    )
    environment.filters["plain_text"] = html_to_plain_text
    environment.tests["file_path"] = urls.is_file_path
    return environment


@cache
def _icon(name: str) -> Markup:
    """Return a reference to one of the symbols in `icons.svg`."""
    return Markup('<svg class="icon" aria-hidden="true"><use href="#i-{}"/></svg>').format(name)


@dataclass(frozen=True)
class LanguageSwitch:
    """The footer's offer of another language."""

    language: Language
    name: str
    data: str
    """The callback data that chooses it for somebody who is registered."""


@dataclass
class PageRenderer:
    """Loads the data for a page, read-only, and renders it."""

    dispatcher: Dispatcher
    app_context: AppContext
    auth: Authenticator
    throttle: Throttle
    screens: ScreenCache = field(default_factory=ScreenCache, init=False)

    def render_card(self, visitor: Visitor, viewer: Viewer, card: PageCard) -> Response:
        """Render a card and its sections; for a step of a form, redirect to the form's page.

        A screen reached through a link to a state-changing button says that the button still has
        to be pressed.
        """
        codec = self.app_context.renderer.codec
        if card.rendered.source.startswith(f"{ResumeForm.TAG}:"):
            return redirect(urls.to_path(codec, card.rendered.source))
        data = urls.to_callback_data(codec, card.path)
        unpressed = None
        if not self.dispatcher.is_read_only_callback(data):
            unpressed = find_linked_button(codec, card.rendered.all_buttons, data)
        shown_card = card
        if unpressed:
            shown_card = without_offered(card, unpressed)
        return self.render_in_layout(
            visitor,
            viewer,
            "screen.html",
            card=shown_card,
            unpressed=unpressed,
            **self._text_field_variables(card),
        )

    def _text_field_variables(self, card: PageCard) -> dict[str, object]:
        """Return the template's variables for a card with a text field; {} for any other.

        All its actions except Back and the tabs are then posted, because a link would drop the
        typed text.
        """
        sections = [section for section in card.sections if section.is_saved_with_page]
        if not (card.field_targets or sections):
            return {}
        posted = set()
        for part in (card, *sections):
            for button in part.rendered.actions:
                if button.kind not in {ButtonKind.BACK, ButtonKind.TAB}:
                    posted.add(button.data)

        def is_link(data: str) -> bool:
            return data not in posted and self.dispatcher.is_read_only_callback(data)

        return {"is_read_only": is_link}

    def render_in_layout(
        self, visitor: Visitor, viewer: Viewer, template: str, **variables: object
    ) -> Response:
        """Render a template that has the menu, with the pending status and a new CSRF token.

        Also exempts the first button press on this page from throttling.
        """
        csrf_token = self.auth.create_csrf_token(visitor)
        self.throttle.grant_free_press(session_chat_id(visitor), page_message_id(csrf_token))
        variables.setdefault("is_read_only", self.dispatcher.is_read_only_callback)
        status = self.screens.pop_status(visitor.session_key, viewer.access)
        page = self.render_template(
            template,
            viewer.language,
            viewer=viewer,
            pending_data=visitor.pending_data,
            csrf_token=csrf_token,
            file_token=partial(self.auth.create_file_token, visitor, viewer.access),
            request_chart=_request_chart,
            status=status,
            to_path=cache(partial(urls.to_path, self.app_context.renderer.codec)),
            **variables,
        )
        if status and status.download_path:
            start_download(page, status.download_path)
        return page

    async def read_as(self, visitor: Visitor, load: Callable[[Request], T]) -> T:
        """Call `load` with the visitor's permissions on a read-only connection."""
        return await self.dispatcher.read_as(visitor.sender, load)

    def browser_language(self, http_request: HttpRequest) -> Language:
        """Choose the visitor's or their browser's language, or else the cluster's default."""
        code = self.auth.read_language(http_request)
        return language_from_code(code, self.app_context.default_language)

    def render_template(self, template: str, language: Language, **variables: object) -> Response:
        """Render a template with the translation helpers and add the security headers."""
        translator = self.app_context.renderer.translator
        # The rows of a list repeat their words. These two caches last for this page only.
        translate = cache(translator.for_language(language))
        page_html = cache(partial(to_page_html, translate=translate))
        logo_url = ""
        if logo := self.app_context.cluster.get().logo:
            logo_version = sha256(logo.encode()).hexdigest()[:8]
            logo_url = f"/logo?{logo_version}"
        page_template = template_environment().get_template(template)
        page = page_template.render(
            cluster=self.app_context.cluster_name,
            logo_url=logo_url,
            time_zone=self.app_context.zone.key,
            language=language,
            other_languages=self._list_other_languages(language),
            translate=translate,
            translate_uncached=translator.for_language(language),  # a Text cannot be hashed
            describe_unfinished=partial(describe_unfinished, self.app_context),
            format_datetime=lambda at: translator.format_datetime(at, language),
            page_html=page_html,
            name_sections=partial(name_sections, translate=translate),
            text_html=lambda text: page_html(translator.to_html(text, language)),
            **variables,
        )
        return HTMLResponse(restore_links(page), headers=SECURITY_HEADERS)

    def _list_other_languages(self, current: Language) -> list[LanguageSwitch]:
        renderer = self.app_context.renderer
        switches = []
        for language in Language:
            if language is not current:
                name = renderer.translator.to_plain_text(LANGUAGE_LABELS[language], language)
                data = renderer.codec.encode(SwitchLanguage(language))
                switches.append(LanguageSwitch(language, name, data))
        return switches


def _request_chart(chart: Chart[str]) -> str:
    """Start drawing without delaying the page; return the hash by which to fetch the picture."""
    chart_cache.charts.request(chart)
    return chart.content_hash()


def page_message_id(csrf_token: str) -> int:
    """Hash a page's CSRF token into a number that the runtime uses as its message id."""
    return int.from_bytes(sha256(csrf_token.encode()).digest()[:6])


def session_chat_id(visitor: Visitor) -> int:
    """Hash the session key into a number that the runtime uses as the browser's chat id."""
    return int.from_bytes(sha256(visitor.session_key.encode()).digest()[:6])
