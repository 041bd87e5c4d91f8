"""The interface between the outbox and a channel, and the ways in which sending fails."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Protocol

from bot.framework.rendered import RenderedScreen
from bot.lib.address import Address


class SendOutcome(StrEnum):
    """The result of a call to a channel, as stored in `outbox_attempts.outcome`."""

    DONE = "done"
    NOT_SENT = "not_sent"
    """A temporary failure, after which the message has certainly not arrived."""
    MAYBE_SENT = "maybe_sent"
    """The message may have arrived, so a retry is marked as a possible duplicate."""
    RECIPIENT_GONE = "recipient_gone"
    """The recipient has blocked the bot, or the address does not exist."""
    REJECTED = "rejected"
    """The request itself was rejected; a retry would not help."""
    UNAUTHORISED = "unauthorised"
    """The channel rejected the bot's credentials."""
    CONFLICT = "conflict"
    """Something else is receiving updates with the same bot token."""


PERMANENT_OUTCOMES = frozenset({SendOutcome.RECIPIENT_GONE, SendOutcome.REJECTED})
"""Failures of one message or recipient, which a retry would not change."""


@dataclass(frozen=True)
class SendFailure:
    """Why a message was not delivered, or may not have been."""

    outcome: SendOutcome
    retry_after: float | None = None
    """The seconds that the channel asked us to wait, if it did."""
    new_chat_id: int | None = None
    """The new id of a Telegram group that has migrated."""
    detail: str = ""
    """The channel's own error text, short and safe to log."""
    reason: str = ""
    """Our description of the failure, for delivery reports or the operator."""
    sent_message_ids: tuple[int, ...] = ()
    """The parts of a multi-message delivery that were sent before the failure."""
    is_recipient_refused: bool = False
    """Whether a working server refused this recipient, perhaps only for now."""
    is_outage: bool = False
    """Whether the channel has paused itself, so that every message waits."""


class DeliveryError(Exception):
    """A call to a channel failed, or its result is unknown. The message is safe to log."""

    def __init__(self, failure: SendFailure) -> None:
        super().__init__(f"{failure.outcome}: {failure.detail}")
        self.failure = failure


class Pause(Protocol):
    """An outage for which a channel has stopped sending."""

    @property
    def since(self) -> datetime:
        """When the failures began."""

    @property
    def retry_at(self) -> datetime:
        """When the channel takes a message again, to see whether the outage is over."""


class Channel(Protocol):
    """A transport for outbox messages, such as Telegram or email.

    Every method raises DeliveryError on failure. Reporting successes and "retry after" responses to
    the rate limiter is up to the channel.
    """

    name: str
    """The `Address.channel` of the addresses that it serves."""

    async def deliver(
        self, to: Address, rendered: RenderedScreen, *, repeat_mark: str = "", delivery_id: int = 0
    ) -> tuple[int, ...]:
        """Send a screen as new messages and return the ids of those that can be edited.

        `repeat_mark` is a text that warns of a possible duplicate, or "". `delivery_id` is the id
        in the outbox, which is the same for every attempt.
        """

    async def edit(self, to: Address, message_id: int, rendered: RenderedScreen) -> int:
        """Replace the text of a sent message and return its id."""

    async def withdraw(self, to: Address, message_id: int, rendered: RenderedScreen) -> int:
        """Delete a message or, failing that, replace its text with `rendered`.

        Returns the id of the message that remains, or 0 if it was deleted.
        """
