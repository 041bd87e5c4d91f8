"""What the columns add, for staff, to an organisation's card and to its merging and deletion."""

from __future__ import annotations

import math
from collections.abc import Sequence

from bot.features.people.columns import labels, services, views
from bot.features.people.columns.callbacks import EditCell, Origin, ShowValueHistory
from bot.features.people.columns.models import RegisterColumn
from bot.features.people.models import Organisation
from bot.framework.chat_layout.sizes import max_label_width
from bot.framework.request import Context, Request
from bot.framework.screen import Block, Button, Facts, Heading, Text, Value

_MAX_NAMED_CONFLICTS = 3
_MAX_BUTTON_ROWS = 2
"""The rows of a chat's card that the buttons of the values may take."""
_MAX_NAMES_IN_ROW = 3
_PENCIL_WIDTH = 2
"""The characters before the name on such a button."""


def staff_blocks(request: Request, organisation: Organisation) -> list[Block]:
    """Return an organisation's values, each for the year that the register shows at first."""
    columns = request.store.register_columns.list_all()
    if not columns:
        return []
    pairs: list[tuple[Value, Value]] = []
    edit_buttons = []
    short_names = _shorten_names(columns)
    for shown in services.load_values(request, columns):
        label = views.name_with_year(shown.column, shown.year)
        choice = views.cell_choice(shown, organisation, request.language, with_unit=True)
        pairs.append((views.mark_if_seen(label, shown, organisation.id), choice))
        edit = EditCell(*shown.key(organisation.id), Origin.ORGANISATION)
        name = short_names.get(shown.column.id, shown.column.name)
        edit_buttons.append(Button(Text.of("cell-edit", name=name), edit))
    history = Button(Text("value-history"), ShowValueHistory(organisation.id)).as_rare()
    facts = Facts(pairs, edit_buttons, is_numbered=not short_names)
    return [Heading(Text("column-for-staff"), link=history), facts]


def _shorten_names(columns: Sequence[RegisterColumn]) -> dict[int, str]:
    """Return names by column id that fit in a chat's rows of buttons; {} if no readable ones do."""
    row_count = math.ceil(len(columns) / _MAX_NAMES_IN_ROW)
    if row_count > _MAX_BUTTON_ROWS:
        return {}
    buttons_in_row = math.ceil(len(columns) / row_count)
    width = max_label_width(buttons_in_row) - _PENCIL_WIDTH
    names = {}
    for column in columns:
        names[column.id] = column.name
        if len(column.name) > width:
            names[column.id] = column.name[: width - 1].rstrip() + "…"
    if len(set(names.values())) < len(names):
        return {}
    return names


def describe_loss(context: Context, organisation: Organisation) -> Text | None:
    """Say how many values would be deleted with an organisation; None if it has none."""
    cells = context.store.register_columns.load_cells_of_organisations([organisation.id])
    count = sum(cell.value is not None for cell in cells.values())
    if not count:
        return None
    return Text.of("column-loss-with-organisation", count=count)


def describe_seen_values(
    context: Context, duplicate: Organisation, survivor: Organisation
) -> Text | None:
    """Name the columns whose values the people of both would see after a merge; None if none."""
    ids = {duplicate.id, survivor.id}
    asked_by_place = context.store.figure_requests.load_asked_ids()
    column_ids = set()
    for key, cell in context.store.register_columns.load_cells_of_organisations(ids).items():
        asked_ids = asked_by_place.get((key.column_id, key.year), set())
        if cell.value is not None and ids & asked_ids:
            column_ids.add(key.column_id)
    if not column_ids:
        return None
    columns = context.store.register_columns.list_all()
    names = [column.name for column in columns if column.id in column_ids]
    return Text.of("column-merge-seen", names="; ".join(names))


def describe_conflicts(
    context: Context, duplicate: Organisation, survivor: Organisation
) -> Text | None:
    """Say which values a merge would not take over; None if the two agree."""
    conflicts = services.plan_merge(context, duplicate.id, survivor.id).conflicts
    if not conflicts:
        return None
    columns = {column.id: column for column in context.store.register_columns.list_all()}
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
