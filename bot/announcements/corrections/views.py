"""Screens, notices and card lines for corrections and withdrawals."""

from __future__ import annotations

from dataclasses import asdict, replace
from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing.views import (
    announcement_notice,
    card_button,
    is_sent_as_caption,
    recipient_buttons,
)
from bot.announcements.corrections.rules import (
    DELETION_WINDOW,
    Correction,
    CorrectionProgress,
    WithdrawalProgress,
)
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending.rules import DeliveryProgress
from bot.ui.screen import Button, Markup, Screen, Text, screen


def correct_buttons(announcement: Announcement) -> list[Button]:
    """Return the "correct" button, or nothing if the announcement is unsent or withdrawn."""
    is_sent = announcement.state is AnnouncementState.SENT
    return (
        [Button(Text("corrections-fix"), callbacks.StartCorrection(announcement.id))]
        if is_sent
        else []
    )


def correction_preview_screen(
    announcement: Announcement, correction: Correction, *, corrected_at: datetime
) -> Screen:
    """Return the message as it would read once corrected, with buttons to proceed or edit."""
    notice = announcement_notice(
        replace(announcement, html=correction.html, corrected_at=corrected_at)
    )
    proceed = Button(Text("corrections-go-on"), callbacks.AskToApplyCorrection(correction.id))
    edit = Button(Text("corrections-other-text"), callbacks.StartCorrection(announcement.id))
    return replace(
        notice, buttons=((proceed,), (edit, _cancel_button(announcement))), permanent=True
    )


def confirm_correction_screen(
    announcement: Announcement, correction: Correction, progress: DeliveryProgress
) -> Screen:
    """Ask whether to apply the correction, giving the numbers of sent and queued copies."""
    counts = {"sent": progress.sent, "waiting": progress.waiting}
    text = Text.of("corrections-sure", number=announcement.number, **counts)
    file_note = [Text("corrections-file-stays")] if announcement.file else []
    confirm = Button(Text("corrections-yes"), callbacks.ApplyCorrection(correction.id))
    return screen(text, *file_note, buttons=[[confirm], [_cancel_button(announcement)]])


def confirm_edited_source_screen(
    announcement: Announcement, correction: Correction, progress: DeliveryProgress
) -> Screen:
    """Quote the author's edited message and ask whether to apply it as a correction."""
    text = Markup(correction.html)
    new_text = Text.of("corrections-offer", number=announcement.number, text=text)
    confirmation = confirm_correction_screen(announcement, correction, progress)
    return replace(confirmation, paragraphs=(new_text, *confirmation.paragraphs))


def _cancel_button(announcement: Announcement) -> Button:
    return Button(Text("corrections-leave"), callbacks.ShowAnnouncement(announcement.id))


def correction_notice(
    announcement: Announcement, acknowledged_at: datetime | None = None
) -> Screen:
    """Return the corrected text as a new message, for a person whose copy cannot be edited."""
    return replace(
        correction_post(announcement), buttons=recipient_buttons(announcement, acknowledged_at)
    )


def correction_post(announcement: Announcement) -> Screen:
    """Return the corrected text as a new message without buttons, for a group or channel."""
    text = Markup(announcement.html)
    return screen(Text.of("corrections-new-message", number=announcement.number, text=text))


def correction_status_lines(announcement: Announcement, progress: CorrectionProgress) -> list[Text]:
    """Return the time and outcome counts of the latest correction; nothing if there is none."""
    if announcement.corrected_at is None:
        return []
    counts = asdict(progress).items()
    count_lines = [
        Text.of(f"corrections-count-{name}", copies=count) for name, count in counts if count
    ]
    time_line = Text.of("corrections-at", at=announcement.corrected_at)
    return [Text.of("lines", lines=(time_line, *count_lines))]


def withdraw_buttons(announcement: Announcement) -> list[Button]:
    """Return the "withdraw" button, or nothing if the announcement is unsent or withdrawn."""
    is_sent = announcement.state is AnnouncementState.SENT
    withdraw = Button(
        Text("withdrawals-withdraw"), callbacks.AskToWithdrawAnnouncement(announcement.id)
    )
    return [withdraw] if is_sent else []


def withdrawn_placeholder(announcement: Announcement) -> Screen:
    """Return the text or caption that replaces a withdrawn copy which cannot be deleted."""
    text = Text.of("withdrawals-in-place", number=announcement.number)
    file = announcement.file if is_sent_as_caption(announcement) else ""
    return Screen((text,), attachments=file)


def withdrawal_notice(announcement: Announcement) -> Screen:
    """Tell a recipient that the announcement was withdrawn, and when."""
    number, at = announcement.number, announcement.withdrawn_at
    return screen(Text.of("withdrawals-note", number=number, at=at))


def confirm_withdrawal_screen(
    announcement: Announcement, progress: DeliveryProgress, *, now: datetime
) -> Screen:
    """Ask whether to withdraw, warning if the copies are too old to be deleted."""
    is_old = announcement.sent_at is not None and now - announcement.sent_at > DELETION_WINDOW
    counts = {"sent": progress.sent, "waiting": progress.waiting, "old": int(is_old)}
    text = Text.of("withdrawals-sure", number=announcement.number, **counts)
    file_note = [Text("withdrawals-files-stay")] if announcement.file and is_old else []
    confirm = Button(Text("withdrawals-yes"), callbacks.WithdrawAnnouncement(announcement.id))
    return screen(text, *file_note, buttons=[[confirm], [card_button(announcement)]])


def withdrawal_status_lines(announcement: Announcement, progress: WithdrawalProgress) -> list[Text]:
    """Return the time and outcome counts of the withdrawal; nothing if there is none."""
    if announcement.withdrawn_at is None:
        return []
    counts = asdict(progress).items()
    count_lines = tuple(
        Text.of(f"withdrawals-count-{name}", copies=count) for name, count in counts if count
    )
    time_line = Text.of("withdrawals-at", at=announcement.withdrawn_at)
    return [time_line, Text.of("lines", lines=count_lines)] if count_lines else [time_line]
