"""What is said after the commit, and which cards an organiser then sees."""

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
"""Few: each takes a turn from whoever is answered."""


@dataclass(frozen=True)
class Reply:
    """What is said after the commit.

    `roles` and `language` tell which command menu the person should see. `receipts` are messages of
    the outbox that this answer makes needless. One that `lasts` is a document, one that `renews`
    shows the pressed card as it is; one that `moves_on` leaves the pressed message without buttons.
    One that is `refused` begins with the reason why nothing was taken.
    """

    rendered: Rendered
    kept: bool = False
    paper: TextFile | LazyFile | None = None
    receipts: tuple[int, ...] = ()
    roles: frozenset[Role] = frozenset()
    language: Language = Language.RU
    lasts: bool = False
    renews: bool = False
    moves_on: bool = False
    refused: bool = False

    @property
    def live(self) -> str:
        """The data of the button that shows a live card again."""
        return self.rendered.live

    @property
    def is_aside(self) -> bool:
        """Whether the screen before it stays open, with its buttons."""
        return self.kept and not self.lasts

    def fits_in(self, said: Pressed) -> bool:
        """Tell whether an edit of the pressed message may and can show this screen."""
        if said.is_on_document and not self.renews:
            return False
        rendered = self.rendered
        is_other_kind = rendered.keys or rendered.closing or rendered.document or self.paper
        return not (self.kept or is_other_kind or said.is_on_file or is_long(rendered))


def is_document(request: Request, answer: Screen, said: Said | None) -> bool:
    """Tell whether the message that shows an answer is a document for its reader.

    A receipt is one, but for a card that changes by itself. A document whose buttons change, or
    that is renewed, stays one.
    """
    if answer.permanent or (request.receipts and not answer.live):
        return True
    stays = answer.edit_in_place or not answer.paragraphs
    return stays and isinstance(said, Pressed) and said.is_on_document


def note_screen(request: Request, said: Said, reply: Reply) -> None:
    """Note which live card an organiser sees now, in the transaction that decided it.

    So a card is not renewed any more when its message shows something else. Other people have no
    live cards.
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
    """Tell whether a screen takes more than one message."""
    return len(words(rendered.html).encode("utf-16-le")) // 2 > LONGEST_MESSAGE


async def files_of(paper: TextFile | LazyFile) -> list[tuple[str, bytes]]:
    """Return a file as its name and content, after the one that comes before it.

    Raises NotWritten when there is none for now.
    """
    if isinstance(paper, TextFile):
        return [(paper.name, paper.content.encode())]
    earlier = await files_of(paper.first) if paper.first else []
    return [*earlier, (paper.name, await drawn(paper))]


async def drawn(drawing: LazyFile) -> bytes:
    """Draw on a thread; whoever opens a file that is kept does not stand in this line."""
    return await asyncio.get_running_loop().run_in_executor(
        _DRAWERS, call_for_future, drawing.render
    )
