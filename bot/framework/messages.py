"""The kinds of message that are queued in the outbox."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime
from enum import Enum, auto
from typing import TYPE_CHECKING, Any, ClassVar, Protocol

from bot.framework.permissions import Permission
from bot.framework.records.models import Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import Screen, Text
from bot.lib.refusal import require_target

if TYPE_CHECKING:
    from bot.framework.request import Context, Request


class Sound(Enum):
    """When a message makes a sound in Telegram."""

    IN_WORKING_HOURS = auto()
    ALWAYS = auto()
    """For a code, a hall message or a problem."""
    NEVER = auto()


class SentMessage(Protocol):
    """A message that came through the outbox and now stands in a chat."""

    @property
    def kind(self) -> str:
        """The name of its `MessageKind`."""

    @property
    def subject(self) -> Subject:
        """What it is about."""

    @property
    def key(self) -> str:
        """The `key` with which it was queued."""

    @property
    def queued_at(self) -> datetime:
        """When its words were written. It may have been sent hours later."""

    @property
    def body(self) -> str:
        """Its stored content; "" once that has been erased."""


def load_sent(message: SentMessage) -> RenderedScreen:
    """Return a message as it was sent. Raises Refusal if its content has been erased."""
    return RenderedScreen.from_json(require_target(message.body or None))


@dataclass(frozen=True)
class MessageKind:
    """A kind of queued message. Declare it as a constant; nothing else registers it."""

    DECLARED: ClassVar[dict[str, MessageKind]] = {}

    name: str
    """The unique name under which the outbox stores the kind."""
    permission: Permission | None = field(default=None, kw_only=True)
    """What a person needs, at the moment of sending, to get the message.

    By default that is the right to open the card of its record, or READ if it has no card. Give
    MANAGE to a message for staff, and PUBLIC to one that must reach somebody who has lost their
    rights, such as "You are no longer an organiser".
    """
    before_send: Callable[[Context, int, Subject], bool | Screen] | None = None
    """Decides at the last moment whether to send a message, or gives a screen to send instead.

    The arguments are the context, the recipient's id and the subject. It runs when the message is
    taken from the outbox, perhaps hours after it was queued, and must not write. A Refusal drops
    the message too. Messages of such a kind must be about a record. It need not check rights.
    """
    before_email: Callable[[Context, int, Subject], bool | Screen] | None = None
    """Takes the place of `before_send` if the message goes by email, which may have to say less."""
    is_bulk: bool = False
    """Whether such messages let all others go first."""
    keeps_old_values: bool = False
    """Whether it may quote what was edited since, and so is recalled when old values are erased."""
    is_reminder: bool = False
    """Whether the bot leaves it out for somebody who has had the record's notice that day."""
    sound: Sound = Sound.IN_WORKING_HOURS
    redraw: Callable[[Request, Any], Screen | None] | None = None
    """Makes a sent message follow its record. Given the reader and the record, it builds it anew.

    Use the function that built the message: another would change its words unnoticed. If it returns
    None, the message becomes the record's card, as it would after an answer.
    """
    news: Callable[[Request, Any], Text | None] = lambda _request, _record: None
    """Returns what the message tells beyond its record, such as "See you on Tuesday".

    That stays above the title when the message becomes the record's card.
    """
    is_whole_card: bool = False
    """Whether it says all that the notice does, so that earlier such messages shrink to a line."""
    keeps_words: bool = False
    """Whether it is its reader's to keep, as a result is, even after a loss of rights.

    It changes only by `Context.remark_on_cards` and its own `restate`.
    """
    restate: Callable[[Request, SentMessage], Screen | None] | None = None
    """Takes the place of `redraw` where the message's key or sent words are needed.

    If it returns None, the message stays as it was sent.
    """

    def __post_init__(self) -> None:
        if self.DECLARED.setdefault(self.name, self) is not self:
            raise ValueError(f"The message kind {self.name!r} is declared twice")


RECEIPT = MessageKind("receipt", sound=Sound.ALWAYS)
"""The copy of a vote's receipt that is sent if the direct reply does not arrive."""
ERROR_NOTICE = MessageKind("error notice", permission=Permission.MANAGE, sound=Sound.ALWAYS)
"""Tells the organisers of a technical problem."""
