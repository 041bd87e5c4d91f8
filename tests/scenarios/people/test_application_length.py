"""Joining the cluster: how many messages, presses and words it costs, and what may go wrong."""

from __future__ import annotations

import re

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.application_form import kept, step_of, walk_to, walk_to_review
from tests.support.steps.live_cards import pass_time
from tests.support.steps.people import accepted, join, own_file, seat_organisers
from tests.support.world import World
from tests.unit.ui.parsing.test_requisites import BANK, CARD, ENGLISH, TABLE

ME = users.APPLICANT
MOST_WORDS = 250


def said_to(world: World, person: int) -> list[str]:
    """Return every text that Telegram was given for a person, edits as well."""
    calls = (
        call for call in world.telegram.log if call.params.get("chat_id") in {person, str(person)}
    )
    texts = (str(call.params.get("text", "")) for call in calls)
    return [re.sub("<[^>]+>", "", text) for text in texts if text]


def words_beside_the_consent(world: World, person: int) -> int:
    """Count what is read from Start on; of the first screen only the greeting."""
    first, *others = said_to(world, person)
    return sum(len(re.findall(r"\S*\w\S*", text)) for text in (first.partition("\n\n")[0], *others))


async def take(world: World, person: int, *steps: tuple[str, str]) -> None:
    """Take steps one after another, each a press or a message."""
    does = {"press": world.presses, "say": world.says, "contact": world.shares_contact}
    for how, what in steps:
        await does[how](person, what)


async def test_a_head_who_pastes_requisites_joins_in_ten_steps(world: World) -> None:
    await seat_organisers(world)
    await world.starts(ME)
    steps = (
        ("press", "Согласен(на)"),
        ("say", TABLE),
        ("press", "Всё верно"),
        ("press", "Поставщик"),
        ("say", "Медицинские информационные системы"),
        ("press", "Это я"),
        ("contact", "+7 913 000-00-01"),
        ("press", "info@example.org"),
        ("press", "Отправить заявку"),
    )
    await take(world, ME, *steps)
    assert "Заявка отправлена на проверку: ООО «СМС»" in world.screen(ME)
    assert len(steps) <= 10
    assert words_beside_the_consent(world, ME) <= MOST_WORDS

    card = world.screen(users.ORGANISER)
    assert "ФИО: Петров Пётр Петрович\nДолжность: Генеральный директор" in card
    assert "ИНН: 5499000018\nОГРН: 1165499000017\nКПП: 540701001" in card


async def test_a_deputy_who_types_one_answer_after_the_other_needs_fourteen(world: World) -> None:
    await seat_organisers(world)
    await world.starts(ME)
    steps = (
        ("press", "Согласен(на)"),
        ("say", "5499000025"),
        ("say", "1165499000028"),
        ("say", "549901001"),
        ("say", "ООО «Обь-Имплант»"),
        ("say", "г. Бердск, ул. Новая, 5"),
        ("press", "Поставщик"),
        ("say", "Имплантаты"),
        ("say", "Напарник Игорь Петрович, заместитель директора"),
        ("say", "№ 14 от 01.02.2026 до 31.12.2026"),
        ("press", "Пропустить"),
        ("contact", "+7 913 000-00-01"),
        ("say", "deputy@example.org"),
        ("press", "Отправить заявку"),
    )
    await take(world, ME, *steps)
    assert "отправлена" in world.screen(ME)
    assert len(steps) <= 14
    assert words_beside_the_consent(world, ME) <= MOST_WORDS
    assert "Номер доверенности: 14" in world.screen(users.ORGANISER)


async def test_a_foreigner_joins_in_english(world: World) -> None:
    await seat_organisers(world)
    me = users.FOREIGNER
    assert "finds partners" in await world.starts(me)
    assert "paste all its particulars" in await world.presses(me, "I agree")
    read = await world.says(me, ENGLISH)
    assert "Full name: Limited Liability Company «Ob-Implant»" in read
    assert "Head: John Smith, General Director" in read
    await world.presses(me, "All correct", "Supplier")
    await world.says(me, "Implants")
    await world.presses(me, "That is me")
    await world.shares_contact(me, "+7 383 000-00-02")
    await world.presses(me, "office@example.org")
    assert "Check your answers" in world.screen(me)
    await world.presses(me, "Send the application")
    assert "Заявка № 1: LLC «Ob-Implant»" in world.screen(users.ORGANISER)


