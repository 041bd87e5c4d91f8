"""The notice, the list and the parts of the card of an announcement."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from bot.features.announcements import callbacks
from bot.features.announcements.callbacks import Place
from bot.features.announcements.models import Announcement, Headline
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.views import write_button
from bot.framework.records.models import Response
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    Markup,
    Row,
    Screen,
    ShortTime,
    Status,
    Text,
    screen,
)
from bot.lib.parsing.rich_text import strip_html

MAX_TITLE_CHARS = 60


def title(announcement: Headline) -> str:
    """Return the first words of the text."""
    text = " ".join(strip_html(announcement.html).split())
    if len(text) <= MAX_TITLE_CHARS:
        return text
    return f"{text[:MAX_TITLE_CHARS].rsplit(' ', 1)[0].rstrip(',.:;—')}…"


def number(announcement: Headline) -> Text:
    return Text.of("announcement-number", number=str(announcement.id))


def notice(_context: Context, announcement: Announcement) -> Screen:
    """The text comes first, because its first line is the subject of an email."""
    footer = [number(announcement), *list_remarks(announcement)]
    return screen(
        Text.of("announcement-notice", text=Markup(announcement.html), footer=tuple(footer)),
        buttons=notice_buttons(announcement, is_acknowledged=False),
    )


def list_remarks(announcement: Announcement) -> Sequence[Text]:
    times = {
        "announcement-corrected": announcement.corrected_at,
        "announcement-confirm-by": announcement.acknowledge_by,
    }
    return [Text.of(key, at=at) for key, at in times.items() if at]


def notice_buttons(announcement: Announcement, *, is_acknowledged: bool) -> list[Button | None]:
    acknowledge = acknowledge_button(announcement, Place.NOTICE)
    if is_acknowledged:
        acknowledge = acknowledge.as_option(is_chosen=True)
    return [
        acknowledge if announcement.asks_acknowledgement else None,
        ask_button(announcement),
    ]


def acknowledge_button(announcement: Announcement, place: Place) -> Button:
    callback = callbacks.Acknowledge(announcement.id, 0, place)
    return Button(Text("announcement-acknowledge"), callback).as_primary()


def ask_button(announcement: Announcement) -> Button:
    return write_button(Topic.ANNOUNCEMENT, announcement.id)


def entry_button(announcement: Announcement, response: Response) -> Button:
    """Return the call list's button that enters an acknowledgement, or takes the entry back."""
    if response.answered_at:
        undo = callbacks.UndoAcknowledgement(announcement.id, response.organisation_id)
        return Button(Text("announcement-undo"), undo)
    enter = callbacks.Acknowledge(announcement.id, response.organisation_id, Place.CALL_LIST)
    return Button(Text("announcement-acknowledge"), enter)


def status(announcement: Headline, now: datetime) -> Status | ShortTime:
    at = ShortTime(announcement.send_at, now)
    if announcement.cancel_reason:
        return Status(Text("announcement-cancelled"), "bad")
    return (
        at if announcement.is_sent else Status(Text.of("announcement-scheduled", at=at), "active")
    )


def list_row(announcement: Headline, now: datetime) -> Row:
    link = callbacks.ShowAnnouncement(announcement.id)
    return Row(title(announcement), [status(announcement, now)], link=link)
