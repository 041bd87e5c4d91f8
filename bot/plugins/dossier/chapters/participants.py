"""The chapter on the participants: who they are, by role, with the columns that staff print."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.lib.reports.docx_model import (
    Alignment,
    Cell,
    GroupRow,
    Quiet,
    Row,
    RuledColumn,
    RuledTable,
    Span,
    Strong,
    cell,
)
from bot.lib.reports.paper import UNKNOWN
from bot.plugins.dossier import column_tables
from bot.plugins.dossier.contents import AnnexKind, Contents
from bot.plugins.dossier.paper import Chapters, number_column
from bot.plugins.dossier.roles import GROUP_TITLES, Groups, group_by_role, sort_by_role
from bot.plugins.figures.columns.models import ColumnKind
from bot.plugins.figures.columns.printed import PrintedColumn

IDENTIFIERS_WIDTH_MM = 29
ROOM_BESIDE_FULL_NAME_MM = 86
"""What the first table has for the identifiers and the register's own columns."""
ROOM_BESIDE_SHORT_NAME_MM = 105
"""What a further table has for those columns."""


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    observers = [each for each in contents.connectedness.participants if not each.votes]
    if not contents.connectedness.participants:
        return
    translate = contents.translate
    chapters.start(translate("participants-chapter"))
    sentences = []
    if contents.voters:
        industrial_count = len(contents.connectedness.industrial)
        count = len(contents.voters)
        sentences.append(translate("participants-lead", count=count, industrial=industrial_count))
    else:
        sentences.append(translate("participants-no-voters"))
    if observers:
        sentences.append(translate("participants-observer-count", count=len(observers)))
    chapters.add_lead(" ".join(sentences))

    if contents.voters:
        _add_tables(chapters, contents)
    if observers:
        names = "; ".join(observer.name for observer in observers).removesuffix(".")
        chapters.add_prose(Strong(translate("participants-observers")), f" {names}.")
    _add_totals(chapters, contents)


def _add_tables(chapters: Chapters, contents: Contents) -> None:
    """Add the table by roles, and further tables for the columns that do not fit into it."""
    groups = group_by_role(contents.voters)
    named = [printed for printed in contents.columns if printed.values]
    figures = [printed for printed in named if printed.column.kind is not ColumnKind.TEXT]
    texts = [printed for printed in named if printed.column.kind is ColumnKind.TEXT]

    room_mm = ROOM_BESIDE_FULL_NAME_MM
    if _has_identifiers(contents):
        room_mm -= IDENTIFIERS_WIDTH_MM
    columns = column_tables.take_fitting(contents, figures, room_mm)
    title_key = "participants-table" if list(groups) == [None] else "participants-table-by-role"
    table = _main_table(contents, groups, columns)
    chapters.add_table(contents.translate(title_key), table)
    sentences = _explain(contents, table, columns)
    if annex := contents.cite_annexes(AnnexKind.REGISTER):
        sentences.append(contents.translate("participants-register", annex=annex))
    chapters.add_remark(*sentences)

    remaining = figures[len(columns) :] + texts
    while remaining:
        columns = column_tables.take_fitting(contents, remaining, ROOM_BESIDE_SHORT_NAME_MM)
        remaining = remaining[len(columns) :]
        table = _further_table(contents, columns)
        chapters.add_table(contents.translate("participants-table-further"), table)
        sentences = _explain(contents, table, columns)
        if len(table.rows) < len(contents.voters):
            sentences.append(contents.translate("participants-only-known"))
        chapters.add_remark(*sentences)


def _has_identifiers(contents: Contents) -> bool:
    return any(voter.details.inn or voter.details.ogrn for voter in contents.voters)


