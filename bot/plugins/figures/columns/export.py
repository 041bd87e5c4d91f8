"""The columns of staff in the spreadsheet of participants."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from decimal import Decimal

from bot.features.people.register_columns import ExportColumn
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.plugins.figures.columns.headings import to_heading
from bot.plugins.figures.columns.labels import value_text
from bot.plugins.figures.columns.models import NO_YEAR, ColumnKind, RegisterColumn
from bot.plugins.figures.columns.repository import RegisterColumnRepository


def list_columns(context: Context, language: Language) -> list[ExportColumn]:
    translate = context.app.renderer.translator.to_plain_text
    repository = context.store.use(RegisterColumnRepository)
    columns = repository.list_all()
    known = repository.load_values_of_columns([column.id for column in columns])
    values: dict[tuple[int, int], dict[int, str | Decimal]] = defaultdict(dict)
    years = defaultdict(set)
    for key, value in known.items():
        years[key.column_id].add(key.year)
        by_organisation = values[key.column_id, key.year]
        if isinstance(value, bool):
            by_organisation[key.organisation_id] = translate(value_text(value), language)
        else:
            by_organisation[key.organisation_id] = value

    mark = translate(Text("sheet-own-column"), language)
    exported = []
    for column, year in _list_columns_with_years(columns, years, context.local_now.year):
        heading = to_heading(column, year, columns, mark)
        is_numeric = column.kind is ColumnKind.NUMBER
        exported.append(ExportColumn(heading, values[column.id, year], is_numeric))
    return exported


def _list_columns_with_years(
    columns: Sequence[RegisterColumn], years: Mapping[int, set[int]], this_year: int
) -> list[tuple[RegisterColumn, int]]:
    """Return each column with every year that has a value. An empty one has this year."""
    listed = []
    for column in columns:
        if column.is_yearly:
            listed += [(column, year) for year in sorted(years.get(column.id, {this_year}))]
        else:
            listed.append((column, NO_YEAR))
    return listed
