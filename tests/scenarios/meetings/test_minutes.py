"""Draft minutes: contents, visibility, editing by agenda item and exported files."""

from __future__ import annotations

from datetime import date

import pytest

from bot.people.models import OrganisationStatus
from bot.people.organisations.services import add_organisation
from tests.support import users
from tests.support.steps.ballots import add_representative
from tests.support.steps.meeting_ballots import (
    THIRD_VOTER,
    VOTERS,
    adopt_motion_at_meeting,
    close_voting,
    draft_motion,
    go_to_item,
    invite_three_voters,
    open_check_in,
    put_to_vote,
    vote_on_motion,
)
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    OBSERVER,
    REPRESENTATIVES,
    SIGNATORIES,
    approve_minutes,
    close_meeting,
    docx_text,
    message_texts,
    open_minutes,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.people import admit_organisation, as_organiser
from tests.support.steps.spreadsheets import latest_document, read_xlsx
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


async def test_minutes_are_a_draft_until_approved(cluster: World) -> None:
    before = len(message_texts(cluster, HEAD))
    draft = await close_meeting(cluster)
    assert draft.startswith("ПРОЕКТ ПРОТОКОЛА № 1 от 16 марта 2026 г.")
    assert "ООО «Обь-Имплант» — Борис Заречный, Генеральный директор; очно\n" in draft
    assert (
        "1. СЛУШАЛИ: Открытие собрания — Генеральный директор\n"
        "Решение по вопросу не принималось.\n\n2. СЛУШАЛИ" in draft
    )
    assert "3. СЛУШАЛИ: Разное\nДругих вопросов не было." in draft
    assert "РЕШИЛИ: Согласовать проект соглашения об участии в кластере" in draft
    assert "Голосовали: «за» — 2, «против» — 0, «воздержались» — 0. Решение принято." in draft
    assert "Проверьте пункт 1: решение по нему не записано" in draft
    files = [m["document"]["file_name"] for m in cluster.messages(ORGANISER) if m.get("document")]
    assert files == ["Протокол 16.03.2026.docx"]
    assert len(message_texts(cluster, HEAD)) == before, "participants are not notified of a draft"
    assert "проект протокола готов" in cluster.screen(SECOND_ORGANISER)
    summary = await cluster.presses(SECOND_ORGANISER, "Проект протокола")
    assert "Проверьте пункт 1" in summary
    await open_minutes(cluster, HEAD)
    assert "Протокол готовится" in cluster.alert(HEAD)

    await approve_minutes(cluster)
    assert any("Протокол № 1 утверждён" in text for text in message_texts(cluster, ORGANISER))
    for person in REPRESENTATIVES.values():
        assert "Утверждён протокол № 1" in cluster.screen(person)
        assert cluster.messages(person)[-1]["document"]["file_name"] == "Протокол № 1.docx"
    minutes = await cluster.presses(HEAD, "Протокол")
    assert minutes.startswith("ПРОТОКОЛ № 1 от 16 марта 2026 г.")
    assert "Председательствующий: Сидоров П. П., генеральный директор" in minutes


async def test_forwarded_notes_name_their_speaker(cluster: World) -> None:
    cluster.telegram.forward(ORGANISER, "Предлагаю начать\nс изделий", author=HEAD)
    cluster.telegram.forward(ORGANISER, "Поддерживаю", author="Пётр")
    await cluster.settle()
    item = await cluster.presses(ORGANISER, "Открыть пункт")
    speeches = "Борис Заречный (ООО «Обь-Имплант»): Предлагаю начать с изделий.\nПётр: Поддерживаю."
    assert f"ВЫСТУПИЛИ:\n{speeches}" in item


