"""The register: the list of participants, which staff edit in its rows."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from bot.features.home.views import menu_button
from bot.features.people import callbacks
from bot.features.people.callbacks import Selection
from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.features.people.listings.rules import has_anybody_joined
from bot.features.people.models import (
    Listing,
    Organisation,
    OrganisationStatus,
    select_participants,
)
from bot.features.people.organisations import directory_views, services, views
from bot.features.people.organisations.handlers import (
    show_organisation,
)
from bot.features.people.organisations.partners import find_by_words
from bot.features.people.organisations.rules import CLUSTER_ROLES
from bot.features.people.own_records import load_own_organisations
from bot.features.people.register_columns import RegisterColumns, RegisterView
from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirmation
from bot.framework.feature import CommandPlace, Feature, FreeMessage, MenuSection
from bot.framework.menu import list_tabs
from bot.framework.parts import page_parts
from bot.framework.permissions import MEMBER_ROLES, Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    ButtonKind,
    Callout,
    ChatOnly,
    Closing,
    Column,
    Figures,
    Heading,
    Marker,
    NotInChat,
    Screen,
    Table,
    Text,
    TextInput,
    describe_rest,
    joined,
    screen,
)
from bot.lib.parsing.rich_text import strip_html
from bot.lib.refusal import Refusal

_FILTER_LABELS = {
    Selection.ALL: Text("directory-filter-all"),
    Selection.OBSERVERS: Text("directory-filter-observers"),
    Selection.NOT_JOINED: Text("directory-filter-not-joined"),
    Selection.FORMER: Text("directory-filter-former"),
}
_MAX_FIGURES = 4
_SEARCH_PROMPT = ChatOnly(Closing(Text("directory-type-to-search")))
_SEARCH_INPUT = TextInput(callbacks.ShowDirectory())

routes = Routes(Permission.MANAGE, section=callbacks.ShowDirectory, marker=Marker.ORGANISATION)
routes.tab(
    MenuSection.PARTICIPANTS,
    callbacks.ShowDirectory(),
    "directory-register",
    1,
    permission=Permission.READ,
)


@routes.page(
    callbacks.ShowDirectory,
    permission=Permission.READ,
    path="/participants",
    found_as=("menu-participants", 60),
    command="participants",
    command_place=CommandPlace(20),
)
def show_directory(request: Request) -> Screen:
    return replace(filter_directory(request, Selection.ALL), source=callbacks.ShowDirectory())


@routes.page(callbacks.FilterDirectory, permission=Permission.READ)
def filter_directory(request: Request, selection: Selection) -> Screen:
    """List a part of the register, or all of it if the user has nobody in that part."""
    view = load_view(request, selection)
    if request.actor.is_organiser:
        for columns in request.app.features.select_extensions(RegisterColumns).values():
            view = columns.extend_view(request, view)
    return register_screen(request, view)


def load_view(request: Request, selection: Selection) -> RegisterView:
    """Return the register with its built-in columns. An empty selection gives all of it."""
    is_staff = request.actor.is_organiser
    people = request.store.listings.list_by_organisation()
    everybody = request.store.organisations.list_all()
    participants = select_participants(everybody)
    selections = _select(everybody, people, is_staff=is_staff)
    if not selections[selection]:
        selection = Selection.ALL
    counts = {each: len(organisations) for each, organisations in selections.items()}
    address = callbacks.FilterDirectory(selection)

    figures = [directory_views.size_figure(participants)]
    columns: Sequence[Column] = directory_views.MEMBER_COLUMNS
    to_row = directory_views.member_row
    invite = None
    write = None
    if is_staff:
        figures.append(directory_views.joined_figure(participants, people))
        columns = directory_views.STAFF_COLUMNS
        to_row = directory_views.staff_row
        invite = _find_invite_button(participants, people)
        if selection is not Selection.ALL:
            write = callbacks.WriteToSelection(selection)
    table = Table(
        selections[selection],
        lambda organisation: to_row(organisation, people.get(organisation.id, ())),
        columns,
        filters=list_filters(counts, callbacks.FilterDirectory, address),
        search=Text("directory-search"),
    )
    return RegisterView(
        participants=participants,
        people=people,
        counts=counts,
        selection=selection,
        figures=figures,
        table=table,
        address=address,
        invite=invite,
        write=write,
    )


def register_screen(request: Request, view: RegisterView) -> Screen:
    blocks: list[Block] = [directory_views.heading(view.participants, _describe_filter(view))]
    if view.participants:
        blocks.append(NotInChat(Figures(view.figures[:_MAX_FIGURES])))
    if view.counts[Selection.ALL]:
        table = view.table
        if len(table.filters) == 1:
            table = replace(table, filters=())
        names = Table(table.items, directory_views.name_row, filters=table.filters)
        blocks += [replace(table, in_chat=names), _SEARCH_PROMPT]
        if not table.items:
            blocks.append(Text("directory-filter-empty"))
    else:
        blocks.append(Callout("neutral", Text("directory-none"), text=Text("directory-none-body")))

    buttons = list_tabs(request, callbacks.ShowDirectory())
    parts = page_parts(request, callbacks.ShowDirectory())
    blocks += parts.blocks
    if request.actor.is_organiser:
        buttons += _staff_buttons(view, parts.buttons)
    else:
        buttons += parts.buttons
    buttons.append(Button(Text("activity-log"), callbacks.ShowActivity()).as_rare())
    buttons.append(menu_button())
    return screen(*blocks, buttons=buttons, source=view.address, text_input=_SEARCH_INPUT)


def _describe_filter(view: RegisterView) -> Text | None:
    if view.selection is Selection.ALL:
        return None
    return joined(_FILTER_LABELS[view.selection], view.counts[view.selection])


def search_register(
    request: Request, _callback: callbacks.ShowDirectory, message: FreeMessage
) -> Screen | None:
    """List the organisations that typed words find. Without any, it is an ordinary message."""
    everybody = request.store.organisations.list_all()
    visible = _select(everybody, {}, is_staff=request.actor.is_organiser)[Selection.ALL]
    found = find_by_words(strip_html(message.content.html), visible)
    if message.content.file or not (found and message.content.html):
        return None
    rest = describe_rest("pending-more", len(found), shown=views.MAX_FOUND)
    return screen(
        Heading(Text.of("directory-found", count=len(found))),
        Table(found[: views.MAX_FOUND], directory_views.name_row),
        rest,
        _SEARCH_PROMPT,
        buttons=[Button(Text("form-back"), callbacks.ShowDirectory()).as_back()],
        text_input=_SEARCH_INPUT,
    ).marked(Marker.ORGANISATION)


def _find_write_button(view: RegisterView) -> Button | None:
    """Return "Write to these N" if a filter is in force and shows any participant."""
    count = sum(organisation.is_participant for organisation in view.table.items)
    if view.write is None or not count:
        return None
    return Button(Text.of("directory-write", count=count), view.write)


def list_selected(request: Request, selection: Selection) -> list[Organisation]:
    """Return the participants whom staff now see in a part of the register."""
    people = request.store.listings.list_by_organisation()
    selections = _select(request.store.organisations.list_all(), people, is_staff=True)
    return select_participants(selections[selection])


def _select(
    everybody: Sequence[Organisation], people: Mapping[int, Sequence[Listing]], *, is_staff: bool
) -> dict[Selection, list[Organisation]]:
    """Sort the organisations into the filters. Staff also see the former ones, at the end."""
    selections: dict[Selection, list[Organisation]] = {selection: [] for selection in Selection}
    for organisation in everybody:
        if not organisation.is_participant:
            if is_staff:
                selections[Selection.FORMER].append(organisation)
            continue
        selections[Selection.ALL].append(organisation)
        if not organisation.votes:
            selections[Selection.OBSERVERS].append(organisation)
        if is_staff and not has_anybody_joined(people.get(organisation.id, ())):
            selections[Selection.NOT_JOINED].append(organisation)
    selections[Selection.ALL] += selections[Selection.FORMER]
    return selections


def list_filters(
    counts: Mapping[Selection, int], to_address: Callable[[Selection], Callback], chosen: Callback
) -> list[Button]:
    """Return a button for each selection that has anybody in it."""
    filters = []
    for selection, label in _FILTER_LABELS.items():
        if count := counts[selection]:
            address = to_address(selection)
            button = Button(label, address, is_chosen=address == chosen, count=count)
            if selection is Selection.NOT_JOINED:  # a chat offers "Invite the rest" first
                button = button.as_rare()
            filters.append(button)
    return filters


def _find_invite_button(
    participants: Sequence[Organisation], people: Mapping[int, Sequence[Listing]]
) -> Button | None:
    """Return "Invite the rest" if somebody who is listed has not signed in."""
    for organisation in participants:
        if not all(listing.has_signed_in for listing in people.get(organisation.id, ())):
            return Button(Text("directory-invite"), callbacks.ShowNotJoined())
    return None


def _staff_buttons(view: RegisterView, added: Sequence[Button]) -> list[Button]:
    """Return staff's buttons, with those that other features add. One of those may be primary."""
    add = Button(Text("organisation-new"), callbacks.NewOrganisation())
    export = Button(Text("directory-export"), callbacks.ExportParticipants()).as_rare()
    if any(button.kind is ButtonKind.PRIMARY for button in added):
        return [*added, add, export]

    buttons = [add.as_primary()]
    if write := _find_write_button(view):
        buttons = [write.as_primary(), add.as_rare()]
    if view.invite:
        buttons.append(view.invite)
    return [*buttons, *added, export]


