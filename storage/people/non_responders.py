"""Whom to phone at a participant, and when the silent were reminded by hand."""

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
    """The people and telephones of participants who are asked for something."""

    def list_lost(self, among: Collection[int]) -> list[Contact]:
        """Return those of some participants to whose people the bot cannot write, by name."""
        return [each for each in self.list_contacts(among) if each.is_lost]

    def list_contacts(self, among: Collection[int]) -> list[Contact]:
        """Return whom to phone at each of some participants, by name."""
        found = self._sql.list_of("list_contacts", partial(record, Contact))
        return [each for each in found if each.organisation_id in among]

    def list_organisers(self) -> list[Contact]:
        """Return the organisers whose telephones we know, the longest-serving first."""
        return self._sql.list_of("list_organisers_to_phone", partial(record, Contact))

    def reached(self, people: Iterable[A]) -> list[A]:
        """Return those of some people to whom the bot can write."""
        found = list(people)
        ids = json.dumps([person.person_id for person in found])
        known = {row["person_id"] for row in self._sql.all("list_reached", ids=ids)}
        return [person for person in found if person.person_id in known]

    def reminded_at(self, matter: str, subject: int) -> datetime | None:
        """Return when organisers last reminded the silent of something."""
        which = {"matter": matter, "subject": subject}
        return maybe_instant(self._sql.value("when_reminded_by_hand", **which))

    def note_reminder(self, matter: str, subject: int, now: datetime) -> None:
        """Note that the silent are reminded now."""
        self._sql.change("remind_by_hand", matter=matter, subject=subject, at=now)
