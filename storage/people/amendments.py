"""Corrections of cards: each a row of its own, so that the card knows who changed what."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.people.organisations.rules import Amendment, Field
from storage.sql import Records, record

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.people.organisations.rules import Representative

_amendment = partial(record, Amendment)


class Amendments(Records):
    """What was corrected on the cards of organisations, and what waits to be."""

    def propose(
        self, organisation_id: int, field: Field, *, was: str, becomes: str, by: int, now: datetime
    ) -> Amendment:
        """Keep a correction; it takes the place of one of the same field that still waits."""
        what = {"organisation_id": organisation_id, "field": field, "by": by, "at": now}
        self._sql.change("drop_amendment", **what)
        return self.get(
            self._sql.insert("propose_amendment", **what, was=was, becomes=becomes) or 0
        )

    def settle(
        self, amendment_id: int, *, is_accepted: bool, by: int, now: datetime, reason: str = ""
    ) -> bool:
        """Accept or refuse a correction; False when somebody got there first."""
        how = {"is_accepted": is_accepted, "by": by, "at": now, "reason": reason}
        return self._sql.change("settle_amendment", id=amendment_id, **how) > 0

    def get(self, amendment_id: int) -> Amendment:
        return self._sql.get("get_amendment", _amendment, "amendment-none", id=amendment_id)

    def list_open(self) -> list[Amendment]:
        """Return what waits for an organiser, the oldest first."""
        return self._sql.list_of("list_open_amendments", _amendment)

    def list_of(self, organisation_id: int) -> list[Amendment]:
        """Return every correction of a card, the oldest first."""
        return self._sql.list_of("list_amendments_of", _amendment, organisation_id=organisation_id)

    def list_by(self, person_id: int) -> list[Amendment]:
        return self._sql.list_of("list_amendments_by", _amendment, person_id=person_id)

    def correct_details(self, of: Representative, said: Mapping[str, str]) -> None:
        """Keep what was corrected about a representative; the rest stays as it was."""
        values = {key: said.get(key, getattr(of, key)) for key in ("position", "phone", "email")}
        self._sql.change("correct_details", id=of.id, **values)
