"""Where a reply appears in a chat, and what becomes of the messages above it."""

from __future__ import annotations

from enum import Enum, auto


class ReplyKind(Enum):
    """Whether a reply replaces the pressed message or follows it, and whether it then stays.

    A *permanent* message is never overwritten by another screen: its buttons answer below it.
    Notices from the outbox are permanent too. What the user has typed is always answered in a new
    message, and the screen above then loses its buttons, unless the answer is a note.
    """

    STEP = auto()
    """It takes the place of the pressed message, unless that is permanent."""
    RECEIPT = auto()
    """It is placed like a step, and is then permanent."""
    CARD = auto()
    """It is the pressed message drawn anew, so it replaces even a permanent one, which stays so."""
    SECRET_CARD = auto()
    """It is a card that may show a secret choice, so an old one that cannot be edited is erased."""
    OUTCOME = auto()
    """It replaces the pressed message as a card does, and is then permanent."""
    HANDOUT = auto()
    """It is a new, permanent message, such as a link or a file to pass on."""
    NOTE = auto()
    """It is a new message that leaves the screen above as it is, with its buttons."""
    PERMANENT_NOTE = auto()
    """It is a note that is permanent."""

    @property
    def is_permanent(self) -> bool:
        """Whether it makes its message permanent."""
        return self in {
            ReplyKind.RECEIPT,
            ReplyKind.OUTCOME,
            ReplyKind.HANDOUT,
            ReplyKind.PERMANENT_NOTE,
        }

    @property
    def redraws(self) -> bool:
        """Whether it replaces the pressed message even if that is permanent."""
        return self in {ReplyKind.CARD, ReplyKind.SECRET_CARD, ReplyKind.OUTCOME}

    @property
    def is_note(self) -> bool:
        return self in {ReplyKind.NOTE, ReplyKind.PERMANENT_NOTE}

    @property
    def needs_new_message(self) -> bool:
        return self.is_note or self is ReplyKind.HANDOUT

    def as_note(self) -> ReplyKind:
        """Return the kind of note that is permanent if this kind is."""
        if self.is_permanent:
            return ReplyKind.PERMANENT_NOTE
        return ReplyKind.NOTE
