"""Milestones: completion reports, postponements, problems and reassignment."""

from __future__ import annotations

import pytest

from bot.people.models import OrganisationStatus
from tests.support import users
from tests.support.samples.files import ZIP
from tests.support.snapshots import cached_step
from tests.support.steps.people import add_colleague, admit_organisation, change_status
from tests.support.steps.roadmap import (
    ASSEMBLY_TIME,
    CENTRE,
    HEAD,
    METHODIST,
    OFFICIAL,
    complete_milestone,
    create_roadmap,
    open_milestone,
)
from tests.support.world import World


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """The 2016 road map on the day of the assembly."""
    world.clock.current_time = ASSEMBLY_TIME
    await create_roadmap(world)
    return world


async def _start_completion_report(world: World, person: int, number: int) -> None:
    await open_milestone(world, person, number)
    await world.presses(person, "Отметить выполнение")
    await world.says(person, "Протокол № 1 от 05.07.2016")


async def test_confirmed_completion_is_announced_with_unblocked_milestones(
    cluster: World,
) -> None:
    await _start_completion_report(cluster, HEAD, 4)
    review = await cluster.presses(HEAD, "Пропустить")
    assert "Что сделано: Протокол № 1 от 05.07.2016" in review
    receipt = await cluster.presses(HEAD, "Отправить")
    assert "выполнение ждёт подтверждения" in receipt
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert "веха № 4 выполнена" in cluster.screen(organiser)
        assert "Протокол № 1 от 05.07.2016" in cluster.screen(organiser)

    card = await cluster.presses(users.ORGANISER, "Подтвердить")
    assert "Состояние: выполнена 5 июля 2016 г." in card
    for person in (HEAD, METHODIST, OFFICIAL, users.SECOND_ORGANISER):
        notice = cluster.screen(person)
        assert (
            "Веха № 4 «Общее собрание потенциальных участников» выполнена 5 июля 2016 г." in notice
        )
        assert "Теперь можно начинать\n• № 5. Опрос" in notice
        assert "№ 6. Матрица" in notice
        assert "№ 9" not in notice
    journal_entries = await cluster.rows("SELECT entry FROM journal ORDER BY id DESC LIMIT 2")
    assert "milestone reached" in str(journal_entries[0])
    assert "milestone reported done" in str(journal_entries[1])


async def test_two_organisers_confirm_once(cluster: World) -> None:
    await _start_completion_report(cluster, HEAD, 4)
    await cluster.presses(HEAD, "Пропустить", "Отправить")
    old_message_id = cluster.messages(users.SECOND_ORGANISER)[-1]["message_id"]
    await cluster.presses(users.ORGANISER, "Подтвердить")
    cluster.telegram.press_label(users.SECOND_ORGANISER, old_message_id, "Подтвердить")
    await cluster.settle()
    assert "уже ответили" in cluster.alert(users.SECOND_ORGANISER)
    assert str(cluster.messages(METHODIST)).count("выполнена 5 июля 2016 г.\\n") == 1


async def test_rejected_report_gives_a_reason_and_can_be_resubmitted(cluster: World) -> None:
    await _start_completion_report(cluster, HEAD, 4)
    await cluster.presses(HEAD, "Пропустить", "Отправить")
    await cluster.presses(users.ORGANISER, "Вернуть в работу")
    card = await cluster.says(users.ORGANISER, "Нет подписи секретаря")
    assert "Состояние: в работе" in card
    notice = cluster.screen(HEAD)
    assert "не подтверждено: она снова в работе" in notice
    assert "Причина: Нет подписи секретаря" in notice
    await complete_milestone(cluster, HEAD, 4)
    await open_milestone(cluster, HEAD, 4)
    history = await cluster.presses(HEAD, "История")
    assert "не принято" in history
    assert "Ответ: Нет подписи секретаря" in history


async def test_report_attachment_is_hidden_from_other_organisations(cluster: World) -> None:
    await _start_completion_report(cluster, HEAD, 4)
    content = b"%PDF-1.4 minutes"
    await cluster.sends_file(HEAD, "minutes.pdf", content, mime="application/pdf")
    await cluster.presses(HEAD, "Отправить")
    await open_milestone(cluster, users.ORGANISER, 4)
    screen_text = await cluster.presses(users.ORGANISER, "Файл")
    assert "Файл о выполнении вехи № 4" in screen_text
    await open_milestone(cluster, METHODIST, 4)
    assert "Файл" not in cluster.labels(METHODIST)
    cluster.telegram.press(METHODIST, cluster.messages(METHODIST)[-1]["message_id"], "re:4")
    await cluster.settle()
    assert "другая организация" in cluster.alert(METHODIST)


