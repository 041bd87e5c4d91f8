"""Routes events to handlers, authorises them and turns refusals into screens."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace

from bot.features.inbox import services as inbox
from bot.features.people.accounts.start import answer_before_consent
from bot.framework.acting import PickOrganisation
from bot.framework.app_context import AppContext
from bot.framework.callbacks import Callback
from bot.framework.confirmation import asking_first
from bot.framework.feature import Command, FreeMessage, Handler, Route
from bot.framework.forms.draft import Draft
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import InputKind
from bot.framework.forms.services import fit_to_form, load_route, save_and_show_step, show_step
from bot.framework.i18n import refusal_text
from bot.framework.permissions import is_allowed
from bot.framework.policies import authorise_form, decode_and_authorise, object_ids
from bot.framework.request import Request
from bot.framework.screen import ReplyKind, Screen, Text
from bot.framework.stamps import acting_as_shown
from bot.lib.refusal import Refusal
from bot.runtime.file_store import MAX_FILE_BYTES, is_program_name
from bot.runtime.inbound import form_input, free_messages, message_edits, other_content
from bot.runtime.inbound.events import (
    ButtonPress,
    EmailReceived,
    FileMessage,
    FormPost,
    InboundEvent,
    IncomingUpdate,
    MessageEdit,
    OtherContent,
    TextMessage,
)
from bot.runtime.inbound.form_post import handle_form_post
from bot.runtime.inbound.masking import create_mask, find_start_command

MAX_ALERT_CHARS = 200
"""Telegram's limit for the pop-up that answers a button press."""


