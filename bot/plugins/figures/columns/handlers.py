"""A column as a record: adding, editing and deleting it, and its card with all its values."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from bot.features.people.callbacks import Selection, ShowDirectory, ShowOrganisation
from bot.features.people.models import Organisation
from bot.features.people.organisations.directory import show_directory
from bot.features.people.organisations.views import avatar
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.permissions import Permission
from bot.framework.policies import Policy
from bot.framework.records.cards import card
from bot.framework.records.declaration import Editing, RecordType, Removal
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Column,
    Heading,
    Icon,
    Marker,
    Meta,
    Row,
    Screen,
    Table,
    Text,
    lines,
    screen,
)
from bot.lib.refusal import Refusal
from bot.plugins.figures.columns import forms, history, labels, rules, services, views
from bot.plugins.figures.columns.callbacks import (
    EditCell,
    NewColumn,
    Origin,
    ShowColumn,
    ShowColumns,
    WriteToFiltered,
)
from bot.plugins.figures.columns.models import (
    NO_YEAR,
    CellFilter,
    ColumnKind,
    ColumnValues,
    Order,
    Printing,
    RegisterColumn,
)
from bot.plugins.figures.columns.quantities import changes_meaning, is_same_unit
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.requests.repository import FigureRequestRepository
from bot.plugins.figures.requests.services import follow_column

_PRINTING_FACTS = {
    Printing.NOT_PRINTED: Text("column-is-not-printed"),
    Printing.TOTAL_ONLY: Text("column-is-printed-as-total"),
    Printing.BY_ORGANISATION: Text("column-is-printed-by-organisation"),
}


def _has_values(context: Context, column: RegisterColumn) -> bool:
    return column.id in context.store.use(RegisterColumnRepository).load_latest_years()


def _answers_while_empty(context: Context, column: RegisterColumn) -> Answers:
    """Offer another kind only while no value would be lost, or come to mean something else."""
    if _has_values(context, column):
        return {}
    return forms.to_answers_while_empty(column)


def _check_name(context: Context, column: RegisterColumn) -> None:
    """Ask for the name again if another column has it."""
    repository = context.store.use(RegisterColumnRepository)
    try:
        rules.check_name_is_free(repository.list_all(), column.name, column.id)
    except Refusal as refusal:
        raise QuestionNeededError(refusal, {forms.NAME: None}) from refusal


def _save(request: Request, old: RegisterColumn, answers: Answers) -> None:
    column = forms.apply_answers(old, answers)
    _check_name(request, column)
    _check_unit(request, old, column)
    request.store.use(RegisterColumnRepository).update(column)
    follow_column(request, column.id)


def _check_unit(context: Context, old: RegisterColumn, new: RegisterColumn) -> None:
    """Refuse a unit that would change what organisations have answered."""
    if not changes_meaning(old.unit, new.unit):
        return
    repository = context.store.use(RegisterColumnRepository)
    for cell in repository.load_cells_of_columns([old.id]).values():
        if cell.printing_limit is not None and cell.value is not None:
            raise Refusal("column-unit-is-answered")


def _delete(request: Request, column: RegisterColumn) -> None:
    request.store.use(RegisterColumnRepository).delete(column.id)
    follow_column(request, column.id)


def _warn_of_edit(request: Request, old: RegisterColumn, answers: Answers) -> list[Text]:
    if is_same_unit(old.unit, forms.apply_answers(old, answers).unit) or not _has_values(
        request, old
    ):
        return []
    return [Text("column-not-converted")]


def _describe_loss(context: Context, column: RegisterColumn) -> Text:
    repository = context.store.use(RegisterColumnRepository)
    loss = Text.of("column-loss", count=repository.count_values(column.id))
    for figure_request in context.store.use(FigureRequestRepository).list_running(context.now):
        if column.id in figure_request.column_ids:
            return lines(loss, Text("column-loss-is-asked"))
    return loss


REGISTER_COLUMN = RecordType[RegisterColumn](
    model=RegisterColumn,
    load=lambda context, column_id: context.store.use(RegisterColumnRepository).find(column_id),
    policy=Policy(any_object={Permission.MANAGE}),
    title=lambda column: column.name,
    show=ShowColumn,
    show_list=ShowDirectory(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.COLUMN_FORM,
        to_answers=forms.to_answers,
        related_answers=_answers_while_empty,
        save=_save,
        warn_of_edit=_warn_of_edit,
        describe_parts=history.describe_cells,
    ),
    removal=Removal(
        delete=_delete,
        describe_loss=_describe_loss,
    ),
)

routes = Routes(Permission.MANAGE, section=ShowDirectory, marker=Marker.ORGANISATION)


@routes.form(NewColumn, forms.COLUMN_FORM, refresh=show_directory)
def submit_column(request: Request, answers: Answers) -> Screen:
    column = forms.from_answers(answers)
    _check_name(request, column)
    column = replace(column, id=services.add_column(request, column))
    return show_column(request, column, ShowColumn(column.id)).prepend(Text("column-added"))


@routes.page(ShowColumns)
def show_columns(request: Request) -> Screen:
    def to_row(column: RegisterColumn) -> Row:
        return Row(labels.column_label(column), link=ShowColumn(column.id))

    return screen(
        Heading(Text("column-list")),
        Table(request.store.use(RegisterColumnRepository).list_all(), to_row),
        buttons=[Button(Text("form-back"), ShowDirectory()).as_back()],
        source=ShowColumns(),
    )


@routes.page(ShowColumn)
def show_column(request: Request, register_column: RegisterColumn, callback: ShowColumn) -> Screen:
    """List a column's values for one year, with their total. The other columns are its tabs."""
    column = register_column
    [shown] = services.load_values(request, [column], callback.year)
    view = replace(callback, year=shown.year)
    if shown.year == services.choose_years(request, [column])[column.id]:
        view = replace(callback, year=NO_YEAR)  # one address, so that the chat keeps its page

    everybody = request.store.organisations.list_all()
    selected = views.select(everybody, shown, view.cell_filter)
    table = _table(request, shown, view, views.sort(selected, shown, view.order))
    table = replace(table, filters=_list_filters(everybody, shown, view))
    unfiltered = views.select(everybody, shown, CellFilter.ANY)
    summary = labels.total_text(column, views.add_up(unfiltered, shown), len(unfiltered))
    if not selected:
        summary = Text("directory-filter-empty")
    heading = Heading(
        labels.column_label(column, shown.year),
        eyebrow=REGISTER_COLUMN.label,
        summary=summary,
        meta=[Meta(Icon.FILE, _PRINTING_FACTS[column.printing])],
    )
    # A chat offers the filters, years and orders before the other columns.
    links = [Button(link.label, link.callback) for link in table.links if not link.is_chosen]
    in_chat = replace(table, to_row=partial(_chat_row, shown, view), columns=(), links=links)
    table = replace(table, in_chat=in_chat)
    own_views = [button for button in [*table.filters, *links] if not button.is_chosen]
    if selected and view.cell_filter is not CellFilter.ANY:
        write = WriteToFiltered(Selection.ALL, column.id, view.cell_filter, shown.year)
        label = Text.of("directory-write", count=len(selected))
        own_views.insert(0, Button(label, write).as_primary())
    response = card(
        request,
        column,
        table,
        heading=heading,
        buttons=[*own_views, *_list_tabs(request, column)],
        has_file_table=False,
        has_progress=False,
    )
    return replace(response, source=view)


