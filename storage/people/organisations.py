"""Organisations, their membership history, representatives and amendments."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Mapping
from dataclasses import asdict
from datetime import date, datetime
from typing import Any

from bot.people.organisations.rules import (
    ENTREPRENEUR,
    Amendment,
    Authority,
    Basis,
    MembershipChange,
    MembershipEvent,
    Organisation,
    OrganisationDetails,
    OrganisationField,
    OrganisationStatus,
    Representative,
    normalise_name,
)
from storage.sql import Repository, from_row


class OrganisationRepository(Repository):
    def add(self, details: OrganisationDetails, *, votes: bool) -> int | None:
        """Save an active organisation and return its id; None if its INN is registered."""
        values = asdict(details)
        name = normalise_name(details.short_name)
        return self._sql.insert("insert_organisation", **values, folded_name=name, votes=votes)

    def find(self, organisation_id: int) -> Organisation | None:
        return self._sql.find("get_organisation", organisation_from_row, id=organisation_id)

    def get(self, organisation_id: int) -> Organisation:
        return self._sql.get(
            "get_organisation", organisation_from_row, "directory-missing", id=organisation_id
        )

    def find_by_inn(self, inn: str | None) -> Organisation | None:
        return self._sql.find("find_organisation_by_inn", organisation_from_row, inn=inn)

    def find_by_inn_or_name(self, inn: str | None, name: str) -> Organisation | None:
        """Return the organisation with this INN or, if none is given, with this short name."""
        if inn:
            return self.find_by_inn(inn)
        params = {"name": name, "folded_name": normalise_name(name)}
        return self._sql.find("find_organisation_by_name", organisation_from_row, **params)

    def list_inactive(self) -> list[Organisation]:
        """Return the suspended, excluded and withdrawn organisations, by name."""
        return self._sql.list_of("list_inactive_organisations", organisation_from_row)

    def list_acting_ids(self, person_id: int) -> list[int]:
        """Return the active organisations for which a person may comment and cooperate.

        A contact may do so only for an observer, and only after joining. This never gives a vote.
        """
        return self.list_acting_ids_by_person([person_id])[person_id]

    def list_acting_ids_by_person(self, person_ids: Iterable[int]) -> dict[int, list[int]]:
        """Map each of these people to their `list_acting_ids`, with one statement."""
        acting_ids: dict[int, list[int]] = {person_id: [] for person_id in person_ids}
        people = json.dumps(list(acting_ids))
        for row in self._sql.all("list_acting_organisation_ids", person_ids=people):
            acting_ids[row["person_id"]].append(row["id"])
        return acting_ids

    def list_acting_by_organisation(self) -> dict[int, list[Representative]]:
        """Map organisation ids to those who may act for them; see `list_acting_ids`."""
        everybody = self.list_representatives_by_organisation()
        acting_ids = self.list_acting_ids_by_person(
            person.person_id for people in everybody.values() for person in people
        )
        return {
            id_: [person for person in people if id_ in acting_ids[person.person_id]]
            for id_, people in everybody.items()
        }

    def list_ids_for_person(self, person_id: int) -> list[int]:
        """Return the ids of `list_for_person` without loading the organisations."""
        rows = self._sql.all("list_organisation_ids_for_person", person_id=person_id)
        return [organisation_id for (organisation_id,) in rows]

    def list_for_person(self, person_id: int) -> list[Organisation]:
        """Return the organisations of which a person is a representative or contact.

        Inactive organisations are included. The oldest mandate comes first.
        """
        return self._sql.list_of(
            "list_organisations_for_person", organisation_from_row, person_id=person_id
        )

    def list_colleague_ids(self, person_id: int, since: datetime) -> set[int]:
        """Return everyone who has been in one of the person's organisations since that time."""
        rows = self._sql.all("list_colleague_ids", person_id=person_id, since=since)
        return {int(row["person_id"]) for row in rows}

    def list_ids_for_voting_representative(self, person_id: int) -> list[int]:
        rows = self._sql.all("list_organisation_ids_for_voting_representative", person_id=person_id)
        return [int(row["organisation_id"]) for row in rows]

    def grant_voting_right(self, organisation_id: int, *, actor_ref: str, now: datetime) -> None:
        """Turn an observer into a voting member and add an entry to the history."""
        self._sql.change("grant_organisation_voting_right", id=organisation_id)
        params = {"organisation_id": organisation_id, "status": MembershipEvent.VOTES, "reason": ""}
        self._sql.change("insert_organisation_history", **params, by_ref=actor_ref, at=now)

    def update_details(self, organisation_id: int, details: OrganisationDetails) -> None:
        """Overwrite all details. The caller must check that no other organisation has the INN."""
        values = asdict(details)
        name = normalise_name(details.short_name)
        self._sql.change(
            "update_organisation_details", id=organisation_id, **values, folded_name=name
        )

    def update_status(
        self,
        organisation_id: int,
        status: OrganisationStatus,
        *,
        actor_ref: str,
        now: datetime,
        reason: str = "",
    ) -> None:
        """Set the membership status and add an entry to the history."""
        self._sql.change("update_organisation_status", id=organisation_id, status=status)
        params = {"organisation_id": organisation_id, "status": status, "reason": reason}
        self._sql.change("insert_organisation_history", **params, by_ref=actor_ref, at=now)

    def list_membership_changes(self, organisation_id: int) -> list[MembershipChange]:
        """Return status changes and grants of the voting right, oldest first."""
        return self._sql.list_of(
            "list_organisation_history", MembershipChange, organisation_id=organisation_id
        )

    def add_representative(
        self,
        organisation_id: int,
        person_id: int,
        *,
        position: str | None,
        phone: str | None,
        email: str | None,
        authority: Authority,
        now: datetime,
        source: str = "",
    ) -> int | None:
        """Add a representative or contact; return the record's id, or None if already there.

        A representative becomes the voting one if the organisation has none.
        """
        return self._sql.insert(
            "insert_representative",
            organisation_id=organisation_id,
            person_id=person_id,
            position=position,
            phone=phone,
            email=email,
            proxy_scan=authority.scan,
            **authority_to_columns(authority),
            since=now,
            source=source,
        )

    def list_representatives(self, organisation_id: int) -> list[Representative]:
        """Return current people: the voting representative, others by seniority, contacts."""
        return self._sql.list_of(
            "list_representatives", representative_from_row, organisation_id=organisation_id
        )

    def get_many(self, organisation_ids: Iterable[int]) -> dict[int, Organisation]:
        """Map those of the ids that exist to their organisations, with one statement."""
        ids = json.dumps(list(organisation_ids))
        found = self._sql.list_of("list_organisations_by_ids", organisation_from_row, ids=ids)
        return {organisation.id: organisation for organisation in found}

    def filter_answering(self, ids: Iterable[int], channels: Collection[str]) -> set[int]:
        """Return the active ones for which somebody may act who is reachable on these channels."""
        params = {"ids": json.dumps(list(ids)), "channels": json.dumps(list(channels))}
        return {row["id"] for row in self._sql.all("filter_answering_organisations", **params)}

    def list_all(self) -> list[Organisation]:
        """Return all organisations by name, including inactive ones."""
        return self._sql.list_of("list_organisations", organisation_from_row)

    def list_representatives_by_organisation(self) -> dict[int, list[Representative]]:
        """Map organisation ids to their current people, ordered as in `list_representatives`."""
        by_organisation: dict[int, list[Representative]] = {}
        for person in self._sql.list_of(
            "list_representatives_of_all_organisations", representative_from_row
        ):
            by_organisation.setdefault(person.organisation_id, []).append(person)
        return by_organisation

    def update_representative(
        self, person: Representative, changes: Mapping[str, str], *, source: str | None = None
    ) -> None:
        """Update those of "position", "phone" and "email" that are keys of `changes`.

        `source`, if given, replaces the note on where a contact's data came from.
        """
        values = {
            key: changes.get(key, getattr(person, key)) for key in ("position", "phone", "email")
        }
        self._sql.change("update_representative_details", id=person.id, **values, source=source)

    def set_contact_added_by(self, representative_id: int, person_id: int) -> None:
        """Record who added a contact; their name is shown in `source` until they are erased."""
        self._sql.change("update_contact_named_by", id=representative_id, by=person_id)

    def remove_contact(self, representative_id: int, now: datetime) -> None:
        """End a contact's record and blank its details."""
        self._sql.change("end_contact", id=representative_id, at=now)

    def reassign_vacant_vote(self, organisation_id: int) -> bool:
        """Make the longest-serving representative the voting one.

        Returns False if someone already holds the vote or nobody is eligible.
        """
        return self._sql.change("reassign_vacant_vote", organisation_id=organisation_id) > 0


