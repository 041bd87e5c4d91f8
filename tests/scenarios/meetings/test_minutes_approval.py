"""Minutes are approved once, go to everybody as a file, and come back signed."""

from __future__ import annotations

from hashlib import sha256

import pytest

from tests.support import users
from tests.support.steps.meeting_ballots import PEOPLE_WITH_A_VOTE, decide, hold
from tests.support.steps.meetings import (
    MAKER,
    PEOPLE,
    SIGNING,
    approve,
    call,
    close,
    gather,
    open_minutes,
    run,
    texts,
)
from tests.support.world import World

BOSS, SECOND, HEAD = users.ORGANISER, users.SECOND_ORGANISER, PEOPLE[MAKER]
WORD = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
JOURNAL = "SELECT entry FROM journal ORDER BY id DESC LIMIT 1"


@pytest.fixture
async def cluster(world: World) -> World:
    """A meeting at which one ballot was adopted; nobody has closed it yet."""
    await decide(world, *PEOPLE_WITH_A_VOTE)
    return world


async def test_the_way_from_closing_to_the_signed_copy_is_short(cluster: World) -> None:
    await run(cluster)
    await cluster.presses(BOSS, "Закрыть собрание", "Да, закрыть собрание", "Утвердить протокол")
    sure = await cluster.says(BOSS, "Сидоров П. П., генеральный директор")
    assert "Подписывают: Сидоров П. П., генеральный директор; Ольга Секретарёва." in sure
    await cluster.presses(BOSS, "Да, утвердить", "Прислать подписанный скан")
    kept = await cluster.sends_file(BOSS, "Скан.pdf", b"%PDF-1.7", mime="application/pdf")
    assert "Подписанный экземпляр принят" in kept

    cluster.clock.tick(hours=8)
    await call(cluster, starts="30.03.2026 10:00", reply_by="26.03.2026 18:00")
    cluster.clock.moment = cluster.clock.moment.replace(day=30, hour=2, minute=50)
    await run(cluster)
    await cluster.presses(BOSS, "Открыть регистрацию")
    await close(cluster)
    sure = await cluster.presses(BOSS, "Утвердить протокол")
    assert "Подписывают: Сидоров П. П., генеральный директор; Ольга Секретарёва." in sure
    assert "Сидоров П. П., генеральный директор" in await cluster.presses(
        BOSS, "Подписывают другие"
    )


async def test_two_organisers_approve_once_and_nothing_changes_afterwards(cluster: World) -> None:
    await close(cluster)
    await cluster.presses(BOSS, "Председатель и секретарь")
    await cluster.says(BOSS, SIGNING)
    await cluster.presses(BOSS, "Исправить по пунктам", "Разное", "Решили")
    await open_minutes(cluster, SECOND)
    await cluster.presses(SECOND, "Утвердить протокол")
    newest = cluster.messages(SECOND)[-1]["message_id"]
    cluster.telegram.press_label(SECOND, newest, "Да, утвердить")
    cluster.telegram.press(BOSS, 1, "mj:1:1")
    await cluster.settle()
    assert await cluster.rows("SELECT year, number FROM minutes") == [(2026, 1)]
    assert sum("Утверждён протокол" in text for text in texts(cluster, HEAD)) == 1
    late = await cluster.says(BOSS, "Перенести всё на май.")
    assert "Протокол № 1 уже утверждён, его слова не меняются" in late
    minutes = await open_minutes(cluster, HEAD)
    assert "Перенести всё на май" not in minutes
    await cluster.app.database._writer.execute_fetchall(
        "UPDATE organisations SET short_name = 'ООО «Новое имя»' WHERE id = 1"
    )
    assert await open_minutes(cluster, HEAD) == minutes


async def test_a_mistake_in_approved_minutes_is_told_to_everybody(cluster: World) -> None:
    await close(cluster)
    await approve(cluster)
    await open_minutes(cluster)
    await cluster.presses(BOSS, "Сообщить об ошибке всем")
    asked = await cluster.says(BOSS, "В пункте 2 следует читать: «проект соглашения».")
    assert "Это сообщение получат 5 человек" in asked
    await cluster.presses(BOSS, "Сообщить всем")
    assert "Исправление к протоколу № 1" in cluster.screen(HEAD)
    assert "Исправления к протоколу" in await open_minutes(cluster, HEAD)


