"""Approving minutes, uploading corrected and signed files, and publishing errata."""

from __future__ import annotations

from hashlib import sha256

import pytest

from tests.support import users
from tests.support.samples.files import ZIP, file_content
from tests.support.steps.meeting_ballots import VOTERS, adopt_motion_at_meeting, open_check_in
from tests.support.steps.meetings import (
    MANUFACTURER,
    REPRESENTATIVES,
    SIGNATORIES,
    approve_minutes,
    close_meeting,
    message_texts,
    open_meeting_controls,
    open_minutes,
    schedule_meeting,
    set_up_members,
)
from tests.support.world import World

ORGANISER, SECOND_ORGANISER, HEAD = (
    users.ORGANISER,
    users.SECOND_ORGANISER,
    REPRESENTATIVES[MANUFACTURER],
)
DOCX_MIME = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
LAST_JOURNAL_ENTRY_SQL = "SELECT entry FROM journal ORDER BY id DESC LIMIT 1"


@pytest.fixture
async def cluster(world: World) -> World:
    """An open meeting at which one motion was adopted."""
    await adopt_motion_at_meeting(world, *VOTERS)
    return world


async def test_approval_offers_scan_upload_and_asks_for_each_meetings_chair(cluster: World) -> None:
    await open_meeting_controls(cluster)
    await cluster.presses(
        ORGANISER, "Закрыть собрание", "Да, закрыть собрание", "Утвердить протокол"
    )
    confirmation = await cluster.says(ORGANISER, "Сидоров П. П., генеральный директор")
    assert "Подписывают: Сидоров П. П., генеральный директор; Ольга Секретарёва." in confirmation
    await cluster.presses(ORGANISER, "Да, утвердить", "Прислать подписанный скан")
    receipt = await cluster.sends_file(ORGANISER, "Скан.pdf", b"%PDF-1.7", mime="application/pdf")
    assert "Подписанный экземпляр принят" in receipt

    cluster.clock.tick(hours=8)
    await schedule_meeting(cluster, starts="30.03.2026 10:00", reply_by="26.03.2026 18:00")
    cluster.clock.current_time = cluster.clock.current_time.replace(day=30, hour=2, minute=50)
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Открыть регистрацию")
    assert "Сидоров" not in await close_meeting(cluster)
    assert "Кто подписывает" in await cluster.presses(ORGANISER, "Утвердить протокол")
    confirmation = await cluster.says(ORGANISER, "Сидоров П. П., генеральный директор")
    assert "Подписывают: Сидоров П. П., генеральный директор; Ольга Секретарёва." in confirmation
    assert "Сидоров П. П., генеральный директор" in await cluster.presses(
        ORGANISER, "Подписывают другие"
    )


async def test_minutes_are_approved_once_and_then_immutable(cluster: World) -> None:
    await close_meeting(cluster)
    await cluster.presses(ORGANISER, "Председатель и секретарь")
    await cluster.says(ORGANISER, SIGNATORIES)
    await cluster.presses(ORGANISER, "Исправить по пунктам", "Разное", "Решили")
    await open_minutes(cluster, SECOND_ORGANISER)
    await cluster.presses(SECOND_ORGANISER, "Утвердить протокол")
    last_message_id = cluster.messages(SECOND_ORGANISER)[-1]["message_id"]
    cluster.telegram.press_label(SECOND_ORGANISER, last_message_id, "Да, утвердить")
    await cluster.settle()
    refusal = await cluster.says(ORGANISER, "Перенести всё на май.")
    assert "Протокол № 1 уже утверждён, его слова не меняются" in refusal
    cluster.telegram.press(ORGANISER, 1, "mj:1:1")
    await cluster.settle()
    assert await cluster.rows("SELECT year, number FROM minutes") == [(2026, 1)]
    assert sum("Утверждён протокол" in text for text in message_texts(cluster, HEAD)) == 1
    minutes = await open_minutes(cluster, HEAD)
    assert "Перенести всё на май" not in minutes
    await cluster.execute("UPDATE organisations SET short_name = 'ООО «Новое имя»' WHERE id = 1")
    assert await open_minutes(cluster, HEAD) == minutes


async def test_erratum_is_sent_to_everyone(cluster: World) -> None:
    await close_meeting(cluster)
    await approve_minutes(cluster)
    await open_minutes(cluster)
    await cluster.presses(ORGANISER, "Сообщить об ошибке всем")
    prompt = await cluster.says(ORGANISER, "В пункте 2 следует читать: «проект соглашения».")
    assert "Это сообщение получат 5 человек" in prompt
    await cluster.presses(ORGANISER, "Сообщить всем")
    assert "Исправление к протоколу № 1" in cluster.screen(HEAD)
    assert "Исправления к протоколу" in await open_minutes(cluster, HEAD)


