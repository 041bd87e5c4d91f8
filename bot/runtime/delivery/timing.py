"""The one rule for when a queued message goes, and whether it makes a sound.

A message says only whether a person or the bot started it, and until when it is of use. What a
person caused goes at once, without a sound in quiet hours. What the bot started waits for a working
morning, unless that would be too late. The posts in a group are messages like any other.
"""

from __future__ import annotations

from datetime import datetime, time, timedelta

from bot.framework.messages import MessageKind, Sound
from bot.framework.request import Context
from bot.lib.work_calendar import WorkCalendar
from storage.outbox import QueuedMessage

MIN_LEAD_TIME = timedelta(hours=1)
"""How long a message must still be of use in the morning, to be worth the wait."""


def postpone_automatic(context: Context) -> None:
    """In quiet hours, put off the bot's own messages that are due. Call it before each claim.

    One does not wait once a person has sent its reader something about the same record. Otherwise
    a result that was counted on Friday night would arrive after Saturday's correction of it.
    """
    morning = context.app.calendar.next_working_time(context.now)
    if morning > context.now:
        outbox = context.store.outbox
        outbox.release_overtaken(context.now)
        outbox.postpone_automatic(context.now, until=morning, useful_at=morning + MIN_LEAD_TIME)


def is_needless_reminder(context: Context, kind: MessageKind, message: QueuedMessage) -> bool:
    """Return whether the bot would remind somebody on the day of their notice, or twice a day."""
    if not (kind.is_reminder and message.is_automatic):
        return False
    midnight = datetime.combine(context.today, time.min, context.app.zone)
    return context.store.outbox.was_told_since(message.id, midnight)


def is_silent(calendar: WorkCalendar, kind_name: str, now: datetime) -> bool:
    """Return whether a message of this `MessageKind` arrives in Telegram without a sound."""
    kind = MessageKind.DECLARED.get(kind_name)
    if kind is None or kind.sound is Sound.IN_WORKING_HOURS:
        return calendar.is_quiet(now)
    return kind.sound is Sound.NEVER
