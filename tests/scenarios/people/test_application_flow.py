"""The application flow: step and word budgets, pasted requisites and draft reminders."""

from __future__ import annotations

import re

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.samples.files import ZIP
from tests.support.steps.application_form import (
    chat_transcript,
    current_question,
    fill_application,
    fill_application_until,
)
from tests.support.steps.live_cards import advance_time
from tests.support.steps.people import (
    admit_organisation,
    apply_as_representative,
    download_personal_data,
    register_organisers,
)
from tests.support.world import World
from tests.unit.ui.parsing.test_requisites import BANK, ENGLISH, TABLE

APPLICANT = users.APPLICANT
MAX_WORDS = 250


def texts_sent_to(world: World, person: int) -> list[str]:
    """Return every text sent to a person, including edits, without HTML tags."""
    calls = (
        call for call in world.telegram.log if call.params.get("chat_id") in {person, str(person)}
    )
    texts = (str(call.params.get("text", "")) for call in calls)
    return [re.sub("<[^>]+>", "", text) for text in texts if text]


def count_words_excluding_consent(world: World, person: int) -> int:
    """Count the words sent to a person; on the first screen only the greeting counts."""
    first, *others = texts_sent_to(world, person)
    return sum(len(re.findall(r"\S*\w\S*", text)) for text in (first.partition("\n\n")[0], *others))


async def perform_steps(world: World, person: int, *steps: tuple[str, str]) -> None:
    """Perform (action, argument) steps; an action is "press", "say" or "contact"."""
    actions = {"press": world.presses, "say": world.says, "contact": world.shares_contact}
    for action, argument in steps:
        await actions[action](person, argument)


async def test_head_with_pasted_requisites_applies_within_ten_steps(world: World) -> None:
    await register_organisers(world)
    await world.starts(APPLICANT)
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
    await perform_steps(world, APPLICANT, *steps)
    assert "Заявка отправлена на проверку: ООО «СМС»" in world.screen(APPLICANT)
    assert len(steps) <= 10
    assert count_words_excluding_consent(world, APPLICANT) <= MAX_WORDS

    card = world.screen(users.ORGANISER)
    assert "ФИО: Петров Пётр Петрович\nДолжность: Генеральный директор" in card
    assert "ИНН: 5499000018\nОГРН: 1165499000017\nКПП: 540701001" in card


async def test_deputy_typing_every_answer_applies_within_fourteen_steps(world: World) -> None:
    await register_organisers(world)
    await world.starts(APPLICANT)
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
    await perform_steps(world, APPLICANT, *steps)
    assert "отправлена" in world.screen(APPLICANT)
    assert len(steps) <= 14
    assert count_words_excluding_consent(world, APPLICANT) <= MAX_WORDS
    assert "Номер доверенности: 14" in world.screen(users.ORGANISER)


async def test_application_in_english(world: World) -> None:
    await register_organisers(world)
    applicant = users.FOREIGNER
    assert "find partners" in await world.starts(applicant)
    assert "paste all its details" in await world.presses(applicant, "I agree")
    summary = await world.says(applicant, ENGLISH)
    assert "Full name: Limited Liability Company «Ob-Implant»" in summary
    assert "Head: John Smith, General Director" in summary
    await world.presses(applicant, "All correct", "Supplier")
    await world.says(applicant, "Implants")
    await world.presses(applicant, "That’s me")
    await world.shares_contact(applicant, "+7 383 000-00-02")
    await world.presses(applicant, "office@example.org")
    assert "Check your answers" in world.screen(applicant)
    await world.presses(applicant, "Send application")
    assert "Заявка № 1: LLC «Ob-Implant»" in world.screen(users.ORGANISER)


