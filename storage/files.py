"""File metadata. The contents are managed by `bot.runtime.file_store`."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime
from enum import StrEnum

from bot.framework.records.models import StoredFile
from storage.sql import Repository, from_optional_micros

OUTSIDER_FILE_OVERHEAD_BYTES = 256 * 1024
"""Added to the size of each outsider's file, so that the quotas also limit their number."""


class FileState(StrEnum):
    PENDING = "pending"
    """Waits for its download from Telegram."""
    STORED = "stored"
    LOST = "lost"
    """Could not be downloaded. It can be sent by its id for as long as Telegram has it."""
    REJECTED = "rejected"
    """Its content does not fit its name, so it is neither sent nor served."""


@dataclass(frozen=True)
class NewFile:
    """The metadata of a file to register; see `FileRecord` for the common fields."""

    reference: str
    name: str
    size: int
    at: datetime
    owner_id: int | None = None
    """The person with whose data the file is erased; None for a shared file."""
    is_unverified: bool = False
    """From an email that only claims to be the owner's; counted against a separate quota."""
    is_from_outsider: bool = False


@dataclass(frozen=True)
class FileRecord:
    """A registered file."""

    id: int
    reference: str
    """Identifies the file throughout the application: "document:<id>" or "photo:<id>"."""
    name: str
    size: int
    """In bytes."""
    sha256: str
    """The name of the content on disk; empty if there is no local copy."""
    at: datetime
    """When the file was received."""
    is_from_outsider: bool
    """The sender has no role, so the file counts against a shared limit and may be purged."""
    state: str
    """A `FileState`."""
    sender_id: int | None
    """Whom to tell if it fails; None if they are unknown or erased."""
    refusals: int
    """How often Telegram has refused its download."""
    channel_file_id: str = ""
    """The channel's own id for the file after an earlier upload there; otherwise ""."""


