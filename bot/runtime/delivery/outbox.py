"""The worker that sends queued messages and records the result of each attempt."""

from __future__ import annotations

import asyncio
import logging
import random
import re
from collections.abc import Callable, Collection
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import lru_cache, partial

import structlog

from bot.features.groups import services as groups
from bot.features.groups.models import ChatProblem
from bot.framework import email_pace
from bot.framework.app_context import AppContext
from bot.framework.email_links import subject_of
from bot.framework.i18n import Language
from bot.framework.messages import MessageKind
from bot.framework.records.access import check_may_receive
from bot.framework.records.copies import UPDATE_COPIES_JOB, schedule_posts
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context
from bot.framework.screen import Screen, Text
from bot.lib.address import EMAIL, TELEGRAM, Address
from bot.lib.refusal import Refusal
from bot.lib.threads import await_for_future, finish_or_cancel, wait_for_event
from bot.runtime.delivery import timing
from bot.runtime.delivery.channel import Channel, DeliveryError, SendFailure, SendOutcome
from bot.runtime.delivery.email_pace import OVER_PACE, refund_if_unsent
from bot.runtime.delivery.rate_limit import GROUP_EDIT_INTERVAL_SECONDS, RateLimiter, SendSlot
from bot.runtime.delivery.retry import (
    BAD_TOKEN_RETRY_SECONDS,
    OUTAGE_THRESHOLD,
    OutageTracker,
    decide_after_crash,
    decide_retry,
)
from bot.runtime.failpoints import FailPoints
from bot.runtime.metrics import ClusterMetrics
from bot.runtime.workers.base import POLL_INTERVAL_SECONDS, SleepingWorker
from storage.cards import NewCard
from storage.database import Database, DatabaseUnavailableError
from storage.outbox import (
    AttemptResult,
    ChannelRouting,
    Delivery,
    DeliveryState,
    QueuedMessage,
)
from storage.store import Store

LEASE_DURATION = timedelta(seconds=20)  # expiry is ignored while the send is still running
MAX_IN_FLIGHT = 48  # over a second's worth of sends; leaves pooled connections for replies
MAX_RATE_LIMIT_WAIT_SECONDS = 3.2  # just over the window of the private chat limit
MIN_ITERATION_GAP_SECONDS = 0.01
IDLE_GAP_SECONDS = 0.05  # every update wakes the worker, and few of them queue a message
SHUTDOWN_TIMEOUT_SECONDS = 3.0
MAX_DATETIME = datetime.max.replace(tzinfo=UTC)
FAILED_OUTCOMES = tuple(outcome for outcome in SendOutcome if outcome is not SendOutcome.DONE)
POST_IS_LOST = re.compile(
    "message (to edit not found|can't be edited)|message_id_invalid", re.IGNORECASE
)
"""Matches Telegram's refusal to edit a post that was deleted, or that another bot sent."""

_LOG = logging.getLogger(__name__)
log = structlog.get_logger("veche.outbox")


