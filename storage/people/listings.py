"""Storage of listings, their invitations and the activity log."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable
from datetime import date, datetime
from typing import Any

from bot.features.people.models import (
    Act,
    Activity,
    Invitation,
    Listing,
    ListingDetails,
    ListingRole,
    MembershipChange,
    PowerOfAttorney,
)
from storage.people.fingerprints import FingerprintRepository
from storage.sql import Repository, from_micros, from_row


class ListingRepository(Repository):
    """Present listings. An ended one stays stored for the records that name it."""

    def add(
        self,
        organisation_id: int,
        person_id: int,
        role: ListingRole,
        details: ListingDetails,
        *,
        listed_by: int | None,
        now: datetime,
    ) -> int:
        """List a person for an organisation, and return the listing's id.

        `details.name`, if given, is shown instead of the person's own name.
        """
        values = {"organisation_id": organisation_id, "person_id": person_id, "role": role}
        return int(
            self._sql.value("insert_listing", **values, **_columns(details), by=listed_by, at=now)
        )

    def update_details(self, listing_id: int, details: ListingDetails) -> None:
        """Overwrite the position, the telephone and the power of attorney."""
        self._sql.change("update_listing_details", id=listing_id, **_columns(details))

    def set_name(self, listing_id: int, name: str | None) -> None:
        """Show this name on one listing; None shows the person's own."""
        self._sql.change("update_listing_name", id=listing_id, name=name)

    def keep_unconfirmed_email(self, listing_id: int, email: str | None) -> None:
        """Keep an address as plain text, if the holder has only Telegram and the card has none."""
        self._sql.change("keep_unconfirmed_email", id=listing_id, email=email)

    def set_unconfirmed_email(self, listing_id: int, email: str | None) -> None:
        self._sql.change("update_unconfirmed_email", id=listing_id, email=email)

    def set_role(self, listing_id: int, role: ListingRole) -> None:
        self._sql.change("update_listing_role", id=listing_id, role=role)

    def renew(self, listing_id: int, listed_by: int | None, now: datetime) -> None:
        """Make a listing count as made now, by `listed_by`; for a contact who gets the vote."""
        self._sql.change("renew_listing", id=listing_id, listed_by=listed_by, at=now)

    def set_listed_by(self, listing_id: int, person_id: int) -> None:
        self._sql.change("update_listed_by", id=listing_id, by=person_id)

    def end(self, listing_id: int, now: datetime) -> None:
        """End a listing. Of its contacts, only the fingerprints stay until an erasure."""
        if listing := self.find(listing_id):
            contacts = (listing.phone, listing.shown_email)
            FingerprintRepository(self._sql).keep_former_contacts(listing.person_id, contacts)
        self._sql.change("end_listing", id=listing_id, at=now)

    def find(self, listing_id: int) -> Listing | None:
        return self._sql.find("find_listing", _listing_from_row, id=listing_id)

    def get(self, listing_id: int) -> Listing:
        return self._sql.get("find_listing", _listing_from_row, "listing-is-over", id=listing_id)

    def list_among(self, listing_ids: Collection[int]) -> list[Listing]:
        ids = json.dumps(list(listing_ids))
        return self._sql.list_of("list_listings_among", _listing_from_row, ids=ids)

    def list_for(self, organisation_id: int) -> list[Listing]:
        """Return the main representative, then the others, then contacts, each oldest first."""
        return self._sql.list_of("list_listings", _listing_from_row, id=organisation_id)

    def list_for_person(self, person_id: int) -> list[Listing]:
        return self._sql.list_of("list_listings_of_person", _listing_from_row, id=person_id)

    def list_by_organisation(self) -> dict[int, list[Listing]]:
        """Map the ids of organisations that have people to their `list_for`."""
        by_organisation: dict[int, list[Listing]] = {}
        listings = self._sql.load_once(
            "all listings", lambda: self._sql.list_of("list_all_listings", _listing_from_row)
        )
        for listing in listings:
            by_organisation.setdefault(listing.organisation_id, []).append(listing)
        return by_organisation

    def list_of_participants(self, person_id: int = 0) -> list[Listing]:
        """Return the listings at all organisations but former ones: one person's or, for 0, all."""
        return self._sql.list_of(
            "list_participant_listings", _listing_from_row, person_id=person_id
        )

    def count_joined_participants(self) -> int:
        """Return how many organisations, but for former ones, have somebody who has signed in."""
        return int(self._sql.value("count_joined_participants"))

    def count_places(self, person_id: int) -> int:
        """Return how many listings, terms as an organiser and places as a guest a person has."""
        return int(self._sql.value("count_places_of_person", id=person_id))

    def has_anything_personal(self, person_id: int) -> bool:
        """Return whether a record has a sign-in, messages or rights that nobody may inherit."""
        return bool(self._sql.value("has_anything_personal", id=person_id))

    def has_been_listed(self, person_id: int) -> bool:
        return bool(self._sql.value("has_been_listed", id=person_id))

    def filter_people_of_leavers(self, person_ids: Collection[int]) -> set[int]:
        """Return those of these people whose organisation has left the cluster or was deleted."""
        rows = self._sql.all("list_people_of_leavers", ids=json.dumps(list(person_ids)))
        return {row["person_id"] for row in rows}

    def list_contacted_ids(self, organisation_ids: Collection[int]) -> set[int]:
        """Return these organisations' people who have signed in or have been written to."""
        ids = json.dumps([*organisation_ids])
        return {row["id"] for row in self._sql.all("list_contacted_ids", ids=ids)}

    def list_welcomed(self) -> dict[int, datetime]:
        """Map people who have not signed in to when their welcome was last sent."""
        rows = self._sql.all("list_welcomed")
        return {row["id"]: from_micros(row["welcomed_at"]) for row in rows}

    def mark_welcomed(self, person_ids: Collection[int], now: datetime) -> None:
        self._sql.change("mark_welcomed", ids=json.dumps(list(person_ids)), at=now)

    def move_tasks(self, source_id: int, target_id: int, now: datetime) -> None:
        """Give a person's open action items and places at coming meetings to another."""
        ids = {"source_id": source_id, "target_id": target_id}
        self._sql.change("move_person_action_items", **ids)
        self._sql.change("move_person_offices", **ids)
        self._sql.change("copy_person_guest_places", **ids, now=now)
        self._sql.change("delete_moved_guest_places", source_id=source_id)


