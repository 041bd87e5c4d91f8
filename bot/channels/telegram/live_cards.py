"""Background worker that redraws the cards in private chats when their records change."""

from __future__ import annotations

import asyncio
from collections import ChainMap
from collections.abc import Awaitable, Callable, Coroutine
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import cache, partial
from typing import Any

import structlog

from bot.channels.telegram.edit_locks import EditLocks
from bot.channels.telegram.sender import TelegramSender
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Request, Sender
from bot.lib.address import telegram_address
from bot.lib.threads import finish_or_cancel
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, DeliveryError
from bot.runtime.delivery.rate_limit import RateLimiter
from bot.runtime.inbound.cards import draw_card
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.workers.base import SleepingWorker, earliest
from storage.cards import ChatCard, NewCard
from storage.database import Database, DatabaseUnavailableError
from storage.store import Store

REFRESH_INTERVAL = timedelta(seconds=3)
CLOCK_STEP = timedelta(minutes=1)
"""How often a card is rendered if no data changes: "tomorrow" becomes "today" by itself."""
LIVE_CARD_TTL = timedelta(hours=2)
MAX_CARDS_PER_PASS = 20
"""How many stale cards are redrawn at once. There is at most one pass a second."""
SHUTDOWN_TIMEOUT_SECONDS = 3.0

log = structlog.get_logger("veche.live_cards")

_Parts = list[ChatCard]
"""The messages of one text."""
_Draw = Callable[[], Awaitable[dict[int, RenderedScreen]]]
"""Draws the messages of one text, and returns their contents by card id."""


@dataclass(frozen=True)
class _ClusterState:
    """What a card's content depends on. While this stays the same, so does every card."""

    change_count: int
    """See `Database.change_count`."""
    minute: datetime
    """The time without its seconds."""


