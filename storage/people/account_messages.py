"""The queue of codes and account notices, each for one exact address."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime

from bot.lib.address import Address
from storage.sql import Repository


@dataclass(frozen=True)
class AccountMessage:
    id: int
    address: str
    body: str = field(repr=False)
    """The rendered screen as JSON. It may hold a code."""
    not_before: datetime
    expires_at: datetime


class AccountMessageRepository(Repository):
    def add(self, to: Address, body: str, *, now: datetime, expires_at: datetime) -> None:
        params = {"body": body, "now": now, "expires_at": expires_at}
        self._sql.change("insert_account_message", **to._asdict(), **params)

    def find_next(self, channel: str) -> AccountMessage | None:
        """Return the channel's message that is due first, which may be in the future."""
        return self._sql.find("find_next_account_message", AccountMessage, channel=channel)

    def postpone(self, message_id: int, until: datetime) -> None:
        self._sql.change("postpone_account_message", id=message_id, until=until)

    def delete(self, message_id: int) -> None:
        self._sql.change("delete_account_message", id=message_id)
