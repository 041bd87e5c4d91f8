"""Delivery reports, their exports, and acknowledgement buttons and reminders."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from datetime import datetime
from functools import partial

from bot.announcements import callbacks
from bot.announcements.composing.views import (
    card_button,
    chat_posts_button,
    title_text,
)
from bot.announcements.delivery_and_acknowledgements.rules import (
    OrganisationProgress,
    RecipientStatus,
    StaleCopy,
)
from bot.announcements.overview.rules import Announcement
from bot.announcements.sending import views as sending
from bot.announcements.sending.rules import DeliveryProgress
from bot.people.non_responders.views import non_responders_button, response_source_text
from bot.reports.spreadsheet_writer import Table as Spreadsheet
from bot.ui.feature import Task
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.pending_responses import ResponseKind
from bot.ui.screen import (
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    screen,
)


def delivery_report_button(announcement: Announcement) -> Button:
    return Button(Text("status-by-organisation"), callbacks.ShowDeliveryReport(announcement.id))


def delivery_report_screen(
    announcement: Announcement, rows: Sequence[OrganisationProgress]
) -> Screen:
    columns = ("status-column-organisation", "status-column-state", "status-column-notes")
    return screen(
        Heading(Text("status-heading")),
        Text("status-heading-body"),
        Table(rows, partial(_organisation_row, announcement), columns),
        buttons=[
            non_responders_button(ResponseKind.ANNOUNCEMENT, announcement.id, "status-whom"),
            Button(Text("status-table"), callbacks.DownloadDeliveryReport(announcement.id)),
            Button(Text("status-email"), callbacks.DownloadEmailText(announcement.id)),
            chat_posts_button(announcement),
            card_button(announcement).as_back(),
        ],
        source=callbacks.ShowDeliveryReport(announcement.id),
    )


def broadcast_finished_notice(announcement: Announcement, progress: DeliveryProgress) -> Screen:
    """Tell the sender that the broadcast has finished, with the final delivery counts."""
    return screen(
        Heading(Text.of("status-finished", number=announcement.number)),
        sending.stopped_line(announcement),
        Facts(sending.delivery_counts(announcement, progress)),
        buttons=[delivery_report_button(announcement), card_button(announcement)],
    )


def _organisation_row(announcement: Announcement, row: OrganisationProgress) -> Row:
    counts = {
        **sending.other_counts(announcement, row.progress),
        "status-acknowledged": row.progress.acknowledged,
        "status-noted": row.notified_via and response_source_text(row.notified_via),
    }
    notes = tuple(
        Text.of("status-count", label=Text(key), count=count)
        for key, count in counts.items()
        if count
    )
    delivered = Text.of("status-delivered", sent=row.progress.sent, people=row.progress.people)
    return Row(row.name, (delivered, Text.of("lines", lines=notes)))


def stale_copy_row(copy: StaleCopy) -> Row:
    if copy.is_chat:
        return Row(Text.of("status-holder-chat", name=copy.name))
    phone = phone_text(copy.phone) if copy.phone else Text("status-no-phone")
    key = "status-holder-notice" if copy.is_notified else "status-holder"
    return Row(Text.of(key, name=copy.name, organisation=copy.organisation, phone=phone))


def delivery_table(
    recipients: Iterable[RecipientStatus],
    title: Text,
    translate: Callable[[Text], str],
    now: datetime,
) -> Spreadsheet:
    """Return a spreadsheet with one row per recipient, in the time zone of `now`."""
    rows = tuple(
        (
            each.short_name,
            each.person,
            translate(Text(f"status-is-{each.status}")),
            each.channel and translate(Text(f"login-name-{each.channel}")),
            each.settled_at and each.settled_at.astimezone(now.tzinfo),
            each.acknowledged_at and each.acknowledged_at.astimezone(now.tzinfo),
            translate(response_source_text(each.source)) if each.source else "",
            each.notified_at and each.notified_at.astimezone(now.tzinfo),
        )
        for each in recipients
    )
    columns = ("organisation", "person", "state", "channel", "when", "acknowledged", "notified")
    header = tuple(translate(Text(f"status-column-{name}")) for name in (*columns, "notified-at"))
    return Spreadsheet(translate(title), header, rows, now)


def acknowledgement_toggle_button(announcement: Announcement) -> Button:
    """Return the staff's button that turns the acknowledgement request on or off."""
    is_required = announcement.asks_acknowledgement
    label = "acknowledgements-are-asked" if is_required else "acknowledgements-are-not-asked"
    toggle = callbacks.SetAcknowledgementRequired(announcement.id, 0 if is_required else 1)
    return Button(Text(label), toggle)


def acknowledgement_count(announcement: Announcement, progress: DeliveryProgress) -> Text | None:
    """Count the informed organisations; None if no acknowledgement is asked."""
    counts = {"informed": progress.informed, "organisations": progress.organisations}
    text = Text.of("acknowledgements-count", **counts, noted=progress.noted)
    return text if announcement.asks_acknowledgement else None


def uninformed_button(announcement: Announcement) -> Button:
    """Return the button that lists who has not acknowledged or received it."""
    label = "acknowledgements-who-has-not" if announcement.asks_acknowledgement else "status-whom"
    return non_responders_button(ResponseKind.ANNOUNCEMENT, announcement.id, label)


def acknowledgement_task(announcement: Announcement) -> Task:
    """Return a recipient's task, with buttons to acknowledge or reread the announcement."""
    acknowledge = Button(
        Text("acknowledgements-acknowledge"), callbacks.AcknowledgeFromTasks(announcement.id)
    )
    show = Button(Text("acknowledgements-show"), callbacks.ResendCopyFromTasks(announcement.id))
    text = Text.of("acknowledgements-owed", subject=title_text(announcement))
    return Task(None, text, acknowledge, secondary_button=show)


def reminder_notice(announcement: Announcement) -> Screen:
    """Remind a recipient to acknowledge the announcement.

    The text is not quoted, because a withdrawal could not remove it from the reminder.
    """
    show = Button(Text("acknowledgements-show"), callbacks.ResendCopy(announcement.id))
    confirm = Button(Text("acknowledgements-acknowledge"), callbacks.Acknowledge(announcement.id))
    text = Text.of("acknowledgements-reminder", number=announcement.number, at=announcement.sent_at)
    return screen(text, buttons=[show.as_primary(), confirm])


def marked_informed_notice(announcement: Announcement, source: str, *, may_see: bool) -> Screen:
    """Tell an organisation that staff recorded it as informed via `source`, such as phone.

    `may_see` adds a button that shows the announcement.
    """
    show = Button(Text("acknowledgements-show"), callbacks.ResendCopy(announcement.id))
    params = {"number": announcement.number, "at": announcement.sent_at}
    text = Text.of("acknowledgements-notice", **params, source=response_source_text(source))
    return screen(text, buttons=[show] if may_see else [])
