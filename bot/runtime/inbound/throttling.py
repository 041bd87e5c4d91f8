"""Protection against users who send too much."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum

from bot.lib.address import Address
from bot.runtime.inbound.recent_dict import RecentDict

BUCKET_CAPACITY = 20.0
TOKENS_PER_SECOND = BUCKET_CAPACITY / 60
MIN_TOKENS = -BUCKET_CAPACITY
FLOOD_REJECTIONS = 100
_MAX_THROTTLE_ENTRIES = 10_000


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