class OutboxWorker(SleepingWorker):
    """Sends queued messages through one channel; each channel has its own worker.

    Delivery is at least once. An attempt is committed before the send, so a message interrupted by
    a crash is found and sent again, marked as a possible duplicate.
    """

    def __init__(  # noqa: PLR0913 - injected dependencies
        self,
        database: Database,
        channel: Channel,
        rate_limiter: RateLimiter,
        *,
        app_context: AppContext,
        now: Callable[[], datetime],
        jitter: Callable[[], float] = random.random,
        failpoints: FailPoints,
        metrics: ClusterMetrics,
        outages: OutageTracker,
        on_sent: Callable[[int, int], None] = lambda _chat, _message: None,
        uploading_files: Collection[str] = (),
    ) -> None:
        """Set up the worker; `outages` must be shared by the workers of all channels.

        `jitter` returns a number in [0, 1) that spreads out retries. `on_sent(chat_id, message_id)`
        is called for each delivered chat message. The channel keeps `uploading_files` up to date:
        messages with those files are not claimed, or they would take all places from the others.
        """
        self.name = f"{channel.name} outbox"
        super().__init__(database, now=now)
        self._channel = channel
        self._rate_limiter = rate_limiter
        self._app = app_context
        self._jitter = jitter
        self._failpoints = failpoints
        self._outages = outages
        self._on_sent = on_sent
        self._uploading_files = uploading_files
        self._failure_counters = metrics.failure_counters(channel.name, FAILED_OUTCOMES)
        self._in_flight: dict[int, asyncio.Task[None]] = {}
        """The sends by delivery id, from the claim until their result is committed."""
        self._unrecorded: dict[int, tuple[Delivery, AttemptResult]] = {}
        """Those of them that have ended, with the results that are still to be committed."""
        self._suspect_id: int | None = None
        """The delivery that may have crashed the process. Nothing is claimed while it is sent."""
        self._has_more_due = False
        self._has_recovered = False
        """Whether the sends that the previous process left unfinished have been dealt with."""
        self._token_problem = ""

    def readiness_problems(self) -> list[str]:
        """Return why the channel is down: it refuses our credentials or every send fails."""
        if self._token_problem and self._outages.has_failed_lately(self._channel.name, self._now()):
            return [self._token_problem]
        if self._channel.name in self._outages.list_down(self._now()):
            return ["every attempt to send fails"]
        return []

    @property
    def failing_since(self) -> datetime | None:
        """The first of the failures since the channel last worked; None if there was none."""
        return self._outages.find_first_failure(self._channel.name)

    def cancel_sends(self) -> None:
        """Interrupt the sends that are running or waiting; they will be repeated and marked."""
        for task in self._in_flight.values():
            task.cancel()

    async def deliver_due(self) -> None:
        """Send all due messages; return when each is finished or has to wait for long."""
        await self._run_once()
        while self._in_flight or await self._wait_for_rate_limit():
            if self._in_flight:
                await asyncio.wait(self._in_flight.values(), return_when=asyncio.FIRST_COMPLETED)
            await self._run_once()

    async def _wait_for_work(self) -> None:
        """Wait for a small batch, so that a broadcast does not monopolise the database."""
        if self._has_more_due:
            await asyncio.sleep(max(self._rate_limiter.batch_delay(), MIN_ITERATION_GAP_SECONDS))
            await wait_for_event(self._wakeup, self._seconds_until_next_send())
        else:
            gap_seconds = MIN_ITERATION_GAP_SECONDS if self._in_flight else IDLE_GAP_SECONDS
            await asyncio.sleep(gap_seconds)
            await super()._wait_for_work()

    def _seconds_until_next_send(self) -> float:
        if len(self._in_flight) >= MAX_IN_FLIGHT:
            return POLL_INTERVAL_SECONDS
        cooldowns = self._rate_limiter.chat_cooldowns().values()
        wait = self._rate_limiter.outbox_delay() or min(cooldowns, default=POLL_INTERVAL_SECONDS)
        return min(wait, POLL_INTERVAL_SECONDS)

    async def _wait_for_rate_limit(self) -> bool:
        """Sleep if a due message is briefly rate-limited, and return whether it slept."""
        cooldowns = self._rate_limiter.chat_cooldowns().values()
        wait = self._rate_limiter.outbox_delay() or min(cooldowns, default=0.0)
        if not self._has_more_due or not 0 < wait <= MAX_RATE_LIMIT_WAIT_SECONDS:
            return False
        await self._rate_limiter.sleep(wait)
        return True

    async def _run_once(self) -> datetime | None:
        """Record results and claim more messages in one transaction, then start sending."""
        finished = list(self._unrecorded.values())
        sending_count = len(self._in_flight) - len(finished)
        free_slots = 0 if self._is_sending_suspect() else MAX_IN_FLIGHT - sending_count
        limit = max(0, min(self._rate_limiter.outbox_capacity(), free_slots))
        cooldowns = self._rate_limiter.chat_cooldowns()
        down_channels = self._outages.list_down(self._now())
        routing = ChannelRouting(
            self._channel.name, self._app.channels, down_channels, tuple(self._uploading_files)
        )

        def unit(store: Store) -> tuple[list[Delivery], datetime | None]:
            now = self._now()
            if self._has_recovered and not finished:  # most updates wake us without a message
                next_work_at = store.outbox.find_next_work_time(self._channel.name)
                if next_work_at is None or next_work_at > now:
                    self._has_more_due = False
                    return [], next_work_at
            for delivery, result in finished:
                self._record_result(store, delivery, result, now)
            self._recover_interrupted(store, now)
            context = Context(now, store, self._app)
            timing.postpone_automatic(context)
            if paused_until := self._find_end_of_pause(store, now):
                self._has_more_due = False
                return [], paused_until
            claim = partial(
                store.outbox.claim,
                now,
                lease=LEASE_DURATION,
                skip_chats=cooldowns,
                is_idle=not sending_count,
                routing=routing,
            )
            if self._channel.name == EMAIL:
                emails = claim(
                    limit=min(limit, email_pace.count_left_for_queue(context)),
                    prepare=partial(prepare_message, context, is_email=True),
                    first_types=_list_types_emailed_first(self._app),
                )
                claimed = _charge_or_postpone(context, emails)
            else:
                claimed = claim(limit=limit, prepare=partial(prepare_message, context))
            self._has_more_due = len(claimed) == limit or store.outbox.is_any_due(now)
            return claimed, store.outbox.find_next_work_time(self._channel.name)

        # Quiet, or each batch of a broadcast would make the other channel's worker scan the queue.
        async with self._database.jobs_lock:
            claimed, next_work_at = await self._database.transaction(unit, is_quiet=True)
        self._has_recovered = True
        for delivery, _ in finished:
            self._unrecorded.pop(delivery.id, None)
            self._in_flight.pop(delivery.id, None)
        for delivery in claimed:
            self._start_send(delivery)
        return next_work_at

    def _find_end_of_pause(self, store: Store, now: datetime) -> datetime | None:
        """Return until when an outage keeps the queue waiting; None if it may send.

        A listed person's code gets the first attempt after a pause, since the server may take only
        a few emails.
        """
        pause = self._outages.find_pause(self._channel.name)
        if pause is None:
            return None
        if now < pause.retry_at:
            return pause.retry_at
        code = store.account_messages.find_next(self._channel.name, now)
        if code is None or code.not_before > now:
            return None
        if store.people.was_ever_listed(Address(self._channel.name, code.address)):
            return pause.retry_at
        return None

    def _record_result(
        self, store: Store, delivery: Delivery, result: AttemptResult, now: datetime
    ) -> None:
        """Save the result of an attempt and apply its consequences.

        An unreachable recipient falls back to another channel; without one, all their queued
        messages fail. A rejected email falls back to Telegram, as a bounced one does.
        """
        if result.outcome == SendOutcome.RECIPIENT_GONE:
            store.people.mark_unreachable(delivery.person_id, now, channel=self._channel.name)
            if store.people.is_reachable(delivery.person_id, self._app.channels):
                result = replace(result, state=DeliveryState.READY, not_before=now)
        elif (
            result.outcome == SendOutcome.REJECTED
            and self._channel.name == EMAIL
            and TELEGRAM in self._app.channels
            and store.emails.route_by_telegram(delivery.id)
        ):
            result = replace(result, state=DeliveryState.READY, not_before=now)
        elif result.state is DeliveryState.READY and result.not_before:
            retry_at = self._retry_time(store, delivery, result.not_before, now)
            result = replace(result, not_before=retry_at)
        if not _finish(store, delivery, result, now):
            return

        if self._channel.name == EMAIL:
            refund_if_unsent(Context(now, store, self._app), delivery.address, result.outcome)
        is_group = delivery.chat_id < 0 and delivery.address.channel == TELEGRAM
        if is_group:
            _update_group_state(Context(now, store, self._app), delivery, result)
        elif result.message_id and delivery.replaces_message_id is None:
            message_ids = (*result.part_ids, result.message_id)
            _save_card(Context(now, store, self._app), delivery, message_ids)
        if result.state is DeliveryState.FAILED and result.outcome == SendOutcome.RECIPIENT_GONE:
            store.outbox.fail_queued(delivery.person_id, now)

    def _retry_time(
        self, store: Store, delivery: Delivery, planned: datetime, now: datetime
    ) -> datetime:
        """Shorten a back-off so that another channel takes over as soon as this one is down."""
        failing_since = self.failing_since
        down_channels = self._outages.list_down(now)
        other_channels = set(self._app.channels) - {self._channel.name, *down_channels}
        if failing_since is None or delivery.is_chat_only or not other_channels:
            return planned
        if not store.people.is_reachable(delivery.person_id, other_channels):
            return planned
        return min(planned, max(now, failing_since + OUTAGE_THRESHOLD))

    def _recover_interrupted(self, store: Store, now: datetime) -> None:
        """Retry or quarantine crashed sends: all on startup, later as their leases expire."""
        cutoff = now if self._has_recovered else MAX_DATETIME
        for delivery in store.outbox_attempts.list_interrupted(cutoff, channel=self._channel.name):
            if delivery.id in self._in_flight:
                continue
            crash_count = 1 + store.outbox_attempts.count_crashes(delivery)
            result = decide_after_crash(delivery, crash_count, now=now, jitter=self._jitter())
            _finish(store, delivery, result, now)
            _LOG.warning("delivery %s was interrupted: %s", delivery.id, result.state)

    def _is_sending_suspect(self) -> bool:
        return self._suspect_id in self._in_flight and self._suspect_id not in self._unrecorded

    def _start_send(self, delivery: Delivery) -> None:
        self._suspect_id = delivery.id if delivery.is_suspect else None
        slot = self._rate_limiter.reserve(delivery.chat_id)
        task = asyncio.create_task(self._deliver(delivery, slot))
        self._in_flight[delivery.id] = task
        task.add_done_callback(partial(self._on_send_done, delivery))

    async def _deliver(self, delivery: Delivery, slot: SendSlot) -> None:
        """Send a message and leave the result for the next iteration to record."""
        self._failpoints.reach("attempt-recorded")
        try:
            self._rate_limiter.mark_sending(slot)
            self._unrecorded[delivery.id] = (delivery, await self._attempt(delivery))
        except asyncio.CancelledError:
            failure = SendFailure(SendOutcome.MAYBE_SENT, detail="cancelled")
            self._unrecorded[delivery.id] = (delivery, self._handle_failure(delivery, failure))
            raise

    async def _attempt(self, delivery: Delivery) -> AttemptResult:
        if wait := self._rate_limiter.remaining_pause(delivery.chat_id):  # paused after the claim
            failure = SendFailure(
                SendOutcome.NOT_SENT, retry_after=wait, detail="a pause had begun"
            )
            return decide_retry(delivery, failure, now=self._now(), jitter=self._jitter())
        try:
            message_ids = await await_for_future(partial(self._send, delivery))
        except DeliveryError as error:
            return self._handle_failure(delivery, error.failure)

        # The last message is the main one; any before it are parts, such as its files.
        message_id = None
        part_ids: tuple[int, ...] = ()
        if message_ids:
            message_id = message_ids[-1]
            part_ids = tuple(message_ids[:-1])
            self._on_sent(delivery.chat_id, message_id)
        is_edit = delivery.replaces_message_id and not delivery.is_deletion
        if delivery.chat_id < 0 and is_edit:
            self._rate_limiter.messages.hold(delivery.chat_id, GROUP_EDIT_INTERVAL_SECONDS)
        self._failpoints.reach("sent-not-recorded")
        self._token_problem = ""
        self._outages.record_success(self._channel.name)
        return AttemptResult(
            DeliveryState.SENT, SendOutcome.DONE, message_id=message_id, part_ids=part_ids
        )

    async def _send(self, delivery: Delivery) -> tuple[int, ...]:
        """Send, edit or delete a message, and return the ids that the channel reports."""
        rendered = replace(
            _load_body(delivery.body),
            topic_id=delivery.topic_id,
            is_silent=timing.is_silent(self._app.calendar, delivery.kind, self._now()),
        )
        replaced_id = delivery.replaces_message_id
        if replaced_id is not None:
            if delivery.is_deletion:
                message_id = await self._channel.withdraw(delivery.address, replaced_id, rendered)
            else:
                message_id = await self._channel.edit(delivery.address, replaced_id, rendered)
            return (message_id,)

        repeat_mark = ""
        if delivery.uncertain_attempts:
            translator = self._app.renderer.translator
            repeat_mark = translator.to_html(Text("delivery-repeat"), Language(delivery.language))
        return await self._channel.deliver(
            delivery.address, rendered, repeat_mark=repeat_mark, delivery_id=delivery.id
        )

    def _handle_failure(self, delivery: Delivery, failure: SendFailure) -> AttemptResult:
        self._failure_counters[failure.outcome].inc()
        if failure.outcome is SendOutcome.UNAUTHORISED:
            self._token_problem = failure.reason
            self._rate_limiter.pause_outbox(BAD_TOKEN_RETRY_SECONDS)
        self._outages.record_failure(self._channel.name, failure, self._now())
        _LOG.warning("delivery %s: %s (%s)", delivery.id, failure.outcome, failure.detail)
        result = decide_retry(delivery, failure, now=self._now(), jitter=self._jitter())
        return replace(result, part_ids=failure.sent_message_ids)

    def _on_send_done(self, delivery: Delivery, task: asyncio.Task[None]) -> None:
        """Wake the worker. A send that raised is recovered when its lease expires."""
        self._wakeup.set()
        if delivery.id not in self._unrecorded:
            self._in_flight.pop(delivery.id, None)
        if not task.cancelled() and (error := task.exception()):
            self._failure_counters[SendOutcome.MAYBE_SENT].inc()
            _LOG.error("delivery %s crashed", delivery.id, exc_info=error)

    async def _shut_down(self) -> None:
        """Wait briefly for running sends, cancel the rest, and record the results."""
        await finish_or_cancel(self._in_flight.values(), SHUTDOWN_TIMEOUT_SECONDS)

        def unit(store: Store) -> None:
            for delivery, result in self._unrecorded.values():
                self._record_result(store, delivery, result, self._now())

        try:
            await self._database.transaction(unit)
        except DatabaseUnavailableError as error:
            _LOG.warning("results not saved at shutdown, messages will be resent: %s", error)


