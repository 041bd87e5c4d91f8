"""Meetings and absentee votes, with their agendas and seats."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Iterator
from dataclasses import asdict, replace
from datetime import datetime
from itertools import groupby
from operator import itemgetter
from typing import Any, TypeVar

from bot.features.assembly.models import (
    AbsenteeVote,
    AgendaItem,
    Guest,
    Meeting,
    MeetingStage,
    PossibleOfficer,
    Seat,
)
from bot.framework.records.models import SearchEntry, Void
from storage.sql import Repository, from_micros, from_row, to_json_rows

M = TypeVar("M", bound=Meeting)


class MeetingRepository(Repository):
    """The table `meetings`. A row is loaded as a `Meeting` or, if remote, as an `AbsenteeVote`."""

    def add(self, meeting: M) -> M:
        """Insert a meeting and return it with its id."""
        params = {**asdict(meeting), "is_remote": int(meeting.is_remote)}
        meeting_id = int(self._sql.value("insert_meeting", **params))
        saved = replace(meeting, id=meeting_id)
        self.update(saved)
        return saved

    def update(self, meeting: Meeting) -> None:
        self._sql.change("update_meeting", **asdict(meeting))

    def save_real_times(self, meeting: Meeting) -> None:
        """Save `began_at`, `ended_at` and `last_business_at`, which `update` leaves alone."""
        self._sql.change("update_meeting_real_times", **asdict(meeting))

    def save_roll_state(self, meeting: Meeting) -> None:
        """Save `quorum`, `legal_force` and `roll_version`, which `update` leaves alone."""
        self._sql.change("update_meeting_roll_state", **asdict(meeting))

    def delete(self, meeting_id: int) -> None:
        """Delete a meeting with its agenda, seats and guests. Delete its ballots first."""
        self._sql.change("delete_agenda", meeting_id=meeting_id)
        self._sql.change("delete_seats", meeting_id=meeting_id)
        self._sql.change("delete_meeting_guests", meeting_id=meeting_id)
        self._sql.change("delete_meeting", id=meeting_id)

    def find(self, meeting_id: int) -> Meeting | None:
        return self._sql.find("find_meeting", meeting_from_row, id=meeting_id)

    def get(self, meeting_id: int) -> Meeting:
        def load() -> Meeting:
            return self._sql.get("find_meeting", meeting_from_row, "button-expired", id=meeting_id)

        return self._sql.load_once(("meeting", meeting_id), load)

    def list_all(self, *, is_remote: bool) -> list[Meeting]:
        """Return the meetings, or with `is_remote` the absentee votes, the latest start first."""
        return self._sql.list_of("list_meetings", meeting_from_row, is_remote=int(is_remote))

    def has_any(self, *, is_remote: bool, must_be_closed: bool = False) -> bool:
        params = {"is_remote": int(is_remote), "must_be_closed": int(must_be_closed)}
        return bool(self._sql.value("has_any_meeting", **params))

    def list_unclosed(self) -> list[Meeting]:
        """Return the meetings that are neither closed nor cancelled, the earliest first."""
        return self._sql.list_of("list_unclosed_meetings", meeting_from_row)

    def list_running(self, now: datetime) -> list[Meeting]:
        """Return the meetings, but not absentee votes, that are running at this moment."""
        return [each for each in self.list_unclosed() if each.stage(now) is MeetingStage.RUNNING]

    def list_body_ids_of(self, person_id: int) -> list[int]:
        """Return the bodies to whose meetings a person is invited for an organisation."""
        return [row[0] for row in self._sql.all("list_body_ids_of_person", person_id=person_id)]

    def list_guests(self, meeting_id: int) -> list[Guest]:
        return self._sql.list_of("list_meeting_guests", Guest, meeting_id=meeting_id)

    def replace_guests(self, meeting_id: int, person_ids: Collection[int], now: datetime) -> None:
        """Make exactly these people the guests of a meeting.

        Those who were guests already keep their attendance and the time at which they were listed.
        """
        ids = json.dumps(sorted(set(person_ids)))
        self._sql.change("delete_other_meeting_guests", meeting_id=meeting_id, ids=ids)
        self._sql.change("insert_meeting_guests", meeting_id=meeting_id, ids=ids, now=now)

    def find_guest_without_address(self, name: str) -> int | None:
        """Return the id of a guest of any meeting who has this name and no address."""
        person_id: int | None = self._sql.value("find_guest_without_address", name=name)
        return person_id

    def list_invited_person_ids(self, meeting: Meeting) -> list[int]:
        """Return the guests and officers who have an address and may read about the meeting."""
        if meeting.is_remote:  # it has no guests, and whoever sent it is not its officer
            return []
        officers = {"chair_id": meeting.chair_id, "secretary_id": meeting.secretary_id}
        rows = self._sql.all("list_invited_person_ids", meeting_id=meeting.id, **officers)
        return [row[0] for row in rows]

    def list_possible_officers(self) -> list[PossibleOfficer]:
        """Return everybody who has a name, by name, even those who have left."""
        return self._sql.list_of("list_possible_officers", PossibleOfficer)

    def list_ids_of_guest(self, person_id: int) -> list[int]:
        return [row[0] for row in self._sql.all("list_meeting_ids_of_guest", person_id=person_id)]

    def list_search_entries(self, guest_id: int) -> Iterator[SearchEntry]:
        """Yield the meetings in a hall with their agendas: one guest's or, for 0, all."""
        rows = self._sql.all("list_searched_meetings", guest_id=guest_id)
        meetings = groupby(rows, itemgetter("id", "at", "title", "place", "void"))
        for (meeting_id, at, title, place, void), agenda_rows in meetings:
            lines = []
            for row in agenda_rows:
                lines += [row["item"], row["speaker"]]
            lines.append(place)
            yield SearchEntry(
                meeting_id, title, lines, from_micros(at), void=Void.from_column(void)
            )


