"""An organisation applies, is looked at, accepted, returned, refused, asked."""

from __future__ import annotations

import re

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.people import accepted, apply, many_apply, seat_organisers
from tests.support.world import World


async def test_an_organisation_registers_from_start_to_its_card(world: World) -> None:
    await seat_organisers(world)
    who = users.participant(3)
    sent = await apply(world, who)
    assert "Заявка отправлена на проверку: ООО «Приобская биокерамика»" in sent
    assert "№ 1" in sent

    card = world.screen(users.ORGANISER)
    assert "Заявка № 1: ООО «Приобская биокерамика»" in card
    assert "5499000032" in card
    assert "Проверено" in card
    assert "скан доверенности не приложен" in card
    assert world.screen(users.SECOND_ORGANISER) == card
    assert world.labels(users.ORGANISER)[:4] == [
        "Принять",
        "Задать вопрос",
        "Вернуть на доработку",
        "Отклонить",
    ]

    decided = await world.presses(users.ORGANISER, "Принять")
    assert "Итог: принята" in decided
    welcome = world.screen(users.APPLICANT)
    assert "Организация подтверждена: ООО «Приобская биокерамика»" in welcome
    assert "производителей" in welcome

    assert "когда его подтвердит второй организатор" in welcome
    asked = world.screen(users.SECOND_ORGANISER)
    assert "Подтвердите право голоса новой организации" in asked
    await world.presses(users.SECOND_ORGANISER, "Дать право голоса")
    assert "ООО «Приобская биокерамика» получает право голоса" in world.screen(users.APPLICANT)

    mine = await world.presses(users.APPLICANT, "Моя организация")
    assert "Состояние: подтверждена" in mine
    assert "с правом голоса" in mine
    people = await world.presses(users.APPLICANT, "Представители: 1")
    assert "Вера Полевая, Главный инженер" in people
    assert "доверенность № 14 от" in people
    history = await world.presses(users.APPLICANT, "Назад", "История")
    assert "2 марта 2026 г., понедельник, 10:00 (НСК): получила право голоса" in history