def _columns(details: ListingDetails) -> dict[str, object]:
    power = vars(details.power or PowerOfAttorney())
    return {"name": details.name, "position": details.position, "phone": details.phone, **power}


def _listing_from_row(row: Any) -> Listing:  # noqa: ANN401 - untyped database row
    return from_row(Listing, row, power=power_from_row(row, scan=row["power_scan"]))


def power_from_row(row: Any, *, scan: str | None) -> PowerOfAttorney | None:  # noqa: ANN401 - untyped database row
    """Return the power of attorney in a row of `listings`, or None if all its fields are empty."""
    power = PowerOfAttorney(
        number=row["power_number"],
        issued=_to_optional_date(row["power_date"]),
        valid_until=_to_optional_date(row["power_until"]),
        scan=scan,
    )
    if power == PowerOfAttorney():
        return None
    return power


def _to_optional_date(text: str | None) -> date | None:
    return date.fromisoformat(text) if text else None


class InvitationRepository(Repository):
    """Invitations to take a listing. Only the hash of an invitation's code is stored."""

    def add_all(self, hashes: dict[int, str], made_by: int, expires_at: datetime) -> None:
        """Save one invitation for each {listing id: hash of its code}."""
        rows = [{"id": listing_id, "sha256": sha256} for listing_id, sha256 in hashes.items()]
        self._sql.change(
            "insert_invitations", rows=json.dumps(rows), made_by=made_by, expires_at=expires_at
        )

    def find(self, sha256: str) -> Invitation | None:
        return self._sql.find("find_invitation", Invitation, sha256=sha256)

    def find_taken(self, listing_id: int) -> Invitation | None:
        """Return the invitation by which a listing came to its holder."""
        return self._sql.find("find_taken_invitation", Invitation, listing_id=listing_id)

    def mark_taken(
        self, invitation_id: int, listing_id: int, taker_name: str | None, now: datetime
    ) -> None:
        params = {"listing_id": listing_id, "name": taker_name, "at": now}
        self._sql.change("mark_invitation_taken", id=invitation_id, **params)


class ActivityRepository(Repository):
    def add(
        self, act: Act, actor_id: int | None, now: datetime, **columns: int | str | None
    ) -> None:
        """Add an entry to the activity log.

        `columns` must give organisation_id, other_id, person_id, listing_id and value.
        """
        self._sql.change("insert_activity", act=act, actor_id=actor_id, at=now, **columns)

    def add_each(
        self,
        act: Act,
        actor_id: int | None,
        now: datetime,
        organisation_ids: Iterable[int | None],
        **columns: int | str | None,
    ) -> None:
        """Add the same entry for each organisation. `columns` must give body_id and value."""
        ids = json.dumps([*organisation_ids])
        self._sql.change(
            "insert_activities", act=act, actor_id=actor_id, at=now, ids=ids, **columns
        )

    def list_membership_changes(self, body_id: int) -> list[MembershipChange]:
        """Return the changes of the register and of this body's list, oldest first."""
        return self._sql.list_of("list_membership_changes", MembershipChange, body_id=body_id)

    def has_membership_changed(self, body_id: int, since: datetime) -> bool:
        return bool(self._sql.value("has_membership_changed_since", body_id=body_id, since=since))

    def count_leavings_and_returns(self, since: datetime, until: datetime) -> int:
        """Return a number that grows whenever somebody leaves a body, or comes back to it."""
        return int(self._sql.value("count_leavings_and_returns", since=since, until=until))

    def list_all(self) -> list[Activity]:
        """Return the whole log, newest first."""
        return self._sql.list_of("list_activity", Activity)
