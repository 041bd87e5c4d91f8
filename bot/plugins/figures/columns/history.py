"""The changes of values: in a column's History, and for one organisation across all columns."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from bot.features.people.callbacks import ShowDirectory, ShowOrganisation
from bot.features.people.models import Organisation
from bot.features.people.organisations.services import list_with_duplicates
from bot.framework.permissions import Permission
from bot.framework.records.history import entry_row
from bot.framework.records.models import Change
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    ChatOnly,
    Facts,
    Heading,
    Marker,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    Value,
    joined,
    screen,
)
from bot.plugins.figures.columns import labels, rules, services, views
from bot.plugins.figures.columns.callbacks import EditCell, Origin, ShowValueHistory
from bot.plugins.figures.columns.models import NO_YEAR, CellKey, ColumnValues, RegisterColumn
from bot.plugins.figures.columns.repository import RegisterColumnRepository

routes = Routes(Permission.MANAGE, section=ShowDirectory, marker=Marker.ORGANISATION)


def describe_cells(context: Context, column: RegisterColumn) -> Callable[[Change], Text | None]:
    """Return what words the change of a cell in the History of this column."""
    organisations = context.store.organisations.list_all()
    organisations += context.store.organisations.list_merged()
    names = {organisation.id: organisation.name for organisation in organisations}

    def describe(change: Change) -> Text | None:
        key = rules.from_history_field(column.id, change.field)
        if key is None:
            return None
        label: Value = names.get(key.organisation_id) or Text("cell-of-deleted-organisation")
        if key.year != NO_YEAR:
            label = joined(label, views.year_label(key.year))
        return _was_and_now(label, column, change)

    return describe


def _was_and_now(label: Value, column: RegisterColumn, change: Change) -> Text:
    """Numbers have no unit here: the column may have had another one then."""
    if change.is_erased:
        return Text.of("history-erased", label=label)
    old = labels.value_text(rules.from_history_value(change.old_value, column.kind))
    new = labels.value_text(rules.from_history_value(change.new_value, column.kind))
    return Text.of("history-was-now", label=label, old=old, new=new)


@routes.page(ShowValueHistory, path="/participants/{}/values")
def show_value_history(request: Request, organisation: Organisation) -> Screen:
    """List an organisation's columns, their years, and all changes, also of merged duplicates."""
    repository = request.store.use(RegisterColumnRepository)
    columns = {column.id: column for column in repository.list_all()}
    ids = list_with_duplicates(request, organisation.id)
    organisations = request.store.organisations.get_many(ids)
    entries = []
    for organisation_id in ids:
        for column_id, change in repository.list_changes_of_organisation(organisation_id):
            key = rules.from_history_field(column_id, change.field)
            if key is not None and column_id in columns:
                entries.append((key, change))
    entries.sort(key=lambda entry: entry[1].id, reverse=True)

    def to_row(entry: tuple[CellKey, Change]) -> Row:
        key, change = entry
        column = columns[key.column_id]
        label: Value = views.name_with_year(column, key.year)
        if key.organisation_id != organisation.id:
            duplicate = organisations[key.organisation_id]
            label = joined(label, Text.of("cell-of-duplicate", name=duplicate.name))
        return entry_row(request, change, "history-edited", [_was_and_now(label, column, change)])

    blocks: list[Block] = [Heading(Text("value-history"), summary=organisation.name)]
    blocks += _list_cells(request, organisation, services.load_values(request, [*columns.values()]))
    blocks += _list_years(request, organisation, columns)
    table = Table(entries, to_row, caption=Text("value-history-changes"))
    blocks.append(table)
    back = Button(Text("form-back"), ShowOrganisation(organisation.id)).as_back()
    return screen(*blocks, buttons=[back], source=ShowValueHistory(organisation.id))


def _list_cells(
    request: Request, organisation: Organisation, columns: Sequence[ColumnValues]
) -> list[Block]:
    """Return a line for each column, on which staff can change the organisation's value."""
    pairs: list[tuple[Value, Value]] = []
    rows = []
    for shown in columns:
        name = views.name_with_year(shown.column, shown.year)
        label = views.mark_if_seen(name, shown, organisation.id)
        choice = views.cell_choice(shown, organisation, request.language, with_unit=True)
        pairs.append((label, choice))
        value = labels.value_text(shown.values.get(organisation.id), shown.column.unit)
        edit = EditCell(*shown.key(organisation.id), Origin.ORGANISATION)
        rows.append(Row(Text.of("data-line", label=label, value=value), link=edit))
    return [NotInChat(Facts(pairs)), ChatOnly(Table(rows, lambda row: row))]


def _list_years(
    context: Context, organisation: Organisation, columns: Mapping[int, RegisterColumn]
) -> list[Block]:
    """Return a line for each column by year, with the organisation's values of all years."""
    repository = context.store.use(RegisterColumnRepository)
    values = repository.load_values_of_organisations([organisation.id])
    values_by_column: dict[int, list[Text]] = {}
    for key, value in values.items():
        if key.year != NO_YEAR:
            text = Text.of("cell-in-year", year=str(key.year), value=labels.value_text(value))
            values_by_column.setdefault(key.column_id, []).append(text)
    if not values_by_column:
        return []
    pairs: list[tuple[Value, Value]] = []
    for column_id, texts in values_by_column.items():
        pairs.append((labels.column_label(columns[column_id]), joined(*texts)))
    return [Heading(Text("value-history-years")), Facts(pairs)]


FEATURE = routes.feature()
