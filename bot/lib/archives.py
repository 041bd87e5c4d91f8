"""Writes ZIP archives with file names that any system accepts, and measures uploaded ones."""

from __future__ import annotations

import re
from datetime import date
from io import BytesIO
from zipfile import ZIP_DEFLATED, BadZipFile, ZipFile, ZipInfo

MAX_STEM_CHARS = 100
"""The limit on a file's name without its extension.

It keeps a path within the 260 characters that Windows unpacks.
"""
MAX_STEM_BYTES = 200
"""The same in UTF-8, which keeps a name within the 255 bytes of most file systems."""

_UNSAFE_CHARS = re.compile(r'[\x00-\x1f\x7f<>:"/\\|?*\u202a-\u202e\u2066-\u2069]+')
"""What Windows forbids, and the marks of text direction, which can disguise an extension."""
_EXTENSION = re.compile(r"\.[A-Za-z0-9]{1,7}$")


def split_extension(name: str) -> tuple[str, str]:
    """Return "plan" and ".pdf" for "plan.PDF". The extension is "" if there is none."""
    match = _EXTENSION.search(name)
    if match is None:
        return name, ""
    return name[: match.start()], match.group().lower()


def shorten_name(text: str, limit: int) -> str:
    """Return a text with only the characters that a file's name may have, cut to `limit`."""
    name = " ".join(_UNSAFE_CHARS.sub(" ", text).split())
    if len(name) <= limit and len(name.encode()) <= MAX_STEM_BYTES:
        return name.rstrip(". ")
    beginning = name[: limit - 1].encode()[:MAX_STEM_BYTES].decode(errors="ignore")
    whole_words = beginning.rpartition(" ")[0]
    if len(whole_words) > limit // 2:
        beginning = whole_words
    return f"{beginning.rstrip('., ')}…"


def file_name(title: str, original_name: str, note: str = "") -> str:
    """Return a name that any system can unpack: the title, `note` and the original's extension."""
    _stem, extension = split_extension(original_name)
    return f"{shorten_name(title, MAX_STEM_CHARS)} {note}".rstrip() + extension


def measure_unpacked_bytes(content: bytes) -> int:
    """Return the size that a ZIP file declares for its members, to stop a ZIP bomb early.

    Raises:
        BadZipFile: If it is not a ZIP file, or its list of members cannot be read.
    """
    try:
        with ZipFile(BytesIO(content)) as archive:
            return sum(entry.file_size for entry in archive.infolist())
    except (NotImplementedError, ValueError) as error:
        raise BadZipFile(error) from error


class ZipArchive:
    """A ZIP file that is built in memory. All its files have the same date."""

    def __init__(self, day: date) -> None:
        self._day = day
        self._buffer = BytesIO()
        self._zip_file = ZipFile(self._buffer, "w")
        self._folded_paths: set[str] = set()

    @property
    def file_count(self) -> int:
        return len(self._folded_paths)

    def add(self, path: str, content: bytes) -> None:
        """Add a file. If its path is taken, in any case of letters, it gets a number: "a (2)"."""
        stem, extension = split_extension(path)
        number = 1
        while path.casefold() in self._folded_paths:
            number += 1
            path = f"{stem} ({number}){extension}"
        self._folded_paths.add(path.casefold())
        info = ZipInfo(path, (self._day.year, self._day.month, self._day.day, 0, 0, 0))
        info.external_attr = 0o644 << 16  # the Unix permissions, rw-r--r--
        self._zip_file.writestr(info, content, ZIP_DEFLATED)

    def finish(self) -> bytes:
        """Return the archive. Nothing can be added after that."""
        self._zip_file.close()
        return self._buffer.getvalue()
