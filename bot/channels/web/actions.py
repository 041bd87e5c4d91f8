"""POST endpoints for buttons, text and uploads: dispatch, cache the reply, redirect."""

from __future__ import annotations

import html
import re
from dataclasses import replace
from datetime import datetime
from hashlib import sha256
from typing import TYPE_CHECKING, TypeGuard
from urllib.parse import urlsplit

from starlette.datastructures import UploadFile

from bot.channels.web.files import can_send_as_photo, find_upload_error
from bot.channels.web.login import read_form_field
from bot.channels.web.rendering import page_message_id, session_chat_id
from bot.core.file_store import MAX_FILE_BYTES
from bot.core.inbound.events import ButtonPress, FileMessage, IncomingUpdate, TextMessage
from bot.ui.feature import Command
from bot.ui.forms.callbacks import FinishParts
from bot.ui.parsing.text import MAX_MESSAGE_UTF16_UNITS
from bot.ui.request import Sender
from storage.database import DatabaseUnavailableError

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.requests import Request
    from starlette.responses import Response

    from bot.channels.web.auth import Visitor
    from bot.channels.web.login import SessionGuard
    from bot.channels.web.rendering import PageRenderer
    from bot.channels.web.screen_cache import ScreenCache
    from bot.core.file_store import FileStore
    from bot.core.inbound.dispatch import Dispatcher
    from bot.core.inbound.events import InboundEvent
    from bot.core.inbound.reply import Reply
    from storage.database import Database
    from storage.store import Store

_COMPLETION_INDEX = 1_000
"""Event index of the automatic "done" callback that follows a form's files."""

_MAX_REFILLED_CHARS = 4 * MAX_MESSAGE_UTF16_UNITS
"""Characters of a refused text that are put back into its field for the user to shorten."""

_COMMAND = re.compile(r"/([a-z_]+)(?: (.*))?")