def meeting_from_row(row: Any) -> Meeting:  # noqa: ANN401 - untyped database row
    """Build a `Meeting` or, from a remote row, an `AbsenteeVote` without its ballots."""
    if row["is_remote"]:
        return from_row(AbsenteeVote, row, ballots=())
    return from_row(Meeting, row)


class AgendaRepository(Repository):
    def add(self, item: AgendaItem) -> AgendaItem:
        """Insert an item and return it with its id."""
        item_id = int(self._sql.value("insert_agenda_item", **asdict(item)))
        return replace(item, id=item_id)

    def update(self, item: AgendaItem) -> None:
        self._sql.change("update_agenda_item", **asdict(item))

    def delete(self, item_id: int) -> None:
        self._sql.change("delete_agenda_item", id=item_id)

    def find(self, item_id: int) -> AgendaItem | None:
        return self._sql.find("find_agenda_item", AgendaItem, id=item_id)

    def get(self, item_id: int) -> AgendaItem:
        return self._sql.get("find_agenda_item", AgendaItem, "button-expired", id=item_id)

    def list_for(self, meeting_id: int) -> list[AgendaItem]:
        return self._sql.list_of("list_agenda_items", AgendaItem, meeting_id=meeting_id)


class SeatRepository(Repository):
    """Seats: each holds one organisation's RSVP and attendance at one meeting."""

    def list_for(self, meeting_id: int, only_ids: Collection[int] | None = None) -> list[Seat]:
        """Return the stored seats. Until its roll is fixed, those who did nothing have none."""
        if only_ids is None:
            return self._sql.list_by_name("list_seats", Seat, meeting_id=meeting_id)
        ids = json.dumps(list(only_ids))
        return self._sql.list_by_name("list_seats_among", Seat, meeting_id=meeting_id, ids=ids)

    def find_last_voted_version(self, meeting_id: int) -> int:
        """Return the highest `Seat.roll_version` among the voters of a meeting's ballots, or 0."""
        return int(self._sql.value("find_last_voted_roll_version", meeting_id=meeting_id))

    def save(self, meeting_id: int, seats: Iterable[Seat]) -> None:
        rows = to_json_rows(map(vars, seats))
        self._sql.change("upsert_seats", meeting_id=meeting_id, rows=rows)

    def count_business(self, meeting_id: int) -> None:
        """Add one to `Seat.business_since_mark` of all that came."""
        self._sql.change("count_business_in_seats", meeting_id=meeting_id)

    def replace_all(self, meeting_id: int, seats: Iterable[Seat]) -> None:
        self._sql.change("delete_seats", meeting_id=meeting_id)
        self.save(meeting_id, seats)
