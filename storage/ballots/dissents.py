"""Dissenting opinions that organisations asked to have recorded."""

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
    """One opinion stands for each organisation in a ballot; earlier ones are kept."""

    def record(self, objector: Objector, text: str, *, ref: str, now: datetime) -> Dissent:
        """Keep an opinion in the place of an earlier one; `ref` is whoever wrote it."""
        of = {"ballot_id": objector.ballot_id, "organisation_id": objector.organisation_id}
        self._sql.change("supersede_dissent", **of, at=now)
        self._sql.change("record_dissent", **of, text=text, ref=ref, at=now)
        found = self.list_of_ballot(objector.ballot_id)
        return next(d for d in found if d.organisation_id == objector.organisation_id)

    def list_of_ballot(self, ballot_id: int) -> list[Dissent]:
        """Return the opinions that stand, by organisation."""
        return self._sql.list_of("list_dissents", _dissent, ballot_id=ballot_id)

    def list_by(self, ref: str) -> list[Dissent]:
        """Return everything that one person wrote."""
        return self._sql.list_of("list_dissents_by", _dissent, ref=ref)

    def list_objectors(self, ballot_id: int) -> list[Member]:
        """Return the people of the organisations that voted against a proposal."""
        return self._sql.list_of("list_objectors", member, ballot_id=ballot_id)
