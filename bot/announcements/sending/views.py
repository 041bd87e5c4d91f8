"""Sending an announcement now or at a time, and how far it is: its part of the card."""

from __future__ import annotations

from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing.views import card_button, send_label
from bot.announcements.overview.rules import Announcement, State
from bot.announcements.sending.rules import Progress, expected_end
from bot.ui.screen import Button, Screen, Text, screen

BAR = 10


def buttons(announcement: Announcement, now: datetime) -> list[list[Button]]:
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
    """Return the bar of ten characters, while anything is still to be done."""
    if not progress.waiting:
        return []
    full = progress.percent * BAR // 100
    drawn = "▓" * full + "░" * (BAR - full)
    return [Text.of("sending-bar", bar=drawn, percent=progress.percent)]


def counted(announcement: Announcement, progress: Progress, *, waits: bool = False) -> list[Text]:
    """Return a line for each thing that happened; the people who got it come first, even if none.

    `waits` says that what is left rests until quiet hours end.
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
    """Say at what time the last message will have gone at the present pace."""
    ends = expected_end(progress, began=announcement.sent_at or now, now=now)
    return [Text.of("sending-ends", at=f"{ends:%H:%M}")] if ends else []


def missed(announcement: Announcement) -> Screen:
    """Tell that it was not sent, since its moment passed while the bot was away."""
    text = Text.of("sending-missed", number=announcement.number, at=announcement.due_at)
    return screen(text, buttons=[[card_button(announcement)]])


def late(announcement: Announcement) -> Screen:
    """Tell that it goes out only now, long after its planned moment."""
    text = Text.of("sending-late", number=announcement.number, at=announcement.due_at)
    return screen(text, buttons=[[card_button(announcement)]])


def not_sent(announcement: Announcement, why: Text) -> Screen:
    """Tell that it could not be sent when its moment came."""
    text = Text.of("sending-failed", number=announcement.number, why=why)
    return screen(text, buttons=[[card_button(announcement)]])


def lines(announcement: Announcement) -> list[Text]:
    """Say that a campaign was stopped."""
    if announcement.stopped_at:
        return [Text.of("pauses-stopped-at", at=announcement.stopped_at)]
    return []


def buttons_pauses(announcement: Announcement, progress: Progress) -> list[Button]:
    """Return what can be done with what waits."""
    is_under_way = announcement.state is State.SENT and not announcement.stopped_at
    if not is_under_way or not progress.waiting:
        return []
    return [Button(Text("pauses-stop"), callbacks.AskToStop(announcement.id))]


def sure_to_stop(announcement: Announcement, progress: Progress) -> Screen:
    """Ask before what waits is given up."""
    counts = {"sent": progress.sent, "waiting": progress.waiting}
    text = Text.of("pauses-sure", number=announcement.number, **counts)
    yes = Button(Text("pauses-yes-stop"), callbacks.Stop(announcement.id))
    return screen(text, buttons=[[yes], [card_button(announcement)]])


def halted(announcement: Announcement, reason: str) -> Screen:
    """Tell that a campaign was stopped because Telegram refuses its words."""
    said = Text.of("pauses-halted", number=announcement.number, reason=reason)
    return screen(said, buttons=[[card_button(announcement)]])


def stopped_by_upgrade(announcement: Announcement) -> Screen:
    text = Text.of("pauses-stopped-by-upgrade", number=announcement.number)
    return screen(text, buttons=[[card_button(announcement)]])