def _main_table(contents: Contents, groups: Groups, columns: Sequence[PrintedColumn]) -> RuledTable:
    translate = contents.translate
    has_identifiers = _has_identifiers(contents)
    name_header = translate("participants-column-name")
    if any(voter.details.specialisation for voter in contents.voters):
        name_header = translate("participants-column-name-and-specialisation")
    headers = [number_column(translate, len(contents.voters)), RuledColumn(name_header)]
    if has_identifiers:
        key = "participants-column-identifiers"
        if contents.has_russian_identifiers:
            key = "participants-column-inn"
        headers.append(RuledColumn(translate(key), IDENTIFIERS_WIDTH_MM))

    rows: list[Row | GroupRow] = []
    number = 0
    for role, members in groups.items():
        if list(groups) != [None]:
            rows.append(GroupRow(translate(GROUP_TITLES[role]), f"— {len(members)}"))
        for member in members:
            number += 1
            details = member.details
            row: list[Span | Cell] = [str(number)]
            row.append(cell(details.full_name, notes=[details.specialisation]))
            if has_identifiers:
                row.append(cell(details.inn or UNKNOWN, notes=[details.ogrn]))
            row += [column_tables.value_cell(contents, printed, member.id) for printed in columns]
            rows.append(tuple(row))
    return _with_columns(contents, headers, rows, columns)


def _further_table(contents: Contents, columns: Sequence[PrintedColumn]) -> RuledTable:
    """Return the participants that have a value here, under their numbers in the first table."""
    rows: list[Row | GroupRow] = []
    for number, member in enumerate(sort_by_role(contents.voters), 1):
        if any(member.id in printed.values for printed in columns):
            values = [column_tables.value_cell(contents, each, member.id) for each in columns]
            rows.append((str(number), member.name, *values))
    headers = [
        number_column(contents.translate, len(contents.voters)),
        RuledColumn(contents.translate("participants-column-name")),
    ]
    return _with_columns(contents, headers, rows, columns)


def _with_columns(
    contents: Contents,
    first_headers: Sequence[RuledColumn],
    rows: Sequence[Row | GroupRow],
    columns: Sequence[PrintedColumn],
) -> RuledTable:
    """Return a table that ends in these columns, with their totals if they have any."""
    headers = list(first_headers)
    for printed in columns:
        header = column_tables.ruled_column(contents, printed)
        if printed.column.kind is ColumnKind.TEXT:
            header = replace(header, width_mm=None)  # it shares the free room with the name
        headers.append(header)
    if not any(printed.total for printed in columns):
        return RuledTable(tuple(headers), tuple(rows))
    label = Strong(contents.translate("dossier-total"))
    amounts = [column_tables.total_cell(contents, printed) for printed in columns]
    total: list[Span | Cell] = [""] * len(first_headers)
    total[1] = label
    coverages = {amount.notes for amount in amounts if amount.notes}
    if len(coverages) == 1:  # it is said once, in the wide column
        total[1] = cell(label, notes=coverages.pop())
        amounts = [replace(amount, notes=()) for amount in amounts]
    return RuledTable(tuple(headers), tuple(rows), (*total, *amounts))


def _explain(contents: Contents, table: RuledTable, columns: Sequence[PrintedColumn]) -> list[str]:
    """Say what a dash means, and why a total may exceed the values above it."""
    keys = []
    if any(printed.has_withheld_values for printed in columns):
        keys.append("participants-dash-or-withheld")
    elif any(_has_dash(row) for row in table.rows):
        keys.append("participants-dash")
    if any(each.total and each.total.known_count > len(each.values) for each in columns):
        keys.append("participants-total-includes-withheld")
    return [contents.translate(key) for key in keys]


def _has_dash(row: Row | GroupRow) -> bool:
    if isinstance(row, GroupRow):
        return False
    return UNKNOWN in row or cell(UNKNOWN) in row


def _add_totals(chapters: Chapters, contents: Contents) -> None:
    """Add the columns of which only the total is printed: one as a sentence, more as a table."""
    translate = contents.translate
    rows: list[Row] = []
    sentences = []
    for printed in contents.columns:
        if printed.total is None or printed.values:
            continue
        label = column_tables.describe_column(contents, printed)
        coverage = translate("dossier-total-covers", count=printed.total.known_count)
        amount = column_tables.describe_amount(contents, printed, printed.total)
        rows.append((label, Strong(amount), Quiet(coverage)))
        sentences.append(column_tables.describe_total(contents, printed, printed.total))
    if len(rows) == 1:
        chapters.add_prose(*sentences)
    elif rows:
        columns = (
            RuledColumn(translate("participants-column-figure")),
            RuledColumn(translate("dossier-total"), 35, Alignment.RIGHT),
            RuledColumn("", 45, Alignment.RIGHT),
        )
        chapters.add_table(translate("participants-table-totals"), RuledTable(columns, tuple(rows)))
