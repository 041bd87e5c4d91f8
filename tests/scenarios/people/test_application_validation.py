"""Validation of answers in the application form."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.steps.application_form import fill_application, fill_application_until
from tests.support.steps.people import admit_organisation, register_organisers, submit_application
from tests.support.world import World

APPLICANT = users.APPLICANT


@pytest.mark.parametrize(
    ("question", "typed", "error"),
    [
        ("inn", "5499000019", "В ИНН ошибка: контрольное число не сходится"),
        ("inn", "549900001", "Вы ввели 9 цифр. Проверьте и отправьте ещё раз"),
        ("inn", "0000000000", "ИНН из одних нулей не бывает"),
        ("inn", "здравствуйте", "В ответе нет цифр"),
        ("ogrn", "1165499000018", "В ОГРН ошибка: контрольная цифра не сходится"),
        ("ogrn", "11654990000017", "Вы ввели 14"),
        ("ogrn", "316549900000122", "ОГРНИП из 15 цифр бывает у предпринимателя"),
        ("kpp", "54990100", "КПП состоит из 9 знаков. Вы ввели 8"),
        ("full_name", "Рог" * 100 + "а", "до 300 знаков. Сократите его на 1 знак"),
        ("full_name", "123", "должна быть хотя бы одна буква"),
        ("full_name", "\u200b\u200b \u2060", "Ответ пуст"),
        ("cluster_role", "самая лучшая", "Выберите один из ответов на кнопках"),
        ("phone", "000-00-01", "не хватает кода города"),
        ("phone", "позвоните мне", "В ответе нет цифр"),
        ("email", "org02.example.org", "нет знака «@»"),
        ("proxy_date", "31.02.2026", "Такой даты нет: в феврале 2026 года 28 дней"),
        ("proxy_date", "01.01.2027", "Дата доверенности (1 января 2027 г.) ещё не наступила"),
        ("proxy_until", "01.03.2026", "Срок доверенности (1 марта 2026 г.) истёк"),
    ],
)
async def test_invalid_answer_repeats_the_question_with_an_error(
    world: World, question: str, typed: str, error: str
) -> None:
    prompt = await fill_application_until(world, question)
    answer = await world.says(APPLICANT, typed)
    assert error in answer
    assert answer.endswith(prompt)
    if "нет цифр" in error:
        assert ("нажмите «Пропустить»" in answer) == ("Пропустить" in world.labels(APPLICANT))


async def test_inn_with_o_for_zero_gets_a_suggested_correction(
    world: World,
) -> None:
    await fill_application_until(world, "inn")
    suggestion = await world.says(APPLICANT, "5499OOOO18")
    assert "Похоже, вы имели в виду 5499000018" in suggestion
    assert world.labels(APPLICANT)[0] == "Да, 5499000018"
    assert "ОГРН и КПП" in await world.presses(APPLICANT, "Да, 5499000018")


async def test_suggested_correction_in_english(world: World) -> None:
    foreigner = users.FOREIGNER
    await world.starts(foreigner)
    await world.presses(foreigner, "I agree", "Apply")
    suggestion = await world.says(foreigner, "5499OOOO18")
    assert "5499000018" in suggestion
    assert "OGRN (registration number) and KPP" in await world.presses(foreigner, "Yes, 5499000018")


async def test_registered_inn_offers_to_join_the_organisation(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    await fill_application_until(world, "inn", person=users.COLLEAGUE)
    reply = await world.says(users.COLLEAGUE, "5499000025")
    assert "Организация с ИНН 5499000025 уже в кластере" in reply
    assert world.labels(users.COLLEAGUE) == [
        "Стать представителем",
        "Представитель нам неизвестен",
        "Указать другой ИНН",
        "Меню",
    ]
    prompt = await world.presses(users.COLLEAGUE, "Указать другой ИНН")
    assert "Пришлите ИНН" in prompt
    await world.says(users.COLLEAGUE, "5499000025")
    assert "Ваши фамилия" in await world.presses(users.COLLEAGUE, "Стать представителем")


async def test_pending_application_with_the_same_inn_is_not_disclosed(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await fill_application_until(world, "inn", person=users.COLLEAGUE)
    assert "ОГРН и КПП" in await world.says(users.COLLEAGUE, "5499000025")


async def test_company_ogrn_is_rejected_for_an_entrepreneur(world: World) -> None:
    await fill_application_until(world, "ogrn", participant=users.participant(12))
    answer = await world.says(APPLICANT, "1165499000017")
    assert "ОГРН из 13 цифр бывает у организации" in answer


async def test_changing_the_inn_repeats_dependent_questions(world: World) -> None:
    await fill_application(world)
    await world.presses(APPLICANT, "Исправить", "ИНН")
    prompt = await world.says(APPLICANT, users.participant(12).inn)
    assert "ОГРНИП: 15 цифр" in prompt
    review = await world.says(APPLICANT, users.participant(12).ogrn)
    assert "Проверьте ответы" in review
    assert "КПП" not in review
    assert "Правовая форма" not in review


@pytest.mark.parametrize("send_method", ["send_sticker", "send_voice", "send_location"])
async def test_non_text_message_is_rejected_at_a_text_question(
    world: World, send_method: str
) -> None:
    prompt = await fill_application_until(world, "specialisation")
    getattr(world.telegram, send_method)(APPLICANT)
    await world.settle()
    assert "Здесь нужен ответ текстом" in world.screen(APPLICANT)
    assert world.screen(APPLICANT).endswith(prompt)


async def test_file_at_a_choice_question_points_to_the_buttons(world: World) -> None:
    await fill_application_until(world, "cluster_role")
    answer = await world.sends_file(APPLICANT, "card.pdf", b"%PDF", mime="application/pdf")
    assert "Выберите один из ответов на кнопках" in answer


async def test_unexpected_input_at_review_points_to_the_buttons(world: World) -> None:
    review = await fill_application(world)
    for answer in (
        await world.says(APPLICANT, "всё верно"),
        await world.sends_file(APPLICANT, "card.pdf", b"%PDF", mime="application/pdf"),
    ):
        assert "Все ответы уже есть. Отправьте их кнопкой или выберите, что исправить" in answer
        assert answer.endswith(review)


async def test_tail_of_a_split_message_is_not_taken_as_an_answer(
    world: World,
) -> None:
    prompt = await fill_application_until(world, "address")
    before = len(world.messages(APPLICANT))
    answer = await world.says(APPLICANT, "и" * 4097)
    assert len(world.messages(APPLICANT)) == before + 1, "both parts get a single reply"
    assert "помещается до 300 знаков. Он занял целое сообщение Telegram" in answer
    assert answer.endswith(prompt)
    world.clock.tick(seconds=5)
    assert "Шаг 5" in await world.says(APPLICANT, "Новосибирск")


async def test_longest_allowed_name_is_shown_in_full(world: World) -> None:
    await register_organisers(world)
    name = "Товарищество " + "Рожа" * 71 + "Рог"
    review = await fill_application(world, full_name=name)
    assert name in review
    await world.presses(APPLICANT, "Отправить")
    assert name in world.screen(users.ORGANISER)


NAME_WITH_MARKUP = '<b>ООО</b> & "Рога"'


async def test_markup_in_a_name_is_escaped_everywhere(world: World) -> None:
    await register_organisers(world)
    review = await fill_application(
        world,
        full_name=NAME_WITH_MARKUP,
        short_name=NAME_WITH_MARKUP,
        specialisation="a<b && <i>c",
        name=NAME_WITH_MARKUP,
    )
    assert f"Краткое название: {NAME_WITH_MARKUP}" in review
    assert "Специализация: a<b && <i>c" in review
    assert f"Заявка отправлена на проверку: {NAME_WITH_MARKUP}" in await world.presses(
        APPLICANT, "Отправить"
    )
    assert f"Заявка № 1: {NAME_WITH_MARKUP}" in world.screen(users.ORGANISER)
    await world.says(users.ORGANISER, "/applications")
    assert f"№ 1 · {NAME_WITH_MARKUP}" in world.labels(users.ORGANISER)
    await world.presses(users.ORGANISER, "№ 1", "Задать вопрос")
    await world.says(users.ORGANISER, NAME_WITH_MARKUP)
    assert world.screen(APPLICANT).endswith(NAME_WITH_MARKUP)
    await world.presses(APPLICANT, "Ответить")
    await world.says(APPLICANT, NAME_WITH_MARKUP)
    assert world.screen(users.SECOND_ORGANISER).endswith(NAME_WITH_MARKUP)
    card = await world.presses(users.ORGANISER, "Карточка заявки", "Принять")
    assert f"Ответ заявителя: {NAME_WITH_MARKUP}" in card
    assert f"Организация подтверждена: {NAME_WITH_MARKUP}" in world.screen(APPLICANT)
    assert f"{NAME_WITH_MARKUP}\n" in await world.presses(APPLICANT, "Моя организация")
    assert f"Представители\n\n• {NAME_WITH_MARKUP} · " in await world.presses(
        APPLICANT, "Представители"
    )
    assert f"{NAME_WITH_MARKUP}, представитель" in await world.says(APPLICANT, "/menu")


async def test_malformed_html_in_a_name_is_escaped(world: World) -> None:
    await register_organisers(world)
    review = await fill_application(world, full_name="ООО </b><a href='tg://x'>&#x41; &lt;")
    assert "Краткое название: ООО </b><a href='tg://x'>&#x41; &lt;" in review


async def test_hidden_characters_are_removed_from_names(world: World) -> None:
    await register_organisers(world)
    review = await fill_application(world, full_name="ООО \u202e«гоР\u200b\u2066а»\u200f\x07")
    assert "Краткое название: ООО «гоРа»\n" in review


async def test_name_may_contain_emoji_but_not_only_emoji(world: World) -> None:
    await fill_application_until(world, "full_name")
    assert "хотя бы одна буква" in await world.says(APPLICANT, "\N{GRINNING FACE}\N{ROCKET}")
    assert "Адрес организации" in await world.says(APPLICANT, "ООО «Пуск \N{ROCKET}»")


async def test_account_with_an_invisible_name_can_apply(world: World) -> None:
    world.telegram.add_person("\u202e\u200b", person_id=777)
    await start_and_consent(world, 777)
    assert "пока без организации" in world.screen(777)
    assert "КПП: 9 знаков" in await fill_application_until(world, "kpp", person=777)


async def test_application_over_the_daily_limit_stays_a_draft(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    for _ in range(2):
        await world.presses(APPLICANT, "Карточка заявки", "Отозвать и исправить", "Отправить")
    await world.presses(
        APPLICANT, "Карточка заявки", "Отозвать заявку", "Да, отозвать", "Исправить"
    )
    review = await world.presses(APPLICANT, "Отправить")
    assert "Проверьте ответы" in review
    assert "За сутки можно отправить не больше 3 заявок" in world.alert(APPLICANT)
    world.clock.tick(days=1, minutes=1)
    assert "№ 4" in await world.presses(APPLICANT, "Отправить")
