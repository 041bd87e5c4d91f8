"""Handlers that correct or withdraw a sent announcement."""

from __future__ import annotations

from functools import partial

from bot.announcements import callbacks
from bot.announcements.composing import services as composing
from bot.announcements.composing.forms import CORRECTION_FORM, merge_source_messages
from bot.announcements.composing.rules import check_text_length
from bot.announcements.composing.views import is_sent_as_caption, personal_data_text
from bot.announcements.corrections import rules, services, views
from bot.announcements.corrections.rules import Correction
from bot.announcements.overview.handlers import staff_action
from bot.announcements.overview.rules import Announcement
from bot.announcements.overview.services import confirm_with_card, get_with_progress, load_card
from bot.announcements.sending.services import render_announcement
from bot.ui.feature import Feature, FormRoute, FreeMessage, PersonalData, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.multi_message import source_messages
from bot.ui.forms.services import open_form
from bot.ui.parsing.rich_text import RichText, html_text_length, sanitise_html
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Markup, Screen, Text


def start_correction(request: Request, callback: callbacks.StartCorrection) -> Screen:
    """Open the correction form of a sent announcement, prefilled with its current text."""
    announcement = request.store.announcements.get(callback.announcement_id)
    rules.check_may_be_corrected(announcement)
    initial = {"text": RichText(announcement.html).to_json()}
    return open_form(request, CORRECTION_FORM, subject_id=announcement.id, initial=initial)


def check_correction_length(request: Request, draft: Draft, answer: str) -> None:
    """Raise Refusal if the answer (`RichText` JSON) is too long, as it may be for a caption."""
    _check_length(request.store.announcements.get(draft.subject), RichText.from_json(answer).html)


def _check_length(announcement: Announcement, html: str) -> None:
    check_text_length(html_text_length(html), is_caption=is_sent_as_caption(announcement))


def submit_correction(request: Request, draft: Draft) -> Screen:
    """Save the correction without applying it, and show a preview."""
    announcement = request.store.announcements.get(draft.subject)
    [(message_id, serialised)] = source_messages(draft, "text").items()
    html = RichText.from_json(serialised).html
    correction = _save_correction(request, announcement, html, message_id=int(message_id))
    return views.correction_preview_screen(announcement, correction, corrected_at=request.now)


def _save_correction(
    request: Request, announcement: Announcement, html: str, *, message_id: int
) -> Correction:
    rules.check_may_be_corrected(announcement)
    rules.check_text_differs(announcement, html)
    repository, actor_id, now = request.store.corrections, request.actor.id, request.now
    return repository.get(
        repository.add(announcement, html, message_id=message_id, actor_id=actor_id, now=now)
    )


def handle_edited_message(request: Request, message: FreeMessage) -> Screen | None:
    """Offer a correction when the author edits a source message of a sent announcement.

    The message of an earlier correction counts too. The new correction is saved but not applied.
    Returns None for any other message.
    """
    if not message.is_edited or not request.has_permission(Permission.ANNOUNCE):
        return None
    correction = request.store.corrections.find_by_message(request.actor.id, message.message_id)
    offer = partial(_offer_correction, request, message_id=message.message_id)
    if correction and correction.html != (html := sanitise_html(message.content.html)):
        corrected = request.store.announcements.get(correction.announcement_id)
        return composing.try_change(request, corrected, partial(offer, corrected, html))
    edited = composing.find_edited_announcement(request, message)
    if edited is None or edited[0].sent_at is None:
        return None
    announcement, messages = edited

    def save_and_offer() -> Screen:
        composing.save_source_messages(request, announcement.id, messages)
        return offer(announcement, merge_source_messages(messages).html)

    return composing.try_change(request, announcement, save_and_offer)


def _offer_correction(
    request: Request, announcement: Announcement, html: str, *, message_id: int
) -> Screen:
    _check_length(announcement, html)
    correction = _save_correction(request, announcement, html, message_id=message_id)
    progress = request.store.announcements.get_progress(announcement.id, request.now)
    quote = Text.of("corrections-offer", number=announcement.number, text=Markup(html))
    return views.confirm_correction_screen(announcement, correction, progress).prepend(quote)


