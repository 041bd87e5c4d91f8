"""Handlers that choose who receives an announcement."""

from __future__ import annotations

from bot.announcements import callbacks
from bot.announcements.audiences import forms, views
from bot.announcements.audiences.definitions import AUDIENCES
from bot.announcements.audiences.rules import MAX_ORGANISATIONS, AudienceScope
from bot.announcements.overview.handlers import staff_action
from bot.announcements.overview.services import get_draft, load_card
from bot.people.organisations.rules import CLUSTER_ROLES, OrganisationStatus, matches_capability
from bot.refusal import Refusal
from bot.ui.feature import Audience, Feature, FormRoute, Route
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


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
    """Show the confirmed organisations to select as the draft's recipients."""
    announcement = get_draft(request, callback.announcement_id)
    organisations = request.store.organisations.list_confirmed(limit=MAX_ORGANISATIONS)
    selected_ids = request.store.announcements.list_selected_organisation_ids(announcement.id)
    return views.organisation_picker_screen(announcement, organisations, selected_ids)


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
    return show_organisation_picker(request, callbacks.ShowOrganisationPicker(announcement.id))


FEATURE = Feature(
    routes=(
        Route(
            callbacks.ContinueToAudience,
            show_audience_menu,
            Permission.ANNOUNCE,
            remove_buttons=True,
        ),
        Route(callbacks.ShowAudienceMenu, show_audience_menu, Permission.ANNOUNCE),
        staff_action(callbacks.ShowRolePicker, show_role_picker),
        Route(callbacks.ShowOrganisationPicker, show_organisation_picker, Permission.ANNOUNCE),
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
    ),
    audiences=AUDIENCES,
    forms=(
        FormRoute(
            forms.COMPETENCE_FORM,
            Permission.ANNOUNCE,
            submit_competence_search,
            show_audience_menu_by_id,
            subject="announcement",
        ),
    ),
)
