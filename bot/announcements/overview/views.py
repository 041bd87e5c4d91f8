"""The list of announcements and the staff's card of one announcement."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.audiences import views as audiences_views
from bot.announcements.audiences.rules import Reach
from bot.announcements.composing import views as composing_views
from bot.announcements.corrections import views as corrections
from bot.announcements.delivery_and_acknowledgements import views as status_views
from bot.announcements.delivery_and_acknowledgements.rules import StaleCopy
from bot.announcements.group_chats.views import chat_posts_button
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending import views as sending
from bot.announcements.sending.rules import DeliveryProgress
from bot.home.menu.views import menu_button
from bot.ui.pagination import pagination_buttons
from bot.ui.screen import PAGE_SIZE, Button, Screen, Text, screen


def announcement_list_screen(announcements: Sequence[Announcement], *, page: int) -> Screen:
    """Return one page of the list; an item beyond PAGE_SIZE signals a next page."""
    rows = [
        [Button(composing_views.list_label(item), callbacks.ShowAnnouncement(item.id))]
        for item in announcements[:PAGE_SIZE]
    ]
    page_row = pagination_buttons(
        page, has_next=len(announcements) > PAGE_SIZE, page_callback=callbacks.ShowAnnouncements
    )
    text = Text("announcements-list" if announcements else "announcements-none")
    compose_row = [Button(Text("announcements-compose"), callbacks.StartAnnouncement())]
    return screen(text, buttons=[compose_row, *rows, page_row, [menu_button()]])


def announcement_card(
    announcement: Announcement,
    statistics: Reach | DeliveryProgress,
    stale_copies: Sequence[StaleCopy],
    *,
    now: datetime,
) -> Screen:
    """Return the staff's card: the audience before sending, delivery progress after.

    `now` must be in the cluster's time zone.
    """
    if isinstance(statistics, Reach):
        return _unsent_card(announcement, statistics, now)
    return _sent_card(announcement, statistics, stale_copies, now)


def _unsent_card(announcement: Announcement, reach: Reach, now: datetime) -> Screen:
    if announcement.audience is None:
        text = Text.of("announcements-composed", number=announcement.number)
        audience_rows = [[audiences_views.audience_menu_button(announcement)]]
        return screen(text, buttons=[*audience_rows, *_edit_buttons(announcement), _back_buttons()])
    lines = [
        _heading_text(announcement, now),
        audiences_views.audience_text(announcement),
        *audiences_views.reach_lines(announcement, reach),
        *composing_views.importance_and_topic_lines(announcement, reach, now),
    ]
    send_rows = sending.send_buttons(announcement, now)
    return screen(*lines, buttons=[*send_rows, *_edit_buttons(announcement), _back_buttons()])


def _heading_text(announcement: Announcement, now: datetime) -> Text:
    """Return the state and its time; a held announcement dates from the end of quiet hours."""
    state = "draft" if announcement.state is AnnouncementState.DRAFT else announcement.state
    opens_at = announcement.opens_at
    was_held = opens_at is not None and opens_at <= now
    at = announcement.due_at or (opens_at if was_held else announcement.sent_at)
    return Text.of(f"announcements-{state}", number=announcement.number, at=at)


def _edit_buttons(announcement: Announcement) -> list[list[Button]]:
    preview = Button(Text("announcements-show"), callbacks.ShowPreview(announcement.id))
    test_row = [Button(Text("compose-test"), callbacks.SendTestCopy(announcement.id))]
    if announcement.state is AnnouncementState.SCHEDULED:
        edit = Button(Text("compose-rewrite"), callbacks.EditText(announcement.id))
        return [[preview, edit], [sending.unschedule_button(announcement)], test_row]
    audience = audiences_views.audience_menu_button(announcement)
    return [
        [audience, preview] if announcement.audience else [preview],
        composing_views.importance_and_topic_buttons(announcement),
        test_row,
        status_views.acknowledgement_toggle_buttons(announcement),
        [chat_posts_button(announcement)],
        [Button(Text("compose-drop"), callbacks.AskToDiscardAnnouncement(announcement.id))],
    ]


def _sent_card(
    announcement: Announcement,
    progress: DeliveryProgress,
    stale_copies: Sequence[StaleCopy],
    now: datetime,
) -> Screen:
    """Return the card, which is live while deliveries or acknowledgements are pending."""
    is_held = composing_views.is_held_for_quiet_hours(announcement, progress, now)
    held_heading = Text.of(
        "importance-pending", number=announcement.number, at=announcement.opens_at
    )
    is_in_progress = progress.waiting or progress.withdrawal.waiting or progress.correction.waiting
    refresh = Button(Text("announcements-refresh"), callbacks.ShowAnnouncement(announcement.id))
    preview = Button(Text("announcements-show"), callbacks.ShowPreview(announcement.id))
    report = status_views.delivery_report_button(announcement)
    correct = Button(Text("corrections-fix"), callbacks.StartCorrection(announcement.id))
    is_sent = announcement.state is AnnouncementState.SENT
    is_live = is_in_progress or (is_sent and progress.informed < progress.organisations)
    return screen(
        held_heading if is_held else _heading_text(announcement, now),
        *sending.stopped_lines(announcement),
        *corrections.correction_status_lines(announcement, progress.correction),
        *corrections.withdrawal_status_lines(announcement, progress.withdrawal),
        *status_views.stale_copy_lines(stale_copies),
        audiences_views.audience_text(announcement),
        _progress_text(announcement, progress, now, is_held=is_held),
        buttons=[
            [refresh] if is_in_progress and not is_held else [],
            sending.stop_buttons(announcement, progress),
            status_views.all_stale_copies_buttons(announcement, stale_copies),
            [report, *status_views.non_responders_buttons(announcement)],
            [correct] if is_sent else [],
            [preview, corrections.ask_to_withdraw_button(announcement)] if is_sent else [preview],
            _back_buttons(),
        ],
        live=callbacks.ShowAnnouncement(announcement.id) if is_live else None,
    )


def _progress_text(
    announcement: Announcement, progress: DeliveryProgress, now: datetime, *, is_held: bool
) -> Text:
    lines = [
        *sending.delivery_count_lines(announcement, progress, is_held=is_held),
        *status_views.acknowledgement_count_lines(announcement, progress),
    ]
    if not is_held:
        finish_lines = sending.finish_time_lines(announcement, progress, now)
        lines = [*sending.progress_bar_lines(progress), *lines, *finish_lines]
    return Text.of("lines", lines=tuple(lines))


def _back_buttons() -> list[Button]:
    return [Button(Text("announcements-back"), callbacks.ShowAnnouncements(0)), menu_button()]
