"""People, their identities and consents, and the erasure of personal data."""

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
    """The minimum needed to notify a person."""

    person_id: int
    language: str


reader = partial(record, Reader)


class People(Repository):
    def find_standing(self, address: Address) -> Standing | None:
        """Return an address's owner and their roles; None without consent on that channel."""
        return self._sql.find("find_standing", _standing, **address._asdict())

    def get(self, person_id: int) -> Person:
        """Return a person, even an erased one. The id must exist."""
        return _person(self._sql.one("get_person", id=person_id))

    def find_by_address(self, address: Address) -> Person | None:
        return self._sql.find("find_person_by_address", _person, **address._asdict())

    def list_identities(self, person_id: int) -> list[Identity]:
        """Return a person's sign-in methods, oldest first; [] if they never signed in."""
        return self._sql.list_of("list_identities", partial(record, Identity), person_id=person_id)

    def find_by_ref(self, ref: str) -> Person | None:
        """Return the person with this journal pseudonym; None if unknown or erased."""
        return self._sql.find("find_person_by_ref", _person, ref=ref)

    def list_erased(self, since: datetime) -> list[str]:
        """Return the journal pseudonyms of the people erased at or after `since`."""
        return [row["ref"] for row in self._sql.all("list_erased", since=since)]

    def enter(
        self, address: Address, *, ref: str, name: str, language: str, now: datetime
    ) -> Person | None:
        """Create a person with a verified address; None if the address is taken."""
        if self.find_by_address(address):
            return None
        person = self.name_contact(ref=ref, name=name, language=language, now=now)
        self.link(person.id, address, now)
        return person

    def name_contact(self, *, ref: str, name: str, language: str, now: datetime) -> Person:
        """Create a person without a sign-in method, such as a contact entered by others."""
        given = {"ref": ref, "name": name, "language": language, "created_at": now}
        return _person(self._sql.one("enter_person", **given))

    def open_door(self, person_id: int, address: Address) -> bool:
        """Add a sign-in method that is verified on first use.

        Returns False if the address is taken or the person already has one on that channel.
        """
        kept = {"person_id": person_id, "verified_at": None, **address._asdict()}
        return self._sql.change("keep_address", **kept) > 0

    def link(self, person_id: int, address: Address, now: datetime) -> bool:
        """Add a sign-in method; False if it is taken or the person has one on that channel."""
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
        """Move the duplicate's identities and consents to the person, then erase the duplicate.

        A moved identity replaces the person's own on the same channel.
        """
        for known in self.list_identities(other):
            moved = {"person_id": other, "channel": known.channel, "successor": person_id}
            self._sql.change("take_address_away", person_id=person_id, channel=known.channel)
            self._sql.change("share_consent", **moved)
            self._sql.change("move_address", **moved)
        self.erase(other, now)

    def record_consent(self, person_id: int, consent: Consent) -> None:
        """Save a consent, withdrawing any earlier one for the same channel."""
        ended = {"channel": consent.channel, "at": consent.agreed_at}
        self._sql.change("replace_consent", person_id=person_id, **ended)
        self._sql.change("record_consent", person_id=person_id, **asdict(consent))

    def list_consents(self, person_id: int) -> list[Consent]:
        """Return the consents in force, oldest first."""
        return self._sql.list_of("list_consents", partial(record, Consent), person_id=person_id)

    def rename(self, person_id: int, name: str) -> None:
        self._sql.change("rename_person", id=person_id, name=name)

    def choose_language(self, person_id: int, language: str) -> None:
        self._sql.change("choose_language", id=person_id, language=language)

    def mark_unreachable(self, person_id: int, now: datetime, *, by: str = TELEGRAM) -> None:
        """Record that delivery on a channel fails, keeping the time of the first failure."""
        self._sql.change("mark_unreachable", person_id=person_id, channel=by, at=now)

    def mark_reachable(self, person_id: int, *, by: str = TELEGRAM) -> bool:
        """Clear a channel's delivery failure; return whether there was one."""
        return self._sql.change("mark_reachable", person_id=person_id, channel=by) > 0

    def prefer(self, person_id: int, channel: str) -> None:
        self._sql.change("prefer_door", person_id=person_id, channel=channel)

    def has_door(self, person_id: int, doors: Collection[str]) -> bool:
        """Return whether messages can reach the person on any of these channels."""
        return bool(self._sql.value("has_door", person_id=person_id, doors=json.dumps([*doors])))

    def erase(self, person_id: int, now: datetime) -> None:
        """Withdraw all consents, end all roles and erase the person's data from every table.

        Formal records such as votes remain, under a pseudonym that no longer identifies anyone.

        Source: 152-FZ, art. 21.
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
        """Count a /start before consent. Nothing else is stored about such a visitor."""
        self._sql.change("count_strangers")


def _standing(row: Any) -> Standing:  # noqa: ANN401 - untyped database row
    return record(Standing, row, person=_person(row))


class OwnActs(Repository):
    """Votes and announcement activity looked up by person, for /mydata."""

    def list_votes(self, ref: str) -> list[OwnVote]:
        """Return the votes cast under a person's journal pseudonym, oldest first."""
        return self._sql.list_of("list_votes_of", partial(record, OwnVote), ref=ref)

    def list_announcements(self, person_id: int) -> list[dict[str, object]]:
        """Return the announcements that a person wrote, with the keys "id", "at" and "html"."""
        return self._sql.list_of("list_written_by", dated, person_id=person_id)

    def list_corrections(self, person_id: int) -> list[dict[str, object]]:
        """Return a person's corrections, with the keys "id" (announcement), "at" and "html"."""
        return self._sql.list_of("list_corrected_by", dated, person_id=person_id)

    def list_acknowledgements(self, person_id: int) -> list[dict[str, object]]:
        """Return a person's acknowledgements, with the keys "number" (announcement) and "at"."""
        return self._sql.list_of("list_acknowledged_by", dated, person_id=person_id)
