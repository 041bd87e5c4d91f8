"""Channel-independent addresses of people and chats."""

from __future__ import annotations

from typing import NamedTuple

TELEGRAM = "telegram"
EMAIL = "email"


class Address(NamedTuple):
    """Identifies a sender or recipient. Signed cookies and links depend on the field order."""

    channel: str
    """TELEGRAM or EMAIL."""
    value: str
    """A Telegram user or chat id in decimal, or a lower-case email address."""


def email_address(email: str) -> Address:
    """Return the Address for an email, stripped and lower-cased but not validated."""
    return Address(EMAIL, email.strip().lower())


def telegram_address(telegram_id: int) -> Address:
    """Return the Address for a Telegram user id or chat id."""
    return Address(TELEGRAM, str(telegram_id))
