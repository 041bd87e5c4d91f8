"""Send and stop buttons, broadcast progress, and notices to the sender."""

from __future__ import annotations

from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing.views import card_button, send_label
from bot.announcements.overview.rules import Announcement, State
from bot.announcements.sending.rules import Progress, expected_end
from bot.ui.screen import Button, Screen, Text, screen

BAR = 10


def buttons(announcement: Announcement, now: datetime) -> list[list[Button]]:
    """Return two rows: send now, and schedule or reschedule."""
    is_planned = announcement.state is State.PLANNED
    at = "sending-other-time" if is_planned else "sending-at-time"
    send = callbacks.SendNow(announcement.id, announcement.version)
    return [
        [Button(send_label(announcement, now), send)],
        [Button(Text(at), callbacks.AskTime(announcement.id))],
    ]


def unplan_button(announcement: Announcement) -> Button:
    return Button(Text("sending-unplan"), callbacks.Unplan(announcement.id))


def bar(progress: Progress) -> list[Text]:
    """Return a one-line text progress bar, or nothing if no message is queued."""
    if not progress.waiting:
        return []
    full = progress.percent * BAR // 100
    drawn = "▓" * full + "░" * (BAR - full)
    return [Text.of("sending-bar", bar=drawn, percent=progress.percent)]


def counted(announcement: Announcement, progress: Progress, *, waits: bool = False) -> list[Text]:
    """Return the "sent" count and a line for each other delivery status that occurred.

    `is_held` labels the queued messages as waiting for the end of quiet hours.
    """
    first = Text.of("sending-count-sent", sent=progress.sent, people=progress.people)
    counts = {
        "by-mail": progress.by_mail,
        "resting" if waits else "waiting": progress.waiting,
        "blocked": progress.blocked,
        "never-started": progress.never_started,
        "failed": progress.failed,
        "stopped" if announcement.stopped_at else "cancelled": progress.cancelled,
        "unsure": progress.unsure,
    }
    more = [Text.of(f"sending-count-{k}", people=n) for k, n in counts.items() if n]
    return [first, *more]


def end(announcement: Announcement, progress: Progress, now: datetime) -> list[Text]:
    """Return a line with the estimated end of sending, or nothing without an estimate."""
    ends = expected_end(progress, began=announcement.sent_at or now, now=now)
    return [Text.of("sending-ends", at=f"{ends:%H:%M}")] if ends else []


def missed(announcement: Announcement) -> Screen:
    """Tell the sender that it was not sent because the bot was down at the scheduled time."""
    text = Text.of("sending-missed", number=announcement.number, at=announcement.due_at)
    return screen(text, buttons=[[card_button(announcement)]])


def late(announcement: Announcement) -> Screen:
    """Tell the sender that the announcement is going out later than scheduled."""
    text = Text.of("sending-late", number=announcement.number, at=announcement.due_at)
    return screen(text, buttons=[[card_button(announcement)]])


def not_sent(announcement: Announcement, why: Text) -> Screen:
    """Tell the sender why the announcement could not be sent at the scheduled time."""
    text = Text.of("sending-failed", number=announcement.number, why=why)
    return screen(text, buttons=[[card_button(announcement)]])


def lines(announcement: Announcement) -> list[Text]:
    """Return a line with the time at which sending was stopped, or nothing if it was not."""
    if announcement.stopped_at:
        return [Text.of("pauses-stopped-at", at=announcement.stopped_at)]
    return []


def buttons_pauses(announcement: Announcement, progress: Progress) -> list[Button]:
    """Return the stop button while messages are queued, otherwise nothing."""
    is_under_way = announcement.state is State.SENT and not announcement.stopped_at
    if not is_under_way or not progress.waiting:
        return []
    return [Button(Text("pauses-stop"), callbacks.AskToStop(announcement.id))]


def sure_to_stop(announcement: Announcement, progress: Progress) -> Screen:
    """Ask whether to stop sending, giving the numbers of sent and queued messages."""
    counts = {"sent": progress.sent, "waiting": progress.waiting}
    text = Text.of("pauses-sure", number=announcement.number, **counts)
    yes = Button(Text("pauses-yes-stop"), callbacks.Stop(announcement.id))
    return screen(text, buttons=[[yes], [card_button(announcement)]])


def halted(announcement: Announcement, reason: str) -> Screen:
    """Tell the sender that sending was stopped because Telegram rejects the content."""
    said = Text.of("pauses-halted", number=announcement.number, reason=reason)
    return screen(said, buttons=[[card_button(announcement)]])


def stopped_by_upgrade(announcement: Announcement) -> Screen:
    """Tell the sender that a paused announcement was stopped when the bot was upgraded."""
    text = Text.of("pauses-stopped-by-upgrade", number=announcement.number)
    return screen(text, buttons=[[card_button(announcement)]])
