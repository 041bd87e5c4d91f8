"""Delivers direct replies to Telegram updates by editing or sending a message."""

from __future__ import annotations

import asyncio
import html
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import TypeVar

import structlog
from cachetools import FIFOCache

from bot.channels.telegram.command_menus import CommandMenus
from bot.channels.telegram.live_cards import LiveCardUpdater
from bot.channels.telegram.sender import TelegramSender
from bot.features.groups.models import GroupCommand, GroupPress
from bot.framework.callbacks import ShowPage, mark_permanent
from bot.framework.i18n import Translator
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import LazyFile, ReplyKind, Text, TextFile
from bot.lib.address import telegram_address
from bot.lib.threads import await_for_future
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, DeliveryError, SendOutcome
from bot.runtime.delivery.rate_limit import RateLimiter
from bot.runtime.inbound.events import ButtonPress, IncomingUpdate
from bot.runtime.inbound.reply import PendingReply, Reply, exceeds_message_limit, render_download
from bot.runtime.inbound.throttling import Throttle

MAX_ATTEMPTS_WHEN_QUEUED = 3
"""The limit of attempts while another reply to the same person waits; otherwise there is none."""
MAX_UPLOAD_BYTES = 50 * 1000 * 1000
"""The largest file that Telegram takes from a bot."""
UPLOAD_STATUS_DELAY_SECONDS = 1.0
"""How long a file may take to render before the chat shows the "sending a file" status."""

UPLOAD_STATUS_INTERVAL_SECONDS = 4.0
MIN_BACKOFF_SECONDS = 1
MAX_BACKOFF_SECONDS = 60
MAX_TOAST_CHARS = 80
"""A longer text cannot be read before a toast fades, so it is a pop-up that waits for "OK"."""
MAX_SHORT_ALERT_CHARS = 100
"""A length that fits a pop-up even if every character takes two UTF-16 units."""
_MAX_TRACKED_CHATS = 10_000
_PAGE_BUTTON_PREFIXES = (f"{ShowPage.TAG}:", mark_permanent(f"{ShowPage.TAG}:"))
"""How the data of a paging button begins. Turning a page does not send the chart again."""

log = structlog.get_logger("veche.replies")

T = TypeVar("T")


@dataclass(frozen=True)
class KeyboardMessage:
    """The latest reply with inline buttons in a chat."""

    message_id: int
    album_id: str
    """The media group that it replied to; "" for none."""


