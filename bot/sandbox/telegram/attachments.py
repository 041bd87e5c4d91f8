"""Bot API objects for photos and documents, and image size detection."""

from __future__ import annotations

import struct

from bot.sandbox.telegram import api_objects
from bot.sandbox.telegram.models import Json, StoredFile

THUMBNAIL_PIXELS = 320

PNG_SIGNATURE = b"\x89PNG\r\n\x1a\n"
JPEG_FRAME_MARKERS = frozenset(range(0xC0, 0xD0)) - {0xC4, 0xC8, 0xCC}


def attachment_fields(stored: StoredFile) -> Json:
    """Return `{"photo": [sizes]}` or `{"document": {...}}` for a Bot API Message."""
    if stored.kind == "photo":
        return {"photo": _photo_sizes(stored)}
    names = {"file_name": stored.name, "mime_type": stored.mime}
    return {"document": api_objects.file_json(stored) | names}


def _photo_sizes(stored: StoredFile) -> list[Json]:
    """Return a thumbnail, if the photo is large enough, followed by the full size."""
    width, height = image_size(stored.content) or (THUMBNAIL_PIXELS, THUMBNAIL_PIXELS)
    full = api_objects.file_json(stored) | {"width": width, "height": height}
    scale = THUMBNAIL_PIXELS / max(width, height)
    if scale >= 1:
        return [full]
    thumbnail = {
        "file_id": f"{stored.file_id}s",
        "file_unique_id": f"{stored.unique_id}s",
        "width": max(1, round(width * scale)),
        "height": max(1, round(height * scale)),
    }
    return [full | thumbnail, full]


def image_size(content: bytes) -> tuple[int, int] | None:
    """Return (width, height) in pixels of a PNG, GIF or JPEG; None for anything else."""
    try:
        size = _read_size(content)
    except (struct.error, IndexError):
        return None
    return size if size and min(size) > 0 else None


def _read_size(content: bytes) -> tuple[int, int] | None:
    if content.startswith(PNG_SIGNATURE):
        return _unpack_pair(content, ">II", offset=16)
    if content[:6] in {b"GIF87a", b"GIF89a"}:
        return _unpack_pair(content, "<HH", offset=6)
    if content.startswith(b"\xff\xd8\xff"):
        return _read_jpeg_size(content)
    return None


def _read_jpeg_size(content: bytes) -> tuple[int, int] | None:
    position = 2
    while content[position] == 0xFF:  # noqa: PLR2004 - JPEG segment prefix
        marker = content[position + 1]
        if marker in JPEG_FRAME_MARKERS:
            height, width = _unpack_pair(content, ">HH", offset=position + 5)
            return width, height
        position += 2 + int.from_bytes(content[position + 2 : position + 4], "big")
    return None


def _unpack_pair(content: bytes, layout: str, *, offset: int) -> tuple[int, int]:
    first, second = struct.unpack_from(layout, content, offset)
    return first, second