def authority_to_columns(authority: Authority) -> dict[str, object]:
    """Return an authority as SQL parameters, without the scan, which attendance rows lack."""
    return {
        "authority": Basis.HEAD if authority.basis is Basis.SELF else authority.basis,
        "proxy_number": authority.number,
        "proxy_date": authority.issued,
        "proxy_until": authority.valid_until,
    }


def authority_from_row(
    row: Any,  # noqa: ANN401 - untyped database row
    *,
    scan: str | None = None,
    legal_form: str | None = None,
) -> Authority:
    """Build an Authority; HEAD becomes SELF if `legal_form` is that of an entrepreneur."""
    issued, until = (
        date.fromisoformat(text) if text else None
        for text in (row["proxy_date"], row["proxy_until"])
    )
    basis = Basis(row["authority"])
    if basis is Basis.HEAD and legal_form == ENTREPRENEUR:
        basis = Basis.SELF
    return Authority(basis, row["proxy_number"] or None, issued, until, scan or None)


def organisation_from_row(row: Any) -> Organisation:  # noqa: ANN401 - untyped database row
    return from_row(Organisation, row, details=from_row(OrganisationDetails, row))


def representative_from_row(row: Any) -> Representative:  # noqa: ANN401 - untyped database row
    source = ", ".join(filter(None, (row["source"], row["named_by_name"])))
    authority = authority_from_row(row, scan=row["proxy_scan"], legal_form=row["legal_form"])
    return from_row(Representative, row, authority=authority, source=source)


