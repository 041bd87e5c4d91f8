"""The retry policy for failed deliveries, and detection of channel outages."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, SendFailure, SendOutcome
from storage.outbox import AttemptResult, Delivery, DeliveryState

MIN_RETRY_AFTER_SECONDS = 1.0
MAX_RETRY_AFTER_SECONDS = 15 * 60.0

MIN_BACKOFF_SECONDS = 2.0
MAX_BACKOFF_SECONDS = 5 * 60.0
CRASHES_BEFORE_QUARANTINE = 3
BAD_TOKEN_RETRY_SECONDS = 60.0
_MAX_BACKOFF_EXPONENT = 10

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
    not increase it.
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
            return replace(retry, added_uncertain_attempts=1, added_failed_attempts=1)
    if failure.new_chat_id:
        # Follow a group to its new id only once, and never into a private chat.
        is_group = delivery.chat_id < 0 and failure.new_chat_id < 0
        if delivery.has_moved or not is_group:
            return replace(failed, reason="migrated")
        return replace(retry, reason="moved", not_before=now, new_chat_id=failure.new_chat_id)
    has_fixed_delay = failure.retry_after or failure.outcome is SendOutcome.UNAUTHORISED
    added_failed_attempts = 0 if has_fixed_delay else 1
    return replace(retry, added_failed_attempts=added_failed_attempts)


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
    return min(backoff, MAX_BACKOFF_SECONDS) * (1 - jitter / 4)


@dataclass
class OutageTracker:
    """Tracks in memory which channels are down; shared by all outbox workers."""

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

    def has_failed_lately(self, channel: str, now: datetime) -> bool:
        """Return whether a failure is too recent for the channel to be tried again."""
        failed_at = self._last_failure_at.get(channel)
        return failed_at is not None and now - failed_at < OUTAGE_RETRY_DELAY

    def list_down(self, now: datetime) -> list[str]:
        """Return the names of channels that have only failed for OUTAGE_THRESHOLD or longer.

        A channel leaves the list OUTAGE_RETRY_DELAY after its last failure, so it is tried again.
        """
        down_channels = []
        for channel, first_failure_at in self._first_failure_at.items():
            failing_for = self._last_failure_at[channel] - first_failure_at
            if failing_for >= OUTAGE_THRESHOLD and self.has_failed_lately(channel, now):
                down_channels.append(channel)
        return down_channels
