"""Staff's own columns in imported and exported spreadsheets."""

from __future__ import annotations

import json
import random
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest

from bot.features.people.exports import participants_table
from bot.features.people.models import OrganisationDetails, OrganisationStatus
from bot.features.people.organisations.services import add_organisation
from bot.features.people.sheet_labels import HEADING_TEXT_KEYS
from bot.framework.i18n import Language
from bot.framework.request import Request
from bot.lib.reports.spreadsheet_writer import render_csv, render_xlsx
from bot.plugins.figures.columns import rules, services
from bot.plugins.figures.columns.models import (
    NO_YEAR,
    CellKey,
    CellValue,
    ColumnKind,
    Printing,
    RegisterColumn,
)
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.vocabulary.headings import HEADING_SYNONYMS
from bot.plugins.spreadsheet_import.cells import RowParser, list_choice_spellings
from bot.plugins.spreadsheet_import.models import Import, Layout, ParsedList
from bot.plugins.spreadsheet_import.parser import parse_sheets
from bot.plugins.spreadsheet_import.reading.sheets import read_sheets
from bot.plugins.spreadsheet_import.repository import ImportRepository
from bot.plugins.spreadsheet_import.services import make_plan
from tests.plugins.spreadsheet_import.steps import (
    import_list,
    make_xlsx,
    paste_list,
    upload_spreadsheet,
)
from tests.support.labels import has_text, ru
from tests.support.steps.emails import email_text, link_email, open_email_world
from tests.support.steps.files import last_file, read_xlsx
from tests.support.steps.people import as_organiser, register_organisers
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

INN = "5499000018"
OTHER_INN = "5499000025"
COLUMNS = "SELECT name, kind, unit, is_yearly FROM register_columns ORDER BY id"
VALUES = """SELECT o.short_name, c.name, v.year, v.value FROM register_cells v
    JOIN organisations o ON o.id = v.organisation_id JOIN register_columns c ON c.id = v.column_id
    ORDER BY o.id, c.id, v.year"""
REVENUE = "Выручка, млн руб., 2025"
FIRST_LIST = f"Название;ИНН;{REVENUE}\nЛад;{INN};10\nЛуч;{OTHER_INN};20"
SHEET = (
    ("№ п/п", "Название", "Выручка за 2024 г. (млн руб.)", REVENUE, "Оплатил", "ОКВЭД", "Пусто"),
    (1, "ООО «Лад»", 1.125, "1 250,5", True, "32.50"),
    (2, "Луч", 0, 0.1 + 0.2, "нет", None),
    (None, "Итого", 1.125, 1250.8),
)


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    return world


async def list_values(world: World) -> list[str]:
    return [row[-1] for row in await world.rows(VALUES)]


async def read_tasks(world: World) -> str:
    return await world.says(ORGANISER, "/desk")


async def test_other_columns_are_kept_with_no_further_action(cluster: World) -> None:
    preview = await upload_spreadsheet(cluster, make_xlsx(*SHEET))
    assert "Новых столбцов: 3\nДобавится значений: 7" in preview
    assert "«Выручка, млн руб.» за 2024, 2025 годы" in preview
    assert await cluster.rows(COLUMNS) == []
    await cluster.presses(ORGANISER, ru("import-confirm"))
    assert await cluster.rows(COLUMNS) == [
        ("Выручка", "number", "млн руб.", 1),
        ("Оплатил", "yes_no", None, 0),
        ("ОКВЭД", "text", None, 0),
    ]
    assert await cluster.rows(VALUES) == [
        ("ООО «Лад»", "Выручка", 2024, "1.125"),
        ("ООО «Лад»", "Выручка", 2025, "1250.5"),
        ("ООО «Лад»", "Оплатил", 0, "yes"),
        ("ООО «Лад»", "ОКВЭД", 0, "32.50"),
        ("Луч", "Выручка", 2024, "0"),
        ("Луч", "Выручка", 2025, "0.3"),
        ("Луч", "Оплатил", 0, "no"),
    ]
    assert len(await cluster.rows("SELECT id FROM changes WHERE field LIKE 'cell:%'")) == 7
    assert ru("import-nothing-new") in await upload_spreadsheet(cluster, make_xlsx(*SHEET))