async def test_approved_postponement_keeps_the_old_date_in_history(
    cluster: World,
) -> None:
    await open_milestone(cluster, METHODIST, 5)
    await cluster.presses(METHODIST, "Перенести срок")
    assert "уже прошёл" in await cluster.says(METHODIST, "04.07.2016")
    await cluster.says(METHODIST, "12.08.2016")
    review = await cluster.says(METHODIST, "Ответили не все участники")
    assert "Новый срок: 12 августа 2016 г., пятница" in review
    await cluster.presses(METHODIST, "Отправить")
    request_notice = cluster.screen(users.ORGANISER)
    assert "просит перенести срок вехи № 5" in request_notice
    assert (
        "просит перенести срок на 12 августа 2016 г., пятница. Причина: Ответили" in request_notice
    )

    card = await cluster.presses(users.ORGANISER, "Разрешить перенос")
    assert "Срок: 12 августа 2016 г., пятница" in card
    assert "Состояние: перенесена" in card
    notice = cluster.screen(METHODIST)
    assert "Было: 29 июля 2016 г., пятница" in notice
    assert "Стало: 12 августа 2016 г., пятница" in notice
    await cluster.presses(METHODIST, "Веха № 5")
    history = await cluster.presses(METHODIST, "История")
    assert "перенос с 29 июля 2016 г. на 12 августа 2016 г., принято. Ответили" in history


async def test_organisers_see_whom_to_phone_about_a_milestone(cluster: World) -> None:
    cluster.telegram.block(HEAD)
    await cluster.settle()
    cluster.clock.tick(days=365)  # the reminders cannot be delivered
    await cluster.settle()
    to_phone = "Позвоните тем, до кого не доходят сообщения"
    card = await open_milestone(cluster, users.ORGANISER, 9)
    assert f"{to_phone}: 1\nАО «Обской медтехнопарк»: " in card
    assert to_phone not in await open_milestone(cluster, METHODIST, 9)


async def test_report_accepts_docx_and_refuses_executables(cluster: World) -> None:
    await _start_completion_report(cluster, HEAD, 4)
    await cluster.sends_file(HEAD, "протокол.exe", b"text", mime="application/octet-stream")
    assert "Такой файл не подходит. Можно приложить: PDF" in cluster.screen(HEAD)
    await cluster.sends_file(HEAD, "протокол.docx", ZIP, mime="application/msword")
    await cluster.presses(HEAD, "Отправить")
    await cluster.presses(users.ORGANISER, "Подтвердить", "Файл")
    assert "Файл о выполнении вехи № 4" in cluster.screen(users.ORGANISER)


async def test_organiser_postpones_without_approval_and_others_are_notified(
    cluster: World,
) -> None:
    await open_milestone(cluster, users.ORGANISER, 5)
    await cluster.presses(users.ORGANISER, "Перенести срок")
    await cluster.says(users.ORGANISER, "12.08.2016", "Отпуска")
    card = await cluster.presses(users.ORGANISER, "Перенести срок")
    assert "Срок: 12 августа 2016 г., пятница" in card
    for person in (METHODIST, users.SECOND_ORGANISER):
        assert "Стало: 12 августа 2016 г., пятница" in cluster.screen(person)
    await cluster.presses(users.SECOND_ORGANISER, "Веха № 5")
    history = await cluster.presses(users.SECOND_ORGANISER, "История")
    assert "Ольга Секретарёва (организатор): перенос с 29 июля" in history


async def test_departure_prompts_organisers_to_reassign_milestones(
    cluster: World,
) -> None:
    await change_status(cluster, users.participant(CENTRE).short_name, OrganisationStatus.FORMER)
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert "и не отвечает за вехи" in cluster.screen(organiser)
    assert "№ 5. Опрос" in cluster.screen(users.ORGANISER)
    await cluster.presses(users.ORGANISER, "№ 5")
    card = await cluster.presses(users.ORGANISER, "АО «Обской медтехнопарк»")
    assert "Ответственный: АО «Обской медтехнопарк»" in card


async def test_rejected_postponement_gives_a_reason(cluster: World) -> None:
    await open_milestone(cluster, METHODIST, 5)
    await cluster.presses(METHODIST, "Перенести срок")
    await cluster.says(METHODIST, "12.08.2016", "Отпуска")
    await cluster.presses(METHODIST, "Отправить")
    await cluster.presses(METHODIST, "Перенести срок")
    assert "уже ждёт ответа" in cluster.alert(METHODIST)
    await cluster.presses(users.ORGANISER, "Оставить срок")
    await cluster.says(users.ORGANISER, "Итоги нужны к собранию учредителей")
    notice = cluster.screen(METHODIST)
    assert "остаётся прежним\n\nСрок: 29 июля 2016 г., пятница" in notice
    assert "Причина: Итоги нужны" in notice


