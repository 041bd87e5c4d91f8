"""Choosing who receives an announcement. Add a new kind of audience to AUDIENCES."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.announcements import callbacks
from bot.announcements.composing.rules import AudienceScope
from bot.announcements.composing.views import (
    audience_menu_button,
    card_button,
    list_label,
    staff_message,
)
from bot.announcements.delivery_and_acknowledgements.rules import MAX_RECENT_ANNOUNCEMENTS
from bot.announcements.overview.handlers import staff_action
from bot.announcements.overview.services import get_draft, load_card
from bot.people.organisations.rules import (
    CLUSTER_ROLES,
    Organisation,
    OrganisationStatus,
    matches_capability,
)
from bot.refusal import Refusal
from bot.ui.feature import Audience, Feature, FormRoute, Route
from bot.ui.forms.engine import Draft, Widget
from bot.ui.forms.questions import single_question_form
from bot.ui.forms.services import open_form
from bot.ui.parsing.text import paragraph_parser
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Button, Heading, Row, Screen, Table, Text, screen

MAX_ORGANISATIONS = 10_000
"""A query limit high enough to return every organisation of a cluster."""

MAX_SCANNED_ANNOUNCEMENTS = 30
"""How many of the latest announcements are searched for the basis of an audience."""

COMPETENCE_FORM = single_question_form("competence", paragraph_parser(60), Widget.LINE)


def show_audience_menu(request: Request, callback: callbacks.AnnouncementCallback) -> Screen:
    """Show the ways to choose the recipients of a draft, including each registered `Audience`."""
    announcement, id_ = get_draft(request, callback.announcement_id), callback.announcement_id
    toggled = callbacks.Selection.OFF if announcement.voting_only else callbacks.Selection.ON
    label = "audiences-voting-ticked" if announcement.voting_only else "audiences-voting-unticked"
    buttons = [
        Button(Text("audiences-everybody"), callbacks.AddressToEverybody(id_)).as_primary(),
        Button(Text("audiences-chosen"), callbacks.ShowOrganisationPicker(id_)),
        Button(Text("audiences-role"), callbacks.ShowRolePicker(id_)),
        Button(Text(label), callbacks.SetVotingOnly(id_, toggled)),
        Button(Text("audiences-competence"), callbacks.StartCompetenceSearch(id_)),
        *(
            Button(Text(f"audiences-{each.key}"), callbacks.ShowAudienceOptions(id_, each.key))
            for each in request.app.features.audiences
        ),
    ]
    view = staff_message("audiences-question", announcement, *buttons)
    return replace(view, source=callbacks.ShowAudienceMenu(id_))


def show_audience_menu_by_id(request: Request, announcement_id: int) -> Screen:
    return show_audience_menu(request, callbacks.ShowAudienceMenu(announcement_id))


def set_voting_only(request: Request, callback: callbacks.SetVotingOnly) -> Screen:
    """Limit a draft to voting representatives, or lift the limit; show the audience menu."""
    announcement = get_draft(request, callback.announcement_id)
    is_on = callback.selection is callbacks.Selection.ON
    request.store.announcements.set_options(announcement.id, voting_only=is_on)
    return show_audience_menu(request, callback)


def address_to_everybody(request: Request, callback: callbacks.AddressToEverybody) -> Screen:
    """Set the draft's audience to all participants and show its card."""
    return _set_audience(request, callback.announcement_id, AudienceScope.EVERYBODY)


def show_role_picker(request: Request, callback: callbacks.ShowRolePicker) -> Screen:
    """List the cluster roles to which the draft can be addressed."""
    back = card_button(get_draft(request, callback.announcement_id)).as_back()
    choose = partial(callbacks.AddressToRole, callback.announcement_id)
    roles = [Button(Text(f"cluster-role-{r}"), choose(r)).as_option() for r in CLUSTER_ROLES]
    return screen(Heading(Text("audiences-which-role")), buttons=[*roles, back])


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
    selected_ids = request.store.announcements.list_selected_organisation_ids(announcement.id)

    def to_row(organisation: Organisation) -> Row:
        is_selected = organisation.id in selected_ids
        key = "audiences-ticked" if is_selected else "audiences-unticked"
        toggled = callbacks.Selection.OFF if is_selected else callbacks.Selection.ON
        toggle = callbacks.ToggleOrganisation(announcement.id, organisation.id, toggled)
        return Row(Text.of(key, name=organisation.details.short_name), link=toggle)

    label = Text.of("audiences-done", organisations=len(selected_ids))
    done = Button(label, callbacks.AddressToSelected(announcement.id)).as_primary()
    return screen(
        Heading(Text("audiences-which-organisations")),
        Text("audiences-which-organisations-body"),
        Table(request.store.organisations.list_confirmed(limit=MAX_ORGANISATIONS), to_row),
        buttons=[done if selected_ids else None, card_button(announcement).as_back()],
        source=callbacks.ShowOrganisationPicker(announcement.id),
    )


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
    return open_form(request, COMPETENCE_FORM, subject_id=announcement.id)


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
    announcement, key = get_draft(request, callback.announcement_id), callback.key
    options = _get_audience(request, key).list_options(request)
    select = partial(callbacks.SelectAudienceOption, announcement.id, key=key)
    return screen(
        Heading(Text(f"audiences-{key}")),
        Text(f"audiences-which-{key}" if options else f"audiences-none-{key}"),
        Table(options, lambda option: Row(option[1], link=select(option[0]))),
        buttons=[audience_menu_button(announcement).as_back()],
    )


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


def list_sent_options(
    request: Request, *, requiring_acknowledgement: bool = False
) -> list[tuple[int, Text]]:
    """Return (id, label) for up to five recently sent announcements, except withdrawn ones."""
    repository = request.store.announcements
    sent = map(repository.get, repository.list_sent_ids()[:MAX_SCANNED_ANNOUNCEMENTS])
    offered = [each for each in sent if each.asks_acknowledgement or not requiring_acknowledgement]
    return [(each.id, list_label(each)) for each in offered[:MAX_RECENT_ANNOUNCEMENTS]]


def list_unreached_organisation_ids(context: Context, announcement_id: int) -> list[int]:
    """Return the addressed organisations with no delivered or queued copy."""
    announcement = context.store.announcements.get(announcement_id)
    organisations = context.store.delivery_reports.list_unreached(announcement)
    return [organisation.organisation_id for organisation in organisations]


def list_unacknowledged_organisation_ids(context: Context, announcement_id: int) -> list[int]:
    """Return the recipient organisations in which nobody has acknowledged the announcement."""
    repository = context.store.acknowledgements
    organisations = repository.list_unacknowledged_organisations(announcement_id)
    return [organisation.organisation_id for organisation in organisations]


AUDIENCES = (
    Audience("unreached", list_sent_options, list_unreached_organisation_ids),
    Audience(
        "unacknowledged",
        partial(list_sent_options, requiring_acknowledgement=True),
        list_unacknowledged_organisation_ids,
    ),
)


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
            COMPETENCE_FORM,
            Permission.ANNOUNCE,
            submit_competence_search,
            show_audience_menu_by_id,
            subject="announcement",
        ),
    ),
)
