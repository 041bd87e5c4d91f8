"""Scenario steps for invitation links."""

from __future__ import annotations

import re

from tests.support.database import TECHNOPARK

CONTACT_NAME = "Анна Демидова"
CONTACT_SOURCE = "из списка, загруженного 2 марта 2026 г., Ольга Секретарёва"
ORGANISATION_NAME = TECHNOPARK.short_name


def extract_invitation_code(text: str) -> str:
    """Return the start parameter of the invitation link in a text, or fail the test."""
    match = re.search(r"https://t\.me/\w+\?start=([\w-]{22})(?![\w-])", text)
    assert match, text
    return match[1]
