"""A cell and a total as the register, a column's card and an organisation's card show them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal
from functools import cache

from babel.numbers import get_decimal_symbol

from bot.features.people.models import Organisation
from bot.framework.i18n import Language
from bot.framework.screen import Button, Choice, ChoiceField, Figure, Status, Text, Value
from bot.lib.parsing import decimals
from bot.plugins.figures.columns import labels, rules
from bot.plugins.figures.columns.callbacks import EditCell, Origin
from bot.plugins.figures.columns.headings import list_unit_and_year
from bot.plugins.figures.columns.models import (
    CellFilter,
    CellValue,
    ColumnKind,
    ColumnValues,
    Order,
    RegisterColumn,
    Total,
)

FILTER_LABELS = {
    CellFilter.UNKNOWN: Text("column-filter-unknown"),
    CellFilter.KNOWN: Text("column-filter-known"),
    CellFilter.YES: Text("cell-answer-yes"),
    CellFilter.NO: Text("cell-answer-no"),
}

ORDER_LABELS = {
    ColumnKind.NUMBER: {
        Order.DESCENDING: Text("column-order-largest"),
        Order.ASCENDING: Text("column-order-smallest"),
    },
    ColumnKind.YES_NO: {
        Order.DESCENDING: Text("column-order-yes"),
        Order.ASCENDING: Text("column-order-no"),
    },
    ColumnKind.TEXT: {
        Order.ASCENDING: Text("column-order-alphabetical"),
        Order.DESCENDING: Text("column-order-reverse"),
    },
}

_CLEARING_VALUE = "-"


def name_with_year(column: RegisterColumn, year: int) -> Text:
    """Return "Revenue, 2025", for a place where the unit follows the number."""
    return labels.column_label(replace(column, unit=None), year)


def mark_if_seen(text: Text, shown: ColumnValues, organisation_id: int) -> Text:
    """Add to a text about a cell that the organisation sees its value, if it does."""
    if organisation_id in shown.asked_ids:
        return Text.of("cell-seen", text=text)
    return text


def year_label(year: int) -> Text:
    return Text.of("column-year", year=str(year))


def list_filters(column: RegisterColumn) -> list[CellFilter]:
    """Return the filters that suit a column, the most useful first."""
    if column.kind is ColumnKind.YES_NO:
        return [CellFilter.NO, CellFilter.UNKNOWN, CellFilter.YES]
    return [CellFilter.UNKNOWN, CellFilter.KNOWN]


def select(
    organisations: Sequence[Organisation], shown: ColumnValues, cell_filter: CellFilter
) -> list[Organisation]:
    """Return the participants that a filter shows. Former ones pass none."""
    selected = []
    for organisation in organisations:
        value = shown.values.get(organisation.id)
        if organisation.is_participant and rules.passes(value, cell_filter):
            selected.append(organisation)
    return selected


def sort(
    organisations: Sequence[Organisation], shown: ColumnValues, order: Order
) -> list[Organisation]:
    """Sort organisations by a column. Former participants stay at the end."""
    by_id = {organisation.id: organisation for organisation in organisations}
    ordered = [by_id[each] for each in rules.sort_by_value(list(by_id), shown.values, order)]
    return sorted(ordered, key=lambda organisation: not organisation.is_participant)


def add_up(participants: Sequence[Organisation], shown: ColumnValues) -> Total:
    values = [shown.values.get(participant.id) for participant in participants]
    return rules.add_up(values, shown.column)


def total_figure(participants: Sequence[Organisation], shown: ColumnValues) -> Figure | None:
    """Return a column's sum, or how many said "yes"; None if it has no such total."""
    total = add_up(participants, shown)
    if total.amount is None:
        return None
    label = name_with_year(shown.column, shown.year)
    note = labels.coverage_text(total, len(participants))
    if shown.column.kind is ColumnKind.NUMBER:
        return Figure(label, total.amount, shown.column.unit, note)
    yes_count = int(total.amount)
    unit = Text.of("of-total", total=len(participants))
    return Figure(label, yes_count, unit, note, done=yes_count, total=len(participants))


def head_label(shown: ColumnValues) -> Value:
    """Return a column's name, and in a second line its unit and year."""
    notes = list_unit_and_year(shown.column, shown.year)
    return f"{shown.column.name}\n{', '.join(notes)}".rstrip()


def value_buttons(column: RegisterColumn, value: CellValue | None, edit: EditCell) -> list[Button]:
    """Return the buttons that give a cell another value: yes, no, and none."""
    buttons = []
    if column.kind is ColumnKind.YES_NO:
        if value is not True:
            buttons.append(Button(Text("cell-answer-yes"), replace(edit, value="yes")))
        if value is not False:
            buttons.append(Button(Text("cell-answer-no"), replace(edit, value="no")))
    if value is not None:
        buttons.append(Button(Text("cell-clear"), replace(edit, value=_CLEARING_VALUE)))
    return buttons


def cell_choice(
    shown: ColumnValues, organisation: Organisation, language: Language, *, with_unit: bool = False
) -> Choice:
    """Return a value that a page lets staff change in its place."""
    column = shown.column
    value = shown.values.get(organisation.id)
    text: Value = labels.value_text(value, column.unit if with_unit else None)
    if value is False:
        text = Status(text, "warning")

    edit = EditCell(*shown.key(organisation.id), Origin.PAGE)
    field = None
    hint: Value = ""
    if column.kind is not ColumnKind.YES_NO:
        label = Text.of("cell-field", column=column.name, organisation=organisation.name)
        field = ChoiceField(edit, label, to_typed(value, language))
        if organisation.id in shown.asked_ids:
            hint = Text("cell-seen-hint")
    anchor = f"value{column.id}-{organisation.id}"
    return Choice(text, value_buttons(column, value, edit), field=field, anchor=anchor, hint=hint)


@cache
def _decimal_symbol(language: Language) -> str:
    return get_decimal_symbol(language)


def to_typed(value: CellValue | None, language: Language) -> str:
    if isinstance(value, Decimal):
        return decimals.to_typed(value, _decimal_symbol(language))
    return rules.to_stored(value) or ""
