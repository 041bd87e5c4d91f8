"""Screens, notices and card lines for corrections and withdrawals."""

from __future__ import annotations

from dataclasses import asdict, replace
from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing.views import card_button, copy_buttons, is_under_file, message
from bot.announcements.corrections.rules import DELETABLE_FOR, Corrected, Correction, TakenBack
from bot.announcements.overview.rules import Announcement, State
from bot.announcements.sending.rules import Progress
from bot.ui.screen import Button, Markup, Screen, Text, screen


def buttons(announcement: Announcement) -> list[Button]:
    """Return the "correct" button, or nothing if the announcement is unsent or withdrawn."""
    is_out = announcement.state is State.SENT
    return [Button(Text("corrections-fix"), callbacks.AskText(announcement.id))] if is_out else []


def preview(announcement: Announcement, correction: Correction, *, at: datetime) -> Screen:
    """Return the message as it would read once corrected, with buttons to proceed or edit."""
    seen = message(replace(announcement, html=correction.html, corrected_at=at))
    go_on = Button(Text("corrections-go-on"), callbacks.AskToMake(correction.id))
    other = Button(Text("corrections-other-text"), callbacks.AskText(announcement.id))
    return replace(seen, buttons=((go_on,), (other, _leave(announcement))), permanent=True)


def sure(announcement: Announcement, correction: Correction, progress: Progress) -> Screen:
    """Ask whether to apply the correction, giving the numbers of sent and queued copies."""
    counts = {"sent": progress.sent, "waiting": progress.waiting}
    text = Text.of("corrections-sure", number=announcement.number, **counts)
    file = [Text("corrections-file-stays")] if announcement.file else []
    yes = Button(Text("corrections-yes"), callbacks.Make(correction.id))
    return screen(text, *file, buttons=[[yes], [_leave(announcement)]])


def sure_after_change(
    announcement: Announcement, correction: Correction, progress: Progress
) -> Screen:
    """Quote the author's edited message and ask whether to apply it as a correction."""
    text = Markup(correction.html)
    changed = Text.of("corrections-offer", number=announcement.number, text=text)
    asked = sure(announcement, correction, progress)
    return replace(asked, paragraphs=(changed, *asked.paragraphs))


def _leave(announcement: Announcement) -> Button:
    return Button(Text("corrections-leave"), callbacks.OpenCard(announcement.id))


def new_message(announcement: Announcement, acknowledged_at: datetime | None = None) -> Screen:
    """Return the corrected text as a new message, for a person whose copy cannot be edited."""
    return replace(new_post(announcement), buttons=copy_buttons(announcement, acknowledged_at))


def new_post(announcement: Announcement) -> Screen:
    """Return the corrected text as a new message without buttons, for a group or channel."""
    text = Markup(announcement.html)
    return screen(Text.of("corrections-new-message", number=announcement.number, text=text))


def lines(announcement: Announcement, corrected: Corrected) -> list[Text]:
    """Return the time and outcome counts of the latest correction; nothing if there is none."""
    if announcement.corrected_at is None:
        return []
    counts = asdict(corrected).items()
    counted = [Text.of(f"corrections-count-{name}", copies=n) for name, n in counts if n]
    at = Text.of("corrections-at", at=announcement.corrected_at)
    return [Text.of("lines", lines=(at, *counted))]


def buttons_withdrawals(announcement: Announcement) -> list[Button]:
    """Return the "withdraw" button, or nothing if the announcement is unsent or withdrawn."""
    is_out = announcement.state is State.SENT
    withdraw = Button(Text("withdrawals-withdraw"), callbacks.AskToWithdraw(announcement.id))
    return [withdraw] if is_out else []


def in_place(announcement: Announcement) -> Screen:
    """Return the text or caption that replaces a withdrawn copy which cannot be deleted."""
    text = Text.of("withdrawals-in-place", number=announcement.number)
    file = announcement.file if is_under_file(announcement) else ""
    return Screen((text,), document=file)


def note(announcement: Announcement) -> Screen:
    """Tell a recipient that the announcement was withdrawn, and when."""
    number, at = announcement.number, announcement.withdrawn_at
    return screen(Text.of("withdrawals-note", number=number, at=at))


def sure_withdrawals(announcement: Announcement, progress: Progress, *, now: datetime) -> Screen:
    """Ask whether to withdraw, warning if the copies are too old to be deleted."""
    is_old = announcement.sent_at is not None and now - announcement.sent_at > DELETABLE_FOR
    counts = {"sent": progress.sent, "waiting": progress.waiting, "old": int(is_old)}
    text = Text.of("withdrawals-sure", number=announcement.number, **counts)
    file = [Text("withdrawals-files-stay")] if announcement.file and is_old else []
    yes = Button(Text("withdrawals-yes"), callbacks.Withdraw(announcement.id))
    return screen(text, *file, buttons=[[yes], [card_button(announcement)]])


def lines_withdrawals(announcement: Announcement, taken: TakenBack) -> list[Text]:
    """Return the time and outcome counts of the withdrawal; nothing if there is none."""
    if announcement.withdrawn_at is None:
        return []
    counts = asdict(taken).items()
    counted = tuple(Text.of(f"withdrawals-count-{name}", copies=n) for name, n in counts if n)
    at = Text.of("withdrawals-at", at=announcement.withdrawn_at)
    return [at, Text.of("lines", lines=counted)] if counted else [at]
