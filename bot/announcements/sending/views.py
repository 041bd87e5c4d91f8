"""Sending an announcement now or at a time, and how far it is: its part of the card."""

from __future__ import annotations

from datetime import datetime

from bot.announcements.card.rules import Announcement, State
from bot.announcements.importance.views import send_label
from bot.announcements.sending.rules import Progress, expected_end
from bot.announcements.writing.views import OfAnnouncement, card_button
from bot.ui.screen import Button, Screen, Text, screen

BAR = 10


class SendNow(OfAnnouncement, tag="ng"):
    """Send what was looked at in this version."""

    version: int


class AskTime(OfAnnouncement, tag="nm"):
    """Let it be sent at a time."""


class Unplan(OfAnnouncement, tag="nz"):
    """Do not send it at that time."""


def buttons(announcement: Announcement, now: datetime) -> list[list[Button]]:
    is_planned = announcement.state is State.PLANNED
    at = "sending-other-time" if is_planned else "sending-at-time"
    send = SendNow(announcement.id, announcement.version)
    return [
        [Button(send_label(announcement, now), send)],
        [Button(Text(at), AskTime(announcement.id))],
    ]


def unplan_button(announcement: Announcement) -> Button:
    return Button(Text("sending-unplan"), Unplan(announcement.id))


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
