"""Authority claims, their review, and the expiry of powers of attorney."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from bot.people.organisations.rules import Authority, Basis
from bot.people.powers_of_attorney.rules import AuthorityClaim
from storage.people.organisations import authority_from_row, authority_to_columns
from storage.sql import Repository, from_row


class AuthorityClaimRepository(Repository):
    """Claims to act as head or under a power of attorney, and their effect on mandates."""

    def add(
        self,
        representative_id: int,
        claimed: Authority,
        *,
        now: datetime,
        effective_at: datetime | None,
    ) -> AuthorityClaim:
        """Save a claim without putting it into effect.

        It supersedes a pending claim and takes over the authority to restore on rejection.
        """
        superseded = self.find_pending(representative_id)
        self.supersede(representative_id, now)
        times = {"at": now, "holds_from": effective_at}
        columns = {**authority_to_columns(claimed), "proxy_scan": claimed.scan}
        claim_id = self._sql.insert(
            "insert_authority_claim", id=representative_id, **columns, **times
        )
        if superseded and superseded.began_at:
            self._sql.change("copy_previous_authority", id=claim_id, from_id=superseded.id)
        return self.get(claim_id or 0)

    def supersede(self, representative_id: int, now: datetime) -> None:
        """Close a representative's pending claim, if any, without a review."""
        self._sql.change("supersede_authority_claim", id=representative_id, at=now)

    def get(self, claim_id: int) -> AuthorityClaim:
        return self._sql.get(
            "get_authority_claim", _claim_from_row, "power-of-attorney-none", id=claim_id
        )

    def find_pending(self, representative_id: int) -> AuthorityClaim | None:
        """Return a representative's claim that awaits review, if any."""
        return self._sql.find("find_pending_authority_claim", _claim_from_row, id=representative_id)

    def was_last_rejected(self, representative_id: int) -> bool:
        """Return whether the latest review of a representative's claims was a rejection."""
        return bool(self._sql.value("was_last_authority_claim_rejected", id=representative_id))

    def list_pending(self) -> list[AuthorityClaim]:
        """Return up to 200 unreviewed claims at current participants, oldest first."""
        return self._sql.list_of("list_pending_authority_claims", _claim_from_row)

    def list_by_person(self, person_id: int) -> list[AuthorityClaim]:
        """Return all of a person's claims, oldest first."""
        return self._sql.list_of(
            "list_authority_claims_by_person", _claim_from_row, person_id=person_id
        )

    def activate(self, claim: AuthorityClaim, now: datetime) -> None:
        """Copy the claimed authority to the mandate, unless already done or rejected."""
        if self._sql.change("activate_authority_claim", id=claim.id, at=now):
            self._set_authority(claim.representative_id, claim.claimed)

    def save_review(
        self,
        claim: AuthorityClaim,
        *,
        is_accepted: bool,
        reviewer_id: int,
        now: datetime,
        reason: str = "",
    ) -> bool:
        """Accept or reject a claim; return False if it is no longer pending.

        Accepting activates it and marks the mandate as verified. Rejecting a claim that is already
        in effect restores the previous authority.
        """
        params = {"is_accepted": is_accepted, "by": reviewer_id, "at": now, "reason": reason}
        if not self._sql.change("review_authority_claim", id=claim.id, **params):
            return False
        if is_accepted:
            self.activate(claim, now)
            self.mark_verified(claim.representative_id, reviewer_id, now)
        elif claim.began_at is not None:
            self._set_authority(claim.representative_id, claim.previous)
            self._sql.change(
                "restore_authority_verification", id=claim.representative_id, claim_id=claim.id
            )
        return True

    def mark_verified(self, representative_id: int, reviewer_id: int, now: datetime) -> None:
        """Record who verified a representative's authority, and when."""
        self._sql.change("mark_authority_verified", id=representative_id, by=reviewer_id, at=now)

    def find_verifier_name(self, representative_id: int) -> str:
        """Return who verified a representative's authority, or "" if nobody has."""
        return self._sql.value("find_authority_verifier_name", id=representative_id) or ""

    def list_expiring_representative_ids(self, day: date) -> list[int]:
        """Return up to 200 whose power of attorney ends on or before `day`, earliest first."""
        return [
            int(row["id"]) for row in self._sql.all("list_expiring_powers_of_attorney", day=day)
        ]

    def _set_authority(self, representative_id: int, authority: Authority) -> None:
        columns = {**authority_to_columns(authority), "proxy_scan": authority.scan}
        self._sql.change("update_representative_authority", id=representative_id, **columns)


def _claim_from_row(row: Any) -> AuthorityClaim:  # noqa: ANN401 - untyped database row
    claimed = authority_from_row(row, scan=row["proxy_scan"])
    return from_row(
        AuthorityClaim, row, claimed=claimed, previous=_previous_authority_from_row(row)
    )


def _previous_authority_from_row(row: Any) -> Authority:  # noqa: ANN401 - untyped database row
    issued, until = (
        date.fromisoformat(text) if text else None for text in (row["was_date"], row["was_until"])
    )
    basis = Basis(row["was_authority"])
    return Authority(basis, row["was_number"] or None, issued, until, row["was_scan"] or None)
