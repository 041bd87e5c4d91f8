"""Mandates that somebody ended, and gave back."""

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
    """The end of a mandate is a record, so that it can be undone."""

    def end(self, mandate: Representative, *, by: int, reason: str, now: datetime) -> int:
        """End a mandate and return the record's id.

        The vote of its holder is nobody's until it is passed on.
        """
        self._sql.change("end_mandate", id=mandate.id, at=now)
        had_vote, why = mandate.is_voting, {"reason": reason, "by": by, "at": now}
        ended = self._sql.value("record_ended_mandate", id=mandate.id, had_vote=had_vote, **why)
        return int(ended)

    def get_holder(self, representative_id: int) -> Representative:
        """Return whoever holds a mandate now."""
        return self._sql.get("get_holder", representative, "mandate-over", id=representative_id)

    def find_holder(self, representative_id: int) -> Representative | None:
        """Return whoever holds a mandate now; None when it has ended."""
        return self._sql.find("get_holder", representative, id=representative_id)

    def get(self, ended_id: int) -> EndedMandate:
        ended = partial(record, EndedMandate)
        return self._sql.get("get_ended_mandate", ended, "mandate-not-ended", id=ended_id)

    def list_ended_of(self, person_id: int) -> list[dict[str, object]]:
        """Return when and why mandates of a person were ended."""
        return self._sql.list_of("list_ended_of", dated, person_id=person_id)

    def give_back(self, ended: EndedMandate, *, by: int, now: datetime) -> bool:
        """Let a mandate hold again, with its vote; False when that is done or not possible."""
        if not self._sql.change("record_given_back", id=ended.id, by=by, at=now):
            return False
        if ended.had_vote:
            self._sql.change("clear_vote", organisation_id=ended.organisation_id)
        self._sql.change("revive_mandate", id=ended.representative_id, had_vote=ended.had_vote)
        return True


class Handovers(Repository):
    """Offers of the vote between colleagues."""

    def offer(self, organisation_id: int, to: int, now: datetime) -> int | None:
        """Offer the vote to a colleague's row and return the offer's id; None when one waits."""
        where = {"organisation_id": organisation_id, "at": now}
        self._sql.change("drop_lapsed_handovers", **where)
        return self._sql.insert("offer_vote", to_id=to, **where)

    def get(self, handover_id: int) -> Handover:
        handover = partial(record, Handover)
        return self._sql.get("get_handover", handover, "handover-over", id=handover_id)

    def find_open(self, organisation_id: int) -> Handover | None:
        """Return the offer that waits for an answer."""
        found = self._sql.value("find_offered_vote", organisation_id=organisation_id)
        return self.get(found) if found else None

    def settle(self, handover_id: int, *, is_accepted: bool, now: datetime) -> bool:
        """Note how an offer ended; False when it was over."""
        how = {"is_accepted": is_accepted, "at": now}
        return self._sql.change("settle_handover", id=handover_id, **how) > 0
