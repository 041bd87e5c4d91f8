"""Receives Telegram updates by polling or webhook and acknowledges them after commit.

One person's updates are handled in order; different people are handled concurrently.
"""

from __future__ import annotations

import asyncio
from collections import OrderedDict
from dataclasses import dataclass, field
from functools import partial
from typing import TYPE_CHECKING

import structlog
from telegram import Update

from bot.address import Address
from bot.channels.telegram.decode import decode
from bot.channels.telegram.failures import TROUBLES
from bot.channels.telegram.vcard import with_card
from bot.core.delivery.channel import NotDelivered, Outcome
from bot.core.inbound.events import Incoming
from bot.core.worker import pause

if TYPE_CHECKING:
    from collections.abc import Callable

    from bot.channels.telegram.client import Json
    from bot.channels.telegram.replies import Answerer
    from bot.channels.telegram.sender import TelegramSender
    from bot.core.delivery.channel import Failure
    from bot.core.failpoints import FailPoints
    from bot.core.inbound.dispatch import Dispatch
    from bot.core.inbound.pending_reply import Saying
    from bot.core.inbound.reply import Reply

ALLOWED_UPDATES = ("message", "edited_message", "callback_query", "my_chat_member")
POLL_SECONDS = 25
PAUSE_AFTER_TROUBLE = 3.0
LONGEST_PAUSE = 60.0
SECONDS_TO_FINISH = 3.0
UPDATES_REMEMBERED = 10_000

log = structlog.get_logger("veche.intake")


@dataclass
class _Lane:
    """The work in progress for one update; the same person's next update waits for it."""

    decided: asyncio.Task[Reply | None]
    spoken: asyncio.Task[None] = field(init=False)
    saying: Saying | None = None


