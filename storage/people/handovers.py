"""The vote of an organisation on offer: one offer at a time, settled once."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.people.representatives.rules import Handover
from storage.sql import Records, record

if TYPE_CHECKING:
    from datetime import datetime


class Handovers(Records):
    """Offers of the vote between colleagues."""

    def offer(self, organisation_id: int, to: int, now: datetime) -> int | None:
        """Offer the vote to a colleague's row and return the offer's id; None when one waits."""
        where = {"organisation_id": organisation_id, "at": now}
        self._sql.change("drop_lapsed_handovers", **where)
        return self._sql.insert("offer_vote", to_id=to, **where)

    def get(self, handover_id: int) -> Handover:
        handover = partial(record, Handover)
        return self._sql.get("get_handover", handover, "handover-over", id=handover_id)

    def find_open(self, organisation_id: int) -> Handover | None:
        """Return the offer that waits for an answer."""
        found = self._sql.value("find_offered_vote", organisation_id=organisation_id)
        return self.get(found) if found else None

    def settle(self, handover_id: int, *, is_accepted: bool, now: datetime) -> bool:
        """Note how an offer ended; False when it was over."""
        how = {"is_accepted": is_accepted, "at": now}
        return self._sql.change("settle_handover", id=handover_id, **how) > 0
