"""Channel-independent types for what users send: messages, files, button presses."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from enum import Enum, auto
from hashlib import sha256

from bot.features.groups.models import GroupEvent
from bot.framework.callbacks import is_marked_permanent
from bot.framework.feature import Command, Quote, SourceEmail
from bot.framework.forms.draft import Draft
from bot.framework.request import Sender
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS

MAX_RICH_TEXT_CHARS = 40_000
"""Telegram's 32,768 characters of a rich message, with room for list numbers and tabs."""


@dataclass(frozen=True)
class ButtonPress:
    """A button was pressed under one of the bot's messages."""

    data: str
    """The encoded callback."""
    query_id: str
    """The id with which Telegram's callback query is answered."""
    message_id: int | None = None
    is_on_file: bool = False
    """Whether the message contains a file."""
    shown_at: datetime | None = field(default=None, compare=False)
    """When the message got its current buttons, if the channel knows."""
    keyboard: tuple[tuple[str, ...], ...] = field(default=(), compare=False, repr=False)
    """The data of those buttons, row by row."""

    @property
    def is_on_permanent(self) -> bool:
        """Whether the message is permanent: another screen must not overwrite it."""
        return is_marked_permanent(self.data)


@dataclass(frozen=True)
class RepliedTo:
    """The bot message that a user replies to."""

    message_id: int
    text: str
    buttons: tuple[str, ...] = ()
    """The encoded callbacks of its buttons."""
    is_excerpt: bool = False
    """Whether `text` is a part that the user selected."""


@dataclass(frozen=True)
class Paste:
    """All the parts of a long text that have come so far."""

    text: str
    html: str
    draft: Draft | None
    """The open form as it was before the first part."""
    is_cut: bool = False
    """Whether it has grown too long, so that the latest parts are missing."""


@dataclass(frozen=True)
class TextMessage:
    """A text typed in a chat or into a field of the web page."""

    text: str
    sent_at: datetime = field(default=datetime.min.replace(tzinfo=UTC), compare=False)
    html: str = field(default="", compare=False)
    """The same text with its formatting."""
    target: str = field(default="", compare=False, kw_only=True)
    """The encoded `TextInput.target` if it was entered in a screen's own web field."""
    replied_to: RepliedTo | None = field(default=None, compare=False)
    forwarded_from: str | None = field(default=None, compare=False)
    """The name of the person or chat that wrote it, if it was forwarded."""
    written_at: datetime | None = field(default=None, compare=False, kw_only=True)
    """When its author wrote it in Telegram. A forwarded "tomorrow" counts from then."""
    is_rich: bool = field(default=False, compare=False, kw_only=True)
    """Whether it came as a rich message, which Telegram lets be longer than others."""
    files: tuple[FileMessage, ...] = field(default=(), compare=False, kw_only=True)
    """The pictures and files inside a rich message."""
    paste: Paste | None = field(default=None, compare=False, kw_only=True)
    """The whole text so far, if this is a later part of a long one that the client has cut."""


@dataclass(frozen=True)
class FileMessage:
    """A document, photo or recording sent by a user."""

    reference: str
    """The kind and Telegram's id of the file, such as "photo:<file id>".

    The other kinds are document, voice, audio, video and video_note.
    """
    name: str
    size: int
    """The size in bytes."""
    caption: str = field(default="", compare=False)
    """The text under the file, as Telegram HTML."""
    album: str = field(default="", compare=False)
    """The id shared by the files of an album, which arrive separately; otherwise ""."""
    rejection_key: str | None = None
    """The locale key of the reason why a file from a web form is not accepted."""
    replied_to: RepliedTo | None = field(default=None, compare=False)
    forwarded_from: str | None = field(default=None, compare=False)
    written_at: datetime | None = field(default=None, compare=False, kw_only=True)


@dataclass(frozen=True)
class FormPost:
    """All fields of a form, sent at once from its web page."""

    form_name: str
    subject: int
    version: int
    """The `Draft.version` that the page showed."""
    texts: Mapping[str, str]
    """Raw input by question key. A question that is absent keeps its answer."""
    files: Mapping[str, Sequence[FileMessage]]
    removed: Sequence[str]
    """References of saved files to take out of the draft."""
    saves_only: bool
    """Whether the user pressed the button that saves the draft without submitting it."""


@dataclass(frozen=True)
class EmailReceived:
    """An incoming email. It never counts as a button press or an answer to a form."""

    text: str
    source: SourceEmail
    files: str
    """The references of its attachments, separated by spaces."""
    quote: Quote
    """Our email that it replies to."""


class ContentKind(Enum):
    CONTACT = auto()
    LOCATION = auto()
    POLL = auto()
    CHECKLIST = auto()
    STICKER = auto()
    OTHER = auto()


@dataclass(frozen=True)
class OtherContent:
    """A message that is neither a text nor a file. It can only be sent on to the organisers."""

    kind: ContentKind = ContentKind.OTHER
    text: str = ""
    """What can be read of it, such as a name and a telephone number, as plain text."""
    phone: str = ""
    """The number of a contact, which can answer a form's question about a telephone."""
    replied_to: RepliedTo | None = field(default=None, compare=False)
    forwarded_from: str | None = field(default=None, compare=False)


@dataclass(frozen=True)
class MessageEdit:
    """A user edited an earlier message."""

    message: TextMessage
    """Its new text or caption, without any command before it."""


@dataclass(frozen=True)
class ReachabilityChange:
    """A user blocked or unblocked the bot."""

    is_reachable: bool


InboundEvent = (
    Command
    | ButtonPress
    | TextMessage
    | FileMessage
    | FormPost
    | EmailReceived
    | OtherContent
    | MessageEdit
    | ReachabilityChange
    | GroupEvent
)


@dataclass(frozen=True)
class IncomingUpdate:
    """An event with its sender and the chat that it came from."""

    update_id: int
    """The id by which an update that is delivered twice is recognised."""
    chat_id: int
    sender: Sender
    event: InboundEvent
    is_from_web: bool = field(default=False, compare=False)
    message_id: int = field(default=0, compare=False, kw_only=True)
    """The id of the private chat's message that was sent or edited; 0 for any other event."""

    @property
    def is_from_group(self) -> bool:
        return isinstance(self.event, GroupEvent)

    @property
    def album(self) -> str:
        """The album id if the event is a file in an album; otherwise ""."""
        if isinstance(self.event, FileMessage):
            return self.event.album
        return ""


def derive_update_id(key: str) -> int:
    """Hash a key into an update id that fits a BIGINT, for a channel without ids of its own."""
    return int.from_bytes(sha256(key.encode()).digest()[:7])


def max_text_length(event: InboundEvent) -> int:
    """Return the greatest `text_length` that is accepted."""
    if isinstance(event, TextMessage) and event.is_rich:
        return MAX_RICH_TEXT_CHARS
    return MAX_MESSAGE_UTF16_UNITS


def text_length(event: InboundEvent | None) -> int:
    """Return the number of characters in a message, caption or command argument; 0 for others."""
    match event:
        case TextMessage(text=text) | Command(payload=text) | MessageEdit(TextMessage(text=text)):
            return len(text)
        case FileMessage(caption=caption):
            return len(strip_html(caption))
    return 0