@lru_cache(maxsize=2 * MAX_IN_FLIGHT)
def _load_body(body: str) -> RenderedScreen:
    """Deserialise a body.

    It is cached because many messages of a broadcast have the same one, and because each is read
    twice: to send it, and to record its card.
    """
    return RenderedScreen.from_json(body)


def _finish(store: Store, delivery: Delivery, result: AttemptResult, now: datetime) -> bool:
    """Save the result of an attempt; return False if it had been saved before.

    If the message went out of date while it was being sent, a job is scheduled to correct it.
    """
    if not store.outbox_attempts.finish(delivery, result, now):
        return False
    if delivery.subject_type and delivery.subject_id and store.copies.is_outdated(delivery.id):
        subject = Subject(delivery.subject_type, delivery.subject_id)
        store.jobs.schedule(UPDATE_COPIES_JOB, subject.key, now)
    return True


def _list_types_emailed_first(app: AppContext) -> list[str]:
    record_types = app.features.record_types
    return [name for name in record_types if record_types[name].messages.is_emailed_first]


def _charge_or_postpone(context: Context, emails: list[Delivery]) -> list[Delivery]:
    """Return the claimed emails for which the pace has room, and put the others back."""
    charged = []
    for email in emails:
        if email_pace.charge(context, email.address):
            charged.append(email)
        else:
            result = decide_retry(email, OVER_PACE, now=context.now, jitter=0)
            _finish(context.store, email, result, context.now)
    return charged


