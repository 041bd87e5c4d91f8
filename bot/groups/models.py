"""The Telegram groups and channels in which the bot can post."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class ChatStatus(StrEnum):
    OFFERED = "offered"
    """The bot was added; staff have yet to link or decline the chat."""
    LINKED = "linked"
    DECLINED = "declined"
    LEFT = "left"
    """The bot was removed or may no longer post."""


@dataclass(frozen=True)
class GroupChat:
    id: int
    """That of the `people` row which stands for the chat in the outbox; not its Telegram id."""
    title: str
    kind: str
    """Either "group" or "channel"."""
    status: ChatStatus
