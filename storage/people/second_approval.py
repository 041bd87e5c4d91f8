"""Proposals that need a second organiser's approval. Each is decided once."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.people.second_approval.rules import Act, Proposal
from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime

_proposal = partial(record, Proposal)


class Proposals(Repository):
    def propose(
        self,
        act: Act,
        organisation_id: int,
        *,
        by: int,
        now: datetime,
        reason: str = "",
        application_id: int | None = None,
    ) -> int | None:
        """Save a proposal and return its id; None if an equivalent one is open."""
        values = {"reason": reason, "proposed_by": by, "proposed_at": now}
        about = {"organisation_id": organisation_id, "application_id": application_id}
        return self._sql.insert("propose", act=act, **about, **values)

    def get(self, proposal_id: int) -> Proposal:
        return self._sql.get("get_proposal", _proposal, "proposal-settled", id=proposal_id)

    def list_open(self) -> list[Proposal]:
        """Return up to 200 undecided proposals, oldest first."""
        return self._sql.list_of("list_open_proposals", _proposal)

    def list_about(self, organisation_id: int) -> list[Proposal]:
        return self._sql.list_of("list_proposals_about", _proposal, organisation_id=organisation_id)

    def find_of(self, application_id: int) -> Proposal | None:
        return self._sql.find("find_proposal_of", _proposal, application_id=application_id)

    def announce(self, proposal: Proposal, takes_effect_at: datetime) -> None:
        """Save when an announced proposal takes effect automatically."""
        self._sql.change("announce_proposal", id=proposal.id, takes_effect_at=takes_effect_at)

    def settle(
        self, proposal_id: int, *, is_confirmed: bool, by: int | None, now: datetime
    ) -> bool:
        """Mark a proposal as confirmed or dropped; False if it was already decided.

        `decided_by` is None for a scheduled job.
        """
        values = {"settled_by": by, "settled_at": now, "is_confirmed": is_confirmed}
        return self._sql.change("settle_proposal", id=proposal_id, **values) > 0

    def drop_about(self, organisation_id: int, now: datetime) -> None:
        """Close all open proposals about an organisation as dropped."""
        self._sql.change("drop_proposals_about", organisation_id=organisation_id, at=now)