def _save_card(context: Context, delivery: Delivery, message_ids: tuple[int, ...]) -> None:
    """Remember a sent message that is to follow its record."""
    sent = _load_body(delivery.body)
    kind = MessageKind.DECLARED.get(delivery.kind)
    if kind is None:
        return
    if page := context.app.renderer.codec.find(sent.live):
        subject = subject_of(page)
    elif (kind.redraw or kind.restate or kind.keeps_words) and delivery.subject_id is not None:
        subject = Subject(str(delivery.subject_type), delivery.subject_id)
    else:
        return
    card = NewCard(
        person_id=delivery.person_id,
        message_id=0,
        subject_type=subject.type,
        subject_id=subject.id,
        page=sent.live,
        outbox_id=delivery.id,
        digest=sent.content_hash(),
        is_permanent=True,
        is_whole=kind.is_whole_card,
    )
    context.store.cards.save_sent(card, sent.html, message_ids, context.now)


def _update_group_state(context: Context, delivery: Delivery, result: AttemptResult) -> None:
    """Follow a group to its new id, and note whether it takes new posts."""
    group_id = delivery.person_id  # the outbox addresses a group like a person
    is_new_post = delivery.replaces_message_id is None
    if result.new_chat_id:
        context.store.group_chats.move(group_id, result.new_chat_id, context.now)
        groups.catch_up(context, group_id)
    elif result.outcome == SendOutcome.RECIPIENT_GONE:
        groups.set_problem(context, group_id, ChatProblem.REMOVED)
    elif POST_IS_LOST.search(result.detail) and delivery.subject_type:
        if delivery.replaces_message_id is not None:
            context.store.group_chats.mark_lost(group_id, delivery.replaces_message_id)
        if delivery.subject_id is not None:
            schedule_posts(context, Subject(delivery.subject_type, delivery.subject_id))
    elif is_new_post and result.state is DeliveryState.FAILED:
        detail = result.detail.lower()
        if "topic" in detail or "thread" in detail:
            groups.set_problem(context, group_id, ChatProblem.TOPIC)
        else:
            groups.set_problem(context, group_id, ChatProblem.REFUSED)
    elif is_new_post and result.state is DeliveryState.SENT:
        groups.set_problem(context, group_id, None)


