"""Invitations. Only the hash of each code is stored."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.people.onboarding.rules import GOOD_FOR, Invitation
from bot.people.staff.rules import code_hash
from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime

_invitation = partial(record, Invitation)


class Invitations(Repository):
    def make(
        self,
        code: str,
        *,
        by: int,
        now: datetime,
        organisation_id: int | None = None,
        contact_id: int | None = None,
    ) -> Invitation:
        """Save an invitation valid for `INVITATION_TTL`; no organisation means an organiser."""
        about = {"organisation_id": organisation_id, "contact_id": contact_id}
        times = {"made_at": now, "expires_at": now + GOOD_FOR}
        hashed = code_hash(code)
        return self.get(
            self._sql.value("make_invitation", sha256=hashed, made_by=by, **about, **times)
        )

    def find(self, code: str) -> Invitation | None:
        """Return the invitation with this code, even if it is used, revoked or expired."""
        return self._sql.find("find_invitation", _invitation, sha256=code_hash(code))

    def get(self, invitation_id: int) -> Invitation:
        return self._sql.get("get_invitation", _invitation, "invitation-none", id=invitation_id)

    def list_to(self, organisation_id: int, *, many: int) -> list[Invitation]:
        """Return an organisation's invitations, except revoked ones, newest first."""
        where = {"organisation_id": organisation_id, "many": many}
        return self._sql.list_of("list_invitations_to", _invitation, **where)

    def list_for_organisers(self, *, many: int) -> list[Invitation]:
        """Return the invitations to become an organiser, except revoked ones, newest first."""
        return self._sql.list_of("list_invited_organisers", _invitation, many=many)

    def list_of(self, person_id: int) -> list[Invitation]:
        """Return the latest 100 invitations that a person created or accepted."""
        return self._sql.list_of("list_invitations_of", _invitation, person_id=person_id)

    def count_open(self, organisation_id: int, now: datetime) -> int:
        """Count an organisation's invitations that are not accepted, revoked or expired."""
        where = {"organisation_id": organisation_id, "at": now}
        return int(self._sql.value("count_open_invitations", **where))

    def take(
        self, invitation_id: int, person_id: int, now: datetime, *, is_contact: bool = True
    ) -> bool:
        """Assign an invitation to a person; False if it is not open or they created it.

        With `is_contact=False` it is detached from the contact that it named, so that the contact's
        record is left alone.
        """
        taken = {"id": invitation_id, "person_id": person_id, "at": now, "is_contact": is_contact}
        return self._sql.change("take_invitation", **taken) > 0

    def revoke(self, invitation_id: int, now: datetime) -> bool:
        """Revoke an invitation; False if it is already completed or revoked."""
        return self._sql.change("revoke_invitation", id=invitation_id, at=now) > 0

    def settle(self, invitation_id: int, now: datetime, *, is_confirmed: bool) -> bool:
        """Save the outcome of an accepted invitation; False if it is in any other state."""
        what = {"id": invitation_id, "is_confirmed": is_confirmed, "at": now}
        return self._sql.change("settle_invitation", **what) > 0

    def has_brought(self, person_id: int, organisation_id: int) -> bool:
        """Return whether the person has completed an invitation to this organisation."""
        where = {"person_id": person_id, "organisation_id": organisation_id}
        return bool(self._sql.value("has_come_by_invitation", **where))

    def list_unrepresented(self, *, many: int) -> list[int]:
        """Return active organisations that have no people except contacts, in name order."""
        return [int(row["id"]) for row in self._sql.all("list_unrepresented", many=many)]
