"""What the columns add, for staff, to an organisation's card and to its merging and deletion."""

from __future__ import annotations

from bot.features.people.callbacks import MergeOrganisations, ShowOrganisation
from bot.features.people.models import Organisation
from bot.framework.permissions import Permission
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Aside,
    Button,
    Facts,
    Heading,
    Screen,
    Text,
    Value,
    screen,
)
from bot.plugins.figures.columns import labels, services, views
from bot.plugins.figures.columns.callbacks import ShowValueHistory
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.requests.repository import FigureRequestRepository

routes = Routes(Permission.MANAGE)


@routes.part(ShowOrganisation)
def show_values(request: Request, organisation: Organisation) -> Screen:
    """Show staff the values that an organisation has, and lead to all its columns."""
    if not request.actor.is_organiser:
        return screen()
    columns = request.store.use(RegisterColumnRepository).list_all()
    if not columns:
        return screen()
    pairs: list[tuple[Value, Value]] = []
    for shown in services.load_values(request, columns):
        if organisation.id in shown.values:
            name = views.name_with_year(shown.column, shown.year)
            value = labels.value_text(shown.values[organisation.id], shown.column.unit)
            pairs.append((views.mark_if_seen(name, shown, organisation.id), value))
    show_all = Button(Text("value-history"), ShowValueHistory(organisation.id))
    return screen(Aside(Heading(Text("column-for-staff"), link=show_all), Facts(pairs)))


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
    for kept, dropped in conflicts:
        line = Text.of(
            "column-merge-conflict",
            column=labels.column_label(columns[kept.key.column_id], kept.key.year),
            kept=labels.value_text(kept.value),
            dropped=labels.value_text(dropped.value),
        )
        lines.append(line)
    return Text.of("column-merge-conflicts", lines=tuple(lines))


FEATURE = routes.feature()
