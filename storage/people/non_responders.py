"""Phone contacts, reachability and the times of manual reminders."""

from __future__ import annotations

import json
from functools import partial
from typing import TYPE_CHECKING, TypeVar

from bot.people.non_responders.rules import Contact
from storage.sql import Repository, maybe_instant, record

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable
    from datetime import datetime

    from bot.ui.request import Recipient

A = TypeVar("A", bound="Recipient")


class Silent(Repository):
    """Data for following up with organisations that have not responded."""

    def list_lost(self, among: Collection[int]) -> list[Contact]:
        """Return phone contacts of the given participants that the bot cannot message."""
        return [each for each in self.list_contacts(among) if each.is_lost]

    def list_contacts(self, among: Collection[int]) -> list[Contact]:
        """Return one phone contact per given confirmed organisation, sorted by its name."""
        found = self._sql.list_of("list_contacts", partial(record, Contact))
        return [each for each in found if each.organisation_id in among]

    def list_organisers(self) -> list[Contact]:
        """Return up to three phone contacts of organisers, longest-serving first."""
        return self._sql.list_of("list_organisers_to_phone", partial(record, Contact))

    def reached(self, people: Iterable[A]) -> list[A]:
        """Return those people whom the bot can message on some channel, in the same order."""
        found = list(people)
        ids = json.dumps([person.person_id for person in found])
        known = {row["person_id"] for row in self._sql.all("list_reached", ids=ids)}
        return [person for person in found if person.person_id in known]

    def reminded_at(self, matter: str, subject: int) -> datetime | None:
        """Return when staff last sent a manual reminder about a subject; None if never."""
        which = {"matter": matter, "subject": subject}
        return maybe_instant(self._sql.value("when_reminded_by_hand", **which))

    def note_reminder(self, matter: str, subject: int, now: datetime) -> None:
        """Save the time of a manual reminder about a subject."""
        self._sql.change("remind_by_hand", matter=matter, subject=subject, at=now)
