"""Ending and restoring mandates, and vote handovers."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.people.representatives.rules import EndedMandate, Handover
from storage.people.organisations import representative
from storage.sql import Repository, dated, record

if TYPE_CHECKING:
    from datetime import datetime

    from bot.people.organisations.rules import Representative


class Mandates(Repository):
    """Representatives' mandates. Each ending is recorded, so that it can be undone."""

    def end(self, mandate: Representative, *, by: int, reason: str, now: datetime) -> int:
        """End a mandate and return the id of the `EndedMandate` record.

        If the holder had the vote, nobody has it until the caller passes it on.
        """
        self._sql.change("end_mandate", id=mandate.id, at=now)
        had_vote, why = mandate.is_voting, {"reason": reason, "by": by, "at": now}
        ended = self._sql.value("record_ended_mandate", id=mandate.id, had_vote=had_vote, **why)
        return int(ended)

    def get_holder(self, representative_id: int) -> Representative:
        """Return a current representative; raise Refusal if the mandate has ended."""
        return self._sql.get("get_holder", representative, "mandate-over", id=representative_id)

    def find_holder(self, representative_id: int) -> Representative | None:
        """Return a current representative, or None if the mandate has ended."""
        return self._sql.find("get_holder", representative, id=representative_id)

    def get(self, ended_id: int) -> EndedMandate:
        ended = partial(record, EndedMandate)
        return self._sql.get("get_ended_mandate", ended, "mandate-not-ended", id=ended_id)

    def list_ended_of(self, person_id: int) -> list[dict[str, object]]:
        """Return a person's ended mandates as `{short_name, reason, ended_at}`."""
        return self._sql.list_of("list_ended_of", dated, person_id=person_id)

    def give_back(self, ended: EndedMandate, *, by: int, now: datetime) -> bool:
        """Restore a mandate, taking the vote back from a colleague if it had the vote.

        Returns False if it is already restored, or its holder is erased or has a new mandate there.
        """
        if not self._sql.change("record_given_back", id=ended.id, by=by, at=now):
            return False
        if ended.had_vote:
            self._sql.change("clear_vote", organisation_id=ended.organisation_id)
        self._sql.change("revive_mandate", id=ended.representative_id, had_vote=ended.had_vote)
        return True


class Handovers(Repository):
    """Offers of an organisation's vote from one representative to another."""

    def offer(self, organisation_id: int, to: int, now: datetime) -> int | None:
        """Save an offer from the voting representative, first closing any lapsed one.

        Returns its id, or None if another offer is pending or nobody has the vote.
        """
        where = {"organisation_id": organisation_id, "at": now}
        self._sql.change("drop_lapsed_handovers", **where)
        return self._sql.insert("offer_vote", to_id=to, **where)

    def get(self, handover_id: int) -> Handover:
        handover = partial(record, Handover)
        return self._sql.get("get_handover", handover, "handover-over", id=handover_id)

    def find_open(self, organisation_id: int) -> Handover | None:
        """Return the unanswered offer, unless a party has left or the vote has moved."""
        found = self._sql.value("find_offered_vote", organisation_id=organisation_id)
        return self.get(found) if found else None

    def settle(self, handover_id: int, *, is_accepted: bool, now: datetime) -> bool:
        """Record an offer's outcome without moving the vote; False if already closed."""
        how = {"is_accepted": is_accepted, "at": now}
        return self._sql.change("settle_handover", id=handover_id, **how) > 0
