"""Invitations. Only the hash of a code is stored, unless the bot emails it."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any

from bot.people.invitations.rules import (
    INVITATION_TTL,
    EmailContact,
    Invitation,
    JoiningProgress,
    NewInvitation,
)
from bot.people.second_approval.rules import Proposal
from bot.people.staff.rules import hash_link_code
from storage.sql import Repository, from_micros, from_row, to_micros


class InvitationRepository(Repository):
    def add_all(self, invitations: Sequence[NewInvitation], now: datetime) -> list[Invitation]:
        """Save invitations valid for `INVITATION_TTL`, and return them in the same order.

        The code of an emailed one is saved for later emails, until the contact or address changes.
        """
        values = [{**asdict(new), "code": hash_link_code(new.code)} for new in invitations]
        times = {"made_at": now, "expires_at": now + INVITATION_TTL}
        rows = self._sql.all("insert_invitations", invitations=json.dumps(values), **times)
        by_hash = {row["sha256"]: from_row(Invitation, row) for row in rows}
        saved = {new.code: by_hash[hash_link_code(new.code)] for new in invitations}
        codes = {each.id: code for code, each in saved.items() if each.emailed_to}
        self._sql.change("upsert_emailed_invitations", codes=json.dumps(codes))
        return list(saved.values())

    def find_by_code(self, code: str) -> Invitation | None:
        """Return the invitation with this code, even if it is used, revoked or expired."""
        return self._sql.find("find_invitation_by_hash", Invitation, sha256=hash_link_code(code))

    def get(self, invitation_id: int) -> Invitation:
        return self._sql.get("get_invitation", Invitation, "invitation-none", id=invitation_id)

    def list_for_organisation(self, organisation_id: int) -> list[Invitation]:
        """Return an organisation's latest 100 invitations, except revoked ones, newest first."""
        return self._sql.list_of(
            "list_invitations_for_organisation", Invitation, id=organisation_id
        )

    def list_unconfirmed_organisers(self) -> list[Invitation]:
        """Return the accepted invitations to become an organiser that await a decision."""
        return self._sql.list_of("list_unconfirmed_organiser_invitations", Invitation)

    def list_for_person(self, person_id: int) -> list[Invitation]:
        """Return the latest 100 invitations that a person created or accepted."""
        return self._sql.list_of("list_invitations_for_person", Invitation, person_id=person_id)

    def count_open(self, ids: Iterable[int], now: datetime) -> dict[int, int]:
        """Count the invitations that can be accepted, by organisation; absent if there are none."""
        rows = self._sql.all("count_open_invitations", ids=json.dumps(list(ids)), at=now)
        return {row["organisation_id"]: row["total"] for row in rows}

    def reserve(
        self, invitation_id: int, person_id: int, now: datetime, *, is_contact: bool = True
    ) -> bool:
        """Assign an invitation to a person; False if it is not open or they created it.

        With `is_contact=False` it is detached from the contact that it named, so that the contact's
        record is left alone.
        """
        params = {"id": invitation_id, "person_id": person_id, "at": now, "is_contact": is_contact}
        return self._sql.change("reserve_invitation", **params) > 0

    def revoke(self, invitation_id: int, now: datetime) -> bool:
        """Revoke an invitation; False if it is already completed or revoked.

        If it is the latest one emailed to a contact, their emails stop until they get another.
        """
        if not self.end_link(invitation_id, now):
            return False
        self._sql.change("stop_contact_emails", id=invitation_id)
        return True

    def end_link(self, invitation_id: int, now: datetime) -> bool:
        """Revoke an invitation without stopping emails: the next one has a new link."""
        return self._sql.change("revoke_invitation", id=invitation_id, at=now) > 0

    def complete(self, invitation_id: int, now: datetime, *, is_confirmed: bool) -> bool:
        """Save the outcome of an accepted invitation; False if it is in any other state."""
        params = {"id": invitation_id, "is_confirmed": is_confirmed, "at": now}
        return self._sql.change("complete_invitation", **params) > 0

    def has_completed_invitation(self, person_id: int, organisation_id: int) -> bool:
        """Return whether the person has completed an invitation to this organisation."""
        params = {"person_id": person_id, "organisation_id": organisation_id}
        return bool(self._sql.value("has_completed_invitation", **params))

    def list_unrepresented_organisation_ids(self, *, limit: int) -> list[int]:
        """Return active organisations that have no people except contacts, in name order."""
        rows = self._sql.all("list_unrepresented_organisation_ids", limit=limit)
        return [row["id"] for row in rows]

    def list_email_contacts(self, now: datetime) -> list[EmailContact]:
        """Return the participants' contacts who have an address but no account."""
        return self._sql.list_of("list_email_contacts", EmailContact, now=now)

    def can_email(self, invitation_id: int) -> bool:
        """Return False if its contact is gone, has another address or had their emails stopped."""
        return bool(self._sql.value("can_email_invitation", id=invitation_id))

    def list_contact_ids(self, email: str) -> list[int]:
        """Return the representative ids of all contacts with this address and no account."""
        rows = self._sql.all("list_contact_ids_by_email", lower_email=_lower_ascii(email))
        return [row["id"] for row in rows]

    def list_email_times(
        self, emails: Iterable[str], *, since: datetime
    ) -> dict[str, list[datetime]]:
        """Map each listed address to when its emails were or will be due."""
        times: dict[str, list[datetime]] = {email: [] for email in emails}
        for row in self._list_emails(times, since):
            times[row["email"]].append(from_micros(row["due_at"]))
        return times

    def cancel_postponed_emails(self, emails: Iterable[str], topic: str, now: datetime) -> set[str]:
        """Cancel future emails with `topic` in their key; return the addresses that had any."""
        rows = [
            row
            for row in self._list_emails(emails, since=now)
            if row["state"] == "ready" and topic in row["key"]
        ]
        self._sql.change("cancel_deliveries", ids=json.dumps([row["id"] for row in rows]), now=now)
        return {row["email"] for row in rows}

    def _list_emails(self, emails: Iterable[str], since: datetime) -> list[Any]:
        lowered = json.dumps({email: _lower_ascii(email) for email in emails})
        return self._sql.all("list_recent_contact_emails", emails=lowered, since=since)

    def extend(self, until_by_id: Mapping[int, datetime]) -> None:
        """Keep each invitation valid at least until the given time."""
        self._sql.change("extend_invitations", until=json.dumps(until_by_id, default=to_micros))

    def attach_contacts(self, proposal: Proposal) -> None:
        """Make the current addresses of the organisation's contacts part of a proposal."""
        params = {"proposal_id": proposal.id, "organisation_id": proposal.organisation_id}
        self._sql.change("attach_contacts_to_proposal", **params)

    def is_preapproved(self, invitation_id: int) -> bool:
        """Return whether it was emailed to an address that a second organiser approved."""
        return bool(self._sql.value("is_invitation_preapproved", id=invitation_id))

    def get_progress(self) -> JoiningProgress:
        return from_row(JoiningProgress, self._sql.one("get_joining_progress"))


def _lower_ascii(text: str) -> str:
    """Do what SQL's `lower` does to a column. To a parameter, PostgreSQL applies its locale."""
    return text.encode().lower().decode()
