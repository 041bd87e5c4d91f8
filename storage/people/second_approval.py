"""Proposals that need a second organiser's approval. Each is decided once."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from datetime import datetime
from typing import Any

from bot.people.second_approval.rules import Proposal, ProposalKind
from storage.sql import Repository, from_row


class ProposalRepository(Repository):
    def add(  # noqa: PLR0913 - the columns of a proposal
        self,
        kind: ProposalKind,
        organisation_id: int,
        *,
        proposed_by: int,
        now: datetime,
        reason: str = "",
        application_id: int | None = None,
        person_id: int | None = None,
        ballot_id: int | None = None,
        terms: Mapping[str, str | int] | None = None,
    ) -> int | None:
        """Save a proposal and return its id; None if an equivalent one is open."""
        return self._sql.insert(
            "insert_proposal",
            act=kind,
            organisation_id=organisation_id or None,
            application_id=application_id,
            person_id=person_id,
            ballot_id=ballot_id,
            terms=json.dumps(terms or {}),
            reason=reason,
            proposed_by=proposed_by,
            proposed_at=now,
        )

    def get(self, proposal_id: int) -> Proposal:
        return self._sql.get("get_proposal", _proposal_from_row, "proposal-settled", id=proposal_id)

    def find_for_ballot(self, ballot_id: int) -> Proposal | None:
        """Return the open or applied proposal to allow a ballot's weaker terms."""
        return self._sql.find("find_proposal_for_ballot", _proposal_from_row, ballot_id=ballot_id)

    def list_applied(self) -> list[Proposal]:
        """Return the last 200 proposals that took effect, newest first, except founding votes."""
        return self._sql.list_of("list_applied_proposals", _proposal_from_row)

    def list_open(self) -> list[Proposal]:
        """Return up to 200 undecided proposals, oldest first."""
        return self._sql.list_of("list_open_proposals", _proposal_from_row)

    def list_conflicted_ids(self, proposal_ids: Collection[int]) -> dict[int, set[int]]:
        """Map proposal ids to the person ids of their applicant and their organisation's people."""
        conflicted: dict[int, set[int]] = {proposal_id: set() for proposal_id in proposal_ids}
        for row in self._sql.all("list_proposal_conflicts", ids=json.dumps(list(proposal_ids))):
            conflicted[row["id"]].add(row["person_id"])
        return conflicted

    def list_voter_names(self, proposals: Collection[Proposal]) -> dict[int, str]:
        """Map each non-zero `Proposal.voter_id` to that person's name."""
        ids = [proposal.voter_id for proposal in proposals if proposal.voter_id]
        rows = self._sql.all("list_proposed_voter_names", ids=json.dumps(ids)) if ids else []
        return {row["id"]: row["name"] for row in rows}

    def list_open_for_organisation(self, organisation_id: int) -> list[Proposal]:
        return self._sql.list_of(
            "list_open_proposals_for_organisation",
            _proposal_from_row,
            organisation_id=organisation_id,
        )

    def find_open_vote(self, organisation_id: int) -> Proposal | None:
        """Return the undecided proposal to give an organisation a voting right."""
        proposals = self.list_open_for_organisation(organisation_id)
        return next((each for each in proposals if each.act is ProposalKind.VOTE), None)

    def find_open_for_application(self, application_id: int) -> Proposal | None:
        return self._sql.find(
            "find_open_proposal_for_application", _proposal_from_row, application_id=application_id
        )

    def mark_announced(self, proposal: Proposal, takes_effect_at: datetime) -> None:
        """Save when an announced proposal takes effect automatically."""
        self._sql.change("mark_proposal_announced", id=proposal.id, takes_effect_at=takes_effect_at)

    def decide(
        self, proposal_id: int, *, is_confirmed: bool, decided_by: int | None, now: datetime
    ) -> bool:
        """Mark a proposal as confirmed or dropped; False if it was already decided.

        `decided_by` is None for a scheduled job.
        """
        values = {"settled_by": decided_by, "settled_at": now, "is_confirmed": is_confirmed}
        return self._sql.change("decide_proposal", id=proposal_id, **values) > 0

    def drop_for_organisation(self, organisation_id: int, now: datetime) -> None:
        """Close all open proposals about an organisation as dropped."""
        self._sql.change("drop_proposals_for_organisation", organisation_id=organisation_id, at=now)

    def list_staff_appointments(self, since: datetime) -> list[tuple[int, int]]:
        """Return (appointer id, appointee id) for each role given since then, ended or not."""
        rows = self._sql.all("list_staff_appointments", since=since)
        return [(row["given_by"], row["person_id"]) for row in rows]


def _proposal_from_row(row: Any) -> Proposal:  # noqa: ANN401 - untyped database row
    organisation_id = row["organisation_id"] or 0
    return from_row(Proposal, row, organisation_id=organisation_id, terms=json.loads(row["terms"]))
