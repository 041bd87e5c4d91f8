"""The pages behind the links of an email, which work without a session.

What a link may do is decided in `bot.framework.policies`. Nothing here sets a session, and only a
POST changes anything.
"""

from __future__ import annotations

import asyncio
import html
import secrets
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from http import HTTPStatus
from urllib.parse import quote
from weakref import WeakValueDictionary

from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from bot.channels.web import urls
from bot.channels.web.actions import WebActions
from bot.channels.web.cards import (
    PageCard,
    find_linked_button,
    load_card,
    load_screen,
    without_offered,
)
from bot.channels.web.double_clicks import new_form_nonce
from bot.channels.web.files import download_response, failure_text, read_content
from bot.channels.web.limits import QueuedResponse
from bot.channels.web.login import OLD_LINK_PARAMETER, EmailLogin
from bot.channels.web.redirects import to_status
from bot.channels.web.security_headers import SECURITY_HEADERS, redirect
from bot.channels.web.sessions import is_same_origin, read_form_field
from bot.features.home.callbacks import ShowTasks
from bot.framework.email_links import find_subject_page, is_open_to_link
from bot.framework.i18n import Language, refusal_text
from bot.framework.policies import decode_and_authorise
from bot.framework.records.callbacks import GetGeneratedFile, GetStoredFile
from bot.framework.records.files import build_file, get_listed_file
from bot.framework.records.models import StoredFile
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedScreen
from bot.framework.request import Request, Sender
from bot.framework.screen import ButtonKind, LazyFile, Text, TextFile
from bot.lib.refusal import Refusal
from bot.lib.reports.render_process import RenderError
from bot.runtime.delivery.channel import DeliveryError
from bot.runtime.inbound.events import ButtonPress, IncomingUpdate, derive_update_id
from bot.runtime.inbound.reply import Reply
from bot.runtime.link_tokens import LINK_PATH, STOP_PATH, EmailLink, LinkTokens
from storage.database import DatabaseUnavailableError, ReadOnlyError

_GENERATED_FILE = "generated"
"""The parameter `file` for a page's generated file; for a stored one it is the id."""
MAX_OPEN_DOWNLOADS = 3
"""How many files all the links of one person can hold in memory. Further downloads wait."""

LinkEndpoint = Callable[[HttpRequest, EmailLink], Awaitable[Response]]


