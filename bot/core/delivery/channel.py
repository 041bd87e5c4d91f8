"""What the core asks of a channel, and how a channel says that it failed."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    from bot.address import Address
    from bot.ui.rendering import Rendered


class Outcome(StrEnum):
    """What became of a call to the messenger; `attempts.outcome` keeps these words."""

    DONE = "done"
    SURELY_NOT_SENT = "surely_not_sent"
    MAYBE_SENT = "maybe_sent"
    RECIPIENT_GONE = "recipient_gone"
    PAYLOAD_BAD = "payload_bad"
    TOKEN_BAD = "token_bad"  # noqa: S105 - the name of an outcome
    SECOND_INSTANCE = "second_instance"


@dataclass(frozen=True)
class Failure:
    """Why a message did not arrive, or may not have.

    `retry_after` is the pause in seconds that the messenger asked for. `moved_to` is the number
    under which a group goes on. `detail` is the messenger's sentence, short and safe to log; `why`
    says it in our words, for a report or for the operator. `arrived` are the ids of messages that
    went out before the failure.
    """

    outcome: Outcome
    retry_after: float | None = None
    moved_to: int | None = None
    detail: str = ""
    why: str = ""
    arrived: tuple[int, ...] = ()


class NotDelivered(Exception):  # noqa: N818 - an answer with a class, not a bug
    """The messenger did not do what was asked, or nobody knows whether it did."""

    def __init__(self, failure: Failure) -> None:
        """Keep the failure; the text is safe to log."""
        super().__init__(f"{failure.outcome}: {failure.detail}")
        self.failure = failure


class Channel(Protocol):
    """What the outbox asks of a messenger; a call that fails raises NotDelivered.

    `name` is the channel of the addresses that it serves.
    The channel tells the pacing what got through and what was refused.
    """

    name: str

    async def send_all(
        self, to: Address, rendered: Rendered, *, repeat_mark: str = "", notice: int = 0
    ) -> tuple[int, ...]:
        """Send a screen as new messages and return the ids of those that can be changed later.

        `notice` is its row in the outbox, the same however often it is tried.
        """

    async def replace(self, to: Address, message_id: int, rendered: Rendered) -> int:
        """Replace the text of a message; return its id."""

    async def take_back(self, to: Address, message_id: int, rendered: Rendered) -> int:
        """Delete a message, or replace its text; return the id of the message that is left."""
