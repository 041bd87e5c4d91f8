"""Send and stop buttons, and broadcast progress."""

from __future__ import annotations

from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing.views import staff_message
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending.rules import DeliveryProgress, held_until
from bot.ui.screen import (
    Button,
    Screen,
    Text,
    Value,
)
from bot.work_calendar import WorkCalendar

PROGRESS_BAR_CHARS = 10


def send_buttons(announcement: Announcement, now: datetime, calendar: WorkCalendar) -> list[Button]:
    is_scheduled = announcement.state is AnnouncementState.SCHEDULED
    schedule_key = "sending-other-time" if is_scheduled else "sending-at-time"
    send = callbacks.SendNow(announcement.id, announcement.version)
    is_held = held_until(announcement.importance, now, calendar)
    return [
        Button(Text("importance-send-later" if is_held else "sending-now"), send).as_primary(),
        Button(Text(schedule_key), callbacks.StartScheduling(announcement.id)),
    ]


def progress_bar_line(progress: DeliveryProgress) -> Text:
    filled = progress.percent * PROGRESS_BAR_CHARS // 100
    bar = "▓" * filled + "░" * (PROGRESS_BAR_CHARS - filled)
    return Text.of("sending-bar", bar=bar, percent=progress.percent)


def delivery_counts(
    announcement: Announcement, progress: DeliveryProgress, *, is_held: bool = False
) -> dict[str, Value]:
    """Return the delivered count, followed by `other_counts`, by the locale key of the label."""
    sent = Text.of("sending-count-sent", sent=progress.sent, people=progress.people)
    return {
        "sending-count-sent-label": sent,
        **other_counts(announcement, progress, is_held=is_held),
    }


def other_counts(
    announcement: Announcement, progress: DeliveryProgress, *, is_held: bool = False
) -> dict[str, Value]:
    """Count the other statuses that occurred. `is_held` means waiting out the quiet hours."""
    counts = {
        "by-mail": progress.by_email,
        "resting" if is_held else "waiting": progress.waiting,
        "blocked": progress.blocked,
        "never-started": progress.never_started,
        "failed": progress.failed,
        "stopped" if announcement.stopped_at else "cancelled": progress.cancelled,
        "unsure": progress.maybe_duplicated,
    }
    return {f"sending-count-{key}": count for key, count in counts.items() if count}


def stopped_line(announcement: Announcement) -> Text | None:
    """Say when sending was stopped; None if it was not."""
    at = announcement.stopped_at
    return Text.of("stop-stopped-at", at=at) if at else None


def confirm_stop_screen(announcement: Announcement, progress: DeliveryProgress) -> Screen:
    """Ask whether to stop sending, giving the numbers of sent and queued messages."""
    counts = {"sent": progress.sent, "waiting": progress.waiting}
    confirm = Button(Text("stop-yes-stop"), callbacks.StopSending(announcement.id))
    return staff_message("stop-sure", announcement, confirm.as_destructive(), **counts)
