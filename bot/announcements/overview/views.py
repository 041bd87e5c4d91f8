"""The list of announcements and the staff's card of one announcement."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing import views as composing_views
from bot.announcements.composing.rules import Reach
from bot.announcements.composing.views import chat_posts_button
from bot.announcements.corrections import views as corrections
from bot.announcements.delivery_and_acknowledgements import views as status_views
from bot.announcements.delivery_and_acknowledgements.rules import StaleCopy
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending import views as sending
from bot.announcements.sending.rules import DeliveryProgress, estimate_finish_time
from bot.home.inquiries.rules import TopicKind
from bot.home.inquiries.views import ask_organisers_button
from bot.home.menu.views import menu_button
from bot.people.non_responders.views import unreachable_names_lines
from bot.ui.screen import (
    Attachments,
    Block,
    Button,
    Facts,
    Heading,
    Markup,
    Row,
    Screen,
    ShortTime,
    Status,
    Table,
    Text,
    Value,
    screen,
)
from bot.work_calendar import WorkCalendar

LIST_EXCERPT_CHARS = 200


def list_screen(
    ids: Sequence[int], load: Callable[[int], Announcement], now: datetime, *, is_staff: bool
) -> Screen:
    """List announcements by their first words. Staff also see the state of each."""

    def to_row(announcement_id: int) -> Row:
        announcement = load(announcement_id)
        at = announcement.due_at or announcement.sent_at
        text = Text(f"announcements-state-{announcement.state}")
        is_sent = announcement.state is AnnouncementState.SENT
        state = [Status(text, "good" if is_sent else "neutral")] if is_staff else []
        excerpt = composing_views.excerpt(announcement, LIST_EXCERPT_CHARS)
        title = Text.of("announcements-title", number=announcement.number, start=excerpt)
        return Row(
            title, (at and ShortTime(at, now), *state), callbacks.ShowAnnouncement(announcement_id)
        )

    columns = ["table-announcement", "status-column-when"]
    if is_staff:
        columns.append("status-column-state")
    compose = Button(Text("announcements-compose"), callbacks.StartAnnouncement()).as_primary()
    return screen(
        Heading(Text("announcements-list")),
        Table(ids, to_row, columns) if ids else Text("announcements-none"),
        buttons=[compose if is_staff else None, menu_button()],
        source=callbacks.ShowAnnouncements(),
    )


def member_card(
    announcement: Announcement,
    acknowledged_at: datetime | None,
    now: datetime,
    *,
    is_recipient: bool,
) -> Screen:
    """Show the current text and files, or only say that the announcement was withdrawn."""
    if announcement.state is AnnouncementState.WITHDRAWN:
        return corrections.withdrawal_notice(announcement).append_buttons(_back_button())
    times = {
        "announcements-sent-at": announcement.sent_at,
        "announcements-corrected-at": announcement.corrected_at,
        "status-column-acknowledged": acknowledged_at,
    }
    acknowledge = Button(
        Text("acknowledgements-acknowledge"), callbacks.AcknowledgeFromCard(announcement.id)
    )
    is_awaited = is_recipient and announcement.asks_acknowledgement and not acknowledged_at
    return screen(
        Heading(Text.of("announcement-pending", number=announcement.number)),
        Text.of("as-is", text=Markup(announcement.html)),
        Attachments(announcement.file),
        Facts({label: at and ShortTime(at, now) for label, at in times.items()}),
        buttons=[
            acknowledge.as_primary() if is_awaited else None,
            ask_organisers_button(TopicKind.ANNOUNCEMENT, announcement.id),
            _back_button(),
        ],
        source=callbacks.ShowAnnouncement(announcement.id),
    )


def unsent_card(
    announcement: Announcement, reach: Reach, now: datetime, calendar: WorkCalendar
) -> Screen:
    """Return the card with the audience and the options. `now` must be in local time."""
    if announcement.audience is None:
        heading = Text.of("announcements-composed", number=announcement.number)
        blocks: list[Block] = [Text("announcements-composed-body")]
        buttons = [composing_views.audience_menu_button(announcement).as_primary()]
    else:
        heading = _heading_text(announcement, now)
        counts = {"people": reach.people, "organisations": reach.organisations}
        counts |= {"unreachable": reach.unreachable, "absent": reach.never_signed_in}
        blocks = [
            Facts(
                {**_summary(announcement), "audiences-reach-label": Text("audiences-reach", counts)}
            ),
            *unreachable_names_lines(reach.unreachable_names),
            *composing_views.importance_and_topic_lines(announcement, reach, now, calendar),
        ]
        buttons = sending.send_buttons(announcement, now, calendar)
    return screen(
        Heading(heading),
        *blocks,
        buttons=[*buttons, *_edit_buttons(announcement), _back_button()],
        source=callbacks.ShowAnnouncement(announcement.id),
    )


def _summary(announcement: Announcement) -> dict[str, Value]:
    return {
        "announcements-text": composing_views.excerpt(announcement, LIST_EXCERPT_CHARS),
        "audiences-to": composing_views.audience_text(announcement),
    }


def _edit_buttons(announcement: Announcement) -> list[Button | None]:
    preview = Button(Text("announcements-show"), callbacks.ShowPreview(announcement.id))
    test = Button(Text("compose-test"), callbacks.SendTestCopy(announcement.id))
    if announcement.state is AnnouncementState.SCHEDULED:
        unschedule = Button(
            Text("sending-unplan"), callbacks.UnscheduleAnnouncement(announcement.id)
        )
        edit = Button(Text("compose-rewrite"), callbacks.EditText(announcement.id))
        return [unschedule, edit, preview, test]
    return [
        test,
        status_views.acknowledgement_toggle_button(announcement),
        *composing_views.importance_and_topic_buttons(announcement),
        composing_views.audience_menu_button(announcement) if announcement.audience else None,
        preview,
        chat_posts_button(announcement),
        composing_views.discard_button(announcement),
    ]


def _heading_text(announcement: Announcement, now: datetime) -> Text:
    """Return the state and its time; a held announcement dates from the end of quiet hours."""
    state = "draft" if announcement.state is AnnouncementState.DRAFT else announcement.state
    opens_at = announcement.opens_at
    was_held = opens_at is not None and opens_at <= now
    at = announcement.due_at or (opens_at if was_held else announcement.sent_at)
    return Text.of(f"announcements-{state}", number=announcement.number, at=at)


def sent_card(
    announcement: Announcement,
    progress: DeliveryProgress,
    stale_copies: Sequence[StaleCopy],
    now: datetime,
) -> Screen:
    """Return the card, live while deliveries or acknowledgements are pending. `now` is local."""
    is_sent, opens_at = announcement.state is AnnouncementState.SENT, announcement.opens_at
    is_held = bool(is_sent and progress.waiting and opens_at and now < opens_at)
    finish_at = estimate_finish_time(progress, started_at=announcement.sent_at or now, now=now)
    held_heading = Text.of("importance-pending", number=announcement.number, at=opens_at)
    is_in_progress = progress.waiting or progress.withdrawal.waiting or progress.correction.waiting
    refresh = Button(Text("announcements-refresh"), callbacks.ShowAnnouncement(announcement.id))
    preview = Button(Text("announcements-show"), callbacks.ShowPreview(announcement.id))
    report = status_views.delivery_report_button(announcement)
    correct = Button(Text("corrections-fix"), callbacks.StartCorrection(announcement.id))
    stop = Button(Text("stop-stop"), callbacks.AskToStopSending(announcement.id))
    withdraw = Button(
        Text("withdrawals-withdraw"), callbacks.AskToWithdrawAnnouncement(announcement.id)
    )
    is_live = is_in_progress or (is_sent and progress.informed < progress.organisations)
    facts = {
        **_summary(announcement),
        **sending.delivery_counts(announcement, progress, is_held=is_held),
        "acknowledgements-count-label": status_views.acknowledgement_count(announcement, progress),
    }
    return screen(
        Heading(held_heading if is_held else _heading_text(announcement, now)),
        sending.stopped_line(announcement),
        *corrections.outcome_blocks(announcement, progress),
        sending.progress_bar_line(progress) if progress.waiting and not is_held else None,
        Facts(facts),
        Text.of("sending-ends", at=f"{finish_at:%H:%M}") if finish_at and not is_held else None,
        Table(stale_copies, status_views.stale_copy_row, caption=Text("status-holders")),
        buttons=[
            refresh.as_primary() if is_in_progress and not is_held else None,
            stop if is_sent and progress.waiting and not announcement.stopped_at else None,
            status_views.uninformed_button(announcement),
            report.as_section(),
            correct if is_sent else None,
            preview,
            withdraw.as_destructive() if is_sent else None,
            _back_button(),
        ],
        source=callbacks.ShowAnnouncement(announcement.id),
        live=callbacks.ShowAnnouncement(announcement.id) if is_live else None,
    )


def _back_button() -> Button:
    return Button(Text("announcements-back"), callbacks.ShowAnnouncements()).as_back()
