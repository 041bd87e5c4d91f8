"""Storage of file contents, and checks of file types.

A file that comes through Telegram is accepted before it is downloaded, so that no reply waits for
it. `workers/file_download.py` then fetches it, checks its content and keeps a copy here. If a file
cannot be fetched or sent, `file_notices.py` tells those concerned.
"""

from __future__ import annotations

import asyncio
import re
import secrets
from codecs import BOM_UTF8
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256
from pathlib import PurePath

import structlog

from bot.config.settings import POSTGRES_SCHEMA, Settings
from bot.lib import credentials
from bot.lib.threads import run_in_thread
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from storage.database import Database, DiskFullError
from storage.file_contents import FileContents, FolderContents
from storage.files import FileRecord, FileState, NewFile
from storage.store import Store

FILES_FOLDER = "files"
MAX_FILE_BYTES = 20 * 1024 * 1024
"""Telegram's download limit for bots, also applied to web uploads and email attachments."""

LOCAL_FILE_PREFIX = "local-"
"""Starts the id in a file reference ("document:<id>") that Telegram did not issue."""

FILE_HEADER_BYTES = 1024
"""How many leading bytes `content_matches_extension` needs."""

_MISSING = SendFailure(SendOutcome.REJECTED, detail="file is missing")
_ZIP_SIGNATURES = (b"PK\x03\x04", b"PK\x05\x06")
_OLE_AND_RTF_SIGNATURES = (b"\xd0\xcf\x11\xe0", b"{\\rtf")
_EXECUTABLE_SIGNATURES = (b"MZ", b"\x7fELF", b"#!", b"\xcf\xfa\xed\xfe", b"\xca\xfe\xba\xbe")
_PROGRAM_EXTENSIONS = re.compile(
    r"\.(?:ap[kp]|appx|bat|chm|cmd|com|command|cpl|dll|dmg|exe|hta|inf|iso|jar|jse?|lnk|ms[cip]|msix"
    r"|pif|ps1|pyw?|reg|sc[fr]|sh|url|vb[es]?|ws[cfh]|xll)[.\s]*$",
    re.IGNORECASE,
)
"""Matches the name of a file that a double click runs.

Windows ignores dots and spaces at the end of a name, so the pattern does too.
"""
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

log = structlog.get_logger("veche.files")


class WrongContentError(DeliveryError):
    """A downloaded file is not what its name says, or holds a sign-in code or a secret link."""

    def __init__(self, message_key: str) -> None:
        """`message_key` is the locale message for the sender, which takes the file's `name`."""
        super().__init__(SendFailure(SendOutcome.REJECTED, detail="content is not accepted"))
        self.message_key = message_key


class FileNotSavedError(Exception):
    """A file cannot be written now, usually because the disk is full. No part of it is left."""


@dataclass(frozen=True)
class FileContent:
    name: str
    content: bytes


