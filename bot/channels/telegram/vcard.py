"""Visiting cards that come as files: a few lines of text, read before the message is decided."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.core.delivery.channel import NotDelivered
from bot.core.inbound.events import Incoming, SentFile

if TYPE_CHECKING:
    from bot.channels.telegram.sender import TelegramSender

LARGEST = 50_000
"""Photos make cards large; one of this size has said all that it says in words."""


async def with_card(speaker: TelegramSender, incoming: Incoming) -> Incoming:
    """Return the fact with the text of its card; without it when the file cannot be had."""
    said = incoming.said
    if not isinstance(said, SentFile) or not said.name.lower().endswith(".vcf"):
        return incoming
    if said.size > LARGEST:
        return incoming
    try:
        content = await speaker.fetch(said.reference)
    except NotDelivered:
        return incoming
    return replace(incoming, said=replace(said, card=_decode(content)))


def _decode(content: bytes) -> str:
    """Decode as UTF-8, or else as windows-1251, which Outlook uses on Russian Windows."""
    try:
        return content.decode()
    except UnicodeDecodeError:
        return content.decode("windows-1251", errors="replace")
