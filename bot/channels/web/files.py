"""File downloads and inline images. Uploads are never served as HTML."""

from __future__ import annotations

import re
from collections.abc import Mapping
from http import HTTPStatus
from pathlib import PurePath
from urllib.parse import quote

from starlette.responses import Response

from bot.framework.records.models import StoredFile
from bot.framework.screen import LazyFile, Text, TextFile
from bot.lib.address import Address
from bot.runtime.delivery.channel import DeliveryError
from bot.runtime.file_store import FileStore
from bot.runtime.inbound.reply import render_download

_IMAGE_SIGNATURES = {
    b"\xff\xd8\xff": "image/jpeg",
    b"\x89PNG\r\n": "image/png",
    b"GIF8": "image/gif",
}
_IMAGE_EXTENSIONS = (".jpg", ".jpeg", ".png", ".gif")
_RECORDING_TYPES = {
    ".ogg": "audio/ogg",
    ".oga": "audio/ogg",
    ".opus": "audio/ogg",
    ".mp3": "audio/mpeg",
    ".m4a": "audio/mp4",
    ".wav": "audio/wav",
    ".mp4": "video/mp4",
    ".mov": "video/mp4",
}
_BYTE_RANGE = re.compile(r"bytes=([0-9]{1,12})-([0-9]{0,12})")
_MAX_PHOTO_BYTES = 10 * 1024 * 1024
"""Telegram's size limit for photos."""


async def read_content(
    file_store: FileStore, file: StoredFile | TextFile | LazyFile, requester: Address
) -> bytes:
    """Read a stored file or render a generated one; `failure_text` explains the errors."""
    if isinstance(file, StoredFile):
        return await file_store.read_or_download(file.reference)
    return await render_download(file, requester)


def detect_image_type(content: bytes) -> str:
    """Return the media type of JPEG, PNG or GIF content by its first bytes, otherwise ""."""
    for signature, media_type in _IMAGE_SIGNATURES.items():
        if content.startswith(signature):
            return media_type
    return ""


def is_inline_image(reference: str, name: str | None) -> bool:
    """Return whether a file's reference or extension marks it as an image to show inline."""
    return reference.startswith("photo:") or (name or "").lower().endswith(_IMAGE_EXTENSIONS)


def recording_type(name: str) -> str:
    """Return the media type of an audio or video file by its extension, otherwise ""."""
    return _RECORDING_TYPES.get(PurePath(name).suffix.lower(), "")


def recording_response(
    content: bytes, media_type: str, byte_range: str, headers: Mapping[str, str]
) -> Response:
    """Return a recording, or the part of it that a Range header asks for.

    Safari plays nothing from a server that does not support ranges.

    Source: RFC 9110, section 14, which allows any other form of range to be ignored.
    """
    headers = {**headers, "Accept-Ranges": "bytes"}
    size = len(content)
    if match := _BYTE_RANGE.fullmatch(byte_range):
        first = int(match[1])
        last = min(int(match[2] or size), size - 1)
        if first <= last:
            headers["Content-Range"] = f"bytes {first}-{last}/{size}"
            part = content[first : last + 1]
            return Response(part, HTTPStatus.PARTIAL_CONTENT, headers, media_type)
    return Response(content, media_type=media_type, headers=headers)


def can_send_as_photo(content: bytes) -> bool:
    """Return whether the content is a JPEG within Telegram's size limit for photos."""
    return detect_image_type(content) == "image/jpeg" and len(content) <= _MAX_PHOTO_BYTES


def failure_text(error: Exception) -> Text:
    """Say why there is no download: a stored file is not there, or a generated one failed."""
    if isinstance(error, DeliveryError):
        return Text("page-file-missing")
    return Text("page-without-file")


def download_response(name: str, content: bytes, headers: Mapping[str, str]) -> Response:
    """Return a file that the browser saves rather than displays."""
    headers = {**headers, "Content-Disposition": f"attachment; filename*=UTF-8''{quote(name)}"}
    return Response(content, media_type="application/octet-stream", headers=headers)


def start_download(page: Response, path: str) -> None:
    """Make the browser show a page and then save the file at `path`, even without JavaScript."""
    page.headers["Refresh"] = f"0; url={quote(path, safe='/:=%')}"