class LiveCardUpdater(SleepingWorker):
    """Draws cards with their readers' present rights, and edits those that have changed.

    A stale card is drawn once, when no message waits to be sent. A failed edit is tried again.

    A live card that an organiser has opened is also watched for LIVE_CARD_TTL: it is drawn whenever
    the database changes or the next minute begins, at most once per REFRESH_INTERVAL.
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
        self._read_as_each = dispatcher.read_as_each
        self._up_to_date_in: dict[int, _ClusterState] = {}
        self._checked_at: dict[int, datetime] = {}
        self._refresh_tasks: dict[int, asyncio.Task[None]] = {}

    async def refresh_due_cards(self) -> None:
        """Redraw all that is due, waiting up to SHUTDOWN_TIMEOUT_SECONDS for each pass.

        This is for the demo and the tests, which step the workers by hand. A server calls `run`.
        """
        is_full_pass = True
        try:
            while is_full_pass:
                await self._run_once()
                is_full_pass = len(self._refresh_tasks) >= MAX_CARDS_PER_PASS
                await self._shut_down()
        finally:  # if the demo's filling is interrupted, no redrawing may outlive its database
            await self._shut_down()

    async def register_card(self, card: NewCard, html: str, message_ids: tuple[int, ...]) -> None:
        """Remember a reply that was sent as a new message. Skipped if the database is busy."""
        try:
            await self._database.transaction(
                lambda store: store.cards.save_sent(card, html, message_ids, self._now()),
                is_quiet=True,
            )
        except DatabaseUnavailableError as error:
            log.warning("live card not registered", reason=str(error))

    async def _run_once(self) -> datetime | None:
        now = self._now()
        # Taken before anything is read, so that a commit during this pass leads to another.
        state = _ClusterState(self._database.change_count, now.replace(second=0, microsecond=0))

        def read(store: Store) -> tuple[list[ChatCard], bool]:
            return store.cards.list_to_draw(
                now, limit=MAX_CARDS_PER_PASS
            ), store.cards.is_any_stale()

        # A redrawing that ends during the read leaves its card in the result, as it was before.
        busy_ids = set(self._refresh_tasks)
        cards, is_any_stale = await self._database.read(read)
        open_ids = {card.id for card in cards if card.is_watched}
        for closed_id in self._checked_at.keys() - open_ids:
            del self._checked_at[closed_id]
        for closed_id in self._up_to_date_in.keys() - open_ids:
            del self._up_to_date_in[closed_id]

        cards_to_check = [card for card in cards if self._up_to_date_in.get(card.id) != state]
        due_by_text: dict[ChatCard, list[ChatCard]] = {}
        for card in cards_to_check:
            if card.id not in busy_ids and self._is_due(card, now):
                due_by_text.setdefault(card.identify_text(), []).append(card)
        self._start_refreshing(list(due_by_text.values()), now, state)
        if is_any_stale:
            return now
        if not cards:
            return None
        check_times = [self._last_seen_at(card) + REFRESH_INTERVAL for card in cards_to_check]
        return earliest(state.minute + CLOCK_STEP, *check_times)

    def _start_refreshing(self, texts: list[_Parts], now: datetime, state: _ClusterState) -> None:
        """Refresh the messages of these texts. Those that can be edited at once share one read."""
        ready = [each for each in texts if not self._rate_limiter.edit_delay(each[0].telegram_id)]
        draw_ready = _start_once(partial(self._draw, ready))

        async def draw_text(parts: _Parts) -> dict[int, RenderedScreen]:
            if parts in ready:
                with suppress(Exception):  # drawing it alone shows whether the error is its own
                    return await asyncio.shield(draw_ready())
            return await self._draw([parts])

        for parts in texts:
            draw = _start_once(partial(draw_text, parts))
            for card in parts:
                self._checked_at[card.id] = now
                task = asyncio.create_task(self._refresh_or_close(card, draw, now, state))
                self._refresh_tasks[card.id] = task
                task.add_done_callback(partial(self._on_refresh_done, card))

    async def _draw(self, texts: list[_Parts]) -> dict[int, RenderedScreen]:
        """Return the contents of the messages by card id. Each text is drawn once for its parts."""

        def draw_parts(parts: _Parts, request: Request) -> dict[int, RenderedScreen]:
            return {card.id: draw_card(request, card) for card in parts}

        units = [
            (Sender(telegram_address(parts[0].telegram_id), name=""), partial(draw_parts, parts))
            for parts in texts
        ]
        return dict(ChainMap(*await self._read_as_each(units)))

    def _last_seen_at(self, card: ChatCard) -> datetime:
        return max(card.shown_at, self._checked_at.get(card.id, card.shown_at))

    def _is_due(self, card: ChatCard, now: datetime) -> bool:
        """Return whether it is time to refresh the card again."""
        if not card.is_watched:
            return True
        return abs(now - self._last_seen_at(card)) >= REFRESH_INTERVAL  # the clock can go back

    async def _refresh_or_close(
        self, card: ChatCard, draw: _Draw, now: datetime, state: _ClusterState
    ) -> None:
        """Refresh a card; close it after an unexpected error, which would recur on every pass."""
        try:
            await self._refresh(card, draw, now, state)
        except DatabaseUnavailableError:
            raise
        except Exception as error:
            log.exception(
                "live card closed after an error", subject=card.subject.key, exc_info=error
            )
            await self._close(card)

    async def _refresh(
        self, card: ChatCard, draw: _Draw, now: datetime, state: _ClusterState
    ) -> None:
        chat_id = card.telegram_id
        if delay := self._rate_limiter.edit_delay(chat_id):
            if card.is_watched:
                return
            await self._rate_limiter.sleep(delay)
        content = (await draw())[card.id]
        is_watched = card.is_watched and bool(content.live) and now - card.shown_at < LIVE_CARD_TTL
        drawn = replace(card, digest=content.content_hash(), due_at=None, is_watched=is_watched)
        drawn = replace(drawn, is_live=bool(content.live))  # a notice may become a card of staff
        if drawn.digest != card.digest:
            await self._update_message(drawn, content)
        elif drawn != card:
            await self._save(drawn)
        else:
            self._up_to_date_in[card.id] = state

    async def _update_message(self, card: ChatCard, content: RenderedScreen) -> None:
        """Edit the message, unless a reply is in progress or has replaced the card."""
        if self.edit_locks.is_replying(card.telegram_id):
            return
        with self.edit_locks.refreshing(card.telegram_id, card.message_id):
            is_unchanged = await self._database.transaction(
                lambda store: store.cards.is_unchanged(card), is_quiet=True
            )
            if not is_unchanged:
                return
            if card.has_lost_buttons:
                content = replace(content, buttons=())
            try:
                await self._edit(card, content)
            except DeliveryError as error:
                failure = error.failure
                log.info("live card edit failed", outcome=failure.outcome, reason=failure.detail)
                if failure.outcome in PERMANENT_OUTCOMES:  # the next change tries once more
                    card = replace(card, digest="", is_watched=False)
                else:
                    card = replace(card, digest="", due_at=self._now() + REFRESH_INTERVAL)
        await self._save(card)

    async def _edit(self, card: ChatCard, content: RenderedScreen) -> None:
        if card.has_secret_code:
            await self._sender.replace_buttons(card.telegram_id, card.message_id, content)
        else:
            await self._sender.edit_text_or_caption(card.telegram_id, card.message_id, content)

    async def _save(self, card: ChatCard) -> None:
        await self._database.transaction(
            lambda store: store.cards.save_drawing(card), is_quiet=True
        )

    async def _close(self, card: ChatCard) -> None:
        await self._database.transaction(lambda store: store.cards.delete(card))

    def _on_refresh_done(self, card: ChatCard, task: asyncio.Task[None]) -> None:
        del self._refresh_tasks[card.id]
        if task.cancelled():
            return
        error = task.exception()
        if isinstance(error, DatabaseUnavailableError):
            log.warning("live card refresh postponed", reason=str(error))
        elif error:
            log.error("live card refresh failed", subject=card.subject.key, exc_info=error)

    async def _shut_down(self) -> None:
        """Wait briefly for running edits, then cancel them."""
        await finish_or_cancel(self._refresh_tasks.values(), SHUTDOWN_TIMEOUT_SECONDS)


def _start_once(draw: Callable[[], Coroutine[Any, Any, dict[int, RenderedScreen]]]) -> _Draw:
    """Return a function whose first call starts the drawing, and whose later ones join it."""
    return cache(lambda: asyncio.create_task(draw()))
