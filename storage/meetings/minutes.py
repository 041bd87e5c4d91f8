"""Minutes from the draft to the signed copy: words, numbers, files and corrections."""

from __future__ import annotations

from functools import partial
from itertools import count, islice
from typing import TYPE_CHECKING

from bot.meetings.minutes.rules import Acting, Correction, MinutesFile, Part, Protocol
from storage.sql import Repository, dated, record

if TYPE_CHECKING:
    from datetime import datetime

    from bot.meetings.minutes.rules import Body, FileKind, Place


class Minutes(Repository):
    """The minutes of all meetings."""

    def begin(self, protocol: Protocol) -> None:
        """Begin the draft of a meeting that was just closed, with those who were named before."""
        names = ("meeting_id", "body", "chair", "secretary", "counted")
        self._sql.change("begin_minutes", **{name: getattr(protocol, name) for name in names})

    def find(self, meeting_id: int) -> Protocol | None:
        return self._sql.find("find_minutes", partial(record, Protocol), meeting_id=meeting_id)

    def get(self, meeting_id: int) -> Protocol:
        """Return the minutes; refuse before the meeting is closed."""
        made = partial(record, Protocol)
        return self._sql.get("find_minutes", made, "minutes-not-yet", meeting_id=meeting_id)

    def find_last_of(self, body: Body) -> Protocol | None:
        """Return what a body has approved last."""
        return self._sql.find("find_last_minutes", partial(record, Protocol), body=body)

    def list_in_draft(self) -> list[int]:
        """Return the meetings whose minutes are not approved."""
        return [row["meeting_id"] for row in self._sql.all("list_minutes_in_draft")]

    def list_unsigned(self) -> list[int]:
        """Return the meetings of whose minutes there is no signed copy yet."""
        return [row["meeting_id"] for row in self._sql.all("list_minutes_unsigned")]

    def name_heads(self, meeting_id: int, *, chair: str, secretary: str, counted: str) -> bool:
        """Name who signs and who counted; False once the minutes are approved."""
        names = {"chair": chair, "secretary": secretary, "counted": counted}
        return self._sql.change("name_heads", meeting_id=meeting_id, **names) > 0

    def turn_to(self, meeting_id: int, body: Body) -> None:
        """Let them be the minutes of another body."""
        self._sql.change("turn_to_body", meeting_id=meeting_id, body=body)

    def plan_number(self, protocol: Protocol, year: int) -> int:
        """Return the number that a draft will get, whatever is approved before it."""
        given = self._sql.all("list_minutes_numbers", body=protocol.body, year=year)
        taken = {row["number"] for row in given}
        draft = {"meeting_id": protocol.meeting_id, "body": protocol.body}
        before = int(self._sql.value("count_minutes_before", **draft))
        return next(islice((number for number in count(1) if number not in taken), before, None))

    def approve(self, protocol: Protocol, *, year: int, by: int, now: datetime) -> int | None:
        """Give the minutes their number and return it; None when somebody got there first."""
        number = self.plan_number(protocol, year)
        values = {"year": year, "number": number, "by": by, "at": now}
        done = self._sql.change("approve_minutes", meeting_id=protocol.meeting_id, **values)
        return number if done else None

    def freeze(self, meeting_id: int, *, russian: str, english: str) -> None:
        """Keep the words of approved minutes."""
        words = {"russian": russian, "english": english}
        self._sql.change("freeze_minutes", meeting_id=meeting_id, **words)

    def list_to_publish(self) -> list[int]:
        """Return the meetings whose approved minutes nobody has been sent."""
        return [row["meeting_id"] for row in self._sql.all("list_minutes_to_publish")]

    def note_published(self, meeting_id: int, now: datetime) -> bool:
        """Note that everybody is told; False when they were before."""
        return self._sql.change("note_minutes_published", meeting_id=meeting_id, at=now) > 0

    def write(self, place: Place, text: str, *, by: int, now: datetime) -> int:
        """Let a part of an item say something else; return the row of these words."""
        where = {"meeting_id": place.meeting_id, "item": place.item, "part": place.part}
        return int(self._sql.value("write_minutes_text", **where, text=text, by=by, at=now))

    def find_latest(self, place: Place) -> int | None:
        """Return the row of the words that count."""
        where = {"meeting_id": place.meeting_id, "item": place.item, "part": place.part}
        found: int | None = self._sql.value("find_latest_minutes_text", **where)
        return found

    def texts(self, meeting_id: int) -> dict[tuple[int, Part], str]:
        """Return what organisers have written, by item and part."""
        rows = self._sql.all("list_minutes_texts", meeting_id=meeting_id)
        return {(row["item"], Part(row["part"])): row["text"] for row in rows}

    def list_texts_by(self, person_id: int) -> list[dict[str, object]]:
        """Return what a person wrote, for what is kept about them."""
        return self._sql.list_of("list_minutes_texts_by", dated, person_id=person_id)

    def add_file(
        self, meeting_id: int, kind: FileKind, reference: str, *, by: int | None, now: datetime
    ) -> int:
        """Add a file and return its id."""
        values = {"kind": kind, "reference": reference, "by": by, "at": now}
        return int(self._sql.value("keep_minutes_file", meeting_id=meeting_id, **values))

    def drop_file(self, meeting_id: int, file_id: int, now: datetime) -> bool:
        """Let a file count no more; False when that is so already."""
        where = {"meeting_id": meeting_id, "id": file_id}
        return self._sql.change("drop_minutes_file", **where, at=now) > 0

    def note_signed(self, meeting_id: int, now: datetime) -> None:
        """Note that there is a signed copy."""
        self._sql.change("note_minutes_signed", meeting_id=meeting_id, at=now)

    def list_files(self, meeting_id: int) -> list[MinutesFile]:
        """Return the files in the order in which they came."""
        made = partial(record, MinutesFile)
        return self._sql.list_of("list_minutes_files", made, meeting_id=meeting_id)

    def correct(self, meeting_id: int, text: str, *, by: int, now: datetime) -> None:
        self._sql.change("correct_minutes", meeting_id=meeting_id, text=text, by=by, at=now)

    def list_corrections(self, meeting_id: int) -> list[Correction]:
        made = partial(record, Correction)
        return self._sql.list_of("list_minutes_corrections", made, meeting_id=meeting_id)

    def list_acting(self, meeting_id: int) -> dict[int, Acting]:
        """Return who acted for each organisation that was there."""
        found = self._sql.list_of(
            "list_minutes_present", partial(record, Acting), meeting_id=meeting_id
        )
        return {acting.organisation_id: acting for acting in found}
