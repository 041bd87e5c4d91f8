"""Files that the bot keeps itself; their bytes lie in the data folder under their SHA-256."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from functools import partial

from storage.sql import Repository, record

TRIED_FOR = timedelta(days=1)
PAUSE = timedelta(minutes=5)


@dataclass(frozen=True)
class Sent:
    """A file as it came; with `owner_id` it is somebody's own, and goes with them."""

    reference: str
    name: str
    size: int
    at: datetime
    owner_id: int | None = None


@dataclass(frozen=True)
class File:
    """`reference` is the name under which everything knows it: "document:<id>" or "photo:<id>".

    `ref` is how a door knows it that has taken it before.
    """

    id: int
    reference: str
    name: str
    size: int
    sha256: str
    at: datetime
    ref: str = ""


class Files(Repository):
    """What was sent, what of it is kept, and how each door knows it."""

    def expect(self, sent: Sent) -> None:
        """Note a file that is to be fetched; one that is known may only become shared."""
        self._sql.change("expect_file", **asdict(sent))

    def note(self, reference: str, name: str, now: datetime) -> int:
        """Note a file that nobody was asked for, and return its id."""
        self.expect(Sent(reference, name, 0, now))
        return int(self._sql.value("find_file_id", reference=reference))

    def get_name(self, reference: str) -> str:
        """Return the name with which a file came, "" for a photo."""
        return self._sql.value("find_file_name", reference=reference) or ""

    def get_shared(self, file_id: int) -> str:
        """Return how everything knows a file that is nobody's own."""
        known = "papers-none-such"
        return self._sql.get(
            "get_shared_file", lambda row: str(row["reference"]), known, id=file_id
        )

    def share(self, reference: str) -> None:
        """Let a file stay when its sender goes: it belongs to a paper of the cluster."""
        self._sql.change("share_file", reference=reference)

    def keep(self, sent: Sent, sha256: str) -> None:
        """Note that the bytes of a file are there."""
        self._sql.change("keep_file", **asdict(sent), sha256=sha256)

    def list_awaited(self, now: datetime, *, many: int) -> list[File]:
        return self._sql.list_of("list_awaited_files", _file, now=now, many=many)

    def try_later(self, file: File, now: datetime) -> None:
        """Put a file off; after a day it is given up."""
        if now - file.at > TRIED_FOR:
            self.lose(file)
        else:
            self._sql.change("put_file_off", id=file.id, until=now + PAUSE)

    def lose(self, file: File) -> None:
        self._sql.change("lose_file", id=file.id)

    def find(self, reference: str, *, by: str) -> File | None:
        """Return a file, with how this door knows it."""
        return self._sql.find("find_file", _file, reference=reference, channel=by)

    def know(self, file: File, ref: str, *, by: str) -> None:
        """Note how a door knows a file from now on."""
        self._sql.change("keep_file_ref", file_id=file.id, channel=by, ref=ref)

    def count_bytes_of(self, person_id: int, since: datetime) -> int:
        """Return how much somebody has brought of their own since a moment."""
        return int(self._sql.value("count_bytes_of", person_id=person_id, since=since))

    def is_needed(self, sha256: str) -> bool:
        return bool(self._sql.value("is_file_needed", sha256=sha256))


_file = partial(record, File)