async def test_one_press_on_the_page_imports_without_them(cluster: World) -> None:
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/participants")
    await browser.presses(ru("directory-import"))
    await browser.fills(import_source=FIRST_LIST)
    await browser.presses(ru("import-confirm-without-columns"))
    assert await cluster.rows(COLUMNS) == []
    assert len(await cluster.rows("SELECT id FROM organisations")) == 2


async def test_one_column_is_left_out(cluster: World) -> None:
    await paste_list(cluster, "Название;Долг;Заметка\nЛад;5;звонить утром")
    await cluster.presses(ORGANISER, ru("import-are-participants"))  # a remark may be a milestone
    await cluster.presses(ORGANISER, f"{ru('import-column-leave-out')}: Долг", ru("import-confirm"))
    assert await cluster.rows(COLUMNS) == [("Заметка", "text", None, 0)]


@pytest.mark.parametrize(
    "text",
    [
        "Название;ВЫРУЧКА 2025 (млн ₽)\nЛад;11,5\nЛуч;",
        f"ИНН;Выручка за 2025 год\n{INN};11,5\n{OTHER_INN};—",
        f"Название;ФИО;{REVENUE}\nЛад;;11,5\nЛад;;11.50\nЛад;;\nЛуч;;нет данных",
    ],
)
async def test_a_known_column_is_filled_and_an_empty_cell_clears_nothing(
    cluster: World, text: str
) -> None:
    await import_list(cluster, FIRST_LIST)
    preview = await paste_list(cluster, text)
    assert "Заменится значений: 1\nБез изменений: 1" in preview
    assert "было 10, станет 11,5" in preview
    await cluster.presses(ORGANISER, ru("import-confirm"))
    assert await list_values(cluster) == ["11.5", "20"]


@pytest.mark.parametrize(
    ("text", "answers", "values"),
    [
        (
            "Все суммы в тысячах рублей;\nНазвание;Выручка 2025\nЛад;1500",
            ["convert"],
            ["1.5", "20"],
        ),
        ("Название;Выручка 2025\n;тыс. руб.\nЛад;1500", ["convert"], ["1.5", "20"]),
        ("Название;Выручка 2025;Ед. изм.\nЛад;1500;тыс. руб.", ["convert"], ["1.5", "20"]),
        ("Название;Выручка 2025\nЛад;1500\n* RUB thousand;", ["convert"], ["1.5", "20"]),
        ("Взносы в долларах;\nНазвание;Выручка 2025\nЛад;15", ["fill-as-is"], ["15", "20"]),
        ("В тыс. руб.;\nНазвание;Выручка\nЛад;1500", ["convert", "for-year"], ["10", "1.5", "20"]),
        ("Суммы в млн руб.;\nНазвание;Выручка 2025\nЛад;15", [], ["15", "20"]),
    ],
)
async def test_another_unit_outside_the_heading_is_asked_about(
    cluster: World, text: str, answers: list[str], values: list[str]
) -> None:
    await import_list(cluster, FIRST_LIST)
    preview = await paste_list(cluster, text)
    assert has_text(preview, "import-questions", count=1) == bool(answers)

    labels = [ru(f"import-column-{answer}", year="2026") for answer in answers]
    await cluster.presses(ORGANISER, *labels, ru("import-confirm"))
    assert [value for value in await list_values(cluster) if value != "тыс. руб."] == values


@pytest.mark.parametrize("note", ["тыс. руб.", "Все суммы в тысячах рублей"])
async def test_a_new_column_gets_the_unit_from_outside_its_heading(cluster: World, note: str):
    preview = await paste_list(cluster, f"{note};;\nНазвание;Выручка 2025;Доля\nЛад;1500;5%")
    assert has_text(preview, "import-questions", count=1)
    await cluster.presses_keys(ORGANISER, "import-column-take-unit", "import-confirm")

    await paste_list(cluster, "Название;Выручка 2026, млн руб.\nЛад;2")
    await cluster.presses_keys(ORGANISER, "import-column-convert", "import-confirm")
    assert sorted(await list_values(cluster)) == ["1500", "2000", "5"]


