"""Consent to the processing of personal data."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256

from bot.address import EMAIL, TELEGRAM

CONSENT_VERSIONS = {TELEGRAM: "2026-11", EMAIL: "2026-12"}
"""Version of the consent text, by channel.

Any change to the text in `locales/` needs a new version (152-FZ, art. 9).
"""


@dataclass(frozen=True)
class Consent:
    """A person's consent to one version of the text, given on one channel."""

    version: str
    language: str
    sha256: str
    """Hash of the exact text that was shown."""
    agreed_at: datetime
    channel: str = TELEGRAM


def hash_consent_text(text: str) -> str:
    """Return the SHA-256 of the text as 64 hexadecimal digits."""
    return sha256(text.encode()).hexdigest()
