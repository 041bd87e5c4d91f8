"""The reply sent after a commit: how it is shown, its files, its effect on live cards."""

from __future__ import annotations

import asyncio
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.core.inbound.events import InGroup, Mailed, Pressed
from bot.threads import call_for_future
from bot.ui.i18n import Language
from bot.ui.parsing.rich_text import words
from bot.ui.parsing.text import LONGEST_MESSAGE
from bot.ui.permissions import Role
from bot.ui.screen import LazyFile, Screen, TextFile

if TYPE_CHECKING:
    from bot.core.inbound.events import Said
    from bot.ui.rendering import Rendered
    from bot.ui.request import Request

_DRAWERS = ThreadPoolExecutor(4, "drawing")
"""Small, because each rendering thread competes with request handling."""


@dataclass(frozen=True)
class Reply:
    """A rendered screen with instructions for the channel that shows it."""

    rendered: Rendered
    kept: bool = False
    """Send a new message instead of editing the one whose button was pressed."""
    paper: TextFile | LazyFile | None = None
    receipts: tuple[int, ...] = ()
    """Queued outbox messages to cancel once this reply has arrived."""
    roles: frozenset[Role] = frozenset()
    """With `language`, selects the command menu that the user should see."""
    language: Language = Language.RU
    lasts: bool = False
    """Later screens must not overwrite this message."""
    renews: bool = False
    """This is the pressed card in its current state, so it may replace a permanent message."""
    moves_on: bool = False
    """Remove the buttons of the message whose button was pressed."""
    refused: bool = False
    """The input was rejected, and the reply starts with the reason."""

    @property
    def live(self) -> str:
        """The encoded callback that renders this live card again; "" for other screens."""
        return self.rendered.live

    @property
    def is_aside(self) -> bool:
        """Whether this is a side note that leaves the previous screen usable."""
        return self.kept and not self.lasts

    def fits_in(self, said: Pressed) -> bool:
        """Return whether the reply can be shown by editing the message that was pressed.

        Files, reply keyboards, long texts and `send_as_new` need a new message. A permanent message
        is replaced only with `edit_in_place`.
        """
        if said.is_on_document and not self.renews:
            return False
        rendered = self.rendered
        is_other_kind = rendered.keys or rendered.closing or rendered.document or self.paper
        return not (self.kept or is_other_kind or said.is_on_file or is_long(rendered))


def is_document(request: Request, answer: Screen, said: Said | None) -> bool:
    """Return whether later screens must not overwrite the message showing `response`.

    That holds for screens marked permanent and for receipts other than live cards. A permanent
    message also stays so when it is refreshed or only its buttons change.
    """
    if answer.permanent or (request.receipts and not answer.live):
        return True
    stays = answer.edit_in_place or not answer.paragraphs
    return stays and isinstance(said, Pressed) and said.is_on_document


def note_screen(request: Request, said: Said, reply: Reply) -> None:
    """Record how a reply changes the live cards in an organiser's or secretary's chat.

    An edited message starts or stops being a live card, so that a refresh cannot overwrite another
    screen. A reply to a message or command marks earlier cards as having lost their buttons. Does
    nothing for other users.
    """
    is_alone = isinstance(said, InGroup | Mailed) or not reply.rendered.html
    is_alone |= reply.is_aside and not isinstance(said, Pressed)
    if is_alone or not request.actor.roles & {Role.ORGANISER, Role.SECRETARY}:
        return
    cards, person = request.store.live_cards, request.actor.id
    if not isinstance(said, Pressed):
        cards.strip(person)
    elif said.message_id is None or not reply.fits_in(said):
        return
    elif reply.live:
        shown = reply.rendered.digest()
        cards.open(person, said.message_id, reply.live, shown=shown, now=request.now)
    else:
        cards.leave(person, said.message_id)


def is_long(rendered: Rendered) -> bool:
    """Return whether the text, in UTF-16 units, is too long for one Telegram message."""
    return len(words(rendered.html).encode("utf-16-le")) // 2 > LONGEST_MESSAGE


async def files_of(paper: TextFile | LazyFile) -> list[tuple[str, bytes]]:
    """Return (name, content) for a file, preceded by any files chained before it.

    Raises:
        DocxError: If a Word document cannot be rendered now.
    """
    if isinstance(paper, TextFile):
        return [(paper.name, paper.content.encode())]
    earlier = await files_of(paper.first) if paper.first else []
    return [*earlier, (paper.name, await drawn(paper))]


async def drawn(drawing: LazyFile) -> bytes:
    """Render a file in a dedicated thread pool, so reads of stored files need not wait."""
    return await asyncio.get_running_loop().run_in_executor(
        _DRAWERS, call_for_future, drawing.render
    )