async def test_a_stated_unit_need_not_apply_to_a_new_column(cluster: World) -> None:
    await paste_list(cluster, "В тыс. руб.;\nНазвание;Станки\nЛад;15")
    await cluster.presses_keys(ORGANISER, "import-column-fill-as-is", "import-confirm")
    assert await cluster.rows("SELECT name, unit FROM register_columns") == [("Станки", None)]
    assert await list_values(cluster) == ["15"]


async def test_preview_says_who_would_get_a_vote_unasked(cluster: World) -> None:
    rows = [
        ("Название", ru(HEADING_TEXT_KEYS["cluster_role"]), "Статус", "ФИО"),
        ("Минпромторг", ru("cluster-role-authority"), "голосует", "Степной Эдуард"),
        ("Минздрав", ru("cluster-role-authority"), "", ""),
        ("ООО «Лад»", "", "", "Иванова Анна"),
        ("ООО «Лад»", "", "", "Петров Пётр"),
    ]
    await paste_list(cluster, "\n".join(map(";".join, rows)))

    shown = cluster.unfolded(ORGANISER)
    assert has_text(shown, "import-authorities-vote", count=1, names="Минпромторг")
    assert has_text(shown, "import-status-words", words="Статус: —")

    await cluster.presses(ORGANISER, ru("import-make-voters"))
    shown = cluster.unfolded(ORGANISER)
    assert has_text(shown, "import-further-voters", count=1, names="Петров Пётр")


async def test_preview_counts_the_votes_of_which_the_list_says_nothing(cluster: World) -> None:
    await paste_list(cluster, "Название;ФИО\nООО «Лад»;Иванова Анна")
    assert has_text(cluster.unfolded(ORGANISER), "import-vote-without-role", count=1)


async def test_preview_names_organisations_with_an_address_but_no_person(cluster: World):
    lines = ["Gamma Zed Quill zed@example.org", "ООО Лад, Анна Орлова, a@example.org", "АО Обь"]
    await paste_list(cluster, "\n".join(lines))

    assert has_text(cluster.unfolded(ORGANISER), "import-no-person-name", names="Gamma Zed Quill")


@pytest.mark.parametrize(
    ("title", "answer", "values"),
    [
        ("Выручка 2025, тыс. руб.", ru("import-column-convert"), ["1.5", "20"]),
        ("Выручка 2025, тыс. руб.", ru("import-column-separate"), ["10", "1500", "20"]),
        ("Выручка", ru("import-column-for-year", year="2026"), ["10", "1500", "20"]),
    ],
)
async def test_another_unit_or_a_missing_year_is_asked_about(
    cluster: World, title: str, answer: str, values: list[str]
) -> None:
    await import_list(cluster, FIRST_LIST)
    text = f"Название;{title}\nЛад;1500\nОбь;"
    await import_list(cluster, text)
    assert await list_values(cluster) == ["10", "20"]
    assert title in await read_tasks(cluster)

    await paste_list(cluster, text)
    await cluster.presses(ORGANISER, answer, ru("import-confirm"))
    assert await list_values(cluster) == values
    assert title not in await read_tasks(cluster)


async def test_one_answer_reads_all_ambiguous_numbers_of_a_column(cluster: World) -> None:
    await paste_list(cluster, "Название;Долг\nЛад;1,250\nЛуч;12,500\nОбь;7,5")
    await cluster.presses(ORGANISER, "1250", ru("import-confirm"))
    assert await list_values(cluster) == ["1250", "12500", "7.5"]


async def test_cells_in_another_unit_are_converted_once_staff_agree(cluster: World) -> None:
    await paste_list(cluster, "Название;Долг, руб.\nЛад;50 тыс\nЛуч;7,5 тыс.\nОбь;2 млн")
    await cluster.presses(ORGANISER, "50 000 руб.", ru("import-confirm"))
    assert await list_values(cluster) == ["50000", "7500"]


