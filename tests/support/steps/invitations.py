"""Scenario steps for invitation links."""

from __future__ import annotations

import re


def extract_invitation_code(text: str) -> str:
    """Return the start parameter of the invitation link in a text, or fail the test."""
    match = re.search(r"https://t\.me/\w+\?start=([\w-]{22})(?![\w-])", text)
    assert match, text
    return match[1]
