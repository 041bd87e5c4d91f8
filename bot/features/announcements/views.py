"""The notice, the list and the parts of the card of an announcement."""

from __future__ import annotations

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
    """Return the first words of the text, at most MAX_TITLE_CHARS, since there is no title."""
    text = " ".join(strip_html(announcement.html).split())
    if len(text) <= MAX_TITLE_CHARS:
        return text
    whole_words = text[:MAX_TITLE_CHARS].rsplit(" ", 1)[0]
    return whole_words.rstrip(",.:;—") + "…"


def number(announcement: Headline) -> Text:
    return Text.of("announcement-number", number=str(announcement.id))


def notice(_context: Context, announcement: Announcement) -> Screen:
    """Return the message that the recipients get.

    The text comes before the number, because an email takes its subject from the first line.
    """
    footer = [number(announcement), *list_remarks(announcement)]
    return screen(
        Text.of("announcement-notice", text=Markup(announcement.html), footer=tuple(footer)),
        buttons=notice_buttons(announcement, is_acknowledged=False),
    )


def list_remarks(announcement: Announcement) -> list[Text]:
    """Return the lines under the text: when it was corrected, and by when to confirm it."""
    remarks = []
    if announcement.corrected_at:
        remarks.append(Text.of("announcement-corrected", at=announcement.corrected_at))
    if announcement.acknowledge_by:
        remarks.append(Text.of("announcement-confirm-by", at=announcement.acknowledge_by))
    return remarks


def notice_buttons(announcement: Announcement, *, is_acknowledged: bool) -> list[Button]:
    buttons = []
    if announcement.asks_acknowledgement:
        acknowledge = acknowledge_button(announcement, Place.NOTICE)
        if is_acknowledged:
            acknowledge = acknowledge.as_option(is_chosen=True)
        buttons.append(acknowledge)
    buttons.append(ask_button(announcement))
    return buttons


def acknowledge_button(announcement: Announcement, place: Place) -> Button:
    """Return the button for any reader: their organisation is found when they press it."""
    callback = callbacks.Acknowledge(announcement.id, acting_for=0, place=place)
    return Button(Text("announcement-acknowledge"), callback).as_primary()


def ask_button(announcement: Announcement) -> Button:
    """Return the button that writes to the organisers about this announcement."""
    return write_button(Topic.ANNOUNCEMENT, announcement.id)


def entry_button(announcement: Announcement, response: Response) -> Button:
    """Return the call list's button that enters an acknowledgement, or takes the entry back."""
    if response.answered_at:
        undo = callbacks.UndoAcknowledgement(announcement.id, response.organisation_id)
        return Button(Text("announcement-undo"), undo)
    enter = callbacks.Acknowledge(announcement.id, response.organisation_id, Place.CALL_LIST)
    return Button(Text("announcement-acknowledge"), enter)


def status(announcement: Headline, now: datetime) -> Status | ShortTime:
    """Return the time at which it was sent, or a badge if it is scheduled or cancelled."""
    if announcement.cancel_reason:
        return Status(Text("announcement-cancelled"), "bad")
    send_at = ShortTime(announcement.send_at, now)
    if announcement.is_sent:
        return send_at
    return Status(Text.of("announcement-scheduled", at=send_at), "active")


def list_row(announcement: Headline, now: datetime) -> Row:
    link = callbacks.ShowAnnouncement(announcement.id)
    return Row(title(announcement), [status(announcement, now)], link=link)
