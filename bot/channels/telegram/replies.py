"""Delivers direct replies to Telegram updates by editing or sending a message."""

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
"""Limits the attempts only when another reply to the same person is waiting."""
SOON, SHOWN_FOR = 1.0, 4.0
"""When a slow file first triggers the "sending a file" status, and how often it repeats."""

SHORTEST_PAUSE, LONGEST_PAUSE = 1.0, 60.0
_MOST_CHATS = 10_000
_FINAL = (Outcome.RECIPIENT_GONE, Outcome.PAYLOAD_BAD)
_WORDLESS = Rendered("")

log = structlog.get_logger("veche.answers")

T = TypeVar("T")


@dataclass(frozen=True)
class Shown:
    """The latest reply with inline buttons in a chat."""

    message_id: int
    album: str
    """The media group that it replied to; "" for none."""


class Answerer:
    """Delivers handlers' replies, with retries, and removes the previous screen's buttons."""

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
        """`cancel_receipts` gets the outbox ids of receipts made redundant by a sent reply.

        `list_commands` returns (name, description) pairs. `register_live_card` gets the chat id,
        message id and reply when a live card is sent as a new message.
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
        """Wrap a reply for `deliver`, recording when the user began to wait. Sends nothing."""
        return Saying(incoming, reply, self._pacing.clock())

    async def end(self, saying: Saying) -> None:
        """Stop the spinner on a pressed button and show the reply's alert, if any.

        If the callback query has expired, the alert is sent as a message. Does nothing for other
        events. Failures are logged, not raised.
        """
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
        """Show a reply by editing the pressed message or sending a new one, with retries.

        On success, cancels its queued receipts and updates the chat's command menu. Delivery
        failures are logged, not raised.
        """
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
        """Reuse one reply for all files of an album; False if a new message is needed."""
        album, shown = saying.incoming.album, self._shown.get(saying.incoming.chat_id)
        if not album or shown is None or shown.album != album:
            return False
        is_fitting = saying.reply.fits_in(Pressed("", "", shown.message_id))
        return is_fitting and await self._edited(saying, shown.message_id)

    async def _to_press(self, saying: Saying, said: Pressed) -> bool:
        chat, message_id = saying.incoming.chat_id, said.message_id
        if message_id is None or not saying.reply.fits_in(said):
            return False
        return await self._turns.is_free(chat, message_id) and await self._edited(
            saying, message_id
        )

    async def _relabelled(self, saying: Saying, message_id: int | None) -> None:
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
        """Send a new message, repeating it with a note if it may not have arrived.

        A duplicate is harmless, whereas a lost reply leaves the user waiting.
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
        mark = self._texts.say(Text(key), reply.language) if key else ""
        return await self._speaker.send(chat_id, reply.rendered, repeat_mark=mark)

    async def _drawn(self, chat_id: int, paper: TextFile | LazyFile) -> list[tuple[str, bytes]]:
        """Return (name, content) pairs, showing an upload status if rendering is slow."""
        drawing = asyncio.ensure_future(files_of(paper))
        await asyncio.wait([drawing], timeout=SOON)
        while not drawing.done():
            with suppress(NotDelivered):
                await self._speaker.show_that_a_file_comes(chat_id)
            await asyncio.wait([drawing], timeout=SHOWN_FOR)
        return drawing.result()

    async def _strip_last(self, saying: Saying) -> None:
        """Remove the previous screen's buttons, unless that makes more than two API calls."""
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
        """Repeat a call with exponential back-off until it succeeds.

        Raises DeliveryError on a permanent failure, or after MAX_ATTEMPTS_WHEN_QUEUED attempts if
        another reply is waiting.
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
        """Set the chat's commands if the user's roles or language have changed."""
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
    """Log and suppress DeliveryError: the update's changes are already committed."""
    try:
        yield
    except NotDelivered as refused:
        why = refused.failure.detail
        log.warning("an answer did not arrive", update_id=incoming.update_id, why=why)
