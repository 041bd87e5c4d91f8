"""The form in which an organisation answers: one question for each column of the request."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from zlib import crc32

from bot.framework.dates import until_time
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext, Question, Widget
from bot.framework.forms.questions import YES_OR_NO
from bot.framework.forms.subjects import unpack_ids
from bot.framework.i18n import Language
from bot.framework.records import access, responses
from bot.framework.records.models import Subject, type_name
from bot.framework.request import Context, Request
from bot.framework.screen import Text, lines
from bot.lib.parsing.text_folding import fold_case
from bot.lib.refusal import Refusal
from bot.plugins.figures.columns import rules, services
from bot.plugins.figures.columns.labels import value_text
from bot.plugins.figures.columns.models import Cell, CellKey, CellValue, ColumnKind
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.columns.views import to_typed
from bot.plugins.figures.requests.models import AskedColumn, FigureRequest
from bot.plugins.figures.requests.wording import (
    PROMISES,
    PROMISES_FOR_STAFF,
    question_label,
    value_label,
)
from bot.plugins.figures.vocabulary.quantities import NO_WORDS

_TWO_NUMBERS = re.compile(r"\d\D*\s\D*\d")


def question_key(asked: AskedColumn) -> str:
    """Return a key that changes with the question's meaning.

    A number that was typed in thousands then does not pass for millions after the unit is edited.
    """
    meaning = f"{asked.column.kind} {asked.column.unit} {asked.year}"
    return f"figure_{asked.column.id}_{crc32(meaning.encode()):x}"


def _explain(refusal: Refusal, text: str, *, has_later_questions: bool) -> Refusal:
    """Say more exactly what to do if a number was asked for, and a text is "no" or two numbers."""
    if refusal.key != "quantity-invalid":
        return refusal
    if fold_case(text).strip(" .") in NO_WORDS:
        return Refusal("figures-zero-or-unknown")
    if has_later_questions and _TWO_NUMBERS.search(text):
        return Refusal("figures-one-at-a-time")
    return refusal


def _build_question(
    asked: AskedColumn, promise: Text, language: Language, *, is_last: bool
) -> Question:
    column = asked.column

    def parse(text: str, context: ParseContext) -> str:
        try:
            return to_typed(rules.parse_value(text, column), language)
        except Refusal as refusal:
            is_in_chat = not context.is_whole_answer
            raise _explain(refusal, text, has_later_questions=is_in_chat and not is_last) from None

    prompt = Text.of(
        "figures-question",
        label=question_label(asked),
        kind=str(column.kind),
        promise=promise,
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
        return replace(question, choices=YES_OR_NO, widget=Widget.RADIO)
    return question


def _build_form(request: Request, subject: int) -> Form:
    """Return the form for the button `GiveFigures` that is packed in `subject`."""
    request_id, organisation_id = unpack_ids(subject)
    figure_request = access.load(request, Subject(type_name(FigureRequest), request_id))
    asked_columns = figure_request.asked_columns
    is_own = request.may_act_for(organisation_id)
    promises = PROMISES if is_own else PROMISES_FOR_STAFF
    questions = []
    for asked in asked_columns:
        is_last = asked == asked_columns[-1]
        promise = promises[asked.printing]
        questions.append(_build_question(asked, promise, request.language, is_last=is_last))
    name = request.store.organisations.get(organisation_id).name
    form = replace(
        ANSWER_FORM,
        questions=tuple(questions),
        is_edit=organisation_id in responses.load_answered(request, figure_request),
    )
    if is_own:
        summary = lines(
            Text.of("figures-form-own", name=name),
            _describe_deadline(request, figure_request),
            Text("figures-confidential"),
            _describe_staff_values(request, figure_request, organisation_id),
        )
        return replace(form, summary=summary)
    summary = Text.of("figures-form-entered", name=name)
    return replace(form, summary=summary, submit_label=Text("figures-enter"))


def _describe_staff_values(
    context: Context, figure_request: FigureRequest, organisation_id: int
) -> Text | None:
    """Say that the promises do not cover what staff have filled in; None if there is nothing."""
    repository = context.store.use(RegisterColumnRepository)
    cells = repository.load_cells_of_organisations([organisation_id])
    for asked in figure_request.asked_columns:
        key = asked.cell_of(organisation_id)
        cell = cells.get(key, Cell(key, None))
        if cell.value is not None and cell.printing_limit is None:
            return Text("figures-staff-values")
    return None


def _describe_deadline(context: Context, figure_request: FigureRequest) -> Text:
    if not figure_request.is_running(context.now):
        return Text("figures-form-late")
    return Text.of("figures-form-deadline", until=until_time(context, figure_request.due_at))


ANSWER_FORM = Form("figure_answer", (), build_for=_build_form)


def initial_answers(
    request: Request, figure_request: FigureRequest, organisation_id: int
) -> Answers:
    """Return the present values. Until the organisation has answered, a missing one is asked."""
    repository = request.store.use(RegisterColumnRepository)
    values = repository.load_values_of_organisations([organisation_id])
    is_correction = organisation_id in responses.load_answered(request, figure_request)
    answers = {}
    for asked in figure_request.asked_columns:
        value = values.get(asked.cell_of(organisation_id))
        if value is not None or is_correction:
            answers[question_key(asked)] = to_typed(value, request.language)
    return answers


def read_values(
    figure_request: FigureRequest, organisation_id: int, answers: Answers
) -> dict[CellKey, CellValue | None]:
    """Return what the form's answers put into each asked cell."""
    values = {}
    for asked in figure_request.asked_columns:
        answer = answers.get(question_key(asked), "")
        values[asked.cell_of(organisation_id)] = rules.parse_value(answer, asked.column)
    return values


def check_sizes(
    request: Request,
    figure_request: FigureRequest,
    changes: Mapping[CellKey, CellValue | None],
    draft_answers: Answers,
) -> None:
    """Ask back once about numbers that are far off their columns; the draft remembers which.

    Raises:
        QuestionNeededError: If there is one that has not been asked about yet.
    """
    columns = {column.id: column for column in figure_request.columns}
    doubted = {}
    descriptions = []
    for key, value in changes.items():
        entry = f"doubted_{key.column_id}"
        typed = to_typed(value, request.language)
        if draft_answers.get(entry) != typed and services.is_far_off(request, key, value):
            column = columns[key.column_id]
            doubted[entry] = typed
            descriptions.append(f"{column.name} — {typed} {column.unit or ''}".strip())
    if doubted:
        reason = Refusal("figures-far-off", figures="; ".join(descriptions))
        raise QuestionNeededError(reason, doubted)