class Router:
    """Finds the handler for an event and calls it if the user has permission."""

    def __init__(self, app_context: AppContext) -> None:
        self._app = app_context

    def route(
        self, request: Request, incoming: IncomingUpdate, draft: Draft | None, *, is_new: bool
    ) -> Screen | None:
        """Run the handler for an update and return its screen, or None for no reply.

        `draft` is the open form that a message may answer. If `is_new` is False, as for a duplicate
        update, the action is not performed and only the current state is shown. A Refusal rolls
        back the handler's changes and is returned as a screen.
        """
        if isinstance(incoming.event, EmailReceived):
            return self._handle_email(request, incoming.event)
        if request.actor.link_subject is not None:
            return self._route_link(request, incoming.event, is_new=is_new)
        return self._route_event(request, incoming, draft, is_new=is_new)

    def _route_event(
        self, request: Request, incoming: IncomingUpdate, draft: Draft | None, *, is_new: bool
    ) -> Screen | None:
        event = incoming.event
        if isinstance(event, ButtonPress):
            return self._route_press(request, event, draft, is_new=is_new)
        return self._route_input(request, incoming, draft, is_new=is_new)

    def _route_press(
        self, request: Request, press: ButtonPress, draft: Draft | None, *, is_new: bool
    ) -> Screen:
        # A button that was shown between a backup and its restore may name a reused id.
        if press.shown_at and request.store.held_messages.is_in_lost_period(press.shown_at):
            home = self._app.show_home(request, None)
            return self._with_refusal(request, home, Refusal("button-expired"))
        response = self._handle_callback(request, press.data, is_new=is_new)
        if is_new:
            form_input.leave_abandoned_prompt(request, draft, press.data, response)
        return response

    def _route_input(
        self, request: Request, incoming: IncomingUpdate, draft: Draft | None, *, is_new: bool
    ) -> Screen | None:
        """Route a command, a posted form or a message, with any secret codes in it masked."""
        draft = form_input.leave_forgotten_review(request, draft, is_new=is_new)
        event = find_start_command(request, incoming.event, draft) or incoming.event
        if isinstance(event, TextMessage | FileMessage):
            # Only the confidential handlers get the original, because they look the codes up.
            unmasked_message = self._to_message(request, event, draft)
            if response := self._handle_confidential_message(request, unmasked_message):
                return response
        mask = create_mask(request, event, draft, is_new=is_new)
        masked = mask.event(event)
        request = replace(request, has_masked_code=masked != event)
        response = self._route_masked(request, masked, draft, is_new=is_new)
        if response is None:
            return None
        if mask.has_cut_invitation and request.actor.is_organiser:
            response = response.prepend(Text("invitation-cut"))
        if mask.has_revoked_code:
            response = response.prepend(Text("code-cancelled"))
        return response

    def _route_masked(
        self, request: Request, event: InboundEvent, draft: Draft | None, *, is_new: bool
    ) -> Screen | None:
        if isinstance(event, TextMessage):
            event, draft = free_messages.rewind(request, event, draft)
        if isinstance(event, Command):
            return self._handle_command(request, event, is_new=is_new)
        if isinstance(event, MessageEdit):
            return _handle_edit(request, event) if is_new else None
        if isinstance(event, FormPost):
            return handle_form_post(request, event, is_new=is_new)
        if rejection := _rejected_file_screen(event):
            return rejection
        return self._handle_message(request, event, draft, is_new=is_new)

    def _route_link(self, request: Request, event: InboundEvent, *, is_new: bool) -> Screen:
        """Handle an event from an emailed link, which can only press buttons and gets no menu."""
        try:
            data = event.data if isinstance(event, ButtonPress) else ""
            callback = decode_and_authorise(request, data)
            route = self._app.routes[type(callback)]
            handler = route.handler if is_new else route.read_only_handler
            with acting_as_shown(request, callback, data):
                return handler(request, callback)
        except Refusal as refusal:
            return self._with_refusal(request, None, refusal)

    def _handle_callback(self, request: Request, data: str, *, is_new: bool) -> Screen:
        try:
            callback = decode_and_authorise(request, data)
        except Refusal as refusal:
            home = self._app.show_home(request, None)
            if self._app.renderer.codec.find(data) is None:
                home = self._app.offer_tasks(request, home)
            return self._with_refusal(request, home, refusal)
        route = self._app.routes[type(callback)]
        response = self._run_route(request, route, callback, data, is_new=is_new)
        # Only the card may take a notice's place. The menu stands in for one that is gone.
        is_card = not isinstance(response.source, (PickOrganisation, type(self._app.menu)))
        if route.is_answer and is_card and response.kind is ReplyKind.STEP:
            return response.shown_as(ReplyKind.CARD)
        return response

    def _run_route(
        self, request: Request, route: Route, callback: Callback, data: str, *, is_new: bool
    ) -> Screen:
        if not is_new:
            return self._show_or_home(request, route.read_only_handler, callback)
        try:
            with acting_as_shown(request, callback, data):
                return route.handler(request, callback)
        except Refusal as refusal:
            current = None
            if route.refresh:
                current = self._show_or_home(request, route.refresh, callback)
            return self._with_refusal(request, current, refusal)

    def refresh_screen(self, request: Request, data: str) -> Screen | None:
        """Return the current screen for encoded callback data, without performing its action.

        Returns None if the callback is unknown, not permitted for this user, or refused.
        """
        with suppress(Refusal):
            callback = decode_and_authorise(request, data)
            return self._app.routes[type(callback)].read_only_handler(request, callback)
        return None

    def _with_refusal(self, request: Request, current: Screen | None, refusal: Refusal) -> Screen:
        """Add a refusal to the current screen: as a pop-up or, if it is too long, as its top."""
        message = refusal_text(refusal)
        plain_text = self._app.renderer.translator.to_plain_text(message, request.language)
        fits_alert = len(plain_text) <= MAX_ALERT_CHARS
        if fits_alert:
            return replace(current or Screen(()), alert=message, is_refusal=True)
        if current is None:
            return _refusal_screen(refusal).as_note()
        return replace(current.prepend(message), is_refusal=True)

    def _show_or_home(self, request: Request, handler: Handler, callback: Callback) -> Screen:
        try:
            return handler(request, callback)
        except Refusal:
            return self._app.show_home(request, None)

    def _handle_command(self, request: Request, command: Command, *, is_new: bool) -> Screen:
        if is_new and request.actor.person_id is not None and not request.sender.session:
            request.store.drafts.close_open(request.actor.id)
        route = self._app.routes.get(command.name)
        if route is None or not is_allowed(request.actor, route.permission):
            return self._show_nearest_page(request, command)
        handler = route.handler if is_new else route.read_only_handler
        payload = form_input.write_out_links(command.payload, command.html)
        try:
            with request.savepoint():
                response = handler(request, replace(command, payload=payload))
        except Refusal as refusal:
            return self._home_with_message(request, refusal_text(refusal))
        if not (route.opens_form and command.html and is_new):
            return response
        # If an earlier draft is in the way, no form is open, and the text gets the usual offer.
        draft = request.store.drafts.find_open(request.actor.id)
        first_answer = TextMessage(command.payload, request.now, command.html)
        return self._handle_message(request, first_answer, draft, is_new=True) or response

    def _show_nearest_page(self, request: Request, command: Command) -> Screen:
        page = self._app.find_nearest_page(request, command.name)
        if page is None:
            return self._home_with_message(request, Text("command-unknown"))
        return self._handle_callback(request, self._app.renderer.codec.encode(page), is_new=False)

    def _home_with_message(self, request: Request, message: Text) -> Screen:
        """Show a message above the menu. An unregistered user gets only the greeting."""
        home = self._app.show_home(request, None)
        if request.actor.person_id is None:
            return home
        return home.prepend(message)

    def _handle_confidential_message(
        self, request: Request, message: FreeMessage | None
    ) -> Screen | None:
        if message is None:
            return None
        handlers = self._app.features.confidential_message_handlers
        response = _first_response(request, (handle(request, message) for handle in handlers))
        if response is None:
            return None
        return response.as_note()

    def _handle_message(
        self, request: Request, event: InboundEvent, draft: Draft | None, *, is_new: bool
    ) -> Screen | None:
        """Pass a message to the open form, unless there is none or it replies to a notice."""
        message = self._to_message(request, event, draft)
        if draft is None or (message and message.quote):
            return self._handle_free_message(request, event, message, is_new=is_new)
        try:
            authorise_form(request, draft.form, draft.subject)
        except Refusal as refusal:
            if is_new:
                request.store.drafts.delete(request.actor.id, draft)
            return self._home_with_message(request, refusal_text(refusal))
        stored_step = draft.step
        draft = fit_to_form(request, draft)
        if not is_new:
            return show_step(request, draft)
        draft = form_input.mark_if_late(request, draft)
        if draft.step != stored_step:  # the message does not answer what is asked now
            return save_and_show_step(request, draft)
        form = load_route(request, draft).form
        answer = _with_author_of_forward(request, event, form)
        try:
            with form_input.tracking_answer(request, answer, form, draft), request.savepoint():
                next_screen = form_input.apply_form_input(request, answer, form, draft)
                free_messages.check_is_whole(event)  # last, since a question may have a lower limit
                return next_screen
        except Refusal as refusal:
            return _refuse_form_input(request, event, message, draft, refusal)

    def _handle_email(self, request: Request, email: EmailReceived) -> Screen | None:
        """Put an email in the inbox, unless a confidential handler answers it.

        Returns None if the inbox has taken it, because its receipt goes through the outbox.
        """
        message = free_messages.to_free_message(email)
        if response := self._handle_confidential_message(request, message):
            return response
        return _run_or_explain(request, lambda: inbox.receive(request, message))

    def _to_message(
        self, request: Request, event: InboundEvent, draft: Draft | None
    ) -> FreeMessage | None:
        """Convert a message for the features' hooks, with the notice that it replies to.

        Returns None for any other event, and before the user has consented.
        """
        if request.actor.person_id is None:
            return None
        if isinstance(event, OtherContent):
            message = other_content.to_free_message(request, event)
        elif isinstance(event, TextMessage | FileMessage):
            message = free_messages.to_free_message(event)
        else:
            return None
        if isinstance(event, TextMessage) and event.files and not inbox.is_stranger(request):
            references = " ".join(file.reference for file in event.files)
            message = replace(message, content=replace(message.content, file=references))
        if event.replied_to:
            buttons = self._authorised_callbacks(request, event.replied_to.buttons)
            quote = free_messages.find_quote(request, event.replied_to, buttons, draft)
            return replace(message, quote=quote)
        return message

    def _handle_free_message(
        self, request: Request, event: InboundEvent, message: FreeMessage | None, *, is_new: bool
    ) -> Screen | None:
        if isinstance(event, TextMessage) and event.target:
            return self._handle_field(request, event, is_new=is_new)
        if not is_new:
            return self._app.show_home(request, None)
        if message is None:
            return replace(answer_before_consent(request).as_note(), is_refusal=True)
        if inbox.find_earlier_parts(request, message):
            return _add_part(request, event, message)
        response = _first_response(request, self._try_handlers(request, event, message))
        is_album = isinstance(event, FileMessage) and bool(event.album) and not message.quote
        # The files of an album share one reply, unless that must stay as it is.
        if response is None or (is_album and not response.kind.is_permanent):
            return response
        return response.as_note()  # the screen above keeps its buttons

    def _try_handlers(
        self, request: Request, event: InboundEvent, message: FreeMessage
    ) -> Iterator[Screen | None]:
        """Yield the response of the screen's text handler, then of each message handler."""
        _queue_downloads(request, event, message)
        if isinstance(event, OtherContent):  # its description is nobody's words
            yield (
                inbox.receive(request, message) if message.quote else inbox.offer(request, message)
            )
        if isinstance(event, TextMessage) and not message.quote:
            target = request.store.drafts.find_text_target(request.actor.id)
            if target:
                asked_at = request.store.drafts.find_text_target_time(request.actor.id)
                answer = replace(message, is_late=form_input.is_late(request, asked_at))
                yield self._run_text_handler(request, target, answer)
        for handle in self._app.features.message_handlers:
            yield handle(request, message)

    def _handle_field(self, request: Request, event: TextMessage, *, is_new: bool) -> Screen:
        """Pass the text of a screen's web field to that screen's handler, and to no other."""
        message = free_messages.to_free_message(event)
        if is_new:
            response = self._run_text_handler(request, event.target, message)
        else:
            response = self.refresh_screen(request, event.target)
        return response or Screen((Text("button-expired"),), is_refusal=True)

    def _run_text_handler(
        self, request: Request, target: str, message: FreeMessage
    ) -> Screen | None:
        """Pass a text to the handler of a screen's encoded `TextInput.target`, if the user may."""
        try:
            callback = decode_and_authorise(request, target)
        except Refusal:
            return None
        handle = self._app.features.text_handlers.get(type(callback))
        if handle is None:
            return None

        def handle_text() -> Screen | None:
            with asking_first(request, object_ids(callback)):  # a text cannot agree, so is refused
                return handle(request, callback, message)

        return _run_or_explain(request, handle_text)

    def _authorised_callbacks(self, request: Request, buttons: Iterable[str]) -> Iterable[Callback]:
        """Yield the callbacks of those encoded buttons that the user may press."""
        for data in buttons:
            with suppress(Refusal):
                yield decode_and_authorise(request, data)