async def test_preview_says_that_an_empty_cell_clears_nothing(cluster: World) -> None:
    await import_list(cluster, FIRST_LIST)
    preview = await paste_list(cluster, f"Название;{REVENUE}\nЛад;10\nЛуч;")
    assert ru("import-values-kept", count=1) in preview


@pytest.mark.parametrize("rows", ["Лад;1,250", "Лад;12 тыс.", "Лад;много", "Лад;7\nЛад;8"])
async def test_an_unread_cell_is_a_task_until_it_is_filled(cluster: World, rows: str) -> None:
    await import_list(cluster, FIRST_LIST)
    for _ in range(2):
        preview = await paste_list(cluster, f"Название;{REVENUE}\n{rows}")
        assert "Не удалось прочитать 1 значение" in preview
        await cluster.presses(ORGANISER, ru("import-confirm"))
    assert await list_values(cluster) == ["10", "20"]
    assert (await read_tasks(cluster)).count(REVENUE) == 1
    await as_organiser(cluster, lambda r: services.set_values(r, {CellKey(1, 1, 2025): Decimal(7)}))
    assert REVENUE not in await read_tasks(cluster)


async def test_a_value_that_changed_since_the_preview_is_not_replaced_unseen(
    cluster: World,
) -> None:
    await import_list(cluster, FIRST_LIST)
    await paste_list(cluster, f"Название;{REVENUE}\nЛад;11")
    await as_organiser(cluster, lambda r: services.set_values(r, {CellKey(1, 1, 2025): Decimal(7)}))
    assert "было 7, станет 11" in await cluster.presses(ORGANISER, ru("import-confirm"))
    assert await list_values(cluster) == ["7", "20"]


async def test_a_list_that_was_read_without_its_other_columns_is_imported(cluster: World) -> None:
    await paste_list(cluster, FIRST_LIST)
    [(stored,)] = await cluster.rows("SELECT parsed FROM imports")
    fields = json.loads(stored)
    del fields["other_columns"]
    for entry in fields["entries"]:
        del entry["other_cells"]
    parsed = ParsedList.from_json(json.dumps(fields))

    def store_old_list(request: Request) -> None:
        pending = request.store.use(ImportRepository).find_of_person(request.actor.id)
        request.store.use(ImportRepository).save(replace(pending, parsed=parsed))

    await as_organiser(cluster, store_old_list)
    await cluster.presses(ORGANISER, ru("import-confirm"), ru("import-confirm"))
    assert len(await cluster.rows("SELECT id FROM organisations")) == 2


async def test_an_emailed_preview_has_no_values(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await register_organisers(world)
        browser = await telegram_user_browser(world, ORGANISER)
        await browser.opens("/participants")
        await browser.presses(ru("directory-import"))
        content = make_xlsx(("Название", "Долг"), ("Лад", "777,250"))
        await browser.attaches("list.xlsx", content=content)
        await link_email(world, ORGANISER)
        await world.settle()
        text = email_text(world.mail.received[-1][1])
        assert ru("import-show") in text
        assert "777" not in text.partition("http")[0]


async def test_export_has_every_year_as_numbers_and_comes_back_unchanged(cluster: World) -> None:
    await import_list(cluster, make_xlsx(*SHEET))
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, ru("directory-export"), ru("table-participants"))
    exported = last_file(cluster, ORGANISER)
    assert {tuple(row[-4:]) for row in read_xlsx(exported)} == {
        ("Выручка, млн руб., 2024", REVENUE, "Оплатил", "ОКВЭД"),
        (1.125, 1250.5, "да", "32.50"),
        (0, 0.3, "нет", ""),
    }
    assert ru("import-nothing-new") in await upload_spreadsheet(cluster, exported)
    assert ru("import-confirm") not in cluster.labels(ORGANISER)


