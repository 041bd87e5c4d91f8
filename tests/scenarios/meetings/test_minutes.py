"""Minutes: a draft that only organisers see, corrected item by item, then approved for all."""

from __future__ import annotations

from datetime import date

import pytest

from tests.support import users
from tests.support.steps.meeting_ballots import (
    PEOPLE_WITH_A_VOTE,
    decide,
    finish,
    hold,
    prepare,
    put,
    vote,
)
from tests.support.steps.meetings import (
    CERAMICS,
    MAKER,
    OBSERVER,
    PEOPLE,
    READ,
    SIGNING,
    approve,
    call,
    close,
    gather,
    open_minutes,
    texts,
)
from tests.support.steps.people import accepted
from tests.support.steps.spreadsheets import cells, taken
from tests.support.world import World

BOSS, SECOND, HEAD = users.ORGANISER, users.SECOND_ORGANISER, PEOPLE[MAKER]
WORD = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
JOURNAL = "SELECT entry FROM journal ORDER BY id DESC LIMIT 1"


@pytest.fixture
async def cluster(world: World) -> World:
    """A meeting at which one ballot was adopted; nobody has closed it yet."""
    await decide(world, *PEOPLE_WITH_A_VOTE)
    return world


async def test_minutes_are_a_draft_until_they_are_approved(cluster: World) -> None:
    before = len(texts(cluster, HEAD))
    draft = await close(cluster)
    assert draft.startswith("ПРОЕКТ ПРОТОКОЛА № 1 от 16 марта 2026 г.")
    assert "ООО «Обь-Имплант» — Борис Заречный, Генеральный директор; очно; устав" in draft
    assert (
        "1. СЛУШАЛИ: Открытие собрания — Генеральный директор\n"
        "Решение по вопросу не принималось.\n\n2. СЛУШАЛИ" in draft
    )
    assert "3. СЛУШАЛИ: Разное\nДругих вопросов не было." in draft
    assert "РЕШИЛИ: Согласовать проект соглашения об участии в кластере" in draft
    assert "Голосовали: «за» — 2, «против» — 0, «воздержались» — 0. Решение принято." in draft
    assert "Проверьте пункт 1: решение по нему не записано" in draft
    files = [m["document"]["file_name"] for m in cluster.messages(BOSS) if m.get("document")]
    assert files == ["Протокол 16.03.2026.docx"]
    assert len(texts(cluster, HEAD)) == before, "participants hear nothing of a draft"
    assert "проект протокола готов" in cluster.screen(SECOND)
    short = await cluster.presses(SECOND, "Проект протокола")
    assert "Проверьте пункт 1" in short
    assert "СЛУШАЛИ" not in short, "sixty lines come only when they are asked for"
    await open_minutes(cluster, HEAD)
    assert "Протокол готовится" in cluster.alert(HEAD)

    await approve(cluster)
    assert any("Протокол № 1 утверждён" in text for text in texts(cluster, BOSS))
    for person in PEOPLE.values():
        assert "Утверждён протокол № 1" in cluster.screen(person)
        assert cluster.messages(person)[-1]["document"]["file_name"] == "Протокол № 1.docx"
    minutes = await cluster.presses(HEAD, "Протокол")
    assert minutes.startswith("ПРОТОКОЛ № 1 от 16 марта 2026 г.")
    assert "Председательствующий: Сидоров П. П., генеральный директор" in minutes


