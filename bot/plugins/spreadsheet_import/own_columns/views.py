"""The part of an import's preview that is about the sheet's other columns."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from functools import partial

from bot.features.people.sheet_labels import heading
from bot.framework.screen import Block, Button, Callout, Figure, Group, Row, Table, Text
from bot.plugins.figures.columns.labels import column_label, value_text
from bot.plugins.figures.columns.models import NO_YEAR, ColumnKind, RegisterColumn
from bot.plugins.spreadsheet_import.callbacks import AnswerAboutColumn
from bot.plugins.spreadsheet_import.cells import excerpt
from bot.plugins.spreadsheet_import.own_columns.models import (
    READING_ANSWERS,
    Answer,
    ColumnsPlan,
    Fit,
    Offer,
    ReadingQuestion,
    ValueChange,
)

_MAX_NAMED_COLUMNS = 8

_ANSWER_LABELS: dict[int, Text] = {
    Answer.LEAVE_OUT: Text("import-column-leave-out"),
    Answer.NEW_COLUMN: Text("import-column-keep"),
    Answer.NEW_TEXT_COLUMN: Text("import-column-as-text"),
    Answer.FILL: Text("import-column-fill"),
    Answer.CONVERT: Text("import-column-convert"),
    Answer.TAKE_UNIT: Text("import-column-take-unit"),
}
_NEW_COLUMN_TEXT_KEYS = {
    ColumnKind.NUMBER: "import-column-new-number",
    ColumnKind.YES_NO: "import-column-new-yes-no",
    ColumnKind.TEXT: "import-column-new-text",
}


def list_figures(plan: ColumnsPlan) -> list[Figure]:
    return [
        Figure(Text("import-count-columns"), len(plan.new_columns)),
        Figure(Text("import-count-values"), len(plan.added)),
        Figure(Text("import-count-replaced"), len(plan.replaced)),
    ]


def new_columns_callout(plan: ColumnsPlan, import_without: Button | None) -> Callout | None:
    """Name the columns that the import adds, on every page of the preview."""
    names = [column.name for column in plan.new_columns]
    if not names:
        return None
    if len(names) > _MAX_NAMED_COLUMNS:
        names = [*names[:_MAX_NAMED_COLUMNS], "…"]
    return Callout(
        "neutral",
        Text.of("import-new-columns", count=len(plan.new_columns), names="; ".join(names)),
        text=Text("import-new-columns-body"),
        buttons=[import_without] if import_without else [],
    )


def describe_sources(plan: ColumnsPlan) -> dict[int, Text]:
    """Return the register's column that each of the sheet's goes into, by the latter's number."""
    labels = {}
    for offer in plan.offers:
        for source in offer.sources:
            if offer.column:
                labels[source.number] = column_label(offer.column, source.year)
            elif offer.fills:
                labels[source.number] = Text.of("import-spare", column=heading(offer.fills))
    return labels


def list_tables(import_id: int, plan: ColumnsPlan, names: Mapping[int, str]) -> list[Block]:
    """Return the questions, the columns and the replaced values, given organisations' names by id.

    A column whose values the register already has is not listed.
    """
    busy_digests = {change.offer_digest for change in plan.changes}
    busy_digests |= {unread.offer_digest for unread in plan.unread}
    offers = []
    for offer in plan.offers:
        if offer.fit is not Fit.SAME or offer.column is None or offer.digest in busy_digests:
            offers.append(offer)
    offers.sort(key=lambda offer: offer.fit in {Fit.NEW, Fit.SAME})  # questions first
    columns = {offer.column.id: offer.column for offer in plan.offers if offer.column}
    readings = Table(
        plan.questions,
        partial(_reading_row, import_id),
        caption=Text("import-readings"),
        is_numbered=len(plan.questions) > 1,
    )
    other_columns = Table(
        offers,
        partial(_offer_row, import_id, plan),
        caption=Text("import-other-columns"),
        is_numbered=len(offers) > 1,
    )
    return [
        Group(readings, other_columns),
        Table(plan.far_off, partial(_replaced_row, columns, names), caption=Text("import-far-off")),
        Table(
            plan.replaced, partial(_replaced_row, columns, names), caption=Text("import-replaced")
        ),
    ]


def _reading_row(import_id: int, question: ReadingQuestion) -> Row:
    labels: dict[int, Text] = {}
    if len(question.readings) == 1:
        state = Text("import-reading-other-unit")
        labels[Answer.FIRST_READING] = value_text(question.readings[0], question.unit)
    else:
        state = Text("import-reading-unanswered")
        for option, number in zip(READING_ANSWERS, question.readings, strict=True):
            labels[option] = _reading_label(number)
    if question.answer in labels:
        state = Text.of("import-reading-answered", number=labels.pop(question.answer))
    if not labels:  # the only reading has been accepted, and that can be taken back
        labels[Answer.LEAVE_OUT] = _ANSWER_LABELS[Answer.LEAVE_OUT]

    buttons = []
    for answer, label in labels.items():
        callback = AnswerAboutColumn(import_id, question.digest, int(answer))
        buttons.append(Button(label, callback))
    title = Text.of("import-reading-row", title=question.title, cell=question.cell)
    return Row(title, [state], buttons=buttons)


