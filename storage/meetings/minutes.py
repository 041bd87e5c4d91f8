"""Storage of minutes: drafts, notes, numbering, files and corrections."""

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
    """Minutes, identified by the id of their meeting."""

    def begin(self, protocol: Protocol) -> None:
        names = ("meeting_id", "body", "chair", "secretary", "counted")
        self._sql.change("begin_minutes", **{name: getattr(protocol, name) for name in names})

    def find(self, meeting_id: int) -> Protocol | None:
        return self._sql.find("find_minutes", partial(record, Protocol), meeting_id=meeting_id)

    def get(self, meeting_id: int) -> Protocol:
        """Return a meeting's minutes; raise Refusal if the meeting is not closed yet."""
        made = partial(record, Protocol)
        return self._sql.get("find_minutes", made, "minutes-not-yet", meeting_id=meeting_id)

    def find_last_of(self, body: Body) -> Protocol | None:
        """Return the body's most recently approved minutes, ignoring brief legacy ones."""
        return self._sql.find("find_last_minutes", partial(record, Protocol), body=body)

    def list_in_draft(self) -> list[int]:
        """Return the ids of meetings with unapproved minutes, oldest first."""
        return [row["meeting_id"] for row in self._sql.all("list_minutes_in_draft")]

    def list_unsigned(self) -> list[int]:
        """Return the ids of meetings with approved but unsigned minutes, newest first."""
        return [row["meeting_id"] for row in self._sql.all("list_minutes_unsigned")]

    def name_heads(self, meeting_id: int, *, chair: str, secretary: str, counted: str) -> bool:
        """Save the chair, secretary and tellers (`counted`); False if already approved."""
        names = {"chair": chair, "secretary": secretary, "counted": counted}
        return self._sql.change("name_heads", meeting_id=meeting_id, **names) > 0

    def turn_to(self, meeting_id: int, body: Body) -> None:
        """Assign draft minutes to another body. Has no effect after approval."""
        self._sql.change("turn_to_body", meeting_id=meeting_id, body=body)

    def plan_number(self, protocol: Protocol, year: int) -> int:
        """Return the number that a draft will get within its body and year.

        Free numbers are reserved for drafts of meetings closed earlier, so the order of approval
        does not matter.
        """
        given = self._sql.all("list_minutes_numbers", body=protocol.body, year=year)
        taken = {row["number"] for row in given}
        draft = {"meeting_id": protocol.meeting_id, "body": protocol.body}
        before = int(self._sql.value("count_minutes_before", **draft))
        return next(islice((number for number in count(1) if number not in taken), before, None))

    def approve(self, protocol: Protocol, *, year: int, by: int, now: datetime) -> int | None:
        """Approve the minutes and return their number; None if already approved."""
        number = self.plan_number(protocol, year)
        values = {"year": year, "number": number, "by": by, "at": now}
        done = self._sql.change("approve_minutes", meeting_id=protocol.meeting_id, **values)
        return number if done else None

    def freeze(self, meeting_id: int, *, russian: str, english: str) -> None:
        """Save the rendered HTML of approved minutes in both languages."""
        words = {"russian": russian, "english": english}
        self._sql.change("freeze_minutes", meeting_id=meeting_id, **words)

    def list_to_publish(self) -> list[int]:
        """Return the ids of meetings whose minutes are approved but not yet sent out."""
        return [row["meeting_id"] for row in self._sql.all("list_minutes_to_publish")]

    def note_published(self, meeting_id: int, now: datetime) -> bool:
        """Mark minutes as sent out; return False if they already are, or are a draft."""
        return self._sql.change("note_minutes_published", meeting_id=meeting_id, at=now) > 0

    def write(self, place: Place, text: str, *, by: int, now: datetime) -> int:
        """Add a revision that replaces the text of a section, and return its id."""
        where = {"meeting_id": place.meeting_id, "item": place.item, "part": place.part}
        return int(self._sql.value("write_minutes_text", **where, text=text, by=by, at=now))

    def find_latest(self, place: Place) -> int | None:
        """Return the id of a section's latest revision, or None if it has none."""
        where = {"meeting_id": place.meeting_id, "item": place.item, "part": place.part}
        found: int | None = self._sql.value("find_latest_minutes_text", **where)
        return found

    def texts(self, meeting_id: int) -> dict[tuple[int, Part], str]:
        """Return the latest text of each section, keyed by (item number, section)."""
        rows = self._sql.all("list_minutes_texts", meeting_id=meeting_id)
        return {(row["item"], Part(row["part"])): row["text"] for row in rows}

    def list_texts_by(self, person_id: int) -> list[dict[str, object]]:
        """Return `title`, `item`, `text` and `at` of a person's notes and corrections."""
        return self._sql.list_of("list_minutes_texts_by", dated, person_id=person_id)

    def add_file(
        self, meeting_id: int, kind: FileKind, reference: str, *, by: int | None, now: datetime
    ) -> int:
        """Attach a file to the minutes and return its id. `actor_id` is None for the bot."""
        values = {"kind": kind, "reference": reference, "by": by, "at": now}
        return int(self._sql.value("keep_minutes_file", meeting_id=meeting_id, **values))

    def drop_file(self, meeting_id: int, file_id: int, now: datetime) -> bool:
        """Mark a file as discarded; return False if it already was."""
        where = {"meeting_id": meeting_id, "id": file_id}
        return self._sql.change("drop_minutes_file", **where, at=now) > 0

    def note_signed(self, meeting_id: int, now: datetime) -> None:
        """Record that a signed copy of the approved minutes was uploaded."""
        self._sql.change("note_minutes_signed", meeting_id=meeting_id, at=now)

    def list_files(self, meeting_id: int) -> list[MinutesFile]:
        """Return the files that are not discarded, oldest first."""
        made = partial(record, MinutesFile)
        return self._sql.list_of("list_minutes_files", made, meeting_id=meeting_id)

    def correct(self, meeting_id: int, text: str, *, by: int, now: datetime) -> None:
        self._sql.change("correct_minutes", meeting_id=meeting_id, text=text, by=by, at=now)

    def list_corrections(self, meeting_id: int) -> list[Correction]:
        made = partial(record, Correction)
        return self._sql.list_of("list_minutes_corrections", made, meeting_id=meeting_id)

    def list_acting(self, meeting_id: int) -> dict[int, Acting]:
        """Map the id of each checked-in organisation to the person who represented it."""
        found = self._sql.list_of(
            "list_minutes_present", partial(record, Acting), meeting_id=meeting_id
        )
        return {acting.organisation_id: acting for acting in found}