@dataclass
class ReplySender:
    """Delivers handlers' replies, with retries, and removes the previous screen's buttons."""

    sender: TelegramSender
    rate_limiter: RateLimiter
    throttle: Throttle
    live_cards: LiveCardUpdater
    translator: Translator
    command_menus: CommandMenus
    cancel_receipts: Callable[[tuple[int, ...]], None]
    """A function that cancels the receipts that a reply has made redundant, by outbox id."""
    new_ref: Callable[[], str]
    """A function that returns a random string, from which an error code is made."""
    _keyboard_messages: FIFOCache[int, KeyboardMessage] = field(
        default_factory=lambda: FIFOCache(_MAX_TRACKED_CHATS)
    )

    def prepare(self, incoming: IncomingUpdate, reply: Reply) -> PendingReply:
        """Wrap a reply for `deliver`, recording when the user began to wait. Sends nothing."""
        event = incoming.event
        if isinstance(event, ButtonPress) and event.data.startswith(_PAGE_BUTTON_PREFIXES):
            blocks = tuple(block for block in reply.rendered.blocks if not block.chart)
            reply = replace(reply, rendered=replace(reply.rendered, blocks=blocks))
        return PendingReply(incoming, reply, self.rate_limiter.clock())

    async def answer_callback(self, pending: PendingReply) -> None:
        """Stop the spinner on a pressed button and show the reply's alert, if any.

        If the callback query has expired or the answer is refused, the alert is sent as a message.
        Does nothing for other events. Failures are logged, not raised.
        """
        event = pending.incoming.event
        with _log_delivery_failure(pending.incoming):
            if isinstance(event, GroupPress):
                await self._answer_group_press(pending, event.query_id)
            elif isinstance(event, ButtonPress):
                await self._answer_private_press(pending, event.query_id)

    async def _answer_group_press(self, pending: PendingReply, query_id: str) -> None:
        """Show the reply's alert as a pop-up, or open the link of its first button."""
        rendered = pending.reply.rendered
        alert = rendered.alert
        url = rendered.actions[0].url if rendered.actions else ""
        answer = partial(
            self.sender.answer_callback, query_id, alert, url=url, show_alert=bool(alert)
        )
        if not await self._try_call(pending, answer):
            text = (alert or url)[:MAX_SHORT_ALERT_CHARS]
            await self._retry(
                pending, partial(self.sender.answer_callback, query_id, text, show_alert=True)
            )

    async def _answer_private_press(self, pending: PendingReply, query_id: str) -> None:
        rendered = pending.reply.rendered
        alert = rendered.alert
        show_alert = len(alert) > MAX_TOAST_CHARS
        answer = partial(self.sender.answer_callback, query_id, alert, show_alert=show_alert)
        try:
            is_shown = await self._retry(pending, answer)
        except DeliveryError as error:
            if not alert or error.failure.outcome is not SendOutcome.REJECTED:
                raise
            is_shown = False
            await self._try_call(pending, partial(self.sender.answer_callback, query_id))
        if alert and not is_shown:
            text = html.escape(alert, quote=False)
            alert_reply = Reply(RenderedScreen(text), language=pending.reply.language)
            await self._show_or_apologise(pending.follow_up(alert_reply), self._send)

    async def deliver(self, pending: PendingReply) -> None:
        """Show a reply by editing the pressed message or sending a new one, with retries.

        On success, cancels its queued receipts and updates the chat's command menu. A reply that
        Telegram refuses in every form becomes an apology. Failures are logged, not raised.
        """
        with _log_delivery_failure(pending.incoming):
            if pending.incoming.is_from_group:
                await self._answer_in_group(pending)
                return
            with self.live_cards.edit_locks.replying(pending.incoming.chat_id):
                is_shown = await self._show_or_apologise(pending, self._show)
            if not is_shown:
                return
            if pending.reply.receipt_ids:
                self.cancel_receipts(pending.reply.receipt_ids)
            await self.command_menus.update(
                pending.incoming.chat_id, pending.reply.roles, pending.reply.language
            )

    async def _show_or_apologise(
        self, pending: PendingReply, show: Callable[[PendingReply], Awaitable[None]]
    ) -> bool:
        """Return whether `show` succeeded; if not, send an error code that is also in the log.

        Raises:
            DeliveryError: If the chat cannot be reached, or the apology is refused too.
        """
        cause: dict[str, object]
        try:
            await show(pending)
        except DeliveryError as error:
            if error.failure.outcome is not SendOutcome.REJECTED:
                raise
            cause = {"reason": error.failure.detail}
        except Exception as error:  # noqa: BLE001 - any bug must end in an apology
            cause = {"exc_info": error}
        else:
            return True
        code = self.new_ref()[:6]
        log.error("reply failed", update_id=pending.incoming.update_id, code=code, **cause)
        language = pending.reply.language
        text = self.translator.to_html(Text.of("error-reply-refused", code=code), language)
        apology = Reply(RenderedScreen(text), ReplyKind.NOTE, language=language)
        await self._send(pending.follow_up(apology))
        return False

    async def _answer_in_group(self, pending: PendingReply) -> None:
        """Answer a command in its topic. A press needs nothing more, having had its pop-up."""
        event = pending.incoming.event
        reply = pending.reply
        if isinstance(event, GroupCommand):
            rendered = replace(reply.rendered, topic_id=event.topic_id)
            pending.reply = replace(reply, rendered=rendered)
            await self._retry(pending, lambda: self._send_once(pending))

    async def _show(self, pending: PendingReply) -> None:
        """Show the reply and then, even if that fails, the only copy of a secret vote's code."""
        receipt = pending.reply.secret_receipt
        if receipt is None:
            await self._edit_or_send(pending)
            return
        with _log_delivery_failure(pending.incoming):
            await self._edit_or_send(pending)
        await self._send(pending.follow_up(receipt))

    async def _edit_or_send(self, pending: PendingReply) -> None:
        event = pending.incoming.event
        rendered = pending.reply.rendered
        if not isinstance(event, ButtonPress):
            if not await self._try_edit_album_reply(pending):
                await self._send(pending)
        elif rendered.has_only_buttons:
            await self._replace_buttons(pending, event.message_id)
        elif rendered.html and not await self._try_edit_pressed_message(pending, event):
            if pending.reply.kind is ReplyKind.SECRET_CARD and event.message_id:
                await self._erase(pending, event.message_id)
            await self._send(pending)

    async def _erase(self, pending: PendingReply, message_id: int) -> None:
        """Delete a message or, if it is too old for that, overwrite it."""
        text = self.translator.to_html(Text("delivery-erased"), pending.reply.language)
        chat_id = pending.incoming.chat_id
        erase = partial(self.sender.delete_or_replace, chat_id, message_id, RenderedScreen(text))
        await self._try_call(pending, erase)

    async def _try_edit_album_reply(self, pending: PendingReply) -> bool:
        """Reuse one reply for all files of an album; False if a new message is needed."""
        album_id = pending.album
        previous = self._keyboard_messages.get(pending.incoming.chat_id)
        if not album_id or previous is None or previous.album_id != album_id:
            return False
        can_edit = pending.reply.can_replace_message(ButtonPress("", "", previous.message_id))
        return can_edit and await self._try_edit(pending, previous.message_id)

    async def _try_edit_pressed_message(self, pending: PendingReply, event: ButtonPress) -> bool:
        """Show the reply in place of the pressed message; return False if a new one is needed."""
        chat_id = pending.incoming.chat_id
        message_id = event.message_id
        if message_id is None or not pending.reply.can_replace_message(event):
            return False
        chart = None if pending.reply.kind.redraws else pending.reply.rendered.chart
        if chart and await self.sender.charts.send(chat_id, chart, unless_above=message_id):
            await self._send(pending)  # the message moves below its chart
            with suppress(DeliveryError):
                await self.sender.delete_or_replace(chat_id, message_id, RenderedScreen(""))
            return True
        is_editable = await self.live_cards.edit_locks.wait_until_editable(chat_id, message_id)
        return is_editable and await self._try_edit(pending, message_id)

    async def _replace_buttons(self, pending: PendingReply, message_id: int | None) -> None:
        """Change the pressed message's buttons or, if it cannot be edited, send them anew."""
        reply = pending.reply
        if message_id is not None:
            chat_id = pending.incoming.chat_id
            edit = partial(self.sender.replace_buttons, chat_id, message_id, reply.rendered)
            if await self._try_call(pending, edit):
                return
        text = self.translator.to_html(Text("delivery-buttons"), reply.language)
        pending.reply = replace(reply, rendered=replace(reply.rendered, html=text))
        await self._send(pending)

    async def _try_edit(self, pending: PendingReply, message_id: int) -> bool:
        pending.has_started = True
        chat_id = pending.incoming.chat_id
        edit = partial(self.sender.edit_text, chat_id, message_id, pending.reply.rendered)
        if not await self._try_call(pending, edit):
            return False
        self._remember_message(pending, message_id)
        return True

    async def _try_call(self, pending: PendingReply, call: Callable[[], Awaitable[object]]) -> bool:
        """Make a call like `_retry`, but return False if Telegram refuses its content."""
        try:
            await self._retry(pending, call)
        except DeliveryError as error:
            if error.failure.outcome is not SendOutcome.REJECTED:
                raise
            return False
        return True

    async def _send(self, pending: PendingReply) -> None:
        """Send a new message, repeating it with a note if it may not have arrived.

        A duplicate is harmless, whereas a lost reply leaves the user waiting. If one with a file is
        given up, the outbox says so.
        """
        try:
            message_ids = await self._retry(pending, lambda: self._send_once(pending))
        except DeliveryError:
            if (pending.reply.file or pending.reply.rendered.files) and self.sender.uploads:
                await self.sender.uploads.report_not_sent(pending.incoming.chat_id, None)
            raise
        self._remember_message(pending, message_ids[-1])
        if card := pending.reply.card:
            await self.live_cards.register_card(card, pending.reply.rendered.html, message_ids)

    async def _send_once(self, pending: PendingReply) -> tuple[int, ...]:
        chat_id = pending.incoming.chat_id
        await self.rate_limiter.acquire_reply_slot(chat_id, since=pending.waiting_since)
        pending.has_started = True
        reply = pending.reply
        sending = await_for_future(
            lambda: self._send_content(chat_id, reply, is_repeat=pending.may_have_arrived)
        )
        try:
            message_ids, _ = await asyncio.gather(sending, self._remove_previous_buttons(pending))
        except DeliveryError as error:
            if error.failure.outcome is SendOutcome.MAYBE_SENT:
                pending.may_have_arrived = True
            raise
        return message_ids

    async def _send_content(
        self, chat_id: int, reply: Reply, *, is_repeat: bool
    ) -> tuple[int, ...]:
        if reply.file is None:
            note = Text("delivery-repeat") if is_repeat else None
            return await self._send_text(chat_id, reply, note)
        try:
            content = await self._render_file(chat_id, reply.file)
        except Exception:
            log.exception("file not rendered")
            return await self._send_text(chat_id, reply, Text("delivery-without-file"))
        if len(content) > MAX_UPLOAD_BYTES:
            advice = Text("delivery-too-large-advice")
            if isinstance(reply.file, LazyFile) and reply.file.if_too_large:
                advice = reply.file.if_too_large
            note = Text.of("delivery-too-large", advice=advice)
            return await self._send_text(chat_id, reply, note)
        name = reply.file.name
        return (await self.sender.send_file(chat_id, reply.rendered, name=name, content=content),)

    async def _send_text(self, chat_id: int, reply: Reply, note: Text | None) -> tuple[int, ...]:
        preface = self.translator.to_html(note, reply.language)
        return await self.sender.send_all(chat_id, reply.rendered, preface=preface)

    async def _render_file(self, chat_id: int, file: TextFile | LazyFile) -> bytes:
        """Return the content, showing an upload status if rendering is slow."""
        task = asyncio.ensure_future(render_download(file, telegram_address(chat_id)))
        await asyncio.wait([task], timeout=UPLOAD_STATUS_DELAY_SECONDS)
        while not task.done():
            with suppress(DeliveryError):
                await self.sender.show_upload_status(chat_id)
            await asyncio.wait([task], timeout=UPLOAD_STATUS_INTERVAL_SECONDS)
        return task.result()

    async def _remove_previous_buttons(self, pending: PendingReply) -> None:
        """Remove the previous screen's buttons, unless that makes more than two API calls."""
        if isinstance(pending.incoming.event, ButtonPress) or pending.reply.kind.is_note:
            return
        previous = self._keyboard_messages.pop(pending.incoming.chat_id, None)
        rendered = pending.reply.rendered
        if previous and not exceeds_message_limit(rendered):
            await self._remove_buttons(pending.incoming.chat_id, previous.message_id)

    async def _remove_buttons(self, chat_id: int, message_id: int) -> None:
        try:
            await self.sender.remove_buttons(chat_id, message_id)
        except DeliveryError as error:
            log.info("old buttons not removed", reason=error.failure.detail)

    def _remember_message(self, pending: PendingReply, message_id: int) -> None:
        chat_id = pending.incoming.chat_id
        self.throttle.grant_free_press(chat_id, message_id)
        reply = pending.reply
        is_redrawn_notice = reply.kind.redraws and reply.is_permanent_after(pending.incoming.event)
        if reply.rendered.buttons and not is_redrawn_notice:
            self._keyboard_messages[chat_id] = KeyboardMessage(message_id, pending.album)

    async def _retry(self, pending: PendingReply, call: Callable[[], Awaitable[T]]) -> T:
        """Repeat a call with exponential back-off until it succeeds.

        Raises DeliveryError on a permanent failure, or after MAX_ATTEMPTS_WHEN_QUEUED attempts if
        another reply is waiting. Such a reply also cuts the back-off short.
        """
        attempts = 0
        backoff_seconds = MIN_BACKOFF_SECONDS
        while True:
            try:
                return await await_for_future(call)
            except DeliveryError as error:
                failure = error.failure
                attempts += 1
                is_last = pending.has_next.is_set() and attempts >= MAX_ATTEMPTS_WHEN_QUEUED
                if is_last or failure.new_chat_id or failure.outcome in PERMANENT_OUTCOMES:
                    raise
            for _second in range(backoff_seconds):
                await self.rate_limiter.sleep(1)
                if pending.has_next.is_set():
                    break
            backoff_seconds = min(2 * backoff_seconds, MAX_BACKOFF_SECONDS)


@contextmanager
def _log_delivery_failure(incoming: IncomingUpdate) -> Iterator[None]:
    """Log and suppress any error: the update's changes are already committed."""
    try:
        yield
    except DeliveryError as error:
        detail = error.failure.detail
        log.warning("reply not delivered", update_id=incoming.update_id, reason=detail)
    except Exception:
        log.exception("reply failed", update_id=incoming.update_id)