class AmendmentRepository(Repository):
    """Pending and decided changes to the details of organisations."""

    def add(
        self,
        organisation_id: int,
        field: OrganisationField,
        *,
        old_value: str | None,
        new_value: str | None,
        author_id: int,
        now: datetime,
    ) -> Amendment:
        """Save a pending amendment, closing any pending one for the same field as refused."""
        params = {"organisation_id": organisation_id, "field": field, "by": author_id, "at": now}
        self._sql.change("supersede_pending_amendment", **params)
        return self.get(
            self._sql.insert("insert_amendment", **params, was=old_value, becomes=new_value) or 0
        )

    def decide(
        self,
        amendment_id: int,
        *,
        is_accepted: bool,
        decided_by: int,
        now: datetime,
        reason: str = "",
    ) -> bool:
        """Mark an amendment as accepted or refused; False if it was already decided.

        The organisation itself is not changed.
        """
        params = {"is_accepted": is_accepted, "by": decided_by, "at": now, "reason": reason}
        return self._sql.change("decide_amendment", id=amendment_id, **params) > 0

    def get(self, amendment_id: int) -> Amendment:
        return self._sql.get("get_amendment", Amendment, "amendment-none", id=amendment_id)

    def list_pending(self) -> list[Amendment]:
        """Return up to 200 amendments that await review, oldest first."""
        return self._sql.list_of("list_pending_amendments", Amendment)

    def list_for_organisation(self, organisation_id: int) -> list[Amendment]:
        """Return an organisation's amendments in any state, oldest first."""
        return self._sql.list_of(
            "list_amendments_for_organisation", Amendment, organisation_id=organisation_id
        )

    def list_by_author(self, person_id: int) -> list[Amendment]:
        return self._sql.list_of("list_amendments_by_author", Amendment, person_id=person_id)
