"""Local storage of file contents, their download from Telegram, and file type checks."""

from __future__ import annotations

import asyncio
import os
import re
import secrets
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from hashlib import sha256
from pathlib import PurePath
from typing import TYPE_CHECKING

import structlog

from bot.core.delivery.channel import Failure, NotDelivered, Outcome
from bot.core.worker import Worker
from bot.core.workers.cleanup import TURNS_BETWEEN_SWEEPS
from bot.threads import run_in_thread
from storage.files import Sent

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable
    from datetime import datetime
    from pathlib import Path

    from storage.database import Database
    from storage.files import File
    from storage.store import Store

FOLDER = "files"
AT_ONCE = 4
LARGEST = 20 * 1024 * 1024
"""Telegram's download limit for bots, also applied to web uploads and email attachments."""

OURS = "kept-"
"""Starts the id in a file reference ("document:<id>") that Telegram did not issue."""

log = structlog.get_logger("veche.files")

BEGINNING = 1024
"""How many leading bytes `content_matches_extension` needs."""

_ZIP, _OLE = (b"PK\x03\x04", b"PK\x05\x06"), (b"\xd0\xcf\x11\xe0", b"{\\rtf")
_PROGRAMS = (b"MZ", b"\x7fELF", b"#!", b"\xcf\xfa\xed\xfe", b"\xca\xfe\xba\xbe")
_PAGE = re.compile(rb"\s*(?:<!--|<(?:!doctype html|html|head|body|script|svg)\b)", re.IGNORECASE)


@dataclass(frozen=True)
class Content:
    name: str
    content: bytes


class FileStore:
    """Stores file contents in a folder under their SHA-256, so duplicates share one file.

    Callers identify a file by its reference, "document:<id>" or "photo:<id>", on every channel.
    """

    def __init__(
        self,
        folder: Path,
        database: Database,
        fetch: Callable[[str], Awaitable[bytes]],
        *,
        now: Callable[[], datetime],
    ) -> None:
        """Use `folder`, which is created on the first write.

        `download` takes a reference and returns the bytes from Telegram, or raises DeliveryError.
        """
        self._fetch = fetch
        self._folder = folder
        self._database = database
        self._now = now

    async def put(
        self, name: str, content: bytes, kind: str = "document", *, owner: int | None = None
    ) -> str:
        """Save a file that did not come from Telegram and return its new reference.

        Args:
            name: The file name shown to users.
            content: The bytes of the file.
            kind: "document" or "photo".
            owner_id: The person with whose data the file is erased; None for a shared file.
        """
        reference = f"{kind}:{OURS}{secrets.token_hex(16)}"
        await self.keep(Sent(reference, name, len(content), self._now(), owner), content)
        return reference

    async def keep(self, sent: Sent, content: bytes) -> None:
        """Write the content to disk and then record the file as stored.

        This order ensures that a crash leaves no record without content.
        """
        number = sha256(content).hexdigest()
        await run_in_thread(self._write, number, content)
        await self._database.transaction(lambda store: store.files.keep(sent, number))

    async def read(self, reference: str) -> Content | None:
        """Return the local copy of a file, or None if it is missing or fails its checksum."""
        file = await self._database.read(lambda store: store.files.find(reference, by=""))
        if file is None or not file.sha256:
            return None
        content = await run_in_thread(self._read, file.sha256)
        return Content(file.name, content) if content is not None else None

    async def bring(self, reference: str) -> bytes:
        """Return the bytes of the local copy, or download them without saving them.

        Raises:
            DeliveryError: If there is no local copy and Telegram cannot supply the file.
        """
        kept = await self.read(reference)
        if kept is None and OURS in reference:
            raise NotDelivered(Failure(Outcome.PAYLOAD_BAD, detail="the file is not there"))
        return kept.content if kept else await self._fetch(reference)

    def _write(self, number: str, content: bytes) -> None:
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        place, unfinished = self._folder / number, self._folder / f".{secrets.token_hex(8)}"
        if place.exists():
            return
        with unfinished.open("wb") as written:
            written.write(content)
            written.flush()
            os.fsync(written.fileno())
        unfinished.rename(place)

    def _read(self, number: str) -> bytes | None:
        with suppress(OSError):
            content = (self._folder / number).read_bytes()
            if sha256(content).hexdigest() == number:
                return content
        log.error("a file is not what it was, or not there", sha256=number)
        return None

    def list_kept(self) -> list[Path]:
        """Return the paths of all stored contents, without unfinished writes. Blocks."""
        return [path for path in self._folder.glob("*") if not path.name.startswith(".")]


