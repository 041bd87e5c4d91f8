"""Handlers that prepare an announcement: text, files, audience, importance and topic."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from bot.announcements import callbacks
from bot.announcements.composing import forms, services, views
from bot.announcements.composing.rules import FOLLOW_UP_WINDOW
from bot.announcements.overview.handlers import show_announcements, staff_action
from bot.announcements.overview.rules import Announcement
from bot.announcements.overview.services import change_options, get_draft, get_unsent, load_card
from bot.home.callbacks import UseAsAnnouncement
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Command,
    Feature,
    FormRoute,
    FreeMessage,
    PersonalData,
    Route,
    always_send,
)
from bot.ui.forms.engine import Draft
from bot.ui.forms.multi_message import replace_parts, source_messages
from bot.ui.forms.services import (
    find_open_draft,
    handle_answer_part,
    handle_collected_parts,
    open_form,
    open_form_with_parts,
    show_open_form,
)
from bot.ui.parsing.rich_text import RichText
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text


def start_announcement(request: Request, _trigger: Callback | Command) -> Screen:
    """Open the form for the text of a new announcement."""
    return open_form(request, forms.ANNOUNCEMENT_FORM)


def start_text_edit(request: Request, callback: callbacks.EditText) -> Screen:
    """Open the text form of an unsent announcement, prefilled with its current text."""
    announcement = get_unsent(request, callback.announcement_id)
    initial = {"text": RichText(announcement.html).to_json()}
    return open_form(request, forms.ANNOUNCEMENT_FORM, subject_id=announcement.id, initial=initial)


def submit_announcement_text(request: Request, draft: Draft) -> Screen:
    """Create a draft announcement, or update `draft.subject`, and show the preview.

    An update without files keeps the existing attachments.
    """
    content, messages = RichText.from_json(draft.answers["text"]), source_messages(draft, "text")
    if draft.subject:
        existing = get_unsent(request, draft.subject)
        if not content.file:
            messages = forms.drop_earlier_texts(_get_source_messages(request, existing) | messages)
            content = replace(content, file=existing.file)
        return _update_content(request, existing.id, content, messages)
    return views.preview_screen(_create(request, content, messages))


def _create(request: Request, content: RichText, messages: Mapping[str, str]) -> Announcement:
    announcement_id = request.store.announcements.add(
        content.html, file=content.file, actor_id=request.actor.id, now=request.now
    )
    services.save_source_messages(request, announcement_id, messages)
    return request.store.announcements.get(announcement_id)


def create_from_free_message(request: Request, callback: UseAsAnnouncement) -> Screen:
    """Turn a message typed outside any form into a draft announcement and preview it.

    A repeated press shows the card of the announcement already created.

    Raises:
        Refusal: If the message was already used for something else.
    """
    repository = request.store.free_messages
    free_message = repository.get(callback.free_message_id)
    if free_message.announcement_id is not None:
        return load_card(request, free_message.announcement_id)
    if free_message.is_used:
        raise Refusal("inquiry-offer-is-old")
    messages = {key: RichText(html).to_json() for key, html in free_message.messages.items()}
    announcement = _create(request, forms.merge_source_messages(messages), messages)
    repository.mark_used(free_message.id, announcement_id=announcement.id)
    return views.preview_screen(announcement)


def _update_content(
    request: Request, announcement_id: int, content: RichText, messages: Mapping[str, str]
) -> Screen:
    request.store.announcements.update_content(announcement_id, content.html, file=content.file)
    services.save_source_messages(request, announcement_id, messages)
    return views.preview_screen(request.store.announcements.get(announcement_id))


def start_attaching_files(request: Request, callback: callbacks.AttachFiles) -> Screen:
    """Reopen an unsent announcement's form to collect more files and text."""
    announcement = get_unsent(request, callback.announcement_id)
    messages = _get_source_messages(request, announcement)
    open_form_with_parts(request, forms.ANNOUNCEMENT_FORM, messages, subject_id=announcement.id)
    return show_open_form(request, callback)


def _get_source_messages(request: Request, announcement: Announcement) -> dict[str, str]:
    """Return the saved source messages, or the announcement itself if there are none."""
    fallback = RichText(announcement.html, announcement.file).to_json()
    return request.store.source_messages.get_all(announcement.id) or {"1": fallback}


def handle_author_message(request: Request, message: FreeMessage) -> Screen | None:
    """Apply an edited source message, or a follow-up message, to an unsent announcement.

    A new message is a follow-up if its sender wrote a draft within FOLLOW_UP_WINDOW. Returns None
    if the message concerns no such announcement.
    """
    if not request.has_permission(Permission.ANNOUNCE):
        return None
    if message.is_edited:
        return _handle_edited_message(request, message)
    since = request.now - FOLLOW_UP_WINDOW
    announcement_id = request.store.source_messages.find_recent_draft_id(request.actor.id, since)
    if announcement_id is None:
        return None
    announcement = request.store.announcements.get(announcement_id)
    append = partial(_append_message, request, announcement, message)
    return services.try_change(request, announcement, append)


def _handle_edited_message(request: Request, message: FreeMessage) -> Screen | None:
    edited = services.find_edited_announcement(request, message)
    if edited is None or edited[0].sent_at is not None:
        return None
    announcement, messages = edited

    def update() -> Screen:
        content = forms.merge_source_messages(messages)
        return _update_content(request, announcement.id, content, messages)

    return services.try_change(request, announcement, update)


