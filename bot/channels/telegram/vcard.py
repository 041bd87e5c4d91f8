"""Downloads vCard attachments before dispatch, because handlers cannot do network I/O."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.core.delivery.channel import NotDelivered
from bot.core.inbound.events import Incoming, SentFile

if TYPE_CHECKING:
    from bot.channels.telegram.sender import TelegramSender

LARGEST = 50_000
"""Only an embedded photo makes a vCard larger than this."""


async def with_card(speaker: TelegramSender, incoming: Incoming) -> Incoming:
    """Download an attached .vcf file and return a copy of the event with its text.

    Returns the event unchanged if it has no such file, the file is too large or the download fails.
    """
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