async def test_a_file_corrected_in_word_becomes_that_of_the_minutes(cluster: World) -> None:
    draft = await close(cluster)
    assert draft.startswith("ПРОЕКТ ПРОТОКОЛА № 1 от"), "so that Word is opened once"
    content = b"PK corrected by hand"
    asked = await cluster.sends_file(BOSS, "Протокол исправленный.docx", content, mime=WORD)
    assert "Что это за файл?" in asked
    kept = await cluster.presses(BOSS, "Исправленный протокол")
    assert "Файл принят: он станет файлом протокола" in kept
    await cluster.app.file_fetcher.download_pending()
    cluster.clock.tick(seconds=11)
    await cluster.settle()
    assert sha256(content).hexdigest() in str(await cluster.rows(JOURNAL))

    await open_minutes(cluster)
    await approve(cluster)
    document = cluster.messages(HEAD)[-1]["document"]
    assert document["file_name"] == "Протокол № 1.docx", "not how the secretary called it"
    assert cluster.telegram.find_file(document["file_id"]).content == content
    kinds = await cluster.rows("SELECT kind FROM minutes_files ORDER BY id")
    assert kinds == [("corrected",), ("drawn",), ("corrected",)]
    await cluster.presses(HEAD, "Протокол", "Файлы", "Исправленный протокол")
    assert cluster.messages(HEAD)[-1]["document"]["file_name"] == "Протокол № 1.docx"


async def test_the_signed_copy_is_kept_with_its_hash(cluster: World) -> None:
    await close(cluster)
    await approve(cluster)
    scan = b"%PDF-1.7 signed"
    await cluster.presses(BOSS, "Прислать подписанный скан")
    await cluster.sends_file(BOSS, "Скан.pdf", scan, mime="application/pdf")
    await cluster.app.file_fetcher.download_pending()
    cluster.clock.tick(seconds=11)
    await cluster.settle()
    assert sha256(scan).hexdigest() in cluster.screen(SECOND)
    assert sha256(scan).hexdigest() in str(await cluster.rows(JOURNAL))
    await open_minutes(cluster, HEAD)
    await cluster.presses(HEAD, "Файлы", "Подписанный протокол")
    assert cluster.messages(HEAD)[-1]["document"]["file_name"] == "Скан.pdf"


@pytest.mark.parametrize("name", ["Протокол.docx", "протокол.DOC", "Протокол.odt", "Протокол.pdf"])
async def test_the_file_may_come_from_any_office_program(cluster: World, name: str) -> None:
    await close(cluster)
    await cluster.presses(BOSS, "Файлы", "Прислать исправленный файл")
    assert "Файл принят" in await cluster.sends_file(BOSS, name, b"corrected", mime=WORD)
    assert f"исправленный файл протокола: {name}" in cluster.screen(SECOND)
    await open_minutes(cluster)
    await cluster.presses(BOSS, "Утвердить протокол")
    assert f"Участники получат исправленный файл: {name}" in await cluster.says(BOSS, SIGNING)


async def test_what_cannot_be_the_corrected_minutes_is_refused_in_words(cluster: World) -> None:
    await close(cluster)
    await cluster.presses(BOSS, "Файлы", "Прислать исправленный файл")
    for name in ("Участники.xlsx", "photo.jpg"):
        refused = await cluster.sends_file(BOSS, name, b"x", mime="image/jpeg")
        assert "Такой файл не подходит. Можно приложить: " in refused + cluster.alert(BOSS), name
    assert await cluster.rows("SELECT COUNT(*) FROM minutes_files") == [(0,)]


