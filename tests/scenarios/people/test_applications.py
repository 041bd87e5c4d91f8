"""Submitting and reviewing membership applications."""

from __future__ import annotations

import re

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.steps.people import (
    admit_organisation,
    register_organisers,
    skip_founding,
    submit_application,
)
from tests.support.world import World


async def test_organisation_registers_end_to_end(world: World) -> None:
    await skip_founding(world)
    await register_organisers(world)
    participant = users.participant(3)
    receipt = await submit_application(world, participant)
    assert "Заявка отправлена на проверку: ООО «Приобская биокерамика»" in receipt
    assert "№ 1" in receipt

    card = world.screen(users.ORGANISER)
    assert "Заявка № 1: ООО «Приобская биокерамика»" in card
    assert "5499000032" in card
    assert "Проверено" in card
    assert "скан доверенности не приложен" in card
    assert world.screen(users.SECOND_ORGANISER) == card
    assert world.labels(users.ORGANISER)[:5] == [
        "Принять",
        "Задать вопрос",
        "Вернуть на доработку",
        "Принять наблюдателем",
        "Отклонить",
    ]

    decided_card = await world.presses(users.ORGANISER, "Принять")
    assert "Итог: принята" in decided_card
    welcome = world.screen(users.APPLICANT)
    assert "Организация подтверждена: ООО «Приобская биокерамика»" in welcome
    assert "производителей" in welcome

    assert "если его подтвердит ещё один организатор" in welcome
    prompt = world.screen(users.SECOND_ORGANISER)
    assert "Подтвердите право голоса новой организации" in prompt
    await world.presses(users.SECOND_ORGANISER, "Дать право голоса")
    assert "ООО «Приобская биокерамика» получает право голоса" in world.screen(users.APPLICANT)

    organisation_card = await world.presses(users.APPLICANT, "Моя организация")
    assert "Состояние: подтверждена" in organisation_card
    assert "с правом голоса" in organisation_card
    people = await world.presses(users.APPLICANT, "Представители: 1")
    assert "Вера Полевая · Главный инженер" in people
    assert "доверенность № 14 от" in people
    history = await world.presses(users.APPLICANT, "Назад", "История")
    assert "2 марта 2026 г., понедельник, 10:00 (НСК): получила право голоса" in history


