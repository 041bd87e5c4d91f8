"""POST endpoints for buttons: dispatch, then redirect to the reply."""

from __future__ import annotations

import html
import secrets
from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial

from starlette.requests import Request
from starlette.responses import Response

from bot.channels.web.cards import PageCard
from bot.channels.web.form_view import without_chat_step
from bot.channels.web.navigation import Viewer, basic_viewer
from bot.channels.web.redirects import (
    find_destination,
    find_open_page,
    is_replaced,
    referring_url,
    returns_to_origin,
    to_status,
    without_actions,
)
from bot.channels.web.rendering import PageRenderer, page_message_id, session_chat_id
from bot.channels.web.screen_cache import SavedReply
from bot.channels.web.security_headers import redirect
from bot.channels.web.sessions import SessionGuard, Visitor, read_form, read_form_field
from bot.channels.web.unfinished_acts import with_outcome_on_top
from bot.channels.web.urls import form_path, to_path
from bot.features.people.callbacks import GiveConsent
from bot.framework.callbacks import read_stamp
from bot.framework.feature import Command
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.forms.draft import Draft
from bot.framework.forms.services import get_resumable_draft
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import Text
from bot.lib.refusal import Refusal
from bot.runtime.file_store import FileStore
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.inbound.events import (
    ButtonPress,
    InboundEvent,
    IncomingUpdate,
    TextMessage,
    derive_update_id,
)
from bot.runtime.inbound.reply import Reply
from storage.database import Database, DatabaseUnavailableError

_START_LINK_PATH = "/c/start/"
_SECTION_FIELD_PREFIX = "typed:"
"""Followed by its target, it names a section's field that is saved with the page."""


