"""Filling in the application form in the chat: pasted details, typed answers and bad input."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest

from bot.sandbox.demo.cluster import requisites_text, start_and_consent
from tests.support import users
from tests.support.labels import en, ru
from tests.support.samples.requisites import BANK, ENGLISH, TABLE
from tests.support.steps.application_form import (
    current_question,
    fill_application,
    fill_application_until,
)
from tests.support.steps.inbox import answer_item, let_staff_hear
from tests.support.steps.people import admit_organisation, register_organisers, submit_application
from tests.support.users import APPLICANT, COLLEAGUE, FOREIGNER, ORGANISER, STRANGER
from tests.support.world import World

MAKER = users.participant(2)


async def make_identifiers_optional(world: World) -> None:
    await start_and_consent(world, ORGANISER)
    await world.says(ORGANISER, "/settings")
    for label in (ru("record-edit"), ru("label-cluster_identifiers"), ru("record-save")):
        await world.presses(ORGANISER, label)


@pytest.mark.parametrize("name", ["Борис Заречный, директор", "Борис Заречный"])
@pytest.mark.essential
async def test_applicant_who_pastes_company_details_applies_in_six_actions(
    world: World, name: str
) -> None:
    await register_organisers(world)
    await start_and_consent(world, APPLICANT)

    await world.presses(APPLICANT, ru("newcomer-apply"))
    await world.says(APPLICANT, requisites_text(MAKER))
    await world.presses(APPLICANT, ru("cluster-role-supplier"))
    await world.says(APPLICANT, name)
    await world.says(APPLICANT, "+7 383 000-00-02")
    await world.presses(APPLICANT, ru("form-send-application"))

    for value in (MAKER.inn, MAKER.ogrn, MAKER.kpp, MAKER.address, "Борис Заречный", "000-00-02"):
        assert value in world.screen(ORGANISER)


async def test_receipt_takes_the_place_of_the_review_and_stays(world: World) -> None:
    await register_organisers(world)
    await fill_application(world)
    review = world.messages(APPLICANT)[-1]

    await world.presses(APPLICANT, ru("form-send-application"), ru("menu-button"))

    receipt = world.messages(APPLICANT)[-2]
    assert receipt["message_id"] == review["message_id"]
    assert ru("application-waits") in receipt["text"]


async def test_details_sent_unasked_also_give_the_head_and_the_telephone(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    await world.says(APPLICANT, TABLE)
    assert "В реквизитах: Петров Пётр Петрович" in await world.presses(
        APPLICANT, ru("cluster-role-supplier")
    )
    review = await world.presses(APPLICANT, ru("application-me"))
    for line in (
        "ООО «СМС»",
        "«Сибирские медицинские системы»",
        "Петров Пётр Петрович, Генеральный директор",
        "+7 383 000-00-01",
    ):
        assert line in review
    assert "info@example.org" not in str(await world.rows("SELECT answers FROM drafts"))


@pytest.mark.essential
async def test_application_in_english(world: World) -> None:
    await register_organisers(world)
    await world.starts(FOREIGNER)
    await world.presses(FOREIGNER, en("consent-agree"))
    await world.says(FOREIGNER, ENGLISH)
    assert en("application-review") in await world.presses(
        FOREIGNER, en("cluster-role-supplier"), en("application-me")
    )
    await world.presses(FOREIGNER, en("form-send-application"))
    assert "LLC «Ob-Implant» хочет вступить в кластер" in world.screen(ORGANISER)


async def test_form_does_not_reveal_whether_an_organisation_is_known(world: World) -> None:
    async def apply(person: int) -> list[tuple[str, list[str]]]:
        await fill_application_until(world, "inn", person=person)
        role = ru("cluster-role-supplier")
        answers = (MAKER.inn, MAKER.short_name, role, "Анна Новая", "8 383 000-00-02")
        seen = [(await world.says(person, text), world.labels(person)) for text in answers]
        for label in (ru("form-send-application"), ru("application-open")):
            shown = await world.presses(person, label)
            seen.append((shown.replace("№ 2", "№ 1"), world.labels(person)))
        return seen

    await register_organisers(world)
    while_unknown = await apply(APPLICANT)
    await admit_organisation(world, MAKER, person=COLLEAGUE)
    assert await apply(STRANGER) == while_unknown


async def test_name_alone_is_enough_where_identifiers_are_optional(world: World) -> None:
    await make_identifiers_optional(world)
    await start_and_consent(world, APPLICANT)
    await world.presses(APPLICANT, ru("newcomer-apply"))
    await world.says(APPLICANT, "Acme Ltd", ru("cluster-role-supplier"), "John Smith")
    assert "Не хватает кода страны" in await world.says(APPLICANT, "(415) 555-0123")
    assert "ИНН" not in await world.says(APPLICANT, "+1 (415) 555-0123")
    await world.presses(APPLICANT, ru("form-send-application"))
    await world.presses(ORGANISER, ru("application-accept"))
    assert await world.rows("SELECT short_name, inn FROM organisations") == [("Acme Ltd", None)]
    assert await world.rows("SELECT phone FROM listings") == [("+14155550123",)]


async def test_applicant_without_a_required_inn_is_told_what_to_do(world: World) -> None:
    await register_organisers(world)
    await fill_application_until(world, "inn")
    assert "отмените заявку и напишите организаторам" in await world.says(APPLICANT, "ИНН нет")
    await world.presses(APPLICANT, ru("form-cancel"), ru("inbox-write"))
    await world.says(APPLICANT, "Мы из Казахстана")
    assert "Мы из Казахстана" in await let_staff_hear(world)


async def test_entrepreneur_gets_the_legal_form_from_the_inn(world: World) -> None:
    await register_organisers(world)
    await fill_application(world, organisation="Мастерская Образцова", inn="549900001242")
    await world.presses(APPLICANT, ru("form-send-application"))
    await world.presses(ORGANISER, ru("application-accept"))
    assert await world.rows("SELECT legal_form, kpp FROM organisations") == [("ip", None)]


@pytest.mark.parametrize(
    ("typed", "full_name"),
    [
        (["5499000025", "ООО «Лад»"], "ООО «Лад»"),
        (["ООО «Лад», ИНН 5499000025"], "ООО «Лад»"),
        (["5499000025", "Акционерное общество «Лад»"], "Акционерное общество «Лад»"),
        (["Акционерное общество «Лад», ИНН 5499000025"], "Акционерное общество «Лад»"),
    ],
)
async def test_only_a_name_that_was_entered_becomes_the_legal_one(
    world: World, typed: list[str], full_name: str
) -> None:
    await register_organisers(world)
    await fill_application_until(world, "inn")
    await world.says(APPLICANT, *typed, ru("cluster-role-supplier"), "Анна Демидова")
    assert full_name in await world.says(APPLICANT, "8 383 000-00-02")
    await world.presses(APPLICANT, ru("form-send-application"))
    await world.presses(ORGANISER, ru("application-accept"))
    assert await world.rows("SELECT full_name FROM organisations") == [(full_name,)]


async def test_details_can_be_pasted_later_and_replace_those_of_another_company(
    world: World,
) -> None:
    await fill_application_until(world, "inn")
    await world.says(APPLICANT, TABLE, ru("cluster-role-supplier"))
    assert "ОГРН 1165499000017" in await world.says(APPLICANT, "Анна Демидова")
    await world.presses(APPLICANT, ru("label-applicant_organisation"))
    review = await world.says(APPLICANT, "ООО «Лад», ИНН 5499000025")
    assert "ООО «Лад» хочет вступить в кластер\nПоставщик · ИНН 5499000025" in review
    assert "1165499000017" not in review
    assert "Сибирские" not in review


async def test_inn_is_asked_if_the_details_have_two(world: World) -> None:
    await fill_application_until(world, "inn")
    two = "ООО «Обь-Имплант»\nИНН 5499000018 КПП 540701001\nИНН 5499000025 КПП 549901001"
    assert ru("application-several-inns") in await world.says(APPLICANT, two)
    await world.says(APPLICANT, "5499000025")
    assert await current_question(world, APPLICANT) == "role"


@pytest.mark.parametrize("words", ["сейчас уточню у бухгалтера", "ООО «Лад»", "уточню\nзавтра"])
async def test_words_typed_for_the_inn_answer_nothing(world: World, words: str) -> None:
    await fill_application_until(world, "inn")
    assert "Здесь нет ИНН" in await world.says(APPLICANT, words)
    assert "Как называется организация" in await world.says(APPLICANT, MAKER.inn)


@pytest.mark.parametrize(("person", "label"), [(APPLICANT, ru), (FOREIGNER, en)])
async def test_forwarded_invitation_leads_to_a_form_whose_examples_work(
    world: World, person: int, label: Callable[[str], str]
) -> None:
    await register_organisers(world)
    await world.says(ORGANISER, "/menu")
    invitation = await world.presses(ORGANISER, ru("applicants-invite"))
    assert world.labels(ORGANISER) == []
    assert "понадобится ИНН" in invitation

    await world.starts(person, re.findall(r"start=(\w+)", invitation)[0])
    await world.presses(person, label("consent-agree"))
    name = read_example(await world.says(person, MAKER.inn))
    prompt = await world.says(person, name, label("cluster-role-supplier"))
    applicant = read_example(prompt)
    await world.says(person, applicant, "+7 383 000-00-02")
    await world.presses(person, label("form-send-application"))

    assert f"{name} хочет вступить" in world.screen(ORGANISER)
    assert applicant in world.screen(ORGANISER)
    assert applicant.partition(",")[0] in str(await world.rows("SELECT answers FROM applications"))


def read_example(prompt: str) -> str:
    return prompt.rpartition(": ")[2].removesuffix(".")


async def test_details_are_not_saved_before_consent(world: World) -> None:
    await world.says(APPLICANT, TABLE)
    assert await world.rows("SELECT COUNT(*) FROM drafts") == [(0,)]


async def test_details_sent_by_a_member_or_an_applicant_start_nothing(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(3), person=COLLEAGUE)
    await submit_application(world, MAKER)
    for person in (APPLICANT, COLLEAGUE, ORGANISER):
        await world.says(person, TABLE)
    assert await world.rows("SELECT COUNT(*) FROM drafts") == [(0,)]


@pytest.mark.parametrize(
    ("question", "typed", "error"),
    [
        ("organisation", "5499000019", "В ИНН ошибка: контрольное число не сходится"),
        ("organisation", "ИНН 549900001", "Здесь их 9"),
        ("organisation", BANK, "не нашлось ни названия, ни верного ИНН"),
        ("organisation", "Завод " + "рогов и копыт " * 8, "до 100 знаков"),
        ("organisation", "\u200b\u200b \u2060", "Ответ пуст"),
        ("organisation", "\N{GRINNING FACE}\N{ROCKET}", "хотя бы одна буква"),
        ("inn", "0000000000", "ИНН из одних нулей не бывает"),
        ("inn", "здравствуйте", "Здесь нет ИНН"),
        ("role", "самая лучшая", "Выберите один из ответов на кнопках"),
        ("name", "123", "хотя бы одна буква"),
        ("name", "аааааа", "не похоже на ответ"),
        ("phone", "000-00-01", "не хватает кода города"),
        ("phone", "позвоните мне", "В ответе нет цифр"),
    ],
)
async def test_invalid_answer_keeps_the_question_open_with_an_error(
    world: World, question: str, typed: str, error: str
) -> None:
    await fill_application_until(world, question)
    answer = await world.says(APPLICANT, typed)
    assert error in answer
    assert await current_question(world, APPLICANT) == question


@pytest.mark.parametrize("question", ["organisation", "inn"])
async def test_inn_with_o_for_zero_gets_a_suggested_correction(world: World, question: str) -> None:
    await fill_application_until(world, question)
    assert "Похоже, вы имели в виду 5499000018" in await world.says(APPLICANT, "5499OOOO18")
    await world.presses(APPLICANT, ru("form-accept-suggestion", value="5499000018"))
    assert "5499000018" in str(await world.rows("SELECT answers FROM drafts"))


async def test_ogrn_must_be_of_the_same_kind_as_the_inn(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    await world.says(APPLICANT, TABLE)
    await world.presses(
        APPLICANT, ru("cluster-role-supplier"), ru("application-me"), ru("label-applicant_ogrn")
    )
    assert "ОГРНИП из 15 цифр" in await world.says(APPLICANT, "316549900000122")


@pytest.mark.parametrize("send_method", ["send_sticker", "send_voice", "send_location"])
async def test_non_text_message_is_rejected_at_a_text_question(
    world: World, send_method: str
) -> None:
    prompt = await fill_application_until(world, "name")
    getattr(world.telegram, send_method)(APPLICANT)
    await world.settle()
    assert "Здесь нужен ответ текстом" in world.screen(APPLICANT)
    assert world.screen(APPLICANT).endswith(prompt)


async def test_file_or_contact_in_place_of_an_answer_says_what_is_needed(world: World) -> None:
    await fill_application_until(world, "inn")
    assert "Здесь нужен ответ текстом" in await world.shares_contact(APPLICANT, "73830000002")
    await world.says(APPLICANT, MAKER.inn, MAKER.short_name)
    answer = await world.sends_file(APPLICANT, "card.pdf", b"%PDF", mime="application/pdf")
    assert "Выберите один из ответов на кнопках" in answer


async def test_unexpected_input_at_review_points_to_the_buttons(world: World) -> None:
    review = await fill_application(world)
    for answer in (
        await world.says(APPLICANT, "всё верно"),
        await world.sends_file(APPLICANT, "card.pdf", b"%PDF", mime="application/pdf"),
    ):
        assert "Все ответы уже есть. Отправьте их или измените: кнопки ниже" in answer
        assert answer.endswith(review)


async def test_tail_of_a_split_message_is_not_taken_as_an_answer(world: World) -> None:
    await fill_application_until(world, "name")
    answer = await world.says(APPLICANT, "и" * 4097)
    assert "помещается до 100 знаков" in answer
    assert await current_question(world, APPLICANT) == "name"
    world.clock.tick(seconds=5)
    assert "телефон" in await world.says(APPLICANT, "Анна Демидова")


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("ООО </b><a href='tg://x'>&#x41; &lt;", "ООО </b><a href='tg://x'>&#x41; &lt;"),
        ("ООО \u202e«гоР\u200b\u2066а»\u200f\x07", "ООО «гоРа»"),
        ("ООО «Пуск \N{ROCKET}»", "ООО «Пуск \N{ROCKET}»"),
        ("Акционерное общество «Завод № 5»", "АО «Завод № 5»"),
        ("ООО 1С", "ООО 1С"),
    ],
)
async def test_typed_name_is_cleaned_and_shown_literally(
    world: World, typed: str, shown: str
) -> None:
    assert f" {shown} хочет вступить" in await fill_application(world, organisation=typed)


async def test_account_with_an_invisible_name_can_apply(world: World) -> None:
    world.telegram.add_person("\u202e\u200b", person_id=777)
    await fill_application(world, person=777)
    assert "заявка № 1" in await world.presses(777, ru("form-send-application"))


@pytest.mark.parametrize(
    ("number", "shown"), [("73830000011", "+7 383 000-00-11"), ("14155550123", "+1 415")]
)
async def test_own_contact_gives_the_phone(world: World, number: str, shown: str) -> None:
    await fill_application_until(world, "phone")

    review = await world.shares_contact(APPLICANT, number)

    assert shown in review
    assert MAKER.name in review


async def test_phone_typo_gets_a_suggestion(world: World) -> None:
    await fill_application_until(world, "phone")
    suggestion = await world.says(APPLICANT, "+7 383 OOO-OO-O2")
    assert "Похоже, вы имели в виду +7 383 000-00-02" in suggestion
    assert ru("application-review") in await world.presses(
        APPLICANT, ru("form-accept-suggestion", value="+7 383 000-00-02")
    )


async def test_reply_to_an_earlier_message_leaves_the_phone_question_open(world: World) -> None:
    await register_organisers(world)
    await start_and_consent(world, APPLICANT)
    await world.presses(APPLICANT, ru("inbox-write"))
    await world.says(APPLICANT, "Нужна ли печать?")
    await let_staff_hear(world)
    await answer_item(world, "Не нужна")
    answer_id = world.messages(APPLICANT)[-1]["message_id"]
    await world.says(APPLICANT, "/menu")
    await fill_application_until(world, "phone")
    world.telegram.say(APPLICANT, "Спасибо", reply_to=answer_id)
    await world.settle()
    assert ru("inbox-sent") in world.screen(APPLICANT)
    assert await current_question(world, APPLICANT) == "phone"


@pytest.mark.parametrize("opening", ["Я ", "Меня зовут ", "I'm ", ""])
async def test_words_that_introduce_the_name_are_not_part_of_it(world: World, opening: str) -> None:
    await start_and_consent(world, APPLICANT)
    await world.presses(APPLICANT, ru("newcomer-apply"))
    await world.says(APPLICANT, TABLE)
    await world.presses(APPLICANT, ru("cluster-role-supplier"))
    review = await world.says(APPLICANT, f"{opening}Яна Новичкова, директор")

    assert "Яна Новичкова, директор" in review.splitlines()


async def test_position_without_a_comma_stays_out_of_the_name(world: World) -> None:
    await fill_application_until(world, "inn")
    await world.says(APPLICANT, TABLE, ru("cluster-role-supplier"))
    assert ru("application-name-first") in await world.says(APPLICANT, "директор борис заречный")
    assert "Борис Заречный, директор" in await world.says(APPLICANT, "Борис Заречный директор")


async def test_long_official_name_is_kept_while_a_short_one_is_asked(world: World) -> None:
    name = "Институт " + "травматологии и " * 8 + "ортопедии"
    await fill_application_until(world, "organisation")
    assert ru("application-full-name-kept") in await world.says(APPLICANT, name)
    await world.says(APPLICANT, "НИИТО", ru("cluster-role-supplier"), "Анна Ким", "+79131112233")
    assert name in world.unfolded(APPLICANT)
