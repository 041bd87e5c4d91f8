"""Data classes of the fake Telegram. Integer dates are Unix times in seconds.

The field names of `TelegramData` and its contents are stored in telegram.db; those of `Change` and
`LoggedCall` are JSON keys of the control API.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

Json = dict[str, Any]
Now = Callable[[], datetime]
ANONYMOUS_ADMIN_ID = 1_087_968_824
CHANNEL_BOT_ID = 136_817_688
"""The sender of whatever somebody writes in a group in the name of their channel."""


@dataclass
class Person:
    id: int
    first_name: str
    last_name: str = ""
    username: str | None = None
    language_code: str = "ru"
    started: bool = False
    """Whether the user has ever written to the bot in private."""
    blocked: bool = False
    """Whether the user has blocked the bot."""
    deactivated: bool = False
    alerts: list[Json] = field(default_factory=list)

    @property
    def name(self) -> str:
        return f"{self.first_name} {self.last_name}".strip()


@dataclass
class Chat:
    """A private chat with the bot (id = user id), or a group or channel (negative id)."""

    id: int
    kind: str
    """One of private, group, supergroup and channel."""
    title: str = ""
    member_ids: list[int] = field(default_factory=list)
    admin_ids: list[int] = field(default_factory=list)
    """The people who administer it, its owner first."""
    message_ids: list[int] = field(default_factory=list)
    """The messages that people see in it; service messages are left out."""
    read: dict[int, int] = field(default_factory=dict)
    """Id of the last message read, by user id."""
    bot_status: str = "member"
    forbidden_kinds: list[str] = field(default_factory=list)
    """The kinds of files, such as "photo", that only a group's administrators may send."""
    migrated_to: int | None = None
    """Id of the supergroup that replaced this group."""
    is_forum: bool = False
    topic_ids: list[int] = field(default_factory=list)
    closed_topic_ids: list[int | None] = field(default_factory=list)
    """None stands for the General topic, which has no id in the Bot API."""

    @property
    def has_bot(self) -> bool:
        return self.bot_status not in {"left", "kicked"}


@dataclass
class Message:
    message_id: int
    chat_id: int
    sender_id: int
    date: int
    text: str = ""
    """The text, or the caption of an attachment."""
    entities: list[Json] = field(default_factory=list)
    kind: str = "text"
    content: Json = field(default_factory=dict)
    """Additional Bot API fields, such as `photo` or `contact`."""
    inline_keyboard: list[list[Json]] | None = None
    reply_to: int | None = None
    thread_id: int | None = None
    """Its forum topic, or in another supergroup the message that began its chain of replies."""
    is_silent: bool = False
    """Whether it arrived without a sound."""
    edited: int = 0
    """Time of the last text edit; 0 if never edited."""
    deleted: bool = False
    is_deleted_by_user: bool = False
    """Whether a person deleted it, which the Bot API's server does not know until it asks."""


@dataclass
class StoredFile:
    """A file that a person or the bot has sent."""

    file_id: str
    unique_id: str
    path: str
    kind: str
    name: str
    mime: str
    size: int
    content: bytes = field(default=b"", repr=False)


@dataclass
class CallbackQuery:
    """A press of an inline button."""

    id: str
    person_id: int
    chat_id: int
    message_id: int | None
    data: str
    date: int
    answer: Json | None = None
    """The bot's `text`, `show_alert` and, if it gave one, `url`; None until it answers."""


@dataclass
class PendingUpdate:
    """An update that the bot has not acknowledged."""

    update_id: int
    kind: str
    body: Json
    date: int
    sender_id: int
    """Who caused it. One sender's updates reach the webhook in order."""


@dataclass
class Webhook:
    """Webhook settings and the last delivery error. An empty `url` means no webhook."""

    url: str = ""
    secret: str = ""
    max_connections: int = 40
    last_error_date: int = 0
    last_error_message: str = ""


@dataclass
class TelegramData:
    """The state that is saved across restarts."""

    people: dict[int, Person] = field(default_factory=dict)
    chats: dict[int, Chat] = field(default_factory=dict)
    messages: dict[int, Message] = field(default_factory=dict)
    files: dict[str, StoredFile] = field(default_factory=dict)
    presses: dict[str, CallbackQuery] = field(default_factory=dict)
    updates: dict[int, PendingUpdate] = field(default_factory=dict)
    commands: dict[str, list[Json]] = field(default_factory=dict)
    """Command menus by "<scope>|<language>"."""
    descriptions: dict[str, str] = field(default_factory=dict)
    """Texts by "description|<language>" or "short_description|<language>"."""
    menu_button: str = "default"
    """The type of the default menu button."""
    webhook: Webhook = field(default_factory=Webhook)
    allowed_updates: list[str] = field(default_factory=list)
    counters: dict[str, int] = field(default_factory=dict)
    """The last value of each id sequence."""


@dataclass(frozen=True)
class Upload:
    """A file part of a request."""

    name: str
    content: bytes
    mime: str = "application/octet-stream"


@dataclass(frozen=True)
class ApiResponse:
    """A Bot API response, with the network faults that the transport must simulate."""

    status: int
    body: Json
    delay: float = 0.0
    """Seconds to wait before responding."""
    lost: bool = False
    """Whether the connection breaks before the response arrives."""
    unreachable: bool = False
    """Whether the connection cannot be established."""


@dataclass(frozen=True)
class Change:
    """An event that tells open pages what to reload."""

    kind: str
    person_id: int | None = None
    chat_id: int | None = None


@dataclass(frozen=True)
class LoggedCall:
    number: int
    time: datetime
    method: str
    params: dict[str, str]
    status: int
    description: str


@dataclass(frozen=True)
class AcceptedMessage:
    """A bot message that Telegram accepted, even if the response was lost."""

    time: datetime
    chat_id: int
    message_id: int
    text: str


class BotApiError(Exception):
    """A failed Bot API call. `description` is Telegram's wording, including the prefix."""

    def __init__(
        self,
        status: int,
        description: str,
        *,
        retry_after: int | None = None,
        migrated_to: int | None = None,
    ) -> None:
        super().__init__(description)
        self.status = status
        self.description = description
        self.retry_after = retry_after
        self.migrated_to = migrated_to


def bad_request(description: str) -> BotApiError:
    """Build a 400 error worded like the official server's.

    Adds "Bad Request: " and lowercases the first letter, unless the text is an ERROR_CODE.
    """
    is_code = re.match(".[A-Z_]", description)
    if not is_code:
        description = description[:1].lower() + description[1:]
    return BotApiError(400, f"Bad Request: {description}")
