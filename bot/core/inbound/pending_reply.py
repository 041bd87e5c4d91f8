"""A reply that is waiting to be sent and can still be superseded by a newer one."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.core.inbound.events import Pressed

if TYPE_CHECKING:
    from bot.core.inbound.events import Incoming
    from bot.core.inbound.reply import Reply


@dataclass
class Saying:
    """A reply together with its update and the progress of sending it."""

    incoming: Incoming
    reply: Reply
    since: float
    """When the user began to wait, in seconds on the rate limiter's clock."""
    has_begun: bool = False
    """Whether a call to send it has been made."""
    may_be_there: bool = False
    """Whether such a call ended with an unknown result."""
    has_follower: bool = False
    """Whether another reply to the same user is waiting behind it."""

    def gives_way_to(self, later: Saying) -> bool:
        """Take over a newer reply's content if nothing is lost; return whether it did.

        This reply must be unsent and for the same chat. Either both answer files of one album, or
        the newer screen would make this one obsolete at once. Otherwise `has_next` is set and the
        caller must send both.
        """
        self.has_follower = True
        if self.has_begun or self.incoming.chat_id != later.incoming.chat_id:
            return False
        if not (self._is_of_the_album_of(later) or (self._is_passing() and later._is_screen())):
            return False
        self.incoming, self.reply, self.has_follower = later.incoming, later.reply, False
        return True

    def _is_screen(self) -> bool:
        return bool(self.reply.rendered.buttons) and not isinstance(self.incoming.said, Pressed)

    def _is_passing(self) -> bool:
        """Return whether the next screen would merely remove this one's buttons."""
        reply = self.reply
        lasts = reply.kept or reply.paper or reply.receipts
        return self._is_screen() and not (
            lasts or reply.rendered.document or reply.rendered.closing
        )

    def _is_of_the_album_of(self, later: Saying) -> bool:
        """Only the last reply to an album is needed, since it lists all the files."""
        album = self.incoming.album
        return bool(album) and album == later.incoming.album
