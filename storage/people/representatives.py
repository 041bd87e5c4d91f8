"""Ending and restoring mandates, and vote handovers."""

from __future__ import annotations

from datetime import datetime

from bot.people.organisations.rules import Representative
from bot.people.representatives.rules import EndedMandate, Handover
from bot.people.spreadsheets.rules import FormerPerson
from storage.people.organisations import representative_from_row
from storage.sql import Repository, row_to_dict


class MandateRepository(Repository):
    """Representatives' mandates. Each ending is recorded, so that it can be undone."""

    def end(
        self, mandate: Representative, *, ended_by: int, now: datetime, reason: str = ""
    ) -> EndedMandate:
        """End a mandate. Its vote, if any, stays vacant until the caller passes it on."""
        self._sql.change("end_mandate", id=mandate.id, at=now)
        params = {"had_vote": mandate.is_voting, "reason": reason, "by": ended_by, "at": now}
        return self.get_ended(self._sql.value("insert_ended_mandate", id=mandate.id, **params))

    def can_admit(self, organisation_id: int, person_id: int) -> bool:
        """Return whether this person's decision alone may give someone access to an organisation.

        Once it has had a representative, only the voting one decides. Ended mandates count, or an
        organiser could end one, admit someone and restore it.
        """
        params = {"organisation_id": organisation_id, "person_id": person_id}
        return bool(self._sql.value("can_admit", **params))

    def can_restore(self, ended: EndedMandate, person_id: int) -> bool:
        """Like `can_admit`, but the last voting representative may return to a vacant place.

        That does not apply if the dismissal, or a later voting right, needed a second approval.
        """
        can_return = self._sql.value("can_return_to_vacant_place", id=ended.id)
        return bool(can_return) or self.can_admit(ended.organisation_id, person_id)

    def find_last_holder_id(self, organisation_id: int) -> int | None:
        """Return the person id of the present or last main representative, if any."""
        person_id = self._sql.value("find_last_representative", organisation_id=organisation_id)
        return int(person_id) if person_id else None

    def has_had_other_holder(self, holder: Representative) -> bool:
        """Return whether anyone else acts or has ever acted for the holder's organisation."""
        params = {"organisation_id": holder.organisation_id, "person_id": holder.person_id}
        return bool(self._sql.value("has_had_other_representative", **params))

    def find_last_ended_by(self, organisation_id: int) -> int | None:
        """Return the id of the person who last ended a representative's mandate, if any."""
        person_id = self._sql.value("find_last_mandate_ended_by", organisation_id=organisation_id)
        return int(person_id) if person_id else None

    def end_for_good(self, contact: Representative, now: datetime) -> None:
        """End a contact's record with no way to restore it. Earlier check-ins still name them."""
        self._sql.change("end_mandate", id=contact.id, at=now)

    def list_former(self) -> list[FormerPerson]:
        """Return everyone whose mandate was ended or whose data was erased."""
        return self._sql.list_of("list_former_people", FormerPerson)

    def get_holder(self, representative_id: int) -> Representative:
        """Return a current representative; raise Refusal if the mandate has ended."""
        return self._sql.get(
            "get_mandate_holder", representative_from_row, "mandate-over", id=representative_id
        )

    def find_holder(self, representative_id: int) -> Representative | None:
        """Return a current representative, or None if the mandate has ended."""
        return self._sql.find("get_mandate_holder", representative_from_row, id=representative_id)

    def get_ended(self, ended_mandate_id: int) -> EndedMandate:
        return self._sql.get(
            "get_ended_mandate", EndedMandate, "mandate-not-ended", id=ended_mandate_id
        )

    def list_personal_data(self, person_id: int) -> list[dict[str, object]]:
        """Return a person's ended mandates as `{short_name, reason, ended_at}`."""
        return self._sql.list_of("list_ended_mandates_by_person", row_to_dict, person_id=person_id)

    def give_vote(self, organisation_id: int, representative_id: int) -> None:
        """Make one of an organisation's representatives the voting one in place of any other."""
        self._sql.change("unset_voting_representative", organisation_id=organisation_id)
        self._sql.change("set_voting_representative", id=representative_id)

    def restore(self, ended: EndedMandate, *, restored_by: int, now: datetime) -> bool:
        """Restore a mandate, taking the vote back from a colleague if it had the vote.

        Returns False if it is already restored, or its holder is erased or has a new mandate there.
        """
        if not self._sql.change("mark_mandate_restored", id=ended.id, by=restored_by, at=now):
            return False
        self._sql.change("restore_mandate", id=ended.representative_id)
        if ended.had_vote:
            self.give_vote(ended.organisation_id, ended.representative_id)
        return True


class HandoverRepository(Repository):
    """Offers of an organisation's vote from one representative to another."""

    def add(self, organisation_id: int, to_representative_id: int, now: datetime) -> int | None:
        """Save an offer from the voting representative, first closing any lapsed one.

        Returns its id, or None if another offer is pending or nobody has the vote.
        """
        params = {"organisation_id": organisation_id, "at": now}
        if self.find_pending(organisation_id) is None:
            self._sql.change("close_open_handovers", **params)
        return self._sql.insert("insert_handover", to_id=to_representative_id, **params)

    def get(self, handover_id: int) -> Handover:
        return self._sql.get("get_handover", Handover, "handover-over", id=handover_id)

    def find_pending(self, organisation_id: int) -> Handover | None:
        """Return the unanswered offer, unless a party has left or the vote has moved."""
        handover_id = self._sql.value("find_pending_handover", organisation_id=organisation_id)
        return self.get(handover_id) if handover_id else None

    def close(self, handover_id: int, *, is_accepted: bool, now: datetime) -> bool:
        """Record an offer's outcome without moving the vote; False if already closed."""
        params = {"is_accepted": is_accepted, "at": now}
        return self._sql.change("close_handover", id=handover_id, **params) > 0