async def test_uploaded_corrected_file_is_published_under_its_own_name(cluster: World) -> None:
    draft = await close_meeting(cluster)
    assert draft.startswith("ПРОЕКТ ПРОТОКОЛА № 1 от"), "the draft already has its number"
    content = ZIP + b"corrected by hand"
    prompt = await cluster.sends_file(
        ORGANISER, "Протокол исправленный.docx", content, mime=DOCX_MIME
    )
    assert "Что это за файл?" in prompt
    receipt = await cluster.presses(ORGANISER, "Исправленный протокол")
    assert "Участники получат его рядом с протоколом по записям" in receipt
    await cluster.app.file_fetcher.download_pending()
    cluster.clock.tick(seconds=11)
    await cluster.settle()
    assert sha256(content).hexdigest() in str(await cluster.rows(LAST_JOURNAL_ENTRY_SQL))

    await open_minutes(cluster)
    await approve_minutes(cluster)
    document = cluster.messages(HEAD)[-2]["document"]
    assert document["file_name"] == "Протокол № 1 (ручная правка).docx", (
        "the uploaded name is replaced"
    )
    assert cluster.telegram.find_file(document["file_id"]).content == content
    kinds = await cluster.rows("SELECT kind FROM minutes_files ORDER BY id")
    assert kinds == [("corrected",), ("drawn",), ("corrected",)]
    await cluster.presses(HEAD, "Протокол", "Файлы", "Протокол с ручной правкой")
    assert cluster.messages(HEAD)[-2]["document"]["file_name"] == document["file_name"]


async def test_signed_copy_is_saved_with_its_hash(cluster: World) -> None:
    await close_meeting(cluster)
    await approve_minutes(cluster)
    scan = b"%PDF-1.7 signed"
    await cluster.presses(ORGANISER, "Прислать подписанный скан")
    await cluster.sends_file(ORGANISER, "Скан.pdf", scan, mime="application/pdf")
    await cluster.app.file_fetcher.download_pending()
    cluster.clock.tick(seconds=11)
    await cluster.settle()
    assert sha256(scan).hexdigest() in cluster.screen(SECOND_ORGANISER)
    assert sha256(scan).hexdigest() in str(await cluster.rows(LAST_JOURNAL_ENTRY_SQL))
    await open_minutes(cluster, HEAD)
    await cluster.presses(HEAD, "Файлы", "Подписанный протокол")
    assert cluster.messages(HEAD)[-2]["document"]["file_name"] == "Скан.pdf"


@pytest.mark.parametrize("name", ["Протокол.docx", "протокол.DOC", "Протокол.odt", "Протокол.pdf"])
async def test_corrected_file_is_accepted_in_common_document_formats(
    cluster: World, name: str
) -> None:
    await close_meeting(cluster)
    await cluster.presses(ORGANISER, "Файлы", "Прислать исправленный файл")
    assert "Файл принят" in await cluster.sends_file(
        ORGANISER, name, file_content(name), mime=DOCX_MIME
    )
    assert f"исправленный файл протокола: {name}" in cluster.screen(SECOND_ORGANISER)
    await open_minutes(cluster)
    await cluster.presses(ORGANISER, "Утвердить протокол")
    assert f"приславшего, исправленный файл: {name}" in await cluster.says(ORGANISER, SIGNATORIES)


async def test_corrected_file_of_unsupported_type_is_refused(cluster: World) -> None:
    await close_meeting(cluster)
    await cluster.presses(ORGANISER, "Файлы", "Прислать исправленный файл")
    for name in ("Участники.xlsx", "photo.jpg"):
        refusal = await cluster.sends_file(ORGANISER, name, file_content(name), mime="image/jpeg")
        assert "Такой файл не подходит. Можно приложить: " in refusal + cluster.alert(ORGANISER), (
            name
        )
    assert await cluster.rows("SELECT COUNT(*) FROM minutes_files") == [(0,)]


