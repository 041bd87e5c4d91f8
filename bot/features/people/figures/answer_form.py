"""The form in which an organisation answers: one question for each column of the request."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from decimal import Decimal
from zlib import crc32

from bot.features.people.columns import rules
from bot.features.people.columns.labels import column_label, value_text
from bot.features.people.columns.models import Cell, CellKey, CellValue, ColumnKind
from bot.features.people.figures.models import AskedColumn, FigureRequest
from bot.features.people.figures.wording import PROMISES, value_label
from bot.framework.forms.engine import Answers, Form, ParseContext, Question, Widget
from bot.framework.forms.questions import NO, YES
from bot.framework.forms.subjects import unpack_ids
from bot.framework.i18n import Language
from bot.framework.records import access
from bot.framework.records.models import Subject, type_name
from bot.framework.request import Request
from bot.framework.screen import Text
from bot.lib.parsing import quantities

_DECIMAL_MARKS = {Language.RU: ",", Language.EN: "."}


def question_key(asked: AskedColumn) -> str:
    """Return a key that changes with the question's meaning.

    A number that was typed in thousands then does not pass for millions after the unit is edited.
    """
    meaning = f"{asked.column.kind} {asked.column.unit} {asked.year}"
    return f"figure_{asked.column.id}_{crc32(meaning.encode()):x}"


def _to_answer(value: CellValue | None, language: Language) -> str:
    """Return a value as it stands in its field; "" if it is unknown."""
    if isinstance(value, Decimal):
        return quantities.to_typed(value, _DECIMAL_MARKS[language])
    return rules.to_stored(value) or ""


def _build_question(asked: AskedColumn, language: Language) -> Question:
    column = asked.column

    def parse(text: str, _context: ParseContext) -> str:
        return _to_answer(rules.parse_value(text, column), language)

    prompt = Text.of(
        "figures-question",
        label=column_label(column, asked.year),
        kind=str(column.kind),
        promise=PROMISES[asked.printing],
    )
    question = Question(
        question_key(asked),
        parse,
        optional=True,
        display=lambda answer: value_text(rules.parse_value(answer, column), column.unit),
        label=value_label(asked),
        prompt=prompt,
    )
    if column.kind is ColumnKind.YES_NO:
        return replace(question, choices=(YES, NO), widget=Widget.RADIO, label_prefix="switch")
    return question


def _build_form(request: Request, subject: int) -> Form:
    """Return the form for the button `GiveFigures` that is packed in `subject`."""
    request_id, organisation_id = unpack_ids(subject)
    figure_request = access.load(request, Subject(type_name(FigureRequest), request_id))
    questions = [_build_question(asked, request.language) for asked in figure_request.asked_columns]
    name = request.store.organisations.get(organisation_id).name
    form = replace(
        ANSWER_FORM,
        questions=tuple(questions),
        is_edit=has_answered(request, figure_request, organisation_id),
        summary=Text.of("figures-form-own", name=name),
    )
    if request.may_act_for(organisation_id):
        return form
    summary = Text.of("figures-form-entered", name=name)
    return replace(form, summary=summary, submit_label=Text("figures-enter"))


ANSWER_FORM = Form("figure_answer", (), build_for=_build_form)


def has_answered(request: Request, figure_request: FigureRequest, organisation_id: int) -> bool:
    for response in request.store.responses.list_for(Subject.of(figure_request)):
        if response.organisation_id == organisation_id:
            return response.answered_at is not None
    return False


def initial_answers(
    request: Request, figure_request: FigureRequest, organisation_id: int
) -> Answers:
    """Return the present values. Until the organisation has answered, a missing one is asked."""
    cells = request.store.register_columns.load_cells_of_organisations([organisation_id])
    is_correction = has_answered(request, figure_request, organisation_id)
    answers = {}
    for asked in figure_request.asked_columns:
        value = find_value(cells, asked.cell_of(organisation_id))
        if value is not None or is_correction:
            answers[question_key(asked)] = _to_answer(value, request.language)
    return answers


def read_changes(
    figure_request: FigureRequest, organisation_id: int, answers: Answers, initial: Answers
) -> dict[CellKey, CellValue | None]:
    """Return the values that the user has changed since the form opened with `initial`."""
    values = {}
    for asked in figure_request.asked_columns:
        key = question_key(asked)
        answer = answers.get(key, "")
        if answer != initial.get(key, ""):
            values[asked.cell_of(organisation_id)] = rules.parse_value(answer, asked.column)
    return values


def find_value(cells: Mapping[CellKey, Cell], key: CellKey) -> CellValue | None:
    if key not in cells:
        return None
    return cells[key].value