async def test_parsed_requisites_can_be_corrected_before_continuing(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    await world.says(APPLICANT, TABLE)
    assert "Что исправить?" in await world.presses(APPLICANT, "Исправить")
    await world.presses(APPLICANT, "Адрес")
    summary = await world.says(APPLICANT, "г. Бердск, ул. Новая, 5")
    assert "Адрес: г. Бердск, ул. Новая, 5" in summary
    assert "КПП: 549901001" in await world.says(APPLICANT, "КПП 549901001")
    assert "Роль организации" in await world.presses(APPLICANT, "Всё верно")


async def test_parsed_requisites_survive_a_restart(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    summary = await world.says(APPLICANT, TABLE)
    restarted = await world.restart()
    await restarted.presses(APPLICANT, "Исправить")
    assert await restarted.presses(APPLICANT, "Назад") == summary
    assert "Роль организации" in await restarted.presses(APPLICANT, "Всё верно")
    await restarted.app.close()


async def test_edited_requisites_are_parsed_again(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    pasted = world.telegram.say(APPLICANT, TABLE)
    await world.settle()
    await world.presses(APPLICANT, "Всё верно")
    world.telegram.edit(APPLICANT, pasted.message_id, TABLE.replace('"СМС"', '"СибМедСистемы"'))
    await world.settle()
    assert "Краткое название: ООО «СибМедСистемы»" in world.screen(APPLICANT)
    assert "Всё верно" in world.labels(APPLICANT)


async def test_applicant_chooses_between_two_pasted_inns(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    await world.presses(APPLICANT, "Подать заявку")
    two_inns = "ООО «Обь-Имплант»\nИНН 5499000018 КПП 540701001\nИНН 5499000025 КПП 549901001"
    assert "несколько ИНН" in await world.says(APPLICANT, two_inns)
    assert world.labels(APPLICANT)[:2] == ["5499000018", "5499000025"]
    summary = await world.presses(APPLICANT, "5499000025")
    assert "ИНН: 5499000025\nКПП: 549901001" in summary
    assert "ООО «Обь-Имплант»" in summary


async def test_attached_document_prompts_to_paste_text(world: World) -> None:
    prompt = await fill_application_until(world, "inn")
    answer = await world.sends_file(APPLICANT, "реквизиты.docx", ZIP, mime="application/msword")
    assert "Скопируйте их текстом" in answer
    assert answer.endswith(prompt)


@pytest.mark.parametrize(
    "text",
    ["а" * 10_000, "\N{ROCKET}" * 500, "<b>ИНН</b> <a href='tg://x'>&lt;", "ИНН " * 900, BANK],
    ids=["long", "emoji", "markup", "headings", "bank"],
)
async def test_pasted_garbage_does_not_advance_the_form(world: World, text: str) -> None:
    await fill_application_until(world, "inn")
    await world.says(APPLICANT, text)
    assert await current_question(world, APPLICANT) in {"inn", "requisites"}
    world.clock.tick(seconds=5)
    await world.says(APPLICANT, "/menu")
    assert "<b>" not in chat_transcript(world)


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
async def test_gibberish_answer_is_rejected(world: World, question: str, typed: str) -> None:
    prompt = await fill_application_until(world, question)
    answer = await world.says(APPLICANT, typed)
    assert answer != prompt
    assert answer.endswith(prompt)


async def test_two_people_can_apply_for_one_organisation_concurrently(world: World) -> None:
    await register_organisers(world)
    for person in (APPLICANT, users.COLLEAGUE):
        await fill_application(world, person=person)
    for person in (APPLICANT, users.COLLEAGUE):
        review = world.messages(person)[-1]["message_id"]
        world.telegram.press_label(person, review, "Отправить заявку")
    await world.settle()
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(2,)]
    assert "ждёт ещё заявка" in world.screen(users.ORGANISER)


async def test_pasted_requisites_are_not_saved_before_consent(world: World) -> None:
    assert "как только вы согласитесь" in await world.says(users.STRANGER, TABLE)
    assert await world.rows("SELECT COUNT(*) FROM drafts") == [(0,)]


async def test_draft_reminder_is_sent_once_on_the_next_working_day(world: World) -> None:
    await fill_application_until(world, "cluster_role")
    await advance_time(world, hours=23)
    assert "Черновик не отправлен" not in chat_transcript(world)
    await advance_time(world, hours=1)
    assert "Черновик не отправлен: заявка организации" in world.screen(APPLICANT)
    assert world.labels(APPLICANT) == ["Продолжить", "Удалить черновик", "Меню"]
    for _ in range(3):
        await advance_time(world, days=1)
    assert chat_transcript(world).count("Черновик не отправлен") == 1
    assert "Роль организации" in await world.presses(APPLICANT, "Продолжить")


async def test_data_export_includes_drafts(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    await world.says(APPLICANT, TABLE)
    export = await download_personal_data(world, APPLICANT)
    for expected in ("ООО «СМС»", "Петров Пётр Петрович"):
        assert expected in export


async def test_no_reminder_for_submitted_or_deleted_drafts(world: World) -> None:
    await register_organisers(world)
    await fill_application(world)
    await world.presses(APPLICANT, "Отправить заявку")
    await fill_application_until(world, "cluster_role", person=users.COLLEAGUE)
    await world.says(users.COLLEAGUE, "/menu")
    await world.presses(users.COLLEAGUE, "Удалить черновик", "Да, удалить")
    await advance_time(world, days=2)
    assert "не отправлен" not in chat_transcript(world) + chat_transcript(world, users.COLLEAGUE)


async def test_needs_are_requested_after_acceptance(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    await world.presses(APPLICANT, "Что вам нужно?")
    card = await world.says(APPLICANT, "Стерильная упаковка")
    assert "Потребности: Стерильная упаковка" in card
    await apply_as_representative(world, users.participant(2))
    assert "Потребности" not in world.screen(APPLICANT)


async def test_entrepreneur_skips_company_questions(world: World) -> None:
    await register_organisers(world)
    await fill_application(world, participant=users.participant(12), name="Образцов Олег Олегович")
    transcript = chat_transcript(world)
    for unexpected in ("КПП", "правовой формой", "Краткое", "должность", "доверенност"):
        assert unexpected not in transcript.partition("пока без организации")[2]
    await world.presses(APPLICANT, "Отправить заявку")
    assert "Заявка № 1: ИП Образцов Олег Олегович" in world.screen(users.ORGANISER)


async def test_unused_requisites_are_shown_while_a_field_is_corrected(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    await world.says(APPLICANT, "ООО\n«Лад»\nИНН 5499000018\nСклад в Бердске\nБИК 045004000")
    await world.presses(APPLICANT, "Исправить", "Краткое")
    confirmation = await world.says(APPLICANT, "Лад-Сибирь")
    assert "Лад-Сибирь" in confirmation
    assert confirmation.endswith("Не вошло:\nСклад в Бердске\nБИК")


async def test_typed_id_of_a_suggestion_does_not_pick_it(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    await world.says(APPLICANT, TABLE, "Всё верно")
    await world.presses(APPLICANT, "Поставщик")
    await world.says(APPLICANT, "Медицинские системы", "#0")
    assert "Это я" in world.labels(APPLICANT)
