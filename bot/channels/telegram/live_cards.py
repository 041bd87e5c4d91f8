"""Background worker that edits live cards when their content changes."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING

import structlog

from bot.address import telegram_account
from bot.core.delivery.channel import NotDelivered, Outcome
from bot.core.worker import Worker
from storage.database import Busy

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable
    from datetime import datetime

    from bot.channels.telegram.edit_locks import Turns
    from bot.channels.telegram.sender import TelegramSender
    from bot.core.delivery.channel import Failure
    from bot.core.delivery.rate_limit import RateLimiter
    from bot.core.inbound.reply import Reply
    from bot.ui.rendering import Rendered
    from storage.database import Database
    from storage.live_cards import LiveCard
    from storage.store import Store

EVERY = timedelta(seconds=3)
AT_MOST = timedelta(hours=2)
AT_ONCE = 100
PATIENCE_AT_STOP = 3.0
UNKNOWN = ""
_LASTING = frozenset({Outcome.RECIPIENT_GONE, Outcome.PAYLOAD_BAD})

log = structlog.get_logger("veche.live")


class LiveCardUpdater(Worker):
    """Keeps live cards up to date.

    Each card is rendered from its callback with the reader's permissions, at most once per
    REFRESH_INTERVAL, and edited only if it changed. A failed edit is retried on a later pass. A
    card that the user opened expires after LIVE_CARD_TTL. A card sent by the outbox is refreshed on
    demand regardless of that limit, so that it stops offering decisions already made.
    """

    name = "renewal of live cards"

    def __init__(
        self,
        database: Database,
        speaker: TelegramSender,
        pacing: RateLimiter,
        *,
        turns: Turns,
        look: Callable[[LiveCard], Awaitable[Reply | None]],
        now: Callable[[], datetime],
    ) -> None:
        """`render_card` returns None if the card can no longer be shown."""
        super().__init__()
        self._database = database
        self._speaker = speaker
        self._pacing = pacing
        self.turns = turns
        self._look = look
        self._now = now
        self._looked: dict[int, datetime] = {}
        self._flying: dict[int, asyncio.Task[None]] = {}

    async def renew_due(self) -> None:
        """Run one refresh pass and wait up to SHUTDOWN_TIMEOUT_SECONDS for its edits."""
        await self._turn()
        await self._finish()

    async def opened(self, telegram_id: int, message_id: int, reply: Reply) -> None:
        """Save a newly sent message as a live card, so that it is refreshed from now on.

        Skipped if the person is unknown or the database is busy.
        """

        def unit(store: Store) -> None:
            person = store.people.find_by_address(telegram_account(telegram_id))
            if person is not None:
                shown = reply.rendered.digest()
                store.live_cards.open(
                    person.id, message_id, reply.live, shown=shown, now=self._now()
                )

        try:
            await self._database.transaction(unit)
        except Busy as busy:
            log.warning("a card will not be renewed", why=str(busy))

    async def _turn(self) -> None:
        now = self._now()
        cards = await self._database.read(lambda store: store.live_cards.list_all(many=AT_ONCE))
        known = {card.id for card in cards}
        self._looked = {id_: at for id_, at in self._looked.items() if id_ in known}
        for card in cards:
            if self._is_due(card, now):
                self._looked[card.id] = now
                self._flying[card.id] = task = asyncio.create_task(self._kept_up(card, now))
                task.add_done_callback(partial(self._landed, card))

    def _is_due(self, card: LiveCard, now: datetime) -> bool:
        """Use the absolute difference, because the clock can jump backwards."""
        last = max(card.opened_at, self._looked.get(card.id, card.opened_at))
        return card.id not in self._flying and abs(now - last) >= EVERY

    async def _kept_up(self, card: LiveCard, now: datetime) -> None:
        """Close the card after an unexpected error, which would recur on every pass."""
        try:
            await self._renew(card, now)
        except Busy:
            raise
        except Exception as bug:
            log.exception("a live card is given up", press=card.press, exc_info=bug)
            await self._database.transaction(lambda store: store.live_cards.close(card))

    async def _renew(self, card: LiveCard, now: datetime) -> None:
        chat = card.telegram_id
        if self.turns.is_answering(chat) or self._pacing.edit_wait(chat):
            return
        is_wanted = card.is_asleep or now - card.opened_at < AT_MOST
        reply = await self._look(card) if is_wanted else None
        if reply is None or not reply.rendered.html:
            await self._database.transaction(lambda store: store.live_cards.close(card))
        elif reply.rendered.digest() != card.shown or not reply.live:
            await self._show(card, reply)

    async def _show(self, card: LiveCard, reply: Reply) -> None:
        """Edit the message, unless a reply is in progress or has replaced the card."""
        if self.turns.is_answering(card.telegram_id):
            return
        with self.turns.renewing(card.telegram_id, card.message_id):
            if not await self._database.transaction(lambda store: store.live_cards.is_open(card)):
                return
            failure = await self._edited(card, reply.rendered)
        is_seen = not reply.live and not card.is_asleep
        is_over = is_seen if failure is None else failure.outcome in _LASTING
        shown = reply.rendered.digest() if failure is None else UNKNOWN
        await self._database.transaction(
            lambda store: (
                store.live_cards.close(card) if is_over else store.live_cards.note(card, shown)
            )
        )

    async def _edited(self, card: LiveCard, rendered: Rendered) -> Failure | None:
        said = replace(rendered, buttons=()) if card.is_bare else rendered
        try:
            await self._speaker.edit(card.telegram_id, card.message_id, said)
        except NotDelivered as refused:
            failure = refused.failure
            log.info("a card was not renewed", outcome=failure.outcome, why=failure.detail)
            return failure
        return None

    def _landed(self, card: LiveCard, task: asyncio.Task[None]) -> None:
        del self._flying[card.id]
        error = None if task.cancelled() else task.exception()
        if isinstance(error, Busy):
            log.warning("put off", why=str(error))
        elif error:
            log.error("a card could not be renewed", press=card.press, exc_info=error)

    async def _finish(self) -> None:
        """Wait briefly for running edits, then cancel them."""
        if flying := list(self._flying.values()):
            await asyncio.wait(flying, timeout=PATIENCE_AT_STOP)
            for task in flying:
                task.cancel()
            await asyncio.gather(*flying, return_exceptions=True)
