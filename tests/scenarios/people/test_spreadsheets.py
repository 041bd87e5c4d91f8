"""Importing participants from spreadsheets and exporting tables."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest

from bot.people.organisations.views import source_text
from bot.sandbox.demo.cluster import start_and_consent
from bot.ui.i18n import Language
from tests.support import users
from tests.support.steps.ballots import VOTER_BASE, add_voters, cast_vote, open_ballot
from tests.support.steps.people import (
    admit_organisation,
    download_personal_data,
    register_organisers,
    skip_founding,
)
from tests.support.steps.roadmap import ASSEMBLY_TIME, create_roadmap
from tests.support.steps.spreadsheets import (
    HEADER_ROW,
    latest_document,
    make_xlsx,
    participant_row,
    participants_xlsx,
    read_xlsx,
    upload_spreadsheet,
)
from tests.support.world import World

ORGANISER, SECOND_ORGANISER = users.ORGANISER, users.SECOND_ORGANISER
MAKER = 2


@pytest.fixture
async def cluster(world: World) -> World:
    """A cluster with only two organisers."""
    await register_organisers(world)
    return world


async def test_import_and_export_round_trip(cluster: World) -> None:
    await skip_founding(cluster)
    await cluster.says(ORGANISER, "/participants")
    assert "Пришлите список участников" in await cluster.presses(ORGANISER, "Загрузить из Excel")
    reply = await upload_spreadsheet(
        cluster,
        make_xlsx(
            HEADER_ROW,
            participant_row(users.participant(2), inn="5499000026"),
            participant_row(users.participant(3)),
            participant_row(users.participant(4), phone="12"),
            (4, "", *participant_row(users.participant(5))[2:]),
        ),
    )
    assert "ошибка в 1 строке" in reply
    assert "Можно загрузить без этих ячеек" in reply
    assert "строка 2, ООО «Обь-Имплант» · ИНН «5499000026»: опечатка" in reply
    assert "строка 4, ООО «КардиоПротез-Н» · Телефон «12»: нужен номер с кодом города" in reply
    assert "строка 5, без названия · Краткое название: впишите название" in reply
    assert await cluster.rows("SELECT * FROM organisations") == []

    reply = await upload_spreadsheet(cluster, participants_xlsx(2, 3, 4, 5))
    assert "Новых организаций: 4. Отличаются от карточек: 0" in reply
    assert "• ООО «Обь-Имплант» · 5499000025" in reply
    assert "• столбец 1: №\n• столбец 8: Примечание" in reply
    reply = await cluster.presses(ORGANISER, "Загрузить новые (4)")
    assert "Новых участников: 4" in reply
    assert await cluster.rows("SELECT COUNT(*) FROM organisations WHERE votes = 1") == [(0,)]
    receipt = await cluster.presses(SECOND_ORGANISER, "Дать голос всем (4)")
    for reply in (receipt, cluster.screen(ORGANISER)):
        assert "Его получили 4 организации" in reply
    assert "• ООО «Обь-Имплант»" in cluster.screen(ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM organisations WHERE votes = 1") == [(4,)]

    await cluster.says(ORGANISER, "/participants")
    card = await cluster.presses(ORGANISER, "ООО «Обь-Имплант»", "Иванова Анна")
    assert "Иванова Анна" in card
    assert "из списка, загруженного 2 марта 2026 г., Ольга Секретарёва" in card
    assert "Сообщения" not in card, "a contact who has not joined is not unreachable"
    [(source,)] = await cluster.rows(
        "SELECT DISTINCT source FROM representatives WHERE source <> ''"
    )
    english = cluster.app.context.renderer.translator.to_plain_text(
        source_text(str(source)), Language.EN
    )
    assert english == "from a list imported on 2 March 2026"

    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, "Скачать в Excel", "Участники")
    exported = latest_document(cluster)
    assert "5499000025" in [line[2] for line in read_xlsx(exported)]
    before = await cluster.rows("SELECT * FROM organisations")
    assert "Без изменений: 4" in await upload_spreadsheet(cluster, exported)
    assert "Загрузить" not in " ".join(cluster.labels(ORGANISER))
    assert await cluster.rows("SELECT * FROM organisations") == before


async def test_cards_are_updated_only_on_request_and_with_notice(cluster: World) -> None:
    await admit_organisation(cluster, users.participant(MAKER))
    changed_row = participant_row(users.participant(MAKER), address="г. Омск, ул. Новая, д. 1")
    sheet = make_xlsx(HEADER_ROW, changed_row, participant_row(users.participant(3)))
    reply = await upload_spreadsheet(cluster, sheet)
    assert "Адрес: 630000, Новосибирская область" in reply
    assert "→ г. Омск, ул. Новая, д. 1" in reply
    await cluster.presses(ORGANISER, "Загрузить новые (1)")
    assert "Омск" not in str(await cluster.rows("SELECT address FROM organisations"))

    assert "Новых организаций: 0. Отличаются от карточек: 1" in await upload_spreadsheet(
        cluster, sheet
    )
    await cluster.presses(ORGANISER, "Обновить карточки (1)")
    assert "Омск" in str(await cluster.rows("SELECT address FROM organisations"))
    notice = cluster.screen(users.APPLICANT)
    assert "Организатор обновил карточку вашей организации" in notice
    assert "г. Омск" in notice
    assert "Без изменений: 2" in await upload_spreadsheet(cluster, sheet)


async def test_long_validation_report_is_offered_as_a_file(cluster: World) -> None:
    rows = [participant_row(users.participant(number), phone="12") for number in range(1, 15)]
    assert "Страница 1 из 2" in await upload_spreadsheet(cluster, make_xlsx(HEADER_ROW, *rows))
    await cluster.presses(ORGANISER, "Вся проверка файлом")
    assert [row[2] for row in read_xlsx(latest_document(cluster))].count("Телефон") == 14
    assert read_xlsx(latest_document(cluster))[1][2:] == [
        "Телефон",
        "12",
        "нужен номер с кодом города",
    ]
    assert users.participant(14).short_name in await upload_spreadsheet(
        cluster, participants_xlsx(*range(1, 15))
    )
    await cluster.presses(ORGANISER, "Вся проверка файлом")
    assert [row[2] for row in read_xlsx(latest_document(cluster))].count("Новая организация") == 14
    assert "Список не загружен" in await cluster.presses(ORGANISER, "Не загружать")


async def test_members_and_strangers_cannot_import_or_export(cluster: World) -> None:
    await admit_organisation(cluster, users.participant(MAKER))
    await start_and_consent(cluster, users.COLLEAGUE)
    await upload_spreadsheet(cluster, participants_xlsx(3))
    [(upload_id, state)] = await cluster.rows("SELECT id, state FROM uploads")
    assert state == "read"
    for person in (users.APPLICANT, users.COLLEAGUE, users.STRANGER):
        await upload_spreadsheet(cluster, participants_xlsx(4), person=person)
        message_id = cluster.messages(person)[-1]["message_id"]
        for data in (
            f"ve:{upload_id}:0:x",
            f"vc:{upload_id}",
            f"vd:{upload_id}",
            "va",
            "vb",
            "vi",
            "vj:tasks",
        ):
            cluster.telegram.press(person, message_id, data)
        await cluster.settle()
        assert "ООО «Приобская биокерамика»" not in str(cluster.messages(person))
        assert not any(message.get("document") for message in cluster.messages(person))
    assert await cluster.rows("SELECT id, state FROM uploads") == [(upload_id, "read")]
    assert await cluster.rows("SELECT COUNT(*) FROM organisations") == [(1,)]


async def test_upload_and_its_preview_survive_restarts(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def skip_parsing() -> None:
        """Simulate a process that exits before parsing the upload."""

    monkeypatch.setattr(cluster.app.upload_reader, "read_pending", skip_parsing)
    assert "Проверяю список" in await upload_spreadsheet(cluster, participants_xlsx(2, 3))
    restarted = await cluster.restart()
    await restarted.settle()
    assert "Новых организаций: 2" in restarted.screen(ORGANISER)
    restarted_twice = await restarted.restart()
    assert "Новых участников: 2" in await restarted_twice.presses(ORGANISER, "Загрузить новые (2)")
    await restarted_twice.app.close()


async def test_concurrent_imports_create_no_duplicates(cluster: World) -> None:
    for person in (ORGANISER, SECOND_ORGANISER):
        await upload_spreadsheet(cluster, participants_xlsx(2, 3), person=person)
    for person in (ORGANISER, SECOND_ORGANISER):
        message_id = cluster.messages(person)[-1]["message_id"]
        for _ in range(2):
            cluster.telegram.press_label(person, message_id, "Загрузить новые (2)")
    await cluster.settle()
    assert await cluster.rows("SELECT COUNT(*) FROM organisations") == [(2,)]
    assert await cluster.rows("SELECT COUNT(*) FROM proposals") == [(2,)]
    transcripts = [str(cluster.messages(person)) for person in (ORGANISER, SECOND_ORGANISER)]
    assert sum("Новых участников: 2" in transcript for transcript in transcripts) == 1
    assert sum("Без изменений: 2" in transcript for transcript in transcripts) == 1


@pytest.mark.parametrize(
    ("content", "error"),
    [
        (b"PK\x03\x04" + bytes(100), "Файл не читается"),
        (b"\xd0\xcf\x11\xe0" + "EncryptedPackage".encode("utf-16-le"), "Файл защищён паролем"),
    ],
)
async def test_unreadable_file_is_explained(cluster: World, content: bytes, error: str) -> None:
    assert error in await upload_spreadsheet(cluster, content)
    assert "Скачать образец" in cluster.labels(ORGANISER)


async def test_formula_is_imported_and_exported_as_text(cluster: World) -> None:
    name = "=cmd|' /C calc'!A0"
    sheet = f"Название;ИНН\r\n{name};{users.participant(2).inn}\r\n".encode("cp1251")
    await upload_spreadsheet(cluster, sheet, name="список.csv")
    await cluster.presses(ORGANISER, "Загрузить новые (1)")
    await cluster.says(ORGANISER, "/menu")
    await cluster.presses(ORGANISER, "Таблицы Excel", "Участники")
    assert read_xlsx(latest_document(cluster))[1][0] == name


async def test_template_example_row_is_not_imported(cluster: World) -> None:
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, "Загрузить из Excel", "Скачать образец")
    template = latest_document(cluster)
    assert read_xlsx(template)[0][:3] == ["Краткое название", "Полное название", "ИНН"]
    assert "В файле нет ни одной организации" in await upload_spreadsheet(cluster, template)


async def export_rows(world: World, name: str) -> list[list[Any]]:
    """Download the named table and return its rows without the header."""
    await world.says(ORGANISER, "/participants")
    await world.presses(ORGANISER, "Скачать в Excel", name)
    return read_xlsx(latest_document(world))[1:]


async def test_exports_list_representatives_tasks_and_decisions(world: World) -> None:
    await add_voters(world, 2, 3)
    await open_ballot(world)
    people = await export_rows(world, "Представители")
    assert [line[:3] for line in people] == [
        ["ООО «Обь-Имплант»", "5499000025", "Человек 502"],
        ["ООО «Приобская биокерамика»", "5499000032", "Человек 503"],
    ]
    await cast_vote(world, VOTER_BASE + 3, "За")
    [task] = await export_rows(world, "Открытые задачи")
    assert task[0] == "ООО «Обь-Имплант»"
    assert "Проголосовать от имени организации ООО «Обь-Имплант»" in task[1]
    assert f"{task[2]:%d.%m.%Y %H:%M}" == "06.03.2026 18:00"
    assert task[3:6] == people[0][2:5]
    await cast_vote(world, VOTER_BASE + 2, "За")
    world.clock.tick(days=5)
    await world.settle()
    [decision] = await export_rows(world, "Решения")
    assert decision[:3] == ["1", date(2026, 3, 6), "Соглашение об участии"]


async def test_task_export_includes_milestones(world: World) -> None:
    world.clock.current_time = ASSEMBLY_TIME
    await create_roadmap(world)
    tasks = await export_rows(world, "Открытые задачи")
    assert len([line for line in tasks if "веха" in str(line[1]).lower()]) > 5


async def test_erasure_removes_the_importers_name_from_cards(
    cluster: World,
) -> None:
    await upload_spreadsheet(cluster, participants_xlsx(MAKER))
    await cluster.presses(ORGANISER, "Загрузить новые (1)")
    assert "Списки участников, которые вы присылали" in await download_personal_data(
        cluster, ORGANISER
    )
    await cluster.says(ORGANISER, "/forget")
    await cluster.presses(ORGANISER, "Да, стереть")
    await cluster.says(SECOND_ORGANISER, "/participants")
    card = await cluster.presses(SECOND_ORGANISER, "ООО «Обь-Имплант»", "Иванова Анна")
    assert "из списка, загруженного 2 марта 2026 г." in card
    assert "Секретарёва" not in card


async def test_import_receipt_is_short_even_with_errors_and_pending_votes(cluster: World) -> None:
    await skip_founding(cluster)
    table = "Организация;Телефон\nАльфа;12\nБета;"
    await upload_spreadsheet(cluster, table.encode(), name="list.csv")
    receipt = await cluster.presses(ORGANISER, "Загрузить новые")

    assert "время на возражения" in receipt
    assert "Ошибки — в файле" in receipt
    assert sum(word[0].isalpha() for word in receipt.split()) <= 25
