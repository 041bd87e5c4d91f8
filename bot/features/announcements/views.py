"""The notice, the list and the parts of the card of an announcement."""

from __future__ import annotations

from bot.features.announcements import callbacks, rules
from bot.features.announcements.callbacks import Place
from bot.features.announcements.models import SEND_AT_KEY, Announcement, Headline
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.views import write_button
from bot.framework import dates
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.declaration import GivenAnswer
from bot.framework.records.models import Response
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    Deadline,
    Heading,
    Linkified,
    Markup,
    NotInChat,
    Options,
    Row,
    Screen,
    Status,
    Text,
    by_channel,
    screen,
)

MAX_EXCERPT_CHARS = 100
CONFIRMED = GivenAnswer(Text("announcement-confirmed"))


def split_off_subject(announcement: Headline) -> rules.TitledText:
    return rules.find_subject(announcement.subject, announcement.html)


def title(announcement: Headline) -> str:
    return split_off_subject(announcement).subject


def number(announcement: Headline) -> Text:
    return Text.of("announcement-number", number=str(announcement.id))


def text_blocks(announcement: Announcement) -> tuple[Heading, Text]:
    """Return the heading and the text of a message. A chat shows one paragraph as it was typed."""
    text = split_off_subject(announcement)
    html = announcement.html if text.is_excerpt else text.html
    heading = Heading(
        Linkified(text.subject), eyebrow=number(announcement), is_excerpt=text.is_excerpt
    )
    return heading, Text.of("as-is", text=Markup(html))


def notice(_context: Context, announcement: Announcement, place: Place = Place.NOTICE) -> Screen:
    """Return the message that the recipients get, which in a chat is their card too."""
    heading, text = text_blocks(announcement)
    message = screen(heading, text, buttons=[ask_button(announcement)])
    if announcement.corrected_at:
        corrected = Text.of("announcement-corrected", at=announcement.corrected_at)
        message = message.append(Text.of("announcement-remarks", remarks=corrected))
    if due_at := announcement.acknowledge_by:
        in_email = Text.of("announcement-confirm-by", at=due_at)
        prompt = Text.of("announcement-confirm-prompt", by=dates.by_time(due_at))
        button = acknowledge_button(announcement, place)
        message = message.prepend_buttons(button).append(
            NotInChat(Text.of("announcement-remarks", remarks=in_email)),
            Options(prompt, [button.chat_only()]),
        )
    return message.amend_email(subject=heading.text)


def acknowledge_button(announcement: Announcement, place: Place) -> Button:
    """Return the button for any reader: their organisation is found when they press it."""
    callback = callbacks.Acknowledge(announcement.id, acting_for=0, place=place)
    return Button(Text("announcement-acknowledge"), callback).as_primary()


def ask_button(announcement: Announcement) -> Button:
    """Return the button that writes to the organisers about this announcement."""
    return write_button(Topic.ANNOUNCEMENT, announcement.id)


def sending_buttons(context: Context, announcement: Announcement) -> list[Button]:
    """Return the buttons of an unsent announcement, which only staff can open.

    A held one may well be out of date, so sending it is not proposed as the usual step.
    """
    if announcement.is_sent or announcement.cancel_reason:
        return []
    send = Button(Text("send-now"), callbacks.SendAnnouncementNow(announcement.id))
    if not announcement.is_held(context.now):
        return [send.as_primary()]
    reschedule = Button(Text("announcement-reschedule"), EditRecord.at(announcement, SEND_AT_KEY))
    return [send.in_row(1), reschedule.in_row(1)]


def explain_holding(announcement: Headline) -> Text:
    return Text.of("announcement-held-why", at=Deadline(announcement.send_at))


def entry_button(announcement: Announcement, response: Response) -> Button | None:
    """Return the call list's button that enters an acknowledgement, or takes the entry back."""
    if announcement.cancel_reason:
        return None
    if response.answered_at:
        undo = callbacks.UndoAcknowledgement(announcement.id, response.organisation_id)
        return Button(Text("announcement-undo"), undo)
    enter = callbacks.Acknowledge(announcement.id, response.organisation_id, Place.CALL_LIST)
    return Button(Text("announcement-enter"), enter)


def acknowledgement_options(context: Context, announcement: Announcement) -> Options:
    """Return the panel under the text of a page, in which a reader confirms having read it."""
    deadline = None
    if announcement.acknowledge_by:
        until = dates.until_time(context, announcement.acknowledge_by)
        deadline = Text.of("announcement-confirm-until", until=until)
    button = acknowledge_button(announcement, Place.CARD)
    return Options(Text("announcement-confirm"), [button], note=deadline)


def status(context: Context, announcement: Headline) -> Status | None:
    """Return the badge of an announcement that is withdrawn or not yet sent."""
    if announcement.cancel_reason:
        return Status(Text("announcement-cancelled"))
    if announcement.is_sent:
        return None
    if announcement.is_held(context.now):
        return Status(Text("announcement-held"), "warning")
    return Status(Text("announcement-scheduled"), "active")


def list_row(context: Context, announcement: Headline) -> Row:
    text = split_off_subject(announcement)
    excerpt = None
    if announcement.subject or text.html != announcement.html:
        excerpt = rules.first_words(text.html, MAX_EXCERPT_CHARS)
    day = dates.local_day(context, announcement.send_at)
    return Row(
        text.subject,
        [by_channel(elsewhere=excerpt)],
        link=callbacks.ShowAnnouncement(announcement.id),
        lead=day,
        status=status(context, announcement),
        group=dates.month_and_year(day),
    )