async def test_what_was_read_wrong_is_corrected_before_anything_else_is_asked(world: World) -> None:
    await enter(world, ME)
    await world.says(ME, TABLE)
    assert "Что исправить?" in await world.presses(ME, "Исправить")
    await world.presses(ME, "Адрес")
    read = await world.says(ME, "г. Бердск, ул. Новая, 5")
    assert "Адрес: г. Бердск, ул. Новая, 5" in read
    assert "КПП: 549901001" in await world.says(ME, "КПП 549901001")
    assert "Роль организации" in await world.presses(ME, "Всё верно")


async def test_a_restart_between_pasting_and_confirming_is_not_noticed(world: World) -> None:
    await enter(world, ME)
    read = await world.says(ME, TABLE)
    again = await world.restart()
    await again.presses(ME, "Исправить")
    assert await again.presses(ME, "Назад") == read
    assert "Роль организации" in await again.presses(ME, "Всё верно")
    await again.app.close()


async def test_a_pasted_message_that_is_edited_is_read_again(world: World) -> None:
    await enter(world, ME)
    pasted = world.telegram.say(ME, TABLE)
    await world.settle()
    await world.presses(ME, "Всё верно")
    world.telegram.edit(ME, pasted.message_id, TABLE.replace('"СМС"', '"СибМедСистемы"'))
    await world.settle()
    assert "Краткое название: ООО «СибМедСистемы»" in world.screen(ME)
    assert "Всё верно" in world.labels(ME)


async def test_of_two_inns_people_choose_their_own(world: World) -> None:
    await enter(world, ME)
    await world.presses(ME, "Подать заявку")
    two = "ООО «Обь-Имплант»\nИНН 5499000018 КПП 540701001\nИНН 5499000025 КПП 549901001"
    assert "несколько ИНН" in await world.says(ME, two)
    assert world.labels(ME)[:2] == ["5499000018", "5499000025"]
    read = await world.presses(ME, "5499000025")
    assert "ИНН: 5499000025\nКПП: 549901001" in read
    assert "ООО «Обь-Имплант»" in read


async def test_vcard_file_in_windows_1251_is_read(world: World) -> None:
    await enter(world, ME)
    await world.presses(ME, "Подать заявку")
    reply = await world.sends_file(ME, "petrov.vcf", CARD.encode("cp1251"), mime="text/vcard")
    assert "Краткое название: ООО «Ромашка»" in reply


async def test_a_visiting_card_is_read_whether_shared_or_sent_as_a_file(world: World) -> None:
    await enter(world, ME)
    await world.presses(ME, "Подать заявку")
    read = await world.sends_file(ME, "petrov.vcf", CARD.encode(), mime="text/vcard")
    assert "Краткое название: ООО «Ромашка»" in read
    await world.says(ME, "/menu")
    await world.presses(ME, "Удалить черновик", "Да, удалить", "Подать заявку")
    bare = CARD.replace("NOTE:ИНН 5499000025\n", "")
    world.telegram.share_contact(ME, "+79130000001", of=users.COLLEAGUE, card=bare)
    await world.settle()
    assert "не хватает ИНН" in world.screen(ME)
    assert "Краткое название: ООО «Ромашка»" in await world.says(ME, "5499000025")


async def test_a_document_is_answered_with_what_to_do(world: World) -> None:
    asked = await walk_to(world, "inn")
    answer = await world.sends_file(ME, "реквизиты.docx", b"PK", mime="application/msword")
    assert "Скопируйте их текстом" in answer
    assert answer.endswith(asked)


@pytest.mark.parametrize(
    "said",
    ["а" * 10_000, "\N{ROCKET}" * 500, "<b>ИНН</b> <a href='tg://x'>&lt;", "ИНН " * 900, BANK],
    ids=["long", "emoji", "markup", "headings", "bank"],
)
async def test_whatever_is_pasted_the_question_stands(world: World, said: str) -> None:
    await walk_to(world, "inn")
    await world.says(ME, said)
    assert await step_of(world, ME) in {"inn", "requisites"}
    world.clock.tick(seconds=5)
    await world.says(ME, "/menu")
    assert "<b>" not in kept(world)


