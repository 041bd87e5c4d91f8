"""Handlers that prepare an announcement: text, files, audience, importance and topic."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from bot.announcements import callbacks
from bot.announcements.composing import forms, services, views
from bot.announcements.composing.rules import FOLLOW_UP_WINDOW, MAX_ORGANISATIONS, AudienceScope
from bot.announcements.overview.handlers import show_announcement, show_announcements, staff_action
from bot.announcements.overview.rules import Announcement
from bot.announcements.overview.services import get_draft, get_unsent, load_card
from bot.home.callbacks import UseAsAnnouncement
from bot.people.organisations.cluster_roles import CLUSTER_ROLES
from bot.people.organisations.rules import OrganisationStatus, matches_capability
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Audience,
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
from bot.ui.screen import PAGE_SIZE, Screen, Text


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
    free_message = repository.get(callback.free_message_id, request.actor.id)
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
        return show_announcements(request, callbacks.ShowAnnouncements(0))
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
    note = views.was_test_notice(announcement)
    services.send_copy_to_actor(request, announcement, note, kind="announcement was test")
    buttons = load_card(request, announcement.id).buttons
    return Screen((), buttons, alert=Text("compose-test-comes"))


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


def show_audience_menu(request: Request, callback: callbacks.AnnouncementCallback) -> Screen:
    """Show the ways to choose the recipients of a draft announcement."""
    announcement = get_draft(request, callback.announcement_id)
    audience_keys = [audience.key for audience in request.app.features.audiences]
    return views.audience_menu_screen(announcement, audience_keys)


def show_audience_menu_by_id(request: Request, announcement_id: int) -> Screen:
    return show_audience_menu(request, callbacks.ShowAudienceMenu(announcement_id))


def set_voting_only(request: Request, callback: callbacks.SetVotingOnly) -> Screen:
    """Limit a draft to voting representatives, or lift the limit; show the audience menu."""
    announcement = get_draft(request, callback.announcement_id)
    voting_only = callback.selection is callbacks.Selection.ON
    request.store.announcements.set_voting_only(announcement.id, voting_only=voting_only)
    return show_audience_menu(request, callback)


def address_to_everybody(request: Request, callback: callbacks.AddressToEverybody) -> Screen:
    """Set the draft's audience to all participants and show its card."""
    return _set_audience(request, callback.announcement_id, AudienceScope.EVERYBODY)


def show_role_picker(request: Request, callback: callbacks.ShowRolePicker) -> Screen:
    """List the cluster roles to which the draft can be addressed."""
    return views.role_picker_screen(get_draft(request, callback.announcement_id))


def address_to_role(request: Request, callback: callbacks.AddressToRole) -> Screen:
    """Set the draft's audience to the participants with one cluster role; show its card."""
    if callback.role not in CLUSTER_ROLES:
        raise Refusal("button-expired")
    return _set_audience(request, callback.announcement_id, AudienceScope.ROLE, role=callback.role)


def address_to_selected(request: Request, callback: callbacks.AddressToSelected) -> Screen:
    """Set the draft's audience to the selected organisations; raise Refusal if none are."""
    if not request.store.announcements.list_selected_organisation_ids(callback.announcement_id):
        raise Refusal("audiences-nothing-chosen")
    return _set_audience(request, callback.announcement_id, AudienceScope.CHOSEN)


def _set_audience(
    request: Request, announcement_id: int, audience: AudienceScope, *, role: str = ""
) -> Screen:
    announcement = get_draft(request, announcement_id)
    request.store.announcements.set_audience(announcement.id, audience, cluster_role=role)
    return load_card(request, announcement.id)


def show_organisation_picker(request: Request, callback: callbacks.AnnouncementCallback) -> Screen:
    """Show a page of confirmed organisations to select as the draft's recipients."""
    announcement = get_draft(request, callback.announcement_id)
    page = 0
    if isinstance(callback, callbacks.ShowOrganisationPicker | callbacks.ToggleOrganisation):
        page = callback.page
    limit, offset = PAGE_SIZE + 1, page * PAGE_SIZE
    organisations = request.store.organisations.list_confirmed(limit=limit, offset=offset)
    selected_ids = request.store.announcements.list_selected_organisation_ids(announcement.id)
    return views.organisation_picker_screen(announcement, organisations, selected_ids, page=page)


def toggle_organisation(request: Request, callback: callbacks.ToggleOrganisation) -> Screen:
    """Select or deselect an organisation as a recipient, and show the picker again."""
    announcement = get_draft(request, callback.announcement_id)
    repository = request.store.announcements
    if callback.selection is callbacks.Selection.OFF:
        has_changed = repository.deselect_organisation(announcement.id, callback.organisation_id)
    else:
        organisation = request.store.organisations.get(callback.organisation_id)
        if organisation.status is not OrganisationStatus.CONFIRMED:
            raise Refusal("directory-missing")
        has_changed = repository.select_organisation(announcement.id, callback.organisation_id)
    if has_changed and announcement.audience is AudienceScope.CHOSEN:
        repository.set_audience(announcement.id, AudienceScope.CHOSEN)
    return show_organisation_picker(request, callback)


def start_competence_search(request: Request, callback: callbacks.StartCompetenceSearch) -> Screen:
    """Open the form that selects a draft's recipients by a competence keyword."""
    announcement = get_draft(request, callback.announcement_id)
    return open_form(request, forms.COMPETENCE_FORM, subject_id=announcement.id)


