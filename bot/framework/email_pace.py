"""Shares the mailbox's limit, MAIL_PACE, between codes, the queue and unlisted addresses.

Addresses that nobody listed get at most a tenth of it. The queue leaves that tenth alone, so that
strangers delay nobody, and another tenth, so that a code need not wait for a broadcast. At 50 in 15
minutes, the queue thus gets 40, in portions of five.

A pace per minute, such as the default, may hide a lower limit over a longer period, in which no
tenth is free. Unlisted addresses then wait for a broadcast, until the provider has kept up with it.

Emails are counted in the database, because a provider does not forget them when the bot restarts.
"""

from __future__ import annotations

import math
from datetime import timedelta

from bot.framework.request import Context
from bot.lib.address import Address
from bot.lib.pace import MAX_PERIOD, Pace

SHARES = 10
UNLISTED_DAILY_LIMIT = Pace(50, timedelta(days=1))
QUEUE_PORTIONS = 8
"""The queue's allowance goes in portions, so that a ballot can overtake the rest of a broadcast."""
MAX_PORTION_INTERVAL = timedelta(minutes=2)
"""Without it, a limit of 500 a day would make the second portion wait for three hours."""
MIN_TRUSTED_PERIOD = timedelta(minutes=15)
"""Hosting mailboxes allow as few as 50 emails in this time, whatever they allow in a minute."""

_EVENT = "email"
_LISTED = "listed"
_UNLISTED = "unlisted"


def count_left_for_queue(context: Context) -> int:
    """Return how many emails the outbox may send now."""
    pace = context.app.mail_pace
    allowance = _queue_allowance(pace)
    portion = Pace(
        math.ceil(allowance.count / QUEUE_PORTIONS),
        min(pace.period / QUEUE_PORTIONS, MAX_PORTION_INTERVAL),
    )
    return min(
        _count_left(context, pace, _LISTED, _UNLISTED),
        _count_left(context, allowance, _LISTED),
        _count_left(context, portion, _LISTED),
    )


def is_queue_at_full_pace(context: Context) -> bool:
    """Return whether so many emails have just gone that the pace explains a long queue."""
    allowance = _queue_allowance(context.app.mail_pace)
    return _count_left(context, allowance, _LISTED) < allowance.count / 2


def has_room_for_unlisted(context: Context) -> bool:
    """Return whether the share of the addresses that nobody listed allows another email now."""
    pace = context.app.mail_pace
    if _could_delay_broadcast(context):
        return False
    # A tenth of five a minute is one in two minutes.
    share = Pace(_share(pace), pace.period * max(SHARES / pace.count, 1))
    return all(_count_left(context, limit, _UNLISTED) for limit in (share, UNLISTED_DAILY_LIMIT))


def charge(context: Context, to: Address) -> bool:
    """Count an email that is about to be sent. If it may not go now, only return False."""
    is_listed = context.store.people.was_ever_listed(to)
    if not (is_listed or has_room_for_unlisted(context)):
        return False
    if not _count_left(context, context.app.mail_pace, _LISTED, _UNLISTED):
        return False
    key = _LISTED if is_listed else _UNLISTED
    context.store.rate_limits.add(_EVENT, key, context.now + MAX_PERIOD)
    return True


def refund(context: Context, to: Address, *, is_refused_for_good: bool) -> None:
    """Stop counting an email that the server did not take, so that a dead address delays nobody.

    An unlisted one that was refused for good still counts, or strangers could try any number.
    """
    if context.store.people.was_ever_listed(to):
        context.store.rate_limits.delete_latest(_EVENT, _LISTED)
    elif not is_refused_for_good:
        context.store.rate_limits.delete_latest(_EVENT, _UNLISTED)


def _could_delay_broadcast(context: Context) -> bool:
    """Return whether a broadcast is going out, and the provider may allow less than the pace.

    The doubt ends once it has taken half of what the queue may send in MIN_TRUSTED_PERIOD. That
    takes about eight minutes, so an applicant's code does not expire behind a long broadcast.
    """
    allowance = _queue_allowance(context.app.mail_pace)
    if allowance.period >= MIN_TRUSTED_PERIOD:
        return False
    half_count = int(allowance.count * (MIN_TRUSTED_PERIOD / allowance.period) / 2)
    if not _count_left(context, Pace(half_count, MIN_TRUSTED_PERIOD), _LISTED):
        return False
    return context.store.emails.is_broadcast_waiting(context.now)


def _share(pace: Pace) -> int:
    return max(pace.count // SHARES, 1)


def _queue_allowance(pace: Pace) -> Pace:
    return Pace(max(pace.count - 2 * _share(pace), 1), pace.period)


def _count_left(context: Context, limit: Pace, *keys: str) -> int:
    """Return what the emails of the last period leave of a limit. Each is stored for MAX_PERIOD."""
    until = context.now + MAX_PERIOD
    sent_count = 0
    for key in keys:
        sent_count += context.store.rate_limits.count_expiring(
            _EVENT, key, after=until - limit.period, until=until
        )
    return max(limit.count - sent_count, 0)
