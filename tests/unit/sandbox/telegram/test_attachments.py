"""Reading image dimensions from file headers."""

from __future__ import annotations

import struct
from io import BytesIO

import pytest
from PIL import Image

from bot.sandbox.telegram.api_objects import image_size
from tests.support.scripted_bot import make_png


def make_image(image_format: str) -> bytes:
    content = BytesIO()
    Image.new("L", (640, 480)).save(content, image_format)
    return content.getvalue()


JPEG = make_image("JPEG")
GIF = make_image("GIF")


@pytest.mark.parametrize("image", [make_png(640, 480), JPEG, GIF], ids=["PNG", "JPEG", "GIF"])
def test_dimensions_are_read_from_the_header(image: bytes) -> None:
    assert image_size(image) == (640, 480)


@pytest.mark.parametrize("content", [b"", b"%PDF-1.7", JPEG[:8], make_png(640, 480)[:17], GIF[:7]])
def test_truncated_or_non_image_file_has_no_dimensions(content: bytes) -> None:
    assert image_size(content) is None


def test_zero_width_image_has_no_dimensions() -> None:
    assert image_size(b"GIF89a" + struct.pack("<HH", 0, 480)) is None
