"""Repository for dissenting opinions."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.ballots.dissents.rules import Dissent, Objector
from storage.meetings.meetings import member
from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime

    from bot.meetings.overview.rules import Member

_dissent = partial(record, Dissent)


class Dissents(Repository):
    """One current dissent per ballot and organisation, plus its superseded versions."""

    def record(self, objector: Objector, text: str, *, ref: str, now: datetime) -> Dissent:
        """Save a dissent written by the person `ref`, superseding the previous one."""
        of = {"ballot_id": objector.ballot_id, "organisation_id": objector.organisation_id}
        self._sql.change("supersede_dissent", **of, at=now)
        self._sql.change("record_dissent", **of, text=text, ref=ref, at=now)
        found = self.list_of_ballot(objector.ballot_id)
        return next(d for d in found if d.organisation_id == objector.organisation_id)

    def list_of_ballot(self, ballot_id: int) -> list[Dissent]:
        """Return the ballot's current dissents, ordered by organisation name."""
        return self._sql.list_of("list_dissents", _dissent, ballot_id=ballot_id)

    def list_by(self, ref: str) -> list[Dissent]:
        """Return all dissents written by the person `ref`, including superseded ones."""
        return self._sql.list_of("list_dissents_by", _dissent, ref=ref)

    def list_objectors(self, ballot_id: int) -> list[Member]:
        """Return the representatives of the organisations that voted against."""
        return self._sql.list_of("list_objectors", member, ballot_id=ballot_id)