class FileRepository(Repository):
    """Registered files, their download state and their ids on each channel."""

    def queue_download(self, new_file: NewFile, *, sender_id: int | None) -> None:
        """Register a file to be downloaded from Telegram in the background.

        A known file becomes shared if `new_file` has no owner, and is tried again if it had failed.
        """
        self._sql.change("insert_pending_file", **asdict(new_file), sender_id=sender_id)
        params = {"reference": new_file.reference, "at": new_file.at, "sender_id": sender_id}
        self._sql.change("retry_failed_file", **params)

    def get_name(self, reference: str) -> str:
        """Return the original file name; "" for a photo or an unknown reference."""
        return self._sql.value("find_file_name", reference=reference) or ""

    def list_by_reference(self, references: Sequence[str]) -> list[StoredFile]:
        """Return the known ones among these files, in the given order. A photo gets a name."""
        if not references:
            return []
        rows = self._sql.all("list_files_by_reference", refs=json.dumps(references))
        rows_by_reference = {row["reference"]: row for row in rows}
        files = []
        for reference in references:
            row = rows_by_reference.get(reference)
            if row is not None:
                name = row["name"] or f"photo-{row['id']}.jpg"
                files.append(StoredFile(row["id"], reference, name, row["sha256"]))
        return files

    def mark_shared(self, reference: str) -> None:
        """Clear a file's owner, so that it survives the erasure of the person who sent it."""
        self._sql.change("clear_file_owner", reference=reference)

    def mark_stored(self, new_file: NewFile, sha256: str) -> None:
        """Record that the content is on disk under `sha256`, registering the file if new."""
        self._sql.change("upsert_stored_file", **asdict(new_file), sha256=sha256)

    def mark_downloaded(self, file: FileRecord, sha256: str, size: int) -> None:
        """Record that a download has finished. A file that was deleted meanwhile stays deleted."""
        self._sql.change("mark_file_downloaded", id=file.id, sha256=sha256, size=size)

    def list_pending_downloads(self, now: datetime, *, limit: int) -> list[FileRecord]:
        """Return the files that are due for a download attempt, earliest first."""
        return self._sql.list_of("list_pending_downloads", FileRecord, now=now, limit=limit)

    def find_next_download_time(self) -> datetime | None:
        """Return when the next download attempt is due, or None if no file is waiting."""
        return from_optional_micros(self._sql.value("find_next_download_time"))

    def count_late_downloads(self, *, before: datetime) -> tuple[int, datetime | None]:
        """Return how many files have waited since `before`, and when the first of them came.

        A file that Telegram itself refuses does not count: it is given up, and its sender is told.
        """
        row = self._sql.one("count_late_downloads", before=before)
        return row["total"], from_optional_micros(row["first_at"])

    def postpone_download(self, file: FileRecord, until: datetime, *, refusals: int) -> None:
        """Set the time of the next download attempt."""
        self._sql.change("postpone_file_download", id=file.id, until=until, refusals=refusals)

    def give_up_download(self, file: FileRecord, state: FileState) -> FileRecord | None:
        """Stop trying to download a file; return it as it is now, or None if it was deleted."""
        self._sql.change("give_up_file_download", id=file.id, state=state.value)
        return self.find(file.reference, channel="")

    def has_any_failed(self, references: Sequence[str]) -> bool:
        """Return whether any of these files is lost or rejected."""
        return bool(self._sql.value("has_any_file_failed", refs=json.dumps(references)))

    def has_any_pending(self, references: Sequence[str]) -> bool:
        """Return whether any of these files still waits for its download."""
        return bool(self._sql.value("is_any_file_pending", refs=json.dumps(references)))

    def find(self, reference: str, *, channel: str) -> FileRecord | None:
        """Return a file with its id on `channel`, or None if it is unknown."""
        return self._sql.find("find_file", FileRecord, reference=reference, channel=channel)

    def save_channel_file_id(self, file: FileRecord, channel_file_id: str, *, channel: str) -> None:
        """Save the id that a channel gave an uploaded file, to avoid uploading it again."""
        self._sql.change(
            "upsert_channel_file", file_id=file.id, channel=channel, channel_file_id=channel_file_id
        )

    def count_owned_bytes(
        self, person_id: int, since: datetime, *, is_unverified: bool = False
    ) -> int:
        """Return the total size of the person's own files that were received after `since`."""
        values = {"person_id": person_id, "since": since, "is_unverified": int(is_unverified)}
        return int(
            self._sql.value("sum_owned_file_sizes", **values, overhead=OUTSIDER_FILE_OVERHEAD_BYTES)
        )

    def count_outsider_bytes(self) -> int:
        """Return the total size of outsiders' files, including recently erased ones."""
        return int(
            self._sql.value("sum_outsider_file_sizes", overhead=OUTSIDER_FILE_OVERHEAD_BYTES)
        )

    def list_outsider_ids(self) -> list[int]:
        """Return the ids of the people whose files count as those of outsiders."""
        return [row["owner_id"] for row in self._sql.all("list_outsider_file_owners")]

    def clear_outsider_flag(self, person_id: int) -> None:
        self._sql.change("clear_outsider_file_flag", person_id=person_id)

    def delete_unused_from_outsiders(self, *, before: datetime) -> None:
        """Delete outsiders' older files whose reference occurs nowhere else in the database."""
        rows = self._sql.all("list_old_outsider_files", before=before)
        self._delete_unmentioned({row["reference"] for row in rows}, skipped_tables=())

    def delete_unused(self, references: Collection[str]) -> None:
        """Delete the files that a record has dropped, unless another record has them too.

        A worker removes the contents within the hour.
        """
        if references:
            self._delete_unmentioned(set(references), skipped_tables=("outbox", "drafts"))

    def _delete_unmentioned(self, references: set[str], *, skipped_tables: Collection[str]) -> None:
        """Delete those of the files whose reference occurs in no text column of the database.

        The columns are read from the schema, so a feature need not declare where it keeps files.
        """
        unused = set(references)
        kinds = {reference.partition(":")[0] for reference in references}  # such as "photo"
        lengths = {len(reference) for reference in references}
        for table, column in self._sql.all("list_possible_file_columns"):
            if table in skipped_tables:
                continue
            for kind in kinds:
                for text in self._sql.search_column(table, column, f"{kind}:"):
                    unused -= _find_possible_references(text, kind, lengths)
        for reference in unused:
            self._sql.change("delete_file", reference=reference)

    def is_content_referenced(self, sha256: str) -> bool:
        """Return whether any file record still refers to the content with this hash."""
        return bool(self._sql.value("is_file_content_referenced", sha256=sha256))

    def list_digests(self) -> list[str]:
        """Return the hashes of all contents that file records refer to."""
        return [row["sha256"] for row in self._sql.all("list_file_digests")]


def _find_possible_references(text: str, kind: str, lengths: Collection[int]) -> set[str]:
    """Return the substrings that begin with `kind` and have one of these lengths.

    Going by length finds a reference whatever follows it, in JSON as in a plain list.
    """
    substrings = set()
    for match in re.finditer(kind, text):
        for length in lengths:
            substrings.add(text[match.start() : match.start() + length])
    return substrings