@dataclass
class EmailLinkPages:
    """Routes under /e/<token>/. A link that is no longer valid leads to the ordinary page."""

    actions: WebActions
    tokens: LinkTokens
    login: EmailLogin

    def __post_init__(self) -> None:
        self._app = self.actions.pages.app_context
        self._codec = self._app.renderer.codec
        self._read_as = self.actions.dispatcher.read_as
        self._download_turns: WeakValueDictionary[int, asyncio.Semaphore] = WeakValueDictionary()

    @property
    def routes(self) -> list[Route]:
        prefix = LINK_PATH + "{token}"
        return [
            Route(prefix + STOP_PATH, self._stop_mail, methods=["GET", "POST"]),
            Route(prefix + "/{path:path}", self._with_link(self._show)),
            Route(prefix + "/{path:path}", self._with_link(self._press), methods=["POST"]),
            Route(prefix, self._with_link(self._show)),  # a mail program has cut the link short
        ]

    def _with_link(self, endpoint: LinkEndpoint) -> Callable[[HttpRequest], Awaitable[Response]]:
        async def check_and_call(request: HttpRequest) -> Response:
            link = await self._verify(request)
            if link is None or link.is_expired:
                return await self._leave_old_link(request)
            return await endpoint(request, link)

        return check_and_call

    async def _leave_old_link(self, request: HttpRequest) -> Response:
        """Lead to the ordinary page; without a session, by way of a sign-in that says why."""
        path = self._ordinary_path(self._named_data(request))
        if await self.actions.sessions.find_visitor(request):
            return redirect(path)
        return redirect(f"/login?next={quote(path)}&{OLD_LINK_PARAMETER}=1")

    async def _verify(self, request: HttpRequest) -> EmailLink | None:
        verify = partial(self.tokens.verify, token=request.path_params["token"])
        return await self.actions.database.read(verify)

    def _named_data(self, request: HttpRequest) -> str:
        """Return the callback that the path names; "" if there is no such callback."""
        data = urls.to_callback_data(self._codec, "/" + request.path_params.get("path", ""))
        callback = self._codec.find(data)
        if callback is None:
            return ""
        return self._codec.encode(callback)

    def _ordinary_path(self, data: str) -> str:
        """Return the path of a callback's page for those who have a session."""
        if self._codec.find(data) is None:
            return "/"
        return urls.to_path(self._codec, data)

    def _is_open(self, link: EmailLink, data: str) -> bool:
        """Return whether the link may use this callback without a session."""
        callback = self._codec.find(data)
        return callback is not None and is_open_to_link(self._app, callback, link.subject)

    def _is_file(self, data: str) -> bool:
        return isinstance(self._codec.find(data), GetStoredFile | GetGeneratedFile)

    async def _find_own_session(self, request: HttpRequest, link: EmailLink) -> Sender | None:
        """Return the browser's user if that is the person to whom the link was sent."""
        visitor = await self.actions.sessions.find_visitor(request)
        if visitor is None:
            return None
        person_id = await self._read_as(visitor.sender, lambda request: request.actor.person_id)
        if person_id != link.recipient.person_id:
            return None
        return visitor.sender

    async def _show(self, request: HttpRequest, link: EmailLink) -> Response:
        data = self._named_data(request)
        session = await self._find_own_session(request, link)
        if "file" in request.query_params or self._is_file(data):
            return self._download(request, link, data, session or link.sender)
        if request.path_params.get("path") and not data:
            return await self._show_outdated(request, link)
        if session:
            return redirect(self._ordinary_path(data))
        return await self._show_page(request, link, data)

    async def _show_outdated(self, request: HttpRequest, link: EmailLink) -> Response:
        """Say that a button is outdated and offer "My tasks", above the link's subject."""
        translate = self._app.renderer.translator.to_plain_text
        language = Language(link.recipient.language)
        tasks_url = self._app.public_url + self._codec.paths[ShowTasks]
        tasks = RenderedButton(translate(Text("menu-tasks"), language), "", url=tasks_url)
        alert = translate(Text("button-expired"), language)
        status = Reply(RenderedScreen("", alert=alert, actions=(tasks,)), refused=True)
        return await self._show_page(request, link, "", status)

    async def _show_page(
        self, request: HttpRequest, link: EmailLink, data: str, status: Reply | None = None
    ) -> Response:
        """Show the page of `data` or else the link's subject, and the button still to press."""
        paths = []
        if data:
            paths.append(self._ordinary_path(data))
        if subject_page := find_subject_page(self._app, link.subject):
            paths.append(self._ordinary_path(self._codec.encode(subject_page)))

        def load(bot_request: Request) -> PageCard | None:
            for path in paths:
                with suppress(Refusal, ReadOnlyError):
                    card = load_card(bot_request, path, request.query_params)
                    if card.rendered.blocks:
                        return card
            return None

        card = await self._read_as(link.sender, load)
        if status:
            return await self._render(link, card, status=status)
        if card and card.is_only_file:
            return self._download(request, link, data, link.sender)
        return await self._render(link, card, wanted=data)

    async def _press(self, request: HttpRequest, link: EmailLink) -> Response:
        """Press a button that the link may use; for any other, email the sign-in code."""
        if not is_same_origin(request):
            return await self._show_page(request, link, self._named_data(request))
        data = await read_form_field(request, "data")
        if data and self._codec.find(data) is None:
            return await self._show_outdated(request, link)
        if not self._is_open(link, data):
            return await self._ask_to_sign_in(request, link, data)
        reply = await self._dispatch(link, data)
        source = reply.rendered.source
        if reply.rendered.title and not self._is_open(link, source):
            card = PageCard(reply.rendered, self._ordinary_path(data), reply.file)
            return await self._render(link, card)
        return await self._show_page(request, link, source, to_status(reply))

    async def _dispatch(self, link: EmailLink, data: str) -> Reply:
        update_id = derive_update_id(secrets.token_hex())  # the declared actions are idempotent
        chat_id = derive_update_id(link.token)
        press = ButtonPress(data, "")
        incoming = IncomingUpdate(update_id, chat_id, link.sender, press, is_from_web=True)
        try:
            reply = await self.actions.dispatcher.handle(incoming)
        except DatabaseUnavailableError:
            return self._alert(link, Text("page-busy"))
        return reply or self._alert(link, Text("flood-warning"))

    async def _ask_to_sign_in(self, request: HttpRequest, link: EmailLink, data: str) -> Response:
        """Email a sign-in code, and lead to the field for it.

        After the code, a pressed button takes effect; otherwise the link's page is opened.
        """
        pending_data = "" if self.actions.dispatcher.is_read_only_callback(data) else data
        return await self.login.ask_for_code(
            request,
            link.recipient.address,
            next_path=self._ordinary_path(data or self._named_data(request)),
            pending_data=pending_data,
        )

    def _download(
        self, request: HttpRequest, link: EmailLink, data: str, sender: Sender
    ) -> Response:
        turns = self._download_turns.setdefault(
            link.recipient.person_id, asyncio.Semaphore(MAX_OPEN_DOWNLOADS)
        )
        return QueuedResponse(turns, partial(self._load_file, request, link, data, sender))

    async def _load_file(
        self, request: HttpRequest, link: EmailLink, data: str, sender: Sender
    ) -> Response:
        find = partial(_find_file, link=link, data=data, query=dict(request.query_params))
        try:
            file = await self._read_as(sender, find)
            content = await read_content(self.actions.file_store, file, sender.address)
            return download_response(file.name, content, SECURITY_HEADERS)
        except Refusal as refusal:
            message = refusal_text(refusal)
        except (DeliveryError, RenderError) as error:
            message = failure_text(error)
        response = await self._show_page(request, link, "", self._alert(link, message))
        response.status_code = HTTPStatus.NOT_FOUND
        return response

    def _alert(self, link: EmailLink, message: Text) -> Reply:
        translate = self._app.renderer.translator.to_plain_text
        alert = translate(message, Language(link.recipient.language))
        return Reply(RenderedScreen("", alert=alert), refused=True)

    async def _render(
        self,
        link: EmailLink,
        card: PageCard | None,
        *,
        wanted: str = "",
        status: Reply | None = None,
    ) -> Response:
        """Render a card; None if the link may read nothing. `wanted` is the email's button."""
        prefix = LINK_PATH + link.token
        language = Language(link.recipient.language)
        cards = []
        shown_targets: set[str] = set()
        if card:
            cards = [card, *card.sections]
            shown_targets = card.targets

        def is_plain_link(data: str) -> bool:
            if not self._is_open(link, data):
                return False
            return self.actions.dispatcher.is_read_only_callback(data) or self._is_file(data)

        def is_code_needed(data: str) -> bool:
            return bool(data) and not self._is_open(link, data)

        def load_parts(request: Request) -> list[PageCard]:
            return [_for_link_page(request, part, prefix, is_plain_link) for part in cards]

        parts = await self._read_as(link.sender, load_parts)
        buttons: list[RenderedButton] = []
        for part in parts:
            buttons += part.rendered.all_buttons

        unpressed = None
        if wanted and not is_plain_link(wanted):
            unpressed = find_linked_button(self._codec, buttons, wanted)
        if unpressed:
            parts = [without_offered(part, unpressed) for part in parts]

        if card and not wanted:
            form_path = card.path
        else:
            form_path = self._ordinary_path(wanted)
        return self.actions.pages.render_template(
            "email_link.html",
            language,
            card=_join_parts(parts),
            status=status,
            shown_targets=shown_targets,
            prefix=prefix,
            nonce=new_form_nonce(),
            form_action=prefix + form_path,
            unpressed=unpressed,
            needs_code=card is None or is_code_needed(wanted),
            has_code_buttons=any(is_code_needed(button.data) for button in buttons),
            to_path=lambda data: prefix + urls.to_path(self._codec, data),
            is_read_only=is_plain_link,
        )

    async def _stop_mail(self, request: HttpRequest) -> Response:
        """Ask whether to stop the mail, and on POST stop it. Mail providers post too (RFC 8058)."""
        link = await self._verify(request)
        pages = self.actions.pages
        if link is None:
            language = pages.browser_language(request)
            response = pages.render_template(
                "error.html",
                language,
                heading=Text("page-link-old"),
                message=Text("email-stop-invalid"),
            )
            response.status_code = HTTPStatus.NOT_FOUND
            return response
        is_stopped = link.recipient.is_stopped
        is_busy = False
        if request.method == "POST":
            address = link.recipient.address
            now = self.actions.sessions.now()
            try:
                await self.actions.database.transaction(
                    lambda store: store.email_stops.add(address, now)
                )
                is_stopped = True
            except DatabaseUnavailableError:
                is_busy = True
        response = pages.render_template(
            "email_stop.html",
            Language(link.recipient.language),
            address=link.recipient.address,
            action=request.url.path,
            is_stopped=is_stopped,
            is_busy=is_busy,
        )
        if is_busy:
            response.status_code = HTTPStatus.SERVICE_UNAVAILABLE
        return response


