"""One page about the cluster for those who lead it, as a file and as text."""

from __future__ import annotations

import pytest

from bot.reports import docx_process
from tests.support import users
from tests.support.steps.meetings import call, gather
from tests.support.steps.roadmap import METHODIST, made
from tests.support.world import World

BOSS = users.ORGANISER
LATER = "Попросите файл ещё раз через несколько минут."


async def test_an_organiser_takes_one_page_about_the_cluster(world: World) -> None:
    await made(world)
    await call(world, starts="20.03.2026 10:00", reply_by="16.03.2026 18:00")
    world.clock.tick(days=2)
    again = await world.restart()
    await again.says(BOSS, "/menu")
    said = await again.presses(BOSS, "Сводка для руководства")
    assert "Участники (с правом голоса): 2\nУчастники (наблюдатели): 1" in said
    assert "Ближайшее собрание: Общее собрание участников, 20 марта 2026 г." in said
    assert "Дорожная карта\nИнициирование: выполнено" in said
    name = again.messages(BOSS)[-1]["document"]["file_name"]
    assert name == "Сводка для руководства 04.03.2026.docx"
    newest = again.messages(METHODIST)[-1]["message_id"]
    again.telegram.press(METHODIST, newest, "lu")
    await again.settle()
    assert "устарела" in again.alert(METHODIST)
    await again.app.close()


async def test_a_new_cluster_has_a_page_too_and_it_comes_as_text_when_no_file_can_be_written(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    await gather(world)
    await world.says(BOSS, "/menu")
    said = await world.presses(BOSS, "Сводка для руководства")
    assert said.endswith("Участники (с правом голоса): 2\nУчастники (наблюдатели): 1")
    monkeypatch.setattr(docx_process, "MAX_ATTEMPTS", 0)
    again = await world.presses(BOSS, "Обновить")
    instead = "Файл сделать не получилось, поэтому здесь то же самое текстом."
    assert again == f"{instead} {LATER}\n\n{said}"
    assert "document" not in world.messages(BOSS)[-1]
