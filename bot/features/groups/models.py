"""The Telegram groups and channels of the cluster, and what happens in them."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum


class ChatProblem(StrEnum):
    """Why the bot cannot post."""

    REMOVED = "removed"
    """It was removed from the chat, or lost the right to write."""
    TOPIC = "topic"
    """The topic is closed or deleted."""
    REFUSED = "refused"
    """Telegram refused a post for another reason."""


@dataclass(frozen=True, kw_only=True)
class GroupChat:
    """A group or channel that is connected to a body, or once was."""

    id: int
    """The id of the `people` row that stands for the chat in the outbox; not its Telegram id."""
    title: str
    body_id: int
    """The body whose events it gets, which may have been deleted since."""
    topic_id: int | None = None
    """The forum topic for new posts; None for the general one."""
    is_connected: bool = True
    """Whether it gets new posts. Edits and recalls reach the old ones in any case."""
    problem: ChatProblem | None = None
    """Why posting failed; it is cleared when staff try again or a post arrives."""


@dataclass(frozen=True)
class GroupCommand:
    """A command in a group or channel. Adding a bot, or replying to it, counts as its "/help"."""

    name: str
    title: str
    """The title of the chat."""
    bot_username: str = ""
    """The bot named in "/command@bot"; "" if none was."""
    code: str = ""
    """What follows "/start". The words after other commands are not kept."""
    topic_id: int | None = None
    is_by_admin: bool | None = False
    """Whether an administrator sent it; None if Telegram did not say. Checked only for a code."""
    is_by_other_chat: bool = False
    """Whether somebody wrote in the name of their channel, which hides who they are."""
    is_reply: bool = False
    """Whether it is really a reply to one of the bot's messages. Its words are not kept."""


@dataclass(frozen=True)
class GroupPress:
    """A press of a button under a post. The post is shared, so the answer is only a pop-up."""

    data: str
    query_id: str
    shown_at: datetime | None = field(default=None, compare=False)


@dataclass(frozen=True)
class ChatMembership:
    """The bot's rights in a group or channel have changed."""

    title: str
    is_channel: bool
    can_post: bool


@dataclass(frozen=True)
class ChatUpgrade:
    """A group has become a supergroup with another id."""

    new_chat_id: int


GroupEvent = GroupCommand | GroupPress | ChatMembership | ChatUpgrade
