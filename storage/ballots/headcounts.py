"""Hands that were counted in the hall, where no vote has a name."""

from __future__ import annotations

from dataclasses import asdict
from functools import partial
from typing import TYPE_CHECKING

from bot.ballots.manual_votes.rules import Headcount
from storage.sql import Records, record

if TYPE_CHECKING:
    from datetime import datetime


class Headcounts(Records):
    """Shows of hands, by their ballots."""

    def record(self, ballot_id: int, hands: Headcount, *, ref: str, now: datetime) -> None:
        """Keep them once; `ref` is the organiser who entered them."""
        self._sql.change("record_headcount", ballot_id=ballot_id, **asdict(hands), ref=ref, at=now)

    def find(self, ballot_id: int) -> Headcount | None:
        """Return the hands of a ballot; None where organisations voted one by one."""
        return self._sql.find("find_headcount", partial(record, Headcount), ballot_id=ballot_id)
