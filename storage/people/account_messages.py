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
    uncertain_attempts: int
    """The number of earlier attempts that may have arrived."""


class AccountMessageRepository(Repository):
    def add(
        self,
        to: Address,
        body: str,
        *,
        now: datetime,
        expires_at: datetime,
        may_have_arrived: bool = False,
    ) -> None:
        """Queue a message. `may_have_arrived` is about an attempt that the caller has made."""
        params = {"body": body, "now": now, "expires_at": expires_at, **to._asdict()}
        self._sql.change(
            "insert_account_message", uncertain_attempts=int(may_have_arrived), **params
        )

    def find_next(self, channel: str, now: datetime) -> AccountMessage | None:
        """Return the channel's message that is to go first, which may be due in the future."""
        return self._sql.find("find_next_account_message", AccountMessage, channel=channel, now=now)

    def postpone(self, message_id: int, until: datetime, *, may_have_arrived: bool) -> None:
        params = {"until": until, "uncertain_attempts": int(may_have_arrived)}
        self._sql.change("postpone_account_message", id=message_id, **params)

    def delete(self, message_id: int) -> None:
        self._sql.change("delete_account_message", id=message_id)
