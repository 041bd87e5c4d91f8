"""URL routes and GET endpoints of the web interface, which shows the chat's screens.

GET requests run handlers on a read-only database connection, so they cannot change data.
"""

from __future__ import annotations

import hmac
import secrets
from contextlib import suppress
from functools import cached_property, partial
from http import HTTPStatus

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Mount, Route

from bot.channels.web import urls
from bot.channels.web.actions import WebActions
from bot.channels.web.cards import PageCard, load_card_viewer, load_page, load_screen
from bot.channels.web.files import (
    detect_image_type,
    download_response,
    failure_text,
    read_content,
    recording_response,
    recording_type,
    start_download,
)
from bot.channels.web.form_pages import FormPages
from bot.channels.web.navigation import (
    basic_viewer,
    is_forbidden,
    load_viewer,
)
from bot.channels.web.public_pages import PublicPages
from bot.channels.web.rendering import PageRenderer
from bot.channels.web.security_headers import SECURITY_HEADERS, redirect
from bot.channels.web.sessions import Visitor
from bot.channels.web.static_files import STATIC_PATH, CachedStaticFiles
from bot.features.minutes.signers import is_closed_scan
from bot.framework.i18n import refusal_text
from bot.framework.policies import decode_and_authorise
from bot.framework.records.callbacks import GetGeneratedFile, GetStoredFile
from bot.framework.records.files import build_file, get_listed_file
from bot.framework.records.models import StoredFile
from bot.framework.request import Request as BotRequest
from bot.framework.screen import LazyFile, Text, TextFile
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS
from bot.lib.refusal import Refusal
from bot.lib.reports import chart_cache
from bot.lib.reports.render_process import RenderError
from bot.runtime.delivery.channel import DeliveryError
from bot.runtime.inbound.reply import render_download
from storage.database import DatabaseUnavailableError, ReadOnlyError