async def test_what_is_typed_or_forwarded_during_the_meeting_goes_to_its_item(
    cluster: World,
) -> None:
    await cluster.says(BOSS, "Иванов: предложил начать с медицинских изделий")
    offered = await cluster.presses(BOSS, "В протокол")
    assert "К какому пункту повестки относится этот текст?" in offered
    noted = await cluster.presses(BOSS, "О создании кластера")
    assert "ВЫСТУПИЛИ:\nИванов: предложил начать с медицинских изделий" in noted
    await cluster.says(BOSS, "Провести следующее собрание в мае")
    await cluster.presses(BOSS, "В протокол", "Разное", "Это решение")
    draft = await close(cluster)
    assert "ВЫСТУПИЛИ:\nИванов: предложил начать с медицинских изделий" in draft
    assert "3. СЛУШАЛИ: Разное\nРЕШИЛИ: Провести следующее собрание в мае" in draft
    await cluster.says(BOSS, "Петров: поддержал")
    late = await cluster.presses(BOSS, "В протокол", "О создании кластера")
    assert "предложил начать с медицинских изделий.\nПетров: поддержал." in late


async def test_what_is_forwarded_keeps_its_speaker(cluster: World) -> None:
    cluster.telegram.forward(BOSS, "Предлагаю начать\nс изделий", of=HEAD)
    cluster.telegram.forward(BOSS, "Поддерживаю", of="Пётр")
    await cluster.settle()
    noted = await cluster.presses(BOSS, "В протокол", "О создании кластера")
    spoke = "Борис Заречный (ООО «Обь-Имплант»): Предлагаю начать с изделий.\nПётр: Поддерживаю."
    assert f"ВЫСТУПИЛИ:\n{spoke}" in noted
    assert "РЕШИЛИ: Поддерживаю.\n" in await cluster.presses(BOSS, "Это решение") + "\n"


async def test_a_draft_is_corrected_item_by_item_also_after_a_restart(cluster: World) -> None:
    await close(cluster)
    await cluster.presses(BOSS, "Исправить по пунктам", "Открытие собрания", "Решили")
    again = await cluster.restart()
    item = await again.says(BOSS, "Избрать председателя и секретаря.")
    assert "РЕШИЛИ: Избрать председателя и секретаря." in item
    asked = await again.presses(BOSS, "Решили")
    assert "Сейчас (нажмите, чтобы скопировать):\nИзбрать председателя" in asked
    assert again.labels(BOSS) == ["Оставить как есть", "Удалить"]
    assert "РЕШИЛИ: Избрать" in await again.presses(BOSS, "Оставить как есть")
    cleared = await again.presses(BOSS, "Решили", "Удалить")
    assert "РЕШИЛИ" not in cleared
    assert "Решение по вопросу не принималось." in cleared
    await again.presses(BOSS, "Другой пункт", "О создании кластера")
    assert "Решили" not in again.labels(BOSS), "what was voted on is only worded"
    await again.presses(BOSS, "Формулировка решения")
    await again.says(BOSS, "Согласовать соглашение с замечаниями.")
    draft = await again.presses(BOSS, "Протокол", READ)
    assert "РЕШИЛИ: Согласовать соглашение с замечаниями." in draft
    assert "На голосование ставилось: Согласовать проект соглашения" in draft
    await again.app.close()


async def test_an_item_ends_without_a_resolution_by_one_press(cluster: World) -> None:
    await cluster.says(BOSS, "Петров рассказал о выставке")
    await cluster.presses(BOSS, "В протокол", "Разное")
    assert "Проверьте пункты 1, 3" in await close(cluster)
    item = await cluster.presses(BOSS, "Исправить по пунктам", "Открытие собрания", "Без решения")
    assert "Пункт 1 записан. По следующему решения тоже нет:\n\n3. СЛУШАЛИ: Разное" in item
    assert "РЕШИЛИ: Принять" in await cluster.presses(BOSS, "Принять к сведению")
    draft = await cluster.presses(BOSS, "Проект протокола", READ)
    assert "Генеральный директор\nРешение по вопросу не принималось.\n\n2. СЛУШАЛИ" in draft
    assert "рассказал о выставке.\nРЕШИЛИ: Принять информацию к сведению." in draft
    assert "Проверьте пункт" not in draft