def ask_to_apply_correction(request: Request, callback: callbacks.AskToApplyCorrection) -> Screen:
    correction = request.store.corrections.get(callback.correction_id)
    announcement = request.store.announcements.get(correction.announcement_id)
    rules.check_may_be_applied(announcement, correction)
    progress = request.store.announcements.get_progress(announcement.id, request.now)
    return views.confirm_correction_screen(announcement, correction, progress)


def apply_correction(request: Request, callback: callbacks.ApplyCorrection) -> Screen:
    """Replace the announcement's text, and update its queued and delivered copies.

    Records this in the journal and returns the card as a receipt.

    Raises:
        Refusal: If the correction was already applied, or the announcement was corrected or
            withdrawn in the meantime.
    """
    corrections, announcements = request.store.corrections, request.store.announcements
    correction = corrections.get(callback.correction_id)
    rules.check_may_be_applied(announcements.get(correction.announcement_id), correction)
    corrections.apply(correction, actor_id=request.actor.id, now=request.now)
    announcement = announcements.get(correction.announcement_id)
    bodies = render_announcement(request, announcement)
    corrections.update_queued_messages(announcement, bodies, now=request.now)
    services.propagate_correction(request, announcement)
    details = {"announcement": announcement.id, "correction": correction.id}
    entry_hash = request.audit("announcement corrected", **details)
    return confirm_with_card(request, announcement.id, entry_hash=entry_hash)


def show_corrected_card(
    request: Request, callback: callbacks.AskToApplyCorrection | callbacks.ApplyCorrection
) -> Screen:
    correction = request.store.corrections.get(callback.correction_id)
    return load_card(request, correction.announcement_id)


def corrections_personal_data(request: Request) -> PersonalData:
    """Return the corrections that the user wrote, for their personal data export."""
    rows = request.store.personal_activities.list_corrections(request.actor.id)
    return PersonalData("data-corrections", [personal_data_text(row) for row in rows])


def ask_to_withdraw(request: Request, callback: callbacks.AskToWithdrawAnnouncement) -> Screen:
    announcement, progress = get_with_progress(request, callback)
    rules.check_may_be_withdrawn(announcement)
    return views.confirm_withdrawal_screen(announcement, progress, now=request.now)


def withdraw_announcement(request: Request, callback: callbacks.WithdrawAnnouncement) -> Screen:
    """Cancel queued messages, remove delivered copies and notify their recipients.

    Records this in the journal and returns the card as a receipt. Raises Refusal if the
    announcement is unsent or already withdrawn.
    """
    repository = request.store.announcements
    rules.check_may_be_withdrawn(repository.get(callback.announcement_id))
    repository.withdraw(callback.announcement_id, request.now)
    services.propagate_withdrawal(request, repository.get(callback.announcement_id))
    entry_hash = request.audit("announcement withdrawn", announcement=callback.announcement_id)
    return confirm_with_card(request, callback.announcement_id, entry_hash=entry_hash)


FEATURE = Feature(
    routes=(
        staff_action(callbacks.StartCorrection, start_correction),
        staff_action(
            callbacks.AskToApplyCorrection, ask_to_apply_correction, refresh=show_corrected_card
        ),
        staff_action(callbacks.ApplyCorrection, apply_correction, refresh=show_corrected_card),
        staff_action(callbacks.AskToWithdrawAnnouncement, ask_to_withdraw),
        staff_action(callbacks.WithdrawAnnouncement, withdraw_announcement),
    ),
    forms=(
        FormRoute(
            CORRECTION_FORM,
            Permission.ANNOUNCE,
            submit_correction,
            load_card,
            subject="announcement",
            checks={"text": check_correction_length},
        ),
    ),
    jobs={
        "announcement corrections": services.continue_correction,
        "announcement notes": services.continue_withdrawal,
    },
    before_send={
        "announcement corrected": always_send,
        "announcement correction": always_send,
        "announcement taken back": always_send,
        "announcement file taken back": always_send,
        "announcement withdrawn": always_send,
    },
    message_handlers=(handle_edited_message,),
    personal_data=(corrections_personal_data,),
)