class WebActions:
    """Converts submitted HTML forms into incoming events."""

    def __init__(
        self,
        dispatcher: Dispatcher,
        database: Database,
        pages: PageRenderer,
        sessions: SessionGuard,
        file_store: FileStore,
        screens: ScreenCache,
        *,
        on_commit: Callable[[], None],
    ) -> None:
        self._dispatcher = dispatcher
        self._database = database
        self._pages = pages
        self._sessions = sessions
        self._file_store = file_store
        self._screens = screens
        self._on_commit = on_commit
        self._last_message_id = 0

    async def refuse_invalid_form(self, request: Request, visitor: Visitor) -> Response:
        """Redirect with a "page is out of date" alert after a failed CSRF check."""
        return await self.redirect_with_alert(request, visitor, "page-out-of-date")

    async def refuse_long_text(self, request: Request, visitor: Visitor) -> Response:
        """Redirect to the current screen with an alert that states the length limit."""
        return await self.redirect_with_alert(
            request, visitor, "text-too-long", limit=MAX_MESSAGE_UTF16_UNITS
        )

    async def handle_unknown_path(self, request: Request, visitor: Visitor) -> Response:
        """Redirect to the current screen with a "no such page" alert."""
        return await self.redirect_with_alert(request, visitor, "page-none-such")

    async def redirect_with_alert(
        self, request: Request, visitor: Visitor, key: str, *, path: str = "/now", **params: object
    ) -> Response:
        """Redirect to `path` and show the locale message `key` once, keeping any typed text."""
        viewer, entered_text = (
            await self._pages.load_basic_viewer(visitor, request),
            await read_form_field(request, "text"),
        )
        alert = self._pages.translate(key, viewer.language, **params)
        self._screens.set_alert(
            visitor.session_key, alert, entered_text=entered_text[:_MAX_REFILLED_CHARS]
        )
        return self._pages.embedding.redirect(path)

    async def submit_button(self, request: Request, visitor: Visitor) -> Response:
        """Run the posted callback or command and redirect to the resulting screen."""
        if command := await read_form_field(request, "command"):
            name, _, code = command.partition(" ")
            return await self._dispatch_event(request, visitor, Command(name, code))
        csrf_token, data = (
            await read_form_field(request, "page"),
            await read_form_field(request, "data"),
        )
        event = ButtonPress(data, "", message_id=page_message_id(csrf_token))
        return await self._dispatch_event(request, visitor, event, callback_data=data)

    async def submit_message(self, request: Request, visitor: Visitor) -> Response:
        """Handle posted text, a date or files like a chat message; redirect to the reply."""
        text = await read_form_field(request, "text") or _format_picked_date(
            await read_form_field(request, "at")
        )
        uploads = [
            value for value in (await request.form()).getlist("file") if _is_uploaded_file(value)
        ]
        if uploads:
            viewer = await self._pages.load_viewer(visitor, request, "")
            if error_key := await find_upload_error(
                uploads, viewer, self._database, self._sessions.now()
            ):
                return await self.redirect_with_alert(request, visitor, error_key)
            return await self._submit_files(request, visitor, text, uploads)
        if match := _COMMAND.fullmatch(text):
            return await self._dispatch_event(request, visitor, Command(match[1], match[2] or ""))
        event = TextMessage(
            text, self._sessions.now(), html.escape(text, quote=False), self._next_message_id()
        )
        is_search = "find" in await request.form()
        event = replace(event, is_search=is_search, draft_version=await _draft_version(request))
        response = await self._dispatch_event(request, visitor, event, entered_text=text)
        return await self._complete_answer(request, visitor, response)

    async def _submit_files(
        self, request: Request, visitor: Visitor, text: str, uploads: list[UploadFile]
    ) -> Response:
        """Dispatch the files one by one, like an album, with the text as the first caption."""
        album = f"page {self._next_message_id()}" if len(uploads) > 1 else ""
        for index, file in enumerate(uploads):
            event = replace(
                await self._save_upload(visitor, file),
                album=album,
                message_id=self._next_message_id(),
            )
            if index == 0:
                caption = html.escape(text, quote=False)
                event = replace(event, caption=caption, draft_version=await _draft_version(request))
            response = await self._dispatch_event(
                request, visitor, event, entered_text=text, event_index=index
            )
            if self._screens.has_error(visitor.session_key):
                return response
        return await self._complete_answer(request, visitor, response)

    async def _complete_answer(
        self, request: Request, visitor: Visitor, response: Response
    ) -> Response:
        """Press the "done" button of a multi-part answer: a web form sends all parts at once."""
        data = self._screens.find_callback_data(visitor.session_key, FinishParts.TAG)
        if not data or self._screens.has_error(visitor.session_key):
            return response
        return await self._dispatch_event(
            request, visitor, ButtonPress(data, ""), event_index=_COMPLETION_INDEX
        )

    def _next_message_id(self) -> int:
        """Return an increasing synthetic id, since web input has no message ids."""
        self._last_message_id = max(
            self._last_message_id + 1, int(self._sessions.now().timestamp() * 1_000_000)
        )
        return self._last_message_id

    async def _save_upload(self, visitor: Visitor, upload: UploadFile) -> FileMessage:
        """Save an upload; an empty or oversized one is left unsaved for the form to refuse."""
        content, name = await upload.read(MAX_FILE_BYTES + 1), (upload.filename or "")[-100:]
        person = await self._database.read(
            lambda store: store.people.find_by_address(visitor.address)
        )
        is_acceptable = person is not None and 0 < len(content) <= MAX_FILE_BYTES
        kind, owner_id = (
            "photo" if can_send_as_photo(content) else "document",
            person.id if person else None,
        )
        reference = "document:none"
        if is_acceptable:
            reference = await self._file_store.add(name, content, kind, owner_id=owner_id)
        return FileMessage(reference, name, len(content))

    async def _dispatch_event(
        self,
        request: Request,
        visitor: Visitor,
        event: InboundEvent,
        *,
        callback_data: str = "",
        entered_text: str = "",
        event_index: int = 0,
    ) -> Response:
        """Run the handler, cache its reply and redirect to the page that shows it.

        `event_index` keeps the events of one submission from being treated as duplicates.
        """
        form = await request.form()
        fingerprint = "".join(f"{name}={value};" for name, value in form.multi_items())
        fingerprint += f"{request.url.query}{event_index or ''}"
        try:
            reply = await self._dispatcher.handle(
                build_incoming(request, visitor, event, fingerprint)
            )
        except DatabaseUnavailableError:
            return await self.redirect_with_alert(request, visitor, "page-busy")
        self._on_commit()
        response = self._pages.embedding.redirect("/now#main")
        if reply is not None:
            visitor = await self._sessions.refresh_session(visitor, response)
            if await self._save_reply(
                request, visitor, reply, callback_data=callback_data, entered_text=entered_text
            ):
                response.headers["location"] = self._referring_path(request)
        return response

    def _referring_path(self, request: Request) -> str:
        path = urlsplit(request.headers.get("referer", "")).path
        is_local = path.startswith(f"{self._pages.embedding.base_path}/") and "//" not in path
        return path if is_local else f"{self._pages.embedding.base_path}/now#main"

    async def _save_reply(
        self,
        request: Request,
        visitor: Visitor,
        reply: Reply,
        *,
        callback_data: str,
        entered_text: str,
    ) -> bool:
        """Cache the reply; if it only changes a notice's buttons, save them and return True."""
        notice_id = request.query_params.get("notice", "")
        if not (notice_id.isdecimal() and reply.rendered.has_only_buttons):
            is_registered = (await self._pages.load_basic_viewer(visitor, request)).is_registered
            self._screens.save_reply(
                visitor.session_key,
                reply,
                is_registered=is_registered,
                callback_data=callback_data,
                entered_text=entered_text,
            )
            return False

        def update_buttons(store: Store) -> None:
            if person := store.people.find_by_address(visitor.address):
                store.notices.update_buttons(int(notice_id), person.id, reply.rendered.buttons)

        await self._database.transaction(update_buttons)
        self._screens.set_alert(visitor.session_key, reply.rendered.alert)
        return True


def _is_uploaded_file(value: object) -> TypeGuard[UploadFile]:
    """Exclude the empty entry that browsers send for an unused file input."""
    return isinstance(value, UploadFile) and bool(value.filename)


async def _draft_version(request: Request) -> int:
    """Return the draft version that the page was rendered for; 0 if there was no form."""
    version = await read_form_field(request, "draft")
    return int(version) if version.isdecimal() else 0


def _format_picked_date(iso_value: str) -> str:
    """Convert a date picker's value to the format that users type; "" if it is invalid."""
    try:
        picked = datetime.fromisoformat(iso_value)
    except ValueError:
        return ""
    return f"{picked:%d.%m.%Y %H:%M}" if "T" in iso_value else f"{picked:%d.%m.%Y}"


def build_incoming(
    request: Request, visitor: Visitor, event: InboundEvent, fingerprint: str = ""
) -> IncomingUpdate:
    """Wrap a web event for the dispatcher.

    The update id is a hash of the session key and `fingerprint`, so a form submitted twice is
    handled once.
    """
    accept_language = request.headers.get("accept-language", "")
    update_id = int.from_bytes(sha256(f"{visitor.session_key}:{fingerprint}".encode()).digest()[:7])
    sender = Sender(visitor.address, visitor.name, accept_language)
    return IncomingUpdate(update_id, session_chat_id(visitor), sender, event, is_from_web=True)