class WebRoutes:
    """The endpoints for signed-in users, and the public pages that share paths with them."""

    def __init__(self, actions: WebActions) -> None:
        self.actions = actions
        self.pages = actions.pages
        self.sessions = actions.sessions
        self.screens = actions.pages.screens
        self._version_key = secrets.token_bytes()  # `change_count` begins anew with each start

    @cached_property
    def routes(self) -> list[Route | Mount]:
        """All routes. The last one matches any path, so mount other routes before these."""
        alert = self.actions.redirect_with_alert
        protected = partial(
            self.sessions.require_login,
            on_invalid_form=partial(alert, message=Text("page-out-of-date")),
            on_long_text=partial(
                alert, message=Text.of("text-too-long", limit=MAX_MESSAGE_UTF16_UNITS)
            ),
        )
        forms = FormPages(self.actions)
        # A form reports a text that is too long beside its field.
        submit = protected(forms.submit, on_invalid_form=forms.refuse, on_long_text=forms.submit)
        public = PublicPages(self.pages, self.actions.database, self.sessions.now)
        return [
            *public.list_routes(protected(self._show_page)),
            Route("/forms/{name}", protected(forms.show)),
            Route("/forms/{name}/{subject}", protected(forms.show)),
            Route("/forms/{name}", submit, methods=["POST"]),
            Route("/forms/{name}/{subject}", submit, methods=["POST"]),
            Route("/now/{token}", protected(self._show_saved_reply)),
            Route("/c/{name}/{code}", protected(self._show_deep_link)),
            Route("/press", protected(self.actions.submit_button), methods=["POST"]),
            Route(
                urls.GENERATED_FILE_PATH + "/{path:path}", protected(self._download_generated_file)
            ),
            Route("/file/{signed}", protected(self._download_stored_file)),
            Route(urls.FILES_PATH + "{data}", protected(self._download_record_file)),
            Route("/chart/{signed}", protected(self._show_chart)),
            Route("/picture/{signed}", protected(partial(self._download_stored_file, inline=True))),
            Route("/leave", protected(self._sign_out), methods=["POST"]),
            Route("/logo", self._show_logo),
            Mount(STATIC_PATH, CachedStaticFiles()),
            Route("/{path:path}", protected(self._show_page)),
        ]

    async def _show_page(self, request: Request, visitor: Visitor) -> Response:
        version = self._page_version(request, visitor)
        if request.headers.get("if-none-match") == version:
            headers = {**SECURITY_HEADERS, "ETag": version}
            return Response(status_code=HTTPStatus.NOT_MODIFIED, headers=headers)
        path = request.scope["path"]
        load = partial(load_page, path=path, query=request.query_params)
        try:
            viewer, card = await self.pages.read_as(visitor, load)
        except Refusal as refusal:
            return await self._show_refusal(visitor, path, refusal)
        except ReadOnlyError:
            return await self._offer_action(visitor, path)
        if card.is_only_file:
            return await self._download_card_file(request, visitor, card)
        response = self.pages.render_card(visitor, viewer, card)
        if card.download_path:  # the page has something to be read about its file
            start_download(response, card.download_path)
        response.headers["ETag"] = version
        return response

    def _page_version(self, request: Request, visitor: Visitor) -> str:
        """Return an ETag that stays the same until the database changes or the next minute begins.

        The script that refreshes an open page sends it back, so that an unchanged page is not built
        again. Browsers never do, because they may not store pages. It is signed, so that it does
        not tell how much has changed.
        """
        minute = self.sessions.now().replace(second=0, microsecond=0)
        change_count = self.actions.database.change_count
        address = (request.scope["path"], request.scope["query_string"])
        state = repr((visitor.session_key, visitor.accept_language, address, change_count, minute))
        signature = hmac.new(self._version_key, state.encode(), "sha256").hexdigest()
        return f'W/"{signature}"'

    async def _download_card_file(
        self, request: Request, visitor: Visitor, card: PageCard
    ) -> Response:
        if card.file:
            return await self._render_file(request, visitor, card.file)
        access = (await self.pages.read_as(visitor, basic_viewer)).access
        token = self.sessions.auth.create_file_token(visitor, access, card.rendered.files[0])
        return redirect(f"/file/{token}")

    async def _render_file(
        self, request: Request, visitor: Visitor, file: TextFile | LazyFile
    ) -> Response:
        """Return a generated file, or lead to the start page and say that it has failed."""
        try:
            content = await render_download(file, visitor.address)
        except RenderError as error:
            return await self.actions.redirect_with_alert(request, visitor, failure_text(error))
        return download_response(file.name, content, SECURITY_HEADERS)

    async def _show_refusal(self, visitor: Visitor, path: str, refusal: Refusal) -> Response:
        """Answer 403 if no such page is open to the user's roles, otherwise 404.

        So the status does not reveal whether an object exists. A new user is asked for consent.
        """
        viewer = await self.pages.read_as(visitor, load_viewer)
        if not viewer.is_registered:
            return redirect("/")
        codec = self.pages.app_context.renderer.codec
        data = urls.to_callback_data(codec, path)
        is_outdated = bool(data) and codec.find(data) is None
        is_closed_to_roles = await self.pages.read_as(visitor, partial(is_forbidden, data=data))
        code = 403 if is_closed_to_roles else 404
        response = self.pages.render_in_layout(
            visitor,
            viewer,
            "missing.html",
            code=code,
            reason=refusal_text(refusal),
            is_outdated=is_outdated,
        )
        response.status_code = code
        return response

    async def _offer_action(self, visitor: Visitor, path: str) -> Response:
        """Show a button that posts the action at `path`."""
        data = urls.to_callback_data(self.pages.app_context.renderer.codec, path)
        viewer = await self.pages.read_as(visitor, partial(load_viewer, callback_data=data))
        command = "" if data else path.removeprefix("/c/").replace("/", " ")
        return self.pages.render_in_layout(
            visitor, viewer, "confirm.html", data=data, command=command
        )

    async def _show_deep_link(self, request: Request, visitor: Visitor) -> Response:
        """Greet a new user with the link's screen; a registered user must confirm it by POST."""
        if (await self.pages.read_as(visitor, basic_viewer)).is_registered:
            return await self._offer_action(visitor, request.scope["path"])
        return await self._show_page(request, visitor)

    async def _show_saved_reply(self, request: Request, visitor: Visitor) -> Response:
        viewer = await self.pages.read_as(visitor, basic_viewer)
        path = request.scope["path"]
        saved = self.screens.find(visitor.session_key, viewer.access, path)
        if saved is None:
            return redirect("/")
        card = PageCard(saved.reply.rendered, path, saved.reply.file)
        viewer = await self.pages.read_as(visitor, partial(load_card_viewer, card=card))
        return self.pages.render_card(visitor, viewer, card)

    async def _download_generated_file(self, request: Request, visitor: Visitor) -> Response:
        """Return a page's file, up to date; redirect if it has none or rendering fails."""
        path = f"/{request.path_params['path']}"
        viewer = await self.pages.read_as(visitor, basic_viewer)
        saved = self.screens.find(visitor.session_key, viewer.access, path)
        file = saved.reply.file if saved else None
        if file is None:
            with suppress(Refusal, ReadOnlyError):
                screen = await self.pages.read_as(visitor, partial(load_screen, path=path))
                file = screen.file
        if file is None:
            return redirect("/")
        return await self._render_file(request, visitor, file)

    async def _download_stored_file(
        self, request: Request, visitor: Visitor, *, inline: bool = False
    ) -> Response:
        """Return a file as a download or, if `inline` and it is an image, for display."""
        viewer = await self.pages.read_as(visitor, basic_viewer)
        reference = self.sessions.auth.verify_file_token(
            visitor, viewer.access, request.path_params["signed"]
        )
        if not reference:
            return redirect("/")
        if await self.pages.read_as(visitor, partial(is_closed_scan, reference=reference)):
            return await self.actions.redirect_with_alert(request, visitor, Text("button-expired"))
        stored = await self.actions.file_store.read(reference)
        if stored is None and not inline:
            return await self.actions.redirect_with_alert(
                request, visitor, Text("page-file-missing")
            )
        if stored is None:
            return redirect("/")
        if inline and (media_type := detect_image_type(stored.content)):
            return Response(stored.content, media_type=media_type, headers=SECURITY_HEADERS)
        return download_response(stored.name, stored.content, SECURITY_HEADERS)

    async def _download_record_file(self, request: Request, visitor: Visitor) -> Response:
        """Return a stored or generated file of a record, which is authorised at each request."""
        load = partial(_find_record_file, data=request.path_params["data"])
        try:
            file = await self.pages.read_as(visitor, load)
            content = await read_content(self.actions.file_store, file, visitor.address)
        except Refusal as refusal:
            return await self._show_refusal(visitor, request.scope["path"], refusal)
        except (DeliveryError, RenderError) as error:
            return await self.actions.redirect_with_alert(request, visitor, failure_text(error))
        if "inline" in request.query_params:
            if media_type := detect_image_type(content):
                return Response(content, media_type=media_type, headers=SECURITY_HEADERS)
            if media_type := recording_type(file.name):
                byte_range = request.headers.get("range", "")
                return recording_response(content, media_type, byte_range, SECURITY_HEADERS)
        return download_response(file.name, content, SECURITY_HEADERS)

    async def _show_chart(self, request: Request, visitor: Visitor) -> Response:
        """Return the picture of a chart that this session was shown with its current access."""
        viewer = await self.pages.read_as(visitor, basic_viewer)
        token = request.path_params["signed"]
        content_hash = self.sessions.auth.verify_file_token(visitor, viewer.access, token)
        if content_hash and (png := await chart_cache.charts.png_for_page(content_hash)):
            return Response(png, media_type="image/png", headers=SECURITY_HEADERS)
        return Response(status_code=HTTPStatus.NOT_FOUND, headers=SECURITY_HEADERS)

    async def _show_logo(self, _request: Request) -> Response:
        """Return the logo to anybody. Its address on a page changes with the file."""
        logo = await self.actions.file_store.read(self.pages.app_context.cluster.get().logo)
        if logo and (media_type := detect_image_type(logo.content)):
            headers = {**SECURITY_HEADERS, "Cache-Control": "max-age=86400"}
            return Response(logo.content, media_type=media_type, headers=headers)
        return Response(status_code=HTTPStatus.NOT_FOUND, headers=SECURITY_HEADERS)

    async def _sign_out(self, request: Request, visitor: Visitor) -> Response:
        self.screens.discard(visitor.session_key)
        try:
            return await self.sessions.sign_out(visitor)
        except DatabaseUnavailableError:
            return await self.actions.redirect_with_alert(request, visitor, Text("page-busy"))


async def show_login_by_chat(pages: PageRenderer, request: Request) -> Response:
    """Render /login of a cluster without email, which refers people to the bot."""
    language = pages.browser_language(request)
    bot_url = pages.app_context.identity.link
    return pages.render_template("login_by_chat.html", language, bot_url=bot_url)


def _find_record_file(request: BotRequest, data: str) -> StoredFile | TextFile | LazyFile:
    callback = decode_and_authorise(request, data)
    if isinstance(callback, GetStoredFile):
        return get_listed_file(request, callback)
    if isinstance(callback, GetGeneratedFile):
        return build_file(request, callback)
    raise Refusal("button-expired")
