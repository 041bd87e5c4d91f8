"""An announcement comes in several messages, in any order, today or since last week."""

from __future__ import annotations

import pytest

from bot.sandbox.telegram.models import Upload
from tests.support.steps.announcements import ANNA, BOSS, NEWS, gather, write
from tests.support.world import World

PHOTOS = [Upload(f"{n}.jpg", b"x", "image/jpeg") for n in (1, 2, 3)]
MORE = "Возьмите паспорт."


@pytest.fixture
async def cluster(world: World) -> World:
    await gather(world)
    return world


async def sends_photo(world: World) -> str:
    return await world.sends_file(BOSS, "схема.jpg", b"x", mime="image/jpeg", as_photo=True)


async def sends_album(world: World) -> str:
    world.telegram.send_album(BOSS, PHOTOS)
    await world.settle()
    return world.screen(BOSS)


async def test_a_photo_that_comes_after_the_text_joins_it(cluster: World) -> None:
    await write(cluster)
    assert await sends_photo(cluster) == f"Объявление № 1\n\n{NEWS}"
    assert cluster.messages(BOSS)[-1]["kind"] == "photo"
    await cluster.presses(BOSS, "Дальше: кому", "Все участники", "Отправить сейчас")
    got = cluster.messages(ANNA)[-1]
    assert (got["kind"], got["text"]) == ("photo", f"Объявление № 1\n\n{NEWS}")


async def test_a_long_text_and_a_photo_go_one_after_the_other(cluster: World) -> None:
    await write(cluster, "ж" * 3000)
    await sends_photo(cluster)
    await cluster.presses(BOSS, "Дальше: кому", "Все участники", "Отправить сейчас")
    photo, text = cluster.messages(ANNA)[-2:]
    assert (photo["kind"], photo["text"]) == ("photo", "")
    assert text["text"].endswith("ж" * 3000)


async def test_an_album_that_comes_after_the_text_is_awaited_whole(cluster: World) -> None:
    await write(cluster)
    assert "Приняты 3 файла. Текст есть." in await sends_album(cluster)
    assert (await cluster.presses(BOSS, "Готово")).endswith(NEWS)
    assert [m["kind"] for m in cluster.messages(BOSS)[-4:]] == ["photo"] * 3 + ["text"]


async def test_a_second_text_is_added_or_takes_the_place_of_the_first(cluster: World) -> None:
    await write(cluster)
    assert "Это к объявлению № 1?" in await cluster.says(BOSS, MORE)
    assert (await cluster.presses(BOSS, "Добавить")).endswith(f"{NEWS}\n\n{MORE}")
    await cluster.says(BOSS, "Всё заново.")
    again = await cluster.restart()
    assert await again.presses(BOSS, "Заменить") == "Объявление № 1\n\nВсё заново."
    await again.says(BOSS, "привет")
    await again.presses(BOSS, "Оставить как было")
    assert (await again.presses(BOSS, "Показать текст")).endswith("Всё заново.")
    await again.app.close()


async def test_what_comes_much_later_belongs_to_nothing(cluster: World) -> None:
    await write(cluster)
    cluster.clock.tick(hours=2)
    assert NEWS not in await sends_photo(cluster)
    assert await cluster.rows("SELECT file FROM announcements") == [("",)]


async def test_last_weeks_album_is_named_and_not_sent_with_the_new_text(cluster: World) -> None:
    await cluster.says(BOSS, "/announce")
    cluster.telegram.send_album(BOSS, PHOTOS, caption="Субботник")
    await cluster.settle()
    await cluster.says(BOSS, "/menu")
    cluster.clock.tick(days=7)
    named = await cluster.says(BOSS, "/announce")
    assert "объявление" in named
    assert "3 файла. Текст: «Субботник»" in named
    assert "Последнее изменение: 2 марта 2026 г." in named
    assert cluster.labels(BOSS) == ["Продолжить", "Начать заново", "Удалить черновик"]
    assert "Приняты 3 файла" in await cluster.presses(BOSS, "Продолжить")
    await cluster.says(BOSS, "/announce")
    await cluster.presses(BOSS, "Начать заново", "Да, начать заново")
    assert await cluster.says(BOSS, NEWS) == f"Объявление № 1\n\n{NEWS}"
    assert cluster.messages(BOSS)[-1]["kind"] == "text"


async def test_the_present_text_comes_to_be_copied(cluster: World) -> None:
    long = "Первый абзац.\n\n" + "ж" * 3800
    await write(cluster, long)
    before = len(cluster.messages(BOSS))
    await cluster.presses(BOSS, "Изменить текст")
    copied = [
        m["text"][e["offset"] : e["offset"] + e["length"]]
        for m in cluster.messages(BOSS)[before:]
        for e in m["entities"]
        if e["type"] == "pre"
    ]
    assert copied == [long]
    assert (await cluster.says(BOSS, NEWS)).endswith(NEWS)
    await cluster.presses(BOSS, "Дальше: кому", "Все участники", "Отправить сейчас")
    assert NEWS in await cluster.presses(BOSS, "Исправить текст")