async def test_concurrent_acceptance_creates_one_organisation(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        message_id = world.messages(organiser)[-1]["message_id"]
        world.telegram.press_label(organiser, message_id, "Принять")
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM organisations") == [(1,)]
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert "Итог: принята" in str(world.messages(organiser))
    alerts = [world.alert(o) for o in (users.ORGANISER, users.SECOND_ORGANISER)]
    assert sum("уже принята" in alert for alert in alerts) == 1
    welcomes = [m for m in world.messages(users.APPLICANT) if "подтверждена:" in m["text"]]
    assert len(welcomes) == 1


async def test_returned_application_is_corrected_and_resubmitted(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await world.presses(users.ORGANISER, "Вернуть на доработку")
    await world.says(users.ORGANISER, "Укажите адрес с индексом")
    assert "Итог: возвращена на доработку" in world.screen(users.ORGANISER)
    notice = world.screen(users.APPLICANT)
    assert "возвращена\n\nУкажите адрес с индексом" in notice

    review = await world.presses(users.APPLICANT, "Исправить")
    assert "Проверьте ответы" in review
    await world.presses(users.APPLICANT, "Исправить", "Адрес")
    review = await world.says(users.APPLICANT, "630001, г. Новосибирск, ул. Новая, д. 5")
    assert "630001" in review
    receipt = await world.presses(users.APPLICANT, "Отправить")
    assert "№ 2" in receipt
    assert "630001" in world.screen(users.ORGANISER)
    assert "Итог: принята" in await world.presses(users.ORGANISER, "Принять")


async def test_rejection_is_explained_and_flagged_on_the_next_application(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await world.presses(users.ORGANISER, "Отклонить")
    await world.says(users.ORGANISER, "Организация не из отрасли кластера")
    await world.presses(users.ORGANISER, "Отклонить заявку")
    notice = world.screen(users.APPLICANT)
    assert "отклонена" in notice
    assert "Организация не из отрасли кластера" in notice
    await world.says(users.APPLICANT, "/menu")
    await submit_application(world, users.participant(2))
    assert "заявку с этим ИНН уже отклоняли" in world.screen(users.ORGANISER)


async def test_applicant_can_attach_a_scan_to_the_reply(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(3))
    await world.presses(users.ORGANISER, "Задать вопрос")
    await world.says(users.ORGANISER, "Пришлите, пожалуйста, скан доверенности")
    assert "Можно приложить скан" in await world.presses(users.APPLICANT, "Ответить")
    prompt = await world.sends_file(users.APPLICANT, "Скан.pdf", b"%PDF", mime="application/pdf")
    assert "Ваш ответ организатору" in prompt
    await world.says(users.APPLICANT, "Вот он")
    card = await world.presses(users.ORGANISER, "Карточка заявки")
    assert "скан доверенности не приложен" not in card
    await world.presses(users.ORGANISER, "Скан доверенности")


async def test_entrepreneur_card_has_a_legal_form_and_no_kpp(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(12))
    card = await world.presses(users.APPLICANT, "Моя организация")
    assert "549900001242" in card
    assert "Правовая форма: ИП" in card
    assert "КПП" not in card


async def test_a_public_authority_becomes_an_observer(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(24))
    assert "станет наблюдателем" in world.screen(users.ORGANISER)
    await world.presses(users.ORGANISER, "Принять")
    assert "как наблюдатель, без голоса" in world.screen(users.APPLICANT)
    assert "представитель наблюдателя" in await world.says(users.APPLICANT, "/menu")


async def test_similar_name_under_another_inn_is_flagged(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    await start_and_consent(world, users.COLLEAGUE)
    await submit_application(world, users.participant(4), person=users.COLLEAGUE)
    assert "похожая организация" not in world.screen(users.ORGANISER)
    await world.presses(users.COLLEAGUE, "Карточка заявки", "Отозвать заявку", "Да, отозвать")
    await world.presses(users.COLLEAGUE, "Новая заявка")
    await world.says(users.COLLEAGUE, "5499000040")
    await world.says(users.COLLEAGUE, f"{users.participant(4).ogrn} 549901001")
    await world.says(users.COLLEAGUE, "ООО «ОБЬ–ИМПЛАНТ»", "Новосибирск")
    await world.presses(users.COLLEAGUE, "Поставщик")
    await world.says(users.COLLEAGUE, "Имплантаты", "Игорь Напарник, директор")
    await world.says(users.COLLEAGUE, "+7 (383) 000-00-04", "x@example.org")
    await world.presses(users.COLLEAGUE, "Отправить")
    assert "похожая организация уже есть: ООО «Обь-Имплант»" in world.screen(users.ORGANISER)


async def test_queue_lists_pending_applications(world: World) -> None:
    await register_organisers(world)
    assert "ждут решения, нет" in await world.says(users.ORGANISER, "/applications")
    await submit_application(world, users.participant(2))
    queue = await world.says(users.ORGANISER, "/applications")
    assert "Ждёт решения 1 заявка" in queue
    assert "Заявка № 1" in await world.presses(users.ORGANISER, "№ 1 · ООО «Обь-Имплант»")


async def test_applicant_withdraws_the_application(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await world.presses(users.APPLICANT, "Карточка заявки", "Отозвать заявку")
    assert "отозвана" in await world.presses(users.APPLICANT, "Да, отозвать")
    late_reply = await world.presses(users.ORGANISER, "Принять")
    assert "Итог: отозвана" in late_reply
    assert "отозвана" in world.alert(users.ORGANISER)
    assert await world.rows("SELECT COUNT(*) FROM organisations") == [(0,)]


async def test_journal_records_each_action_without_personal_data(world: World) -> None:
    await skip_founding(world)
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    entries = [str(row[0]) for row in await world.rows("SELECT entry FROM journal ORDER BY id")]
    actions = [entry.split('"action":"')[1].split('"')[0] for entry in entries]
    assert actions == [
        "organiser added",
        "organiser added",
        "application sent",
        "application accepted",
        "vote given",
    ]
    journal_text = "".join(entries)
    for personal in ("Борис", "Заречный", "org02@example.org"):
        assert personal not in journal_text
    words = re.findall(r"\w+", journal_text)  # a random reference may contain the account's digits
    assert str(users.APPLICANT) not in words


async def test_abandoned_rejection_ignores_later_text(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    world.telegram.add_person("Чужой", person_id=777)
    await submit_application(world, users.participant(4), person=777)
    await world.says(users.ORGANISER, "/applications")
    await world.presses(users.ORGANISER, "№ 1 ·", "Отклонить", "Все заявки", "№ 2 ·", "Принять")
    await world.says(users.ORGANISER, "спасибо, коллеги")
    statuses = await world.rows("SELECT status FROM applications ORDER BY id")
    assert statuses == [("sent",), ("accepted",)]