async def test_draft_is_edited_by_item_across_a_restart(cluster: World) -> None:
    await close_meeting(cluster)
    await cluster.presses(ORGANISER, "Исправить по пунктам", "Открытие собрания", "Решили")
    restarted = await cluster.restart()
    item = await restarted.says(ORGANISER, "Избрать председателя и секретаря.")
    assert "РЕШИЛИ: Избрать председателя и секретаря." in item
    prompt = await restarted.presses(ORGANISER, "Решили")
    assert "Сейчас (нажмите, чтобы скопировать):\nИзбрать председателя" in prompt
    assert restarted.labels(ORGANISER) == ["Оставить как есть", "Удалить"]
    assert "РЕШИЛИ: Избрать" in await restarted.presses(ORGANISER, "Оставить как есть")
    cleared = await restarted.presses(ORGANISER, "Решили", "Удалить")
    assert "РЕШИЛИ" not in cleared
    assert "Решение по вопросу не принималось." in cleared
    await restarted.presses(ORGANISER, "Другой пункт", "О создании кластера")
    assert "Решили" not in restarted.labels(ORGANISER), "a voted resolution can only be reworded"
    await restarted.presses(ORGANISER, "Формулировка решения")
    await restarted.says(ORGANISER, "Согласовать соглашение с замечаниями.")
    draft = await restarted.presses(ORGANISER, "Протокол")
    assert "на голосование не ставилась: Согласовать соглашение с замечаниями." in draft
    assert "РЕШИЛИ: Согласовать проект соглашения" in draft
    await restarted.app.close()


async def test_item_is_marked_as_noted_or_undecided_with_one_press(cluster: World) -> None:
    await go_to_item(cluster, "Разное")
    await cluster.says(ORGANISER, "Петров рассказал о выставке")
    assert "Проверьте пункты 1, 3" in await close_meeting(cluster)
    item = await cluster.presses(
        ORGANISER, "Исправить по пунктам", "Открытие собрания", "Без решения"
    )
    assert "Пункт 1 записан. По следующему решения тоже нет:\n\n3. Разное" in item
    assert "РЕШИЛИ: Принять" in await cluster.presses(ORGANISER, "Принять к сведению")
    draft = await cluster.presses(ORGANISER, "Проект протокола")
    assert "Генеральный директор\nРешение по вопросу не принималось.\n\n2. СЛУШАЛИ" in draft
    assert "рассказал о выставке.\nРЕШИЛИ: Принять информацию к сведению." in draft
    assert "Проверьте пункт" not in draft


async def test_approval_warns_about_items_without_a_resolution(
    cluster: World,
) -> None:
    await close_meeting(cluster)
    await cluster.presses(ORGANISER, "Утвердить протокол")
    confirmation = await cluster.says(ORGANISER, SIGNATORIES)
    assert "Решения по этим пунктам не записаны" in confirmation
    assert "1. Открытие собрания\n" in confirmation
    assert "3. Разное" not in confirmation, "the item has no notes"
    await cluster.presses(
        ORGANISER, "Исправить по пунктам", "Открытие собрания", "Принять к сведению"
    )
    await cluster.presses(ORGANISER, "Проект протокола")
    assert "не записаны" not in await cluster.presses(ORGANISER, "Утвердить протокол")
    await cluster.presses(ORGANISER, "Да, утвердить")
    minutes = await open_minutes(cluster, HEAD)
    assert minutes.count("Принять информацию к сведению") == 1


async def test_reports_are_sent_as_file_and_text(cluster: World) -> None:
    await close_meeting(cluster)
    await cluster.presses(ORGANISER, "Файлы")
    expected = {
        "Лист регистрации": "Борис Заречный, Генеральный директор",
        "Голоса поимённо": "ООО «Обь-Имплант» — за",
    }
    for label, fact in expected.items():
        assert fact in await cluster.presses(ORGANISER, label)
        name = cluster.messages(ORGANISER)[-1]["document"]["file_name"]
        assert name == f"{label} 16.03.2026.docx"
        await cluster.presses(ORGANISER, "Файлы")
    extract = await cluster.presses(ORGANISER, "Выписка из протокола", "О создании кластера")
    assert extract.startswith("2. СЛУШАЛИ: О создании кластера — ЦКР\nРЕШИЛИ: Согласовать")


