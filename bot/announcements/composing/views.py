"""The announcement as recipients see it, and the screens for preparing it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing import rules
from bot.announcements.composing.rules import AudienceScope, Importance, Reach, Topic
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending import rules as sending_rules
from bot.home.inquiries import views as inquiries_views
from bot.home.inquiries.rules import TopicKind
from bot.ui.forms.callbacks import FinishParts, LeaveForm
from bot.ui.parsing.rich_text import html_text_length, strip_html
from bot.ui.screen import (
    Attachments,
    Button,
    Heading,
    Markup,
    Screen,
    Text,
    screen,
)
from bot.work_calendar import QUIET_HOURS_PARAMS, WorkCalendar

EXCERPT_CHARS = 24


def card_button(announcement: Announcement) -> Button:
    """Return the button that opens the staff's card of the announcement."""
    return Button(Text("announcements-open"), callbacks.ShowAnnouncement(announcement.id))


def staff_message(
    key: str, announcement: Announcement, *buttons: Button, **values: object
) -> Screen:
    """Return the heading `key` and the text `<key>-body`, with a way back to the card."""
    values["number"] = announcement.number
    back = card_button(announcement).as_back()
    return screen(Heading(Text(key, values)), Text(f"{key}-body", values), buttons=[*buttons, back])


def discard_button(announcement: Announcement) -> Button:
    callback = callbacks.AskToDiscardAnnouncement(announcement.id)
    return Button(Text("compose-drop"), callback).as_destructive()


def list_label(announcement: Announcement) -> Text:
    """Return the announcement's number, state and first words."""
    state, start = Text(f"announcements-state-{announcement.state}"), excerpt(announcement)
    return Text.of("announcements-row", number=announcement.number, state=state, start=start)


def excerpt(announcement: Announcement, max_chars: int = EXCERPT_CHARS) -> str:
    text = " ".join(strip_html(announcement.html).split())
    return text if len(text) <= max_chars else f"{text[:max_chars].rstrip()}…"


def title_text(announcement: Announcement) -> Text:
    """Return the announcement's number and first words, for referring to it elsewhere."""
    return Text.of("announcements-subject", number=announcement.number, start=excerpt(announcement))


def announcement_text(announcement: Announcement) -> Text:
    """Return the text with its number below, so that the first line is the subject of an email."""
    scheduled_at, corrected_at = announcement.meant_for, announcement.corrected_at
    footer = (
        Text.of("compose-number", number=announcement.number),
        *([Text.of("compose-late", at=scheduled_at)] if scheduled_at else []),
        *([Text.of("compose-corrected", at=corrected_at)] if corrected_at else []),
    )
    return Text.of("compose-message", footer=footer, text=Markup(announcement.html))


def announcement_notice(
    announcement: Announcement, acknowledged_at: datetime | None = None
) -> Screen:
    """Return the message that a recipient gets, with its files and buttons.

    `acknowledged_at`, in local time, is shown on the acknowledgement button.
    """
    buttons = recipient_buttons(announcement, acknowledged_at)
    return Screen((announcement_text(announcement), Attachments(announcement.file)), buttons)


def personal_data_text(row: Mapping[str, object]) -> Text:
    """Format an announcement or correction (keys id, at, html) for a personal data export."""
    number, html = str(row["id"]), str(row["html"])
    return Text.of("data-announcement", number=number, at=row["at"], text=Markup(html))


def is_sent_as_caption(announcement: Announcement) -> bool:
    """Return whether there is exactly one file and the text fits in its caption."""
    has_one_file = len(announcement.file.split()) == 1
    return has_one_file and html_text_length(announcement.html) <= rules.MAX_CAPTION_CHARS


def recipient_buttons(
    announcement: Announcement, acknowledged_at: datetime | None = None
) -> tuple[Button, ...]:
    """Return the buttons: acknowledge (if required), ask a question, preferences.

    `acknowledged_at`, in local time, replaces the label of the acknowledgement button.
    """
    ask = inquiries_views.ask_organisers_button(TopicKind.ANNOUNCEMENT, announcement.id)
    others = (ask, Button(Text("menu-notifications"), callbacks.ShowPreferencesBelow()))
    if not announcement.asks_acknowledgement:
        return others
    label = Text("acknowledgements-acknowledge")
    if acknowledged_at:
        day, clock = acknowledged_at.date(), f"{acknowledged_at:%H:%M}"
        label = Text.of("acknowledgements-done", day=day, clock=clock)
    return (Button(label, callbacks.Acknowledge(announcement.id)).as_primary(), *others)


