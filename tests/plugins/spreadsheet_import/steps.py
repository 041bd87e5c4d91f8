"""Helpers that build, upload and read spreadsheets of participants."""

from __future__ import annotations

from io import BytesIO
from typing import Any

from xlsxwriter import Workbook

from bot.sandbox.demo.cluster import DemoParticipant
from tests.support import users
from tests.support.labels import ru
from tests.support.world import START_TIME, World

XLSX_MIME = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
HEADER_ROW = (
    "№",
    "Наименование",
    "ИНН\nорганизации",
    "Контакт",
    "тел.",
    "E-mail",
    "Адрес",
    "Примечание",
)


def participant_row(participant: DemoParticipant, **overrides: str) -> tuple[Any, ...]:
    """Return a row with the INN as a number, the way Excel stores it.

    `overrides` may set `inn`, `phone` and `address`.
    """
    values = {
        "inn": participant.inn,
        "phone": participant.phone,
        "address": participant.address,
    } | overrides
    return (
        1,
        participant.short_name,
        int(values["inn"]),
        "Иванова Анна",
        values["phone"],
        participant.email,
        values["address"],
    )


def make_xlsx(*rows: tuple[Any, ...], **other_sheets: list[tuple[Any, ...]]) -> bytes:
    buffer = BytesIO()
    with Workbook(buffer, {"in_memory": True, "strings_to_formulas": False}) as workbook:
        workbook.set_properties({"created": START_TIME})  # equal rows give equal bytes
        for name, sheet_rows in {"Лист1": list(rows), **other_sheets}.items():
            sheet = workbook.add_worksheet(name)
            for number, cells in enumerate(sheet_rows):
                sheet.write_row(number, 0, cells)
    return buffer.getvalue()


def participants_xlsx(*numbers: int) -> bytes:
    """Return a workbook with a title, a header and these demo organisations."""
    rows = [participant_row(users.participant(number)) for number in numbers]
    return make_xlsx(("Участники кластера",), HEADER_ROW, *rows)


async def send_spreadsheet(world: World, content: bytes, *, person: int = users.ORGANISER) -> str:
    """Send a workbook to the bot and return the reply."""
    return await world.sends_file(person, "Список.XLSX", content, mime=XLSX_MIME)


async def upload_spreadsheet(world: World, content: bytes, *, person: int = users.ORGANISER) -> str:
    """Send a workbook outside any form, have it read as participants, and return the reply."""
    await send_spreadsheet(world, content, person=person)
    return await world.presses(person, ru("organisation-add-typed"))


async def paste_list(world: World, text: str, *, person: int = users.ORGANISER) -> str:
    """Paste a list into the import form and return the preview."""
    await world.says(person, "/participants")
    await world.presses(person, ru("directory-import"))
    return await world.says(person, text)


async def import_list(world: World, content: bytes | str, *, person: int = users.ORGANISER) -> str:
    """Import a workbook or a text with the defaults and return the result."""
    if isinstance(content, bytes):
        await upload_spreadsheet(world, content, person=person)
    else:
        await paste_list(world, content, person=person)
    return await world.presses(person, ru("import-confirm"))
