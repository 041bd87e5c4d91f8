"""Authority claims, their review, and the expiry of powers of attorney."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from bot.people.organisations.rules import Authority, Basis
from bot.people.powers_of_attorney.rules import Power
from storage.people.organisations import authority_of, columns_of
from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime


class Powers(Repository):
    """Claims to act as head or under a power of attorney, and their effect on mandates."""

    def state(
        self,
        representative_id: int,
        stated: Authority,
        *,
        now: datetime,
        holds_from: datetime | None,
    ) -> Power:
        """Save a claim, superseding a pending one. This does not put it into effect."""
        self._sql.change("replace_power", id=representative_id, at=now)
        when = {"at": now, "holds_from": holds_from}
        given = {**columns_of(stated), "proxy_scan": stated.scan}
        return self.get(self._sql.insert("state_power", id=representative_id, **given, **when) or 0)

    def get(self, power_id: int) -> Power:
        return self._sql.get("get_power", _power, "power-none", id=power_id)

    def find_open(self, representative_id: int) -> Power | None:
        """Return a representative's claim that awaits review, if any."""
        return self._sql.find("find_open_power", _power, id=representative_id)

    def list_open(self) -> list[Power]:
        """Return up to 200 unreviewed claims at current participants, oldest first."""
        return self._sql.list_of("list_open_powers", _power)

    def list_of(self, person_id: int) -> list[Power]:
        """Return all of a person's claims, oldest first."""
        return self._sql.list_of("list_powers_of", _power, person_id=person_id)

    def begin(self, power: Power, now: datetime) -> None:
        """Copy the claimed authority to the mandate, unless already done or rejected."""
        if self._sql.change("begin_power", id=power.id, at=now):
            self._keep(power.representative_id, power.stated)

    def settle(
        self, power: Power, *, is_accepted: bool, by: int, now: datetime, reason: str = ""
    ) -> bool:
        """Accept or reject a claim; return False if it is no longer pending.

        Accepting activates it and marks the mandate as verified. Rejecting a claim that is already
        in effect restores the previous authority.
        """
        how = {"is_accepted": is_accepted, "by": by, "at": now, "reason": reason}
        if not self._sql.change("settle_power", id=power.id, **how):
            return False
        if is_accepted:
            self.begin(power, now)
            self.note_verified(power.representative_id, by, now)
        elif power.began_at is not None:
            self._keep(power.representative_id, power.before)
        return True

    def note_verified(self, representative_id: int, by: int, now: datetime) -> None:
        """Record who verified a representative's authority, and when."""
        self._sql.change("note_verified", id=representative_id, by=by, at=now)

    def find_verifier(self, representative_id: int) -> str:
        """Return who verified a representative's authority, or "" if nobody has."""
        return self._sql.value("find_verifier", id=representative_id) or ""

    def list_ending(self, day: date) -> list[int]:
        """Return up to 200 whose power of attorney ends on or before `day`, earliest first."""
        return [int(row["id"]) for row in self._sql.all("list_ending_powers", day=day)]

    def _keep(self, representative_id: int, authority: Authority) -> None:
        given = {**columns_of(authority), "proxy_scan": authority.scan}
        self._sql.change("keep_authority", id=representative_id, **given)


def _power(row: Any) -> Power:  # noqa: ANN401 - untyped database row
    stated = authority_of(row, scan=row["proxy_scan"])
    return record(Power, row, stated=stated, before=_before(row))


def _before(row: Any) -> Authority:  # noqa: ANN401 - untyped database row
    issued, until = (
        date.fromisoformat(text) if text else None for text in (row["was_date"], row["was_until"])
    )
    basis = Basis(row["was_authority"])
    return Authority(basis, row["was_number"], issued, until, row["was_scan"])
