"""Protection from floods: twenty actions a minute for each person, one warning, then silence."""

from __future__ import annotations

from collections import OrderedDict
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import Enum
from typing import TYPE_CHECKING, Any

from bot.address import Address
from bot.core.inbound.events import Pressed
from bot.ui.rendering import Rendered

if TYPE_CHECKING:
    from collections.abc import Callable

    from bot.core.inbound.events import Incoming
    from bot.core.inbound.reply import Reply

ROOM = 20.0
_MOST_KEPT = 10_000

DOUBLE_TAP = timedelta(seconds=2)
_MOST = 1000
PER_SECOND = ROOM / 60
DEPTH = -ROOM


class Reaction(Enum):
    """What to do with an action."""

    PASS = 1
    WARN = 2
    SILENT = 3


@dataclass
class _Bucket:
    left: float
    seen_at: float
    warned: bool = False


class Flood:
    """A bucket of actions for each address, in memory alone; `time` is monotonic, in seconds.

    The commands in a group share one. Some actions are free: an answer to one's own open form, the
    first press on a fresh screen. They pass even when the bucket is empty. A free answer that is
    refused is charged afterwards, and when the bucket is as deep in debt as it was full, free
    actions are silenced too. Screens are shown on one thread and pressed on another: each step on
    them must be a single operation.
    """

    def __init__(self, time: Callable[[], float]) -> None:
        """Begin with full buckets."""
        self._time = time
        self._buckets: OrderedDict[Address, _Bucket] = OrderedDict()
        self._fresh: OrderedDict[tuple[int, int], bool] = OrderedDict()

    def weigh(self, who: Address, *, costs: bool) -> Reaction:
        """Say what to do with an action, and take it from the bucket when it costs something."""
        bucket = self._bucket(who)
        if bucket.left >= 1 or (not costs and bucket.left > DEPTH):
            bucket.left -= 1 if costs else 0
            bucket.warned = bucket.warned and bucket.left < ROOM / 2
            return Reaction.PASS
        first = not bucket.warned
        bucket.warned = True
        return Reaction.WARN if first else Reaction.SILENT

    def charge(self, who: Address) -> None:
        """Charge a free action after all: it was refused, or repeated."""
        bucket = self._bucket(who)
        bucket.left = max(DEPTH, bucket.left - 1)

    def showed(self, chat_id: int, message_id: int) -> None:
        """Note a fresh screen: its first press is free."""
        self._fresh.pop((chat_id, message_id), None)
        self._fresh[chat_id, message_id] = True
        _forget_oldest(self._fresh)

    def is_fresh(self, chat_id: int, message_id: int | None) -> bool:
        """Tell whether this is the first press on a screen since it was shown; the next is not."""
        return self._fresh.pop((chat_id, message_id or 0), False)

    def _bucket(self, who: Address) -> _Bucket:
        now = self._time()
        bucket = self._buckets.pop(who, None) or _Bucket(ROOM, now)
        self._buckets[who] = bucket
        _forget_oldest(self._buckets)
        bucket.left = min(ROOM, bucket.left + (now - bucket.seen_at) * PER_SECOND)
        bucket.seen_at = now
        return bucket


def _forget_oldest(entries: OrderedDict[Any, Any]) -> None:
    while len(entries) > _MOST_KEPT:
        entries.popitem(last=False)


class DoubleTapGuard:
    """Knows the documents of the last moments, and what was just said below them."""

    def __init__(self) -> None:
        """Begin with none; only a press that was on its way can meet one."""
        self._given: dict[tuple[int, int], str] = {}
        self._below: dict[int, tuple[int | None, str, datetime]] = {}

    def spared(self, incoming: Incoming, reply: Reply, now: datetime) -> Reply:
        """Return the reply as it may be said: no document is edited away, nothing is said twice."""
        said = incoming.said
        if not isinstance(said, Pressed) or said.message_id is None or not reply.rendered.html:
            self._below.pop(incoming.chat_id, None)
            return reply
        if said.is_on_document and not reply.fits_in(said):
            return self._once(incoming.chat_id, said, reply, now)
        where, again = (incoming.chat_id, said.message_id), reply.rendered.lasting()
        if where in self._given and not reply.renews:
            is_same = self._given[where] == again.digest()
            return replace(reply, rendered=again) if is_same else replace(reply, kept=True)
        if reply.lasts and reply.fits_in(said):
            self._note(where, again.digest())
        return reply

    def _once(self, chat_id: int, said: Pressed, reply: Reply, now: datetime) -> Reply:
        """Say nothing below a document that was said there by the tap before."""
        before = self._below.get(chat_id)
        self._below[chat_id] = (said.message_id, reply.rendered.digest(), now)
        _forget_oldest_documents(self._below)
        if before and before[:2] == self._below[chat_id][:2] and abs(now - before[2]) < DOUBLE_TAP:
            return replace(reply, rendered=Rendered("", alert=reply.rendered.alert))
        return reply

    def _note(self, where: tuple[int, int], digest: str) -> None:
        self._given[where] = digest
        _forget_oldest_documents(self._given)


def _forget_oldest_documents(known: dict[Any, Any]) -> None:
    while len(known) > _MOST:
        del known[next(iter(known))]
