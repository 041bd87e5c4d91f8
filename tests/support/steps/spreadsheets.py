"""Spreadsheets of participants, as a secretary sends them and takes them away."""

from __future__ import annotations

from io import BytesIO
from typing import Any

from python_calamine import CalamineWorkbook
from xlsxwriter import Workbook

from bot.sandbox.demo.cluster import Participant
from tests.support import users
from tests.support.world import World

XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
HEAD = ("№", "Наименование", "ИНН\nорганизации", "Контакт", "тел.", "E-mail", "Адрес", "Примечание")


def row(who: Participant, **other: str) -> tuple[Any, ...]:
    """Return a row as offices write it: the ИНН is a number for Excel."""
    said = {"inn": who.inn, "phone": who.phone, "address": who.address} | other
    contact = f"Иванова Анна, {who.inn[-4:]}"
    return (1, who.short_name, int(said["inn"]), contact, said["phone"], who.email, said["address"])


def book(*rows: tuple[Any, ...]) -> bytes:
    drawn = BytesIO()
    with Workbook(drawn, {"in_memory": True, "strings_to_formulas": False}) as made:
        sheet = made.add_worksheet("Лист1")
        for number, cells in enumerate(rows):
            sheet.write_row(number, 0, cells)
    return drawn.getvalue()


def the_list(*numbers: int) -> bytes:
    """Return a list of participants of the cast below a title."""
    rows = [row(users.participant(number)) for number in numbers]
    return book(("Участники кластера",), HEAD, *rows)


async def send(
    world: World, content: bytes, *, person: int = users.ORGANISER, name: str = "Список.XLSX"
) -> str:
    return await world.sends_file(person, name, content, mime=XLSX)


def taken(world: World, person: int = users.ORGANISER) -> bytes:
    """Return the file that came last."""
    held = next(m["document"] for m in world.messages(person)[::-1] if m.get("document"))
    return world.telegram.find_file(held["file_id"]).content


def cells(content: bytes) -> list[list[Any]]:
    return CalamineWorkbook.from_filelike(BytesIO(content)).get_sheet_by_index(0).to_python()
