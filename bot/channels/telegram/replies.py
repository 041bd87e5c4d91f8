"""Says answers to people: in at most two calls, with the old buttons taken away."""

from __future__ import annotations

import asyncio
import html
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, TypeVar

import structlog
from telegram import BotCommand, BotCommandScopeChat

from bot.address import telegram_account
from bot.core.delivery.channel import NotDelivered, Outcome
from bot.core.inbound.events import Incoming, Pressed
from bot.core.inbound.pending_reply import Saying
from bot.core.inbound.reply import Reply, files_of, is_long
from bot.reports.docx_process import DocxError
from bot.ui.permissions import Role
from bot.ui.rendering import Rendered
from bot.ui.screen import Text

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Iterator, Sequence

    from bot.channels.telegram.edit_locks import Turns
    from bot.channels.telegram.sender import TelegramSender
    from bot.core.delivery.rate_limit import RateLimiter
    from bot.core.inbound.throttling import Flood
    from bot.ui.i18n import Language, Texts
    from bot.ui.screen import LazyFile, TextFile

TRIES = 3
SOON, SHOWN_FOR = 1.0, 4.0
"""Seconds after which a file seems late, and for which a chat shows that one is on its way."""

SHORTEST_PAUSE, LONGEST_PAUSE = 1.0, 60.0
_MOST_CHATS = 10_000
_FINAL = (Outcome.RECIPIENT_GONE, Outcome.PAYLOAD_BAD)
_WORDLESS = Rendered("")

log = structlog.get_logger("veche.answers")

T = TypeVar("T")


@dataclass(frozen=True)
class Shown:
    """The message of a chat that has buttons, and the album that it is about."""

    message_id: int
    album: str


