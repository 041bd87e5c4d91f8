"""Organisations, their membership history, representatives and amendments."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from bot.people.organisations.rules import (
    ENTREPRENEUR,
    Amendment,
    Authority,
    Basis,
    Change,
    Event,
    Field,
    Organisation,
    OrganisationStatus,
    Particulars,
    Representative,
    folded,
)
from storage.sql import Repository, record

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

_PARTICULARS = tuple(Particulars.__dataclass_fields__)

_amendment = partial(record, Amendment)


class Organisations(Repository):
    def enter(self, particulars: Particulars, *, votes: bool) -> int | None:
        """Save an active organisation and return its id; None if its INN is registered."""
        values = {name: getattr(particulars, name) for name in _PARTICULARS}
        name = folded(particulars.short_name)
        return self._sql.insert("enter_organisation", **values, folded_name=name, votes=votes)

    def find(self, organisation_id: int) -> Organisation | None:
        return self._sql.find("get_organisation", organisation, id=organisation_id)

    def get(self, organisation_id: int) -> Organisation:
        return self._sql.get(
            "get_organisation", organisation, "participants-none-such", id=organisation_id
        )

    def find_by_inn(self, inn: str) -> Organisation | None:
        return self._sql.find("find_organisation_by_inn", organisation, inn=inn)

    def list_confirmed(
        self, *, many: int, skipped: int = 0, cluster_role: str = ""
    ) -> list[Organisation]:
        """Return a page of active organisations by name; an empty `cluster_role` means all."""
        page = {"many": many, "skipped": skipped, "cluster_role": cluster_role}
        return self._sql.list_of("list_confirmed", organisation, **page)

    def count_roles(self) -> dict[str, int]:
        """Count the active organisations in each cluster role, most frequent first."""
        return {row["cluster_role"]: row["many"] for row in self._sql.all("count_roles")}

    def list_absent(self, *, many: int, skipped: int = 0) -> list[Organisation]:
        """Return a page of suspended, excluded and withdrawn organisations, by name."""
        return self._sql.list_of("list_absent", organisation, many=many, skipped=skipped)

    def list_of(self, person_id: int) -> list[Organisation]:
        """Return the organisations of which a person is a representative or contact.

        Inactive organisations are included. The oldest mandate comes first.
        """
        return self._sql.list_of("list_organisations_of", organisation, person_id=person_id)

    def list_led_by(self, person_id: int) -> list[int]:
        rows = self._sql.all("list_led_by", person_id=person_id)
        return [int(row["organisation_id"]) for row in rows]

    def give_vote(self, organisation_id: int) -> None:
        self._sql.change("give_organisation_vote", id=organisation_id)

    def note_vote(self, organisation_id: int, *, by_ref: str, now: datetime) -> None:
        """Add the grant of a voting right to the history, without changing the organisation."""
        what = {"organisation_id": organisation_id, "status": Event.VOTES, "reason": ""}
        self._sql.change("record_change", **what, by_ref=by_ref, at=now)

    def correct(self, organisation_id: int, particulars: Particulars) -> None:
        """Overwrite all details. The caller must check that no other organisation has the INN."""
        values = {name: getattr(particulars, name) for name in _PARTICULARS}
        name = folded(particulars.short_name)
        self._sql.change("correct_organisation", id=organisation_id, **values, folded_name=name)

    def record_change(
        self,
        organisation_id: int,
        status: OrganisationStatus,
        *,
        by_ref: str,
        now: datetime,
        reason: str = "",
    ) -> None:
        """Set the membership status and add an entry to the history."""
        self._sql.change("change_status", id=organisation_id, status=status)
        self._sql.change(
            "record_change",
            organisation_id=organisation_id,
            at=now,
            status=status,
            reason=reason,
            by_ref=by_ref,
        )

    def list_changes(self, organisation_id: int) -> list[Change]:
        """Return status changes and grants of the voting right, oldest first."""
        change = partial(record, Change)
        return self._sql.list_of("list_changes", change, organisation_id=organisation_id)

    def add_representative(
        self,
        organisation_id: int,
        person_id: int,
        *,
        position: str,
        phone: str,
        email: str,
        authority: Authority,
        now: datetime,
        source: str = "",
    ) -> int | None:
        """Add a representative or contact; return the record's id, or None if already there.

        A representative becomes the voting one if the organisation has none.
        """
        return self._sql.insert(
            "add_representative",
            organisation_id=organisation_id,
            person_id=person_id,
            position=position,
            phone=phone,
            email=email,
            proxy_scan=authority.scan,
            **columns_of(authority),
            since=now,
            source=source,
        )

    def list_representatives(self, organisation_id: int) -> list[Representative]:
        """Return current people: the voting representative, others by seniority, contacts."""
        return self._sql.list_of(
            "list_representatives", representative, organisation_id=organisation_id
        )

    def list_all(self) -> list[Organisation]:
        """Return all organisations by name, including inactive ones."""
        return self._sql.list_of("list_organisations", organisation)

    def list_people(self) -> dict[int, list[Representative]]:
        """Map organisation ids to their current people, ordered as in `list_representatives`."""
        found: dict[int, list[Representative]] = {}
        for one in self._sql.list_of("list_people_of_all", representative):
            found.setdefault(one.organisation_id, []).append(one)
        return found

    def correct_contact(
        self, representative_id: int, *, position: str, phone: str, email: str, source: str
    ) -> None:
        """Overwrite a contact's details; does nothing for a representative with authority."""
        values = {"position": position, "phone": phone, "email": email, "source": source}
        self._sql.change("correct_contact", id=representative_id, **values)

    def note_who_named(self, representative_id: int, by: int) -> None:
        """Record who added a contact; their name is shown in `source` until they are erased."""
        self._sql.change("note_who_named", id=representative_id, by=by)

    def end_contact(self, representative_id: int, now: datetime) -> None:
        """End a contact's record and blank its details."""
        self._sql.change("end_contact", id=representative_id, at=now)

    def hand_over_vote(self, organisation_id: int, *, from_person: int, to: int) -> bool:
        """Make a colleague the voting representative.

        Returns False and changes nothing if the giver no longer holds the vote, or the colleague
        has left or is only a contact.
        """
        gave = self._sql.change(
            "give_up_vote", organisation_id=organisation_id, person_id=from_person, to=to
        )
        return bool(gave and self._sql.change("take_vote", id=to, organisation_id=organisation_id))

    def pass_vote_on(self, organisation_id: int) -> bool:
        """Make the longest-serving representative the voting one.

        Returns False if someone already holds the vote or nobody is eligible.
        """
        return self._sql.change("pass_vote_on", organisation_id=organisation_id) > 0


