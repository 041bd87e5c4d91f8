"""The bytes of stored files, under their SHA-256: the interface, and a folder for SQLite."""

from __future__ import annotations

import os
import secrets
from abc import ABC, abstractmethod
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

import structlog

from storage.store import Store

log = structlog.get_logger("veche.files")


class FileContents(ABC):
    """Contents by their hexadecimal SHA-256. All methods block, and work on any thread."""

    def read(self, digest: str) -> bytes | None:
        """Return the content, or None if it is missing or corrupt."""
        content = self._load(digest)
        if _has_digest(content, digest):
            return content
        log.error("stored file is missing or corrupt", sha256=digest)
        return None

    def is_intact(self, digest: str) -> bool:
        """Return whether `read` would succeed, without logging an error."""
        content = self._load(digest)
        return _has_digest(content, digest)

    @abstractmethod
    def write(self, digest: str, content: bytes) -> None:
        """Store the content durably, replacing a corrupt copy."""

    def delete_unfinished(self) -> None:  # noqa: B027 - a database leaves nothing behind
        """Delete what interrupted writes have left. No write may be in progress."""

    @abstractmethod
    def list_digests(self) -> list[str]:
        """Return the hashes of all contents, without unfinished writes."""

    @abstractmethod
    def delete(self, store: Store, digest: str, /) -> None:
        """Delete a content. `store` is a write transaction, which only the cluster's owner has."""

    @abstractmethod
    def _load(self, digest: str) -> bytes | None: ...


class FolderContents(FileContents):
    """Contents in a folder, one file each. The folder is created on the first write."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    def write(self, digest: str, content: bytes) -> None:
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        if self._load(digest) == content:
            return
        temporary_path = self._folder / f".{secrets.token_hex(8)}"
        try:
            with temporary_path.open("wb") as file:
                file.write(content)
                file.flush()
                os.fsync(file.fileno())
            temporary_path.replace(self._folder / digest)
        finally:
            temporary_path.unlink(missing_ok=True)  # a partial file would keep a full disk full

    def delete_unfinished(self) -> None:
        for path in self._folder.glob("." + "[0-9a-f]" * 16):
            path.unlink(missing_ok=True)

    def list_digests(self) -> list[str]:
        return [path.name for path in self._folder.glob("*") if not path.name.startswith(".")]

    def delete(self, _store: Store, digest: str, /) -> None:
        (self._folder / digest).unlink(missing_ok=True)

    def _load(self, digest: str) -> bytes | None:
        with suppress(OSError):
            return (self._folder / digest).read_bytes()
        return None


def _has_digest(content: bytes | None, digest: str) -> bool:
    return content is not None and sha256(content).hexdigest() == digest
