"""Protection against users who send too much."""

from __future__ import annotations

from collections.abc import Callable
from enum import Enum
from threading import Lock

from cachetools import LRUCache

from bot.lib.address import Address
from bot.lib.rate_limit import MAX_KEYS, RateLimit

BUCKET_CAPACITY = 20
SECONDS_PER_TOKEN = 3
MIN_TOKENS = -BUCKET_CAPACITY
FLOOD_REJECTIONS = 100


class ThrottleDecision(Enum):
    """Whether to handle an action, reject it with a warning, or ignore it."""

    ALLOW = 1
    WARN = 2
    IGNORE = 3


class Throttle:
    """An in-memory token bucket for each address: twenty actions a minute.

    All commands in a group share a bucket. An answer to one's own open form and the first press on
    a new screen are free, and pass even when the bucket is empty. Refused actions are charged
    afterwards; at MIN_TOKENS free actions are blocked too.
    Thread-safe: screens are recorded on one thread and pressed on another.
    """

    def __init__(self, clock: Callable[[], float]) -> None:
        """Start with full buckets. `clock` returns monotonic time in seconds."""
        self._buckets = RateLimit(clock, burst=BUCKET_CAPACITY, interval_seconds=SECONDS_PER_TOKEN)
        self._lock = Lock()
        self._rejections: LRUCache[Address, int] = LRUCache(MAX_KEYS)
        """How many actions were rejected since the bucket was last half full."""
        self._unpressed: LRUCache[tuple[int, int], bool] = LRUCache(MAX_KEYS)

    def check_and_charge(self, address: Address, *, costs_token: bool) -> ThrottleDecision:
        """Decide on an action, and take a token if it is allowed and costs one.

        The first action over the limit gets WARN and later ones IGNORE. The warning is given again
        only after the bucket has been half full.
        """
        with self._lock:
            tokens = self._buckets.count_left(address)
            if tokens >= 1 or (not costs_token and tokens > MIN_TOKENS):
                if costs_token:
                    self._buckets.charge(address)
                if self._buckets.count_left(address) >= BUCKET_CAPACITY / 2:
                    self._rejections.pop(address, None)
                return ThrottleDecision.ALLOW
            rejections = self._rejections.get(address, 0) + 1
            self._rejections[address] = rejections
        if rejections == 1:
            return ThrottleDecision.WARN
        return ThrottleDecision.IGNORE

    def may_allow(self, address: Address, chat_id: int, message_id: int | None) -> bool:
        """Return whether there is a token, or a free press on that message. Uses up neither."""
        with self._lock:
            return self._buckets.allows(address) or (chat_id, message_id) in self._unpressed

    def is_flooding(self, address: Address) -> bool:
        """Return whether input should be dropped unread until the next token."""
        with self._lock:
            rejections = self._rejections.get(address, 0)
        return rejections >= FLOOD_REJECTIONS and not self._buckets.allows(address)

    def charge(self, address: Address) -> None:
        """Take a token for a refused action, going into debt down to MIN_TOKENS."""
        self._buckets.charge(address, min(1, self._buckets.count_left(address) - MIN_TOKENS))

    def forgive(self, address: Address) -> None:
        """Refill a bucket: the retries of an update that could not be saved are no flood."""
        with self._lock:
            self._buckets.charge(address, MIN_TOKENS - BUCKET_CAPACITY)
            self._rejections.pop(address, None)

    def grant_free_press(self, chat_id: int, message_id: int) -> None:
        """Exempt the next button press on a newly shown message from throttling."""
        with self._lock:
            self._unpressed[chat_id, message_id] = True

    def use_free_press(self, chat_id: int, message_id: int | None) -> bool:
        """Use up the message's free button press; return False if it has none."""
        if message_id is None:
            return False
        with self._lock:
            return self._unpressed.pop((chat_id, message_id), False)
