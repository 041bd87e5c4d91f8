"""The worker that sends queued messages and records the result of each attempt."""

from __future__ import annotations

import asyncio
import logging
import random
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import TYPE_CHECKING, Any

import structlog

from bot.announcements.sending.rules import REFUSALS_OF_A_POISON
from bot.core.delivery.channel import Channel, Failure, NotDelivered, Outcome
from bot.core.delivery.rate_limit import Place, RateLimiter
from bot.core.delivery.retry import (
    TOKEN_IS_TRIED_AGAIN_AFTER,
    Outages,
    verdict_on,
    verdict_on_death,
)
from bot.core.failpoints import FailPoints
from bot.core.worker import LOOKS_EVERY, Worker, pause
from bot.ui.app_context import AppContext
from bot.ui.feature import BeforeSend, always_send
from bot.ui.i18n import Language
from bot.ui.rendering import Rendered
from bot.ui.request import Context
from bot.ui.screen import Text
from storage.database import Busy, Database
from storage.outbox import Delivery, Said, State, Verdict, Waiting, Way, Words
from storage.store import Store

if TYPE_CHECKING:
    from bot.ui.screen import Screen

LEASE = timedelta(seconds=20)  # expiry is ignored while the send is still running
AT_ONCE = 48  # over a second's worth of sends; leaves pooled connections for replies
CAMPAIGN_REFUSED = "campaign refused"
LONGEST_NAP = 3.2  # just over the window of the private chat limit
SHORTEST_TURN = 0.01
PATIENCE_AT_STOP = 3.0
EVER = datetime.max.replace(tzinfo=UTC)

_LOG = logging.getLogger(__name__)

OF_THE_HOUSE: dict[str, BeforeSend] = {"receipt": always_send, "fault": always_send}
"""Hooks for the message kinds that belong to no feature: receipts and error notices."""

log = structlog.get_logger("veche.outbox")