def submit_competence_search(request: Request, draft: Draft) -> Screen:
    """Replace the selected recipients with organisations whose profile has the keyword.

    Shows the picker for review. Raises Refusal if none match.
    """
    keyword = draft.answers["text"]
    participants = request.store.organisations.list_confirmed(limit=MAX_ORGANISATIONS)
    matching_ids = [o.id for o in participants if matches_capability(o.details, keyword)]
    return _replace_selection(request, draft.subject, matching_ids)


def show_audience_options(request: Request, callback: callbacks.ShowAudienceOptions) -> Screen:
    """List the meetings or announcements on which the chosen `Audience` can be based."""
    announcement = get_draft(request, callback.announcement_id)
    options = _get_audience(request, callback.key).list_options(request)
    return views.audience_options_screen(announcement, callback.key, options)


def select_audience_option(request: Request, callback: callbacks.SelectAudienceOption) -> Screen:
    """Replace the selected recipients with those that an `Audience` option returns.

    An example is "has not acknowledged announcement 5". Shows the picker for review. Raises Refusal
    if the option is out of date or matches nobody.
    """
    audience = _get_audience(request, callback.key)
    if callback.option not in {option for option, _ in audience.list_options(request)}:
        raise Refusal("button-expired")
    organisation_ids = audience.list_organisation_ids(request, callback.option)
    source = f"{callback.key}:{callback.option}"
    return _replace_selection(request, callback.announcement_id, organisation_ids, source=source)


def _get_audience(request: Request, key: str) -> Audience:
    for audience in request.app.features.audiences:
        if audience.key == key:
            return audience
    raise Refusal("button-expired")


def _replace_selection(
    request: Request, announcement_id: int, organisation_ids: list[int], *, source: str = ""
) -> Screen:
    announcement = get_draft(request, announcement_id)
    if not organisation_ids:
        raise Refusal("audiences-nobody-found")
    request.store.announcements.replace_selection(announcement.id, organisation_ids, source=source)
    if announcement.audience is AudienceScope.CHOSEN:
        request.store.announcements.set_audience(announcement.id, AudienceScope.CHOSEN)
    return show_organisation_picker(request, callbacks.ShowOrganisationPicker(announcement.id, 0))


def set_importance(request: Request, callback: callbacks.SetImportance) -> Screen:
    """Make a draft announcement urgent or normal, and show its card."""
    get_draft(request, callback.announcement_id)
    request.store.announcements.set_importance(callback.announcement_id, callback.importance)
    return show_announcement(request, callback)


def show_topic_picker(request: Request, callback: callbacks.ShowTopicPicker) -> Screen:
    return views.topic_picker_screen(get_draft(request, callback.announcement_id))


def set_topic(request: Request, callback: callbacks.SetTopic) -> Screen:
    """Save the topic of a draft announcement and show its card."""
    get_draft(request, callback.announcement_id)
    request.store.announcements.set_topic(callback.announcement_id, callback.topic)
    return show_announcement(request, callback)


FEATURE = Feature(
    routes=(
        Route("announce", start_announcement, Permission.ANNOUNCE),
        staff_action(callbacks.StartAnnouncement, start_announcement, refresh=show_announcements),
        staff_action(UseAsAnnouncement, create_from_free_message, refresh=show_announcements),
        Route(callbacks.ShowPreview, show_preview, Permission.ANNOUNCE),
        staff_action(callbacks.SendTestCopy, send_test_copy),
        Route(
            callbacks.EditText,
            start_text_edit,
            Permission.ANNOUNCE,
            refresh=show_announcement,
            remove_buttons=True,
        ),
        staff_action(callbacks.AttachFiles, start_attaching_files),
        staff_action(
            callbacks.AskToDiscardAnnouncement, ask_to_discard, refresh=show_announcements
        ),
        staff_action(
            callbacks.DiscardAnnouncement, discard_announcement, refresh=show_announcements
        ),
        staff_action(callbacks.ReplaceWithLastText, replace_with_last_text, refresh=show_open_form),
        Route(
            callbacks.ContinueToAudience,
            show_audience_menu,
            Permission.ANNOUNCE,
            remove_buttons=True,
        ),
        staff_action(callbacks.ShowAudienceMenu, show_audience_menu),
        staff_action(callbacks.ShowRolePicker, show_role_picker),
        staff_action(callbacks.ShowOrganisationPicker, show_organisation_picker),
        staff_action(
            callbacks.ToggleOrganisation, toggle_organisation, refresh=show_organisation_picker
        ),
        staff_action(callbacks.AddressToEverybody, address_to_everybody),
        staff_action(callbacks.SetVotingOnly, set_voting_only),
        staff_action(callbacks.StartCompetenceSearch, start_competence_search),
        staff_action(callbacks.ShowAudienceOptions, show_audience_options),
        staff_action(callbacks.SelectAudienceOption, select_audience_option),
        staff_action(callbacks.AddressToRole, address_to_role),
        staff_action(
            callbacks.AddressToSelected, address_to_selected, refresh=show_organisation_picker
        ),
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
            precondition=get_unsent,
        ),
        FormRoute(
            forms.COMPETENCE_FORM,
            Permission.ANNOUNCE,
            submit_competence_search,
            show_audience_menu_by_id,
        ),
    ),
    before_send={"announcement test": always_send, "announcement was test": always_send},
    personal_data=(announcements_personal_data,),
)