async def test_the_approval_names_the_items_of_which_no_decision_is_written(
    cluster: World,
) -> None:
    await close(cluster)
    await cluster.presses(BOSS, "Утвердить протокол")
    sure = await cluster.says(BOSS, SIGNING)
    assert "Решения по этим пунктам не записаны" in sure
    assert "1. Открытие собрания\n" in sure
    assert "3. Разное" not in sure, "nobody raised anything"
    await cluster.presses(BOSS, "Исправить по пунктам", "Открытие собрания", "Принять к сведению")
    await cluster.presses(BOSS, "Проект протокола")
    assert "не записаны" not in await cluster.presses(BOSS, "Утвердить протокол")
    await cluster.presses(BOSS, "Да, утвердить")
    minutes = await open_minutes(cluster, HEAD)
    assert minutes.count("Принять информацию к сведению") == 1


async def test_every_paper_comes_as_a_file_with_its_facts_as_text(cluster: World) -> None:
    await close(cluster)
    await cluster.presses(BOSS, "Файлы")
    expected = {
        "Лист регистрации": "Борис Заречный, Генеральный директор",
        "Голоса поимённо": "ООО «Обь-Имплант» — за",
    }
    for label, fact in expected.items():
        assert fact in await cluster.presses(BOSS, label)
        name = cluster.messages(BOSS)[-1]["document"]["file_name"]
        assert name == f"{label} 16.03.2026.docx"
        await cluster.presses(BOSS, "Файлы")
    extract = await cluster.presses(BOSS, "Выписка из протокола", "О создании кластера")
    assert extract.startswith("2. СЛУШАЛИ: О создании кластера — ЦКР\nРЕШИЛИ: Согласовать")