def _handle_edit(request: Request, edit: MessageEdit) -> Screen:
    """Answer an edited message. If that changes nothing, the screen above keeps its buttons."""
    if request.actor.person_id is None:
        return Screen((Text("edit-ignored"),), kind=ReplyKind.NOTE)
    try:
        with request.savepoint():
            return message_edits.handle_edit(request, edit.message)
    except Refusal as refusal:
        return _refusal_screen(refusal).as_note()


def _with_author_of_forward(request: Request, event: InboundEvent, form: Form) -> InboundEvent:
    """Name the author in a forward that becomes a member's message or comment.

    Staff are left to word their own announcements, and a plain answer such as a name stays plain.
    """
    takes_message = any(question.input_kind is InputKind.FORMATTED for question in form.questions)
    if request.actor.is_organiser or not takes_message:
        return event
    if isinstance(event, TextMessage) and event.forwarded_from:
        return replace(
            event, html=inbox.mark_as_forwarded(request, event.html, event.forwarded_from)
        )
    if isinstance(event, FileMessage) and event.forwarded_from:
        caption = inbox.mark_as_forwarded(request, event.caption, event.forwarded_from)
        return replace(event, caption=caption)
    return event


def _queue_downloads(request: Request, event: InboundEvent, message: FreeMessage) -> None:
    """Register the files of a message that no form has taken."""
    files: Iterable[FileMessage] = ()
    if isinstance(event, FileMessage):
        files = [event]
    elif isinstance(event, TextMessage) and message.content.file:
        files = event.files
    for file in files:
        # One that is too large to download can still be passed on within Telegram.
        capped = replace(file, size=min(file.size, MAX_FILE_BYTES))
        form_input.queue_download(request, capped, owner_id=request.actor.id)


