"""Files for a meeting: sent with the call or later, in editions, taken by everybody."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.meetings import (
    AGENDA,
    LINK,
    PEOPLE,
    REPLY_BY,
    STARTS,
    TITLE,
    call,
    card,
    describe,
    gather,
    run,
    texts,
)
from tests.support.world import World

BOSS, READER = users.ORGANISER, users.APPLICANT
PDF = "application/pdf"


@pytest.fixture
async def cluster(world: World) -> World:
    await gather(world)
    return world


async def send(world: World, name: str) -> str:
    return await world.sends_file(BOSS, name, name.encode(), mime=PDF)


async def attach(world: World, *names: str) -> str:
    """Attach files to the meeting as a whole."""
    await run(world)
    await world.presses(BOSS, "Файлы собрания", "Приложить файлы")
    for name in names:
        await send(world, name)
    return await world.presses(BOSS, "Готово")


def files(world: World, person: int) -> list[str]:
    """Return the names of the files that a person got, the oldest first."""
    sent = [m["document"]["file_id"] for m in world.messages(person) if m.get("document")]
    return [world.telegram.find_file(each).name for each in sent]


async def test_a_file_with_the_agenda_for_a_caption_leaves_both(cluster: World) -> None:
    await cluster.says(BOSS, "/meetings")
    await cluster.presses(BOSS, "Созвать собрание")
    await cluster.says(BOSS, TITLE, STARTS)
    await cluster.presses(BOSS, "Онлайн")
    await cluster.says(BOSS, LINK)
    sent = cluster.telegram.send_file(BOSS, "Записка.pdf", b"x", mime=PDF, caption="О бюджете")
    await cluster._after(BOSS, sent)
    review = await cluster.says(BOSS, REPLY_BY)
    assert "О бюджете" in review
    assert "Материалы: 1 файл" in review


async def test_files_go_with_the_call_and_everybody_takes_them(cluster: World) -> None:
    await describe(cluster)
    asked = await send(cluster, "Записка.pdf")
    assert asked.startswith("Записка.pdf\n")
    assert "К какому вопросу повестки относится этот файл?" in asked
    await send(cluster, "Карта.pdf")
    next_ = await cluster.presses(BOSS, "2. О создании кластера")
    assert next_.startswith("Карта.pdf\n")
    review = await cluster.presses(BOSS, "Ко всему собранию")
    assert "Материалы: 2 файла" in review
    await cluster.presses(BOSS, "Созвать собрание")
    notice = cluster.screen(READER)
    assert "Ответьте, пожалуйста, до" in notice
    assert "Материалы\nКарта.pdf\nЗаписка.pdf (к вопросу 2)" in notice
    agenda = await cluster.presses(READER, "Повестка")
    assert "2. О создании кластера — ЦКР\nФайл: Записка.pdf\n3. Разное" in agenda
    await cluster.presses(READER, "Материалы")
    assert files(cluster, READER) == ["Карта.pdf", "Записка.pdf"]
    await run(cluster)
    kept = await cluster.presses(BOSS, "Файлы собрания")
    assert "Последние файлы взяли: 1. ООО «Обь-Имплант»" in kept
    assert "Ещё не брали: 2." in kept


async def test_a_new_edition_says_what_is_new_and_who_has_the_old_one(cluster: World) -> None:
    await call(cluster)
    assert "материалов пока нет" in await cluster.presses(READER, "Материалы")
    done = await attach(cluster, "Устав.pdf")
    assert "Приложен 1 файл. Все узнают об этом: 2 марта 2026" in done
    cluster.clock.tick(minutes=5)
    await cluster.settle()
    assert "Новые материалы:\nУстав.pdf" in cluster.screen(READER)
    await cluster.presses(READER, "Материалы")

    again = await cluster.restart()
    again.clock.tick(days=1)
    await run(again)
    await again.presses(BOSS, "Файлы собрания", "Устав", "Новая редакция")
    await send(again, "Устав 2.pdf")
    await again.says(BOSS, "изменён пункт 4")
    await again.presses(BOSS, "Готово")
    again.clock.tick(minutes=5)
    await again.settle()
    assert "Устав 2.pdf, редакция 2: изменён пункт 4" in again.screen(READER)
    await run(again)
    assert "Взяли только прежние: 1. ООО «Обь-Имплант»" in await again.presses(
        BOSS, "Файлы собрания"
    )
    await again.presses(READER, "Материалы")
    assert files(again, READER) == ["Устав.pdf", "Устав 2.pdf"]
    await again.app.close()


async def test_a_file_of_the_same_name_is_a_new_edition(cluster: World) -> None:
    await call(cluster)
    await attach(cluster, "Смета.docx")
    again = await attach(cluster, "смета.docx", "Устав.docx")
    assert "Приложены 2 файла." in again
    assert "«смета.docx» здесь уже был, поэтому это его новая редакция." in again
    cluster.clock.tick(minutes=5)
    await cluster.settle()
    assert "смета.docx, редакция 2\nУстав.docx" in cluster.screen(READER)


async def test_a_file_of_an_item_is_named_with_it_and_may_be_taken_away(cluster: World) -> None:
    await call(cluster)
    await run(cluster)
    await cluster.presses(BOSS, "Изменить повестку", "О создании кластера", "Приложить файлы")
    await send(cluster, "Проект.pdf")
    await cluster.presses(BOSS, "Готово", "Выше")
    assert "Проект.pdf (к вопросу 1)" in await cluster.presses(READER, "Материалы")
    await run(cluster)
    await cluster.presses(BOSS, "Файлы собрания", "Проект", "Убрать файл")
    await card(cluster, READER)
    assert "материалов пока нет" in await cluster.presses(READER, "Материалы")


async def test_a_file_that_comes_amid_the_questions_is_kept(cluster: World) -> None:
    await cluster.says(BOSS, "/meetings")
    await cluster.presses(BOSS, "Созвать собрание")
    asked = await send(cluster, "Записка.pdf")
    assert asked.startswith("Файл приложен к собранию: Записка.pdf.")
    assert "Как называется собрание?" in asked
    await cluster.says(BOSS, TITLE, STARTS)
    await cluster.presses(BOSS, "Онлайн")
    await cluster.says(BOSS, LINK, AGENDA)
    asked = await send(cluster, "Карта.pdf")
    assert asked.startswith("Файл приложен к собранию: Карта.pdf.")
    assert "До какого времени ждать ответов?" in asked
    which = await cluster.says(BOSS, REPLY_BY)
    assert which.startswith("Записка.pdf\n")
    assert "К какому вопросу повестки относится этот файл?" in which
    assert "Материалы: 2 файла" in await cluster.presses(BOSS, "Все 2 — ко всему собранию")


async def test_words_without_a_file_are_answered_with_what_to_do(cluster: World) -> None:
    await call(cluster)
    await run(cluster)
    await cluster.presses(BOSS, "Файлы собрания", "Приложить файлы")
    assert "Сначала пришлите файл" in await cluster.says(BOSS, "Вот устав")


async def test_files_outlive_the_organiser_who_sent_them(cluster: World) -> None:
    await describe(cluster)
    await send(cluster, "Записка.pdf")
    await cluster.presses(BOSS, "Ко всему собранию", "Созвать собрание")
    await cluster.app.file_fetcher.download_pending()
    await cluster.says(BOSS, "/forget")
    await cluster.presses(BOSS, "Да, стереть")
    assert "Записка.pdf" in await cluster.presses(READER, "Материалы")
    assert await cluster.rows("SELECT state, owner_id FROM files") == [("kept", None)]


async def test_strangers_take_nothing_and_members_attach_nothing(cluster: World) -> None:
    await call(cluster)
    await attach(cluster, "Устав.pdf")
    await enter(cluster, users.STRANGER)
    forged = {
        users.STRANGER: ("sm:1", "sn:1:0", "sk:1"),
        READER: ("sk:1", "sg:1", "sv:1:1", "ss:1:1", "sx:1:1"),
    }
    for person, presses in forged.items():
        for data in presses:
            cluster.telegram.press(person, cluster.messages(person)[-1]["message_id"], data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person), data
    assert files(cluster, users.STRANGER) == []


async def test_an_english_reader_takes_the_materials(cluster: World) -> None:
    person = PEOPLE[3]
    await cluster.says(person, "/language")
    await cluster.presses(person, "English")
    await call(cluster)
    await attach(cluster, "Charter.pdf")
    cluster.clock.tick(minutes=5)
    await cluster.settle()
    assert "New materials:\nCharter.pdf" in cluster.screen(person)
    assert "Materials for the meeting" in await cluster.presses(person, "Materials")
    assert len([t for t in texts(cluster, person) if "New materials" in t]) == 1
