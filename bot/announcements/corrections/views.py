"""A correction as it will look, the question before it is made, and what became of it."""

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
    is_out = announcement.state is State.SENT
    return [Button(Text("corrections-fix"), callbacks.AskText(announcement.id))] if is_out else []


def preview(announcement: Announcement, correction: Correction, *, at: datetime) -> Screen:
    """Show an organiser the very message as it would read if it were corrected now."""
    seen = message(replace(announcement, html=correction.html, corrected_at=at))
    go_on = Button(Text("corrections-go-on"), callbacks.AskToMake(correction.id))
    other = Button(Text("corrections-other-text"), callbacks.AskText(announcement.id))
    return replace(seen, buttons=((go_on,), (other, _leave(announcement))), permanent=True)


def sure(announcement: Announcement, correction: Correction, progress: Progress) -> Screen:
    """Ask before copies are changed, and say how many and what others get."""
    counts = {"sent": progress.sent, "waiting": progress.waiting}
    text = Text.of("corrections-sure", number=announcement.number, **counts)
    file = [Text("corrections-file-stays")] if announcement.file else []
    yes = Button(Text("corrections-yes"), callbacks.Make(correction.id))
    return screen(text, *file, buttons=[[yes], [_leave(announcement)]])


def sure_after_change(
    announcement: Announcement, correction: Correction, progress: Progress
) -> Screen:
    """Ask the same when the message that the copies came from was changed: once, with the text."""
    text = Markup(correction.html)
    changed = Text.of("corrections-offer", number=announcement.number, text=text)
    asked = sure(announcement, correction, progress)
    return replace(asked, paragraphs=(changed, *asked.paragraphs))


def _leave(announcement: Announcement) -> Button:
    return Button(Text("corrections-leave"), callbacks.OpenCard(announcement.id))


def new_message(announcement: Announcement, acknowledged_at: datetime | None = None) -> Screen:
    """Return what comes as a message of its own where the copy itself cannot be changed."""
    return replace(new_post(announcement), buttons=copy_buttons(announcement, acknowledged_at))


def new_post(announcement: Announcement) -> Screen:
    """Return the same for a group or a channel, where buttons of people have no place."""
    text = Markup(announcement.html)
    return screen(Text.of("corrections-new-message", number=announcement.number, text=text))


def lines(announcement: Announcement, corrected: Corrected) -> list[Text]:
    """Say on the card when it was corrected and what became of the copies."""
    if announcement.corrected_at is None:
        return []
    counts = asdict(corrected).items()
    counted = [Text.of(f"corrections-count-{name}", copies=n) for name, n in counts if n]
    at = Text.of("corrections-at", at=announcement.corrected_at)
    return [Text.of("lines", lines=(at, *counted))]


def buttons_withdrawals(announcement: Announcement) -> list[Button]:
    is_out = announcement.state is State.SENT
    withdraw = Button(Text("withdrawals-withdraw"), callbacks.AskToWithdraw(announcement.id))
    return [withdraw] if is_out else []


def in_place(announcement: Announcement) -> Screen:
    """Return what stands where a copy cannot be deleted; under a file it is the caption."""
    text = Text.of("withdrawals-in-place", number=announcement.number)
    file = announcement.file if is_under_file(announcement) else ""
    return Screen((text,), document=file)


def note(announcement: Announcement) -> Screen:
    """Return what is said to people who got it."""
    number, at = announcement.number, announcement.withdrawn_at
    return screen(Text.of("withdrawals-note", number=number, at=at))


def sure_withdrawals(announcement: Announcement, progress: Progress, *, now: datetime) -> Screen:
    """Ask before it is taken back, and say what can and what cannot be undone."""
    is_old = announcement.sent_at is not None and now - announcement.sent_at > DELETABLE_FOR
    counts = {"sent": progress.sent, "waiting": progress.waiting, "old": int(is_old)}
    text = Text.of("withdrawals-sure", number=announcement.number, **counts)
    file = [Text("withdrawals-files-stay")] if announcement.file and is_old else []
    yes = Button(Text("withdrawals-yes"), callbacks.Withdraw(announcement.id))
    return screen(text, *file, buttons=[[yes], [card_button(announcement)]])


def lines_withdrawals(announcement: Announcement, taken: TakenBack) -> list[Text]:
    """Say on the card when it was withdrawn and what became of the copies."""
    if announcement.withdrawn_at is None:
        return []
    counts = asdict(taken).items()
    counted = tuple(Text.of(f"withdrawals-count-{name}", copies=n) for name, n in counts if n)
    at = Text.of("withdrawals-at", at=announcement.withdrawn_at)
    return [at, Text.of("lines", lines=counted)] if counted else [at]