async def test_two_organisers_press_at_once_and_one_outcome_stands(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        newest = world.messages(organiser)[-1]["message_id"]
        world.telegram.press_label(organiser, newest, "Принять")
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM organisations") == [(1,)]
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert "Итог: принята" in str(world.messages(organiser))
    alerts = [world.alert(o) for o in (users.ORGANISER, users.SECOND_ORGANISER)]
    assert sum("уже принята" in alert for alert in alerts) == 1
    welcomes = [m for m in world.messages(users.APPLICANT) if "подтверждена:" in m["text"]]
    assert len(welcomes) == 1


async def test_a_returned_application_is_corrected_and_sent_again(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    await world.presses(users.ORGANISER, "Вернуть на доработку")
    await world.says(users.ORGANISER, "Укажите адрес с индексом")
    assert "Итог: возвращена на доработку" in world.screen(users.ORGANISER)
    told = world.screen(users.APPLICANT)
    assert "возвращена: Укажите адрес с индексом" in told

    review = await world.presses(users.APPLICANT, "Исправить")
    assert "Проверьте ответы" in review
    await world.presses(users.APPLICANT, "Исправить", "Адрес")
    review = await world.says(users.APPLICANT, "630001, г. Новосибирск, ул. Новая, д. 5")
    assert "630001" in review
    sent = await world.presses(users.APPLICANT, "Отправить")
    assert "№ 2" in sent
    assert "630001" in world.screen(users.ORGANISER)
    assert "Итог: принята" in await world.presses(users.ORGANISER, "Принять")


async def test_a_refused_applicant_is_told_why_and_the_next_card_says_so(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    await world.presses(users.ORGANISER, "Отклонить")
    await world.says(users.ORGANISER, "Организация не из отрасли кластера")
    await world.presses(users.ORGANISER, "Отклонить заявку")
    told = world.screen(users.APPLICANT)
    assert "отклонена" in told
    assert "Организация не из отрасли кластера" in told
    await world.says(users.APPLICANT, "/menu")
    await apply(world, users.participant(2))
    assert "заявку с этим ИНН уже отклоняли" in world.screen(users.ORGANISER)


async def test_an_organiser_asks_and_the_applicant_replies(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    await world.presses(users.ORGANISER, "Задать вопрос")
    await world.says(users.ORGANISER, "Есть ли у вас второй участок?")
    assert "Есть ли у вас второй участок?" in world.screen(users.APPLICANT)
    await world.presses(users.APPLICANT, "Ответить")
    await world.says(users.APPLICANT, "Да, в Бердске")
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert "Да, в Бердске" in world.screen(organiser)
    card = await world.presses(users.SECOND_ORGANISER, "Карточка заявки")
    assert "Ответ заявителя: Да, в Бердске" in card
    assert "Итог: принята" in await world.presses(users.SECOND_ORGANISER, "Принять")


async def test_a_scan_that_an_organiser_asks_for_comes_with_the_reply(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(3))
    await world.presses(users.ORGANISER, "Задать вопрос")
    await world.says(users.ORGANISER, "Пришлите, пожалуйста, скан доверенности")
    assert "Можно приложить скан" in await world.presses(users.APPLICANT, "Ответить")
    asked = await world.sends_file(users.APPLICANT, "Скан.pdf", b"%PDF", mime="application/pdf")
    assert "Ваш ответ организатору" in asked
    await world.says(users.APPLICANT, "Вот он")
    card = await world.presses(users.ORGANISER, "Карточка заявки")
    assert "скан доверенности не приложен" not in card
    await world.presses(users.ORGANISER, "Скан доверенности")


async def test_an_entrepreneur_is_not_asked_for_kpp_and_legal_form(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(12))
    card = await world.presses(users.APPLICANT, "Моя организация")
    assert "549900001242" in card
    assert "Правовая форма: ИП" in card
    assert "КПП" not in card


async def test_a_public_authority_becomes_an_observer(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(24))
    assert "станет наблюдателем" in world.screen(users.ORGANISER)
    await world.presses(users.ORGANISER, "Принять")
    assert "как наблюдатель, без голоса" in world.screen(users.APPLICANT)
    assert "представитель наблюдателя" in await world.says(users.APPLICANT, "/menu")


async def test_a_possible_double_under_another_inn_is_shown(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2))
    await enter(world, users.COLLEAGUE)
    await apply(world, users.participant(4), person=users.COLLEAGUE)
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


async def test_the_queue_lists_what_waits_and_says_when_nothing_does(world: World) -> None:
    await seat_organisers(world)
    assert "ждут решения, нет" in await world.says(users.ORGANISER, "/applications")
    await apply(world, users.participant(2))
    queue = await world.says(users.ORGANISER, "/applications")
    assert "Ждёт решения 1 заявка" in queue
    assert "Заявка № 1" in await world.presses(users.ORGANISER, "№ 1 · ООО «Обь-Имплант»")


async def test_the_queue_shows_pages(world: World) -> None:
    await seat_organisers(world)
    await many_apply(world, *range(1, 11))
    assert "Ждут решения 10 заявок" in await world.says(users.ORGANISER, "/applications")
    assert "Следующие" in world.labels(users.ORGANISER)
    await world.presses(users.ORGANISER, "Следующие")
    assert any("№ 10" in label for label in world.labels(users.ORGANISER))
    await world.presses(users.ORGANISER, "Предыдущие")
    assert any("№ 1 " in label for label in world.labels(users.ORGANISER))


async def test_an_applicant_takes_the_application_back(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    await world.presses(users.APPLICANT, "Карточка заявки", "Отозвать заявку")
    assert "отозвана" in await world.presses(users.APPLICANT, "Да, отозвать")
    late = await world.presses(users.ORGANISER, "Принять")
    assert "Итог: отозвана" in late
    assert "отозвана" in world.alert(users.ORGANISER)
    assert await world.rows("SELECT COUNT(*) FROM organisations") == [(0,)]


async def test_every_formal_act_is_in_the_journal_without_names(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2))
    entries = [str(row[0]) for row in await world.rows("SELECT entry FROM journal ORDER BY id")]
    acts = [entry.split('"act":"')[1].split('"')[0] for entry in entries]
    assert acts == [
        "organiser added",
        "organiser added",
        "application sent",
        "application accepted",
        "vote given",
    ]
    everything = "".join(entries)
    for personal in ("Борис", "Заречный", "org02@example.org"):
        assert personal not in everything
    words = re.findall(r"\w+", everything)  # a random reference may contain the account's digits
    assert str(users.APPLICANT) not in words


async def test_a_text_typed_after_pressing_elsewhere_refuses_nobody(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    world.telegram.add_person("Чужой", person_id=777)
    await apply(world, users.participant(4), person=777)
    await world.says(users.ORGANISER, "/applications")
    await world.presses(users.ORGANISER, "№ 1 ·", "Отклонить", "Все заявки", "№ 2 ·", "Принять")
    await world.says(users.ORGANISER, "спасибо, коллеги")
    statuses = await world.rows("SELECT status FROM applications ORDER BY id")
    assert statuses == [("sent",), ("accepted",)]
