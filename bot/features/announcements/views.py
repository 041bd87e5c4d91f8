"""The notice, the list and the parts of the card of an announcement."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.features.announcements import callbacks
from bot.features.announcements.callbacks import Place
from bot.features.announcements.models import Announcement, Headline
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.views import write_button
from bot.framework import dates
from bot.framework.records.models import Response
from bot.framework.request import Context
from bot.framework.screen import Button, Markup, Options, Row, Screen, Status, Text, screen
from bot.lib.parsing.rich_text import strip_html

MAX_TITLE_CHARS = 60
MAX_EXCERPT_CHARS = 100
_OPENING = re.compile(
    r"""
    (?: <b> (?P<bold> [^<\n/@]{1,100} ) </b> (?=\n|$)
      | (?P<plain> [^<\n/@]{1,100}? (?: \w{4}[.?!] (?=\s) | (?=\n|$) ) )
    ) \s*
    """,
    re.VERBOSE,
)
"""A short first line or sentence without links. A dot after a short word is an abbreviation."""


@dataclass(frozen=True)
class TitledText:
    """An announcement's text as its card and the list show it."""

    title: str
    html: str
    """What follows the title or, if that had to be cut off, the whole text."""


def split_off_title(announcement: Headline) -> TitledText:
    match = _OPENING.match(announcement.html)
    if match is None:
        return TitledText(title(announcement), announcement.html)
    opening = strip_html(match["bold"] or match["plain"]).strip()
    return TitledText(opening.removesuffix("."), announcement.html[match.end() :])


def title(announcement: Headline) -> str:
    """Return the first words of the text, at most MAX_TITLE_CHARS, since there is no title."""
    return _first_words(announcement.html, MAX_TITLE_CHARS)


def _first_words(html: str, limit: int) -> str:
    text = " ".join(strip_html(html).split())
    if len(text) <= limit:
        return text
    whole_words = text[:limit].rsplit(" ", 1)[0]
    return whole_words.rstrip(",.:;—") + "…"


def number(announcement: Headline) -> Text:
    return Text.of("announcement-number", number=str(announcement.id))


def notice(_context: Context, announcement: Announcement) -> Screen:
    """Return the message that the recipients get.

    The text comes before the number, because an email takes its subject from the first line.
    """
    footer = [number(announcement), *_list_remarks(announcement)]
    return screen(
        Text.of("announcement-notice", text=Markup(announcement.html), footer=tuple(footer)),
        buttons=notice_buttons(announcement, is_acknowledged=False),
    )


def _list_remarks(announcement: Announcement) -> list[Text]:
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


def acknowledgement_options(context: Context, announcement: Announcement) -> Options:
    """Return the panel under the text in which a reader confirms having read it."""
    deadline = None
    if announcement.acknowledge_by:
        until = dates.until_time(context, announcement.acknowledge_by)
        deadline = Text.of("announcement-confirm-until", until=until)
    button = acknowledge_button(announcement, Place.CARD)
    return Options(Text("announcement-confirm"), [button], note=deadline)


def status(announcement: Headline) -> Status | None:
    """Return the badge of an announcement that is withdrawn or not yet sent."""
    if announcement.cancel_reason:
        return Status(Text("announcement-cancelled"))
    if announcement.is_sent:
        return None
    return Status(Text("announcement-scheduled"), "active")


def list_row(context: Context, announcement: Headline) -> Row:
    text = split_off_title(announcement)
    excerpt = None
    if text.html != announcement.html:
        excerpt = _first_words(text.html, MAX_EXCERPT_CHARS)
    day = dates.local_day(context, announcement.send_at)
    return Row(
        text.title,
        [excerpt],
        link=callbacks.ShowAnnouncement(announcement.id),
        lead=day,
        status=status(announcement),
        group=dates.month_and_year(day),
    )
