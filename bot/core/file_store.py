"""Local storage of file contents, and file type checks."""

from __future__ import annotations

import asyncio
import os
import re
import secrets
from codecs import BOM_UTF8
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256
from pathlib import Path, PurePath

import structlog

from bot.core.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.threads import run_in_thread
from storage.database import Database
from storage.files import NewFile

FILES_FOLDER = "files"
MAX_FILE_BYTES = 20 * 1024 * 1024
"""Telegram's download limit for bots, also applied to web uploads and email attachments."""

LOCAL_FILE_PREFIX = "kept-"
"""Starts the id in a file reference ("document:<id>") that Telegram did not issue."""

log = structlog.get_logger("veche.files")

FILE_HEADER_BYTES = 1024
"""How many leading bytes `content_matches_extension` needs."""

_ZIP_SIGNATURES = (b"PK\x03\x04", b"PK\x05\x06")
_OLE_AND_RTF_SIGNATURES = (b"\xd0\xcf\x11\xe0", b"{\\rtf")
_EXECUTABLE_SIGNATURES = (b"MZ", b"\x7fELF", b"#!", b"\xcf\xfa\xed\xfe", b"\xca\xfe\xba\xbe")
_MARKUP_START = re.compile(
    rb"\s*(?:<!--|<(?:!doctype html|html|head|body|script|svg)\b)", re.IGNORECASE
)

_SIGNATURES_BY_EXTENSION = {
    **dict.fromkeys((".odt", ".ods", ".odp", ".zip"), _ZIP_SIGNATURES),
    **dict.fromkeys(  # a .docx with a password is an OLE file
        (".doc", ".docx", ".ppt", ".pptx", ".rtf"),
        (*_OLE_AND_RTF_SIGNATURES, *_ZIP_SIGNATURES),
    ),
    **dict.fromkeys((".jpg", ".jpeg"), (b"\xff\xd8\xff",)),
    ".png": (b"\x89PNG",),
}


@dataclass(frozen=True)
class FileContent:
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
        download: Callable[[str], Awaitable[bytes]] | None,
        *,
        now: Callable[[], datetime],
    ) -> None:
        """Use `folder`, which is created on the first write.

        `download` takes a reference and returns the bytes from Telegram, or raises DeliveryError.
        Console commands pass None.
        """
        self._download = download
        self._folder = folder
        self._database = database
        self._now = now
        self._save_lock = asyncio.Lock()  # new content is unreferenced until its record commits

    async def add(
        self,
        name: str,
        content: bytes,
        kind: str = "document",
        *,
        owner_id: int | None = None,
        is_from_outsider: bool = False,
    ) -> str:
        """Save a file that did not come from Telegram and return its new reference.

        Args:
            name: The file name shown to users.
            content: The bytes of the file.
            kind: "document" or "photo".
            owner_id: The person with whose data the file is erased; None for a shared file.
            is_from_outsider: Whether the owner has no role in the cluster.
        """
        reference = f"{kind}:{LOCAL_FILE_PREFIX}{secrets.token_hex(16)}"
        new_file = NewFile(
            reference, name, len(content), self._now(), owner_id, is_from_outsider=is_from_outsider
        )
        await self.save(new_file, content)
        return reference

    async def save(self, new_file: NewFile, content: bytes) -> None:
        """Write the content to disk and then record the file as stored.

        This order ensures that a crash leaves no record without content.
        """
        digest = sha256(content).hexdigest()
        async with self._save_lock:
            await run_in_thread(self._write, digest, content)
            await self._database.transaction(
                lambda store: store.files.mark_stored(new_file, digest)
            )

    async def delete_unreferenced(self) -> None:
        """Delete the contents on disk that no file record refers to."""
        for path in await run_in_thread(self.list_paths):
            await self._delete_if_unreferenced(path)

    async def _delete_if_unreferenced(self, path: Path) -> None:
        async with self._save_lock:
            if not await self._database.read(
                lambda store: store.files.is_content_referenced(path.name)
            ):
                await run_in_thread(lambda: path.unlink(missing_ok=True))

    async def read(self, reference: str) -> FileContent | None:
        """Return the local copy of a file, or None if it is missing or fails its checksum."""
        file = await self._database.read(lambda store: store.files.find(reference, channel=""))
        if file is None or not file.sha256:
            return None
        content = await run_in_thread(read_content, self._folder, file.sha256)
        return FileContent(file.name, content) if content is not None else None

    async def read_or_download(self, reference: str) -> bytes:
        """Return the bytes of the local copy, or download them without saving them.

        Raises:
            DeliveryError: If there is no local copy and Telegram cannot supply the file.
        """
        local_copy = await self.read(reference)
        if local_copy:
            return local_copy.content
        if self._download is None or LOCAL_FILE_PREFIX in reference:
            raise DeliveryError(SendFailure(SendOutcome.PAYLOAD_BAD, detail="file is missing"))
        return await self._download(reference)

    def _write(self, digest: str, content: bytes) -> None:
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        path, temporary_path = self._folder / digest, self._folder / f".{secrets.token_hex(8)}"
        if path.exists() and read_content(self._folder, digest) is not None:
            return
        with temporary_path.open("wb") as file:
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        temporary_path.rename(path)

    def list_paths(self) -> list[Path]:
        """Return the paths of all stored contents, without unfinished writes. Blocks."""
        return [path for path in self._folder.glob("*") if not path.name.startswith(".")]


def read_content(folder: Path, digest: str) -> bytes | None:
    """Return the stored content with this SHA-256, or None if it is missing or corrupt. Blocks."""
    with suppress(OSError):
        content = (folder / digest).read_bytes()
        if sha256(content).hexdigest() == digest:
            return content
    log.error("stored file is missing or corrupt", sha256=digest)
    return None


def content_matches_extension(file_name: str, content: bytes) -> bool:
    """Return whether the first bytes of a file are plausible for its extension, on any channel.

    PDF, office, ZIP, JPEG and PNG files must have their format's signature. Any other file passes
    unless it is an executable, or is HTML or SVG under another extension. That includes XLS and
    XLSX, because many programs export CSV under those names. An empty file passes.
    """
    extension = PurePath(file_name).suffix.lower()
    header = content[:FILE_HEADER_BYTES].removeprefix(BOM_UTF8)
    if not header:
        return True
    if extension == ".pdf":  # some generators put blank bytes before the signature
        return header.lstrip(b"\0\t\n\f\r ").startswith(b"%PDF")
    if extension in _SIGNATURES_BY_EXTENSION:
        return header.startswith(_SIGNATURES_BY_EXTENSION[extension])
    return not header.startswith(_EXECUTABLE_SIGNATURES) and (
        extension in {".html", ".htm", ".svg"} or not _MARKUP_START.match(header)
    )
