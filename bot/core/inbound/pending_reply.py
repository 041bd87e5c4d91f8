"""An answer that is on its way: a later one may take its place as long as it waits."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.core.inbound.events import Pressed

if TYPE_CHECKING:
    from bot.core.inbound.events import Incoming
    from bot.core.inbound.reply import Reply


@dataclass
class Saying:
    """What is said to an update, to somebody who has waited `since` then.

    `has_begun` once a call was made for it, `may_be_there` once nobody knows whether one got
    through. `has_follower` when more waits to be said to the same person.
    """

    incoming: Incoming
    reply: Reply
    since: float
    has_begun: bool = False
    may_be_there: bool = False
    has_follower: bool = False

    def gives_way_to(self, later: Saying) -> bool:
        """Say the later answer in place of this one, if nothing is lost by that; else False."""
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
        """Tell whether the next screen would only take this one's buttons away."""
        reply = self.reply
        lasts = reply.kept or reply.paper or reply.receipts
        return self._is_screen() and not (
            lasts or reply.rendered.document or reply.rendered.closing
        )

    def _is_of_the_album_of(self, later: Saying) -> bool:
        """Tell whether both answer files of one album: the last answer names them all."""
        album = self.incoming.album
        return bool(album) and album == later.incoming.album
