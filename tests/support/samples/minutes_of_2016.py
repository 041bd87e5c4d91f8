"""The minutes of July 2016: what the secretary writes in the chat, and what stood on paper."""

from __future__ import annotations

from datetime import date
from io import BytesIO

import docx
from babel.dates import format_date

from tests.support import users
from tests.support.samples.assembly_of_2016 import (
    AGENDA,
    MINUTES,
    assignments_on_paper,
    resolved_on_paper,
)
from tests.support.world import World

BACK = "ротокол"
"""What the buttons «Протокол» and «Проект протокола» have in common."""


async def as_on_paper(world: World) -> None:
    """Give what the paper gives, and word each item as it does."""
    boss, items = users.ORGANISER, AGENDA.splitlines()
    await world.presses(boss, "Исправить по пунктам", items[7][:20], "Дать поручение")
    lines = [" — ".join(given) for given in assignments_on_paper()]
    assert "Поручения записаны: 6" in await world.says(boss, "\n".join(lines))
    for number, (text, _) in resolved_on_paper().items():
        await world.presses(boss, BACK, "Исправить по пунктам", items[number - 1][:20])
        is_voted = "Формулировка решения" in world.labels(boss)
        await world.presses(boss, "Формулировка решения" if is_voted else "Решили")
        await world.says(boss, text)


def compare(minutes: str) -> None:
    """Compare the minutes with those on paper."""
    expected = MINUTES["expected"]
    voters, online = expected["registered_voting"], expected["online"]
    presence = f"{voters} (очно — {voters - online}, дистанционно — {online})"
    assert f"ПРОТОКОЛ № {MINUTES['number']} от 5 июля 2016 г." in minutes
    assert "10:00–12:30 (НСК)" in minutes
    assert f"Присутствовали участники с правом голоса: {presence}" in minutes
    assert f"{voters} из {expected['eligible']} участников с правом голоса (80 %)" in minutes
    assert "Кворум есть." in minutes
    for name in ("ЦКР НСО (демо)", "Минпромторг НСО (демо)", "Минэкономразвития НСО (демо)"):
        assert f"{name} — " in minutes.partition("Приглашённые без права голоса")[2]
    for number, (text, votes) in resolved_on_paper().items():
        course = minutes.partition(f"\n{number}. СЛУШАЛИ: ")[2].partition("СЛУШАЛИ: ")[0]
        title, speaker, _ = AGENDA.splitlines()[number - 1].split(" — ")
        assert course.startswith(f"{title} — {speaker}\n")
        assert f"РЕШИЛИ: {text}" in course
        assert votes in course
    for who, text, due in assignments_on_paper():
        day = format_date(date.fromisoformat(due), "d MMMM y 'г'.", locale="ru")
        assert f"{who}: {text} — до {day}" in minutes
    assert [annex for annex in MINUTES["annexes"] if annex not in minutes] == []


def compare_file(content: bytes) -> None:
    """Compare the file that everybody gets with the minutes on paper."""
    read = docx.Document(BytesIO(content))
    words = "\n".join(one.text for one in read.paragraphs).replace("\xa0", " ")
    rows = [[cell.text for cell in row.cells] for table in read.tables for row in table.rows]
    said = [[cell.replace("\xa0", " ") for cell in row] for row in rows]
    expected = MINUTES["expected"]
    voters, online = expected["registered_voting"], expected["online"]
    assert f"ПРОТОКОЛ № {MINUTES['number']} от 5 июля 2016 г." in words
    assert f"Зарегистрировано {voters} из {expected['eligible']} участников" in words
    assert f"очно — {voters - online}, дистанционно — {online}. Кворум имеется." in words
    for number, (text, votes) in resolved_on_paper().items():
        title, speaker, _ = AGENDA.splitlines()[number - 1].split(" — ")
        course = words.partition(f"СЛУШАЛИ: {title}\n")[2].partition("СЛУШАЛИ: ")[0]
        assert course.startswith(f"Докладчик: {speaker}\n")
        assert f"РЕШИЛИ: {text}" in course
        assert votes in course
    for who, text, due in assignments_on_paper():
        day = format_date(date.fromisoformat(due), "d MMMM y 'г'.", locale="ru")
        assert [text, who, day] in [row[1:] for row in said]
    for annex in MINUTES["annexes"]:
        number, title = annex.split(". ")
        assert f"\n{number}\nк протоколу № 1 от 5 июля 2016 г.\n{title}" in words
