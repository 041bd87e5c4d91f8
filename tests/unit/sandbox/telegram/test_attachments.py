"""Reading image dimensions from file headers."""

from __future__ import annotations

import struct

import pytest

from bot.sandbox.telegram.api_objects import image_size
from tests.support.scripted_bot import make_png

JPEG = b"\xff\xd8\xff\xe0\x00\x04ab\xff\xc0\x00\x11\x08" + struct.pack(">HH", 480, 640) + b"\x03"
GIF = b"GIF89a" + struct.pack("<HH", 640, 480)


@pytest.mark.parametrize("image", [make_png(640, 480), JPEG, GIF], ids=["PNG", "JPEG", "GIF"])
def test_dimensions_are_read_from_the_header(image: bytes) -> None:
    assert image_size(image) == (640, 480)


@pytest.mark.parametrize("content", [b"", b"%PDF-1.7", JPEG[:8], make_png(640, 480)[:17], GIF[:7]])
def test_truncated_or_non_image_file_has_no_dimensions(content: bytes) -> None:
    assert image_size(content) is None


def test_zero_width_image_has_no_dimensions() -> None:
    assert image_size(b"GIF89a" + struct.pack("<HH", 0, 480)) is None