def _chat_row(shown: ColumnValues, view: ShowColumn, organisation: Organisation) -> Row:
    value = labels.value_text(shown.values.get(organisation.id))
    edit = EditCell(*shown.key(organisation.id), Origin.COLUMN, view.order, view.cell_filter)
    return Row(Text.of("data-line", label=organisation.name, value=value), link=edit)


def _table(
    request: Request, shown: ColumnValues, view: ShowColumn, organisations: Sequence[Organisation]
) -> Table[Organisation]:
    def to_row(organisation: Organisation) -> Row:
        return Row(
            organisation.name,
            [views.cell_choice(shown, organisation, request.language)],
            ShowOrganisation(organisation.id),
            lead=avatar(organisation),
        )

    links = []
    if shown.column.is_yearly:
        for year in rules.list_years(shown.year, request.today.year):
            button = Button(views.year_label(year), replace(view, year=year))
            links.append(button.as_option(is_chosen=year == shown.year))
    orders = views.ORDER_LABELS[shown.column.kind] | {Order.BY_NAME: Text("column-order-name")}
    for order, label in orders.items():
        if order is not view.order and shown.values:
            links.append(Button(label, replace(view, order=order)))
    value_head = lines(Text("column-value"), shown.column.unit)
    columns = [
        Column(Text("directory-organisation")),
        Column(value_head, is_numeric=shown.column.kind is ColumnKind.NUMBER),
    ]
    return Table(organisations, to_row, columns, links=links, search=Text("column-search"))


def _list_filters(
    organisations: Sequence[Organisation], shown: ColumnValues, view: ShowColumn
) -> list[Button]:
    """Return "All" and the filters that show somebody, but not everybody."""
    filter_labels = {CellFilter.ANY: Text("directory-filter-all")} | views.FILTER_LABELS
    participant_count = len(views.select(organisations, shown, CellFilter.ANY))
    filters = []
    for cell_filter in [CellFilter.ANY, *views.list_filters(shown.column)]:
        count = len(views.select(organisations, shown, cell_filter))
        is_chosen = cell_filter is view.cell_filter
        if is_chosen or cell_filter is CellFilter.ANY or 0 < count < participant_count:
            target = replace(view, cell_filter=cell_filter)
            label = filter_labels[cell_filter]
            filters.append(Button(label, target, is_chosen=is_chosen, count=count))
    if len(filters) == 1:
        return []
    return filters


def _list_tabs(context: Context, current: RegisterColumn) -> list[Button]:
    columns = context.store.use(RegisterColumnRepository).list_all()
    if len(columns) == 1:
        return []
    tabs = [Button(Text("column-list"), ShowColumns()).chat_only()]
    for column in columns:
        tab = Button(Text.of("as-is", text=column.name), ShowColumn(column.id))
        tabs.append(tab.as_tab(is_chosen=column.id == current.id).not_in_chat())
    return tabs


FEATURE = routes.feature(REGISTER_COLUMN)
