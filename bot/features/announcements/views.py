"""The notice, the list and the parts of the card of an announcement."""

from __future__ import annotations

from dataclasses import replace

from bot.features.announcements import callbacks, rules
from bot.features.announcements.callbacks import Place
from bot.features.announcements.models import Announcement, Headline
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.views import write_button
from bot.framework import dates
from bot.framework.records.models import Response
from bot.framework.request import Context
from bot.framework.screen import Button, Heading, Markup, Options, Row, Screen, Status, Text, screen

MAX_EXCERPT_CHARS = 100


def split_off_subject(announcement: Headline) -> rules.TitledText:
    return rules.find_subject(announcement.subject, announcement.html)


def title(announcement: Headline) -> str:
    return split_off_subject(announcement).subject


def number(announcement: Headline) -> Text:
    return Text.of("announcement-number", number=str(announcement.id))


def notice(_context: Context, announcement: Announcement) -> Screen:
    """Return the message that the recipients get."""
    text = split_off_subject(announcement)
    html = text.html
    if text.is_excerpt:
        html = announcement.html
    message = screen(
        Heading(text.subject, eyebrow=number(announcement), is_excerpt=text.is_excerpt),
        Text.of("as-is", text=Markup(html)),
        buttons=notice_buttons(announcement, is_acknowledged=False),
    )
    message = replace(message, email_subject=text.subject)
    remarks = _list_remarks(announcement)
    if remarks:
        return message.append(Text.of("announcement-remarks", remarks=tuple(remarks)))
    return message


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
    text = split_off_subject(announcement)
    excerpt = None
    if announcement.subject or text.html != announcement.html:
        excerpt = rules.first_words(text.html, MAX_EXCERPT_CHARS)
    day = dates.local_day(context, announcement.send_at)
    return Row(
        text.subject,
        [excerpt],
        link=callbacks.ShowAnnouncement(announcement.id),
        lead=day,
        status=status(announcement),
        group=dates.month_and_year(day),
    )
