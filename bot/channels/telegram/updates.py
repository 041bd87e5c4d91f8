"""Receives Telegram updates by polling or webhook and acknowledges them after commit.

One person's updates are handled in order; different people are handled concurrently.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

import structlog
from cachetools import FIFOCache
from telegram import Update

from bot.channels.telegram.decode import (
    Json,
    decode_update,
    log_unreadable_update,
    read_update,
)
from bot.channels.telegram.polled_updates import PolledUpdates
from bot.channels.telegram.replies import ReplySender
from bot.channels.telegram.sender import TelegramSender
from bot.features.groups.models import GroupCommand
from bot.framework.screen import Text
from bot.lib.address import Address, telegram_address
from bot.lib.threads import StallDetector, finish_or_cancel, wait_for_event
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.runtime.failpoints import FailPoints
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.inbound.events import IncomingUpdate
from bot.runtime.inbound.quarantine import Quarantine
from bot.runtime.inbound.reply import PendingReply, Reply
from bot.runtime.inbound.throttling import Throttle
from bot.runtime.workers.base import STUCK_AFTER_SECONDS
from storage.database import DatabaseUnavailableError

ALLOWED_UPDATES = ("message", "edited_message", "channel_post", "callback_query", "my_chat_member")
POLL_SECONDS = 20
"""A poll is silent this long, and some routers forget a connection after 30 silent seconds."""
RETRY_DELAY_SECONDS = 3.0
MAX_BACKOFF_SECONDS = 60.0
SHUTDOWN_TIMEOUT_SECONDS = 3.0
GIVE_WAY_SECONDS = 0.1
"""Short enough for the outbox to make up for the delay; see OUTBOX_CATCH_UP_SECONDS."""
MAX_SEEN_UPDATES = 10_000

log = structlog.get_logger("veche.updates")


@dataclass
class _UpdateTasks:
    """The work in progress for one update; the same person's next update waits for it."""

    handle_task: asyncio.Task[Reply | None]
    reply_task: asyncio.Task[None] = field(init=False)
    pending_reply: PendingReply | None = None


