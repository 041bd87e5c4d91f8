"""A reply that is waiting to be sent and can still be superseded by a newer one."""

from __future__ import annotations

from dataclasses import dataclass

from bot.core.inbound.events import ButtonPress, IncomingUpdate
from bot.core.inbound.reply import Reply


@dataclass
class PendingReply:
    """A reply together with its update and the progress of sending it."""

    incoming: IncomingUpdate
    reply: Reply
    waiting_since: float
    """When the user began to wait, in seconds on the rate limiter's clock."""
    has_started: bool = False
    """Whether a call to send it has been made."""
    may_have_arrived: bool = False
    """Whether such a call ended with an unknown result."""
    has_next: bool = False
    """Whether another reply to the same user is waiting behind it."""

    def try_replace_with(self, newer: PendingReply) -> bool:
        """Take over a newer reply's content if nothing is lost; return whether it did.

        This reply must be unsent and for the same chat. Either both answer files of one album, or
        the newer screen would make this one obsolete at once. Otherwise `has_next` is set and the
        caller must send both.
        """
        self.has_next = True
        if self.has_started or self.incoming.chat_id != newer.incoming.chat_id:
            return False
        if not (
            self._is_for_same_album(newer) or (self._is_transient() and newer._is_new_screen())
        ):
            return False
        self.incoming, self.reply, self.has_next = newer.incoming, newer.reply, False
        return True

    def _is_new_screen(self) -> bool:
        return bool(self.reply.rendered.buttons) and not isinstance(
            self.incoming.event, ButtonPress
        )

    def _is_transient(self) -> bool:
        """Return whether the next screen would merely remove this one's buttons."""
        reply = self.reply
        must_be_sent = reply.send_as_new or reply.file or reply.receipt_ids
        return self._is_new_screen() and not (
            must_be_sent or reply.rendered.document or reply.rendered.closing
        )

    def _is_for_same_album(self, newer: PendingReply) -> bool:
        """Only the last reply to an album is needed, since it lists all the files."""
        album = self.incoming.album
        return bool(album) and album == newer.incoming.album