@routes.page(
    callbacks.ShowMyOrganisation,
    permission=Permission.READ,
    path="/my-organisation",
    command="organisation",
    command_place=CommandPlace(11, MEMBER_ROLES),
)
def show_my_organisation(request: Request) -> Screen:
    organisations = load_own_organisations(request)
    if not organisations:
        raise Refusal("organisation-not-listed")
    if len(organisations) == 1:
        return show_organisation(request, organisations[0])

    return screen(
        Heading(Text("organisation-which")),
        Table(organisations, directory_views.name_row),
        buttons=[menu_button()],
        source=callbacks.ShowMyOrganisation(),
    )


def _confirm_status(
    _request: Request, organisation: Organisation, status: OrganisationStatus
) -> Confirmation | None:
    """Ask first if the present status has a reason, which goes with it."""
    warnings = views.warn_of_dropped_reason(organisation, new_reason="")
    if status is organisation.status or not warnings:
        return None
    question = Heading(Text.of("status-review", name=organisation.name, status=str(status)))
    return Confirmation([question, *warnings], Text("organisation-change-status"))


@routes.button(callbacks.SetStatus, refresh=show_directory, confirm=_confirm_status)
def set_status(request: Request, organisation: Organisation, status: OrganisationStatus) -> Screen:
    if status is not organisation.status:
        services.set_status(request, organisation, status)
    done = Text.of("status-changed", name=organisation.name, status=str(status))
    return screen(done)  # only a receipt, so that the page keeps its filter and order


@routes.button(callbacks.SetClusterRole, refresh=show_directory)
def set_cluster_role(
    request: Request, organisation: Organisation, cluster_role: callbacks.ClusterRole
) -> Screen:
    if cluster_role not in CLUSTER_ROLES:
        raise Refusal("button-expired")
    details = replace(organisation.details, cluster_role=cluster_role)
    services.update_details(request, organisation, details)
    label = CLUSTER_ROLE_LABELS[cluster_role]
    done = Text.of("directory-role-changed", name=organisation.name, value=label)
    return screen(done)


routes.menu_entry(
    callbacks.ShowMyOrganisation(),
    "menu-organisation",
    8,
    permission=Permission.READ,
    is_hidden=lambda request: not request.list_own_organisations(),
)

FEATURE = routes.feature(hooks=Feature(text_handlers={callbacks.ShowDirectory: search_register}))
