"""A list of five thousand participants: read, checked and kept, beside plain calamine."""

from __future__ import annotations

import asyncio
import tempfile
import time
from io import BytesIO
from pathlib import Path

from python_calamine import CalamineWorkbook
from stdnum.ru import inn as checksum
from xlsxwriter import Workbook

from bot.admin import commands
from bot.core.workers.spreadsheet_process import parse_in_subprocess
from tests.support.world import settings_for

ROWS = 5_000
HEAD = (
    "Название",
    "Полное название",
    "ИНН",
    "ОГРН",
    "КПП",
    "Специализация",
    "Предложения",
    "Адрес",
    "Контактное лицо",
    "Должность",
    "Телефон",
    "Почта",
)


def seconds_for_list() -> tuple[float, float]:
    """Return how long the product takes from the file to the commit, and calamine to read it."""
    content = _book()
    with tempfile.TemporaryDirectory() as folder:
        began = time.perf_counter()
        listing = asyncio.run(parse_in_subprocess(content))
        done = commands.run_import_command(
            settings_for(Path(folder)), listing, update_existing=False
        )
        ours = time.perf_counter() - began
    if done["new"] != ROWS:
        raise AssertionError(done)
    began = time.perf_counter()
    CalamineWorkbook.from_filelike(BytesIO(content)).get_sheet_by_index(0).to_python()
    return ours, time.perf_counter() - began


def _book() -> bytes:
    drawn = BytesIO()
    with Workbook(drawn, {"in_memory": True}) as book:
        sheet = book.add_worksheet()
        sheet.write_row(0, 0, HEAD)
        for number in range(1, ROWS + 1):
            sheet.write_row(number, 0, _row(number))
    return drawn.getvalue()


def _row(number: int) -> tuple[str, ...]:
    begun, state = f"54{number:07}", f"11654{number:07}"
    return (
        f"ООО «Завод {number}»",
        f"Общество с ограниченной ответственностью «Завод {number}»",
        next(f"{begun}{last}" for last in range(10) if checksum.is_valid(f"{begun}{last}")),
        f"{state}{int(state) % 11 % 10}",
        "540101001",
        "Эндопротезы крупных суставов",
        "Серийное производство имплантатов из титановых сплавов",
        "630000, Новосибирская область, г. Новосибирск, ул. Примерная, д. 2",
        f"Иванова Анна {number}",
        "Главный инженер",
        "+7 383 000-00-01",
        f"name{number}@example.org",
    )
