"""A meeting of imported organisations, none of which ever opens the bot."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.address import email_address, telegram_address
from tests.support import users
from tests.support.steps import meetings
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.meeting_ballots import MEETING_START, open_check_in, wait_a_working_day
from tests.support.steps.meetings import docx_text
from tests.support.steps.people import open_organisation, start_and_consent
from tests.support.steps.spreadsheets import (
    latest_document,
    make_xlsx,
    read_xlsx,
    upload_spreadsheet,
)
from tests.support.web_client import PUBLIC_URL, FakeMailer, WebSite
from tests.support.world import World, make_settings

ORGANISER, CLERK, EMAIL = users.ORGANISER, users.COLLEAGUE, "secretary@example.org"
LAD, LUCH, MAYAK = NAMES = ("ООО «Лад»", "ООО «Луч»", "ООО «Маяк»")
ROWS = [(name, users.participant(number).inn) for number, name in enumerate(NAMES, 2)]
CHECK_IN_STEPS = (
    ("press", f"Отметить: {LAD}"),
    ("type", "Орлова Вера, директор", "Руководитель"),
    ("press", f"Отметить: {LUCH}"),
    ("type", "Громов Илья", "№ 7 от 01.03.2026"),
    ("press", "Записать гостя"),
    ("type", "Белова Нина, журналист"),
)
SCHEDULING_STEPS = (
    ("press", "Загрузить"),
    ("menu", "Собрания", "Созвать собрание"),
    ("type", meetings.TITLE, meetings.STARTS_AT),
    ("press", "Очно"),
    ("type", meetings.PLACE, "О создании кластера"),
    ("press", "Созвать собрание"),
)
OPEN_CARD = ("menu", "Собрания", meetings.TITLE)
OPEN_CONTROLS = (*OPEN_CARD, "Вести собрание")
OPENING_STEPS = ((*OPEN_CARD, "Открыть регистрацию"), *CHECK_IN_STEPS)
MOTION_STEPS = ((*OPEN_CONTROLS, "Голосовать"), ("type", "Создать кластер"))
ENTER_VOTES = (*OPEN_CONTROLS, "Голоса из зала", "Остальные (2)", "Да, внести голоса")
CLOSE_BALLOT = (*OPEN_CONTROLS, "Закрыть голосование")
CLOSE_MEETING = (*OPEN_CONTROLS, "Закрыть собрание", "Да, закрыть собрание")
APPROVAL_STEPS = (
    (*OPEN_CARD, "Протокол", "Утвердить протокол"),
    ("type", meetings.SIGNATORIES),
    ("press", "Да, утвердить"),
    ("menu", "Собрания", meetings.TITLE, "Протокол"),
)
MEETING_STEPS = (*OPENING_STEPS, *MOTION_STEPS, ENTER_VOTES, CLOSE_BALLOT, CLOSE_MEETING)
ATTENDANCE = (
    f"{LAD} — Орлова Вера, директор; очно; устав",
    f"{LUCH} — Громов Илья; очно; доверенность № 7 от 1 марта 2026 г.",
    "Гость — Белова Нина, журналист; очно",
    "Зарегистрировано 2 из 3",
)
DECISION = (
    "Создать кластер",
    "«за» — 2",
    "Решение принято",
    "Записано единолично",
    "Не удалось сразу известить",
)


@pytest.fixture
async def alone(tmp_path: Path) -> AsyncIterator[World]:
    """An empty cluster with a single organiser."""
    world = await World.open(make_settings(tmp_path, organisers=(telegram_address(ORGANISER),)))
    world.telegram.add_person("Ольга", person_id=ORGANISER)
    await start_and_consent(world, ORGANISER)
    yield world
    await world.close()


async def walk_chat(world: World, person: int, *steps: tuple[str, ...]) -> str:
    for action, *texts in steps:
        if action == "menu":
            await world.says(person, "/menu")
        await (world.says if action == "type" else world.presses)(person, *texts)
    return world.screen(person)


async def test_one_person_takes_a_list_to_approved_minutes_in_chat(alone: World) -> None:
    await upload_spreadsheet(alone, make_xlsx(("Название", "ИНН"), *ROWS))
    await walk_chat(alone, ORGANISER, *SCHEDULING_STEPS)
    alone.clock.current_time = MEETING_START
    await walk_chat(alone, ORGANISER, *MEETING_STEPS)
    await wait_a_working_day(alone)
    minutes = await walk_chat(alone, ORGANISER, *APPROVAL_STEPS)
    assert [line for line in (*ATTENDANCE, *DECISION) if line not in minutes] == []
    document = docx_text(latest_document(alone))
    for text in ("Орлова Вера", "доверенность № 7", "Белова Нина", *DECISION):
        assert text in document
    assert await alone.rows("SELECT COUNT(*) FROM people") == [(1,)], "nobody has gained access"
    await walk_chat(alone, ORGANISER, ("menu", "Таблицы Excel", "Голоса поимённо"))
    assert "по поднятой руке" in str(read_xlsx(latest_document(alone)))
    assert "Записано единолично" in str(read_xlsx(latest_document(alone)))


async def test_one_person_takes_a_list_to_approved_minutes_on_the_web(tmp_path: Path) -> None:
    settings = make_settings(tmp_path, organisers=(email_address(EMAIL),), public_url=PUBLIC_URL)
    world = await World.open(settings, mail=FakeMailer())
    site = WebSite(world)

    async def walk(*steps: tuple[str, ...]) -> None:
        for action, *texts in steps:
            if action == "menu":
                await web.opens("/")
            for step in texts:
                text = "Отметить" if step.startswith("Отметить:") else step  # the first such row
                world.clock.tick(seconds=2)
                labels = [item.label for item in (*web.forms, *web.links) if text in item.label]
                await (
                    web.writes(text)
                    if action == "type"
                    else web.presses(min(labels, key=len, default=text))
                )
                await world.settle()

    try:
        web = await site.new_client().logs_in(EMAIL)
        await walk(
            ("press", "Согласен(на)"),
            ("type", "Ольга Секретарёва"),
            ("menu", "Участники", "Загрузить"),
        )
        await web.attaches("list.xlsx", content=make_xlsx(("Название", "ИНН"), *ROWS))
        await world.settle()
        await web.reloads()
        assert "Проверяю список" not in web.text
        await walk(*SCHEDULING_STEPS[:2])
        await web.fills(
            meeting_title=meetings.TITLE,
            meeting_starts=meetings.STARTS_AT,
            meeting_form="in_person",
            meeting_place=meetings.PLACE,
            meeting_agenda="О создании кластера",
        )
        await web.presses("Созвать собрание")
        world.clock.current_time = MEETING_START
        web = await site.new_client().logs_in(EMAIL)
        await walk(*MEETING_STEPS)
        await wait_a_working_day(world)
        web = await site.new_client().logs_in(EMAIL)
        await walk(*APPROVAL_STEPS)
        assert [line for line in (*ATTENDANCE, *DECISION) if line not in web.text] == []
    finally:
        await world.close()


async def test_secretary_who_represents_nobody_runs_the_meeting(alone: World) -> None:
    await upload_spreadsheet(alone, make_xlsx(("Название", "ИНН"), *ROWS))
    await alone.presses(ORGANISER, "Загрузить")
    alone.telegram.add_person("Игорь", person_id=CLERK)
    await start_and_consent(alone, CLERK)
    await walk_chat(alone, ORGANISER, *SCHEDULING_STEPS[1:])
    await walk_chat(
        alone, ORGANISER, (*OPEN_CARD, "Кто ведёт собрание", "Назвать секретаря", "Игорь")
    )
    alone.clock.current_time = MEETING_START
    await walk_chat(alone, CLERK, *OPENING_STEPS)
    await walk_chat(alone, ORGANISER, *MOTION_STEPS)
    await walk_chat(alone, CLERK, ENTER_VOTES)
    await walk_chat(alone, ORGANISER, CLOSE_BALLOT)
    await walk_chat(alone, CLERK, CLOSE_MEETING)
    await wait_a_working_day(alone)
    minutes = await walk_chat(alone, ORGANISER, *APPROVAL_STEPS)
    assert [line for line in (*ATTENDANCE, *DECISION) if line not in minutes] == []


async def test_listed_contact_needs_a_valid_authority_and_stays_a_contact(alone: World) -> None:
    header = ("Название", "ИНН", "Контакт", "Роль представителя")
    row = (*ROWS[0], "Орлова Вера", "Контактное лицо")
    await upload_spreadsheet(alone, make_xlsx(header, row))
    await walk_chat(alone, ORGANISER, *SCHEDULING_STEPS)
    await open_check_in(alone)
    await alone.presses(ORGANISER, f"Отметить: {LAD}", "Орлова Вера")
    assert f"{LAD} — Орлова Вера" in alone.screen(ORGANISER)
    assert "Нужна дата доверенности" in await alone.says(ORGANISER, "№ 7")
    for dates in ("17.03.2026", "01.03.2026 до 15.03.2026"):
        assert "не действует" in await alone.says(ORGANISER, f"№ 7 от {dates}")
    roll = await alone.says(ORGANISER, "дов. б/н от 01.03.2026")
    assert "Записано: Орлова Вера; доверенность от 1 марта 2026" in roll
    assert "Зарегистрировано 1 из 1" in roll
    assert await alone.rows("SELECT role FROM listings") == [("contact",)]


async def test_substitute_observer_and_guest_on_the_roll_and_the_sheet(world: World) -> None:
    await meetings.set_up_members(world)
    await meetings.schedule_meeting(world)
    await open_check_in(world)
    await world.presses(ORGANISER, "Отметить: Минпромторг")
    await world.presses(meetings.REPRESENTATIVES[meetings.CERAMICS], "Я на месте")
    world.clock.tick(minutes=1)
    await world.settle()
    assert "Зарегистрировано 1 из 2" in world.screen(ORGANISER), "the roll is still live"
    roll = await walk_chat(
        world,
        ORGANISER,
        ("press", "Пришёл другой человек"),
        ("type", "Громов Илья"),
        ("press", "Записать гостя"),
        ("type", "Белова Нона"),
        ("press", "Снять отметку: Белова Нона", "Записать гостя"),
        ("type", "Белова Нина"),
    )
    assert "Зарегистрировано 1 из 2" in roll
    await world.presses(ORGANISER, "Отметить: ООО «Обь-Имплант»", "Пришёл другой человек")
    assert "одного человека" in await world.says(ORGANISER, "Орлова Вера\nЧернов Иван")
    assert "«Обь-Имплант» — Орлова Вера" in await world.says(ORGANISER, "Орлова Вера")
    assert "Зарегистрировано 2 из 2" in await world.says(ORGANISER, "Руководитель")
    await walk_chat(world, ORGANISER, (*OPEN_CARD, "Кто придёт", "Лист для подписей"))
    file_id = world.messages(ORGANISER)[-1]["document"]["file_id"]
    sheet = meetings.docx_text(world.telegram.find_file(file_id).content)
    for line in ("«Обь-Имплант»Орлова Вера", "(демо)Громов Илья", "ГостьБелова Нина"):
        assert line in sheet
    assert "Нона" not in sheet


async def test_replaced_person_stays_in_the_minutes(alone: World) -> None:
    header = ("Название", "Контакт", "Должность", "Почта")
    await upload_spreadsheet(alone, make_xlsx(header, (LAD, "Орлова Вера", "Директор", "v@lad.ru")))
    await walk_chat(alone, ORGANISER, *SCHEDULING_STEPS)
    await open_check_in(alone)
    roll = await alone.presses(ORGANISER, f"Отметить: {LAD}")
    assert "Орлова Вера" in roll
    await open_organisation(alone, LAD, "Орлова Вера", "Заменить")
    await alone.says(ORGANISER, "Громов Илья, gromov@lad.ru")
    minutes = await walk_chat(
        alone, ORGANISER, ("press", "Заменить"), CLOSE_MEETING, *APPROVAL_STEPS
    )
    assert f"{LAD} — Орлова Вера, Директор" in minutes
    current = await alone.rows("SELECT name, email FROM current_listings")
    assert current == [("Громов Илья", "gromov@lad.ru")]


async def test_person_who_accepts_an_invitation_stays_in_the_minutes(alone: World) -> None:
    header = ("Название", "Контакт", "Должность", "Почта", "Телефон")
    row = (LAD, "Орлова Вера", "Директор", "v@lad.ru", "+79130000001")
    await upload_spreadsheet(alone, make_xlsx(header, row))
    await walk_chat(alone, ORGANISER, *SCHEDULING_STEPS)
    await open_check_in(alone)
    await alone.presses(ORGANISER, f"Отметить: {LAD}")
    alone.telegram.add_person("Вера", person_id=CLERK)
    invitation = await open_organisation(alone, LAD, "Орлова Вера", "Приглашение")
    await alone.starts(CLERK, extract_invitation_code(invitation))
    await alone.presses(CLERK, "Согласен(на)", "Да, это я")
    assert LAD in await alone.says(CLERK, "/organisation")
    assert f"{LAD} — Орлова Вера, Директор" in await walk_chat(
        alone, ORGANISER, CLOSE_MEETING, *APPROVAL_STEPS
    )


async def test_sign_in_sheet_names_contacts_and_has_spare_rows(alone: World) -> None:
    await upload_spreadsheet(alone, make_xlsx(("Название", "Контакт"), (LAD, "Орлова Вера")))
    await walk_chat(alone, ORGANISER, *SCHEDULING_STEPS, (*OPEN_CARD, "Кто придёт"))
    await alone.presses(ORGANISER, "Лист для подписей")
    sheet = docx_text(latest_document(alone))
    assert f"{LAD}Орлова Вера" in sheet
    assert "12345" in "".join(sheet.split()), "numbered rows with nothing else in them"


async def test_only_the_roll_has_row_buttons_during_check_in(alone: World) -> None:
    await upload_spreadsheet(alone, make_xlsx(("Название",), (LAD,)))
    await walk_chat(alone, ORGANISER, *SCHEDULING_STEPS, (*OPEN_CARD, "Кто придёт"))
    assert f"Записать ответ: {LAD}" in alone.labels(ORGANISER)
    await open_check_in(alone)
    await walk_chat(alone, ORGANISER, (*OPEN_CARD, "Кто придёт"))
    assert LAD not in str(alone.labels(ORGANISER))
