"""File metadata. The contents are on disk, managed by `bot.core.file_store`."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from functools import partial

from storage.sql import Repository, record

TRIED_FOR = timedelta(days=1)
PAUSE = timedelta(minutes=5)


@dataclass(frozen=True)
class Sent:
    """The metadata of a file to register; see `FileRecord` for the common fields."""

    reference: str
    name: str
    size: int
    at: datetime
    owner_id: int | None = None
    """The person with whose data the file is erased; None for a shared file."""


@dataclass(frozen=True)
class File:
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
    ref: str = ""
    """The channel's own id for the file after an earlier upload there; otherwise ""."""


class Files(Repository):
    """Registered files, their download state and their ids on each channel."""

    def expect(self, sent: Sent) -> None:
        """Register a file to be downloaded from Telegram in the background.

        A known file stays as it is, except that it becomes shared if `new_file` has no owner.
        """
        self._sql.change("expect_file", **asdict(sent))

    def note(self, reference: str, name: str, now: datetime) -> int:
        """Register a file without an owner, queue its download if new, and return its id."""
        self.expect(Sent(reference, name, 0, now))
        return int(self._sql.value("find_file_id", reference=reference))

    def get_name(self, reference: str) -> str:
        """Return the original file name; "" for a photo or an unknown reference."""
        return self._sql.value("find_file_name", reference=reference) or ""

    def get_shared(self, file_id: int) -> str:
        """Return a file's reference. Raises Refusal if the file is unknown or has an owner."""
        known = "papers-none-such"
        return self._sql.get(
            "get_shared_file", lambda row: str(row["reference"]), known, id=file_id
        )

    def share(self, reference: str) -> None:
        """Clear a file's owner, so that it survives the erasure of the person who sent it."""
        self._sql.change("share_file", reference=reference)

    def keep(self, sent: Sent, sha256: str) -> None:
        """Record that the content is on disk under `sha256`, registering the file if new."""
        self._sql.change("keep_file", **asdict(sent), sha256=sha256)

    def list_awaited(self, now: datetime, *, many: int) -> list[File]:
        """Return the files that are due for a download attempt, earliest first."""
        return self._sql.list_of("list_awaited_files", _file, now=now, many=many)

    def try_later(self, file: File, now: datetime) -> None:
        """Schedule a retry, or mark a file older than DOWNLOAD_RETRY_PERIOD as lost."""
        if now - file.at > TRIED_FOR:
            self.lose(file)
        else:
            self._sql.change("put_file_off", id=file.id, until=now + PAUSE)

    def lose(self, file: File) -> None:
        """Stop trying to download a file. It stays usable for as long as Telegram has it."""
        self._sql.change("lose_file", id=file.id)

    def find(self, reference: str, *, by: str) -> File | None:
        """Return a file with `ref` set to its id on `channel`, or None if it is unknown."""
        return self._sql.find("find_file", _file, reference=reference, channel=by)

    def know(self, file: File, ref: str, *, by: str) -> None:
        """Save the id that a channel gave an uploaded file, to avoid uploading it again."""
        self._sql.change("keep_file_ref", file_id=file.id, channel=by, ref=ref)

    def count_bytes_of(self, person_id: int, since: datetime) -> int:
        """Return the total size of the person's own files that were received after `since`."""
        return int(self._sql.value("count_bytes_of", person_id=person_id, since=since))

    def is_needed(self, sha256: str) -> bool:
        """Return whether any file record still refers to the content with this hash."""
        return bool(self._sql.value("is_file_needed", sha256=sha256))


_file = partial(record, File)