class OutboxWorker(Worker):
    """Sends queued messages through one channel; each channel has its own worker.

    Delivery is at least once. An attempt is committed before the send, so a message interrupted by
    a crash is found and sent again, marked as a possible duplicate.
    """

    name = "postman"

    def __init__(  # noqa: PLR0913 - injected dependencies
        self,
        database: Database,
        channel: Channel,
        pacing: RateLimiter,
        *,
        app_context: AppContext,
        now: Callable[[], datetime],
        chance: Callable[[], float] = random.random,
        failpoints: FailPoints,
        outages: Outages | None = None,
        showed: Callable[[int, int], None] = lambda _chat, _message: None,
    ) -> None:
        """Set up the worker; `outages` must be shared by the workers of all channels.

        `jitter` returns a number in [0, 1) that spreads out retries. `on_sent(chat_id, message_id)`
        is called for each delivered chat message.
        """
        super().__init__()
        self._database = database
        self._channel = channel
        self._pacing = pacing
        self._house = app_context
        self._now = now
        self._chance = chance
        self._failpoints = failpoints
        self._outages = outages or Outages()
        self._showed = showed
        self._flying: dict[int, asyncio.Task[None]] = {}
        self._landed: dict[int, tuple[Delivery, Verdict]] = {}
        self._suspect: int | None = None
        self._is_more = False
        self._has_recovered = False
        self._token_trouble = ""

    def reasons(self) -> list[str]:
        """Return why messages cannot be sent, for `/readyz`; empty if all is well."""
        stuck = "the outbox cannot be worked on, see the log" if self.is_stuck else ""
        return [trouble for trouble in (stuck, self._token_trouble) if trouble]

    async def deliver_due(self) -> None:
        """Send all due messages; return when each is finished or has to wait for long."""
        await self._turn()
        while self._flying or await self._nap():
            if self._flying:
                await asyncio.wait(self._flying.values(), return_when=asyncio.FIRST_COMPLETED)
            await self._turn()

    async def _rest(self) -> None:
        """Wait for a small batch, so that a broadcast does not monopolise the database."""
        gathers = self._pacing.gather() if self._is_more else 0.0
        await asyncio.sleep(max(gathers, SHORTEST_TURN))
        await pause(self._awake, self._soonest())

    def _soonest(self) -> float:
        if not self._is_more or len(self._flying) >= AT_ONCE:
            return LOOKS_EVERY
        rests = self._pacing.resting().values()
        wait = self._pacing.outbox_wait() or min(rests, default=LOOKS_EVERY)
        return min(wait, LOOKS_EVERY)

    async def _nap(self) -> bool:
        """Sleep if a due message is briefly rate-limited, and return whether it slept."""
        rests = self._pacing.resting().values()
        wait = self._pacing.outbox_wait() or min(rests, default=0.0)
        if not self._is_more or not 0 < wait <= LONGEST_NAP:
            return False
        await self._pacing.pass_time(wait)
        return True

    async def _turn(self) -> None:
        """Record results and claim more messages in one transaction, then start sending."""
        landed = list(self._landed.values())
        in_the_air = len(self._flying) - len(landed)
        room = 0 if self._is_suspect_on_its_way() else AT_ONCE - in_the_air
        wanted: dict[str, Any] = {
            "lease": LEASE,
            "resting": self._pacing.resting(),
            "many": max(0, min(self._pacing.places(), room)),
            "is_alone": not in_the_air,
            "way": Way(
                self._channel.name, self._house.channels, self._outages.list_down(self._now())
            ),
        }

        def unit(store: Store) -> list[Delivery]:
            now = self._now()
            for delivery, verdict in landed:
                self._record(store, delivery, verdict, now)
            self._settle_stranded(store, now)
            words = true_words(Context(now, store, self._house))
            claimed = store.deliveries.claim(now, words=words, **wanted)
            is_cut_short = len(claimed) == wanted["many"]
            self._is_more = is_cut_short or store.deliveries.is_any_due(now)
            return claimed

        claimed = await self._database.transaction(unit)
        self._has_recovered = True
        for delivery, _ in landed:
            self._landed.pop(delivery.id, None)
            self._flying.pop(delivery.id, None)
        for delivery in claimed:
            self._send_off(delivery)

    def _record(self, store: Store, delivery: Delivery, verdict: Verdict, now: datetime) -> None:
        """Save the result of an attempt and apply its consequences.

        An unreachable recipient falls back to another channel; without one, all their queued
        messages fail. Repeated rejections of a broadcast's text schedule BROADCAST_REJECTED_JOB.
        """
        if verdict.outcome == Outcome.RECIPIENT_GONE:
            store.people.mark_unreachable(delivery.person_id, now, by=self._channel.name)
            if store.people.has_door(delivery.person_id, self._house.channels):
                verdict = replace(verdict, state=State.READY, not_before=now)
        if not store.attempts.conclude(delivery, verdict, now):
            return
        if verdict.message_id is not None:
            _keep_card(store, delivery, verdict.message_id, now)
        if verdict.state is State.FAILED and verdict.outcome == Outcome.RECIPIENT_GONE:
            store.deliveries.fail_waiting(delivery.person_id, now)
        if verdict.outcome == Outcome.PAYLOAD_BAD:
            refused = store.attempts.campaign_refused(delivery, times=REFUSALS_OF_A_POISON)
            if refused:
                store.jobs.schedule(CAMPAIGN_REFUSED, str(refused), now)

    def _settle_stranded(self, store: Store, now: datetime) -> None:
        """Retry or quarantine crashed sends: all on startup, later as their leases expire."""
        for delivery in self._stranded(store, now):
            if delivery.id in self._flying:
                continue
            deaths = 1 + store.attempts.deaths(delivery)
            verdict = verdict_on_death(delivery, deaths, now=now, chance=self._chance())
            store.attempts.conclude(delivery, verdict, now)
            _LOG.warning("delivery %s was cut off: %s", delivery.id, verdict.state)

    def _stranded(self, store: Store, now: datetime) -> list[Delivery]:
        until = now if self._has_recovered else EVER
        return store.attempts.list_stranded(until, by=self._channel.name)

    def _is_suspect_on_its_way(self) -> bool:
        return self._suspect in self._flying.keys() - self._landed.keys()

    def _send_off(self, delivery: Delivery) -> None:
        self._suspect = delivery.id if delivery.is_suspect else None
        place = self._pacing.spoke(delivery.chat)
        task = asyncio.create_task(self._deliver(delivery, place))
        self._flying[delivery.id] = task
        task.add_done_callback(partial(self._came_back, delivery))

    async def _deliver(self, delivery: Delivery, place: Place) -> None:
        """Send a message and leave the result for the next iteration to record."""
        self._failpoints.reach("attempt-recorded")
        self._pacing.goes(place)
        try:
            self._landed[delivery.id] = (delivery, await self._outcome(delivery))
        except asyncio.CancelledError:
            cut_off = Failure(Outcome.MAYBE_SENT, detail="cancelled")
            self._landed[delivery.id] = (delivery, self._regret(delivery, cut_off))
            raise

    async def _outcome(self, delivery: Delivery) -> Verdict:
        if wait := self._pacing.pause_of(delivery.chat):  # paused after the claim
            held = Failure(Outcome.SURELY_NOT_SENT, retry_after=wait, detail="a pause had begun")
            return verdict_on(delivery, held, now=self._now(), chance=self._chance())
        try:
            *before, message_id = await self._send(delivery) or (None,)
        except NotDelivered as refused:
            return self._regret(delivery, refused.failure)
        if message_id is not None:
            self._showed(delivery.chat, message_id)
        self._failpoints.reach("sent-not-recorded")
        self._token_trouble = ""
        self._outages.worked(self._channel.name)
        return Verdict(State.SENT, Outcome.DONE, message_id=message_id, before=tuple(before))

    async def _send(self, delivery: Delivery) -> tuple[int, ...]:
        if delivery.edits is not None:
            rendered = Rendered.from_kept(delivery.body)
            change = self._channel.take_back if delivery.removes else self._channel.replace
            return (await change(delivery.address, delivery.edits, rendered),)
        language = Language(delivery.language)
        say = self._house.renderer.texts.say
        mark = say(Text("delivery-repeat"), language) if delivery.maybe else ""
        rendered = Rendered.from_kept(delivery.body)
        return await self._channel.send_all(
            delivery.address, rendered, repeat_mark=mark, notice=delivery.id
        )

    def _regret(self, delivery: Delivery, failure: Failure) -> Verdict:
        if failure.outcome is Outcome.TOKEN_BAD:
            self._token_trouble = failure.why
            self._pacing.shut_outbox(TOKEN_IS_TRIED_AGAIN_AFTER)
        self._outages.failed(self._channel.name, failure, self._now())
        _LOG.warning("delivery %s: %s (%s)", delivery.id, failure.outcome, failure.detail)
        verdict = verdict_on(delivery, failure, now=self._now(), chance=self._chance())
        return replace(verdict, before=failure.arrived)

    def _came_back(self, delivery: Delivery, task: asyncio.Task[None]) -> None:
        """Wake the worker. A send that raised is recovered when its lease expires."""
        self._awake.set()
        if delivery.id not in self._landed:
            self._flying.pop(delivery.id, None)
        if not task.cancelled() and (error := task.exception()):
            _LOG.error("delivery %s crashed", delivery.id, exc_info=error)

    async def _finish(self) -> None:
        """Wait briefly for running sends, cancel the rest, and record the results."""
        if self._flying:
            await asyncio.wait(self._flying.values(), timeout=PATIENCE_AT_STOP)
        for task in self._flying.values():
            task.cancel()
        await asyncio.gather(*self._flying.values(), return_exceptions=True)

        def unit(store: Store) -> None:
            for delivery, verdict in self._landed.values():
                self._record(store, delivery, verdict, self._now())

        try:
            await self._database.transaction(unit)
        except Busy as busy:
            _LOG.warning("what came back last is not recorded and goes again: %s", busy)


