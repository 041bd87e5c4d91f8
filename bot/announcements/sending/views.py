"""Send and stop buttons, broadcast progress, and notices to the sender."""

from __future__ import annotations

from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing.views import card_button, send_button_label
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending.rules import DeliveryProgress, estimate_finish_time
from bot.ui.screen import Button, Screen, Text, screen

PROGRESS_BAR_CHARS = 10


def send_buttons(announcement: Announcement, now: datetime) -> list[list[Button]]:
    """Return two rows: send now, and schedule or reschedule."""
    is_scheduled = announcement.state is AnnouncementState.SCHEDULED
    schedule_key = "sending-other-time" if is_scheduled else "sending-at-time"
    send = callbacks.SendNow(announcement.id, announcement.version)
    return [
        [Button(send_button_label(announcement, now), send)],
        [Button(Text(schedule_key), callbacks.StartScheduling(announcement.id))],
    ]


def unschedule_button(announcement: Announcement) -> Button:
    return Button(Text("sending-unplan"), callbacks.UnscheduleAnnouncement(announcement.id))


def progress_bar_lines(progress: DeliveryProgress) -> list[Text]:
    """Return a one-line text progress bar, or nothing if no message is queued."""
    if not progress.waiting:
        return []
    filled = progress.percent * PROGRESS_BAR_CHARS // 100
    bar = "▓" * filled + "░" * (PROGRESS_BAR_CHARS - filled)
    return [Text.of("sending-bar", bar=bar, percent=progress.percent)]


def delivery_count_lines(
    announcement: Announcement, progress: DeliveryProgress, *, is_held: bool = False
) -> list[Text]:
    """Return the "sent" count and a line for each other delivery status that occurred.

    `is_held` labels the queued messages as waiting for the end of quiet hours.
    """
    sent_line = Text.of("sending-count-sent", sent=progress.sent, people=progress.people)
    counts = {
        "by-mail": progress.by_email,
        "resting" if is_held else "waiting": progress.waiting,
        "blocked": progress.blocked,
        "never-started": progress.never_started,
        "failed": progress.failed,
        "stopped" if announcement.stopped_at else "cancelled": progress.cancelled,
        "unsure": progress.maybe_duplicated,
    }
    lines = [
        Text.of(f"sending-count-{key}", people=count) for key, count in counts.items() if count
    ]
    return [sent_line, *lines]


def finish_time_lines(
    announcement: Announcement, progress: DeliveryProgress, now: datetime
) -> list[Text]:
    """Return a line with the estimated end of sending, or nothing without an estimate."""
    finish_at = estimate_finish_time(progress, started_at=announcement.sent_at or now, now=now)
    return [Text.of("sending-ends", at=f"{finish_at:%H:%M}")] if finish_at else []


def missed_schedule_notice(announcement: Announcement) -> Screen:
    """Tell the sender that it was not sent because the bot was down at the scheduled time."""
    text = Text.of("sending-missed", number=announcement.number, at=announcement.due_at)
    return screen(text, buttons=[[card_button(announcement)]])


def sent_late_notice(announcement: Announcement) -> Screen:
    """Tell the sender that the announcement is going out later than scheduled."""
    text = Text.of("sending-late", number=announcement.number, at=announcement.due_at)
    return screen(text, buttons=[[card_button(announcement)]])


def not_sent_notice(announcement: Announcement, reason: Text) -> Screen:
    """Tell the sender why the announcement could not be sent at the scheduled time."""
    text = Text.of("sending-failed", number=announcement.number, reason=reason)
    return screen(text, buttons=[[card_button(announcement)]])


def stopped_lines(announcement: Announcement) -> list[Text]:
    """Return a line with the time at which sending was stopped, or nothing if it was not."""
    if announcement.stopped_at:
        return [Text.of("stop-stopped-at", at=announcement.stopped_at)]
    return []


def stop_buttons(announcement: Announcement, progress: DeliveryProgress) -> list[Button]:
    """Return the stop button while messages are queued, otherwise nothing."""
    is_active = announcement.state is AnnouncementState.SENT and not announcement.stopped_at
    if not is_active or not progress.waiting:
        return []
    return [Button(Text("stop-stop"), callbacks.AskToStopSending(announcement.id))]


def confirm_stop_screen(announcement: Announcement, progress: DeliveryProgress) -> Screen:
    """Ask whether to stop sending, giving the numbers of sent and queued messages."""
    counts = {"sent": progress.sent, "waiting": progress.waiting}
    text = Text.of("stop-sure", number=announcement.number, **counts)
    confirm = Button(Text("stop-yes-stop"), callbacks.StopSending(announcement.id))
    return screen(text, buttons=[[confirm], [card_button(announcement)]])


def rejected_notice(announcement: Announcement, reason: str) -> Screen:
    """Tell the sender that sending was stopped because Telegram rejects the content."""
    text = Text.of("stop-halted", number=announcement.number, reason=reason)
    return screen(text, buttons=[[card_button(announcement)]])


def stopped_by_upgrade_notice(announcement: Announcement) -> Screen:
    """Tell the sender that a paused announcement was stopped when the bot was upgraded."""
    text = Text.of("stop-stopped-by-upgrade", number=announcement.number)
    return screen(text, buttons=[[card_button(announcement)]])
