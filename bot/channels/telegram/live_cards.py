"""Live cards of organisers: their messages are edited as long as what they show changes."""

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

    A card is rendered by the button that shows it, with the rights of its reader, at most once in
    `EVERY`, and edited only when it has changed. Nothing is queued: an edit that fails is made up
    for at the next turn. After `AT_MOST` nobody is thought to look any more; a card that came by
    itself and was woken is shown however late that is, or it would offer what is decided.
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
        """`look` renders a card, or returns None when there is nothing to see any more.

        Answers and renewals take `turns`.
        """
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
        """Renew what is due now and return when it has arrived."""
        await self._turn()
        await self._finish()

    async def opened(self, telegram_id: int, message_id: int, reply: Reply) -> None:
        """Note a card that was sent as a new message."""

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
        """Tell whether it is time to look again, even when the clock has jumped."""
        last = max(card.opened_at, self._looked.get(card.id, card.opened_at))
        return card.id not in self._flying and abs(now - last) >= EVERY

    async def _kept_up(self, card: LiveCard, now: datetime) -> None:
        """Renew a card; after a bug give it up, or the bug would be logged at every turn."""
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
        """Edit the message, unless its person is being answered or it shows something else now."""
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
        """Edit once and return the failure, if any."""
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
        """Give edits on their way a few seconds to arrive, and cancel the rest."""
        if flying := list(self._flying.values()):
            await asyncio.wait(flying, timeout=PATIENCE_AT_STOP)
            for task in flying:
                task.cancel()
            await asyncio.gather(*flying, return_exceptions=True)