async def test_only_organisers_can_access_the_draft(cluster: World) -> None:
    await close_meeting(cluster)
    last_message_id = cluster.messages(HEAD)[-1]["message_id"]
    for data in ("up:1", "mk:1", "my:1:minutes", "lm:1", "ln:1:1"):
        cluster.telegram.press(HEAD, last_message_id, data)
        await cluster.settle()
        assert "Протокол готовится" in cluster.alert(HEAD), data
    for data in ("md:1", "me:1", "mf:1:1", "mg:1:1:resolved", "mi:1", "mj:1:1", "ls:1", "lr:1"):
        cluster.telegram.press(HEAD, last_message_id, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(HEAD), data
    assert await cluster.rows("SELECT number FROM minutes") == [(None,)]


async def test_minutes_without_quorum_have_no_resolutions(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    await open_check_in(world, REPRESENTATIVES[OBSERVER])
    draft = await close_meeting(world)
    assert "1. Открытие собрания" in draft
    assert "РЕШИЛИ" not in draft
    assert "Проверьте пункт" not in draft


async def test_motion_phrased_as_question_is_reworded_as_resolution(cluster: World) -> None:
    await cluster.execute("UPDATE ballots SET question = 'Какую форму вы поддерживаете?'")
    await cluster.execute("UPDATE decisions SET text = 'Какую форму вы поддерживаете?'")
    draft = await close_meeting(cluster)
    assert "РЕШИЛИ: Поддержать предложение «Соглашение об участии»." in draft
    await cluster.says(HEAD, "/ballots")
    assert "поддерживаете" not in await cluster.presses(HEAD, "Решения")


async def test_dissent_appears_in_the_minutes(world: World) -> None:
    await set_up_members(world)
    world.telegram.add_person("Третий", person_id=2004)
    await admit_organisation(world, users.participant(4), person=2004)
    await schedule_meeting(world)
    await draft_motion(world)
    await open_check_in(world, HEAD, REPRESENTATIVES[CERAMICS], 2004)
    await put_to_vote(world)
    for person, choice in ((HEAD, "За"), (REPRESENTATIVES[CERAMICS], "Против"), (2004, "За")):
        await vote_on_motion(world, person, choice)
    await close_voting(world)
    await world.presses(REPRESENTATIVES[CERAMICS], "Особое мнение")
    await world.says(REPRESENTATIVES[CERAMICS], "Сроки нереальны.")
    draft = await close_meeting(world)
    assert "просили внести это в протокол: ООО «Приобская биокерамика»." in draft
    assert "Особое мнение, ООО «Приобская биокерамика»: Сроки нереальны." in draft


async def test_secretary_records_a_dissent(world: World) -> None:
    await set_up_members(world)
    world.telegram.add_person("Третий", person_id=2004)
    await admit_organisation(world, users.participant(4), person=2004)
    await schedule_meeting(world)
    await draft_motion(world)
    await open_check_in(world, HEAD, REPRESENTATIVES[CERAMICS], 2004)
    await put_to_vote(world)
    for person, choice in ((HEAD, "За"), (REPRESENTATIVES[CERAMICS], "Против"), (2004, "За")):
        await vote_on_motion(world, person, choice)
    await close_voting(world)
    await world.presses(
        ORGANISER, "Предыдущий пункт", "Исправить записи", "Особое мнение", "Приобская"
    )
    await world.says(ORGANISER, "сроки нереальны")
    item = await go_to_item(world)
    author = "ООО «Приобская биокерамика» (кто внёс: Ольга Секретарёва)"
    assert f"Особое мнение, {author}: сроки нереальны" in item
    assert "ВЫСТУПИЛИ" not in item
    assert "просит записать особое мнение" in world.screen(REPRESENTATIVES[CERAMICS])
    prompt = await world.presses(ORGANISER, "Исправить записи", "Особое мнение", "Приобская")
    assert "сроки нереальны" in prompt
    await world.says(ORGANISER, "Просим рассрочку.")
    assert f"{author}: Просим рассрочку." in await close_meeting(world)


async def test_sole_trader_is_recorded_as_acting_personally(world: World) -> None:
    await set_up_members(world)
    sole_trader = users.participant(12)
    await as_organiser(
        world,
        lambda request: add_organisation(request, sole_trader.details, OrganisationStatus.VOTES),
    )
    await schedule_meeting(world)
    await open_check_in(world)
    await world.presses(ORGANISER, "Отметить: ИП Образцов")
    await world.says(ORGANISER, sole_trader.name, "Руководитель")
    draft = await close_meeting(world)
    line = next(text for text in draft.splitlines() if text.startswith("ИП Образцов"))
    assert line.endswith("; очно; лично")


async def test_minutes_mark_a_vote_under_an_expired_power_of_attorney(world: World) -> None:
    await set_up_members(world)
    await add_representative(world, 4, THIRD_VOTER, until=date(2026, 3, 15))
    await schedule_meeting(world)
    await draft_motion(world)
    await open_check_in(world, *VOTERS, THIRD_VOTER)
    await put_to_vote(world)
    for person in (*VOTERS, THIRD_VOTER):
        await vote_on_motion(world, person, "За")
    await close_voting(world)

    draft = await close_meeting(world)
    assert "«за» — 3" in draft
    [attendee] = [line for line in draft.splitlines() if "срок доверенности истёк" in line]
    assert attendee.startswith(users.participant(4).short_name)
    votes = await world.presses(ORGANISER, "Файлы", "Голоса поимённо")
    [vote] = [line for line in votes.splitlines() if "по истёкшей доверенности" in line]
    assert users.participant(4).short_name in vote
    await open_minutes(world)
    await approve_minutes(world)
    document = docx_text(latest_document(world, HEAD))
    assert "срок доверенности истёк" in document
    assert "по истёкшей доверенности" in document


async def test_resolution_without_ballot_is_in_register_and_briefing(
    cluster: World,
) -> None:
    await close_meeting(cluster)
    await cluster.presses(ORGANISER, "Исправить по пунктам", "Разное", "Решили")
    await cluster.says(ORGANISER, "Одобрить смету")
    await cluster.presses(ORGANISER, "Проект протокола")
    await approve_minutes(cluster)
    await cluster.says(ORGANISER, "/menu")
    await cluster.presses(ORGANISER, "Таблицы Excel", "Решения")
    _, voted, written = read_xlsx(latest_document(cluster))
    day = date(2026, 3, 16)
    typed = "Одобрить смету (Внесено вручную, голосование не зарегистрировано.)"
    assert written == ["", day, "Разное", typed, "", "", day, "1"]
    assert voted[:3] == ["1", day, "О создании кластера"]
    assert voted[4:] == ["За", "«за» — 2, «против» — 0, «воздержались» — 0", day, "1"]
    await cluster.says(ORGANISER, "/menu")
    summary = await cluster.presses(ORGANISER, "Дорожная карта", "Сводка для руководства")
    assert "Протокол № 1 от 16 марта 2026 г.: Разное. Одобрить смету" in summary
    reference = "№ 1 от 16 марта 2026 г. (протокол № 1 от 16 марта 2026 г.)"
    assert f"{reference}: О создании кластера. Согласовать" in summary


async def test_without_a_quorum_only_items_with_notes_were_heard(world: World) -> None:
    await invite_three_voters(world)
    await open_check_in(world, HEAD)
    await world.presses(ORGANISER, "Вести собрание")
    await world.says(ORGANISER, "Ждали 30 минут")
    draft = await close_meeting(world)
    assert "1. СЛУШАЛИ" in draft
    assert "2. О создании кластера" in draft
    await approve_minutes(world)
    assert docx_text(latest_document(world)).count("СЛУШАЛИ") == 1