@pytest.mark.parametrize(
    ("question", "typed"),
    [
        ("full_name", "аааа"),
        ("position", "фыва"),
        ("address", "ыыы"),
        ("name", "а"),
        ("proxy_number", "нету"),
    ],
)
async def test_nonsense_is_refused_with_a_sentence(world: World, question: str, typed: str) -> None:
    asked = await walk_to(world, question)
    answer = await world.says(ME, typed)
    assert answer != asked
    assert answer.endswith(asked)


async def test_two_people_apply_for_one_organisation_at_once(world: World) -> None:
    await seat_organisers(world)
    for person in (ME, users.COLLEAGUE):
        await walk_to_review(world, person=person)
    for person in (ME, users.COLLEAGUE):
        review = world.messages(person)[-1]["message_id"]
        world.telegram.press_label(person, review, "Отправить заявку")
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(2,)]
    assert "ждёт ещё заявка" in world.screen(users.ORGANISER)


async def test_a_stranger_who_pastes_requisites_is_asked_for_consent_first(world: World) -> None:
    assert "как только вы согласитесь" in await world.says(users.STRANGER, TABLE)
    assert await world.rows("SELECT COUNT(*) FROM drafts") == [(0,)]


async def test_a_draft_is_recalled_once_on_the_next_working_day(world: World) -> None:
    await walk_to(world, "cluster_role")
    await pass_time(world, hours=23)
    assert "Черновик не отправлен" not in kept(world)
    await pass_time(world, hours=1)
    assert "Черновик не отправлен: заявка организации" in world.screen(ME)
    assert world.labels(ME) == ["Продолжить", "Удалить черновик"]
    for _ in range(3):
        await pass_time(world, days=1)
    assert kept(world).count("Черновик не отправлен") == 1
    assert "Роль организации" in await world.presses(ME, "Продолжить")


async def test_what_a_draft_keeps_is_shown_to_its_owner(world: World) -> None:
    await enter(world, ME)
    await world.says(ME, TABLE)
    file = await own_file(world, ME)
    for kept_ in ("ООО «СМС»", "Петров Пётр Петрович"):
        assert kept_ in file


async def test_nobody_is_reminded_of_what_was_sent_or_deleted(world: World) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    await world.presses(ME, "Отправить заявку")
    await walk_to(world, "cluster_role", person=users.COLLEAGUE)
    await world.says(users.COLLEAGUE, "/menu")
    await world.presses(users.COLLEAGUE, "Удалить черновик", "Да, удалить")
    await pass_time(world, days=2)
    assert "не отправлен" not in kept(world) + kept(world, users.COLLEAGUE)


async def test_needs_are_asked_once_the_organisation_is_accepted(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2))
    await world.presses(ME, "Что вам нужно?")
    card = await world.says(ME, "Стерильная упаковка")
    assert "Потребности: Стерильная упаковка" in card
    await join(world, users.participant(2))
    assert "Потребности" not in world.screen(ME)


async def test_an_entrepreneur_is_asked_nothing_about_companies(world: World) -> None:
    await seat_organisers(world)
    await walk_to_review(world, who=users.participant(12), name="Образцов Олег Олегович")
    asked = kept(world)
    for needless in ("КПП", "правовой формой", "Краткое", "должность", "доверенност"):
        assert needless not in asked.partition("пока без организации")[2]
    await world.presses(ME, "Отправить заявку")
    assert "Заявка № 1: ИП Образцов Олег Олегович" in world.screen(users.ORGANISER)


async def test_an_application_of_an_earlier_version_is_shown_and_corrected(world: World) -> None:
    await seat_organisers(world)
    await walk_to_review(world)
    await world.presses(ME, "Отправить заявку")
    await world.app.database.transaction(
        lambda store: store.applications._sql._connection.execute(
            "UPDATE applications SET answers = json_set(answers, '$.needs', 'Упаковка')"
        )
    )
    assert "Потребности: Упаковка" in await world.presses(ME, "Карточка заявки")
    await world.presses(users.ORGANISER, "Вернуть на доработку")
    await world.says(users.ORGANISER, "Уточните адрес")
    review = await world.presses(ME, "Исправить")
    assert "Потребности: Упаковка" in review
    assert "№ 2" in await world.presses(ME, "Отправить заявку")
