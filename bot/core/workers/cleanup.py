"""Small work that may be late: needless receipts are cancelled, old rows deleted."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.core.worker import Worker

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import datetime

    from storage.database import Database
    from storage.store import Store

TURNS_BETWEEN_SWEEPS = 3600


CARDS_A_TURN = 20


class Housekeeping(Worker):
    """Cancels many receipts at once, so that no answer costs a commit of its own.

    After an update no card can be searched yet: they are read a few at a time, while people are
    served. Later changes are read by the next search.
    """

    name = "housekeeping"

    def __init__(self, database: Database, *, now: Callable[[], datetime]) -> None:
        """Begin with no receipts."""
        super().__init__()
        self._database = database
        self._now = now
        self._needless: list[int] = []
        self._turns = 0
        self._has_unread_cards = True

    def served(self, receipts: tuple[int, ...]) -> None:
        """Note receipts that are not needed: the direct answer has arrived."""
        self._needless.extend(receipts)

    async def _turn(self) -> None:
        self._turns += 1
        await self.cancel_needless()
        if self._has_unread_cards:
            self._has_unread_cards = await self._database.transaction(_read_cards)
        if self._turns % TURNS_BETWEEN_SWEEPS == 1:
            await self.sweep()

    async def cancel_needless(self) -> None:
        """Cancel the receipts noted so far."""
        receipts = tuple(self._needless)
        if receipts:
            await self._database.transaction(
                lambda store: store.deliveries.cancel_receipts(receipts, self._now())
            )
            del self._needless[: len(receipts)]

    async def sweep(self) -> None:
        """Delete what is older than it may be kept."""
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
    """Read some cards for the search; tell whether there were any."""
    return store.directory.read_changes(many=CARDS_A_TURN) > 0
