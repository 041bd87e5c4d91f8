"""A milestone between its responsible organisation and the organisers."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.people import accepted, join
from tests.support.steps.roadmap import (
    CENTRE,
    DAY_OF_ASSEMBLY,
    HEAD,
    METHODIST,
    OFFICIAL,
    done,
    made,
    open_card,
)
from tests.support.world import World


@pytest.fixture
@played_once
async def july(world: World) -> World:
    """The road map of 2016, on the day of the assembly."""
    world.clock.moment = DAY_OF_ASSEMBLY
    await made(world)
    return world


async def _report(world: World, person: int, number: int) -> None:
    await open_card(world, person, number)
    await world.presses(person, "Отметить выполнение")
    await world.says(person, "Протокол № 1 от 05.07.2016")


async def test_done_is_reported_confirmed_and_told_to_everybody_with_what_it_opens(
    july: World,
) -> None:
    await _report(july, HEAD, 4)
    review = await july.presses(HEAD, "Пропустить")
    assert "Что сделано: Протокол № 1 от 05.07.2016" in review
    card = await july.presses(HEAD, "Отправить")
    assert "Состояние: выполнение ждёт подтверждения" in card
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert "веха № 4 выполнена. Подтвердите или верните" in july.screen(organiser)
        assert "Протокол № 1 от 05.07.2016" in july.screen(organiser)

    card = await july.presses(users.ORGANISER, "Подтвердить")
    assert "Состояние: выполнена 5 июля 2016 г." in card
    for person in (HEAD, METHODIST, OFFICIAL, users.SECOND_ORGANISER):
        told = july.screen(person)
        assert "Веха № 4 «Общее собрание потенциальных участников» выполнена 5 июля 2016 г." in told
        assert "Теперь можно начинать:\n№ 5. Опрос" in told
        assert "№ 6. Матрица" in told
        assert "№ 9" not in told
    acts = await july.rows("SELECT entry FROM journal ORDER BY id DESC LIMIT 2")
    assert "milestone reached" in str(acts[0])
    assert "milestone reported done" in str(acts[1])


async def test_two_organisers_confirm_once(july: World) -> None:
    await _report(july, HEAD, 4)
    await july.presses(HEAD, "Пропустить", "Отправить")
    old = july.messages(users.SECOND_ORGANISER)[-1]["message_id"]
    await july.presses(users.ORGANISER, "Подтвердить")
    july.telegram.press_label(users.SECOND_ORGANISER, old, "Подтвердить")
    await july.settle()
    assert "уже ответили" in july.alert(users.SECOND_ORGANISER)
    assert str(july.messages(METHODIST)).count("выполнена 5 июля 2016 г.\\n") == 1


async def test_a_report_that_is_returned_says_why_and_may_be_made_again(july: World) -> None:
    await _report(july, HEAD, 4)
    await july.presses(HEAD, "Пропустить", "Отправить")
    await july.presses(users.ORGANISER, "Вернуть в работу")
    card = await july.says(users.ORGANISER, "Нет подписи секретаря")
    assert "Состояние: в работе" in card
    told = july.screen(HEAD)
    assert "не подтверждено: она снова в работе" in told
    assert "Причина: Нет подписи секретаря" in told
    await done(july, HEAD, 4)
    await open_card(july, HEAD, 4)
    history = await july.presses(HEAD, "История")
    assert "не принято" in history
    assert "Ответ: Нет подписи секретаря" in history


async def test_the_document_comes_with_the_report_and_is_not_everybodys(july: World) -> None:
    await _report(july, HEAD, 4)
    content = b"%PDF-1.4 minutes"
    await july.sends_file(HEAD, "minutes.pdf", content, mime="application/pdf")
    await july.presses(HEAD, "Отправить")
    await open_card(july, users.ORGANISER, 4)
    shown = await july.presses(users.ORGANISER, "Файл")
    assert "Файл о выполнении вехи № 4" in shown
    await open_card(july, METHODIST, 4)
    assert "Файл" not in july.labels(METHODIST)
    july.telegram.press(METHODIST, july.messages(METHODIST)[-1]["message_id"], "re:4")
    await july.settle()
    assert "другая организация" in july.alert(METHODIST)


async def test_another_date_is_asked_for_and_allowed_and_the_history_keeps_the_old_one(
    july: World,
) -> None:
    await open_card(july, METHODIST, 5)
    await july.presses(METHODIST, "Перенести срок")
    assert "уже прошёл" in await july.says(METHODIST, "04.07.2016")
    await july.says(METHODIST, "12.08.2016")
    review = await july.says(METHODIST, "Ответили не все участники")
    assert "Новый срок: 12 августа 2016 г., пятница" in review
    await july.presses(METHODIST, "Отправить")
    asked = july.screen(users.ORGANISER)
    assert "просит перенести срок вехи № 5" in asked
    assert "просит перенести срок на 12 августа 2016 г., пятница. Причина: Ответили" in asked

    card = await july.presses(users.ORGANISER, "Разрешить перенос")
    assert "Срок: 12 августа 2016 г., пятница" in card
    assert "Состояние: перенесена" in card
    told = july.screen(METHODIST)
    assert "Было: 29 июля 2016 г., пятница" in told
    assert "Стало: 12 августа 2016 г., пятница" in told
    await july.presses(METHODIST, "Веха № 5")
    history = await july.presses(METHODIST, "История")
    assert "перенос с 29 июля 2016 г. на 12 августа 2016 г., принято. Ответили" in history


async def test_organisers_see_whom_to_phone_about_a_milestone(july: World) -> None:
    july.telegram.block(HEAD)
    await july.settle()
    july.clock.tick(days=365)  # reminders do not arrive
    await july.settle()
    to_phone = "Позвоните тем, до кого не доходят сообщения"
    card = await open_card(july, users.ORGANISER, 9)
    assert f"{to_phone}: 1\nАО «Обской медтехнопарк»: " in card
    assert to_phone not in await open_card(july, METHODIST, 9)


async def test_minutes_as_a_text_document_come_with_the_report(july: World) -> None:
    await _report(july, HEAD, 4)
    await july.sends_file(HEAD, "протокол.exe", b"MZ", mime="application/octet-stream")
    assert "Такой файл не подходит. Можно приложить: PDF" in july.screen(HEAD)
    await july.sends_file(HEAD, "протокол.docx", b"PK", mime="application/msword")
    await july.presses(HEAD, "Отправить")
    await july.presses(users.ORGANISER, "Подтвердить", "Файл")
    assert "Файл о выполнении вехи № 4" in july.screen(users.ORGANISER)


async def test_an_organiser_moves_a_date_without_asking_and_the_others_hear_of_it(
    july: World,
) -> None:
    await open_card(july, users.ORGANISER, 5)
    await july.presses(users.ORGANISER, "Перенести срок")
    await july.says(users.ORGANISER, "12.08.2016", "Отпуска")
    card = await july.presses(users.ORGANISER, "Перенести срок")
    assert "Срок: 12 августа 2016 г., пятница" in card
    for person in (METHODIST, users.SECOND_ORGANISER):
        assert "Стало: 12 августа 2016 г., пятница" in july.screen(person)
    await july.presses(users.SECOND_ORGANISER, "Веха № 5")
    history = await july.presses(users.SECOND_ORGANISER, "История")
    assert "Ольга Секретарёва (организатор): перенос с 29 июля" in history


async def test_milestones_of_an_excluded_organisation_get_another_one_at_once(
    july: World,
) -> None:
    centre = users.participant(CENTRE)
    await july.says(users.ORGANISER, "/participants", centre.short_name)
    await july.presses(users.ORGANISER, "Предложить исключить")
    await july.says(users.ORGANISER, "Прекратила деятельность", centre.inn)
    await july.presses(users.SECOND_ORGANISER, "Подтвердить исключение")
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert "и не отвечает за вехи" in july.screen(organiser)
    assert "№ 5. Опрос" in july.screen(users.ORGANISER)
    await july.presses(users.ORGANISER, "№ 5")
    card = await july.presses(users.ORGANISER, "АО «Обской медтехнопарк»")
    assert "Ответственный: АО «Обской медтехнопарк»" in card


async def test_a_date_that_stays_is_explained(july: World) -> None:
    await open_card(july, METHODIST, 5)
    await july.presses(METHODIST, "Перенести срок")
    await july.says(METHODIST, "12.08.2016", "Отпуска")
    await july.presses(METHODIST, "Отправить")
    await july.presses(METHODIST, "Перенести срок")
    assert "уже ждёт ответа" in july.alert(METHODIST)
    await july.presses(users.ORGANISER, "Оставить срок")
    await july.says(users.ORGANISER, "Итоги нужны к собранию учредителей")
    told = july.screen(METHODIST)
    assert "остаётся прежним: 29 июля 2016 г., пятница" in told
    assert "Причина: Итоги нужны" in told


async def test_a_problem_reaches_the_organisers_and_is_solved(july: World) -> None:
    await open_card(july, METHODIST, 6)
    await july.presses(METHODIST, "Взять в работу")
    assert "Состояние: в работе" in july.screen(METHODIST)
    await july.presses(METHODIST, "Есть проблема")
    card = await july.says(METHODIST, "Нет данных от трёх организаций")
    assert "Нет данных от трёх организаций" in card
    assert "сообщает о проблеме с вехой № 6" in july.screen(users.ORGANISER)
    assert "Нет данных от трёх организаций" in july.screen(users.ORGANISER)
    card = await july.presses(METHODIST, "Проблема решена")
    assert "Нет данных" not in card
    assert "решена" in july.screen(users.ORGANISER)


async def test_another_organisation_becomes_responsible_and_both_are_told(july: World) -> None:
    await open_card(july, users.ORGANISER, 9)
    await july.presses(users.ORGANISER, "Ответственный")
    card = await july.presses(users.ORGANISER, "ЦКР НСО (демо)")
    assert "Ответственный: ЦКР НСО (демо)" in card
    for person in (HEAD, METHODIST):
        assert "За веху № 9" in july.screen(person)
        assert "теперь отвечает ЦКР НСО (демо)" in july.screen(person)
    assert "Отметить выполнение" not in str(await open_card(july, HEAD, 9))
    assert "Отметить выполнение" not in july.labels(HEAD)


async def test_an_organiser_opens_again_and_cancels(july: World) -> None:
    await open_card(july, users.ORGANISER, 3)
    await july.presses(users.ORGANISER, "Открыть снова")
    assert "просрочена" in july.screen(users.ORGANISER)
    assert "открыта снова" in july.screen(METHODIST)
    await july.presses(users.ORGANISER, "Отменить веху")
    review = await july.says(users.ORGANISER, "Реестр ведёт министерство")
    assert "вернуть её будет нельзя" in review
    card = await july.presses(users.ORGANISER, "Отменить веху")
    assert "Состояние: отменена" in card
    assert "Реестр ведёт министерство" in july.screen(METHODIST)
    await july.says(METHODIST, "/roadmap")
    mine = await july.presses(METHODIST, "Моей организации")
    assert "№ 3." not in mine


async def test_old_and_foreign_buttons_change_nothing_and_say_why(july: World) -> None:
    await open_card(july, HEAD, 4)
    old = july.messages(HEAD)[-1]["message_id"]
    await done(july, HEAD, 4)
    july.telegram.press(HEAD, old, "rw:4")
    await july.settle()
    assert "уже выполнена" in july.alert(HEAD)
    before = await july.rows("SELECT * FROM milestone_reports")
    for person in (METHODIST, OFFICIAL):
        newest = july.messages(person)[-1]["message_id"]
        for data in ("rw:9", "rd:9", "rb:9", "rm:9", "re:9"):
            july.telegram.press(person, newest, data)
            await july.settle()
            assert "отвечает другая организация" in july.alert(person)
    assert await july.rows("SELECT * FROM milestone_reports") == before


async def test_a_colleague_of_the_organisation_reports_as_well(july: World) -> None:
    await join(july, users.participant(CENTRE))
    await july.presses(METHODIST, "Принять")
    await done(july, users.COLLEAGUE, 5)
    assert "Веха № 5" in july.screen(METHODIST)


async def test_an_excluded_organisation_reports_no_more(july: World) -> None:
    july.telegram.add_person("Чужой", person_id=777)
    await accepted(july, users.participant(4), person=777)
    await open_card(july, METHODIST, 5)
    await july.says(users.ORGANISER, "/participants", "ЦКР НСО (демо)")
    await july.presses(users.ORGANISER, "Предложить исключить")
    await july.says(users.ORGANISER, "Реорганизация", users.participant(CENTRE).inn)
    await july.presses(users.SECOND_ORGANISER, "Подтвердить исключение")
    await july.presses(METHODIST, "Отметить выполнение")
    assert "устарела" in july.alert(METHODIST)
    await open_card(july, users.ORGANISER, 5)
    await july.presses(users.ORGANISER, "Ответственный")
    assert "ЦКР НСО (демо)" not in july.labels(users.ORGANISER)


async def test_a_report_goes_on_where_a_restart_cut_it(july: World) -> None:
    await _report(july, HEAD, 4)
    again = await july.restart()
    await again.presses(HEAD, "Пропустить")
    assert "ждёт подтверждения" in await again.presses(HEAD, "Отправить")
    again = await again.restart()
    await again.presses(users.ORGANISER, "Подтвердить")
    assert "Теперь можно начинать" in again.screen(OFFICIAL)
    await again.app.close()
