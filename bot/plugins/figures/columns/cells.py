"""Changing one value: in its place on a page, or by answering a question in the chat."""

from __future__ import annotations

from dataclasses import replace

from bot.features.people.callbacks import ShowDirectory
from bot.features.people.models import Organisation
from bot.features.people.organisations.handlers import ORGANISATION
from bot.framework.feature import Feature, FreeMessage
from bot.framework.forms.draft import Answers, Control, FormState
from bot.framework.forms.question_types import Widget
from bot.framework.forms.questions import single_question_form
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.forms.subjects import pack_callback
from bot.framework.i18n import refusal_text
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Facts,
    Heading,
    Marker,
    Screen,
    Text,
    TextInput,
    lines,
    screen,
)
from bot.lib.parsing.rich_text import strip_html
from bot.lib.refusal import Refusal
from bot.plugins.figures.columns import labels, rules, services, views
from bot.plugins.figures.columns.callbacks import (
    MAX_VALUE_BYTES,
    EditCell,
    Origin,
    ReviewCell,
    ShowColumn,
    ShowValueHistory,
)
from bot.plugins.figures.columns.handlers import REGISTER_COLUMN, show_column
from bot.plugins.figures.columns.history import show_value_history
from bot.plugins.figures.columns.models import CellValue, ColumnKind, RegisterColumn

_PROMPTS = {
    ColumnKind.NUMBER: Text("cell-ask-number"),
    ColumnKind.YES_NO: Text("cell-ask-yes-no"),
    ColumnKind.TEXT: Text("cell-ask-text"),
}
_LATE_VALUE_FORM = single_question_form("cell_value", str.strip, Widget.LINE)

routes = Routes(Permission.MANAGE, section=ShowDirectory, marker=Marker.ORGANISATION)


def show_origin(
    request: Request,
    register_column: RegisterColumn,
    organisation: Organisation,
    callback: EditCell,
) -> Screen:
    """Show the page from which a cell is changed."""
    if callback.origin is Origin.COLUMN:
        return show_column(request, register_column, _column_view(callback))
    return show_value_history(request, organisation)


def _column_view(edit: EditCell) -> ShowColumn:
    return ShowColumn(edit.register_column_id, edit.year, edit.order, edit.cell_filter)


@routes.button(EditCell, refresh=show_origin)
def edit_cell(
    request: Request,
    register_column: RegisterColumn,
    organisation: Organisation,
    callback: EditCell,
) -> Screen:
    _check_year(request, register_column, callback)
    if callback.value:
        value = rules.parse_value(callback.value, register_column)
        return _save(request, register_column, organisation, callback, value)
    if not request.sender.session:  # an open form would take the value that is typed next
        request.store.drafts.close_open(request.actor.id)
    return _question_screen(request, register_column, organisation, callback)


def take_typed_value(request: Request, edit: EditCell, message: FreeMessage) -> Screen | None:
    """Store a typed value. If it cannot be read, say why, and offer what may have been meant.

    A value that comes late is reviewed first. A late text that is no value is about something else:
    None leaves it to the other handlers.
    """
    column = REGISTER_COLUMN.get(request, edit.register_column_id)
    organisation = ORGANISATION.get(request, edit.organisation_id)
    _check_year(request, column, edit)
    try:
        value = rules.parse_value(strip_html(message.content.html), column)
        _check_size(request, column, edit, value)
    except Refusal as refusal:
        readings = _list_readings(column, edit, refusal)
        if message.is_late and not readings:
            return None
        response = screen()
        if edit.origin is not Origin.PAGE:
            response = _question_screen(request, column, organisation, edit)
        response = response.prepend_buttons(*readings)
        return replace(response.prepend(refusal_text(refusal)), is_refusal=True)
    if message.is_late:
        subject = pack_callback(ReviewCell(*edit.key))
        answers = FormState({"text": strip_html(message.content.html)}, Control(is_late=True))
        return open_form_with_defaults(request, _LATE_VALUE_FORM, subject, answers)
    return _save(request, column, organisation, edit, value)


def _show_column_of(request: Request, register_column: RegisterColumn, year: int) -> Screen:
    return show_column(request, register_column, ShowColumn(register_column.id, year))