async def test_file_named_for_another_date_is_flagged_and_removable(cluster: World) -> None:
    await close_meeting(cluster)
    await cluster.presses(ORGANISER, "Файлы", "Прислать исправленный файл")
    receipt = await cluster.sends_file(
        ORGANISER, "Протокол 02.02.2026.docx", ZIP + b"another", mime=DOCX_MIME
    )
    assert "Тот ли это файл? В его названии 2 февраля 2026 г." in receipt
    files = await cluster.presses(ORGANISER, "Убрать этот файл")
    assert "Протокол с ручной правкой" not in files
    await open_minutes(cluster)
    await approve_minutes(cluster)
    assert cluster.messages(HEAD)[-1]["document"]["file_name"] == "Протокол № 1.docx"


async def test_latest_corrected_file_wins_until_approval(cluster: World) -> None:
    await close_meeting(cluster)
    for person, content in (
        (ORGANISER, ZIP + b"one"),
        (ORGANISER, ZIP + b"one"),
        (SECOND_ORGANISER, ZIP + b"two"),
    ):
        await cluster.sends_file(person, "Протокол 16.03.2026.docx", content, mime=DOCX_MIME)
        await cluster.presses(person, "Исправленный протокол")
        await cluster.app.file_fetcher.download_pending()
        cluster.clock.tick(seconds=11)
        await cluster.settle()
    await open_minutes(cluster)
    files = await cluster.presses(ORGANISER, "Файлы")
    assert files.count("Протокол с ручной правкой") == 1
    assert sha256(ZIP + b"two").hexdigest() in files

    await open_minutes(cluster)
    await approve_minutes(cluster)
    refusal = await cluster.sends_file(
        SECOND_ORGANISER, "Протокол 16.03.2026.docx", ZIP + b"three", mime=DOCX_MIME
    )
    assert "Протокол № 1 уже утверждён, его файл не меняется" in refusal
    assert "Сообщить об ошибке всем" in cluster.labels(SECOND_ORGANISER)


async def test_reuploaded_earlier_file_is_published(
    cluster: World,
) -> None:
    await close_meeting(cluster)
    for content in (ZIP + b"one", ZIP + b"two", ZIP + b"one"):
        await cluster.sends_file(ORGANISER, "Протокол 16.03.2026.docx", content, mime=DOCX_MIME)
        await cluster.presses(ORGANISER, "Исправленный протокол")
        await cluster.app.file_fetcher.download_pending()
        cluster.clock.tick(seconds=11)
        await cluster.settle()
    await open_minutes(cluster)
    await approve_minutes(cluster)
    sent = cluster.messages(HEAD)[-2]["document"]
    assert cluster.telegram.find_file(sent["file_id"]).content == ZIP + b"one"


async def test_naming_the_chair_keeps_the_secretary_and_the_tellers(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    for role_label, person_label in (
        ("Назвать секретаря", "Пётр Кластеров"),
        ("Добавить в счётную комиссию", "Вера Полевая"),
    ):
        await open_meeting_controls(world)
        await world.presses(ORGANISER, "Кто ведёт собрание", role_label, person_label)
    await open_check_in(world, *VOTERS)
    await close_meeting(world)
    [(secretary, teller)] = await world.rows("SELECT secretary, counted FROM minutes")
    prompt = await world.presses(ORGANISER, "Утвердить протокол")
    assert f"Секретарь: {secretary}\nСчётная комиссия: {teller}" in prompt
    assert "Оставить как есть" not in world.labels(ORGANISER)
    confirmation = await world.says(ORGANISER, "Сидоров П. П.")
    assert f"Подписывают: Сидоров П. П.; {secretary}." in confirmation
    await world.presses(ORGANISER, "Подписывают другие")
    signatories = f"Председательствующий: Сидоров П. П.\nСекретарь: {secretary}"
    await world.says(ORGANISER, f"{signatories}\nСчётная комиссия: Орлова\nЛебедев")
    assert await world.rows("SELECT secretary, counted FROM minutes") == [
        (secretary, "Орлова\nЛебедев")
    ]


async def test_approval_survives_restarts(cluster: World) -> None:
    await close_meeting(cluster)
    await cluster.presses(ORGANISER, "Утвердить протокол")
    restarted = await cluster.restart()
    assert "Подписывают: Сидоров П. П." in await restarted.says(ORGANISER, SIGNATORIES)
    restarted_twice = await restarted.restart()
    await restarted_twice.presses(ORGANISER, "Да, утвердить")
    assert "Утверждён протокол № 1" in restarted_twice.screen(HEAD)
    assert restarted_twice.messages(HEAD)[-1]["document"]["file_name"] == "Протокол № 1.docx"
    await restarted_twice.app.close()
    await restarted.app.close()
