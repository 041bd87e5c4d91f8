"""Stopping an announcement: the button on its card, the confirmation and the notices."""

from __future__ import annotations

from bot.announcements.card.rules import Announcement, State
from bot.announcements.sending.rules import Progress
from bot.announcements.writing.views import OfAnnouncement, card_button
from bot.ui.screen import Button, Screen, Text, screen


class AskToStop(OfAnnouncement, tag="wq"):
    """Ask before what waits is given up."""


class Stop(OfAnnouncement, tag="wx"):
    """Give up what waits; what was sent stays."""


def lines(announcement: Announcement) -> list[Text]:
    """Say that a campaign was stopped."""
    if announcement.stopped_at:
        return [Text.of("pauses-stopped-at", at=announcement.stopped_at)]
    return []


def buttons(announcement: Announcement, progress: Progress) -> list[Button]:
    """Return what can be done with what waits."""
    is_under_way = announcement.state is State.SENT and not announcement.stopped_at
    if not is_under_way or not progress.waiting:
        return []
    return [Button(Text("pauses-stop"), AskToStop(announcement.id))]


def sure_to_stop(announcement: Announcement, progress: Progress) -> Screen:
    """Ask before what waits is given up."""
    counts = {"sent": progress.sent, "waiting": progress.waiting}
    text = Text.of("pauses-sure", number=announcement.number, **counts)
    yes = Button(Text("pauses-yes-stop"), Stop(announcement.id))
    return screen(text, buttons=[[yes], [card_button(announcement)]])


def halted(announcement: Announcement, reason: str) -> Screen:
    """Tell that a campaign was stopped because Telegram refuses its words."""
    said = Text.of("pauses-halted", number=announcement.number, reason=reason)
    return screen(said, buttons=[[card_button(announcement)]])


def stopped_by_upgrade(announcement: Announcement) -> Screen:
    text = Text.of("pauses-stopped-by-upgrade", number=announcement.number)
    return screen(text, buttons=[[card_button(announcement)]])
