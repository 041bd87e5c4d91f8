"""Phone contacts, reachability and the times of manual reminders."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable
from datetime import datetime
from typing import Protocol, TypeVar

from bot.people.non_responders.rules import PhoneContact
from storage.sql import Repository, from_optional_micros


class _HasPersonId(Protocol):
    @property
    def person_id(self) -> int: ...


RecipientT = TypeVar("RecipientT", bound=_HasPersonId)


class NonResponderRepository(Repository):
    """Data for following up with organisations that have not responded."""

    def list_unreachable(self, organisation_ids: Collection[int]) -> list[PhoneContact]:
        """Return phone contacts of the given participants that the bot cannot message."""
        return [
            contact for contact in self.list_contacts(organisation_ids) if contact.is_unreachable
        ]

    def list_contacts(self, organisation_ids: Collection[int]) -> list[PhoneContact]:
        """Return one phone contact per given confirmed organisation, sorted by its name."""
        contacts = self._sql.list_of("list_phone_contacts", PhoneContact)
        return [contact for contact in contacts if contact.organisation_id in organisation_ids]

    def list_organiser_contacts(self) -> list[PhoneContact]:
        """Return up to three phone contacts of organisers, longest-serving first."""
        return self._sql.list_of("list_organiser_phone_contacts", PhoneContact)

    def filter_reachable(self, people: Iterable[RecipientT]) -> list[RecipientT]:
        """Return those people whom the bot can message on some channel, in the same order."""
        recipients = list(people)
        ids = json.dumps([person.person_id for person in recipients])
        reachable_ids = {
            row["person_id"] for row in self._sql.all("filter_reachable_people", ids=ids)
        }
        return [person for person in recipients if person.person_id in reachable_ids]

    def find_last_reminder_time(self, kind: str, subject_id: int) -> datetime | None:
        """Return when staff last sent a manual reminder about a subject; None if never."""
        params = {"matter": kind, "subject": subject_id}
        return from_optional_micros(self._sql.value("find_manual_reminder_time", **params))

    def mark_reminded(self, kind: str, subject_id: int, now: datetime) -> None:
        """Save the time of a manual reminder about a subject."""
        self._sql.change("upsert_manual_reminder", matter=kind, subject=subject_id, at=now)