def confirm_discard_screen(announcement: Announcement) -> Screen:
    confirm = Button(Text("compose-drop-yes"), callbacks.DiscardAnnouncement(announcement.id))
    text = Text.of("compose-drop-sure", number=announcement.number)
    return screen(text, buttons=[confirm.as_destructive(), card_button(announcement).as_back()])


def preview_screen(announcement: Announcement) -> Screen:
    """Return the recipients' message with staff buttons; a draft gets editing buttons."""
    buttons: tuple[Button, ...] = (card_button(announcement),)
    if announcement.state is AnnouncementState.DRAFT:
        edit = Button(Text("compose-rewrite"), callbacks.EditText(announcement.id))
        proceed = Button(Text("compose-next"), callbacks.ContinueToAudience(announcement.id))
        primary = card_button(announcement) if announcement.audience else proceed
        attach = Button(Text("compose-attach"), callbacks.AttachFiles(announcement.id))
        buttons = (primary.as_primary(), edit, attach, discard_button(announcement))
    return replace(announcement_notice(announcement), buttons=buttons, permanent=True)


def append_or_replace_screen(announcement: Announcement, draft_version: int) -> Screen:
    """Ask whether the author's new text extends the announcement, replaces it, or neither."""
    append = Button(Text("compose-add"), FinishParts(draft_version))
    replace_text = Button(Text("compose-instead"), callbacks.ReplaceWithLastText(draft_version))
    ignore = Button(Text("compose-neither"), LeaveForm(draft_version))
    heading = Heading(Text.of("compose-what-for", number=announcement.number))
    return screen(heading, Text("compose-what-for-body"), buttons=[append, replace_text, ignore])


def importance_and_topic_lines(
    announcement: Announcement, reach: Reach, now: datetime, calendar: WorkCalendar
) -> list[Text]:
    """Return the card lines on importance, topic, quiet hours delay and muted recipients."""
    send_at = announcement.due_at or now
    release_at = sending_rules.held_until(announcement.importance, send_at, calendar)
    delay_key = "importance-planned-quiet" if announcement.due_at else "importance-now-quiet"
    topic = Text(f"topic-{announcement.topic}")
    return [
        Text.of(f"importance-is-{announcement.importance}", topic=topic, **QUIET_HOURS_PARAMS),
        *([Text.of(delay_key, at=release_at)] if release_at else []),
        *([Text.of("importance-muted", people=reach.muted)] if reach.muted else []),
    ]


def importance_and_topic_buttons(announcement: Announcement) -> list[Button]:
    is_urgent = announcement.importance is Importance.URGENT
    other = Importance.NORMAL if is_urgent else Importance.URGENT
    topic = Text.of("importance-topic", topic=Text(f"topic-{announcement.topic}"))
    return [
        Button(Text(f"importance-make-{other}"), callbacks.SetImportance(announcement.id, other)),
        Button(topic, callbacks.ShowTopicPicker(announcement.id)),
    ]


def confirm_urgent_screen(announcement: Announcement, reach: Reach) -> Screen:
    """Ask for confirmation of an urgent announcement, giving the number of recipients."""
    send = callbacks.ConfirmUrgentSend(announcement.id, announcement.version)
    confirm = Button(Text("importance-yes-urgent"), send).as_primary()
    return staff_message("importance-sure", announcement, confirm, people=reach.people)


def topic_picker_screen(announcement: Announcement) -> Screen:
    topics = [
        Button(Text(f"topic-{topic}"), callbacks.SetTopic(announcement.id, topic)).as_option()
        for topic in Topic
    ]
    return staff_message("importance-which-topic", announcement, *topics)


def audience_menu_button(announcement: Announcement) -> Button:
    key = "audiences-change" if announcement.audience else "audiences-choose"
    return Button(Text(key), callbacks.ShowAudienceMenu(announcement.id))


def audience_text(announcement: Announcement) -> Text:
    """Name the audience: everybody, a role or selected organisations."""
    if announcement.audience is AudienceScope.ROLE:
        text = Text.of("audiences-to-role", role=Text(f"cluster-role-{announcement.cluster_role}"))
    else:
        key = f"audiences-to-{announcement.audience}"
        text = Text.of(key, organisations=announcement.selected_count)
    return Text.of("audiences-voting-only", audience=text) if announcement.voting_only else text


def chat_posts_button(announcement: Announcement) -> Button:
    """Return the button that shows in which group chats the announcement is posted."""
    return Button(Text("chats-button"), callbacks.ShowChatPosts(announcement.id))


def announcement_post(announcement: Announcement, *, bot_username: str) -> Screen:
    """Return the announcement for a group or channel, with a link to the bot as its button."""
    bot_link = Button(Text("chats-open-bot"), url=f"https://t.me/{bot_username}")
    return Screen((announcement_text(announcement), Attachments(announcement.file)), (bot_link,))
