"""The one form that sends and edits a request for figures."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

from bot.framework.forms import questions
from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext, Question, Tell, Widget
from bot.framework.forms.questions import END_OF_WORKING_DAY, picked_ids, to_picked
from bot.framework.request import Context
from bot.lib.refusal import Refusal
from bot.plugins.figures.columns.models import ColumnKind, Printing, RegisterColumn
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.columns.rules import is_additive
from bot.plugins.figures.requests.models import COLUMNS_KEY, FigureRequest
from bot.plugins.figures.requests.policies import list_asked_ids
from bot.plugins.figures.requests.repository import FigureRequestRepository

COLUMNS = COLUMNS_KEY
YEAR = "figure_year"
AUDIENCE = "figure_audience"
ORGANISATIONS = "figure_organisations"
DEADLINE = "figure_until"
TEXT = "figure_text"
IN_TOTAL = "figure_in_total"

EVERYBODY = "everybody"
TICKED = "ticked"

DEFAULT_WORKING_DAYS = 10
MAX_YEARS_BACK = 30
MAX_YEARS_AHEAD = 10

_YEARLY_IDS = "figure_yearly_ids"
"""The entry of the answers that lists the register's columns that are by year."""
_UNPRINTED_IDS = "figure_unprinted_ids"
"""The same for the columns of numbers that are not printed now, but could have a total."""
_YEAR = re.compile(r"\D{0,10}([0-9]{4})\D{0,10}")


def _list_options(context: Context) -> dict[int, str]:
    """Offer first what is asked for most often, since a chat shows only a few at a time."""

    def rank(column: RegisterColumn) -> tuple[bool, bool]:
        return not column.is_yearly, column.kind is not ColumnKind.NUMBER

    columns = sorted(context.store.use(RegisterColumnRepository).list_all(), key=rank)
    return {column.id: column.name for column in columns}


def _look_up_yearly_ids(context: Context) -> Answers:
    columns = context.store.use(RegisterColumnRepository).list_all()
    return {_YEARLY_IDS: to_picked(column.id for column in columns if column.is_yearly)}


def _is_unprinted_sum(column: RegisterColumn) -> bool:
    is_sum = column.kind is ColumnKind.NUMBER and is_additive(column)
    return is_sum and column.printing is Printing.NOT_PRINTED


def _look_up_unprinted_ids(context: Context) -> Answers:
    columns = filter(_is_unprinted_sum, context.store.use(RegisterColumnRepository).list_all())
    return {_UNPRINTED_IDS: to_picked(column.id for column in columns)}


def _has_ticked(ids_key: str, answers: Answers) -> bool:
    """Return whether a column in that entry is ticked or, while none is, whether one could be."""
    ids = set(picked_ids(answers.get(ids_key, "")))
    if not answers.get(COLUMNS):
        return bool(ids)
    return not ids.isdisjoint(picked_ids(answers[COLUMNS]))


def _choose_promise(column: RegisterColumn, answers: Answers) -> Printing:
    """Keep a total possible for a column that is not printed yet, unless staff have declined."""
    if _is_unprinted_sum(column) and answers.get(IN_TOTAL) != questions.NO:
        return Printing.TOTAL_ONLY
    return column.printing


def _parse_year(text: str, context: ParseContext) -> str:
    this_year = context.today.year
    match = _YEAR.fullmatch(text.strip())
    if not match or not -MAX_YEARS_BACK <= int(match[1]) - this_year <= MAX_YEARS_AHEAD:
        raise Refusal("figures-year-invalid", example=str(this_year - 1))
    return match[1]


