"""People, their consent and its withdrawal."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from functools import partial
from typing import TYPE_CHECKING, Any

from bot.address import TELEGRAM, Address
from bot.ballots.voting.rules import OwnVote
from bot.people.privacy.rules import Consent, Identity, Person, Standing
from storage.sql import Repository, dated, record

if TYPE_CHECKING:
    from collections.abc import Collection
    from datetime import datetime
_person = partial(record, Person)


@dataclass(frozen=True)
class Reader:
    """Somebody to write to, in the language they chose."""

    person_id: int
    language: str


reader = partial(record, Reader)


class People(Repository):
    """Everybody who has agreed to the processing of their data."""

    def find_standing(self, address: Address) -> Standing | None:
        """Return a person with their part in the cluster; None before consent to this door."""
        return self._sql.find("find_standing", _standing, **address._asdict())

    def get(self, person_id: int) -> Person:
        """Return a person who must exist (perhaps erased)."""
        return _person(self._sql.one("get_person", id=person_id))

    def find_by_address(self, address: Address) -> Person | None:
        return self._sql.find("find_person_by_address", _person, **address._asdict())

    def list_identities(self, person_id: int) -> list[Identity]:
        """Return by which addresses a person comes; none for a contact who has never come."""
        return self._sql.list_of("list_identities", partial(record, Identity), person_id=person_id)

    def find_by_ref(self, ref: str) -> Person | None:
        """Return a person by the random name; None for an unknown one, and for who was erased."""
        return self._sql.find("find_person_by_ref", _person, ref=ref)

    def list_erased(self, since: datetime) -> list[str]:
        """Return the random names of those who were erased since a moment."""
        return [row["ref"] for row in self._sql.all("list_erased", since=since)]

    def enter(
        self, address: Address, *, ref: str, name: str, language: str, now: datetime
    ) -> Person | None:
        """Keep a person who has just agreed; None when the address is already known."""
        if self.find_by_address(address):
            return None
        person = self.name_contact(ref=ref, name=name, language=language, now=now)
        self.link(person.id, address, now)
        return person

    def name_contact(self, *, ref: str, name: str, language: str, now: datetime) -> Person:
        """Keep somebody whom others named, and who has no address of their own yet."""
        given = {"ref": ref, "name": name, "language": language, "created_at": now}
        return _person(self._sql.one("enter_person", **given))

    def open_door(self, person_id: int, address: Address) -> bool:
        """Let a person come by an address, which counts once they have; False when it is taken."""
        kept = {"person_id": person_id, "verified_at": None, **address._asdict()}
        return self._sql.change("keep_address", **kept) > 0

    def link(self, person_id: int, address: Address, now: datetime) -> bool:
        """Let a person come by an address; False when it is somebody's, or they have another."""
        kept = {"person_id": person_id, "verified_at": now, **address._asdict()}
        return self._sql.change("keep_address", **kept) > 0

    def move_identity(self, person_id: int, address: Address, *, to: int, now: datetime) -> None:
        """Give an identity and its consent to another person, and end its sessions."""
        identity = {"person_id": person_id, "channel": address.channel}
        self._sql.change("take_address_away", **identity)
        self._sql.change("close_live_cards_of", person_id=person_id)
        self.link(to, address, now)
        self._sql.change("share_consent", **identity, successor=to)
        self._sql.change("replace_consent", **identity, at=now)

    def join(self, person_id: int, other: int, now: datetime) -> None:
        """Let a person come by the addresses of another one, who was the same and is erased."""
        for known in self.list_identities(other):
            moved = {"person_id": other, "channel": known.channel, "successor": person_id}
            self._sql.change("take_address_away", person_id=person_id, channel=known.channel)
            self._sql.change("share_consent", **moved)
            self._sql.change("move_address", **moved)
        self.erase(other, now)

    def record_consent(self, person_id: int, consent: Consent) -> None:
        """Keep which text was agreed to; it takes the place of an earlier one to this door."""
        ended = {"channel": consent.channel, "at": consent.agreed_at}
        self._sql.change("replace_consent", person_id=person_id, **ended)
        self._sql.change("record_consent", person_id=person_id, **asdict(consent))

    def list_consents(self, person_id: int) -> list[Consent]:
        """Return what a person has agreed to and not withdrawn, the oldest first."""
        return self._sql.list_of("list_consents", partial(record, Consent), person_id=person_id)

    def rename(self, person_id: int, name: str) -> None:
        """Keep the name that a person gave in a form."""
        self._sql.change("rename_person", id=person_id, name=name)

    def choose_language(self, person_id: int, language: str) -> None:
        self._sql.change("choose_language", id=person_id, language=language)

    def mark_unreachable(self, person_id: int, now: datetime, *, by: str = TELEGRAM) -> None:
        """Note that nothing reaches a person by this door."""
        self._sql.change("mark_unreachable", person_id=person_id, channel=by, at=now)

    def mark_reachable(self, person_id: int, *, by: str = TELEGRAM) -> bool:
        """Note that a person can be written to again; True when they could not before."""
        return self._sql.change("mark_reachable", person_id=person_id, channel=by) > 0

    def prefer(self, person_id: int, channel: str) -> None:
        """Keep by which door a person wishes to be written to."""
        self._sql.change("prefer_door", person_id=person_id, channel=channel)

    def has_door(self, person_id: int, doors: Collection[str]) -> bool:
        """Tell whether a person can be reached by one of these doors."""
        return bool(self._sql.value("has_door", person_id=person_id, doors=json.dumps([*doors])))

    def erase(self, person_id: int, now: datetime) -> None:
        """Withdraw the consent and erase everything personal (152-FZ, Art. 21).

        The person's roles end; formal acts stay, under the ref that names nobody any more.
        """
        at = now
        self._sql.change("withdraw_consent", person_id=person_id, at=at)
        self._sql.change("withdraw_applications_of", person_id=person_id, at=at)
        self._sql.change("drop_proposals_of_applicant", person_id=person_id, at=at)
        self._sql.change("erase_applications_of", person_id=person_id)
        self._sql.change("erase_representatives_of", person_id=person_id, at=at)
        self._sql.change("erase_ended_mandates_of", person_id=person_id)
        self._sql.change("erase_powers_of", person_id=person_id)
        self._sql.change("end_organiser", person_id=person_id, at=at)
        self._sql.change("end_roles_of", person_id=person_id, at=at)
        self._sql.change("end_offices_of", person_id=person_id, at=at)
        self._sql.change("revoke_invitations_of", person_id=person_id, at=at)
        self._sql.change("drop_invitations_taken_by", person_id=person_id, at=at)
        self._sql.change("erase_drafts_of", person_id=person_id)
        self._sql.change("erase_sent_messages_of", person_id=person_id)
        self._sql.change("drop_uploads_of", person_id=person_id)
        self._sql.change("erase_announcement_messages_of", person_id=person_id)
        self._sql.change("erase_muted_topics_of", person_id=person_id)
        self._sql.change("erase_answers_to", person_id=person_id)
        self._sql.change("erase_unaddressed_of", person_id=person_id)
        self._sql.change("erase_inquiries_of", person_id=person_id, at=at)
        self._sql.change("erase_searches_of", person_id=person_id)
        self._sql.change("erase_wrong_codes_of", person_id=person_id)
        self._sql.change("erase_acquaintances_of", person_id=person_id)
        self._sql.change("close_live_cards_of", person_id=person_id)
        self._sql.change("silence_deliveries_of", person_id=person_id, at=at)
        self._sql.change("erase_deliveries_of", person_id=person_id)
        self._sql.change("erase_files_of", person_id=person_id)
        self._sql.change("erase_door_codes_of", person_id=person_id)
        self._sql.change("erase_addresses_of", person_id=person_id)
        self._sql.change("erase_person", id=person_id, at=at)

    def count_stranger(self) -> None:
        """Count an account that came without agreeing: the only trace that it leaves."""
        self._sql.change("count_strangers")


def _standing(row: Any) -> Standing:  # noqa: ANN401 - a row of the driver
    return record(Standing, row, person=_person(row))


class OwnActs(Repository):
    """Acts by the person who did them; elsewhere they are found by what they are about."""

    def list_votes(self, ref: str) -> list[OwnVote]:
        return self._sql.list_of("list_votes_of", partial(record, OwnVote), ref=ref)

    def list_announcements(self, person_id: int) -> list[dict[str, object]]:
        return self._sql.list_of("list_written_by", dated, person_id=person_id)

    def list_corrections(self, person_id: int) -> list[dict[str, object]]:
        return self._sql.list_of("list_corrected_by", dated, person_id=person_id)

    def list_acknowledgements(self, person_id: int) -> list[dict[str, object]]:
        return self._sql.list_of("list_acknowledged_by", dated, person_id=person_id)
