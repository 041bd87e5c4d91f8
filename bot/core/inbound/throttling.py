"""Protection against users who send too much, and against double taps on a button."""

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
    """Whether to handle an action, reject it with a warning, or ignore it."""

    PASS = 1
    WARN = 2
    SILENT = 3


@dataclass
class _Bucket:
    left: float
    seen_at: float
    warned: bool = False


class Flood:
    """An in-memory token bucket for each address: twenty actions a minute.

    All commands in a group share a bucket. An answer to one's own open form and the first press on
    a new screen are free, and pass even when the bucket is empty. Refused actions are charged
    afterwards; at MIN_TOKENS free actions are blocked too.
    Screens are recorded on one thread and pressed on another, so each access to `_unpressed` must
    be a single atomic operation.
    """

    def __init__(self, time: Callable[[], float]) -> None:
        """`clock` returns monotonic time in seconds."""
        self._time = time
        self._buckets: OrderedDict[Address, _Bucket] = OrderedDict()
        self._fresh: OrderedDict[tuple[int, int], bool] = OrderedDict()

    def weigh(self, who: Address, *, costs: bool) -> Reaction:
        """Decide on an action, and take a token if it is allowed and costs one.

        The first action over the limit gets WARN and later ones IGNORE. The warning is given again
        only after the bucket has been half full.
        """
        bucket = self._bucket(who)
        if bucket.left >= 1 or (not costs and bucket.left > DEPTH):
            bucket.left -= 1 if costs else 0
            bucket.warned = bucket.warned and bucket.left < ROOM / 2
            return Reaction.PASS
        first = not bucket.warned
        bucket.warned = True
        return Reaction.WARN if first else Reaction.SILENT

    def charge(self, who: Address) -> None:
        """Take a token for a refused action, going into debt down to MIN_TOKENS."""
        bucket = self._bucket(who)
        bucket.left = max(DEPTH, bucket.left - 1)

    def showed(self, chat_id: int, message_id: int) -> None:
        """Exempt the next button press on a newly shown message from throttling."""
        self._fresh.pop((chat_id, message_id), None)
        self._fresh[chat_id, message_id] = True
        _forget_oldest(self._fresh)

    def is_fresh(self, chat_id: int, message_id: int | None) -> bool:
        """Use up the message's free button press; return False if it has none."""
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
    """Stops a double tap from overwriting a permanent message or repeating a reply.

    State in memory is enough: only a press that was already in transit is affected.
    """

    def __init__(self) -> None:
        self._given: dict[tuple[int, int], str] = {}
        self._below: dict[int, tuple[int | None, str, datetime]] = {}

    def spared(self, incoming: Incoming, reply: Reply, now: datetime) -> Reply:
        """Return the reply, changed if it answers the second press of a double tap.

        A reply that would overwrite a message that has just become permanent is sent as a new
        message. One that repeats the previous reply below a permanent message within
        DOUBLE_TAP_WINDOW is reduced to its alert.
        """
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
