"""A group or a channel in which the bot is administrator, and whether announcements go there."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

MOST_WAITING = 5
"""So many chats may wait for a decision with a card for each; more are only in the list."""


class ChatKind(StrEnum):
    GROUP = "group"
    CHANNEL = "channel"


class ChatStatus(StrEnum):
    """Whether announcements may go there: asked, allowed, refused; or the bot is out."""

    OFFERED = "offered"
    LINKED = "linked"
    DECLINED = "declined"
    LEFT = "left"


@dataclass(frozen=True)
class Chat:
    """A chat; `id` is its row as an addressee of the outbox.

    `brought_by_name` is the organiser who made the bot administrator there.
    """

    id: int
    title: str
    kind: ChatKind
    status: ChatStatus
    brought_by_name: str = ""


@dataclass(frozen=True)
class Post:
    """An announcement in a chat: `state` is that of its message, "" before it is sent."""

    chat: Chat
    state: str


def is_news(known: Chat | None, *, can_post: bool) -> bool:
    """Tell whether organisers must decide about a chat: it is new, or the bot has come back."""
    return can_post and (known is None or known.status is ChatStatus.LEFT)


def is_loss(known: Chat | None, *, can_post: bool) -> bool:
    """Tell whether a chat has just been lost."""
    return not can_post and known is not None and known.status is not ChatStatus.LEFT