def columns_of(authority: Authority) -> dict[str, object]:
    """Return an authority as SQL parameters, without the scan, which attendance rows lack."""
    return {
        "authority": Basis.HEAD if authority.basis is Basis.SELF else authority.basis,
        "proxy_number": authority.number,
        "proxy_date": authority.issued or "",
        "proxy_until": authority.valid_until or "",
    }


def authority_of(
    row: Any,  # noqa: ANN401 - untyped database row
    *,
    scan: str = "",
    legal_form: str = "",
) -> Authority:
    """Build an Authority; HEAD becomes SELF if `legal_form` is that of an entrepreneur."""
    issued, until = (
        date.fromisoformat(text) if text else None
        for text in (row["proxy_date"], row["proxy_until"])
    )
    basis = Basis(row["authority"])
    if basis is Basis.HEAD and legal_form == ENTREPRENEUR:
        basis = Basis.SELF
    return Authority(basis, row["proxy_number"], issued, until, scan)


def organisation(row: Any) -> Organisation:  # noqa: ANN401 - untyped database row
    return record(Organisation, row, particulars=record(Particulars, row))


def representative(row: Any) -> Representative:  # noqa: ANN401 - untyped database row
    source = ", ".join(filter(None, (row["source"], row["named_by_name"])))
    held = authority_of(row, scan=row["proxy_scan"], legal_form=row["legal_form"])
    return record(Representative, row, authority=held, source=source)


class Amendments(Repository):
    """Pending and decided changes to the details of organisations."""

    def propose(
        self, organisation_id: int, field: Field, *, was: str, becomes: str, by: int, now: datetime
    ) -> Amendment:
        """Save a pending amendment, closing any pending one for the same field as refused."""
        what = {"organisation_id": organisation_id, "field": field, "by": by, "at": now}
        self._sql.change("drop_amendment", **what)
        return self.get(
            self._sql.insert("propose_amendment", **what, was=was, becomes=becomes) or 0
        )

    def settle(
        self, amendment_id: int, *, is_accepted: bool, by: int, now: datetime, reason: str = ""
    ) -> bool:
        """Mark an amendment as accepted or refused; False if it was already decided.

        The organisation itself is not changed.
        """
        how = {"is_accepted": is_accepted, "by": by, "at": now, "reason": reason}
        return self._sql.change("settle_amendment", id=amendment_id, **how) > 0

    def get(self, amendment_id: int) -> Amendment:
        return self._sql.get("get_amendment", _amendment, "amendment-none", id=amendment_id)

    def list_open(self) -> list[Amendment]:
        """Return up to 200 amendments that await review, oldest first."""
        return self._sql.list_of("list_open_amendments", _amendment)

    def list_of(self, organisation_id: int) -> list[Amendment]:
        """Return an organisation's amendments in any state, oldest first."""
        return self._sql.list_of("list_amendments_of", _amendment, organisation_id=organisation_id)

    def list_by(self, person_id: int) -> list[Amendment]:
        return self._sql.list_of("list_amendments_by", _amendment, person_id=person_id)

    def correct_details(self, of: Representative, said: Mapping[str, str]) -> None:
        """Update those of "position", "phone" and "email" that are keys of `changes`."""
        values = {key: said.get(key, getattr(of, key)) for key in ("position", "phone", "email")}
        self._sql.change("correct_details", id=of.id, **values)