def _reading_label(number: Decimal) -> Text:
    """Write a whole number without separators, which would be the ambiguous cell over again."""
    if number == number.to_integral_value():
        return Text.of("as-is", text=str(int(number)))
    return value_text(number)


def _offer_row(import_id: int, plan: ColumnsPlan, offer: Offer) -> Row:
    """Say what a column becomes and how many values it brings, and offer the other answers."""
    details = []
    if offer.column:
        changes = [change for change in plan.changes if change.offer_digest == offer.digest]
        details += [_describe_target(offer, offer.column), _describe_changes(changes)]
    elif offer.answer is None:
        details.append(_describe_question(offer))
    elif offer.answer in {Answer.CONVERT, Answer.TAKE_UNIT}:
        details.append(Text.of("import-column-in-stated-unit", unit=offer.unit))
    elif offer.answer == Answer.FILL:
        details.append(Text.of("import-column-not-in-stated-unit", unit=offer.unit))
    elif offer.fills:
        details.append(Text.of("import-column-spare", column=heading(offer.fills)))
    else:
        details.append(Text("import-column-left-out"))

    has_unread = any(unread.offer_digest == offer.digest for unread in plan.unread)
    buttons = []
    for option in offer.options:
        if option == offer.answer or (option == Answer.NEW_TEXT_COLUMN and not has_unread):
            continue
        callback = AnswerAboutColumn(import_id, offer.digest, int(option))
        buttons.append(Button(_answer_label(offer, option), callback))
    return Row("; ".join(source.title for source in offer.sources), details, buttons=buttons)


def _answer_label(offer: Offer, option: int) -> Text:
    if option == Answer.NEW_COLUMN and offer.namesake:
        return Text("import-column-separate")
    if option == Answer.NEW_COLUMN and offer.answer == Answer.NEW_TEXT_COLUMN:
        return Text("import-column-as-it-was")
    if option == Answer.FILL and offer.fit is Fit.HAS_YEAR:
        return Text("import-column-fill-named")
    if option == Answer.FILL and offer.fit is Fit.STATED_UNIT:
        return Text("import-column-fill-as-is")
    if option in _ANSWER_LABELS:
        return _ANSWER_LABELS[option]
    return Text.of("import-column-for-year", year=str(option))


def _describe_question(offer: Offer) -> Text:
    namesake = offer.namesake
    if namesake is None:
        return Text.of("import-column-new-stated-unit", unit=offer.unit)
    if offer.fit is Fit.LACKS_YEAR:
        return Text.of("import-column-which-year", name=namesake.name)
    if offer.fit is Fit.STATED_UNIT:
        return Text.of("import-column-stated-unit", label=column_label(namesake), unit=offer.unit)
    return Text.of("import-column-other-unit", label=column_label(namesake), unit=offer.unit)


def _describe_target(offer: Offer, column: RegisterColumn) -> Text:
    years = sorted({source.year for source in offer.sources} - {NO_YEAR})
    label = Text.of("import-column-label", label=column_label(column))
    if years:
        label = Text.of(
            "import-column-years", label=label, count=len(years), years=", ".join(map(str, years))
        )
    if offer.is_new:
        return Text.of(_NEW_COLUMN_TEXT_KEYS[column.kind], label=label)
    if offer.is_converted:
        return Text.of("import-column-converted", label=label)
    return Text.of("import-column-filled", label=label)


def _describe_changes(changes: Sequence[ValueChange]) -> Text:
    if not changes:
        return Text("import-column-no-changes")
    replaced_count = sum(change.old is not None for change in changes)
    added_count = len(changes) - replaced_count
    if not replaced_count:
        return Text.of("import-column-added", count=added_count)
    if not added_count:
        return Text.of("import-column-replaced", count=replaced_count)
    return Text.of("import-column-added-and-replaced", count=added_count, replaced=replaced_count)


def _replaced_row(
    columns: Mapping[int, RegisterColumn], names: Mapping[int, str], change: ValueChange
) -> Row:
    values = []
    for value in (change.old, change.new):
        if isinstance(value, str):
            values.append(value_text(excerpt(value)))
        else:
            values.append(value_text(value))
    label = column_label(columns[change.key.column_id], change.key.year)
    text = Text.of("import-replaced-value", label=label, old=values[0], new=values[1])
    return Row(names[change.key.organisation_id], [text])
