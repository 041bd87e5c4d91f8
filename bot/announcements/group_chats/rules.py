"""Telegram groups and channels in which the bot can post announcements."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

MAX_NOTIFIED_OFFERS = 5
"""Beyond this many undecided chats, new ones are listed without notifying organisers."""


class ChatKind(StrEnum):
    GROUP = "group"
    CHANNEL = "channel"


class ChatStatus(StrEnum):
    OFFERED = "offered"
    """The bot was added; an organiser has yet to link or decline the chat."""
    LINKED = "linked"
    DECLINED = "declined"
    LEFT = "left"
    """The bot was removed or may no longer post."""


@dataclass(frozen=True)
class GroupChat:
    """A Telegram group or channel."""

    id: int
    """Id of the `people` row that represents the chat in the outbox; not its Telegram id."""
    title: str
    kind: ChatKind
    status: ChatStatus
    added_by_name: str | None = None
    """Who made the bot an administrator. Filled only when the chat is loaded by id."""


@dataclass(frozen=True)
class ChatPost:
    """An announcement's post in one chat."""

    chat: GroupChat
    state: str
    """The outbox state of the message, or "" if none was queued."""
