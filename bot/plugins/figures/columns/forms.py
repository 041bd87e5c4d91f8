"""The form that adds and edits a column.

It has only two steps, and a chat submits it with the second. So one question asks both what the
column holds and whether it is by year, and a unit can be typed after the name.
"""

from __future__ import annotations

from dataclasses import replace

from bot.framework.forms import questions
from bot.framework.forms.draft import Answers, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Choices
from bot.framework.screen import Text
from bot.plugins.figures.columns import rules
from bot.plugins.figures.columns.models import PRINTING_KEY, ColumnKind, Printing, RegisterColumn

NAME = "column_name"
CONTENT = "column_content"
UNIT = "column_unit"
PRINTING = PRINTING_KEY
SUMMED = "column_summed"

_CONTENTS = {
    "number": (ColumnKind.NUMBER, False),
    "number-by-year": (ColumnKind.NUMBER, True),
    "yes-no": (ColumnKind.YES_NO, False),
    "yes-no-by-year": (ColumnKind.YES_NO, True),
    "text": (ColumnKind.TEXT, False),
    "text-by-year": (ColumnKind.TEXT, True),
}
"""(the kind, whether it is by year) for each answer to CONTENT."""


def _holds_numbers(answers: FormState) -> bool:
    """Where the kind can no longer be changed, the record type hides what does not apply."""
    if answers.is_hidden(CONTENT):
        return True
    return answers.get(CONTENT) in {"number", "number-by-year"}


COLUMN_FORM = Form(
    "register_column",
    (
        questions.text_question(NAME, rules.parse_name),
        questions.choice_question(CONTENT, Choices(tuple(_CONTENTS), preselected="number")),
        replace(
            questions.optional_text(UNIT, lambda text: rules.parse_unit(text) or ""),
            when=_holds_numbers,
        ),
        replace(questions.switch(SUMMED, default=True), when=_holds_numbers),
        questions.choice_question(
            PRINTING,
            Choices(
                tuple(Printing),
                hints={
                    Printing.TOTAL_ONLY: Text("column-printing-total-hint"),
                    Printing.BY_ORGANISATION: Text("column-printing-by-organisation-hint"),
                },
            ),
            default=Printing.NOT_PRINTED,
        ),
    ),
    is_sent_at_once=True,
    summary=Text("column-form-summary"),
)


def to_answers(column: RegisterColumn) -> Answers:
    """Return the answers that can be changed whatever the column holds."""
    answers = {NAME: column.name, PRINTING: column.printing.value}
    if column.kind is ColumnKind.NUMBER:
        answers |= _to_number_answers(column)
    return answers


def _to_number_answers(column: RegisterColumn) -> dict[str, str]:
    summed = questions.yes_or_no(column.is_summed)
    return {UNIT: column.unit or "", SUMMED: summed}


def to_answers_while_empty(column: RegisterColumn) -> Answers:
    """Return the further answers that can be changed while the column has no values."""
    answers_by_content = {content: answer for answer, content in _CONTENTS.items()}
    return {
        CONTENT: answers_by_content[column.kind, column.is_yearly],
        **_to_number_answers(column),
    }


def apply_answers(old: RegisterColumn, answers: Answers) -> RegisterColumn:
    """Return the column with these answers. Only numbers keep a unit."""
    column = replace(old, name=answers[NAME], printing=Printing(answers[PRINTING]), unit=None)
    if CONTENT in answers:
        kind, is_yearly = _CONTENTS[answers[CONTENT]]
        column = replace(column, kind=kind, is_yearly=is_yearly)
    if column.kind is ColumnKind.NUMBER:
        is_summed = answers.get(SUMMED) != questions.NO
        column = replace(column, unit=answers.get(UNIT) or None, is_summed=is_summed)
    return column


def from_answers(answers: Answers) -> RegisterColumn:
    """Return a new column. "Fee, roubles" names a column of numbers together with its unit."""
    column = apply_answers(RegisterColumn(name="", kind=ColumnKind.NUMBER), answers)
    if column.kind is not ColumnKind.NUMBER:
        return column
    name, unit = rules.split_unit(column.name)
    if unit and column.unit in {None, unit}:
        return replace(column, name=name, unit=unit)
    return column