def prepare_message(
    context: Context, message: QueuedMessage, *, is_email: bool = False
) -> str | None:
    """Return the body to send for a due message, or None to drop it.

    Its reader must still have the right to it, and the kind's `before_send` must agree. A group has
    no rights: its settings have decided what is posted there. If a check crashes, the message is
    sent as queued, so that one bad row cannot block the outbox.

    The record's policy is asked as it would be for a press, so no sender checks rights. A kind that
    is only for staff, or must reach somebody who has lost their rights, says so in `permission`.
    """
    kind = MessageKind.DECLARED.get(message.kind)
    if kind is None:
        return message.body
    if timing.is_needless_reminder(context, kind, message):
        return None
    try:
        with context.store.savepoint():
            if kind.is_whole_card and _is_notice_obsolete(context, message.subject):
                return None
            if not message.is_for_group:
                check_may_receive(context.as_person(message.person_id), kind, message.subject)
            return _apply_before_send(context, kind, message, is_email=is_email)
    except Refusal:  # the reader may not see what the message is about, or that was deleted
        return None
    except DatabaseUnavailableError:
        raise
    except BaseException as error:
        log.exception("before_send hook failed", kind=message.kind, exc_info=error)
        return message.body


def _is_notice_obsolete(context: Context, subject: Subject | None) -> bool:
    if subject is None or subject.type not in context.app.features.record_types:
        return False
    return type_of(context, subject).messages.is_notice_obsolete(context, subject.id)


def _apply_before_send(
    context: Context, kind: MessageKind, message: QueuedMessage, *, is_email: bool
) -> str | None:
    check = kind.before_send
    if is_email and kind.before_email:
        check = kind.before_email
    if check is None:
        return message.body
    decision = check(context, message.person_id, Subject.from_key(message.key))
    if not isinstance(decision, Screen):
        return message.body if decision else None
    sender_id = _load_body(message.body).sender_id
    return _render_once(context, decision, Language(message.language), sender_id)


def _render_once(context: Context, screen: Screen, language: Language, sender_id: int) -> str:
    """Return a screen as a message's body. The messages of one claim that share it share that."""

    def render() -> tuple[Screen, str]:
        rendered = context.renderer.render_message(
            screen, language, today=context.today, sender_id=sender_id
        )
        return screen, rendered.to_json()  # while the screen is kept, no other can get its id

    key = ("message body", id(screen), language, sender_id, context.now)
    _screen, body = context.store.load_once(key, render)
    return body