AWKWARD_NAMES = (
    *("Город", "Статус", "Имя", "№", "Итого", "2025", "a@example.org", INN, "=1+1", "'=1+1"),
    *("Взнос", "Взнос, руб.", "Взнос, 2025", "Взнос (руб.)", "Взнос 2024", "Взнос, руб., 2025"),
    *("Телефон (свой столбец)", "Phone (own column)", "Телефон бухгалтерии", "Head office"),
)
BUILT_IN_NAMES = [synonym for synonyms in HEADING_SYNONYMS.values() for synonym in synonyms]
AWKWARD_VALUES: dict[ColumnKind, tuple[CellValue, ...]] = {
    ColumnKind.YES_NO: (True, False),
    ColumnKind.NUMBER: tuple(
        Decimal(digits)
        for digits in [
            "0",
            "1.125",
            "-1.125",
            "1250.5",
            "999999999999999",
            "0.000000000000001",
            "0.07",
            "2025",
        ]
    ),
    ColumnKind.TEXT: (
        *("=1+1", "'=1+1", '="7"', "007", "да", "1,250", "12345678.00", "#Н/Д", "нет данных"),
        *("то же", "Итого", "ООО «Обь»", "a@example.org", "+7 913 000-00-01", OTHER_INN, "я" * 500),
        *('a;"b', "<r>a</r>", "_x0041_", "<b>&amp;", "наблюдатель", "Орлова Анна"),
    ),
}


def fill_at_random(request: Request, chance: random.Random) -> None:
    repository = request.store.use(RegisterColumnRepository)
    for column in repository.list_all():
        repository.delete(column.id)
    for name in (*chance.sample(AWKWARD_NAMES, 10), *chance.sample(BUILT_IN_NAMES, 6)):
        if rules.find_by_name(repository.list_all(), name):
            continue
        kind = chance.choice(list(ColumnKind))
        unit = None
        if kind is ColumnKind.NUMBER:
            unit = chance.choice((None, "руб.", "%", "млн руб.", "койки (дневные), шт."))
        column = RegisterColumn(name=name, kind=kind, unit=unit, is_yearly=chance.random() < 0.5)
        column_id = services.add_column(request, column)
        share_filled = chance.choice((0, 0.5, 1))
        values = {}
        for organisation in request.store.organisations.list_all():
            for year in (2024, 2025) if column.is_yearly else (NO_YEAR,):
                if chance.random() < share_filled:
                    key = CellKey(column_id, organisation.id, year)
                    values[key] = chance.choice(AWKWARD_VALUES[kind])
        services.set_values(request, values, printing_limit=Printing.TOTAL_ONLY)


@pytest.mark.parametrize("language", Language)
async def test_any_export_is_imported_without_a_change(cluster: World, language: Language) -> None:
    await import_list(cluster, f"ООО «Лад», ИНН {INN}, Ким Ян, kim@l.ru; Ли Ян, li@l.ru\nАО «Луч»")

    def check(request: Request) -> None:
        for name in ("Лад", "ООО «Лад»", "АО «Луч»"):  # namesakes of the imported ones
            details = OrganisationDetails(short_name=name, full_name=name)
            add_organisation(request, details, OrganisationStatus.VOTES)
        parser = RowParser(list_choice_spellings(request.app.renderer.translator), "RU")
        for seed in range(12):
            fill_at_random(request, random.Random(f"{language} {seed}"))
            columns = request.store.use(RegisterColumnRepository).list_all()
            table = participants_table(request, language)
            for content in (render_xlsx(table), render_csv(table)):
                parsed = parse_sheets(read_sheets(content), Layout(), parser, own_columns=columns)
                pending = Import(1, 1, request.now, "file", [], Layout(), parsed, {}, 1)
                plan = make_plan(request, pending)
                assert len(parsed.other_columns) == len(table.header) - len(HEADING_SYNONYMS)
                assert (plan.columns.changes, plan.columns.unread) == ([], []), seed
                assert not plan.has_effect, seed
                assert not plan.columns.unanswered, seed

    await as_organiser(cluster, check)