async def test_the_minutes_of_another_meeting_are_noticed_and_taken_out(cluster: World) -> None:
    await close(cluster)
    await cluster.presses(BOSS, "Файлы", "Прислать исправленный файл")
    kept = await cluster.sends_file(BOSS, "Протокол 02.02.2026.docx", b"another", mime=WORD)
    assert "Тот ли это файл? В его названии 2 февраля 2026 г." in kept
    files = await cluster.presses(BOSS, "Убрать этот файл")
    assert "Исправленный протокол" not in files
    await open_minutes(cluster)
    await approve(cluster)
    assert cluster.messages(HEAD)[-1]["document"]["file_name"] == "Протокол № 1.docx"


async def test_the_same_file_counts_once_and_the_latest_of_two_organisers(cluster: World) -> None:
    await close(cluster)
    for person, content in ((BOSS, b"one"), (BOSS, b"one"), (SECOND, b"two")):
        await cluster.sends_file(person, "Протокол 16.03.2026.docx", content, mime=WORD)
        await cluster.presses(person, "Исправленный протокол")
        await cluster.app.file_fetcher.download_pending()
        cluster.clock.tick(seconds=11)
        await cluster.settle()
    files = await cluster.presses(BOSS, "Протокол", "Файлы")
    assert files.count("Исправленный протокол") == 1
    assert sha256(b"two").hexdigest() in files

    await open_minutes(cluster)
    await approve(cluster)
    late = await cluster.sends_file(SECOND, "Протокол 16.03.2026.docx", b"three", mime=WORD)
    assert "Протокол № 1 уже утверждён, его файл не меняется" in late
    assert "Сообщить об ошибке всем" in cluster.labels(SECOND)


async def test_the_file_that_came_last_is_published_though_it_came_before(
    cluster: World,
) -> None:
    await close(cluster)
    for content in (b"one", b"two", b"one"):
        await cluster.sends_file(BOSS, "Протокол 16.03.2026.docx", content, mime=WORD)
        await cluster.presses(BOSS, "Исправленный протокол")
        await cluster.app.file_fetcher.download_pending()
        cluster.clock.tick(seconds=11)
        await cluster.settle()
    await open_minutes(cluster)
    await approve(cluster)
    sent = cluster.messages(HEAD)[-1]["document"]
    assert cluster.telegram.find_file(sent["file_id"]).content == b"one"


async def test_naming_the_chair_keeps_the_secretary_and_the_tellers(world: World) -> None:
    await gather(world)
    await call(world)
    for office, who in (("Назвать секретаря", "4"), ("Добавить в счётную комиссию", "2")):
        await run(world)
        await world.presses(BOSS, "Кто ведёт собрание", office, who)
    await hold(world, *PEOPLE_WITH_A_VOTE)
    await close(world)
    [(secretary, teller)] = await world.rows("SELECT secretary, counted FROM minutes")
    asked = await world.presses(BOSS, "Утвердить протокол")
    assert f"Секретарь: {secretary}\nСчётная комиссия: {teller}" in asked
    assert "Оставить как есть" not in world.labels(BOSS)
    sure = await world.says(BOSS, "Сидоров П. П.")
    assert f"Подписывают: Сидоров П. П.; {secretary}." in sure
    await world.presses(BOSS, "Подписывают другие")
    shown = f"Председательствующий: Сидоров П. П.\nСекретарь: {secretary}"
    await world.says(BOSS, f"{shown}\nСчётная комиссия: Орлова\nЛебедев")
    assert await world.rows("SELECT secretary, counted FROM minutes") == [
        (secretary, "Орлова\nЛебедев")
    ]


async def test_a_restart_in_the_middle_of_approving_loses_nothing(cluster: World) -> None:
    await close(cluster)
    await cluster.presses(BOSS, "Утвердить протокол")
    again = await cluster.restart()
    assert "Подписывают: Сидоров П. П." in await again.says(BOSS, SIGNING)
    last = await again.restart()
    await last.presses(BOSS, "Да, утвердить")
    assert "Утверждён протокол № 1" in last.screen(HEAD)
    assert last.messages(HEAD)[-1]["document"]["file_name"] == "Протокол № 1.docx"
    await last.app.close()
    await again.app.close()