class Fetching(Worker):
    """Downloads files that users sent through Telegram and deletes unreferenced contents."""

    name = "fetching"

    def __init__(
        self,
        file_store: FileStore,
        database: Database,
        *,
        now: Callable[[], datetime],
        has_messenger: bool = True,
    ) -> None:
        super().__init__()
        self._shelf = file_store
        self._database = database
        self._now = now
        self._has_messenger = has_messenger
        self._turns = 0

    async def fetch_due(self) -> None:
        """Download and save up to MAX_CONCURRENT_DOWNLOADS pending files concurrently.

        A failed download is retried later. A file that Telegram refuses, for example as too large,
        is marked as lost and remains available only in Telegram.
        """
        now = self._now()
        awaited = await self._database.read(lambda s: s.files.list_awaited(now, many=AT_ONCE))
        await asyncio.gather(*map(self._fetched, awaited))

    async def _turn(self) -> None:
        if self._has_messenger:
            await self.fetch_due()
        self._turns += 1
        if self._turns % TURNS_BETWEEN_SWEEPS == 1:
            await self.sweep()

    async def _fetched(self, file: File) -> None:
        try:
            content = await self._shelf.bring(file.reference)
        except NotDelivered as refused:
            log.warning("a file was not fetched", why=refused.failure.detail)
            is_final = refused.failure.outcome is Outcome.PAYLOAD_BAD
            await self._database.transaction(partial(self._regret, file, is_final=is_final))
        else:
            await self._shelf.keep(Sent(file.reference, file.name, len(content), file.at), content)

    def _regret(self, file: File, store: Store, *, is_final: bool) -> None:
        if is_final:
            store.files.lose(file)
        else:
            store.files.try_later(file, self._now())

    async def sweep(self) -> None:
        """Delete the contents on disk that no file record refers to."""
        for path in await run_in_thread(self._shelf.list_kept):
            if not await self._database.read(partial(_is_needed, path.name)):
                await run_in_thread(path.unlink)


def _is_needed(sha256: str, store: Store) -> bool:
    return store.files.is_needed(sha256)


_BEGINS = {
    **dict.fromkeys((".docx", ".xlsx", ".pptx", ".odt", ".ods", ".odp", ".zip"), _ZIP),
    **dict.fromkeys((".doc", ".xls", ".ppt", ".rtf"), (*_OLE, *_ZIP)),
    **dict.fromkeys((".jpg", ".jpeg"), (b"\xff\xd8\xff",)),
    ".png": (b"\x89PNG",),
}


def is_as_named(name: str, begins: bytes) -> bool:
    """Return whether the first bytes of a file are plausible for its extension.

    PDF, office, ZIP, JPEG and PNG files must have their format's signature. Any other file passes
    unless it is an executable, or is HTML or SVG under another extension.
    """
    ending = PurePath(name).suffix.lower()
    if ending == ".pdf":  # some generators put a few bytes before the signature
        return b"%PDF" in begins
    if ending in _BEGINS:
        return begins.startswith(_BEGINS[ending])
    return not begins.startswith(_PROGRAMS) and (
        ending in {".html", ".htm", ".svg"} or not _PAGE.match(begins.removeprefix(b"\xef\xbb\xbf"))
    )
