"""The register with the columns of staff: its table, its buttons, and writing to a filter."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.announcements.handlers import open_form_for
from bot.features.people.callbacks import ShowDirectory, ShowOrganisation
from bot.features.people.labels import STATUS_LABELS
from bot.features.people.listings.rules import has_anybody_joined
from bot.features.people.models import Listing, Organisation
from bot.features.people.organisations import directory, directory_views
from bot.features.people.organisations.views import avatar, inn_text
from bot.features.people.register_columns import RegisterView
from bot.framework.callbacks import LongJob
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Choice,
    Marker,
    Row,
    Screen,
    Text,
    Value,
    joined,
    lines,
    screen,
)
from bot.lib.refusal import Refusal
from bot.plugins.figures.columns.callbacks import (
    ArrangeRegister,
    NewColumn,
    ShowColumn,
    ShowColumns,
    WriteToFiltered,
)
from bot.plugins.figures.columns.models import RegisterColumn
from bot.plugins.figures.columns.register import load_own_columns
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.requests.views import list_register_buttons

_NEW_COLUMN = Button(Text("column-new"), NewColumn(), long_job=LongJob.FORM)

routes = Routes(Permission.MANAGE, section=ShowDirectory, marker=Marker.ORGANISATION)


@routes.page(ArrangeRegister)
def arrange_register(request: Request, callback: ArrangeRegister) -> Screen:
    """Show staff the register filtered or sorted by their own columns, or for another year."""
    view = directory.load_view(request, callback.selection)
    wanted = replace(callback, selection=view.selection)
    return directory.register_screen(request, _arrange(request, view, wanted))


def extend_view(request: Request, view: RegisterView) -> RegisterView:
    return _arrange(request, view, ArrangeRegister(view.selection))


def _arrange(request: Request, view: RegisterView, wanted: ArrangeRegister) -> RegisterView:
    own_columns = load_own_columns(request, wanted, view.participants)
    if not own_columns.shown:
        return replace(view, table=replace(view.table, links=[_NEW_COLUMN]))

    links = [*_list_links(own_columns.shown[0].column), _NEW_COLUMN]
    if view.invite:  # "Ask for figures" takes its place beside the title
        links.insert(0, view.invite)
        view = replace(view, invite=view.invite.as_rare())
    used = own_columns.arrangement
    if used.filtered_by:
        write = WriteToFiltered(used.selection, used.filtered_by, used.cell_filter, used.year)
        view = replace(view, write=write)

    def to_row(organisation: Organisation) -> Row:
        people = view.people.get(organisation.id, ())
        return _row(organisation, people, own_columns.list_cells(organisation))

    address = own_columns.address()
    filters = directory.list_filters(view.counts, own_columns.address_of_selection, address)
    organisations = own_columns.arrange(view.table.items)
    table = replace(
        view.table,
        items=organisations,
        to_row=to_row,
        columns=[
            directory_views.NAME_COLUMN,
            directory_views.MAIN_PERSON_COLUMN,
            *own_columns.list_heads(),
        ],
        filters=[*filters, *own_columns.list_filters()],
        totals=_totals_row(organisations, own_columns.list_totals(organisations)),
        links=links,
        note=Text("column-table-note"),
    )
    size, *other_figures = view.figures
    figures = [size, *own_columns.list_figures(), *other_figures]
    return replace(view, table=table, figures=figures, address=address)


def _row(organisation: Organisation, people: Sequence[Listing], cells: Sequence[Value]) -> Row:
    """Return a row for staff with their own columns, which move role and status below the name."""
    notes = [inn_text(organisation)]
    if organisation.is_participant and not has_anybody_joined(people):
        notes.append(Text("directory-not-joined-note"))
    return Row(
        lines(organisation.name, joined(*notes)),
        [directory_views.main_choice(organisation, people), *cells],
        ShowOrganisation(organisation.id),
        lead=avatar(organisation),
        status=_role_and_status_choice(organisation),
    )


def _role_and_status_choice(organisation: Organisation) -> Choice:
    """Return one menu for both. It names the status only of the few without a vote."""
    role = directory_views.role_choice(organisation)
    options = list(role.options)
    for option in directory_views.status_choice(organisation).options:
        label = Text.of("organisation-status-option", status=option.label)
        options.append(Button(label, option.callback))
    text = role.text
    if not organisation.votes:
        text = joined(role.text, STATUS_LABELS[organisation.status])
    return Choice(text, options, anchor=role.anchor)


def _totals_row(organisations: Sequence[Organisation], totals: Sequence[Value]) -> Row | None:
    """Return the totals below `_row`; None if only former participants are listed."""
    count = sum(organisation.is_participant for organisation in organisations)
    if not count:
        return None
    return Row(Text.of("column-totals-title", count=count), [None, *totals])


def _list_links(first: RegisterColumn) -> list[Button]:
    """Return the way to the columns' cards, which are tabs of one another."""
    return [
        Button(Text("column-list"), ShowColumn(first.id)).not_in_chat(),
        Button(Text("column-list"), ShowColumns()).chat_only(),
    ]


@routes.part(ShowDirectory)
def offer_columns_and_requests(request: Request) -> Screen:
    if not request.actor.is_organiser:
        return screen()
    columns = request.store.use(RegisterColumnRepository).list_all()
    buttons = [_NEW_COLUMN.as_rare(), *list_register_buttons(request, has_columns=bool(columns))]
    if columns:
        buttons += [link.as_rare() for link in _list_links(columns[0])]
    return screen(buttons=buttons)


@routes.button(WriteToFiltered, only_opens=True, refresh=directory.show_directory)
def write_to_filtered(request: Request, callback: WriteToFiltered) -> Screen:
    participants = directory.list_selected(request, callback.selection)
    wanted = ArrangeRegister(
        callback.selection, callback.filtered_by, callback.cell_filter, year=callback.year
    )
    own_columns = load_own_columns(request, wanted, participants)
    if own_columns.arrangement != wanted:  # the column has been deleted
        raise Refusal("directory-filter-empty")
    return open_form_for(request, own_columns.arrange(participants))


FEATURE = routes.feature()
