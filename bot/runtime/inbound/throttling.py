"""Protection against users who send too much, and against double taps on a button."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import Enum

from bot.framework.rendered import RenderedScreen
from bot.lib.address import Address
from bot.runtime.inbound.events import ButtonPress, InboundEvent, IncomingUpdate
from bot.runtime.inbound.recent_dict import RecentDict
from bot.runtime.inbound.reply import Reply

BUCKET_CAPACITY = 20.0
TOKENS_PER_SECOND = BUCKET_CAPACITY / 60
MIN_TOKENS = -BUCKET_CAPACITY
FLOOD_REJECTIONS = 100
_MAX_THROTTLE_ENTRIES = 10_000

DOUBLE_TAP_WINDOW = timedelta(seconds=2)


class ThrottleDecision(Enum):
    """Whether to handle an action, reject it with a warning, or ignore it."""

    ALLOW = 1
    WARN = 2
    IGNORE = 3


@dataclass
class _Bucket:
    tokens: float
    refilled_at: float
    rejections: int = 0
    """How many actions were rejected since the bucket was last half full."""


class Throttle:
    """An in-memory token bucket for each address: twenty actions a minute.

    All commands in a group share a bucket. An answer to one's own open form and the first press on
    a new screen are free, and pass even when the bucket is empty. Refused actions are charged
    afterwards; at MIN_TOKENS free actions are blocked too.
    Screens are recorded on one thread and pressed on another, so each access to `_unpressed` must
    be a single atomic operation.
    """

    def __init__(self, clock: Callable[[], float]) -> None:
        """Start with full buckets. `clock` returns monotonic time in seconds."""
        self._clock = clock
        self._buckets: RecentDict[Address, _Bucket] = RecentDict(_MAX_THROTTLE_ENTRIES)
        self._unpressed: RecentDict[tuple[int, int], bool] = RecentDict(_MAX_THROTTLE_ENTRIES)

    def check_and_charge(self, address: Address, *, costs_token: bool) -> ThrottleDecision:
        """Decide on an action, and take a token if it is allowed and costs one.

        The first action over the limit gets WARN and later ones IGNORE. The warning is given again
        only after the bucket has been half full.
        """
        bucket = self._refill_bucket(address)
        if bucket.tokens >= 1 or (not costs_token and bucket.tokens > MIN_TOKENS):
            if costs_token:
                bucket.tokens -= 1
            if bucket.tokens >= BUCKET_CAPACITY / 2:
                bucket.rejections = 0
            return ThrottleDecision.ALLOW
        bucket.rejections += 1
        if bucket.rejections == 1:
            return ThrottleDecision.WARN
        return ThrottleDecision.IGNORE

    def is_flooding(self, address: Address) -> bool:
        """Return whether input should be dropped unread until the next token. Thread-safe."""
        bucket = self._buckets.get(address)
        if bucket is None or bucket.rejections < FLOOD_REJECTIONS:
            return False
        new_tokens = (self._clock() - bucket.refilled_at) * TOKENS_PER_SECOND
        return bucket.tokens + new_tokens < 1

    def charge(self, address: Address) -> None:
        """Take a token for a refused action, going into debt down to MIN_TOKENS."""
        bucket = self._refill_bucket(address)
        bucket.tokens = max(MIN_TOKENS, bucket.tokens - 1)

    def forgive(self, address: Address) -> None:
        """Refill a bucket: the retries of an update that could not be saved are no flood."""
        self._buckets.pop(address, None)

    def grant_free_press(self, chat_id: int, message_id: int) -> None:
        """Exempt the next button press on a newly shown message from throttling."""
        self._unpressed[chat_id, message_id] = True

    def use_free_press(self, chat_id: int, message_id: int | None) -> bool:
        """Use up the message's free button press; return False if it has none."""
        if message_id is None:
            return False
        return self._unpressed.pop((chat_id, message_id), False)

    def _refill_bucket(self, address: Address) -> _Bucket:
        now = self._clock()
        bucket = self._buckets.pop(address, None) or _Bucket(BUCKET_CAPACITY, now)
        self._buckets[address] = bucket
        new_tokens = (now - bucket.refilled_at) * TOKENS_PER_SECOND
        bucket.tokens = min(BUCKET_CAPACITY, bucket.tokens + new_tokens)
        bucket.refilled_at = now
        return bucket


