"""Invitations: each link is kept as a hash, and is one person's once they have taken it."""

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
    """Links by which people come to act for an organisation, or to be organisers."""

    def make(
        self,
        code: str,
        *,
        by: int,
        now: datetime,
        organisation_id: int | None = None,
        contact_id: int | None = None,
    ) -> Invitation:
        """Keep the hash of a new code; without an organisation it makes an organiser."""
        about = {"organisation_id": organisation_id, "contact_id": contact_id}
        times = {"made_at": now, "expires_at": now + GOOD_FOR}
        hashed = code_hash(code)
        return self.get(
            self._sql.value("make_invitation", sha256=hashed, made_by=by, **about, **times)
        )

    def find(self, code: str) -> Invitation | None:
        """Return what a link invites to, whatever has become of it."""
        return self._sql.find("find_invitation", _invitation, sha256=code_hash(code))

    def get(self, invitation_id: int) -> Invitation:
        return self._sql.get("get_invitation", _invitation, "invitation-none", id=invitation_id)

    def list_to(self, organisation_id: int, *, many: int) -> list[Invitation]:
        """Return the latest links of an organisation, without those that were revoked."""
        where = {"organisation_id": organisation_id, "many": many}
        return self._sql.list_of("list_invitations_to", _invitation, **where)

    def list_for_organisers(self, *, many: int) -> list[Invitation]:
        """Return the latest links that make organisers, without those that were revoked."""
        return self._sql.list_of("list_invited_organisers", _invitation, many=many)

    def list_of(self, person_id: int) -> list[Invitation]:
        """Return what a person has made or taken."""
        return self._sql.list_of("list_invitations_of", _invitation, person_id=person_id)

    def count_open(self, organisation_id: int, now: datetime) -> int:
        """Return how many links of an organisation wait for somebody."""
        where = {"organisation_id": organisation_id, "at": now}
        return int(self._sql.value("count_open_invitations", **where))

    def take(
        self, invitation_id: int, person_id: int, now: datetime, *, is_contact: bool = True
    ) -> bool:
        """Let a link be one person's; False when somebody got there first, or it is over.

        Whoever is not the contact for whom it was made leaves that line of the card as it is.
        """
        taken = {"id": invitation_id, "person_id": person_id, "at": now, "is_contact": is_contact}
        return self._sql.change("take_invitation", **taken) > 0

    def revoke(self, invitation_id: int, now: datetime) -> bool:
        """End a link; False when something has come of it."""
        return self._sql.change("revoke_invitation", id=invitation_id, at=now) > 0

    def settle(self, invitation_id: int, now: datetime, *, is_confirmed: bool) -> bool:
        """Note what came of it in the end; False when that was noted."""
        what = {"id": invitation_id, "is_confirmed": is_confirmed, "at": now}
        return self._sql.change("settle_invitation", **what) > 0

    def has_brought(self, person_id: int, organisation_id: int) -> bool:
        """Tell whether somebody has come by an invitation to act for an organisation."""
        where = {"person_id": person_id, "organisation_id": organisation_id}
        return bool(self._sql.value("has_come_by_invitation", **where))

    def list_unrepresented(self, *, many: int) -> list[int]:
        """Return the participants for whom nobody acts, by name."""
        return [int(row["id"]) for row in self._sql.all("list_unrepresented", many=many)]
