"""Organisations, their history, and the people who act for them."""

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
    """The organisations of the cluster."""

    def enter(self, particulars: Particulars, *, votes: bool) -> int | None:
        """Keep a new confirmed participant and return its id; None when its ИНН is known."""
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
        """Return a page of the present participants, perhaps of one cluster role, by name."""
        page = {"many": many, "skipped": skipped, "cluster_role": cluster_role}
        return self._sql.list_of("list_confirmed", organisation, **page)

    def count_roles(self) -> dict[str, int]:
        """Return how many present participants have each cluster role, the most frequent first."""
        return {row["cluster_role"]: row["many"] for row in self._sql.all("count_roles")}

    def list_absent(self, *, many: int, skipped: int = 0) -> list[Organisation]:
        """Return a page of the organisations that do not take part now, by name."""
        return self._sql.list_of("list_absent", organisation, many=many, skipped=skipped)

    def list_of(self, person_id: int) -> list[Organisation]:
        """Return the organisations for which a person acts, oldest mandate first."""
        return self._sql.list_of("list_organisations_of", organisation, person_id=person_id)

    def list_led_by(self, person_id: int) -> list[int]:
        """Return the ids of the organisations whose voting representative a person is."""
        rows = self._sql.all("list_led_by", person_id=person_id)
        return [int(row["organisation_id"]) for row in rows]

    def give_vote(self, organisation_id: int) -> None:
        """Let an observer vote from now on."""
        self._sql.change("give_organisation_vote", id=organisation_id)

    def note_vote(self, organisation_id: int, *, by_ref: str, now: datetime) -> None:
        """Add to the history that an organisation votes from now on."""
        what = {"organisation_id": organisation_id, "status": Event.VOTES, "reason": ""}
        self._sql.change("record_change", **what, by_ref=by_ref, at=now)

    def correct(self, organisation_id: int, particulars: Particulars) -> None:
        """Keep what an organisation says of itself anew; another one must not have its ИНН."""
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
        """Set the status and add the line of the history."""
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
        """Return the history, oldest first."""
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
        """Let a person act for an organisation, or name them as its contact.

        The first who acts for it votes. None when the person is on the card already.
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
        """Return the people who act for an organisation, the voting representative first."""
        return self._sql.list_of(
            "list_representatives", representative, organisation_id=organisation_id
        )

    def list_all(self) -> list[Organisation]:
        """Return every organisation that is known, also those that take no part any more."""
        return self._sql.list_of("list_organisations", organisation)

    def list_people(self) -> dict[int, list[Representative]]:
        """Return who is on each card, in the order of `list_representatives`."""
        found: dict[int, list[Representative]] = {}
        for one in self._sql.list_of("list_people_of_all", representative):
            found.setdefault(one.organisation_id, []).append(one)
        return found

    def correct_contact(
        self, representative_id: int, *, position: str, phone: str, email: str, source: str
    ) -> None:
        """Keep what somebody says anew of a contact."""
        values = {"position": position, "phone": phone, "email": email, "source": source}
        self._sql.change("correct_contact", id=representative_id, **values)

    def note_who_named(self, representative_id: int, by: int) -> None:
        """Keep who has named a contact: `source` ends with their name as long as we know them."""
        self._sql.change("note_who_named", id=representative_id, by=by)

    def end_contact(self, representative_id: int, now: datetime) -> None:
        """Take a contact off the card."""
        self._sql.change("end_contact", id=representative_id, at=now)

    def hand_over_vote(self, organisation_id: int, *, from_person: int, to: int) -> bool:
        """Move the vote from its holder to a colleague's row.

        False, and nothing moved, when the holder changed or the colleague left meanwhile.
        """
        gave = self._sql.change(
            "give_up_vote", organisation_id=organisation_id, person_id=from_person, to=to
        )
        return bool(gave and self._sql.change("take_vote", id=to, organisation_id=organisation_id))

    def pass_vote_on(self, organisation_id: int) -> bool:
        """Pass a vote that nobody holds to the longest-serving colleague; False without one."""
        return self._sql.change("pass_vote_on", organisation_id=organisation_id) > 0


def columns_of(authority: Authority) -> dict[str, object]:
    """Return an authority as the tables keep it, which have no scan of it for attendance."""
    return {
        "authority": Basis.HEAD if authority.basis is Basis.SELF else authority.basis,
        "proxy_number": authority.number,
        "proxy_date": authority.issued or "",
        "proxy_until": authority.valid_until or "",
    }


def authority_of(
    row: Any,  # noqa: ANN401 - a row of the driver
    *,
    scan: str = "",
    legal_form: str = "",
) -> Authority:
    issued, until = (
        date.fromisoformat(text) if text else None
        for text in (row["proxy_date"], row["proxy_until"])
    )
    basis = Basis(row["authority"])
    if basis is Basis.HEAD and legal_form == ENTREPRENEUR:
        basis = Basis.SELF
    return Authority(basis, row["proxy_number"], issued, until, scan)


def organisation(row: Any) -> Organisation:  # noqa: ANN401 - a row of the driver
    return record(Organisation, row, particulars=record(Particulars, row))


def representative(row: Any) -> Representative:  # noqa: ANN401 - a row of the driver
    source = ", ".join(filter(None, (row["source"], row["named_by_name"])))
    held = authority_of(row, scan=row["proxy_scan"], legal_form=row["legal_form"])
    return record(Representative, row, authority=held, source=source)


class Amendments(Repository):
    """What was corrected on the cards of organisations, and what waits to be."""

    def propose(
        self, organisation_id: int, field: Field, *, was: str, becomes: str, by: int, now: datetime
    ) -> Amendment:
        """Keep a correction; it takes the place of one of the same field that still waits."""
        what = {"organisation_id": organisation_id, "field": field, "by": by, "at": now}
        self._sql.change("drop_amendment", **what)
        return self.get(
            self._sql.insert("propose_amendment", **what, was=was, becomes=becomes) or 0
        )

    def settle(
        self, amendment_id: int, *, is_accepted: bool, by: int, now: datetime, reason: str = ""
    ) -> bool:
        """Accept or refuse a correction; False when somebody got there first."""
        how = {"is_accepted": is_accepted, "by": by, "at": now, "reason": reason}
        return self._sql.change("settle_amendment", id=amendment_id, **how) > 0

    def get(self, amendment_id: int) -> Amendment:
        return self._sql.get("get_amendment", _amendment, "amendment-none", id=amendment_id)

    def list_open(self) -> list[Amendment]:
        """Return what waits for an organiser, the oldest first."""
        return self._sql.list_of("list_open_amendments", _amendment)

    def list_of(self, organisation_id: int) -> list[Amendment]:
        """Return every correction of a card, the oldest first."""
        return self._sql.list_of("list_amendments_of", _amendment, organisation_id=organisation_id)

    def list_by(self, person_id: int) -> list[Amendment]:
        return self._sql.list_of("list_amendments_by", _amendment, person_id=person_id)

    def correct_details(self, of: Representative, said: Mapping[str, str]) -> None:
        """Keep what was corrected about a representative; the rest stays as it was."""
        values = {key: said.get(key, getattr(of, key)) for key in ("position", "phone", "email")}
        self._sql.change("correct_details", id=of.id, **values)
