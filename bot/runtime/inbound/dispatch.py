"""Handles each incoming update in one transaction and turns errors into an apology."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import partial
from traceback import format_tb
from typing import TypeVar

import structlog
from cachetools import FIFOCache

from bot.features.groups import events as groups
from bot.features.groups.models import GroupCommand, GroupEvent, GroupPress
from bot.framework.app_context import AppContext
from bot.framework.email_links import load_link_actor
from bot.framework.feature import Command
from bot.framework.forms.draft import Draft
from bot.framework.forms.kept_readings import KeptReadings, ReadingNeededError
from bot.framework.i18n import Language, language_from_code
from bot.framework.messages import ERROR_NOTICE
from bot.framework.permissions import Actor, Permission, load_actor
from bot.framework.records.copies import reopen_address
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context, Request, Sender
from bot.framework.screen import Marker, ReplyKind, Screen, Text, screen
from bot.lib.address import EMAIL, Address, telegram_address
from bot.runtime.inbound.cards import keep_news, keep_receipt
from bot.runtime.inbound.events import (
    ButtonPress,
    EmailReceived,
    InboundEvent,
    IncomingUpdate,
    OtherContent,
    ReachabilityChange,
    TextMessage,
    max_text_length,
    text_length,
)
from bot.runtime.inbound.free_messages import FirstPartTracker, PasteTracker
from bot.runtime.inbound.quick_presses import Haste, QuickPressGuard
from bot.runtime.inbound.reply import (
    Reply,
    build_secret_receipt,
    choose_kind,
    describe_card,
    track_cards,
    track_text_target,
)
from bot.runtime.inbound.router import MAX_ALERT_CHARS, Router
from bot.runtime.inbound.throttling import Throttle, ThrottleDecision
from bot.runtime.inbound.viewports import ViewportTracker
from bot.runtime.metrics import UpdateMetrics
from storage.database import Database, DatabaseUnavailableError, is_unavailable
from storage.store import Store

T = TypeVar("T")

_MAX_INTERRUPTIONS = 3
"""How often a transaction is rolled back for a reading. After that, it reads by itself."""
_HASTE_TEXTS = {
    Haste.SECOND_TAP: Text("press-again"),
    Haste.EARLIER_MARKS: Text("press-marks-changed"),
    Haste.UNCOUNTED_MARK: Text("press-mark-uncounted"),
}

log = structlog.get_logger(__name__)


@dataclass(frozen=True)
class _Admission:
    """An update that has passed the flood limit and the guard against quick presses."""

    incoming: IncomingUpdate
    """With the whole text so far, if it is a part of a paste."""
    request: Request
    haste: Haste | None


@dataclass
class _Progress:
    """What the handling of an update keeps when its transaction is rolled back for a reading."""

    readings: KeptReadings = field(default_factory=KeptReadings)
    admission: _Admission | None = None
    """No rollback reaches the trackers and the limit, so they are asked only once."""


class Dispatcher:
    """The entry point for all channels: identifies the user, throttles, routes, renders."""

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        *,
        now: Callable[[], datetime],
        throttle: Throttle,
        quick_presses: QuickPressGuard,
        bot_id: int,
        metrics: UpdateMetrics,
    ) -> None:
        """Set up the dispatcher of one channel.

        Args:
            now: Read once in each transaction, after it has begun.
            bot_id: The scope within which update ids are unique.
        """
        self._database = database
        self._app = app_context
        self._router = Router(app_context)
        self._now = now
        self._throttle = throttle
        self._pastes = PasteTracker()
        self._first_parts = FirstPartTracker()
        self._quick_presses = quick_presses
        self._viewports = ViewportTracker()
        self._last_pressed_at: FIFOCache[Address, datetime] = FIFOCache(maxsize=1_000)
        self._bot_id = bot_id
        self._metrics = metrics

    async def handle(self, incoming: IncomingUpdate, *, track_reply: bool = False) -> Reply | None:
        """Process an update, commit, and return the reply to send, or None for no reply.

        A duplicate update only shows the current state. If a handler raises unexpectedly, its
        changes are rolled back, organisers are notified, and the reply is an apology with an error
        code. With `track_reply`, the transaction also records that the chat is owed a reply,
        unless the outbox already has a copy of it.

        Raises:
            DatabaseUnavailableError: If the database is locked or cannot be written to.
        """
        with self._metrics.duration.time():
            try:
                with self._metrics.errors.count_exceptions(Exception):
                    return await self._prepare_and_commit(incoming, track_reply=track_reply)
            except DatabaseUnavailableError:
                self._throttle.forgive(incoming.sender.address)
                raise
            except Exception as error:  # noqa: BLE001 - any bug must end in an apology
                apologise = partial(self._handle_error, incoming, error)
                return await self._commit(apologise, incoming, track_reply=track_reply)

    async def _prepare_and_commit(
        self, incoming: IncomingUpdate, *, track_reply: bool
    ) -> Reply | None:
        """Commit an update, with its download and its long readings made outside a transaction."""
        download = await self._prepare_download(incoming)
        readings = KeptReadings(may_interrupt=True)
        progress = _Progress(readings)
        process = partial(self._process, incoming=incoming, download=download, progress=progress)
        for _ in range(_MAX_INTERRUPTIONS):
            try:
                return await self._commit(process, incoming, track_reply=track_reply)
            except ReadingNeededError as needed:
                await readings.read_aside(needed.calls)
        readings.may_interrupt = False
        return await self._commit(process, incoming, track_reply=track_reply)

    async def _prepare_download(self, incoming: IncomingUpdate) -> Screen | None:
        """Return the screen with the file that an update asks for, made on the read connection.

        The transaction checks the user's rights and limit again, and only then answers with it.
        """
        event = incoming.event
        route = None
        pressed_id = None
        if isinstance(event, Command):
            route = self._app.routes.get(event.name)
        elif isinstance(event, ButtonPress):
            callback = self._app.renderer.codec.find(event.data)
            route = self._app.routes[type(callback)] if callback else None
            pressed_id = event.message_id
        if not (route and route.is_download):
            return None
        if not self._throttle.may_allow(incoming.sender.address, incoming.chat_id, pressed_id):
            return None
        response = await self.read_as(
            incoming.sender,
            lambda request: self._router.route(request, incoming, None, is_new=False),
        )
        return response if response and response.file else None

    async def _commit(
        self,
        process: Callable[[Store], Reply | None],
        incoming: IncomingUpdate,
        *,
        track_reply: bool,
    ) -> Reply | None:
        """Run `process` in a transaction, and return its reply once that has been committed."""

        def unit(store: Store) -> Reply | None:
            reply = process(store)
            if track_reply and reply and not reply.receipt_ids:
                store.handled_updates.add_pending_reply(
                    incoming.chat_id, incoming.update_id, reply.language
                )
            return reply

        reply = await self._database.transaction(unit)
        self._metrics.committed.inc()
        if reply and not reply.is_for_hasty_press:
            self._quick_presses.remember(incoming, reply)
        if reply and reply.has_secret:
            # The write-ahead log has the secret votes both before and after this one was added.
            await self._database.truncate_wal()
        return reply

    def _process(
        self,
        store: Store,
        incoming: IncomingUpdate,
        download: Screen | None = None,
        progress: _Progress | None = None,
    ) -> Reply | None:
        if isinstance(incoming.event, GroupEvent):
            return self._process_group(store, incoming, incoming.event)
        now = self._now()
        is_new = store.handled_updates.mark_handled(self._bot_id, incoming.update_id, now)
        request = self._build_request(store, incoming.sender, now)
        if download:
            request = replace(request, download=download)
        if isinstance(incoming.event, EmailReceived):
            if not is_new:
                return None
            return self._process_email(request, incoming, incoming.event)
        if incoming.sender.link_subject is not None:
            return self._process_link(request, incoming, is_new=is_new)
        if isinstance(incoming.event, ReachabilityChange):
            _save_reachability(request, incoming.event)
            return None

        draft = None
        person_id = request.actor.person_id
        if person_id is not None:
            if request.actor.was_unreachable:
                reopen_address(request, person_id, incoming.sender.address.channel)
            if not incoming.is_from_web:
                draft = store.drafts.find_open(person_id)
        progress = progress or _Progress()
        return self._throttle_and_route(request, incoming, draft, progress, is_new=is_new)

    def _process_group(
        self, store: Store, incoming: IncomingUpdate, event: GroupEvent
    ) -> Reply | None:
        """Handle an event from a group chat, which bypasses the router.

        The person's reachability, open form and screens in the private chat are left alone.
        """
        now = self._now()
        if isinstance(event, GroupCommand) and not groups.is_own(self._app, event):
            return None
        if not store.handled_updates.mark_handled(self._bot_id, incoming.update_id, now):
            return None
        if isinstance(event, GroupCommand | GroupPress):
            if isinstance(event, GroupPress):
                address = incoming.sender.address
            else:  # all commands in a group share one limit
                address = telegram_address(incoming.chat_id)
            decision = self._throttle.check_and_charge(address, costs_token=True)
            if decision is not ThrottleDecision.ALLOW:
                return None
        request = self._build_request(store, incoming.sender, now)
        response = groups.handle(request, incoming.chat_id, event)
        if response is None:
            return None
        rendered = request.render(response, Language(response.language or request.language))
        rendered = replace(rendered, alert=rendered.alert[:MAX_ALERT_CHARS])
        return Reply(rendered, ReplyKind.NOTE)

    def _process_email(
        self, request: Request, incoming: IncomingUpdate, email: EmailReceived
    ) -> Reply | None:
        """Handle an email. An unverified one may be forged, so it does not reopen the address."""
        if request.actor.was_unreachable and not email.source.is_unverified:
            reopen_address(request, request.actor.id, EMAIL)
        response = self._router.route(request, incoming, None, is_new=True)
        if response is None:
            return None
        return self._build_reply(request, response, email)

    def _process_link(
        self, request: Request, incoming: IncomingUpdate, *, is_new: bool
    ) -> Reply | None:
        """Handle a press on a page that was opened by an emailed link.

        The email may have been forwarded, so the person's reachability, open form and screens are
        left alone.
        """
        decision = self._throttle.check_and_charge(incoming.sender.address, costs_token=True)
        if decision in {ThrottleDecision.IGNORE, ThrottleDecision.WARN}:
            return None
        response = self._router.route(request, incoming, None, is_new=is_new)
        if response is None:
            return None
        return self._build_reply(request, response, None)

    def _respond(
        self,
        request: Request,
        incoming: IncomingUpdate,
        draft: Draft | None,
        haste: Haste | None,
        *,
        is_new: bool,
    ) -> Screen | None:
        limit = max_text_length(incoming.event)
        if text_length(incoming.event) > limit:
            too_long = Text.of("text-too-long", limit=limit)
            return Screen((too_long,), kind=ReplyKind.NOTE, is_refusal=True)
        response = self._router.route(request, incoming, draft, is_new=is_new and not haste)
        if response and haste:
            return replace(response, alert=Text("press-marks-changed"), is_refusal=True)
        return response

    def _answer_hasty_press(
        self, request: Request, incoming: IncomingUpdate, haste: Haste
    ) -> Reply:
        """Return only a toast or a pop-up. The chat stays as the previous press has left it."""
        if haste is Haste.REPEAT:
            alert = self._quick_presses.get_last_alert(incoming.chat_id)
        else:
            text = _HASTE_TEXTS[haste]
            alert = self._app.renderer.translator.to_plain_text(text, request.language)
        return Reply(
            RenderedScreen("", alert=alert),
            roles=request.actor.roles,
            language=request.language,
            is_for_hasty_press=True,
        )

    def _admit(
        self, request: Request, incoming: IncomingUpdate, draft: Draft | None, *, is_new: bool
    ) -> _Admission | Reply | None:
        """Count an update against the user's limit. If it may not be routed, return its reply."""
        address = incoming.sender.address
        if is_new and not incoming.is_from_web:
            incoming = self._pastes.follow(incoming, draft)
            first_part_at = self._first_parts.follow(incoming, request.now)
            request = replace(request, first_part_at=first_part_at, message_id=incoming.message_id)
        costs_token = self._costs_token(
            incoming, draft, is_new=is_new, is_member=request.has_permission(Permission.READ)
        )
        match self._throttle.check_and_charge(address, costs_token=costs_token):
            case ThrottleDecision.IGNORE:
                return None
            case ThrottleDecision.WARN:
                warning = _alert_or_message(Text("flood-warning"), incoming.event)
                return replace(self._build_reply(request, warning, incoming.event), refused=True)
        haste = self._quick_presses.find_haste(incoming) if is_new else None
        if haste and haste is not Haste.LOST_MARKS:
            return self._answer_hasty_press(request, incoming, haste)
        return _Admission(incoming, request, haste)

    def _throttle_and_route(
        self,
        request: Request,
        incoming: IncomingUpdate,
        draft: Draft | None,
        progress: _Progress,
        *,
        is_new: bool,
    ) -> Reply | None:
        admission = progress.admission or self._admit(request, incoming, draft, is_new=is_new)
        if not isinstance(admission, _Admission):
            return admission
        progress.admission = admission
        incoming = admission.incoming
        request = replace(
            request,
            first_part_at=admission.request.first_part_at,
            message_id=admission.request.message_id,
            first_tried_at=admission.request.now,
            readings=progress.readings,
        )
        address = incoming.sender.address
        response = self._respond(request, incoming, draft, admission.haste, is_new=is_new)
        if isinstance(incoming.event, ButtonPress | Command):
            self._last_pressed_at[address] = request.now
        if response is None:
            return None
        if response.is_refusal:
            self._throttle.charge(address)
        response = keep_news(request, incoming.event, response)
        unguarded_reply = self._build_reply(request, response, incoming.event)
        reply = self._quick_presses.protect_permanent(incoming, unguarded_reply)
        if not incoming.is_from_web:  # a page leaves the chat as it is
            card = describe_card(request, incoming.event, response, reply)
            if card and draft:
                card = keep_receipt(request, card)
            reply = replace(reply, card=card)
            track_cards(request, incoming.event, reply)
        track_text_target(request, incoming, response)
        return reply

    async def alert_organisers(self, text: Text, key: str) -> None:
        """Queue a notice of a technical problem for every organiser, once per `key`."""

        def unit(store: Store) -> None:
            context = Context(self._now(), store, self._app)
            notice = screen(text).titled_for_email(Text("email-title-problem")).marked(Marker.ERROR)
            context.notify_organisers(notice, kind=ERROR_NOTICE, key=key)

        await self._database.transaction(unit)

    async def read_as(self, sender: Sender, unit: Callable[[Request], T]) -> T:
        """Call `unit` with a read-only request on behalf of `sender`; return its result."""
        return await self._database.read(
            lambda store: unit(self._build_request(store, sender, self._now()))
        )

    async def read_as_each(self, units: Sequence[tuple[Sender, Callable[[Request], T]]]) -> list[T]:
        """Like `read_as` for several people, on one snapshot: what they share is loaded once."""

        def read(store: Store) -> list[T]:
            now = self._now()
            return [unit(self._build_request(store, sender, now)) for sender, unit in units]

        return await self._database.read(read)

    async def rehearse_as(self, sender: Sender, unit: Callable[[Request], T]) -> T:
        """Like `read_as`, for a unit that shows a review, and so writes what it then rolls back.

        If the database cannot be written to, the review is shown without its card.
        """
        try:
            return await self._database.transaction(
                lambda store: unit(self._build_request(store, sender, self._now())), is_quiet=True
            )
        except DatabaseUnavailableError:
            return await self.read_as(sender, unit)

    async def handle_read_only(
        self, incoming: IncomingUpdate, preface: Text | None = None
    ) -> Reply | None:
        """Return the reply that shows the current state for an update, without acting on it.

        The update is neither recorded nor throttled. None means that there is nothing to show.
        `preface` is shown above the screen.

        Raises:
            ReadOnlyError: If the handler tries to write.
        """

        def unit(request: Request) -> Reply | None:
            draft = None
            if request.actor.person_id is not None:
                draft = request.store.drafts.find_open(request.actor.person_id)
            response = self._router.route(request, incoming, draft, is_new=False)
            if response is None:
                return None
            if preface:
                response = response.prepend(preface)
            return self._build_reply(request, response, incoming.event)

        return await self.read_as(incoming.sender, unit)

    async def list_unanswered(self) -> list[IncomingUpdate]:
        """Return an update without content for each Telegram chat that is owed a reply."""
        owed = await self._database.read(lambda store: store.handled_updates.list_pending_replies())
        updates = []
        for chat_id, update_id, language in owed:
            sender = Sender(telegram_address(chat_id), name="", language_code=language)
            updates.append(IncomingUpdate(update_id, chat_id, sender, OtherContent()))
        return updates

    def is_read_only_callback(self, data: str) -> bool:
        """Return whether encoded callback data only shows a screen; False if it is unknown."""
        callback = self._app.renderer.codec.find(data)
        return callback is not None and self._app.routes[type(callback)].is_read_only

    def is_confidential(self, event: InboundEvent) -> bool:
        """Return whether the event is a press of a button that may hold a secret vote."""
        if not isinstance(event, ButtonPress):
            return False
        callback = self._app.renderer.codec.find(event.data)
        return callback is not None and callback.IS_CONFIDENTIAL

    def _costs_token(
        self, incoming: IncomingUpdate, draft: Draft | None, *, is_new: bool, is_member: bool
    ) -> bool:
        """Return whether an update counts against the user's limit.

        The first press on a new screen, a mark in the hall, an answer to the open form and the
        later parts of a member's long text are free. Whatever is refused is charged afterwards.
        """
        if not is_new:
            return True
        if isinstance(incoming.event, ButtonPress):
            is_first = self._throttle.use_free_press(incoming.chat_id, incoming.event.message_id)
            return not (is_first or self._runs_meeting(incoming.event))
        if isinstance(incoming.event, TextMessage) and incoming.event.paste and is_member:
            return False
        return draft is None or isinstance(incoming.event, Command)

    def _runs_meeting(self, press: ButtonPress) -> bool:
        callback = self._app.renderer.codec.find(press.data)
        route = callback and self._app.routes[type(callback)]
        return bool(route and route.permission is Permission.RUN_MEETING)

    def _build_request(self, store: Store, sender: Sender, now: datetime) -> Request:
        """Identify the sender, and load their roles and language."""
        if sender.link_subject is not None:
            person = store.people.find_by_address(sender.address)
            actor = load_link_actor(store, sender.address, person, sender.link_subject)
            language = Language(person.language) if person else self._app.default_language
            return Request(now, store, self._app, actor, language, sender)
        facts = store.people.find_role_facts(sender.address)
        if facts is None:
            language = language_from_code(sender.language_code, self._app.default_language)
            return Request(now, store, self._app, Actor(sender.address), language, sender)
        actor = load_actor(sender.address, facts)
        pressed_at = self._last_pressed_at.get(sender.address)
        language = Language(facts.person.language)
        return Request(now, store, self._app, actor, language, sender, last_action_at=pressed_at)

    def _build_reply(self, request: Request, response: Screen, event: InboundEvent | None) -> Reply:
        language = Language(response.language or request.language)
        viewport = self._viewports.follow(request, event, response)
        rendered = request.render(response, language, viewport)
        secret_receipt = None
        if response.secret_receipt:
            secret_receipt = build_secret_receipt(request, response.secret_receipt, language)
        reply = Reply(
            rendered=rendered,
            kind=choose_kind(request, response),
            file=response.file,
            receipt_ids=tuple(request.receipt_ids),
            roles=request.actor.roles,
            language=language,
            has_secret=response.has_secret,
            secret_receipt=secret_receipt,
            first_item=viewport.start,
            has_marks=response.has_marks,
            refused=response.is_refusal,
            field_errors=response.field_errors,
            takes_text=response.text_input is not None,
        )
        if reply.is_permanent_after(event):
            return replace(reply, rendered=rendered.as_permanent())
        return reply

    def _handle_error(
        self, incoming: IncomingUpdate, error: Exception, store: Store
    ) -> Reply | None:
        """Log an unexpected error and return an apology; None if even that cannot be shown.

        The update is recorded either way, or it would be redelivered for ever and block the others.
        """
        error_code = self._app.new_ref()[:6]
        cause: dict[str, object] = {"exc_info": error}
        if self.is_confidential(incoming.event):  # the error's message may quote the choice
            cause = {
                "reason": type(error).__name__,
                "stack": "".join(format_tb(error.__traceback__)),
            }
        log.error("an update failed", update_id=incoming.update_id, code=error_code, **cause)
        now = self._now()
        store.handled_updates.mark_handled(
            self._bot_id, incoming.update_id, now, error_code=error_code
        )
        try:
            with store.savepoint():
                request = self._build_request(store, incoming.sender, now)
                notice = screen(Text.of("error-notice", code=error_code, kind=type(error).__name__))
                notice = notice.titled_for_email(Text("email-title-problem")).marked(Marker.ERROR)
                daily_key = f"{type(error).__name__}:{request.today.isoformat()}"
                request.notify_organisers(notice, kind=ERROR_NOTICE, key=daily_key)
            with store.savepoint():  # the organisers are told even if the apology fails
                apology = _apology_screen(request, incoming, error_code)
                return self._build_reply(request, apology, incoming.event)
        except BaseException as reply_error:
            if is_unavailable(reply_error):
                raise
            log.exception("error reply failed", update_id=incoming.update_id)
        if incoming.is_from_group or incoming.is_from_web:
            return None
        # Even the person could not be loaded, so this apology needs no database.
        language = language_from_code(incoming.sender.language_code, self._app.default_language)
        text = Text.of("error-reply", code=error_code)
        rendered = self._app.renderer.render(screen(text).marked(Marker.ERROR), language)
        return Reply(rendered, ReplyKind.NOTE, language=language, refused=True)


def _apology_screen(request: Request, incoming: IncomingUpdate, error_code: str) -> Screen:
    """Return a new message for a private chat, so that its code and the pressed buttons stay."""
    text = Text.of("error-reply", code=error_code)
    if incoming.is_from_group or not request.is_in_chat:
        return _alert_or_message(text, incoming.event)
    buttons = request.app.list_ways_out(request)
    return Screen((text,), buttons, marker=Marker.ERROR, kind=ReplyKind.NOTE, is_refusal=True)


def _alert_or_message(text: Text, event: InboundEvent) -> Screen:
    """Show a text as a pop-up after a button press, and otherwise as a message."""
    if isinstance(event, ButtonPress | GroupPress):
        return Screen((), alert=text)
    return screen(text)


def _save_reachability(request: Request, change: ReachabilityChange) -> None:
    """Record that a known person has blocked or unblocked the bot."""
    person_id = request.actor.person_id
    if person_id is None:
        return
    if change.is_reachable:
        reopen_address(request, person_id, request.sender.address.channel)
    else:
        request.store.people.mark_unreachable(person_id, request.now)