class FileStore:
    """Stores file contents under their SHA-256, so duplicates share one copy.

    Callers identify a file by its reference, "document:<id>" or "photo:<id>", on every channel.
    Each method that saves a file raises FileNotSavedError if the disk does not take it.
    """

    def __init__(
        self,
        contents: FileContents,
        database: Database,
        download: Callable[[str], Awaitable[bytes]] | None,
        *,
        now: Callable[[], datetime],
        is_secret_token: Callable[[Store, str], bool] = lambda _store, _token: False,
    ) -> None:
        """Keep the bytes in `contents` and the records in `database`.

        `download` takes a reference and returns the bytes from Telegram, or raises DeliveryError.
        Console commands pass None, and need no `is_secret_token`, which checks what people send.
        """
        self._is_secret_token = is_secret_token
        self._download = download
        self.contents = contents
        self._database = database
        self._now = now
        self._save_lock = asyncio.Lock()  # new content is unreferenced until its record commits
        self._awaiting_record: list[str] = []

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

    async def add_generated(
        self, name: str, content: bytes, attach: Callable[[Store, str], None]
    ) -> None:
        """Save a shared file that the bot has made.

        `attach` gets the new reference in the transaction that registers the file, so that a crash
        leaves no file that belongs to nothing.
        """
        reference = f"document:{LOCAL_FILE_PREFIX}{secrets.token_hex(16)}"
        new_file = NewFile(reference, name, len(content), self._now())

        def record(store: Store, digest: str) -> None:
            store.files.mark_stored(new_file, digest)
            attach(store, reference)

        await self._write(content, record)

    async def save(self, new_file: NewFile, content: bytes) -> None:
        """Register a file together with its content."""
        await self._write(content, lambda store, digest: store.files.mark_stored(new_file, digest))

    async def fetch(self, file: FileRecord) -> None:
        """Download a pending file and keep it, unless it has been deleted meanwhile.

        Raises:
            DeliveryError: If Telegram does not supply it; WrongContentError if it is rejected.
        """
        content = await self._download_checked(file)
        await self._write(
            content, lambda store, digest: store.files.mark_downloaded(file, digest, len(content))
        )

    async def _write(self, content: bytes, record: Callable[[Store, str], None]) -> None:
        """Write the content first, so that a crash leaves no record without content."""
        digest = sha256(content).hexdigest()
        async with self._save_lock:
            await self._write_content(digest, content)
            await self._database.transaction(lambda store: record(store, digest))

    async def _write_content(self, digest: str, content: bytes) -> None:
        try:
            await run_in_thread(self.contents.write, digest, content)
        except (OSError, DiskFullError) as error:
            log.warning("a file could not be saved", reason=str(error))
            raise FileNotSavedError from error

    @asynccontextmanager
    async def written_ahead(self, contents: Iterable[bytes]) -> AsyncIterator[None]:
        """Write contents before a block that acknowledges them, and `save` them in that block.

        Those that the block has not saved are deleted after it.

        Raises:
            FileNotSavedError: Before the block, if there is no room for all of them.
        """
        digests = []
        try:
            for content in contents:
                digest = sha256(content).hexdigest()
                async with self._save_lock:
                    await self._write_content(digest, content)
                    self._awaiting_record.append(digest)
                digests.append(digest)
            yield
        finally:
            for digest in digests:
                self._awaiting_record.remove(digest)
            for digest in digests:
                await self._delete_if_unreferenced(digest)

    async def delete_unreferenced(self) -> None:
        """Delete the contents that no file record refers to, and partial files."""
        async with self._save_lock:
            await run_in_thread(self.contents.delete_unfinished)
        for digest in await run_in_thread(self.contents.list_digests):
            await self._delete_if_unreferenced(digest)

    async def _delete_if_unreferenced(self, digest: str) -> None:
        async with self._save_lock:
            is_referenced = await self._database.read(
                lambda store: store.files.is_content_referenced(digest)
            )
            if not is_referenced and digest not in self._awaiting_record:
                await self._database.transaction(lambda store: self.contents.delete(store, digest))

    async def read(self, reference: str) -> FileContent | None:
        """Return the local copy of a file, or None if it is missing or fails its checksum."""
        file = await self._find(reference)
        if file is None or not file.sha256:
            return None
        content = await run_in_thread(self.contents.read, file.sha256)
        if content is None:
            return None
        return FileContent(file.name, content)

    async def read_or_download(self, reference: str) -> bytes:
        """Return the bytes of the local copy, or download them without saving them.

        Raises:
            DeliveryError: If there is no local copy and Telegram cannot supply the file.
        """
        local_copy = await self.read(reference)
        if local_copy:
            return local_copy.content
        file = await self._find(reference)
        if file is None or file.state == FileState.REJECTED:
            raise DeliveryError(_MISSING)
        return await self._download_checked(file)

    async def read_fetched(self, reference: str) -> bytes:
        """Return the bytes of the local copy, without calling Telegram.

        Raises:
            DeliveryError: If there is none; a temporary one while the file waits for its download.
        """
        file = await self._find(reference)
        if file and file.state == FileState.PENDING:
            raise DeliveryError(SendFailure(SendOutcome.NOT_SENT, detail="file is pending"))
        if local_copy := await self.read(reference):
            return local_copy.content
        raise DeliveryError(_MISSING)

    async def has_credentials(self, content: bytes) -> bool:
        """Return whether others could read a sign-in code or a secret link of ours in a file."""
        text = await run_in_thread(credentials.read_file_for_search, content)
        if await run_in_thread(credentials.quotes_our_email, text):
            return True
        tokens = await run_in_thread(credentials.list_possible_tokens, text)
        return await self._database.read(
            lambda store: any(self._is_secret_token(store, token) for token in tokens)
        )

    async def _find(self, reference: str) -> FileRecord | None:
        return await self._database.read(lambda store: store.files.find(reference, channel=""))

    async def _download_checked(self, file: FileRecord) -> bytes:
        """Download a file, and check that a document's content fits its name.

        Photos and recordings are not checked, because Telegram has already recognised them.
        """
        if self._download is None or LOCAL_FILE_PREFIX in file.reference:
            raise DeliveryError(_MISSING)
        content = await self._download(file.reference)
        if not file.reference.startswith("document:"):
            return content
        if not content_matches_extension(file.name, content):
            raise WrongContentError("file-wrong-content")
        if await self.has_credentials(content):
            raise WrongContentError("file-has-credentials")
        return content


def open_file_contents(settings: Settings) -> FileContents:
    """Return the place of the cluster's file contents: its schema or the data folder."""
    if not settings.uses_postgres:
        return FolderContents(settings.data_dir / FILES_FOLDER)
    from storage.postgresql.adapter import Location  # noqa: PLC0415 - optional driver
    from storage.postgresql.file_contents import PostgresContents  # noqa: PLC0415 - optional driver

    url = settings.database_url.get_secret_value()
    return PostgresContents(Location(url, POSTGRES_SCHEMA))


def is_program_name(file_name: str) -> bool:
    """Return whether a double click would run a file of this name."""
    return _PROGRAM_EXTENSIONS.search(file_name) is not None


def content_matches_extension(file_name: str, content: bytes) -> bool:
    """Return whether the first bytes of a file are plausible for its extension, on any channel.

    A name of a program or script never passes, whatever the content: `Charter.docx.js`.
    PDF, office, ZIP, JPEG and PNG files must have their format's signature. Any other file passes
    unless it is an executable, or is HTML or SVG under another extension. That includes XLS and
    XLSX, because many programs export CSV under those names. An empty file passes.
    """
    if is_program_name(file_name):
        return False
    extension = PurePath(file_name).suffix.lower()
    header = content[:FILE_HEADER_BYTES].removeprefix(BOM_UTF8)
    if not header:
        return True
    if extension == ".pdf":  # some generators put blank bytes before the signature
        return header.lstrip(b"\0\t\n\f\r ").startswith(b"%PDF")
    if extension in _SIGNATURES_BY_EXTENSION:
        return header.startswith(_SIGNATURES_BY_EXTENSION[extension])
    is_executable = header.startswith(_EXECUTABLE_SIGNATURES)
    is_disguised_markup = _MARKUP_START.match(header) and extension not in {".html", ".htm", ".svg"}
    return not (is_executable or is_disguised_markup)