class UpdateReceiver:
    """Deduplicates, orders and dispatches updates, and starts the delivery of replies."""

    def __init__(
        self,
        dispatcher: Dispatcher,
        reply_sender: ReplySender,
        *,
        quarantine: Quarantine,
        failpoints: FailPoints,
        on_answered: Callable[[IncomingUpdate], None],
    ) -> None:
        """Create the receiver. `on_answered` is called once a reply is sent or given up."""
        self._dispatcher = dispatcher
        self._reply_sender = reply_sender
        self._quarantine = quarantine
        self._failpoints = failpoints
        self._on_answered = on_answered
        self._latest_tasks: dict[tuple[Address, int], _UpdateTasks] = {}
        """The latest work by sender and chat, so that a busy group delays no private reply."""
        self._seen_updates: FIFOCache[int, asyncio.Task[Reply | None] | None] = FIFOCache(
            MAX_SEEN_UPDATES
        )
        """By update id: the task that is handling the update, or None once that is done."""
        self._stalls = StallDetector("update loop", STUCK_AFTER_SECONDS)
        self._problem = "updates have not been requested yet"
        self.is_failing = False
        """Whether the last attempt to get updates, or to set the webhook, has failed."""
        self.storage_problem = ""
        """Why the database did not take the last polled updates; "" if it did."""
        self._reset_conflict_backoff()

    def readiness_problems(self) -> list[str]:
        """Return why updates are not arriving, for /readyz; empty if they are."""
        if self._problem:
            return [self._problem]
        return self._stalls.problems()

    def mark_ready(self) -> None:
        """Clear the readiness problem after the webhook was set or a poll succeeded."""
        self._problem = ""
        self.is_failing = False

    async def accept_json(self, fields: Json) -> None:
        """Handle a webhook's update and return after its commit; the reply follows later.

        A malformed update is reduced and a quarantined one dropped, or it would block later ones.
        Raises DatabaseUnavailableError if the database could not commit.
        """
        await self._accept_untrusted(read_update(fields))

    async def _accept_untrusted(self, update: Update) -> None:
        async def decode_and_handle() -> None:
            incoming = _decode_or_drop(update, self._reply_sender.throttle)
            await self._handle_once(incoming)

        with self._stalls.watch():
            await self._quarantine.attempt(_input_id(update), decode_and_handle)

    async def accept(self, update: Update) -> Reply | None:
        """Like `accept_json` for a trusted update, without the checks for floods and crashes.

        Returns the reply that is being sent, if any. Duplicates are ignored.
        Raises DatabaseUnavailableError if the database could not commit.
        """
        return await self._handle_once(decode_update(update))

    async def resume_owed_replies(self) -> None:
        """Start answering those whom the previous process left without a reply.

        The lost reply is not stored, so they get their open question, the menu or the greeting.
        Their update is ignored if it is redelivered, since its reply may have caused the crash.
        """
        for incoming in await self._dispatcher.list_unanswered():
            self._seen_updates[incoming.update_id] = None
            show = partial(self._dispatcher.handle_read_only, incoming, Text("error-reply-lost"))
            attempt = self._quarantine.attempt(f"reply-{incoming.update_id}", show)
            self._start_reply(incoming, asyncio.create_task(attempt))

    async def _handle_once(self, incoming: IncomingUpdate | None) -> Reply | None:
        """Handle an update; a duplicate waits for the original's commit and gets no reply."""
        if incoming is None:
            return None
        update_id = incoming.update_id
        handle_task = self._seen_updates.get(update_id)
        if update_id not in self._seen_updates:
            previous = self._latest_tasks.get((incoming.sender.address, incoming.chat_id))
            handle_task = asyncio.create_task(self._handle(incoming, previous))
            self._seen_updates[update_id] = handle_task
            self._start_reply(incoming, handle_task)
            handle_task.add_done_callback(partial(self._on_handled, update_id))
        if handle_task is None:
            return None
        return await asyncio.shield(handle_task)

    def _on_handled(self, update_id: int, handle_task: asyncio.Task[Reply | None]) -> None:
        """Mark the update as seen, unless it failed and must be handled on redelivery."""
        self._seen_updates[update_id] = None
        if handle_task.cancelled() or handle_task.exception() is not None:
            del self._seen_updates[update_id]

    def _start_reply(
        self, incoming: IncomingUpdate, handle_task: asyncio.Task[Reply | None]
    ) -> None:
        key = (incoming.sender.address, incoming.chat_id)
        previous = self._latest_tasks.get(key)
        current = _UpdateTasks(handle_task)
        self._latest_tasks[key] = current
        current.reply_task = asyncio.create_task(self._reply(incoming, current, previous))
        current.reply_task.add_done_callback(lambda _: self._discard_tasks(key, current))

    async def _handle(
        self, incoming: IncomingUpdate, previous: _UpdateTasks | None
    ) -> Reply | None:
        incoming = await self._check_admin(incoming)
        if previous is not None:
            await asyncio.wait([previous.handle_task])
        self._failpoints.reach("before-commit")
        is_private = not incoming.is_from_group
        reply = await self._dispatcher.handle(incoming, track_reply=is_private)
        self._failpoints.reach("committed-not-answered")
        return reply

    async def _check_admin(self, incoming: IncomingUpdate) -> IncomingUpdate:
        """Ask Telegram whether the sender of a code administers the group."""
        event = incoming.event
        if not isinstance(event, GroupCommand) or not event.code:
            return incoming
        if event.is_by_admin or event.is_by_other_chat:
            return incoming
        user_id = int(incoming.sender.address.value)
        is_admin = await self._reply_sender.sender.is_admin(incoming.chat_id, user_id)
        return replace(incoming, event=replace(event, is_by_admin=is_admin))

    async def _reply(
        self, incoming: IncomingUpdate, current: _UpdateTasks, previous: _UpdateTasks | None
    ) -> None:
        """Answer a callback query at once, and deliver the reply itself in order."""
        await asyncio.wait([current.handle_task])
        reply = None
        if not current.handle_task.cancelled() and current.handle_task.exception() is None:
            reply = current.handle_task.result()
        if reply is None:
            current.pending_reply = previous.pending_reply if previous else None
            await _wait_for_reply(previous)
        else:
            pending = self._reply_sender.prepare(incoming, reply)
            current.pending_reply = pending
            await asyncio.gather(
                self._reply_sender.answer_callback(pending),
                self._deliver_in_order(pending, current, previous),
            )
        self._on_answered(incoming)

    async def _deliver_in_order(
        self, pending: PendingReply, current: _UpdateTasks, previous: _UpdateTasks | None
    ) -> None:
        """Deliver after the previous reply, or instead of it if it can still be replaced."""
        waiting = previous.pending_reply if previous else None
        if waiting is not None and waiting.try_replace_with(pending):
            current.pending_reply = waiting
            await _wait_for_reply(previous)
            return
        await _wait_for_reply(previous)
        await self._reply_sender.deliver(pending)

    def _discard_tasks(self, key: tuple[Address, int], tasks: _UpdateTasks) -> None:
        if self._latest_tasks.get(key) is tasks:
            del self._latest_tasks[key]

    async def poll(self, sender: TelegramSender, stop: asyncio.Event) -> None:
        """Long-poll and handle updates until `stop`, then let pending replies finish.

        The offset advances only after a whole batch is committed.
        """
        offset: int | None = None
        polled = PolledUpdates(self._accept_untrusted, self._is_suspect)
        while not stop.is_set():
            fetch = partial(self._fetch_batch, sender, offset, stop)
            if not (batch := await fetch()):
                continue
            errors = await polled.handle(batch, fetch)
            self._note_errors(errors)
            if errors:
                await wait_for_event(stop, RETRY_DELAY_SECONDS)
            else:
                offset = 1 + max(update.update_id for update in batch)
        await polled.finish()
        await asyncio.gather(self._acknowledge(sender, offset), self.shut_down())

    async def _fetch_batch(
        self, sender: TelegramSender, offset: int | None, stop: asyncio.Event
    ) -> Sequence[Update]:
        poll_seconds = 0 if self._problem else POLL_SECONDS  # detect recovery quickly
        poll_task = asyncio.create_task(get_updates(sender, offset, poll_seconds))
        stop_task = asyncio.create_task(stop.wait())
        await asyncio.wait([poll_task, stop_task], return_when=asyncio.FIRST_COMPLETED)
        stop_task.cancel()
        if not poll_task.done():
            poll_task.cancel()
            await asyncio.wait([poll_task])
            return []
        try:
            batch = poll_task.result()
        except DeliveryError as error:
            await wait_for_event(stop, self.record_failure(error.failure))
            return []
        self.mark_ready()
        if poll_seconds:  # only a long poll is interrupted by another instance
            self._reset_conflict_backoff()
        return batch

    def _reset_conflict_backoff(self) -> None:
        """Reset the back-off, so that the next polling conflict is logged at once."""
        self._conflict_backoff = RETRY_DELAY_SECONDS / 2
        self._seconds_since_warning = MAX_BACKOFF_SECONDS

    def record_failure(self, failure: SendFailure) -> float:
        """Record the failure and return the seconds to wait.

        If another instance polls with the same token, each poll interrupts the other's. Back off
        then, and log about once a minute.
        """
        problem = _describe_poll_failure(failure)
        is_repeated = problem == self._problem
        self._problem = problem
        self.is_failing = True
        if failure.outcome is not SendOutcome.CONFLICT:
            if not is_repeated:
                log.warning(self._problem)
            return max(RETRY_DELAY_SECONDS, failure.retry_after or 0)
        if self._seconds_since_warning >= MAX_BACKOFF_SECONDS:
            log.warning(self._problem)
            self._seconds_since_warning = 0.0
        self._conflict_backoff = min(2 * self._conflict_backoff, MAX_BACKOFF_SECONDS)
        self._seconds_since_warning += self._conflict_backoff
        return self._conflict_backoff

    def _is_suspect(self, update: Update) -> bool:
        return self._quarantine.is_suspect(_input_id(update))

    def _note_errors(self, errors: Sequence[Exception]) -> None:
        """Log each reason why the updates of a batch were not committed."""
        self.storage_problem = ""
        for reason, error in {str(error): error for error in errors}.items():
            log.error("updates cannot be saved", reason=reason)
            if isinstance(error, DatabaseUnavailableError) and not self.storage_problem:
                self.storage_problem = reason

    async def _acknowledge(self, sender: TelegramSender, offset: int | None) -> None:
        """Send the final offset at shutdown, so that handled updates are not redelivered."""
        if offset is not None:
            try:
                await asyncio.wait_for(get_updates(sender, offset, 0), 1)
            except (DeliveryError, TimeoutError):
                log.info("last updates not acknowledged; duplicates will be ignored")

    async def wait_for_stop(self, stop: asyncio.Event) -> None:
        """Wait for `stop`, then let pending replies finish. Replaces `poll` with a webhook."""
        await stop.wait()
        await self.shut_down()

    async def drain(self) -> None:
        """Wait, without a time limit, until the replies to all accepted updates are sent."""
        for tasks in list(self._latest_tasks.values()):
            await _wait_for_reply(tasks)

    async def give_way(self) -> None:
        """Wait until the updates in progress are answered, but at most GIVE_WAY_SECONDS.

        Python runs one thread at a time, so background work that starts meanwhile delays them.
        """
        reply_tasks = self._list_reply_tasks()
        if reply_tasks:
            await asyncio.wait(reply_tasks, timeout=GIVE_WAY_SECONDS)

    def _list_reply_tasks(self) -> list[asyncio.Task[None]]:
        return [tasks.reply_task for tasks in self._latest_tasks.values()]

    async def shut_down(self) -> None:
        """Wait up to SHUTDOWN_TIMEOUT_SECONDS for pending replies, then cancel them."""
        reply_tasks = self._list_reply_tasks()
        await finish_or_cancel(reply_tasks, SHUTDOWN_TIMEOUT_SECONDS)


