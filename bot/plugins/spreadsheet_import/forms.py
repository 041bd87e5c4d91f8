"""The form that takes a list, and the one that corrects how it is read."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace

from bot.features.people.sheet_columns import COLUMNS
from bot.features.people.sheet_labels import HEADING_TEXT_KEYS
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import (
    FileRules,
    InputKind,
    ParseContext,
    Question,
    TextRules,
    Widget,
)
from bot.framework.request import Context, Request
from bot.framework.screen import Text
from bot.lib.parsing.rich_text import RichText, html_text_length, strip_html
from bot.lib.parsing.text import shorten_line
from bot.lib.refusal import Refusal
from bot.plugins.spreadsheet_import.models import OWN_COLUMN, Import, Layout, ParsedList
from bot.plugins.spreadsheet_import.reading.trimming import MAX_ROWS
from bot.plugins.spreadsheet_import.repository import ImportRepository

EXTENSIONS = (".xlsx", ".xls", ".xlsm", ".ods", ".csv")
MAX_PASTED_CHARS = 60_000
_MAX_QUOTED_CHARS = 200

SOURCE = "import_source"
_SHEET = "import_sheet"
_HEADER = "import_header"
_COLUMN = "import_column"
_MEANING = "import_meaning"
_EXCLUDED = "import_excluded"

_MEANINGS = ("", *COLUMNS, OWN_COLUMN)
"""The column keys by their number in the picker; "" leaves the column out."""
_ROW_RANGE = re.compile(r"([0-9]{1,7})(?: ?[-–—] ?([0-9]{1,7}))?")


def _parse_source(answer: str, _context: ParseContext) -> str:
    with suppress(ValueError):
        message = RichText.from_json(answer)
        if message.file or html_text_length(message.html):
            return answer
    raise Refusal("import-source-missing")


def _display_source(answer: str) -> Text | str:
    """Return the beginning of a pasted list, or say that it is a file."""
    message = RichText.from_json(answer)
    if message.file:
        return Text("form-file-attached")
    return shorten_line(strip_html(message.html), _MAX_QUOTED_CHARS)


IMPORT_FORM = Form(
    "import",
    (
        Question(
            SOURCE,
            _parse_source,
            display=_display_source,
            input_kind=InputKind.MESSAGE,
            widget=Widget.TEXTAREA,
            files=FileRules(EXTENSIONS),
            text=TextRules(max_page_chars=MAX_PASTED_CHARS),
        ),
    ),
    submit_label=Text("page-next"),
)


def _options(
    describe: Callable[[ParsedList, Callable[[str], str]], dict[int, str]],
) -> Callable[[Context], Mapping[int, str]]:
    """Return a picker's options for the user's import; `describe` also gets a translator."""

    def list_options(context: Context) -> Mapping[int, str]:
        pending = context.store.use(ImportRepository).find_of_person(context.actor_id)
        if not (pending and pending.parsed and isinstance(context, Request)):
            return {}
        translate = context.app.renderer.translator.for_language(context.language)
        return describe(pending.parsed, translate)

    return list_options


@_options
def _list_sheets(parsed: ParsedList, _translate: Callable[[str], str]) -> dict[int, str]:
    if len(parsed.sheet_names) <= 1:
        return {}
    return dict(enumerate(parsed.sheet_names, start=1))


@_options
def _list_top_rows(parsed: ParsedList, translate: Callable[[str], str]) -> dict[int, str]:
    rows = {number: f"{number}. {text}" for number, text in parsed.top_rows}
    return {0: translate("import-no-header"), **rows}


@_options
def _list_columns(parsed: ParsedList, _translate: Callable[[str], str]) -> dict[int, str]:
    return {column.number: f"{column.number}. {column.title}" for column in parsed.columns}


@_options
def _list_meanings(_parsed: ParsedList, translate: Callable[[str], str]) -> dict[int, str]:
    options = {
        0: translate("import-leave-out"),
        _MEANINGS.index(OWN_COLUMN): translate("import-own-column"),
    }
    for number, column in enumerate(COLUMNS, start=1):
        options[number] = translate(HEADING_TEXT_KEYS[column])
    return options


def _parse_row_numbers(text: str) -> str:
    """Normalise «3, 7–9» to "3, 7, 8, 9"."""
    ranges = [range(int(first), int(last or first) + 1) for first, last in _ROW_RANGE.findall(text)]
    has_backward_range = not all(ranges)
    has_other_text = bool(_ROW_RANGE.sub("", text).strip(" ,;.\n"))
    if has_backward_range or has_other_text or not 0 < sum(map(len, ranges)) <= MAX_ROWS:
        raise Refusal("import-row-numbers")
    numbers = set().union(*ranges)
    return ", ".join(map(str, sorted(numbers)))


LAYOUT_FORM = Form(
    "import_layout",
    (
        questions.pick(_SHEET, options=_list_sheets, optional=True),
        replace(questions.pick(_HEADER, options=_list_top_rows), default="0"),
        questions.pick(_COLUMN, options=_list_columns, optional=True),
        questions.pick(
            _MEANING, options=_list_meanings, when=lambda answers: bool(answers.get(_COLUMN))
        ),
        questions.optional_text(_EXCLUDED, _parse_row_numbers),
    ),
)
LAYOUT_EDITS = (
    {_COLUMN: Text("label-import_column"), _EXCLUDED: Text("label-import_excluded")},
    {_HEADER: Text("label-import_header"), _SHEET: Text("label-import_sheet")},
)
"""The rows of buttons on that form's review."""


def layout_answers(pending: Import, parsed: ParsedList) -> Answers:
    """Return the answers of LAYOUT_FORM that describe how the list is read now."""
    sheet = str(parsed.sheet) if len(parsed.sheet_names) > 1 else ""
    return {
        _SHEET: sheet,
        _HEADER: str(parsed.header_row),
        _EXCLUDED: ", ".join(map(str, pending.layout.excluded_rows)),
    }


def apply_layout_answers(pending: Import, parsed: ParsedList, answers: Answers) -> Layout:
    """Return the corrected layout. Another sheet starts afresh: the rest was about the old one."""
    sheet = int(answers.get(_SHEET) or parsed.sheet)
    if sheet != parsed.sheet:
        return Layout(sheet)
    columns = list(pending.layout.columns)
    if answers.get(_COLUMN):
        columns.append((int(answers[_COLUMN]), _MEANINGS[int(answers[_MEANING])]))
    excluded = [int(number) for number in re.findall("[0-9]+", answers[_EXCLUDED])]
    return Layout(sheet, int(answers[_HEADER]), columns, excluded, pending.layout.column_answers)