async def test_organisers_are_notified_of_a_problem_and_its_resolution(cluster: World) -> None:
    await open_milestone(cluster, METHODIST, 6)
    await cluster.presses(METHODIST, "Взять в работу")
    assert "Состояние: в работе" in cluster.screen(METHODIST)
    await cluster.presses(METHODIST, "Есть проблема")
    receipt = await cluster.says(METHODIST, "Нет данных от трёх организаций")
    assert "отправлено организаторам" in receipt
    assert "Нет данных от трёх организаций" in await cluster.presses(METHODIST, "Веха № 6")
    assert "Есть проблема" not in await cluster.all_labels(METHODIST)
    assert "сообщает о проблеме с вехой № 6" in cluster.screen(users.ORGANISER)
    assert "Нет данных от трёх организаций" in cluster.screen(users.ORGANISER)
    card = await cluster.presses(METHODIST, "Проблема решена")
    assert "Нет данных" not in card
    assert "решена" in cluster.screen(users.ORGANISER)


async def test_reassignment_notifies_both_organisations(cluster: World) -> None:
    await open_milestone(cluster, users.ORGANISER, 9)
    await cluster.presses(users.ORGANISER, "Ответственный")
    card = await cluster.presses(users.ORGANISER, "ЦКР НСО (демо)")
    assert "Ответственный: ЦКР НСО (демо)" in card
    for person in (HEAD, METHODIST):
        assert "За веху № 9" in cluster.screen(person)
        assert "теперь отвечает ЦКР НСО (демо)" in cluster.screen(person)
    assert "Ответственный: ЦКР НСО (демо)" in await open_milestone(cluster, HEAD, 9)
    assert "Отметить выполнение" not in cluster.labels(HEAD)


async def test_organiser_reopens_and_cancels_a_milestone(cluster: World) -> None:
    await open_milestone(cluster, users.ORGANISER, 3)
    await cluster.presses(users.ORGANISER, "Открыть снова")
    assert "просрочена" in cluster.screen(users.ORGANISER)
    assert "открыта снова" in cluster.screen(METHODIST)
    await cluster.presses(users.ORGANISER, "Отменить веху")
    review = await cluster.says(users.ORGANISER, "Реестр ведёт министерство")
    assert "вернуть её будет нельзя" in review
    card = await cluster.presses(users.ORGANISER, "Отменить веху")
    assert "Состояние: отменена" in card
    assert "Реестр ведёт министерство" in cluster.screen(METHODIST)
    await cluster.says(METHODIST, "/roadmap")
    assert "№ 3." not in str(await cluster.all_labels(METHODIST))


async def test_stale_and_unauthorised_callbacks_are_refused(cluster: World) -> None:
    await open_milestone(cluster, HEAD, 4)
    old_message_id = cluster.messages(HEAD)[-1]["message_id"]
    await complete_milestone(cluster, HEAD, 4)
    cluster.telegram.press(HEAD, old_message_id, "rw:4")
    await cluster.settle()
    assert "уже выполнена" in cluster.alert(HEAD)
    before = await cluster.rows("SELECT * FROM milestone_reports")
    for person in (METHODIST, OFFICIAL):
        last_message_id = cluster.messages(person)[-1]["message_id"]
        for data in ("rw:9", "rd:9", "rb:9", "rm:9", "re:9"):
            cluster.telegram.press(person, last_message_id, data)
            await cluster.settle()
            assert "отвечает другая организация" in cluster.alert(person)
    assert await cluster.rows("SELECT * FROM milestone_reports") == before


async def test_any_representative_can_report_completion(cluster: World) -> None:
    await add_colleague(cluster, users.participant(CENTRE))
    await complete_milestone(cluster, users.COLLEAGUE, 5)
    assert "Веха № 5" in cluster.screen(METHODIST)


async def test_former_organisation_cannot_report_or_be_assigned(cluster: World) -> None:
    cluster.telegram.add_person("Чужой", person_id=777)
    await admit_organisation(cluster, users.participant(4), person=777)
    await open_milestone(cluster, METHODIST, 5)
    await change_status(cluster, users.participant(CENTRE).short_name, OrganisationStatus.FORMER)
    await cluster.presses(METHODIST, "Отметить выполнение")
    assert "устарела" in cluster.alert(METHODIST)
    await open_milestone(cluster, users.ORGANISER, 5)
    await cluster.presses(users.ORGANISER, "Ответственный")
    assert "ЦКР НСО (демо)" not in cluster.labels(users.ORGANISER)


async def test_completion_report_survives_restarts(cluster: World) -> None:
    await _start_completion_report(cluster, HEAD, 4)
    restarted = await cluster.restart()
    await restarted.presses(HEAD, "Пропустить")
    assert "ждёт подтверждения" in await restarted.presses(HEAD, "Отправить")
    restarted = await restarted.restart()
    await restarted.presses(users.ORGANISER, "Подтвердить")
    assert "Теперь можно начинать" in restarted.screen(OFFICIAL)
    await restarted.app.close()
