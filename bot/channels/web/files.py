"""File downloads, inline images and upload checks. Uploads are never served as HTML."""

from __future__ import annotations

from datetime import timedelta
from io import BytesIO
from typing import TYPE_CHECKING
from urllib.parse import quote
from zipfile import ZIP_DEFLATED, ZipFile

from starlette.responses import Response

from bot.core.file_store import BEGINNING, is_as_named

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from datetime import datetime

    from starlette.datastructures import UploadFile

    from bot.channels.web.navigation import Member
    from storage.database import Database


_PICTURES = {b"\xff\xd8\xff": "image/jpeg", b"\x89PNG\r\n": "image/png", b"GIF8": "image/gif"}
_SEEN = (".jpg", ".jpeg", ".png", ".gif")
_LARGEST_PHOTO = 10 * 1024 * 1024
"""Telegram's size limit for photos."""

PER_DAY = 400 * 1024 * 1024
"""Per person, over the last 24 hours."""


def picture_type(content: bytes) -> str:
    """Return the media type of JPEG, PNG or GIF content by its first bytes, otherwise ""."""
    return next((kind for begins, kind in _PICTURES.items() if content.startswith(begins)), "")


def is_picture(reference: str, name: str | None) -> bool:
    """Return whether a file's reference or extension marks it as an image to show inline."""
    return reference.startswith("photo:") or (name or "").lower().endswith(_SEEN)


def is_photo(content: bytes) -> bool:
    """Return whether the content is a JPEG within Telegram's size limit for photos."""
    return picture_type(content) == "image/jpeg" and len(content) <= _LARGEST_PHOTO


def seen(content: bytes, headers: Mapping[str, str]) -> Response | None:
    """Return a response that shows an image inline; None unless it is JPEG, PNG or GIF."""
    kind = picture_type(content)
    return Response(content, media_type=kind, headers=headers) if kind else None


def handed(files: Sequence[tuple[str, bytes]], headers: Mapping[str, str]) -> Response:
    """Return (name, content) files as a download; several are packed into one ZIP archive."""
    name, content = files[0] if len(files) == 1 else ("files.zip", _packed(files))
    as_file = {"Content-Disposition": f"attachment; filename*=UTF-8''{quote(name)}"}
    return Response(content, media_type="application/octet-stream", headers={**headers, **as_file})


def _packed(files: Sequence[tuple[str, bytes]]) -> bytes:
    packed = BytesIO()
    with ZipFile(packed, "w", ZIP_DEFLATED) as archive:
        for name, content in files:
            archive.writestr(name, content)
    return packed.getvalue()


async def fault_of(
    sent: Sequence[UploadFile], member: Member, database: Database, now: datetime
) -> str:
    """Return the locale key of the reason to reject uploads, or "" if they are acceptable.

    Rejects them if no open question takes files, a file's content does not match its extension, or
    the daily quota is used up.
    """
    if member.asked is None or not member.asked.takes_files:
        return "page-file-unasked"
    for file in sent:
        begins = await file.read(BEGINNING)
        await file.seek(0)
        if begins and not is_as_named(file.filename or "", begins):
            return "page-file-other"
    person, since = member.person_id or 0, now - timedelta(days=1)
    brought = await database.read(lambda store: store.files.count_bytes_of(person, since))
    return "page-files-many" if brought > PER_DAY else ""