class Intake:
    """Deduplicates, orders and dispatches updates, and starts the delivery of replies."""

    def __init__(
        self,
        dispatch: Dispatch,
        answerer: Answerer,
        speaker: TelegramSender,
        *,
        failpoints: FailPoints,
        committed: Callable[[], None],
    ) -> None:
        """`on_commit` is called after each handled update, to wake the outbox."""
        self._dispatch = dispatch
        self._answerer = answerer
        self._failpoints = failpoints
        self._committed = committed
        self._speaker = speaker
        self._lanes: dict[Address, _Lane] = {}
        self._known: OrderedDict[int, asyncio.Task[Reply | None] | None] = OrderedDict()
        self._trouble = "updates are not yet asked for"
        self._is_alone()

    def reasons(self) -> list[str]:
        """Return why updates are not arriving, for /readyz; empty if they are."""
        return [self._trouble] if self._trouble else []

    def is_open(self) -> None:
        """Clear the readiness problem after the webhook was set or a poll succeeded."""
        self._trouble = ""

    async def accept_json(self, update: Json) -> None:
        """Handle a raw update and return after its commit; the reply is sent in the background.

        A malformed update is logged and dropped, since redelivery would only block later ones.
        Raises DatabaseUnavailableError if the database could not commit.
        """
        await self._take_in(_read(update))

    async def accept(self, update: Update) -> None:
        """Handle an update and return after its commit; the reply is sent in the background.

        Duplicates are ignored. Raises DatabaseUnavailableError if the database could not commit.
        """
        await self._take_in(decode(update))

    async def _take_in(self, incoming: Incoming | None) -> None:
        """Handle an update; a duplicate waits for the original's commit and gets no reply."""
        if incoming is None:
            return
        number = incoming.update_id
        decided = self._known.get(number)
        if decided is None and number not in self._known:
            decided = self._known[number] = self._begun(incoming)
            decided.add_done_callback(partial(self._remember, number))
        if decided is not None:
            await asyncio.shield(decided)

    def _remember(self, number: int, decided: asyncio.Task[Reply | None]) -> None:
        """Mark the update as seen, unless it failed and must be handled on redelivery."""
        self._known[number] = None
        if decided.cancelled() or decided.exception() is not None:
            del self._known[number]
        while len(self._known) > UPDATES_REMEMBERED:
            self._known.popitem(last=False)

    def _begun(self, incoming: Incoming) -> asyncio.Task[Reply | None]:
        person = incoming.sender.address
        before = self._lanes.get(person)
        decided = asyncio.create_task(self._decided(incoming, before))
        mine = self._lanes[person] = _Lane(decided)
        mine.spoken = asyncio.create_task(self._spoken(incoming, mine, before))
        mine.spoken.add_done_callback(lambda _: self._leave(person, mine))
        return decided

    async def _decided(self, incoming: Incoming, before: _Lane | None) -> Reply | None:
        if before is not None:
            await asyncio.wait([before.decided])
        self._failpoints.reach("before-commit")
        reply = await self._dispatch.decide(await with_card(self._speaker, incoming))
        self._committed()
        self._failpoints.reach("committed-not-answered")
        return reply

    async def _spoken(self, incoming: Incoming, mine: _Lane, before: _Lane | None) -> None:
        """Answer a callback query at once, and deliver the reply itself in order."""
        await asyncio.wait([mine.decided])
        is_sound = not mine.decided.cancelled() and mine.decided.exception() is None
        reply = mine.decided.result() if is_sound else None
        if reply is None:
            mine.saying = before.saying if before else None
            await _after(before)
            return
        mine.saying = saying = self._answerer.begin(incoming, reply)
        await asyncio.gather(self._answerer.end(saying), self._said(saying, mine, before))

    async def _said(self, saying: Saying, mine: _Lane, before: _Lane | None) -> None:
        """Deliver after the previous reply, or instead of it if it can still be replaced."""
        waiting = before.saying if before else None
        if waiting is not None and waiting.gives_way_to(saying):
            mine.saying = waiting
            await _after(before)
            return
        await _after(before)
        await self._answerer.speak(saying)

    def _leave(self, person: Address, lane: _Lane) -> None:
        if self._lanes.get(person) is lane:
            del self._lanes[person]

    async def poll(self, speaker: TelegramSender, stop: asyncio.Event) -> None:
        """Long-poll and handle updates until `stop`, then let pending replies finish.

        The offset advances only after a whole batch is committed.
        """
        offset: int | None = None
        while not stop.is_set():
            batch = await self._batch(speaker, offset, stop)
            if batch and await self._taken(batch, stop):
                offset = 1 + max(update["update_id"] for update in batch)
        await asyncio.gather(self._confirm(speaker, offset), self.finish())

    async def _batch(
        self, speaker: TelegramSender, offset: int | None, stop: asyncio.Event
    ) -> list[Json]:
        seconds = 0 if self._trouble else POLL_SECONDS  # detect recovery quickly
        asking = asyncio.create_task(_updates(speaker, offset, seconds))
        stopping = asyncio.create_task(stop.wait())
        await asyncio.wait([asking, stopping], return_when=asyncio.FIRST_COMPLETED)
        stopping.cancel()
        if not asking.done():
            asking.cancel()
            await asyncio.wait([asking])
            return []
        try:
            batch = asking.result()
        except NotDelivered as trouble:
            await pause(stop, self._note(trouble.failure))
            return []
        self.is_open()
        if seconds:  # only a long poll is interrupted by another instance
            self._is_alone()
        return batch

    def _is_alone(self) -> None:
        """Reset the back-off, so that the next polling conflict is logged at once."""
        self._rival_pause, self._unsaid = PAUSE_AFTER_TROUBLE / 2, LONGEST_PAUSE

    def _note(self, failure: Failure) -> float:
        """Record the failure and return the seconds to wait.

        If another instance polls with the same token, each poll interrupts the other's. Back off
        then, and log about once a minute.
        """
        self._trouble = _in_words(failure)
        if failure.outcome is not Outcome.SECOND_INSTANCE:
            log.warning(self._trouble)
            return max(PAUSE_AFTER_TROUBLE, failure.retry_after or 0)
        if self._unsaid >= LONGEST_PAUSE:
            log.warning(self._trouble)
            self._unsaid = 0.0
        self._rival_pause = min(2 * self._rival_pause, LONGEST_PAUSE)
        self._unsaid += self._rival_pause
        return self._rival_pause

    async def _taken(self, batch: list[Json], stop: asyncio.Event) -> bool:
        results = await asyncio.gather(*map(self.accept_json, batch), return_exceptions=True)
        troubles = {f"{r}" for r in results if isinstance(r, Exception)}
        for trouble in troubles:
            self._trouble = f"updates cannot be kept: {trouble}"
            log.error(self._trouble)
        if troubles:
            await pause(stop, PAUSE_AFTER_TROUBLE)
        return not troubles

    async def _confirm(self, speaker: TelegramSender, offset: int | None) -> None:
        """Send the final offset at shutdown, so that handled updates are not redelivered."""
        if offset is not None:
            try:
                await asyncio.wait_for(_updates(speaker, offset, 0), 1)
            except (NotDelivered, TimeoutError):
                log.info("the last updates will come again and change nothing")

    async def stand_by(self, stop: asyncio.Event) -> None:
        """Wait for `stop`, then let pending replies finish. Replaces `poll` with a webhook."""
        await stop.wait()
        await self.finish()

    async def drain(self) -> None:
        """Wait, without a time limit, until the replies to all accepted updates are sent."""
        for lane in list(self._lanes.values()):
            await _after(lane)

    async def finish(self) -> None:
        """Wait up to SHUTDOWN_TIMEOUT_SECONDS for pending replies, then cancel them."""
        under_way = [lane.spoken for lane in self._lanes.values()]
        if under_way:
            _, late = await asyncio.wait(under_way, timeout=SECONDS_TO_FINISH)
            for answer in late:
                answer.cancel()
            await asyncio.gather(*late, return_exceptions=True)


async def _after(lane: _Lane | None) -> None:
    if lane is not None:
        await asyncio.wait([lane.spoken])


def _in_words(failure: Failure) -> str:
    if failure.outcome is Outcome.TOKEN_BAD:
        return "the token is refused"
    if failure.outcome is not Outcome.SECOND_INSTANCE:
        return f"no updates: {failure.detail}"
    if "webhook" in failure.detail:
        return f"no updates, a webhook is set for this token: {failure.detail}"
    return f"no updates, another program asks for them with this token: {failure.detail}"


def _read(update: Json) -> Incoming | None:
    try:
        return _fitting(decode(Update.de_json(update, None)))
    except TROUBLES as error:
        kind = type(error).__name__
        log.error("an update cannot be read", update_id=update.get("update_id"), why=kind)  # noqa: TRY400 - a traceback would contain user messages
        return None


def _fitting(incoming: Incoming | None) -> Incoming | None:
    """Return the event; raises OverflowError if an id does not fit a 64-bit column."""
    if incoming is not None:
        for number in (incoming.update_id, incoming.chat_id, int(incoming.sender.address.value)):
            number.to_bytes(8, signed=True)
    return incoming


async def _updates(speaker: TelegramSender, offset: int | None, seconds: int) -> list[Json]:
    return await speaker.ask(
        lambda client: client.list_updates(offset, seconds=seconds, kinds=ALLOWED_UPDATES)
    )