def _join_parts(parts: list[PageCard]) -> PageCard | None:
    """Return the first card with the others as its sections; None if there are none."""
    if not parts:
        return None
    main_card, *sections = parts
    return replace(main_card, sections=tuple(sections))


def _for_link_page(
    request: Request, card: PageCard, prefix: str, is_open: Callable[[str], bool]
) -> PageCard:
    """Link a card's files, and drop its charts, its field and navigation that needs a session."""
    rendered = card.rendered
    stored_files = request.store.files.list_by_reference(rendered.files)
    file_names = {str(file.id): file.name for file in stored_files}
    if card.file:
        file_names[_GENERATED_FILE] = card.file.name
    blocks = [block for block in rendered.blocks if block.kind != "chart"]
    base_url = html.escape(request.app.public_url + prefix + card.path)
    for key, name in file_names.items():
        file_link = f'<a href="{base_url}?file={key}">{html.escape(name)}</a>'
        blocks.append(RenderedBlock("text", file_link))
    actions = []
    for button in rendered.actions:
        if button.kind not in {ButtonKind.BACK, ButtonKind.TAB} or is_open(button.data):
            actions.append(button)
    rendered = replace(rendered, blocks=tuple(blocks), actions=tuple(actions), document="")
    return replace(card, rendered=rendered, path=prefix + card.path, file=None, field_targets=())


def _find_file(
    request: Request, link: EmailLink, data: str, query: dict[str, str]
) -> StoredFile | TextFile | LazyFile:
    """Return a file of a record or of a page.

    Raises:
        Refusal: If there is no such file, or the page may not be read.
    """
    callback = decode_and_authorise(request, data)
    if not is_open_to_link(request.app, callback, link.subject):
        raise Refusal("button-expired")
    if isinstance(callback, GetStoredFile):
        return get_listed_file(request, callback)
    if isinstance(callback, GetGeneratedFile):
        return build_file(request, callback)
    screen = load_screen(request, urls.to_path(request.app.renderer.codec, data))
    wanted = query.get("file")  # none is named if the page is nothing but its file
    if wanted in {None, _GENERATED_FILE} and screen.file:
        return screen.file
    references = request.render(screen, request.language).files
    for file in request.store.files.list_by_reference(references):
        if wanted in {None, str(file.id)}:
            return file
    raise Refusal("record-file-is-deleted")