def _keep_card(store: Store, delivery: Delivery, message_id: int, now: datetime) -> None:
    """If the message is a live card, register it as dormant until its content changes."""
    live = Rendered.from_kept(delivery.body).live
    if live:
        store.live_cards.lay_down(delivery.person_id, message_id, live, now)


def true_words(context: Context) -> Words:
    """Return a function that applies the `before_send` and digest hooks to a due message.

    The function returns what to send, or None to drop the message, and is valid only within the
    context's transaction. If a hook raises, the message is sent as queued, so that one bad row
    cannot block the outbox.
    """

    def say(waiting: Waiting) -> Said | None:
        if context.app.features.before_send.get(waiting.kind, always_send) is always_send:
            return Said(waiting.body)
        try:
            return _say(context, waiting)
        except Busy:
            raise
        except Exception as bug:
            log.exception("sent without knowing whether it holds", kind=waiting.kind, exc_info=bug)
            return Said(waiting.body)

    return say


def _say(context: Context, waiting: Waiting) -> Said | None:
    still = context.app.features.before_send[waiting.kind]
    answer = still(context, waiting.person_id, waiting.about)
    if answer is False:
        return None
    if (together := context.app.features.digests.get(waiting.kind)) is not None:
        beside = context.store.deliveries.list_beside(waiting, context.now)
        if others := [w for w in beside if still(context, w.person_id, w.about)]:
            screen = together(context, waiting.person_id, [w.about for w in (waiting, *others)])
            return Said(_kept(context, screen, waiting), tuple(w.id for w in others))
    return Said(waiting.body if answer is True else _kept(context, answer, waiting))


def _kept(context: Context, screen: Screen, waiting: Waiting) -> str:
    return context.app.renderer.render(screen, Language(waiting.language)).to_json()