def _append_message(request: Request, announcement: Announcement, message: FreeMessage) -> Screen:
    """Attach a file at once, wait for the rest of an album, or ask what to do with a text."""
    messages = _get_source_messages(request, announcement)
    draft = open_form_with_parts(
        request, forms.ANNOUNCEMENT_FORM, messages, subject_id=announcement.id
    )
    prompt = handle_answer_part(request, draft, message.content, message_id=message.message_id)
    if message.album_id:
        return prompt
    draft = _get_open_draft(request)
    if message.content.file:
        return handle_collected_parts(request, draft)
    return views.append_or_replace_screen(announcement, draft.version)


def _get_open_draft(request: Request) -> Draft:
    draft = find_open_draft(request)
    if draft is None:
        raise Refusal("form-out-of-date")
    return draft


def replace_with_last_text(request: Request, callback: callbacks.ReplaceWithLastText) -> Screen:
    """Replace the announcement's text with the author's latest message, keeping files."""
    draft = _get_open_draft(request)
    if draft.version != callback.version:
        raise Refusal("form-out-of-date")
    messages = forms.drop_earlier_texts(source_messages(draft, "text"))
    return handle_collected_parts(request, replace_parts(draft, messages))


def show_card_or_list(request: Request, announcement_id: int) -> Screen:
    """Show the announcement's card, or the list if `announcement_id` is 0 (never saved)."""
    if announcement_id == 0:
        return show_announcements(request, callbacks.ShowAnnouncements())
    return load_card(request, announcement_id)


def show_preview(request: Request, callback: callbacks.ShowPreview) -> Screen:
    """Show the announcement as its recipients see it, in a new message."""
    announcement = request.store.announcements.get(callback.announcement_id)
    return views.preview_screen(announcement)


def send_test_copy(request: Request, callback: callbacks.SendTestCopy) -> Screen:
    """Queue an unsent announcement for the current user only, with a note that it is a test."""
    announcement = get_unsent(request, callback.announcement_id)
    copy = views.announcement_notice(announcement)
    services.send_copy_to_actor(request, announcement, copy, kind="announcement test")
    note = views.staff_message("compose-was-test", announcement)
    services.send_copy_to_actor(request, announcement, note, kind="announcement was test")
    card = load_card(request, announcement.id)
    return Screen((), card.buttons, card.source, alert=Text("compose-test-comes"))


def ask_to_discard(request: Request, callback: callbacks.AskToDiscardAnnouncement) -> Screen:
    return views.confirm_discard_screen(get_draft(request, callback.announcement_id))


def discard_announcement(request: Request, callback: callbacks.DiscardAnnouncement) -> Screen:
    """Discard a draft announcement and show the list."""
    request.store.announcements.discard(get_draft(request, callback.announcement_id).id)
    return show_announcements(request, callback)


def announcements_personal_data(request: Request) -> PersonalData:
    """Return the announcements that the user wrote, for their personal data export."""
    rows = request.store.personal_activities.list_announcements(request.actor.id)
    return PersonalData("data-announcements", [views.personal_data_text(row) for row in rows])


def set_importance(request: Request, callback: callbacks.SetImportance) -> Screen:
    """Make a draft announcement urgent or normal, and show its card."""
    return change_options(request, callback, importance=callback.importance)


def show_topic_picker(request: Request, callback: callbacks.ShowTopicPicker) -> Screen:
    return views.topic_picker_screen(get_draft(request, callback.announcement_id))


def set_topic(request: Request, callback: callbacks.SetTopic) -> Screen:
    """Save the topic of a draft announcement and show its card."""
    return change_options(request, callback, topic=callback.topic)


FEATURE = Feature(
    routes=(
        Route("announce", start_announcement, Permission.ANNOUNCE),
        staff_action(callbacks.StartAnnouncement, start_announcement, refresh=show_announcements),
        staff_action(UseAsAnnouncement, create_from_free_message, refresh=show_announcements),
        Route(callbacks.ShowPreview, show_preview, Permission.ANNOUNCE),
        staff_action(callbacks.SendTestCopy, send_test_copy),
        replace(staff_action(callbacks.EditText, start_text_edit), remove_buttons=True),
        staff_action(callbacks.AttachFiles, start_attaching_files),
        staff_action(
            callbacks.AskToDiscardAnnouncement, ask_to_discard, refresh=show_announcements
        ),
        staff_action(
            callbacks.DiscardAnnouncement, discard_announcement, refresh=show_announcements
        ),
        staff_action(callbacks.ReplaceWithLastText, replace_with_last_text, refresh=show_open_form),
        staff_action(callbacks.SetImportance, set_importance),
        staff_action(callbacks.ShowTopicPicker, show_topic_picker),
        staff_action(callbacks.SetTopic, set_topic),
    ),
    message_handlers=(handle_author_message,),
    forms=(
        FormRoute(
            forms.ANNOUNCEMENT_FORM,
            Permission.ANNOUNCE,
            submit_announcement_text,
            show_card_or_list,
            subject="announcement",
            precondition=get_unsent,
        ),
    ),
    before_send={"announcement test": always_send, "announcement was test": always_send},
    personal_data=(announcements_personal_data,),
)
