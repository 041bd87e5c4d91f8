"""Handlers that correct or withdraw a sent announcement."""

from __future__ import annotations

from bot.announcements import callbacks
from bot.announcements.composing.forms import put_together
from bot.announcements.composing.handlers import find_changed, or_as_it_was
from bot.announcements.composing.rules import check_length
from bot.announcements.composing.views import is_under_file, own
from bot.announcements.corrections import rules, services, views
from bot.announcements.corrections.forms import CORRECTION
from bot.announcements.corrections.rules import Correction
from bot.announcements.overview.handlers import get_with_progress, give_card, open_card, show_card
from bot.announcements.overview.rules import Announcement
from bot.announcements.sending.services import copies
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, FreeMessage, PersonalData, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.multi_message import messages_of
from bot.ui.forms.services import open_form
from bot.ui.parsing.rich_text import RichText, length, safe
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


def ask_text(request: Request, callback: callbacks.AskText) -> Screen:
    """Open the correction form of a sent announcement, prefilled with its current text."""
    announcement = request.store.announcements.get(callback.announcement_id)
    rules.check_may_be_corrected(announcement)
    given = {"text": RichText(announcement.html).kept()}
    return open_form(request, CORRECTION, subject=announcement.id, given=given)


def check_fits(request: Request, draft: Draft, text: str) -> Screen | None:
    """Raise Refusal if the answer (`RichText` JSON) is too long; otherwise return None.

    The limit is lower if the announcement was sent as the caption of a file.
    """
    announcement = request.store.announcements.get(draft.subject)
    _check_length(announcement, RichText.from_kept(text).html)
    return None


def _check_length(announcement: Announcement, html: str) -> None:
    check_length(length(html), is_caption=is_under_file(announcement))


def submit_text(request: Request, draft: Draft) -> Screen:
    """Save the correction without applying it, and show a preview."""
    announcement = request.store.announcements.get(draft.subject)
    [(message, kept)] = messages_of(draft, "text").items()
    correction = _write(
        request, announcement, RichText.from_kept(kept).html, message_id=int(message)
    )
    return views.preview(announcement, correction, at=request.now)


def _write(
    request: Request, announcement: Announcement, html: str, *, message_id: int
) -> Correction:
    rules.check_may_be_corrected(announcement)
    rules.check_is_another(announcement, html)
    store, by, now = request.store.corrections, request.actor.id, request.now
    return store.get(store.write(announcement, html, message_id=message_id, by=by, now=now))


def claim(request: Request, said: FreeMessage) -> Screen | None:
    """Offer a correction when the author edits a source message of a sent announcement.

    The message of an earlier correction counts too. The new correction is saved but not applied.
    Returns None for any other message.
    """
    if not said.is_edited or not request.may(Permission.ANNOUNCE):
        return None
    return _offer_again(request, said) or _offer(request, said)


def _offer(request: Request, said: FreeMessage) -> Screen | None:
    found = find_changed(request, said)
    if found is None or found[0].sent_at is None:
        return None
    announcement, messages = found

    def offer() -> Screen:
        html = put_together(messages).html
        by, now = request.actor.id, request.now
        request.store.manuscripts.keep(announcement.id, messages, by=by, now=now)
        return _offered(request, announcement, html, message_id=said.message_id)

    return or_as_it_was(request, announcement, offer)


def _offer_again(request: Request, said: FreeMessage) -> Screen | None:
    store, html = request.store.corrections, safe(said.written.html)
    correction = store.find_by_message(request.actor.id, said.message_id)
    if correction is None or correction.html == html:
        return None
    announcement = request.store.announcements.get(correction.announcement_id)
    return or_as_it_was(
        request,
        announcement,
        lambda: _offered(request, announcement, html, message_id=said.message_id),
    )


def _offered(request: Request, announcement: Announcement, html: str, *, message_id: int) -> Screen:
    _check_length(announcement, html)
    correction = _write(request, announcement, html, message_id=message_id)
    progress = request.store.announcements.progress(announcement.id, request.now)
    return views.sure_after_change(announcement, correction, progress)


def ask_to_make(request: Request, callback: callbacks.AskToMake) -> Screen:
    correction = request.store.corrections.get(callback.correction_id)
    announcement = request.store.announcements.get(correction.announcement_id)
    rules.check_may_be_made(announcement, correction)
    progress = request.store.announcements.progress(announcement.id, request.now)
    return views.sure(announcement, correction, progress)


def make(request: Request, callback: callbacks.Make) -> Screen:
    """Replace the announcement's text, and update its queued and delivered copies.

    Records this in the journal and returns the card as a receipt.

    Raises:
        Refusal: If the correction was already applied, or the announcement was corrected or
            withdrawn in the meantime.
    """
    store, announcements = request.store.corrections, request.store.announcements
    correction = store.get(callback.correction_id)
    rules.check_may_be_made(announcements.get(correction.announcement_id), correction)
    if not store.make(correction, by=request.actor.id, now=request.now):
        raise Refusal("corrections-overtaken")
    announcement = announcements.get(correction.announcement_id)
    store.replace_earlier(announcement, copies(request, announcement), now=request.now)
    services.spread(request, announcement)
    about = {"announcement": announcement.id, "correction": correction.id}
    link = request.audit("announcement corrected", **about)
    return give_card(request, announcement.id, about=link)


def open_card_of(request: Request, callback: callbacks.AskToMake | callbacks.Make) -> Screen:
    return show_card(request, request.store.corrections.get(callback.correction_id).announcement_id)


def list_own(request: Request) -> PersonalData:
    """Return the corrections that the user wrote, for their personal data export."""
    written = request.store.own_acts.list_corrections(request.actor.id)
    return PersonalData("kept-corrections", [own(each) for each in written])


def ask(request: Request, callback: callbacks.AskToWithdraw) -> Screen:
    announcement, progress = get_with_progress(request, callback)
    rules.check_may_be_withdrawn(announcement)
    return views.sure_withdrawals(announcement, progress, now=request.now)


def withdraw(request: Request, callback: callbacks.Withdraw) -> Screen:
    """Cancel queued messages, remove delivered copies and notify their recipients.

    Records this in the journal and returns the card as a receipt. Raises Refusal if the
    announcement is unsent or already withdrawn.
    """
    store = request.store.announcements
    rules.check_may_be_withdrawn(store.get(callback.announcement_id))
    if not store.withdraw(callback.announcement_id, request.now):
        raise Refusal("withdrawals-already-withdrawn")
    services.take_back(request, store.get(callback.announcement_id))
    link = request.audit("announcement withdrawn", announcement=callback.announcement_id)
    return give_card(request, callback.announcement_id, about=link)


FEATURE = Feature(
    routes=(
        Route(callbacks.AskText, ask_text, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.AskToMake, ask_to_make, Permission.ANNOUNCE, refresh=open_card_of),
        Route(callbacks.Make, make, Permission.ANNOUNCE, refresh=open_card_of),
        Route(callbacks.AskToWithdraw, ask, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.Withdraw, withdraw, Permission.ANNOUNCE, refresh=open_card),
    ),
    forms=(
        FormRoute(
            CORRECTION, Permission.ANNOUNCE, submit_text, show_card, checks={"text": check_fits}
        ),
    ),
    jobs={
        "announcement corrections": services.follow_up,
        "announcement notes": services.follow_up_withdrawals,
    },
    before_send={
        "announcement corrected": always_send,
        "announcement correction": always_send,
        "announcement taken back": always_send,
        "announcement file taken back": always_send,
        "announcement withdrawn": always_send,
    },
    message_handlers=(claim,),
    personal_data=(list_own,),
)
