"""What the columns add, for staff, to an organisation's card and to its merging and deletion."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.people.callbacks import MergeOrganisations, ShowOrganisation
from bot.features.people.models import Organisation
from bot.framework.permissions import Permission
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    ChatOnly,
    Facts,
    Heading,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    Value,
    screen,
)
from bot.plugins.figures.columns import labels, services, views
from bot.plugins.figures.columns.callbacks import EditCell, Origin, ShowValueHistory
from bot.plugins.figures.columns.models import ColumnValues
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.requests.repository import FigureRequestRepository

_MAX_NAMED_CONFLICTS = 3

routes = Routes(Permission.MANAGE)


@routes.part(ShowOrganisation)
def show_values(request: Request, organisation: Organisation) -> Screen:
    """Show staff the values that an organisation has, and lead to all its columns."""
    if not request.actor.is_organiser:
        return screen()
    columns = request.store.use(RegisterColumnRepository).list_all()
    if not columns:
        return screen()
    loaded = services.load_values(request, columns)
    filled = [shown for shown in loaded if organisation.id in shown.values]
    show_all = Button(Text("value-history"), ShowValueHistory(organisation.id))
    caption = Heading(Text("column-for-staff"), link=show_all)
    return screen(Aside(caption, *list_cells(request, organisation, filled)))


def list_cells(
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


def describe_loss(context: Context, organisation: Organisation) -> Text | None:
    """Say how many values would be deleted with an organisation; None if it has none."""
    repository = context.store.use(RegisterColumnRepository)
    count = len(repository.load_values_of_organisations([organisation.id]))
    if not count:
        return None
    return Text.of("column-loss-with-organisation", count=count)


@routes.part(MergeOrganisations)
def warn_of_merge(request: Request, organisation: Organisation, survivor: Organisation) -> Screen:
    return screen(
        _describe_conflicts(request, organisation, survivor),
        _describe_seen_values(request, organisation, survivor),
    )


def _describe_seen_values(
    context: Context, duplicate: Organisation, survivor: Organisation
) -> Text | None:
    """Name the columns whose values the people of both would see after a merge; None if none."""
    ids = {duplicate.id, survivor.id}
    asked_by_place = context.store.use(FigureRequestRepository).load_asked_ids()
    column_ids = set()
    repository = context.store.use(RegisterColumnRepository)
    for key in repository.load_values_of_organisations(ids):
        asked_ids = asked_by_place.get((key.column_id, key.year), set())
        if ids & asked_ids:
            column_ids.add(key.column_id)
    if not column_ids:
        return None
    columns = repository.list_all()
    names = [column.name for column in columns if column.id in column_ids]
    return Text.of("column-merge-seen", names="; ".join(names))


def _describe_conflicts(
    context: Context, duplicate: Organisation, survivor: Organisation
) -> Text | None:
    """Say which values a merge would not take over; None if the two agree."""
    conflicts = services.plan_merge(context, duplicate.id, survivor.id).conflicts
    if not conflicts:
        return None
    repository = context.store.use(RegisterColumnRepository)
    columns = {column.id: column for column in repository.list_all()}
    lines = []
    for kept, dropped in conflicts[:_MAX_NAMED_CONFLICTS]:
        line = Text.of(
            "column-merge-conflict",
            column=labels.column_label(columns[kept.key.column_id], kept.key.year),
            kept=labels.value_text(kept.value),
            dropped=labels.value_text(dropped.value),
        )
        lines.append(line)
    if len(conflicts) > len(lines):
        lines.append(Text.of("pending-more", count=len(conflicts) - len(lines)))
    return Text.of("column-merge-conflicts", lines=tuple(lines))


FEATURE = routes.feature()