def _review_value(
    request: Request,
    register_column: RegisterColumn,
    organisation: Organisation,
    year: int,
    answers: Answers,
) -> Review:
    [shown] = services.load_values(request, [register_column], year)
    label = labels.column_label(register_column, year)
    change = Text.of(
        "history-was-now",
        label=views.mark_if_seen(label, shown, organisation.id),
        old=labels.value_text(shown.values.get(organisation.id), register_column.unit),
        new=answers["text"],
    )
    return Review(Text("form-late-review"), summary=lines(organisation.name, change))


@routes.form(ReviewCell, _LATE_VALUE_FORM, refresh=_show_column_of, preview=_review_value)
def submit_value(
    request: Request,
    register_column: RegisterColumn,
    organisation: Organisation,
    year: int,
    answers: Answers,
) -> Screen:
    edit = EditCell(register_column.id, organisation.id, year, Origin.COLUMN)
    _check_year(request, register_column, edit)
    value = rules.parse_value(answers["text"], register_column)
    return _save(request, register_column, organisation, edit, value)


def _check_size(
    request: Request, column: RegisterColumn, edit: EditCell, value: CellValue | None
) -> None:
    """Refuse a number that is far off the others, with itself as the suggestion that saves it."""
    typed = views.to_typed(value, request.language)
    if len(typed) <= MAX_VALUE_BYTES and services.is_far_off(request, edit.key, value):
        raise Refusal("cell-far-off", suggestion=typed, number=typed, name=column.name)


def _check_year(request: Request, column: RegisterColumn, edit: EditCell) -> None:
    """Refuse a button from before the column began or ceased to be by year."""
    if not rules.is_year_of(column, edit.year, request.today.year):
        raise Refusal("button-expired")


def _list_readings(column: RegisterColumn, edit: EditCell, refusal: Refusal) -> list[Button]:
    """Return a button for the parser's suggestion, or for each reading of an ambiguous number."""
    readings = [refusal.suggestion, refusal.details.get("whole"), refusal.details.get("fraction")]
    buttons = []
    for reading in readings:
        if isinstance(reading, str) and len(reading.encode()) <= MAX_VALUE_BYTES:
            value = labels.value_text(rules.parse_value(reading, column), column.unit)
            label = Text.of("cell-accept", value=value)
            buttons.append(Button(label, replace(edit, value=reading)))
    return buttons


def _question_screen(
    request: Request, column: RegisterColumn, organisation: Organisation, edit: EditCell
) -> Screen:
    """Ask for a value in the chat, which takes what is typed next."""
    [shown] = services.load_values(request, [column], edit.year)
    value = shown.values.get(organisation.id)
    buttons = views.value_buttons(column, value, edit)
    if column.is_yearly:
        for year in rules.list_other_years(edit.year, request.today.year):
            buttons.append(Button(views.year_label(year), replace(edit, year=year)))
    back = Button(Text("form-back"), ShowValueHistory(organisation.id))
    if edit.origin is Origin.COLUMN:
        back = replace(back, callback=_column_view(edit))
    title = views.mark_if_seen(labels.column_label(column, edit.year), shown, organisation.id)
    return screen(
        Heading(title, summary=organisation.name),
        Facts({"cell-now": labels.value_text(value, column.unit)}),
        _PROMPTS[column.kind],
        buttons=[*buttons, back.as_back()],
        text_input=TextInput(edit),
    )


def _save(
    request: Request,
    column: RegisterColumn,
    organisation: Organisation,
    edit: EditCell,
    value: CellValue | None,
) -> Screen:
    services.set_values(request, {edit.key: value})
    label = views.name_with_year(column, edit.year)
    if value is None:
        receipt = Text.of("cell-cleared", organisation=organisation.name, column=label)
    else:
        text = labels.value_text(value, column.unit)
        receipt = Text.of("cell-saved", organisation=organisation.name, column=label, value=text)
    if edit.origin is Origin.PAGE:
        return screen(receipt)
    return show_origin(request, column, organisation, edit).prepend(receipt)


FEATURE = routes.feature(hooks=Feature(text_handlers={EditCell: take_typed_value}))
