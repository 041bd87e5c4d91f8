"""Storage of minutes: drafts, notes, numbering, files and corrections."""

from __future__ import annotations

from dataclasses import asdict
from datetime import datetime
from itertools import count, islice

from bot.meetings.minutes.rules import (
    GoverningBody,
    MinutesCorrection,
    MinutesFile,
    MinutesFileKind,
    MinutesRecord,
    NotesLocation,
    NotesSection,
)
from storage.sql import Repository


class MinutesRepository(Repository):
    """Minutes, identified by the id of their meeting."""

    def add_draft(self, minutes: MinutesRecord) -> None:
        self._sql.change("insert_minutes", **asdict(minutes))

    def find(self, meeting_id: int) -> MinutesRecord | None:
        return self._sql.find("find_minutes", MinutesRecord, meeting_id=meeting_id)

    def get(self, meeting_id: int) -> MinutesRecord:
        """Return a meeting's minutes; raise Refusal if the meeting is not closed yet."""
        return self._sql.get(
            "find_minutes", MinutesRecord, "minutes-not-yet", meeting_id=meeting_id
        )

    def list_draft_ids(self) -> list[int]:
        """Return the ids of meetings with unapproved minutes, oldest first."""
        return [row["meeting_id"] for row in self._sql.all("list_draft_minutes")]

    def list_unsigned_ids(self) -> list[int]:
        """Return the ids of meetings with approved but unsigned minutes, newest first."""
        return [row["meeting_id"] for row in self._sql.all("list_unsigned_minutes")]

    def update_signatories(
        self, meeting_id: int, *, chair: str | None, secretary: str | None, counted: str | None
    ) -> bool:
        """Save the chair, secretary and tellers (`counted`); False if already approved."""
        names = {"chair": chair, "secretary": secretary, "counted": counted}
        return self._sql.change("update_minutes_signatories", meeting_id=meeting_id, **names) > 0

    def update_governing_body(self, meeting_id: int, body: GoverningBody) -> None:
        """Assign draft minutes to another body. Has no effect after approval."""
        self._sql.change("update_minutes_body", meeting_id=meeting_id, body=body)

    def provisional_number(self, minutes: MinutesRecord, year: int) -> int:
        """Return the number that a draft will get within its body and year.

        Free numbers are reserved for drafts of meetings closed earlier, so the order of approval
        does not matter.
        """
        rows = self._sql.all("list_minutes_numbers", body=minutes.body, year=year)
        used_numbers = {row["number"] for row in rows}
        params = {"meeting_id": minutes.meeting_id, "body": minutes.body}
        earlier_drafts = int(self._sql.value("count_earlier_draft_minutes", **params))
        free_numbers = (number for number in count(1) if number not in used_numbers)
        return next(islice(free_numbers, earlier_drafts, None))

    def approve(
        self, minutes: MinutesRecord, *, year: int, actor_id: int, now: datetime
    ) -> int | None:
        """Approve the minutes and return their number; None if already approved."""
        number = self.provisional_number(minutes, year)
        values = {"year": year, "number": number, "by": actor_id, "at": now}
        updated = self._sql.change("approve_minutes", meeting_id=minutes.meeting_id, **values)
        return number if updated else None

    def add_snapshot(self, meeting_id: int, language: str, report: str) -> None:
        """Save the content of approved minutes as JSON, unless it is already saved."""
        self._sql.change(
            "insert_minutes_snapshot", meeting_id=meeting_id, language=language, report=report
        )

    def find_snapshot(self, meeting_id: int, language: str) -> str | None:
        """Return the JSON saved by `add_snapshot`; None for a draft."""
        report: str | None = self._sql.value(
            "find_minutes_snapshot", meeting_id=meeting_id, language=language
        )
        return report

    def list_unpublished_ids(self) -> list[int]:
        """Return the ids of meetings whose minutes are approved but not yet sent out."""
        return [row["meeting_id"] for row in self._sql.all("list_minutes_to_publish")]

    def mark_published(self, meeting_id: int, now: datetime) -> bool:
        """Mark minutes as sent out; return False if they already are, or are a draft."""
        return self._sql.change("mark_minutes_published", meeting_id=meeting_id, at=now) > 0

    def save_notes(
        self, location: NotesLocation, text: str, *, actor_id: int, now: datetime
    ) -> int:
        """Add a revision that replaces the text of a section, and return its id."""
        params = asdict(location)
        return int(self._sql.value("insert_minutes_text", **params, text=text, by=actor_id, at=now))

    def find_notes_revision_id(self, location: NotesLocation) -> int | None:
        """Return the id of a section's latest revision, or None if it has none."""
        params = asdict(location)
        revision_id: int | None = self._sql.value("find_latest_minutes_text", **params)
        return revision_id

    def list_notes(self, meeting_id: int) -> dict[tuple[int, NotesSection], str]:
        """Return the latest text of each section, keyed by (item number, section)."""
        rows = self._sql.all("list_minutes_texts", meeting_id=meeting_id)
        return {(row["item"], NotesSection(row["part"])): row["text"] for row in rows}

    def add_file(
        self,
        meeting_id: int,
        kind: MinutesFileKind,
        reference: str,
        *,
        actor_id: int | None,
        now: datetime,
    ) -> int:
        """Attach a file to the minutes and return its id. `actor_id` is None for the bot."""
        values = {"kind": kind, "reference": reference, "by": actor_id, "at": now}
        return int(self._sql.value("insert_minutes_file", meeting_id=meeting_id, **values))

    def discard_file(self, meeting_id: int, file_id: int, now: datetime) -> bool:
        """Mark a file as discarded; return False if it already was."""
        params = {"meeting_id": meeting_id, "id": file_id}
        return self._sql.change("discard_minutes_file", **params, at=now) > 0

    def mark_signed(self, meeting_id: int, now: datetime) -> None:
        """Record that a signed copy of the approved minutes was uploaded."""
        self._sql.change("mark_minutes_signed", meeting_id=meeting_id, at=now)

    def list_files(self, meeting_id: int) -> list[MinutesFile]:
        """Return the files that are not discarded, oldest first."""
        return self._sql.list_of("list_minutes_files", MinutesFile, meeting_id=meeting_id)

    def add_correction(self, meeting_id: int, text: str, *, actor_id: int, now: datetime) -> None:
        self._sql.change(
            "insert_minutes_correction", meeting_id=meeting_id, text=text, by=actor_id, at=now
        )

    def list_corrections(self, meeting_id: int) -> list[MinutesCorrection]:
        return self._sql.list_of(
            "list_minutes_corrections", MinutesCorrection, meeting_id=meeting_id
        )
