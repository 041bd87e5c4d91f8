"""Background maintenance: redundant receipts and expired data."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta

from bot.lib.address import TELEGRAM, Address
from bot.runtime.file_quota import purge_outsider_files
from bot.runtime.inbound.events import IncomingUpdate
from bot.runtime.workers.base import SleepingWorker
from storage.database import Database
from storage.people.import_erasure import ImportErasure
from storage.sql import EPOCH
from storage.store import Store

PURGE_INTERVAL = timedelta(hours=1)


class CleanupWorker(SleepingWorker):
    """Cancels redundant receipts and deletes expired data.

    Sent replies are recorded in batches, so that they need no extra commit.
    """

    name = "cleanup"

    def __init__(self, database: Database, *, now: Callable[[], datetime]) -> None:
        super().__init__(database, now=now)
        self._redundant_receipt_ids: list[int] = []
        self._answered: list[IncomingUpdate] = []
        self._command_menus: list[tuple[Address, str]] = []
        self._purged_at = EPOCH

    def mark_receipts_redundant(self, receipt_ids: tuple[int, ...]) -> None:
        """Remember to cancel these queued receipts, because the direct reply arrived."""
        self._redundant_receipt_ids.extend(receipt_ids)

    def mark_answered(self, incoming: IncomingUpdate) -> None:
        """Remember to delete the record that this update is owed a reply."""
        self._answered.append(incoming)

    def mark_command_menu_set(self, address: Address, menu_hash: str) -> None:
        """Remember to store the hash of the command menu that this chat was given."""
        self._command_menus.append((address, menu_hash))

    def _has_work(self) -> bool:
        has_sent_replies = bool(
            self._redundant_receipt_ids or self._answered or self._command_menus
        )
        return has_sent_replies or self._database.is_wal_truncation_due

    async def _run_once(self) -> datetime:
        await self.record_sent_replies()
        if self._database.is_wal_truncation_due:
            await self._database.truncate_wal()
        if abs(self._now() - self._purged_at) >= PURGE_INTERVAL:
            self._purged_at = self._now()
            await self.purge_expired()
        return self._purged_at + PURGE_INTERVAL

    async def record_sent_replies(self) -> None:
        """Commit what the three `mark_` methods have collected."""
        # Take copies, because more may be collected while the transaction runs.
        receipt_ids = tuple(self._redundant_receipt_ids)
        answered = tuple(self._answered)
        command_menus = tuple(self._command_menus)
        if not (receipt_ids or answered or command_menus):
            return

        def unit(store: Store) -> bool:
            store.outbox.cancel(receipt_ids, self._now())
            store.handled_updates.delete_pending_replies(
                [(update.chat_id, update.update_id) for update in answered]
            )
            for address, menu_hash in command_menus:
                store.people.save_command_menu_hash(address, menu_hash)
            senders = {update.sender.address.value for update in answered}
            return store.people.are_all_known(TELEGRAM, senders)

        have_all_consented = await self._database.transaction(unit)
        if (
            not have_all_consented
        ):  # a visitor's chat id must not remain even in the write-ahead log
            self._database.is_wal_truncation_due = True
        del self._redundant_receipt_ids[: len(receipt_ids)]
        del self._answered[: len(answered)]
        del self._command_menus[: len(command_menus)]

    async def purge_expired(self) -> None:
        """Delete stored data whose retention period has ended, in one transaction."""
        await self._database.transaction(lambda store: delete_expired_data(store, self._now()))


def delete_expired_data(store: Store, now: datetime) -> None:
    """Delete or blank all stored data whose retention period has ended."""
    store.handled_updates.delete_expired(now)
    store.rate_limits.delete_expired(now)
    store.inbox.delete_expired(now)
    store.drafts.delete_expired_unchanged(now)
    store.typed_messages.delete_expired(now)
    store.use(ImportErasure).delete_expired(now)
    store.cards.delete_expired(now)
    store.outbox.purge(now)
    store.applications.erase_expired_answers(now)
    store.sessions.delete_expired(now)
    store.accounts.delete_expired_codes(now)
    purge_outsider_files(store, now)
