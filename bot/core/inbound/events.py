"""One plain fact: who did what, and where, in whatever messenger."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import UTC, datetime

from bot.address import Address
from bot.ui.callbacks import is_lasting
from bot.ui.feature import ChatMembership, Command
from bot.ui.parsing.rich_text import words
from bot.ui.request import ForwardedFrom, Sender


@dataclass(frozen=True)
class Pressed:
    """A button was pressed under a message of ours, which may hold a file.

    `shown_at` is when the message got its present buttons, where the messenger still knows.
    """

    data: str
    query_id: str
    message_id: int | None = None
    is_on_file: bool = False
    shown_at: datetime | None = field(default=None, compare=False)

    @property
    def is_on_document(self) -> bool:
        """Whether the message is a document for its reader: no press edits its words away."""
        return is_lasting(self.data)


@dataclass(frozen=True)
class RepliedTo:
    """A message of ours to which a person replies: its words, and the data of its buttons."""

    message_id: int
    text: str
    buttons: tuple[str, ...] = ()


@dataclass(frozen=True)
class Typed:
    """A text message; `html` is the same text with its formatting.

    `speaker` is who wrote it, where it was forwarded. What `is_sought` was written into a field for
    a search. `asked` is the version of the form in whose field it stood, 0 for none; a chat cannot
    tell.
    """

    text: str
    sent_at: datetime = field(default=datetime.min.replace(tzinfo=UTC), compare=False)
    html: str = field(default="", compare=False)
    message_id: int = field(default=0, compare=False)
    replied_to: RepliedTo | None = field(default=None, compare=False)
    speaker: ForwardedFrom | None = field(default=None, compare=False)
    is_sought: bool = field(default=False, compare=False)
    asked: int | None = field(default=None, compare=False)


@dataclass(frozen=True)
class SharedContact:
    """A contact; `owner` is the account that it belongs to, where the messenger knows.

    `card` is the same contact as a vCard.
    """

    phone: str
    owner: Address | None
    card: str = field(default="", compare=False)


@dataclass(frozen=True)
class SentFile:
    """A document or photo; `reference` is "document:<file id>" or "photo:<file id>".

    `size` is in bytes, `caption` is HTML. The files of an album arrive as separate messages with
    the same `album`. `card` is what stands in the file, where that is a visiting card. `asked` is
    as in a text.
    """

    reference: str
    name: str
    size: int
    caption: str = field(default="", compare=False)
    album: str = field(default="", compare=False)
    message_id: int = field(default=0, compare=False)
    card: str = field(default="", compare=False)
    asked: int | None = field(default=None, compare=False)


@dataclass(frozen=True)
class Mailed:
    """A letter: it presses nothing and answers no open form, whatever it says.

    `name` is what it calls itself, `files` are references to what it brought.
    """

    text: str
    name: str
    subject: str
    files: tuple[str, ...] = ()
    replied_to: RepliedTo = RepliedTo(0, "")


@dataclass(frozen=True)
class Unreadable:
    """A message that answers nothing: a sticker, a voice message, a place."""


@dataclass(frozen=True)
class Edited:
    """An earlier message was changed; `now` is what it says since, if it could be an answer."""

    now: Typed | SentFile | None = None


@dataclass(frozen=True)
class Reached:
    """The person blocked the bot, or let it back in."""

    can_be_written_to: bool


@dataclass(frozen=True)
class InGroup:
    """A command in a group, which is answered with a link to the private chat.

    `bot` is the name of the bot that it was meant for, if one was written.
    """

    bot: str = ""


Said = (
    Command
    | Pressed
    | Typed
    | SharedContact
    | SentFile
    | Mailed
    | Unreadable
    | Edited
    | Reached
    | InGroup
    | ChatMembership
)


@dataclass(frozen=True)
class Incoming:
    """One fact: `sender` did `said` in `chat_id`, which may be a page."""

    update_id: int
    chat_id: int
    sender: Sender
    said: Said
    by_page: bool = field(default=False, compare=False)

    @property
    def album(self) -> str:
        """The album that this is a part of, or nothing."""
        return self.said.album if isinstance(self.said, SentFile) else ""


def text_length(said: Said | None) -> int:
    """Return the number of characters in a message, caption or command argument; 0 for others."""
    match said:
        case Typed(text=text) | Mailed(text=text) | Command(payload=text):
            return len(text)
        case SentFile(caption=caption):
            return len(words(caption))
        case Edited(now=message):
            return text_length(message)
    return 0
