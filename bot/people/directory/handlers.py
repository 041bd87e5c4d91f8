"""Browsing and searching the directory of participants."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.people import callbacks
from bot.people.directory import rules, views
from bot.people.directory.rules import (
    Search,
    SearchField,
    SearchMatch,
    SearchResults,
)
from bot.people.invitations.views import invite_unrepresented_button
from bot.people.organisations.rules import CLUSTER_ROLES
from bot.people.representatives.rules import find_representative
from bot.people.second_approval.services import load_pending_approval
from bot.people.spreadsheets.views import (
    add_participant_button,
    upload_spreadsheet_button,
)
from bot.ui.callbacks import Callback
from bot.ui.feature import (
    Answer,
    Command,
    Feature,
    MenuEntry,
    PersonalData,
    Route,
)
from bot.ui.i18n import match_label
from bot.ui.parsing.text import normalise_text
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Button, Row, Screen, Text


def show_directory(request: Request, trigger: Callback | Command) -> Screen:
    """List all participants, or search for the text after the command."""
    if isinstance(trigger, Command) and trigger.payload.strip():
        return search_directory(request, trigger.payload)
    store = request.store
    is_staff = request.has_permission(Permission.MANAGE)

    def load_row(organisation_id: int) -> Row:
        people = store.organisations.list_representatives(organisation_id)
        return views.directory_row(
            store.organisations.get(organisation_id), people, is_staff=is_staff
        )

    def search(query: str) -> list[int]:
        return store.directory.filter_ids(query, _role_names(request), with_contacts=is_staff)

    directory = views.directory_screen(
        store.directory.list_ids(), load_row, search, is_staff=is_staff
    )
    if not request.has_permission(Permission.MANAGE):
        return directory
    if pair_count := store.contact_requests.count_connected_pairs():
        directory = directory.append(Text.of("directory-contacts", count=pair_count))
    can_invite = store.invitations.list_unrepresented_organisation_ids(limit=1)
    buttons = [
        upload_spreadsheet_button().as_primary(),
        add_participant_button(),
        invite_unrepresented_button() if can_invite else None,
        Button(Text("menu-applications"), callbacks.ShowApplicationQueue()),
        Button(Text("tables-get"), callbacks.ShowExports()),
        Button(Text("membership-absent"), callbacks.ShowInactiveOrganisations())
        if store.organisations.list_inactive()
        else None,
    ]
    return directory.prepend_buttons(*filter(None, buttons))


def search_if_fully_matched(request: Request, text: str) -> Screen | None:
    """Answer a typed text with search results only if some participant matches all its words."""
    if not rules.can_be_query(text):
        return None
    results = _search(request, Search(rules.extract_query(text)))
    return search_directory(request, text) if results.matches and not results.is_partial else None


def search_directory(request: Request, text: str) -> Screen:
    """Save and run a search. A single full match opens that participant's card."""
    search = Search(rules.extract_query(normalise_text(text)))
    search_id = request.store.searches.save(request.actor.id, search.words, request.now)
    results = _search(request, search)
    if len(results.matches) == 1 and not results.is_partial:
        return show_participant_by_id(request, results.matches[0].organisation_id)
    load = request.store.organisations.get
    # Permanent, so that opening a card leaves the results in the chat.
    return replace(views.search_results_screen(search_id, search, results, load), permanent=True)


def show_search_results(request: Request, callback: callbacks.ShowSearchResults) -> Screen:
    search = request.store.searches.get(callback.search_id)
    return views.search_results_screen(
        callback.search_id, search, _search(request, search), request.store.organisations.get
    )


def _search(request: Request, search: Search) -> SearchResults:
    """Find the participants with the cluster role of that name, or else search their cards."""
    store = request.store
    role = None if search.part else match_label(search.words, _role_names(request))
    if role and (ids := store.directory.list_ids(role)):
        return SearchResults([SearchMatch(found_id, SearchField.ANY) for found_id in ids])
    is_organiser = request.has_permission(Permission.MANAGE)
    results = store.directory.search(search, all_people=is_organiser)
    return rules.exclude_own_organisations(
        results, [own.id for own in request.list_own_organisations()]
    )


def _role_names(request: Request) -> dict[str, str]:
    translate = request.app.renderer.translator.for_language(request.language)
    return {role: translate(f"cluster-role-{role}") for role in CLUSTER_ROLES}


def find_partners(request: Request, callback: callbacks.OrganisationCallback) -> Screen:
    """Match the offers of the user's organisation against others' needs, or vice versa."""
    details = request.store.organisations.get(callback.organisation_id).details
    seeks_customers = isinstance(callback, callbacks.FindCustomers)
    query = (details.offers if seeks_customers else details.needs) or ""
    field = SearchField.NEEDS if seeks_customers else SearchField.OFFERS
    search_id = request.store.searches.save(request.actor.id, query, request.now, field)
    results = show_search_results(request, callbacks.ShowSearchResults(search_id))
    return replace(results, permanent=True)


def show_participant(request: Request, callback: callbacks.OrganisationCallback) -> Screen:
    return show_participant_by_id(request, callback.organisation_id)


def show_participant_by_id(request: Request, organisation_id: int) -> Screen:
    """Show a participant's card in the directory.

    Organisers and the participant's own representatives see contact details. Others see the public
    card and may request a contact.
    """
    organisation = request.store.organisations.get(organisation_id)
    people = request.store.organisations.list_representatives(organisation.id)
    is_own = find_representative(people, request.actor.id) is not None
    if request.has_permission(Permission.MANAGE):
        open_proposals = request.store.proposals.list_open_for_organisation(organisation.id)
        proposals = [load_pending_approval(request, proposal) for proposal in open_proposals]
        return views.organiser_participant_screen(
            organisation, people, proposals, today=request.today, is_own=is_own
        )
    if is_own:
        return views.own_participant_screen(organisation, people, today=request.today)
    additions = [hook(request, organisation.id) for hook in request.app.features.participant_card]
    return views.public_participant_screen(organisation, people, additions)


def searches_personal_data(request: Request) -> PersonalData:
    searches = request.store.searches.list_personal_data(request.actor.id)
    return PersonalData("data-searches", [Text("data-search", search) for search in searches])


_search_route = partial(Route, permission=Permission.ACT_AS_MEMBER)


FEATURE = Feature(
    routes=(
        Route("participants", show_directory, Permission.READ),
        Route(callbacks.ShowDirectory, show_directory, Permission.READ),
        Route(callbacks.ShowSearchResults, show_search_results, Permission.READ),
        _search_route(callbacks.FindCustomers, find_partners, has_side_effects=True),
        _search_route(callbacks.FindSuppliers, find_partners, has_side_effects=True),
        Route(callbacks.ShowParticipant, show_participant, Permission.READ),
    ),
    menu=(MenuEntry("menu-participants", callbacks.ShowDirectory(), Permission.READ, 5),),
    answers=(
        # "Nobody found" comes last, so that «нужна повестка» still opens the agenda.
        Answer(rules.SEARCH_REQUEST, Permission.READ, search_if_fully_matched, order=0),
        Answer(rules.SEARCH_REQUEST, Permission.READ, search_directory, order=3),
        Answer("", Permission.READ, search_if_fully_matched, order=3),
    ),
    personal_data=(searches_personal_data,),
)