class Answerer:
    """Says what was decided; remembers only which messages still show buttons."""

    def __init__(
        self,
        speaker: TelegramSender,
        pacing: RateLimiter,
        flood: Flood,
        *,
        turns: Turns,
        served: Callable[[tuple[int, ...]], None],
        texts: Texts,
        commands: Callable[[frozenset[Role], Language], Sequence[tuple[str, str]]],
        opened: Callable[[int, int, Reply], Awaitable[None]],
    ) -> None:
        """`served` is called with the receipts that an answer made needless.

        `commands` gives the commands of a person's roles; `opened` is called for live cards that
        were sent as new messages.
        """
        self._speaker = speaker
        self._pacing = pacing
        self._flood = flood
        self._turns = turns
        self._served = served
        self._commands = commands
        self._texts = texts
        self._opened = opened
        self._shown: dict[int, Shown] = {}
        self._menus: dict[int, tuple[frozenset[Role], Language]] = {}

    def begin(self, incoming: Incoming, reply: Reply) -> Saying:
        """Return what will be said; its person waits from now on."""
        return Saying(incoming, reply, self._pacing.clock())

    async def end(self, saying: Saying) -> None:
        """End the waiting of a pressed button; words that come too late for that are a message."""
        said, rendered = saying.incoming.said, saying.reply.rendered
        if not isinstance(said, Pressed):
            return
        query, alert = said.query_id, rendered.alert
        is_window = bool(alert) and not rendered.is_only_buttons
        with _logged(saying.incoming):
            in_time = await self._insist(
                saying, lambda: self._speaker.answer(query, alert, alert=is_window)
            )
            if alert and not in_time:
                words = Reply(Rendered(html.escape(alert, quote=False)))
                await self._send(self.begin(saying.incoming, words))

    async def speak(self, saying: Saying) -> None:
        """Show the answer to an update, until it has arrived or nobody can get it."""
        with _logged(saying.incoming):
            with self._turns.answering(saying.incoming.chat_id):
                await self._answer(saying)
            if saying.reply.receipts:
                self._served(saying.reply.receipts)
            await self._renew_menu(saying.incoming, saying.reply)

    async def _answer(self, saying: Saying) -> None:
        said, rendered = saying.incoming.said, saying.reply.rendered
        if not isinstance(said, Pressed):
            if not await self._to_part(saying):
                await self._send(saying)
        elif rendered.is_only_buttons:
            await self._relabelled(saying, said.message_id)
        elif rendered.html and not await self._to_press(saying, said):
            await self._send(saying)
            if saying.reply.moves_on and said.message_id is not None:
                await self._strip(saying.incoming.chat_id, said.message_id)

    async def _to_part(self, saying: Saying) -> bool:
        """Answer all files of an album in one message; False when a new message is needed."""
        album, shown = saying.incoming.album, self._shown.get(saying.incoming.chat_id)
        if not album or shown is None or shown.album != album:
            return False
        is_fitting = saying.reply.fits_in(Pressed("", "", shown.message_id))
        return is_fitting and await self._edited(saying, shown.message_id)

    async def _to_press(self, saying: Saying, said: Pressed) -> bool:
        """Edit the pressed message; False where an edit cannot show this screen."""
        chat, message_id = saying.incoming.chat_id, said.message_id
        if message_id is None or not saying.reply.fits_in(said):
            return False
        return await self._turns.is_free(chat, message_id) and await self._edited(
            saying, message_id
        )

    async def _relabelled(self, saying: Saying, message_id: int | None) -> None:
        """Change nothing but the buttons of the pressed message, which may be a file."""
        if message_id is not None:
            chat, rendered = saying.incoming.chat_id, saying.reply.rendered
            await self._insist(saying, lambda: self._speaker.relabel(chat, message_id, rendered))

    async def _edited(self, saying: Saying, message_id: int) -> bool:
        saying.has_begun = True
        chat, rendered = saying.incoming.chat_id, saying.reply.rendered
        try:
            await self._insist(saying, lambda: self._speaker.edit(chat, message_id, rendered))
        except NotDelivered as refused:
            if refused.failure.outcome is not Outcome.PAYLOAD_BAD:
                raise
            return False
        self._note(saying, message_id)
        return True

    async def _send(self, saying: Saying) -> None:
        """Send a message in its turn, and again with a mark when it may not have arrived.

        A question that is seen twice does no harm; one that never came leaves the person waiting.
        """
        message_id = await self._insist(saying, lambda: self._sent(saying))
        self._note(saying, message_id)
        if saying.reply.live:
            await self._opened(saying.incoming.chat_id, message_id, saying.reply)

    async def _sent(self, saying: Saying) -> int:
        chat = saying.incoming.chat_id
        await self._pacing.turn(chat, since=saying.since)
        saying.has_begun = True
        reply = saying.reply
        sending = self._written(chat, reply, is_repeat=saying.may_be_there)
        try:
            message_id, _ = await asyncio.gather(sending, self._strip_last(saying))
        except NotDelivered as refused:
            saying.may_be_there |= refused.failure.outcome is Outcome.MAYBE_SENT
            raise
        return message_id

    async def _written(self, chat_id: int, reply: Reply, *, is_repeat: bool) -> int:
        if reply.paper is None:
            return await self._said(chat_id, reply, "delivery-repeat" if is_repeat else "")
        try:
            *earlier, (name, content) = await self._drawn(chat_id, reply.paper)
        except DocxError:
            return await self._said(chat_id, reply, "delivery-without-file")
        for other, drawn in earlier:
            await self._speaker.send_paper(chat_id, _WORDLESS, name=other, content=drawn)
        return await self._speaker.send_paper(chat_id, reply.rendered, name=name, content=content)

    async def _said(self, chat_id: int, reply: Reply, key: str) -> int:
        """Send the words alone, below a sentence on how they come."""
        mark = self._texts.say(Text(key), reply.language) if key else ""
        return await self._speaker.send(chat_id, reply.rendered, repeat_mark=mark)

    async def _drawn(self, chat_id: int, paper: TextFile | LazyFile) -> list[tuple[str, bytes]]:
        """Return the files; whoever waits long for them sees that they are on their way."""
        drawing = asyncio.ensure_future(files_of(paper))
        await asyncio.wait([drawing], timeout=SOON)
        while not drawing.done():
            with suppress(NotDelivered):
                await self._speaker.show_that_a_file_comes(chat_id)
            await asyncio.wait([drawing], timeout=SHOWN_FOR)
        return drawing.result()

    async def _strip_last(self, saying: Saying) -> None:
        """Take the buttons off the screen before this one, when no more than two calls are made."""
        if isinstance(saying.incoming.said, Pressed) or saying.reply.is_aside:
            return
        old = self._shown.pop(saying.incoming.chat_id, None)
        if old and not saying.reply.rendered.closing and not is_long(saying.reply.rendered):
            await self._strip(saying.incoming.chat_id, old.message_id)

    async def _strip(self, chat_id: int, message_id: int) -> None:
        try:
            await self._speaker.strip(chat_id, message_id)
        except NotDelivered as refused:
            log.info(
                "old buttons stay; they say that they are out of date", why=refused.failure.detail
            )

    def _note(self, saying: Saying, message_id: int) -> None:
        chat = saying.incoming.chat_id
        self._flood.showed(chat, message_id)
        if saying.reply.rendered.buttons:
            self._shown[chat] = Shown(message_id, saying.incoming.album)
        while len(self._shown) > _MOST_CHATS:
            del self._shown[next(iter(self._shown))]

    async def _insist(self, saying: Saying, call: Callable[[], Awaitable[T]]) -> T:
        """Make a call until it gets through.

        Raises NotDelivered when nobody is there, when the words are refused, and when more waits to
        be said to this person and a few tries have failed.
        """
        tries, pause = 0, SHORTEST_PAUSE
        while True:
            try:
                return await call()
            except NotDelivered as refused:
                failure, tries = refused.failure, tries + 1
                is_final = failure.moved_to is not None or failure.outcome in _FINAL
                if is_final or (saying.has_follower and tries >= TRIES):
                    raise
            await self._pacing.pass_time(pause)
            pause = min(2 * pause, LONGEST_PAUSE)

    async def _renew_menu(self, incoming: Incoming, reply: Reply) -> None:
        """Show a person the commands of their roles, when roles or language have changed."""
        wanted = (reply.roles, reply.language)
        is_group = telegram_account(incoming.chat_id) != incoming.sender.address
        if is_group or Role.STRANGER in reply.roles or self._menus.get(incoming.chat_id) == wanted:
            return
        menu = [BotCommand(name, words) for name, words in self._commands(*wanted)]
        scope = BotCommandScopeChat(incoming.chat_id)
        await self._speaker.ask(lambda client: client.set_my_commands(menu, scope=scope))
        self._menus[incoming.chat_id] = wanted


@contextmanager
def _logged(incoming: Incoming) -> Iterator[None]:
    """Log what does not arrive: what was decided is kept."""
    try:
        yield
    except NotDelivered as refused:
        why = refused.failure.detail
        log.warning("an answer did not arrive", update_id=incoming.update_id, why=why)
