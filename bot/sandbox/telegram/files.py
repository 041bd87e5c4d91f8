"""Photos and documents as messages show them."""

from __future__ import annotations

import struct

from bot.sandbox.telegram import api_objects
from bot.sandbox.telegram.models import Json, StoredFile

THUMBNAIL_SIDE = 320

PNG = b"\x89PNG\r\n\x1a\n"
JPEG_FRAMES = frozenset(range(0xC0, 0xD0)) - {0xC4, 0xC8, 0xCC}


def file_content(stored: StoredFile) -> Json:
    if stored.kind == "photo":
        return {"photo": _sizes(stored)}
    names = {"file_name": stored.name, "mime_type": stored.mime}
    return {"document": api_objects.file(stored) | names}


def _sizes(stored: StoredFile) -> list[Json]:
    """Return a smaller size first, where the photo is large, and the full one last."""
    width, height = dimensions(stored.content) or (THUMBNAIL_SIDE, THUMBNAIL_SIDE)
    full = api_objects.file(stored) | {"width": width, "height": height}
    scale = THUMBNAIL_SIDE / max(width, height)
    if scale >= 1:
        return [full]
    small = {
        "file_id": f"{stored.file_id}s",
        "file_unique_id": f"{stored.unique_id}s",
        "width": max(1, round(width * scale)),
        "height": max(1, round(height * scale)),
    }
    return [full | small, full]


def dimensions(content: bytes) -> tuple[int, int] | None:
    """Return width and height of a PNG, GIF or JPEG, or None for anything else."""
    try:
        sides = _dimensions(content)
    except (struct.error, IndexError):
        return None
    return sides if sides and min(sides) > 0 else None


def _dimensions(content: bytes) -> tuple[int, int] | None:
    if content.startswith(PNG):
        return _pair(content, ">II", at=16)
    if content[:6] in {b"GIF87a", b"GIF89a"}:
        return _pair(content, "<HH", at=6)
    if content.startswith(b"\xff\xd8\xff"):
        return _jpeg(content)
    return None


def _jpeg(content: bytes) -> tuple[int, int] | None:
    position = 2
    while content[position] == 0xFF:  # noqa: PLR2004 - every segment of a JPEG opens with this byte
        marker = content[position + 1]
        if marker in JPEG_FRAMES:
            height, width = _pair(content, ">HH", at=position + 5)
            return width, height
        position += 2 + int.from_bytes(content[position + 2 : position + 4], "big")
    return None


def _pair(content: bytes, layout: str, *, at: int) -> tuple[int, int]:
    first, second = struct.unpack_from(layout, content, at)
    return first, second
