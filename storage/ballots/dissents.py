"""Repository for dissenting opinions."""

from __future__ import annotations

from datetime import datetime

from bot.ballots.dissents.rules import Dissent
from bot.meetings.overview.rules import Invitee
from storage.meetings.meetings import invitee_from_row
from storage.sql import Repository


class DissentRepository(Repository):
    """One current dissent per ballot and organisation, plus its superseded versions."""

    def save(
        self, ballot_id: int, organisation_id: int, text: str, *, ref: str, now: datetime
    ) -> Dissent:
        """Save a dissent written by the person `ref`, superseding the previous one."""
        params = {"ballot_id": ballot_id, "organisation_id": organisation_id}
        self._sql.change("supersede_dissent", **params, at=now)
        self._sql.change("insert_dissent", **params, text=text, ref=ref, at=now)
        dissents = self.list_for_ballot(ballot_id)
        return next(item for item in dissents if item.organisation_id == organisation_id)

    def list_for_ballot(self, ballot_id: int) -> list[Dissent]:
        """Return the ballot's current dissents, ordered by organisation name."""
        return self._sql.list_of("list_dissents", Dissent, ballot_id=ballot_id)

    def list_voters_against(self, ballot_id: int) -> list[Invitee]:
        """Return the representatives of the organisations that voted against."""
        return self._sql.list_of("list_voters_against", invitee_from_row, ballot_id=ballot_id)
