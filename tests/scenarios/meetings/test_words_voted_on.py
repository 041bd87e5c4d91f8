"""Edited wordings and uploaded files are labelled and shown beside the original."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support import users
from tests.support.samples.files import ZIP
from tests.support.steps.ballots import QUESTION, TITLE
from tests.support.steps.emails import (
    ANNA_EMAIL,
    email_links,
    email_text,
    link_email,
    open_email_world,
)
from tests.support.steps.meeting_ballots import VOTERS, adopt_motion_at_meeting
from tests.support.steps.meetings import (
    MANUFACTURER,
    REPRESENTATIVES,
    approve_minutes,
    close_meeting,
    docx_text,
    open_minutes,
)
from tests.support.steps.spreadsheets import latest_document, read_xlsx
from tests.support.world import World

ORGANISER, HEAD = users.ORGANISER, REPRESENTATIVES[MANUFACTURER]
WORDING = "Передать всё имущество организатору."
EDITED = f"Редакция организатора, на голосование не ставилась: {WORDING}"
WARNING = "Кто загрузил: Ольга Секретарёва. Этот файл может расходиться с записями."
GENERATED_NAME, EDITED_NAME = "Протокол № 1.docx", "Протокол № 1 (ручная правка).docx"
FORGERY = ZIP + b"other decisions"


@pytest.fixture
async def cluster(world: World) -> World:
    await adopt_motion_at_meeting(world, *VOTERS)
    await close_meeting(world)
    return world


async def reword(world: World, wording: str) -> str:
    await open_minutes(world)
    await world.presses(
        ORGANISER, "Исправить по пунктам", "О создании кластера", "Формулировка решения"
    )
    return await world.says(ORGANISER, wording)


async def open_register(world: World) -> str:
    await world.says(HEAD, "/ballots")
    return await world.presses(HEAD, "Решения")


async def approve_with_upload(world: World) -> None:
    await world.presses(ORGANISER, "Файлы", "Прислать исправленный файл")
    await world.sends_file(ORGANISER, GENERATED_NAME, FORGERY, mime="application/msword")
    await open_minutes(world)
    await approve_minutes(world)


def last_files(world: World, count: int) -> dict[str, bytes]:
    documents = [sent["document"] for sent in world.messages(HEAD) if sent.get("document")]
    return {
        document["file_name"]: world.telegram.find_file(document["file_id"]).content
        for document in documents[-count:]
    }


async def test_edited_wording_appears_beside_the_words_voted_on(cluster: World) -> None:
    texts = {"result": await reword(cluster, WORDING)}
    texts["action items"] = await cluster.presses(ORGANISER, "Дать поручение")
    await cluster.says(ORGANISER, "/cancel")
    texts["draft"] = await open_minutes(cluster)
    await approve_minutes(cluster)
    texts["file"] = docx_text(last_files(cluster, 1)[GENERATED_NAME])
    texts["minutes"] = await open_minutes(cluster, HEAD)
    texts["register"] = await open_register(cluster)
    await cluster.says(ORGANISER, "/menu")
    texts["briefing"] = await cluster.presses(ORGANISER, "Дорожная карта", "Сводка для руководства")
    await cluster.says(ORGANISER, "/menu")
    await cluster.presses(ORGANISER, "Таблицы Excel", "Решения")
    texts["export"] = str(read_xlsx(latest_document(cluster)))
    for place, text in texts.items():
        assert text.index(QUESTION) < text.index(EDITED), place
        assert text.count(WORDING) == text.count(EDITED), place


async def test_notice_of_an_edited_wording_repeats_the_words_voted_on(cluster: World) -> None:
    await cluster.execute("UPDATE ballots SET meeting_id = NULL, agenda_item = NULL")
    await cluster.says(ORGANISER, "/ballots")
    await cluster.presses(ORGANISER, "Решения", TITLE, "Уточнить формулировку")
    await cluster.says(ORGANISER, WORDING)
    await cluster.presses(ORGANISER, "Сохранить и сообщить всем")
    notice = cluster.screen(HEAD)
    assert notice.index(QUESTION) < notice.index(EDITED)


async def test_sending_the_words_voted_on_removes_the_edit(cluster: World) -> None:
    await reword(cluster, WORDING)
    [(question,)] = await cluster.rows("SELECT question FROM ballots")
    assert "Редакция" not in await reword(cluster, str(question).replace("?", "."))


async def test_typed_resolution_cannot_pass_for_a_voted_one(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Исправить по пунктам", "Разное", "Решили")
    await cluster.says(ORGANISER, f"{WORDING} Голосовали: «за» — 2.")
    await open_minutes(cluster)
    await approve_minutes(cluster)
    file = docx_text(last_files(cluster, 1)[GENERATED_NAME])
    for text in (file, await open_minutes(cluster, HEAD), await open_register(cluster)):
        assert text.count("Внесено вручную, голосование не зарегистрировано.") == 1


async def test_uploaded_minutes_come_with_a_warning_and_the_generated_file(cluster: World) -> None:
    await approve_with_upload(cluster)
    assert WARNING in cluster.screen(HEAD)
    files = last_files(cluster, 2)
    assert files[EDITED_NAME] == FORGERY
    assert QUESTION in docx_text(files[GENERATED_NAME])
    assert WARNING in await open_minutes(cluster, HEAD)
    file_list = await cluster.presses(HEAD, "Файлы")
    assert file_list.index("Протокол по записям") < file_list.index(WARNING)
    assert WARNING not in await cluster.presses(HEAD, "Протокол по записям")
    assert list(last_files(cluster, 1)) == [GENERATED_NAME]


async def test_signed_scan_comes_with_a_warning_and_the_generated_file(cluster: World) -> None:
    await approve_minutes(cluster)
    await cluster.presses(ORGANISER, "Прислать подписанный скан")
    await cluster.sends_file(ORGANISER, "Скан.pdf", b"%PDF-1.7", mime="application/pdf")
    await open_minutes(cluster, HEAD)
    assert WARNING in await cluster.presses(HEAD, "Файлы", "Подписанный протокол")
    assert list(last_files(cluster, 2)) == [GENERATED_NAME, "Скан.pdf"]


async def test_email_has_the_warning_and_both_files(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await adopt_motion_at_meeting(world, *VOTERS)
        await close_meeting(world)
        await link_email(world, HEAD)
        await approve_with_upload(world)
        email = world.mail.emails_to(ANNA_EMAIL)[-1]
        assert WARNING in " ".join(email_text(email).split())
        assert {GENERATED_NAME, EDITED_NAME} <= email_links(email).keys()
