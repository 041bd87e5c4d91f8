"""Background maintenance: redundant receipts, expired data and the search index."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.core.worker import Worker

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import datetime

    from storage.database import Database
    from storage.store import Store

TURNS_BETWEEN_SWEEPS = 3600
"""About an hour at the default poll interval."""


CARDS_A_TURN = 20


class Housekeeping(Worker):
    """Cancels redundant receipts, deletes expired data and fills the search index.

    Receipts are cancelled in batches, so that a reply needs no extra commit. After an upgrade the
    directory's search index is empty; it is filled in small batches while users are served. Later
    changes are indexed by the next search.
    """

    name = "housekeeping"

    def __init__(self, database: Database, *, now: Callable[[], datetime]) -> None:
        super().__init__()
        self._database = database
        self._now = now
        self._needless: list[int] = []
        self._turns = 0
        self._has_unread_cards = True

    def served(self, receipts: tuple[int, ...]) -> None:
        """Remember to cancel these queued receipts, because the direct reply arrived."""
        self._needless.extend(receipts)

    async def _turn(self) -> None:
        self._turns += 1
        await self.cancel_needless()
        if self._has_unread_cards:
            self._has_unread_cards = await self._database.transaction(_read_cards)
        if self._turns % TURNS_BETWEEN_SWEEPS == 1:
            await self.sweep()

    async def cancel_needless(self) -> None:
        """Cancel in the outbox the receipts collected by `mark_receipts_redundant`."""
        receipts = tuple(self._needless)
        if receipts:
            await self._database.transaction(
                lambda store: store.deliveries.cancel_receipts(receipts, self._now())
            )
            del self._needless[: len(receipts)]

    async def sweep(self) -> None:
        """Delete stored data whose retention period has ended, in one transaction."""
        await self._database.transaction(self._swept)

    def _swept(self, store: Store) -> None:
        now = self._now()
        store.inbox.forget_old(now)
        store.applications.forget_turned_down(now)
        store.questions.forget_counts(now)
        store.unaddressed.forget_old(now)
        store.drafts.forget_sent(now)
        store.uploads.forget_old(now)
        store.live_cards.forget_old(now)
        store.searches.forget_old(now)
        store.deliveries.purge(now)
        store.sessions.forget_old(now)


def _read_cards(store: Store) -> bool:
    """Index a batch of organisation cards and return whether there were any."""
    return store.directory.read_changes(many=CARDS_A_TURN) > 0
