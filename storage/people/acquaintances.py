"""Requests of organisations to get in touch, and the answers."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.people.directory.rules import Acquaintance
from storage.sql import Records, record

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime


class Acquaintances(Records):
    """Who asked whom, and whether a contact was given; the contact itself stays with its owner."""

    def ask(self, asker_id: int, words: str, now: datetime, *, of: int, to: int) -> Acquaintance:
        """Keep that somebody asks for the organisation `of` to hear from the organisation `to`."""
        pair = {"from_organisation_id": of, "organisation_id": to}
        return self.get(
            self._sql.value("ask_for_contact", asker_id=asker_id, words=words, asked_at=now, **pair)
        )

    def get(self, acquaintance_id: int) -> Acquaintance:
        acquaintance = partial(record, Acquaintance)
        return self._sql.get(
            "get_acquaintance", acquaintance, "acquaintance-none", id=acquaintance_id
        )

    def find_latest(self, *, of: int, to: int) -> Acquaintance | None:
        """Return the last request of one organisation to another."""
        pair = {"from_organisation_id": of, "organisation_id": to}
        return next(iter(self._each(self._sql.all("find_latest_acquaintance", **pair))), None)

    def list_waiting_for(self, person_id: int) -> list[Acquaintance]:
        """Return the requests that a person may answer and nobody has."""
        found = self._each(self._sql.all("list_contacts_asked_of", person_id=person_id))
        return [each for each in found if each.waits]

    def list_of(self, person_id: int) -> list[Acquaintance]:
        """Return what a person asked and answered."""
        return self._each(self._sql.all("list_acquaintances_of", person_id=person_id))

    def answer(self, acquaintance_id: int, *, by: int, is_made: bool, now: datetime) -> bool:
        """Keep an answer; False when a contact has been given meanwhile."""
        given = {"by": by, "at": now, "is_made": is_made}
        return self._sql.change("answer_acquaintance", id=acquaintance_id, **given) > 0

    def count(self) -> int:
        """Return how many pairs of organisations have got in touch."""
        return int(self._sql.value("count_acquaintances"))

    def is_within_reach(self, organisation_id: int) -> bool:
        """Tell whether the bot can write to anybody of an organisation."""
        return bool(self._sql.value("count_within_reach", organisation_id=organisation_id))

    def _each(self, rows: Iterable[dict[str, int]]) -> list[Acquaintance]:
        return [self.get(row["id"]) for row in rows]
