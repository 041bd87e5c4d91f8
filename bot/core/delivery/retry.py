"""The retry policy for failed deliveries, and detection of channel outages."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime, timedelta

from bot.core.delivery.channel import Failure, Outcome
from storage.outbox import Delivery, State, Verdict

SHORTEST_BACKOFF = 2.0
LONGEST_BACKOFF = 5 * 60.0
DEATHS_BEFORE_QUARANTINE = 3
TOKEN_IS_TRIED_AGAIN_AFTER = 60.0
_DOUBLINGS = 10

PATIENCE = timedelta(minutes=5)
IS_TRIED_AGAIN_AFTER = timedelta(minutes=10)
_ANSWERS = frozenset({Outcome.RECIPIENT_GONE, Outcome.PAYLOAD_BAD})


def verdict_on(delivery: Delivery, failure: Failure, *, now: datetime, chance: float) -> Verdict:
    """Decide whether a failed delivery is given up or retried, and when.

    An unreachable recipient or rejected content is final. A migrated group is retried at once under
    its new id. Otherwise the back-off doubles from 2 s to 300 s, and `jitter` in [0, 1) shortens it
    by up to 25 %. `failure.retry_after` and a rejected token (60 s) override the back-off and do
    not increase it.
    """
    detail, outcome = failure.detail, failure.outcome
    later = now + timedelta(seconds=_pause(delivery, failure, chance))
    match outcome:
        case Outcome.RECIPIENT_GONE:
            return Verdict(State.FAILED, outcome, detail, failure.why)
        case Outcome.PAYLOAD_BAD:
            return Verdict(State.FAILED, outcome, detail, "payload")
        case Outcome.MAYBE_SENT:
            return Verdict(State.READY, outcome, detail, not_before=later, maybe=1, tries=1)
        case _ if failure.moved_to:
            return _after_a_move(delivery, failure, now)
    burned = 0 if failure.retry_after or outcome is Outcome.TOKEN_BAD else 1
    return Verdict(State.READY, outcome, detail, not_before=later, tries=burned)


def _after_a_move(delivery: Delivery, failure: Failure, now: datetime) -> Verdict:
    """Follow a group to its new id only once, and never into a private chat."""
    outcome, detail = failure.outcome, failure.detail
    is_group = delivery.chat < 0 and (failure.moved_to or 0) < 0
    if delivery.has_moved or not is_group:
        return Verdict(State.FAILED, outcome, detail, "migrated")
    moved_to = failure.moved_to
    return Verdict(State.READY, outcome, detail, "moved", not_before=now, moved_to=moved_to)


def verdict_on_death(delivery: Delivery, deaths: int, *, now: datetime, chance: float) -> Verdict:
    """Decide what happens to a delivery that was being sent when the process died.

    It is retried as a possible duplicate, or quarantined once `crash_count`, which includes this
    crash, reaches CRASHES_BEFORE_QUARANTINE. `jitter` is as in `decide_retry`.
    """
    detail = "the process ended between the attempt and its outcome"
    if deaths >= DEATHS_BEFORE_QUARANTINE:
        return Verdict(State.QUARANTINED, "died", detail, "deaths", maybe=1)
    maybe = verdict_on(delivery, Failure(Outcome.MAYBE_SENT), now=now, chance=chance)
    return Verdict(
        maybe.state,
        "died",
        detail,
        maybe.why,
        not_before=maybe.not_before,
        maybe=maybe.maybe,
        tries=maybe.tries,
    )


def _pause(delivery: Delivery, failure: Failure, chance: float) -> float:
    if failure.retry_after:
        return failure.retry_after
    if failure.outcome is Outcome.TOKEN_BAD:
        return TOKEN_IS_TRIED_AGAIN_AFTER
    doubled = SHORTEST_BACKOFF * (1 << min(delivery.tries, _DOUBLINGS))
    return min(doubled, LONGEST_BACKOFF) * (1 - chance / 4)


@dataclass
class Outages:
    """Tracks in memory which channels are down; shared by all outbox workers."""

    _since: dict[str, datetime] = field(default_factory=dict)
    _lately: dict[str, datetime] = field(default_factory=dict)

    def failed(self, door: str, failure: Failure, now: datetime) -> None:
        """Count a failure towards an outage of the channel.

        A rejected message or recipient, or a "retry after" response, proves that the channel is up
        and counts as a success.
        """
        if failure.outcome in _ANSWERS or failure.retry_after:
            self.worked(door)
            return
        self._since.setdefault(door, now)
        self._lately[door] = now

    def worked(self, door: str) -> None:
        """Mark the channel as up, ending any outage."""
        self._since.pop(door, None)

    def list_down(self, now: datetime) -> list[str]:
        """Return the names of channels that have only failed for OUTAGE_THRESHOLD or longer.

        A channel leaves the list OUTAGE_RETRY_DELAY after its last failure, so it is tried again.
        """
        return [
            door
            for door, since in self._since.items()
            if self._lately[door] - since >= PATIENCE
            and now - self._lately[door] < IS_TRIED_AGAIN_AFTER
        ]