async def test_nobody_else_reaches_a_draft(cluster: World) -> None:
    await close(cluster)
    newest = cluster.messages(HEAD)[-1]["message_id"]
    for data in ("up:1", "mk:1", "my:1:minutes", "lm:1", "ln:1:1"):
        cluster.telegram.press(HEAD, newest, data)
        await cluster.settle()
        assert "Протокол готовится" in cluster.alert(HEAD), data
    for data in ("md:1", "me:1", "mf:1:1", "mg:1:1:resolved", "mi:1", "mj:1:1", "ls:1", "lr:1"):
        cluster.telegram.press(HEAD, newest, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(HEAD), data
    assert await cluster.rows("SELECT number FROM minutes") == [(None,)]


async def test_minutes_of_an_earlier_version_say_what_they_said(cluster: World) -> None:
    await close(cluster)
    await cluster.app.database._writer.execute_fetchall(
        "UPDATE minutes SET is_brief = 1, year = 2026, number = 7, approved_at = 1,"
        " published_at = 1"
    )
    minutes = await open_minutes(cluster, HEAD)
    assert minutes.startswith("ПРОТОКОЛ № 7 от 16 марта 2026 г.")
    assert "РЕШИЛИ: Согласовать проект соглашения" in minutes
    assert "Принять информацию к сведению" not in minutes


async def test_without_a_quorum_nothing_stands_as_resolved(world: World) -> None:
    await gather(world)
    await call(world)
    await hold(world, PEOPLE[OBSERVER])
    draft = await close(world)
    assert "1. СЛУШАЛИ: Открытие собрания" in draft
    assert "РЕШИЛИ" not in draft
    assert "Проверьте пункт" not in draft


async def test_a_real_question_never_stands_as_a_resolution(cluster: World) -> None:
    await cluster.app.database._writer.execute_fetchall(
        "UPDATE ballots SET question = 'Какую форму вы поддерживаете?'"
    )
    await cluster.app.database._writer.execute_fetchall(
        "UPDATE decisions SET text = 'Какую форму вы поддерживаете?'"
    )
    draft = await close(cluster)
    assert "РЕШИЛИ: Поддержать предложение «Соглашение об участии»." in draft
    await cluster.says(HEAD, "/ballots")
    assert "поддерживаете" not in await cluster.presses(HEAD, "Решения")


async def test_whoever_was_against_stands_in_the_minutes_with_an_opinion(world: World) -> None:
    await gather(world)
    world.telegram.add_person("Третий", person_id=2004)
    await accepted(world, users.participant(4), person=2004)
    await call(world)
    await prepare(world)
    await hold(world, HEAD, PEOPLE[CERAMICS], 2004)
    await put(world)
    for person, choice in ((HEAD, "За"), (PEOPLE[CERAMICS], "Против"), (2004, "За")):
        await vote(world, person, choice)
    await finish(world)
    await world.presses(PEOPLE[CERAMICS], "Особое мнение")
    await world.says(PEOPLE[CERAMICS], "Сроки нереальны.")
    draft = await close(world)
    assert "просили внести это в протокол: ООО «Приобская биокерамика»." in draft
    assert "Особое мнение, ООО «Приобская биокерамика»: Сроки нереальны." in draft


async def test_the_secretary_writes_a_dissenting_opinion_down(world: World) -> None:
    await gather(world)
    world.telegram.add_person("Третий", person_id=2004)
    await accepted(world, users.participant(4), person=2004)
    await call(world)
    await prepare(world)
    await hold(world, HEAD, PEOPLE[CERAMICS], 2004)
    await put(world)
    for person, choice in ((HEAD, "За"), (PEOPLE[CERAMICS], "Против"), (2004, "За")):
        await vote(world, person, choice)
    await finish(world)
    await world.says(BOSS, "Особое мнение Полевой: сроки нереальны")
    await world.presses(BOSS, "В протокол", "О создании кластера")
    item = await world.presses(BOSS, "Это особое мнение")
    assert "Особое мнение, ООО «Приобская биокерамика»: сроки нереальны" in item
    assert "ВЫСТУПИЛИ" not in item
    assert "просит записать особое мнение" in world.screen(PEOPLE[CERAMICS])
    asked = await world.presses(BOSS, "Особое мнение")
    assert "сроки нереальны" in asked
    await world.says(BOSS, "Просим рассрочку.")
    assert "ООО «Приобская биокерамика»: Просим рассрочку." in await close(world)


async def test_an_entrepreneur_acts_personally(world: World) -> None:
    await gather(world)
    world.telegram.add_person("Образцов", person_id=2012)
    await accepted(world, users.participant(12), person=2012)
    await world.says(2012, "/organisation")
    assert "Лично" in await world.presses(2012, "Представители")
    await call(world)
    await hold(world, 2012)
    draft = await close(world)
    line = next(one for one in draft.splitlines() if one.startswith("ИП Образцов"))
    assert line.endswith("; очно; лично")


async def test_what_was_resolved_without_votes_is_in_the_register_and_the_summary(
    cluster: World,
) -> None:
    await close(cluster)
    await cluster.presses(BOSS, "Исправить по пунктам", "Разное", "Решили")
    await cluster.says(BOSS, "Одобрить смету")
    await cluster.presses(BOSS, "Проект протокола")
    await approve(cluster)
    await cluster.says(BOSS, "/menu")
    await cluster.presses(BOSS, "Таблицы Excel", "Решения")
    _, voted, written = cells(taken(cluster))
    day = date(2026, 3, 16)
    assert written == ["", day, "Разное", "Одобрить смету", "", "", day, "1"]
    assert voted[:3] == ["1", day, "О создании кластера"]
    assert voted[4:] == ["За", "«за» — 2, «против» — 0, «воздержались» — 0", day, "1"]
    await cluster.says(BOSS, "/menu")
    summary = await cluster.presses(BOSS, "Сводка для руководства")
    assert "Протокол № 1 от 16 марта 2026 г.: Разное. Одобрить смету" in summary
    assert "№ 1 от 16 марта 2026 г. (протокол № 1): О создании кластера. Согласовать" in summary
