"""The retry policy for failed deliveries, and detection of channel outages."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from bot.framework.records.models import EmailFault
from bot.lib.address import EMAIL
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, Pause, SendFailure, SendOutcome
from storage.outbox import AttemptResult, Delivery, DeliveryState

MIN_RETRY_AFTER_SECONDS = 1.0
MAX_RETRY_AFTER_SECONDS = 15 * 60.0

MIN_BACKOFF_SECONDS = 2.0
MAX_BACKOFF_SECONDS = 5 * 60.0
CRASHES_BEFORE_QUARANTINE = 3
BAD_TOKEN_RETRY_SECONDS = 60.0
_MAX_BACKOFF_EXPONENT = 10

REFUSED_RECIPIENT_SLOWDOWN = 12
"""How many times longer the back-off is for a full or busy mailbox, which rarely recovers soon."""
MAX_EMAIL_REPEATS = 2
"""How often an email that may have arrived is sent again."""
DAILY_LIMIT_RETRY_DELAY = timedelta(hours=1)
"""When a refusal that may be a daily limit is put to the test."""

OUTAGE_THRESHOLD = timedelta(minutes=5)
"""How long a channel must fail before it counts as down, and another one takes over."""
OUTAGE_RETRY_DELAY = timedelta(minutes=10)
"""How long after its last failure a channel that is down is tried again."""


def decide_retry(
    delivery: Delivery, failure: SendFailure, *, now: datetime, jitter: float
) -> AttemptResult:
    """Decide whether a failed delivery is given up or retried, and when.

    An unreachable recipient or rejected content is final. A migrated group is retried at once under
    its new id. Otherwise the back-off doubles from 2 s to 300 s, and `jitter` in [0, 1) shortens it
    by up to 25 %. `failure.retry_after` and a rejected token (60 s) override the back-off and do
    not increase it, nor does a channel's own pause.

    An email is given up after MAX_EMAIL_REPEATS uncertain repeats, or when it gets a second
    doubtful refusal although other emails have gone since the first.
    """
    retry_at = now + timedelta(seconds=_retry_delay_seconds(delivery, failure, jitter))
    failed = AttemptResult(DeliveryState.FAILED, failure.outcome, failure.detail)
    retry = replace(failed, state=DeliveryState.READY, not_before=retry_at)
    match failure.outcome:
        case SendOutcome.RECIPIENT_GONE:
            return replace(failed, reason=failure.reason)
        case SendOutcome.REJECTED:
            # Without another reason, such as a closed topic, the fault is in what we sent.
            return replace(failed, reason=failure.reason or "payload")
        case SendOutcome.MAYBE_SENT:
            if not may_repeat(delivery.address.channel, delivery.uncertain_attempts):
                return replace(failed, reason=EmailFault.UNCONFIRMED, added_uncertain_attempts=1)
            return replace(retry, added_uncertain_attempts=1, added_failed_attempts=1)
    if failure.new_chat_id:
        return _follow_group(delivery, failure.new_chat_id, failed, now)
    return _decide_unsent(delivery, failure, retry, now)


def _follow_group(
    delivery: Delivery, new_chat_id: int, failed: AttemptResult, now: datetime
) -> AttemptResult:
    """Follow a group to its new id only once, and never into a private chat."""
    is_group = delivery.chat_id < 0 and new_chat_id < 0
    if delivery.has_moved or not is_group:
        return replace(failed, reason="migrated")
    ready = DeliveryState.READY
    return replace(failed, state=ready, reason="moved", not_before=now, new_chat_id=new_chat_id)


def _decide_unsent(
    delivery: Delivery, failure: SendFailure, retry: AttemptResult, now: datetime
) -> AttemptResult:
    """Adjust the retry of a message that has certainly not arrived."""
    if failure.reason == EmailFault.DOUBTFUL:
        if delivery.reason == EmailFault.DOUBTFUL:
            rejected = SendOutcome.REJECTED
            return AttemptResult(DeliveryState.FAILED, rejected, failure.detail, EmailFault.REFUSED)
        return replace(retry, reason=failure.reason, not_before=now + DAILY_LIMIT_RETRY_DELAY)
    if failure.retry_after or failure.is_outage or failure.outcome is SendOutcome.UNAUTHORISED:
        return retry
    if failure.is_recipient_refused:
        retry = replace(retry, reason=failure.reason)
    return replace(retry, added_failed_attempts=1)


def may_repeat(channel: str, earlier_uncertain_attempts: int) -> bool:
    """Return whether a message is sent again after one more attempt that may have arrived."""
    return channel != EMAIL or earlier_uncertain_attempts < MAX_EMAIL_REPEATS


def decide_after_crash(
    delivery: Delivery, crash_count: int, *, now: datetime, jitter: float
) -> AttemptResult:
    """Decide what happens to a delivery that was being sent when the process died.

    It is retried as a possible duplicate, or quarantined once `crash_count`, which includes this
    crash, reaches CRASHES_BEFORE_QUARANTINE. `jitter` is as in `decide_retry`.
    """
    detail = "the process ended between the attempt and its outcome"
    if crash_count >= CRASHES_BEFORE_QUARANTINE:
        return AttemptResult(
            DeliveryState.QUARANTINED, "crashed", detail, "crashes", added_uncertain_attempts=1
        )
    retry = decide_retry(delivery, SendFailure(SendOutcome.MAYBE_SENT), now=now, jitter=jitter)
    return replace(retry, outcome="crashed", detail=detail)


def _retry_delay_seconds(delivery: Delivery, failure: SendFailure, jitter: float) -> float:
    if failure.retry_after:
        return failure.retry_after
    if failure.outcome is SendOutcome.UNAUTHORISED:
        return BAD_TOKEN_RETRY_SECONDS
    exponent = min(delivery.failed_attempts, _MAX_BACKOFF_EXPONENT)
    backoff: float = MIN_BACKOFF_SECONDS * 2**exponent
    delay = min(backoff, MAX_BACKOFF_SECONDS) * (1 - jitter / 4)
    if failure.is_recipient_refused:
        return delay * REFUSED_RECIPIENT_SLOWDOWN
    return delay


@dataclass
class OutageTracker:
    """Tracks in memory which channels are down; shared by all outbox workers."""

    pauses: dict[str, Callable[[], Pause | None]] = field(default_factory=dict)
    """For each channel that pauses itself, the function that returns its present outage."""
    _first_failure_at: dict[str, datetime] = field(default_factory=dict)
    _last_failure_at: dict[str, datetime] = field(default_factory=dict)

    def record_failure(self, channel: str, failure: SendFailure, now: datetime) -> None:
        """Count a failure towards an outage of the channel.

        A rejected message or recipient, or a "retry after" response, proves that the channel is up
        and counts as a success.
        """
        is_rejected = failure.outcome in PERMANENT_OUTCOMES or failure.is_recipient_refused
        if is_rejected or failure.retry_after:
            self.record_success(channel)
            return
        self._first_failure_at.setdefault(channel, now)
        self._last_failure_at[channel] = now

    def record_success(self, channel: str) -> None:
        """Mark the channel as up, ending any outage."""
        self._first_failure_at.pop(channel, None)

    def find_first_failure(self, channel: str) -> datetime | None:
        """Return when the channel began to fail, or None if its last attempt succeeded."""
        return self._first_failure_at.get(channel)

    def paused_until(self, channel: str, now: datetime) -> datetime | None:
        """Return when the channel's own pause ends; None if it takes messages now."""
        pause = self.find_pause(channel)
        if pause and now < pause.retry_at:
            return pause.retry_at
        return None

    def find_pause(self, channel: str) -> Pause | None:
        """Return the channel's own outage, which lasts until a message has gone through."""
        find = self.pauses.get(channel)
        return find() if find else None

    def has_failed_lately(self, channel: str, now: datetime) -> bool:
        """Return whether a failure is too recent for the channel to be tried again."""
        failed_at = self._last_failure_at.get(channel)
        return failed_at is not None and now - failed_at < OUTAGE_RETRY_DELAY

    def list_down(self, now: datetime) -> list[str]:
        """Return the names of channels that have only failed for OUTAGE_THRESHOLD or longer.

        A channel leaves the list OUTAGE_RETRY_DELAY after its last failure, so it is tried again.
        One that has paused itself stays there until the pause ends.
        """
        down_channels = []
        for channel in self.pauses:
            pause = self.find_pause(channel)
            if pause and pause.since + OUTAGE_THRESHOLD <= now < pause.retry_at:
                down_channels.append(channel)
        for channel, first_failure_at in self._first_failure_at.items():
            failing_for = self._last_failure_at[channel] - first_failure_at
            if failing_for >= OUTAGE_THRESHOLD and self.has_failed_lately(channel, now):
                down_channels.append(channel)
        return list(dict.fromkeys(down_channels))