@dataclass
class WebActions:
    """Converts submitted HTML forms into incoming events."""

    dispatcher: Dispatcher
    database: Database
    pages: PageRenderer
    sessions: SessionGuard
    file_store: FileStore

    async def redirect_with_alert(
        self, request: Request, visitor: Visitor, message: Text, *, path: str = ""
    ) -> Response:
        """Show `message` once at `path` or on the page that was posted from; keep typed text."""
        viewer = await self.pages.read_as(visitor, basic_viewer)
        return await self._return_with_text(
            request, visitor, self.alert_reply(viewer, message), path
        )

    async def _return_with_text(
        self,
        request: Request,
        visitor: Visitor,
        reply: Reply,
        path: str = "",
        saved_targets: Collection[str] = (),
    ) -> Response:
        """Show a reply as the status of the page, and put unsaved text back into its field."""
        viewer = await self.pages.read_as(visitor, basic_viewer)
        typed_text = await read_form_field(request, "typed")
        entered = {await read_form_field(request, "target"): typed_text}
        for target, text in (await _read_section_fields(request)).items():
            if target not in saved_targets:
                entered[target] = text
        status = SavedReply(reply, viewer.access, entered=entered)
        self.pages.screens.set_status(visitor.session_key, status)
        return redirect(path or referring_url(request))

    def alert_reply(self, viewer: Viewer, message: Text) -> Reply:
        alert = self.pages.app_context.renderer.translator.to_plain_text(message, viewer.language)
        return Reply(RenderedScreen("", alert=alert), refused=True)

    async def submit_button(self, request: Request, visitor: Visitor) -> Response:
        """Run the posted callback or command and redirect to the resulting screen.

        Text in the screen's own field is handled first. If it is not accepted, nothing is pressed.
        The field of a `Choice` is handled even if it is empty, which clears the value.
        """
        if command := await read_form_field(request, "command"):
            name, _, code = command.partition(" ")
            return await self._dispatch(request, visitor, Command(name, code))
        csrf_token = await read_form_field(request, "page")
        data = await read_form_field(request, "data")
        stamp = read_stamp(data)
        data = data.removesuffix(stamp) + await read_form_field(request, "date") + stamp
        if response := await self._save_section_fields(request, visitor, data):
            return response
        target = await read_form_field(request, "target")
        text = await read_form_field(request, "typed")
        if target and (text or await read_form_field(request, "may_be_empty")):
            markup = html.escape(text, quote=False)
            message = TextMessage(text, self.sessions.now(), markup, target=target)
            reply = await self.handle(request, visitor, message)
            is_accepted = not reply.refused and (reply.takes_text or reply.rendered.source)
            is_other_button_pressed = data not in {"", target}
            if is_accepted and not is_other_button_pressed:
                return await self.redirect_to_reply(request, visitor, reply)
            if reply.refused or not reply.takes_text:
                return await self._return_with_text(request, visitor, reply)
        event = ButtonPress(data or target, "", message_id=page_message_id(csrf_token))
        reply = await self.handle(request, visitor, event)
        is_consent = isinstance(self.pages.app_context.renderer.codec.find(data), GiveConsent)
        has_pending_step = visitor.next_path != "/" or visitor.pending_data
        if is_consent and has_pending_step and not reply.refused:
            return await self.continue_after_sign_in(request, visitor)
        return await self.redirect_to_reply(request, visitor, reply)

    async def _save_section_fields(
        self, request: Request, visitor: Visitor, data: str
    ) -> Response | None:
        """Handle the fields that are saved with the page; return None if `data` is still to press.

        It is not if a text is refused, or if it is only a field's own button or a link.
        """
        texts = await _read_section_fields(request)
        replies: dict[str, Reply] = {}
        for target, text in texts.items():
            if not text:
                continue
            markup = html.escape(text, quote=False)
            message = TextMessage(text, self.sessions.now(), markup, target=target)
            reply = await self.handle(request, visitor, message)
            if reply.refused:
                return await self._return_with_text(request, visitor, reply, saved_targets=replies)
            replies[target] = reply
        if replies and data in {"", *texts}:
            last_reply = list(replies.values())[-1]
            return await self.redirect_to_reply(request, visitor, replies.get(data, last_reply))
        if texts and self.dispatcher.is_read_only_callback(data):
            return redirect(to_path(self.pages.app_context.renderer.codec, data))
        return None

    async def continue_after_sign_in(self, request: Request, visitor: Visitor) -> Response:
        """Set the session cookie, and do what the visitor signed in for.

        If they have yet to consent, that waits in the cookie. A start link asks for consent itself.
        """
        viewer = await self.pages.read_as(visitor, basic_viewer)
        if not (viewer.is_registered or visitor.next_path.startswith(_START_LINK_PATH)):
            response = redirect("/")
            self.sessions.auth.set_session_cookie(response, visitor)
            return response
        arrived = replace(visitor, next_path="/", pending_data="")
        response = redirect(visitor.next_path)
        if viewer.is_registered and visitor.pending_data:
            reply = await self.handle(request, arrived, ButtonPress(visitor.pending_data, ""))
            add_outcome = partial(with_outcome_on_top, reply=reply, data=visitor.pending_data)
            reply = await self.pages.read_as(arrived, add_outcome)
            response = await self.redirect_to_reply(request, arrived, reply, visitor.next_path)
        self.sessions.auth.set_session_cookie(response, arrived)
        return response

    async def _dispatch(self, request: Request, visitor: Visitor, event: InboundEvent) -> Response:
        reply = await self.handle(request, visitor, event)
        return await self.redirect_to_reply(request, visitor, reply)

    async def handle(self, request: Request, visitor: Visitor, event: InboundEvent) -> Reply:
        """Run the handler and commit. The reply is only an alert if the database is busy."""
        form = await read_form(request)
        fingerprint = "".join(f"{name}={value};" for name, value in form.multi_items())
        pressed = event.data if isinstance(event, ButtonPress) else type(event).__name__
        fingerprint += request.url.query + pressed  # one post may make several events
        if isinstance(event, TextMessage):
            fingerprint += event.target
        if self.dispatcher.is_confidential(event):  # its hash is stored; votes are idempotent
            fingerprint = secrets.token_hex()
        try:
            reply = await self.dispatcher.handle(build_incoming(visitor, event, fingerprint))
        except DatabaseUnavailableError:
            viewer = await self.pages.read_as(visitor, basic_viewer)
            return self.alert_reply(viewer, Text("page-busy"))
        return reply or Reply(RenderedScreen(""))

    async def redirect_to_reply(
        self, request: Request, visitor: Visitor, reply: Reply, referrer: str = "", origin: str = ""
    ) -> Response:
        """Redirect to the page that shows a reply. One without text stays on the same page.

        Args:
            referrer: Stands in for the page that was posted from.
            origin: The page to return to in the end; by default, where these steps were begun.
        """
        screens = self.pages.screens
        response = redirect("/")
        visitor = await self.sessions.refresh_session(visitor, response)
        viewer = await self.pages.read_as(visitor, basic_viewer)
        referrer = referrer or referring_url(request)
        confirmation = screens.find(visitor.session_key, viewer.access, referrer.partition("?")[0])
        origin = origin or (confirmation.origin if confirmation else referrer)
        source = self.pages.app_context.renderer.codec.find(reply.rendered.source)
        if isinstance(source, ResumeForm) and (draft := await self.find_draft(visitor, source)):
            return await self.redirect_to_form(visitor, reply, draft, origin=origin)
        url: str | None = referrer
        is_after_edit = confirmation is not None and confirmation.is_on_edit_form
        returns = partial(returns_to_origin, reply=reply, origin=origin)
        if is_after_edit and await self.pages.read_as(visitor, returns):
            url = origin
            reply = without_actions(reply)
        elif reply.rendered.blocks:
            find_url = partial(find_destination, reply=reply, origin=origin)
            url = await self.pages.read_as(visitor, find_url)
            if url and is_replaced(self.pages.app_context.renderer.codec, reply, url):
                reply = without_actions(reply)
        if url:
            find_page = partial(find_open_page, url=url, reply=reply, origin=origin)
            open_url = await self.pages.read_as(visitor, find_page)
            if open_url != url:
                url = open_url
                reply = without_actions(reply)
        if reply.has_secret:  # a status is shown once, and "Back" must not reveal the choice
            screens.discard(visitor.session_key)
            url = url or "/"
        if url:
            status = SavedReply(to_status(reply), viewer.access, url)
            screens.set_status(visitor.session_key, status)
        else:
            url = screens.add(visitor.session_key, SavedReply(reply, viewer.access, origin))
            if download_path := PageCard(reply.rendered, url, reply.file).download_path:
                no_text = Reply(RenderedScreen(""))
                status = SavedReply(no_text, viewer.access, download_path=download_path)
                screens.set_status(visitor.session_key, status)
        response.headers["location"] = url
        return response

    async def find_draft(self, visitor: Visitor, address: ResumeForm) -> Draft | None:
        """Return the visitor's draft of a form if they may still submit it."""
        load = partial(
            get_resumable_draft, form_name=address.form_name, subject_id=address.form_subject
        )
        with suppress(Refusal):
            return await self.pages.read_as(visitor, load)
        return None

    async def redirect_to_form(
        self,
        visitor: Visitor,
        reply: Reply,
        draft: Draft,
        *,
        origin: str = "",
        entered: Mapping[str, str] = {},
    ) -> Response:
        """Redirect to the page of a draft, which shows the reply above its fields."""
        screens = self.pages.screens
        path = form_path(draft.form, draft.subject)
        access = (await self.pages.read_as(visitor, basic_viewer)).access
        reply = await self.pages.dispatcher.rehearse_as(
            visitor.sender, partial(without_chat_step, draft=draft, reply=reply)
        )
        if not origin and (previous := screens.find(visitor.session_key, access, path)):
            origin = previous.origin
        is_edit = self.pages.app_context.forms[draft.form].form.is_edit
        saved = SavedReply(reply, access, origin, entered, draft.version, is_on_edit_form=is_edit)
        return redirect(screens.add(visitor.session_key, saved, path))


async def _read_section_fields(request: Request) -> dict[str, str]:
    """Return the text of each field that is saved with the page, by its target."""
    texts = {}
    for name in await read_form(request):
        if name.startswith(_SECTION_FIELD_PREFIX):
            texts[name.removeprefix(_SECTION_FIELD_PREFIX)] = await read_form_field(request, name)
    return texts


def build_incoming(visitor: Visitor, event: InboundEvent, fingerprint: str = "") -> IncomingUpdate:
    """Wrap a web event for the dispatcher.

    The update id is a hash of the session key and `fingerprint`, so a form submitted twice is
    handled once.
    """
    update_id = derive_update_id(f"{visitor.session_key}:{fingerprint}")
    chat_id = session_chat_id(visitor)
    return IncomingUpdate(update_id, chat_id, visitor.sender, event, is_from_web=True)
