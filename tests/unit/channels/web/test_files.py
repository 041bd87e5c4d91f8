"""The parts in which a browser asks for a recording."""

from __future__ import annotations

import pytest

from bot.channels.web.files import recording_response


@pytest.mark.parametrize(
    ("byte_range", "status", "content"),
    [
        ("bytes=0-", 206, b"OggS"),
        ("bytes=2-", 206, b"gS"),
        ("bytes=1-2", 206, b"gg"),
        ("bytes=3-99", 206, b"S"),
        ("bytes=4-", 200, b"OggS"),
        ("", 200, b"OggS"),
    ],
)
def test_a_range_without_an_end_runs_to_the_last_byte(byte_range: str, status: int, content: bytes):
    response = recording_response(b"OggS", "audio/ogg", byte_range, {})
    assert (response.status_code, response.body) == (status, content)