REQUEST_FORM = Form(
    "figure_request",
    (
        questions.pick(COLUMNS, options=_list_options, many=True, tell=Tell.ALWAYS),
        Question(
            YEAR,
            _parse_year,
            when=partial(_has_ticked, _YEARLY_IDS),
            look_up=_look_up_yearly_ids,
            default="",
            tell=Tell.ALWAYS,
        ),
        questions.choice_question(
            AUDIENCE, (EVERYBODY, TICKED), default=EVERYBODY, tell=Tell.NEVER
        ),
        questions.pick_organisation(
            ORGANISATIONS,
            many=True,
            when=lambda answers: answers.get(AUDIENCE) == TICKED,
            tell=Tell.NEVER,
        ),
        Question(
            DEADLINE,
            partial(questions.parse_deadline, DEADLINE),
            widget=Widget.DATETIME,
            display=datetime.fromisoformat,
            default="",
            tell=Tell.ALWAYS,
        ),
        questions.covering_text(TEXT),
        replace(
            questions.switch(IN_TOTAL, default=True),
            when=partial(_has_ticked, _UNPRINTED_IDS),
            look_up=_look_up_unprinted_ids,
        ),
    ),
)


def default_answers(context: Context) -> Answers:
    """Return a deadline in ten working days, and the last year that will have ended by then."""
    day = context.app.calendar.add_working_days(context.today, DEFAULT_WORKING_DAYS)
    due_at = datetime.combine(day, END_OF_WORKING_DAY, context.app.zone)
    return {DEADLINE: due_at.astimezone(UTC).isoformat(), YEAR: str(day.year - 1)}


def answers_for_column(context: Context, column_id: int) -> Answers:
    """Return the defaults with a column ticked, and for this year if that has values already."""
    answers = {**default_answers(context), COLUMNS: str(column_id)}
    this_year = context.today.year
    repository = context.store.use(RegisterColumnRepository)
    if repository.load_latest_years().get(column_id, 0) >= this_year:
        answers[YEAR] = str(this_year)
    return answers


def to_answers(figure_request: FigureRequest) -> Answers:
    return {
        COLUMNS: to_picked(figure_request.column_ids),
        AUDIENCE: EVERYBODY if figure_request.is_for_everybody else TICKED,
        DEADLINE: figure_request.due_at.isoformat(),
        TEXT: figure_request.text or "",
    }


def related_answers(context: Context, figure_request: FigureRequest) -> Answers:
    """Return the ticked organisations, and the year unless answers have been given for it."""
    answers = {ORGANISATIONS: ""}
    if not figure_request.is_for_everybody:
        answers[ORGANISATIONS] = to_picked(list_asked_ids(context, figure_request))
    is_answered = context.store.use(FigureRequestRepository).is_answered(figure_request.id)
    if not (is_answered and figure_request.has_yearly_column):
        answers[YEAR] = str(figure_request.year)
    return answers


def from_answers(
    context: Context, answers: Answers, old: FigureRequest | None = None
) -> FigureRequest:
    """Return an unsaved request or, given `old`, that request as edited.

    A column that the request has ever asked for keeps its promise, however it is printed now.
    """
    ticked_ids = picked_ids(answers[COLUMNS])
    columns = [
        each
        for each in context.store.use(RegisterColumnRepository).list_all()
        if each.id in ticked_ids
    ]
    figure_request = FigureRequest(
        columns=tuple(columns),
        promises={column.id: _choose_promise(column, answers) for column in columns},
        year=_read_year(context, answers, old),
        is_for_everybody=answers[AUDIENCE] == EVERYBODY,
        due_at=datetime.fromisoformat(answers[DEADLINE]),
        text=answers.get(TEXT) or None,
    )
    if old is None:
        return figure_request
    return replace(
        figure_request,
        id=old.id,
        promises={**figure_request.promises, **old.promises},
        has_earlier_answers=old.has_earlier_answers,
    )


def _read_year(context: Context, answers: Answers, old: FigureRequest | None) -> int:
    if answers.get(YEAR):
        return int(answers[YEAR])
    if old is not None:
        return old.year
    return context.today.year - 1


def list_chosen_ids(context: Context, answers: Answers) -> list[int]:
    """Return the organisations that these answers would ask."""
    if answers[AUDIENCE] == EVERYBODY:
        return context.store.organisations.list_voter_ids()
    return picked_ids(answers[ORGANISATIONS])
