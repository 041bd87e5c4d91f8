"""Background worker that edits live cards when their content changes."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial

import structlog

from bot.channels.telegram.edit_locks import EditLocks
from bot.channels.telegram.sender import TelegramSender
from bot.lib.address import telegram_address
from bot.lib.threads import finish_or_cancel
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, DeliveryError
from bot.runtime.delivery.rate_limit import RateLimiter
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.inbound.reply import Reply, save_card
from bot.runtime.workers.base import SleepingWorker, earliest
from storage.database import Database, DatabaseUnavailableError
from storage.live_cards import LiveCard
from storage.store import Store

REFRESH_INTERVAL = timedelta(seconds=3)
CLOCK_STEP = timedelta(minutes=1)
"""How often a card is rendered if no data changes: "tomorrow" becomes "today" by itself."""
LIVE_CARD_TTL = timedelta(hours=2)
MAX_CARDS_PER_PASS = 100
SHUTDOWN_TIMEOUT_SECONDS = 3.0
STALE_DIGEST = ""
"""Stored in place of the content's hash, it makes the next pass edit even a dormant card."""

log = structlog.get_logger("veche.live_cards")


@dataclass(frozen=True)
class _ClusterState:
    """What a card's content depends on. While this stays the same, so does every card."""

    change_count: int
    """See `Database.change_count`."""
    minute: datetime
    """The time without its seconds."""