class DoubleTapGuard:
    """Stops a double tap from overwriting a permanent message or repeating a reply.

    State in memory is enough: only a press that was already in transit is affected.
    """

    def __init__(self, is_confidential: Callable[[InboundEvent], bool]) -> None:
        self._is_confidential = is_confidential
        self._last_successes: RecentDict[int, tuple[object, datetime]] = RecentDict()
        self._permanent_digests: RecentDict[tuple[int, int], int] = RecentDict()
        self._last_replies: RecentDict[int, tuple[object, datetime]] = RecentDict()

    def adjust_reply(self, incoming: IncomingUpdate, reply: Reply, now: datetime) -> Reply:
        """Return the reply, changed if it answers the second press of a double tap.

        A reply that would overwrite a message that has just become permanent is sent as a new
        message. One that repeats the previous reply below the pressed message within
        DOUBLE_TAP_WINDOW is reduced to its alert. A button is not refused just after it has
        worked, nor does it give a second text to forward, such as an invitation with another link:
        the answer to the first press stands for both.
        """
        if self._is_needless_second_answer(incoming, reply, now):
            return replace(reply, rendered=RenderedScreen(""))
        event = incoming.event
        if not (isinstance(event, ButtonPress) and event.message_id and reply.rendered.html):
            self._last_replies.pop(incoming.chat_id, None)
            return reply
        if self._repeats_last_reply(incoming.chat_id, event, reply, now):
            return replace(reply, rendered=RenderedScreen("", alert=reply.rendered.alert))
        is_below_permanent = event.is_on_permanent and not reply.can_replace_message(event)
        is_below_card = reply.send_as_new and not (reply.permanent or reply.refused)
        if is_below_permanent or is_below_card:
            self._last_replies[incoming.chat_id] = (self._identify(event, reply), now)
            return reply
        self._last_replies.pop(incoming.chat_id, None)
        return self._protect_permanent((incoming.chat_id, event.message_id), event, reply)

    def _protect_permanent(
        self, message_key: tuple[int, int], press: ButtonPress, reply: Reply
    ) -> Reply:
        as_permanent = reply.rendered if reply.permanent else reply.rendered.as_permanent()
        digest = hash((as_permanent.html, as_permanent.buttons))
        if message_key in self._permanent_digests and not reply.edit_in_place:
            if self._permanent_digests[message_key] == digest:
                return replace(reply, rendered=as_permanent)
            return replace(reply, send_as_new=True)
        if reply.permanent and reply.can_replace_message(press):
            self._permanent_digests[message_key] = digest
        return reply

    def _is_needless_second_answer(
        self, incoming: IncomingUpdate, reply: Reply, now: datetime
    ) -> bool:
        """Return whether this reply answers the second tap of a double tap and should not be shown.

        That is so if the first tap worked, and this reply is either a refusal or a permanent text
        without buttons, such as a second invitation. Each tap that works is remembered for this.
        """
        event = incoming.event
        previous, previous_at = self._last_successes.pop(incoming.chat_id, (None, now))
        # A press on a page has no query. A browser shows only the last answer, so it needs one.
        if not (isinstance(event, ButtonPress) and event.query_id):
            return False
        if self._is_confidential(event):  # a secret vote must not be remembered
            return False
        button = (event.message_id, event.data)
        is_repeated = previous == button and abs(now - previous_at) < DOUBLE_TAP_WINDOW
        if reply.refused:
            self._last_successes[incoming.chat_id] = (previous, previous_at)
            return is_repeated
        self._last_successes[incoming.chat_id] = (button, now)
        is_only_text = not (reply.rendered.buttons or reply.rendered.alert)
        return is_repeated and reply.permanent and is_only_text

    def _repeats_last_reply(
        self, chat_id: int, press: ButtonPress, reply: Reply, now: datetime
    ) -> bool:
        if chat_id not in self._last_replies:
            return False
        previous, previous_at = self._last_replies[chat_id]
        is_same = previous == self._identify(press, reply)
        return is_same and abs(now - previous_at) < DOUBLE_TAP_WINDOW

    def _identify(self, press: ButtonPress, reply: Reply) -> tuple[int | None, str, str]:
        data = "" if self._is_confidential(press) else press.data
        return press.message_id, data, reply.rendered.content_hash()
