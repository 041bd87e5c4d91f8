"""The spreadsheet reader and parser on arbitrary files, cells and layouts."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

from hypothesis import given
from hypothesis import strategies as st

from bot.features.people.sheet_columns import COLUMNS
from bot.framework.callbacks import CallbackCodec, ShowMoreButtons, ShowPage
from bot.framework.i18n import Language, Translator
from bot.framework.rendering import Renderer
from bot.plugins.figures.vocabulary.headings import HEADING_SYNONYMS
from bot.plugins.spreadsheet_import.callbacks import (
    AnswerAboutAddress,
    AnswerAboutColumn,
    AnswerAboutOrganisation,
    ChangeImportLayout,
    ConfirmImport,
    DiscardImport,
    ShowImport,
)
from bot.plugins.spreadsheet_import.cells import RowParser, list_choice_spellings
from bot.plugins.spreadsheet_import.models import Import, Layout, ParsedList
from bot.plugins.spreadsheet_import.own_columns.offers import list_offers
from bot.plugins.spreadsheet_import.own_columns.planning import plan_values
from bot.plugins.spreadsheet_import.parser import parse_pasted, parse_sheets
from bot.plugins.spreadsheet_import.reading.sheets import UnreadableSpreadsheetError, read_sheets
from bot.plugins.spreadsheet_import.rules import Register, plan_import
from bot.plugins.spreadsheet_import.views import preview_screen
from tests.plugins.spreadsheet_import.steps import participants_xlsx

TEXTS = Translator(ZoneInfo("UTC"))
RENDERER = Renderer(
    TEXTS,
    CallbackCodec(
        [
            ShowImport,
            ConfirmImport,
            DiscardImport,
            ChangeImportLayout,
            AnswerAboutAddress,
            AnswerAboutColumn,
            AnswerAboutOrganisation,
            ShowMoreButtons,
            ShowPage,
        ]
    ),
)
PARSER = RowParser(list_choice_spellings(TEXTS), "RU")
NOW = datetime(2026, 3, 2, tzinfo=UTC)
WORKBOOK = participants_xlsx(2, 3)
VALUES = ("", "-", "1", "ООО «Лад»", "5499000018", "549900018", "1165499000017", "#Н/Д", "Итого")
PEOPLE = ("Ким Ян", "Ли А.П.", "a@example.org", "89130000001", "директор")
FIGURES = ("Выручка, млн руб., 2025", "Выручка 2024", "1,250", "1 250,5", "12 млн", "15%", "да")
CELLS = st.one_of(
    st.sampled_from([words[0] for words in HEADING_SYNONYMS.values()]),
    st.sampled_from(VALUES + PEOPLE),
    st.sampled_from(FIGURES),
    st.text(max_size=20),
)
ROWS = st.lists(CELLS, min_size=1, max_size=6).filter(lambda cells: any(map(str.strip, cells)))
CORRECTIONS = st.lists(st.tuples(st.integers(1, 6), st.sampled_from(["", *COLUMNS])))


@given(
    st.binary() | st.lists(st.sampled_from(["sep=", *';,\t|"\r\nя'])).map("".join).map(str.encode)
)
def test_any_bytes_are_read_or_refused(content: bytes):
    with suppress(UnreadableSpreadsheetError):
        parse_sheets(read_sheets(content), Layout(), PARSER)


@given(st.integers(0, len(WORKBOOK)), st.binary(min_size=1, max_size=8))
def test_damaged_workbook_is_read_or_refused(offset: int, damage: bytes):
    with suppress(UnreadableSpreadsheetError):
        read_sheets(WORKBOOK[:offset] + damage + WORKBOOK[offset + len(damage) :])


@given(st.lists(ROWS, min_size=1, max_size=8), st.none() | st.integers(0, 9), CORRECTIONS)
def test_any_table_can_be_stored_and_described(
    table: list[list[str]], header_row: int | None, corrections: list[tuple[int, str]]
):
    rows = list(enumerate(map(tuple, table), start=1))
    layout = Layout(None, header_row, ((1, "short_name"), *corrections))
    check_preview(parse_sheets({"Лист": rows}, layout, PARSER))


@given(st.lists(ROWS, min_size=1, max_size=8), st.sampled_from(["\t", ";", ", ", " — ", " ", "\n"]))
def test_any_pasted_text_can_be_stored_and_described(table: list[list[str]], separator: str):
    check_preview(parse_pasted([separator.join(cells) for cells in table], Layout(), PARSER))


def check_preview(parsed: ParsedList) -> None:
    assert ParsedList.from_json(parsed.to_json()).entries == list(parsed.entries)
    plan = plan_import(parsed.entries, Register(), {})
    offers = list_offers(parsed, (), {}, NOW.year)
    plan = replace(plan, columns=plan_values(offers, plan.organisations, (), {}, {}))
    assert all(each.organisation.name for each in plan.new)
    preview = preview_screen(
        Import(1, 1, NOW, "document:1", [], Layout(), parsed, {}, 1), parsed, plan
    )
    for language in Language:
        assert RENDERER.render(preview, language).html