class LiveCardUpdater(SleepingWorker):
    """Keeps live cards up to date.

    Each card is rendered from its callback with the reader's permissions, at most once per
    REFRESH_INTERVAL, and edited only if it changed. A card that was found up to date is left alone
    until the database changes or the next minute begins. A failed edit is retried on a later pass.
    A card that the user opened expires after LIVE_CARD_TTL. A card sent by the outbox is refreshed
    on demand regardless of that limit, so that it stops offering decisions already made.
    """

    name = "live card updater"

    def __init__(
        self,
        database: Database,
        sender: TelegramSender,
        rate_limiter: RateLimiter,
        dispatcher: Dispatcher,
        *,
        now: Callable[[], datetime],
    ) -> None:
        super().__init__(database, now=now)
        self._sender = sender
        self._rate_limiter = rate_limiter
        self.edit_locks = EditLocks()
        self._render_card = dispatcher.render_live_card
        self._up_to_date_in: dict[int, _ClusterState] = {}
        self._checked_at: dict[int, datetime] = {}
        self._refresh_tasks: dict[int, asyncio.Task[None]] = {}

    async def refresh_due_cards(self) -> None:
        """Run one refresh pass and wait up to SHUTDOWN_TIMEOUT_SECONDS for its edits.

        This is for the demo and the tests, which step the workers by hand. A server calls `run`.
        """
        await self._run_once()
        await self._shut_down()

    async def register_card(self, telegram_id: int, message_id: int, reply: Reply) -> None:
        """Save a newly sent message as a live card, so that it is refreshed from now on.

        Skipped if the person is unknown or the database is busy.
        """

        def save(store: Store) -> None:
            person = store.people.find_by_address(telegram_address(telegram_id))
            if person is not None:
                save_card(store, person.id, message_id, reply, self._now())

        try:
            await self._database.transaction(save)
        except DatabaseUnavailableError as error:
            log.warning("live card not registered", reason=str(error))

    async def _run_once(self) -> datetime | None:
        now = self._now()
        # Taken before anything is read, so that a commit during this pass leads to another.
        state = _ClusterState(self._database.change_count, now.replace(second=0, microsecond=0))
        cards = await self._database.read(
            lambda store: store.live_cards.list_to_refresh(limit=MAX_CARDS_PER_PASS)
        )
        open_ids = {card.id for card in cards}
        for closed_id in self._checked_at.keys() - open_ids:
            del self._checked_at[closed_id]
        for closed_id in self._up_to_date_in.keys() - open_ids:
            del self._up_to_date_in[closed_id]

        cards_to_check = [card for card in cards if self._up_to_date_in.get(card.id) != state]
        for card in cards_to_check:
            if self._is_due(card, now):
                self._checked_at[card.id] = now
                task = asyncio.create_task(self._refresh_or_close(card, now, state))
                self._refresh_tasks[card.id] = task
                task.add_done_callback(partial(self._on_refresh_done, card))
        if not cards:
            return None
        check_times = [self._last_seen_at(card) + REFRESH_INTERVAL for card in cards_to_check]
        return earliest(state.minute + CLOCK_STEP, *check_times)

    def _last_seen_at(self, card: LiveCard) -> datetime:
        return max(card.opened_at, self._checked_at.get(card.id, card.opened_at))

    def _is_due(self, card: LiveCard, now: datetime) -> bool:
        """Return whether it is time to refresh the card again."""
        if card.id in self._refresh_tasks:
            return False
        return abs(now - self._last_seen_at(card)) >= REFRESH_INTERVAL  # the clock can go back

    async def _refresh_or_close(self, card: LiveCard, now: datetime, state: _ClusterState) -> None:
        """Refresh a card; close it after an unexpected error, which would recur on every pass."""
        try:
            await self._refresh(card, now, state)
        except DatabaseUnavailableError:
            raise
        except Exception as error:
            log.exception(
                "live card closed after an error", callback_data=card.callback_data, exc_info=error
            )
            await self._close(card)

    async def _refresh(self, card: LiveCard, now: datetime, state: _ClusterState) -> None:
        chat_id = card.telegram_id
        if self.edit_locks.is_replying(chat_id) or self._rate_limiter.edit_delay(chat_id):
            return
        is_expired = not card.is_dormant and now - card.opened_at >= LIVE_CARD_TTL
        reply = None
        if not is_expired:
            reply = await self._render_card(card)
        if reply is None or not reply.rendered.html:
            await self._close(card)
        elif reply.rendered.content_hash() != card.digest or not reply.live_callback:
            await self._update_message(card, reply)
        else:
            self._up_to_date_in[card.id] = state

    async def _update_message(self, card: LiveCard, reply: Reply) -> None:
        """Edit the message, unless a reply is in progress or has replaced the card."""
        if self.edit_locks.is_replying(card.telegram_id):
            return
        with self.edit_locks.refreshing(card.telegram_id, card.message_id):
            is_unchanged = await self._database.transaction(
                lambda store: store.live_cards.is_unchanged(card)
            )
            if not is_unchanged:
                return
            content = reply.rendered
            if card.has_lost_buttons:
                content = replace(content, buttons=())
            should_close = not reply.live_callback and not card.is_dormant
            digest = reply.rendered.content_hash()
            try:
                await self._sender.edit_text(card.telegram_id, card.message_id, content)
            except DeliveryError as error:
                failure = error.failure
                log.info("live card edit failed", outcome=failure.outcome, reason=failure.detail)
                should_close = failure.outcome in PERMANENT_OUTCOMES
                digest = STALE_DIGEST
        if should_close:
            await self._close(card)
        else:
            await self._database.transaction(
                lambda store: store.live_cards.update_digest(card, digest)
            )

    async def _close(self, card: LiveCard) -> None:
        await self._database.transaction(lambda store: store.live_cards.delete(card))

    def _on_refresh_done(self, card: LiveCard, task: asyncio.Task[None]) -> None:
        del self._refresh_tasks[card.id]
        if task.cancelled():
            return
        error = task.exception()
        if isinstance(error, DatabaseUnavailableError):
            log.warning("live card refresh postponed", reason=str(error))
        elif error:
            log.error("live card refresh failed", callback_data=card.callback_data, exc_info=error)

    async def _shut_down(self) -> None:
        """Wait briefly for running edits, then cancel them."""
        await finish_or_cancel(self._refresh_tasks.values(), SHUTDOWN_TIMEOUT_SECONDS)
