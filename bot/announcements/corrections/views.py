"""Screens, notices and card lines for corrections and withdrawals."""

from __future__ import annotations

from dataclasses import asdict, replace
from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing import views as composing
from bot.announcements.composing.views import staff_message
from bot.announcements.corrections import rules
from bot.announcements.overview.rules import Announcement
from bot.announcements.sending.rules import DeliveryProgress
from bot.ui.screen import (
    Attachments,
    Block,
    Button,
    Facts,
    Heading,
    Markup,
    Screen,
    Text,
    screen,
)


def correction_preview_screen(
    announcement: Announcement, correction: rules.Correction, *, corrected_at: datetime
) -> Screen:
    """Return the message as it would read once corrected, with buttons to proceed or edit."""
    corrected = replace(announcement, html=correction.html, corrected_at=corrected_at)
    proceed = Button(Text("corrections-next"), callbacks.AskToApplyCorrection(correction.id))
    edit = Button(Text("corrections-other-text"), callbacks.StartCorrection(announcement.id))
    buttons = (proceed.as_primary(), edit, _cancel_button(announcement))
    return replace(composing.announcement_notice(corrected), buttons=buttons, permanent=True)


def confirm_correction_screen(
    announcement: Announcement, correction: rules.Correction, progress: DeliveryProgress
) -> Screen:
    """Ask whether to apply the correction, giving the numbers of sent and queued copies."""
    confirm = Button(Text("corrections-yes"), callbacks.ApplyCorrection(correction.id))
    return screen(
        Heading(Text.of("corrections-sure", number=announcement.number)),
        Text.of("corrections-sure-body", sent=progress.sent, waiting=progress.waiting),
        Text("corrections-file-stays") if announcement.file else None,
        buttons=[confirm.as_primary(), _cancel_button(announcement)],
    )


def _cancel_button(announcement: Announcement) -> Button:
    return Button(Text("corrections-leave"), callbacks.ShowAnnouncement(announcement.id)).as_back()


def correction_notice(
    announcement: Announcement, acknowledged_at: datetime | None = None
) -> Screen:
    """Return the corrected text as a new message, for a person whose copy cannot be edited."""
    buttons = composing.recipient_buttons(announcement, acknowledged_at)
    return correction_post(announcement).append_buttons(*buttons)


def correction_post(announcement: Announcement) -> Screen:
    """Return the corrected text as a new message without buttons, for a group or channel."""
    heading = Heading(Text.of("corrections-new-message", number=announcement.number))
    return screen(heading, Text.of("corrections-new-message-body", text=Markup(announcement.html)))


def outcome_blocks(announcement: Announcement, progress: DeliveryProgress) -> list[Block]:
    """Return the time and outcome counts of the latest correction and the withdrawal, if any."""
    blocks: list[Block] = []
    if at := announcement.corrected_at:
        counts = {
            f"corrections-count-{key}": n or None for key, n in asdict(progress.correction).items()
        }
        blocks.append(Facts({"corrections-at": at, **counts}))
    if at := announcement.withdrawn_at:
        counts = {
            f"withdrawals-count-{key}": n or None for key, n in asdict(progress.withdrawal).items()
        }
        blocks += [Text.of("withdrawals-at", at=at), Facts(counts)]
    return blocks


def withdrawn_placeholder(announcement: Announcement) -> Screen:
    """Return the text or caption that replaces a withdrawn copy which cannot be deleted."""
    text = Text.of("withdrawals-in-place", number=announcement.number)
    file = announcement.file if composing.is_sent_as_caption(announcement) else ""
    return Screen((text, Attachments(file)))


def withdrawal_notice(announcement: Announcement) -> Screen:
    """Tell a recipient that the announcement was withdrawn, and when."""
    number, at = announcement.number, announcement.withdrawn_at
    return screen(Text.of("withdrawals-note", number=number, at=at))


def confirm_withdrawal_screen(
    announcement: Announcement, progress: DeliveryProgress, *, now: datetime
) -> Screen:
    """Ask whether to withdraw, warning if the copies are too old to be deleted."""
    is_old = announcement.sent_at is not None and now - announcement.sent_at > rules.DELETION_WINDOW
    counts = {"sent": progress.sent, "waiting": progress.waiting, "old": int(is_old)}
    confirm = Button(Text("withdrawals-yes"), callbacks.WithdrawAnnouncement(announcement.id))
    view = staff_message("withdrawals-sure", announcement, confirm.as_destructive(), **counts)
    return view.append(Text("withdrawals-files-stay")) if announcement.file and is_old else view