async def _wait_for_reply(tasks: _UpdateTasks | None) -> None:
    if tasks is not None:
        await asyncio.wait([tasks.reply_task])


def _describe_poll_failure(failure: SendFailure) -> str:
    if failure.outcome is SendOutcome.UNAUTHORISED:
        return "the token is refused"
    if failure.outcome is not SendOutcome.CONFLICT:
        return f"no updates: {failure.detail}"
    if "webhook" in failure.detail:
        return f"no updates, a webhook is set for this token: {failure.detail}"
    return f"no updates, another program asks for them with this token: {failure.detail}"


def _input_id(update: Update) -> str:
    return f"update-{update.update_id}"


def _decode_or_drop(update: Update, throttle: Throttle) -> IncomingUpdate | None:
    """Decode an update; return None if it is to be ignored, malformed or part of a flood."""
    try:
        user = None if update.my_chat_member else update.effective_user
        if user and throttle.is_flooding(telegram_address(user.id)):
            return None
        incoming = decode_update(update)
        if incoming is not None:
            sender_id = int(incoming.sender.address.value)
            for number in (incoming.update_id, incoming.chat_id, sender_id):
                number.to_bytes(8, signed=True)  # raises unless the id fits a 64-bit column
    except BaseException as error:  # noqa: BLE001 - no input may stop the update loop
        log_unreadable_update(update.update_id, error)
        return None
    return incoming


async def get_updates(
    sender: TelegramSender, offset: int | None, poll_seconds: int
) -> Sequence[Update]:
    """Return the waiting updates. Telegram forgets all that are before `offset`."""
    return await sender.call_api(
        lambda client: client.read_updates(offset, poll_seconds, ALLOWED_UPDATES)
    )
