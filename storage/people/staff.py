"""Organisers, past and present, and the people who could become one."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from bot.features.people.models import ComingMeeting, Organiser
from storage.sql import Repository


@dataclass(frozen=True)
class Candidate:
    """Somebody who could be made an organiser."""

    person_id: int
    name: str | None
    email: str | None
    organisation: str | None
    """The short name of an organisation for which they are listed."""
    has_signed_in: bool


def _sort_key(candidate: Candidate) -> str:
    label = candidate.name or candidate.email or ""
    return label.casefold()


class OrganiserRepository(Repository):
    """The organisers, with one row for each term that somebody has served."""

    def list_all(self) -> list[Organiser]:
        """Return the current organisers, longest-serving first."""
        return self._sql.list_of("list_organisers", Organiser)

    def list_coming_meetings(self, secretary_id: int, now: datetime) -> list[ComingMeeting]:
        params = {"person_id": secretary_id, "now": now}
        return self._sql.list_of("list_coming_meetings_of_secretary", ComingMeeting, **params)

    def clear_secretary(self, meeting_id: int) -> None:
        self._sql.change("clear_meeting_secretary", id=meeting_id)

    def list_ids(self) -> list[int]:
        """Return the person ids of `list_all`."""
        return [organiser.person_id for organiser in self.list_all()]

    def list_former(self) -> list[Organiser]:
        """Return the former organisers who are neither erased nor listed, latest first."""
        return self._sql.list_of("list_former_organisers", Organiser)

    def list_candidates(self) -> list[Candidate]:
        """Return the listed people and former organisers who are not organisers, by name."""
        people = self._sql.list_of("list_organiser_candidates", Candidate)
        return sorted(people, key=_sort_key)

    def has_any_signed_in(self) -> bool:
        """Return whether any current, former or erased organiser has ever signed in."""
        return bool(self._sql.value("has_any_organiser_signed_in"))

    def may_return(self, person_id: int) -> bool:
        """Return whether this person left last, and no current organiser has signed in."""
        return bool(self._sql.value("may_organiser_return", person_id=person_id))

    def is_code_used(self, code: str) -> bool:
        return bool(self._sql.value("is_organiser_code_used", code=code))

    def add(self, person_id: int, now: datetime, *, code: str | None = None) -> bool:
        """Make a person an organiser, by the link with this code if any; False if already one."""
        return self._sql.change("insert_organiser", person_id=person_id, since=now, code=code) > 0

    def remove(self, person_id: int, now: datetime) -> bool:
        """End a person's term; return False if they are not an organiser."""
        return self._sql.change("end_organiser", person_id=person_id, at=now) > 0