def _add_part(request: Request, event: InboundEvent, message: FreeMessage) -> Screen | None:
    """Add to an album or a long paste. The answer to its first part stands, unless this fails."""

    def add() -> None:
        _queue_downloads(request, event, message)
        inbox.add_part(request, message)

    return _run_or_explain(request, add)


def _refuse_form_input(
    request: Request,
    event: InboundEvent,
    message: FreeMessage | None,
    draft: Draft,
    refusal: Refusal,
) -> Screen:
    """Ask the form's question again, and offer to send on a message of the wrong kind."""
    if message is not None and isinstance(refusal, form_input.WrongKindError):
        with suppress(Refusal), request.savepoint():  # a stranger, for one, cannot send files
            _queue_downloads(request, event, message)
            offer = inbox.offer_in_form(request, message)
            step = show_step(request, draft).prepend(refusal_text(refusal), *offer.blocks)
            return replace(step.append_buttons(*offer.buttons), is_refusal=True)
    return show_step(request, draft, refusal=refusal)


def _rejected_file_screen(event: InboundEvent) -> Screen | None:
    """Refuse a file that is named like a program; return None for any other event.

    Only the name can be checked now. The content is checked when it has been downloaded.
    """
    if not isinstance(event, FileMessage) or not is_program_name(event.name):
        return None
    text = Text.of("file-wrong-content", name=event.name)
    return Screen((text,), kind=ReplyKind.PERMANENT_NOTE, is_refusal=True)


def _first_response(request: Request, responses: Iterator[Screen | None]) -> Screen | None:
    """Return the first screen that the handlers give, or None if all of them decline.

    `responses` must be lazy, so that each handler is called here, within the savepoint, and only if
    those before it have declined. A Refusal rolls them all back and is returned as a screen.
    """

    def find() -> Screen | None:
        for response in responses:
            if response is not None:
                return response
        return None

    return _run_or_explain(request, find)


def _run_or_explain(request: Request, handle: Callable[[], Screen | None]) -> Screen | None:
    """Return a handler's screen. If it refuses, undo its work and return the reason."""
    try:
        with request.savepoint():
            return handle()
    except Refusal as refusal:
        return _refusal_screen(refusal)


def _refusal_screen(refusal: Refusal) -> Screen:
    return Screen((refusal_text(refusal),), is_refusal=True)
