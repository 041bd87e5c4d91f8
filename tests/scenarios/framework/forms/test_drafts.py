"""Saving, resuming and deleting form drafts."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import en, ru
from tests.support.steps.application_form import (
    chat_transcript,
    fill_application,
    fill_application_until,
)
from tests.support.steps.meetings import PLACE, call_meeting, open_meeting
from tests.support.steps.people import register_organisers
from tests.support.steps.voters import add_voters
from tests.support.world import World

APPLICANT = users.APPLICANT


async def start_meeting_form(world: World) -> str:
    await world.says(users.ORGANISER, "/meetings")
    await world.presses(users.ORGANISER, ru("meeting-new"))
    return await world.says(users.ORGANISER, "Общее собрание")


@pytest.mark.parametrize("command", ["/start", "/menu", "/help", "/cancel", "/mydata", "/nonsense"])
async def test_draft_can_be_resumed_after_any_command(world: World, command: str) -> None:
    prompt = await fill_application_until(world, "name")
    await world.says(APPLICANT, command)
    assert "никому не ушло" in await world.says(APPLICANT, "630000")
    menu = await world.says(APPLICANT, "/menu")
    assert "Остался черновик\nЗаявка" in menu
    assert await world.presses(APPLICANT, ru("form-resume")) == prompt
    assert "телефон" in await world.says(APPLICANT, "Анна Демидова")


@pytest.mark.essential
async def test_cancel_discards_the_draft_and_offers_it_back(world: World) -> None:
    prompt = await fill_application_until(world, "name")
    assert ru("form-discarded") in await world.presses(APPLICANT, ru("form-cancel"))
    assert "никому не ушло" in await world.says(APPLICANT, "Анна Демидова")
    assert ru("task-draft") not in await world.says(APPLICANT, "/menu")
    await world.presses_under(APPLICANT, ru("form-discarded"), ru("form-restore"))
    assert prompt in [message["text"] for message in world.messages(APPLICANT)]
    assert "телефон" in await world.says(APPLICANT, "Анна Демидова")


async def test_a_discarded_draft_is_gone_once_another_form_begins(world: World) -> None:
    await fill_application_until(world, "name")
    await world.presses(APPLICANT, ru("form-cancel"))
    answer = world.messages(APPLICANT)[-1]
    await world.says(APPLICANT, "/menu")
    assert "Какой ИНН" in await world.presses(APPLICANT, ru("newcomer-apply"))
    world.telegram.press(APPLICANT, answer["message_id"], answer["buttons"][0][0]["data"])
    await world.settle()
    assert "Эта кнопка устарела" in world.alert(APPLICANT)
    assert await world.rows("SELECT answers = initial_answers FROM drafts") == [(1,)]


async def test_a_members_draft_is_a_task_and_never_the_menus_blue_button(world: World) -> None:
    await register_organisers(world)
    prompt = await start_meeting_form(world)
    await world.says(users.ORGANISER, "/menu")
    assert ru("form-resume") not in await world.all_labels(users.ORGANISER)
    await world.says(users.ORGANISER, "/desk")
    assert await world.presses(users.ORGANISER, ru("form-resume")) == prompt


async def test_draft_in_english(world: World) -> None:
    foreigner = users.FOREIGNER
    await world.starts(foreigner)
    await world.presses(foreigner, en("consent-agree"), en("newcomer-apply"))
    prompt = await world.says(foreigner, "5499000025")
    assert "What is the organisation called?" in prompt
    assert "draft" in await world.says(foreigner, "/cancel")
    assert await world.presses(foreigner, en("form-resume")) == prompt


async def test_applying_again_offers_the_draft(world: World) -> None:
    prompt = await fill_application_until(world, "name")
    await world.says(APPLICANT, "/menu")
    offer = await world.presses(APPLICANT, ru("newcomer-apply"))
    assert "Остался черновик\nЗаявка" in offer
    assert world.labels(APPLICANT) == [ru("form-resume"), ru("form-start-over"), ru("form-delete")]
    assert await world.presses(APPLICANT, ru("form-resume")) == prompt


async def test_form_survives_a_restart(world: World) -> None:
    await fill_application_until(world, "name")
    restarted = await world.restart()
    try:
        assert "телефон" in await restarted.says(APPLICANT, "Анна Демидова")
        await restarted.says(APPLICANT, ru("form-back"))
        assert "Как вас зовут" in restarted.screen(APPLICANT)
    finally:
        await restarted.app.close()


async def test_answers_sent_during_downtime_are_processed_on_startup(
    world: World,
) -> None:
    await fill_application_until(world, "role")
    await world.app.close()
    world.telegram.say(APPLICANT, ru("cluster-role-supplier"))
    world.telegram.say(APPLICANT, "Анна Демидова")
    restarted = await World.open(world.settings, clock=world.clock, telegram=world.telegram)
    try:
        await restarted.settle()
        assert "телефон" in restarted.screen(APPLICANT)
    finally:
        await restarted.app.close()


async def test_starting_over_needs_confirmation_and_discards_the_answers(world: World) -> None:
    prompt = await fill_application_until(world, "name")
    await world.says(APPLICANT, "/start")
    confirmation = await world.presses(APPLICANT, ru("newcomer-apply"), ru("form-start-over"))
    assert "Все ответы этого черновика будут удалены" in confirmation
    assert await world.presses(APPLICANT, ru("form-back")) == prompt
    await world.says(APPLICANT, "/start")
    await world.presses(APPLICANT, ru("newcomer-apply"), ru("form-start-over"))
    assert "Какой ИНН" in await world.presses(APPLICANT, ru("form-yes-start-over"))
    assert "Как называется организация?" in await world.says(APPLICANT, "5499000025")
    assert users.participant(2).short_name not in str(
        await world.rows("SELECT answers FROM drafts")
    )


async def test_button_of_a_discarded_draft_is_out_of_date(world: World) -> None:
    await fill_application_until(world, "role")
    choices = world.messages(APPLICANT)[-1]
    world.clock.tick(minutes=1)
    await world.says(APPLICANT, "/menu")
    await world.presses(
        APPLICANT,
        ru("newcomer-apply"),
        ru("form-start-over"),
        ru("form-yes-start-over"),
        ru("form-cancel"),
    )
    await world.says(APPLICANT, "/menu")
    prompt = await fill_application_until(world, "name")
    supplier = next(
        b for row in choices["buttons"] for b in row if ru("cluster-role-supplier") in b["text"]
    )
    world.telegram.press(APPLICANT, choices["message_id"], supplier["data"])
    await world.settle()
    assert "Эта кнопка устарела" in world.alert(APPLICANT)
    assert [m["text"] for m in world.messages(APPLICANT)].count(prompt) == 2


async def test_back_preserves_the_answers(world: World) -> None:
    prompt = await fill_application_until(world, "name")
    assert "роль в кластере" in await world.presses(APPLICANT, ru("form-back"))
    assert "шаг 2 из 5" in await world.presses(APPLICANT, ru("form-back"))
    assert await world.says(APPLICANT, users.participant(3).inn) == prompt, "other answers remain"


async def test_revisited_answer_can_be_left_unchanged(world: World) -> None:
    prompt = await fill_application_until(world, "role")
    assert users.participant(2).short_name in await world.presses(APPLICANT, ru("form-back"))
    assert await world.presses(APPLICANT, ru("form-keep")) == prompt
    review = await world.says(
        APPLICANT, ru("cluster-role-supplier"), "Анна Демидова", "+7 383 000-00-02"
    )
    assert "+7 383 000-00-02" in await world.presses(APPLICANT, ru("label-applicant_phone"))
    assert review.endswith(await world.says(APPLICANT, ru("form-back")))


async def test_form_without_answers_leaves_no_draft(world: World) -> None:
    await fill_application_until(world, "inn")
    reply = await world.presses(APPLICANT, ru("form-cancel"))
    assert ru("task-draft") not in reply
    assert await world.rows("SELECT COUNT(*) FROM drafts") == [(0,)]
    assert world.labels(APPLICANT)[0] == ru("newcomer-apply")


async def test_forged_navigation_at_the_first_question_is_refused(world: World) -> None:
    prompt = await fill_application_until(world, "inn")
    assert world.labels(APPLICANT) == [ru("form-cancel")]
    message = world.messages(APPLICANT)[-1]
    version = message["buttons"][-1][-1]["data"].partition(":")[2]
    for data, expected_alert in (
        (f"fb:{version}", "Это первый вопрос"),
        (f"fs:{version}", "Этот вопрос пропустить нельзя"),
        (f"fc:{version}:unknown", "Теперь этот вопрос не задаётся"),
    ):
        world.telegram.press(APPLICANT, message["message_id"], data)
        await world.settle()
        assert world.alert(APPLICANT).startswith(expected_alert)
        assert world.screen(APPLICANT).endswith(prompt)
    world.telegram.press(APPLICANT, message["message_id"], f"fa:{version}:5499000026")
    await world.settle()
    assert world.labels(APPLICANT) == [ru("form-cancel")]
    assert "контрольное число не сходится" in world.screen(APPLICANT)


async def test_several_fields_can_be_edited_at_review(world: World) -> None:
    await register_organisers(world)
    await fill_application(world)
    await world.presses(APPLICANT, ru("label-applicant_organisation"))
    await world.says(APPLICANT, "ООО «Ромашка»")
    await world.presses(APPLICANT, ru("label-applicant_role"), ru("cluster-role-science"))
    await world.presses(APPLICANT, ru("label-applicant_phone"))
    review = await world.says(APPLICANT, "8 383 000-00-77 доб. 5")
    for line in (
        "ООО «Ромашка»",
        "Наука",
        "+7 383 000-00-77, доб. 5",
    ):
        assert line in review
    assert await world.presses(APPLICANT, ru("label-applicant_inn")) != review
    assert await world.presses(APPLICANT, ru("form-back")) == review
    assert "№ 1" in await world.presses(APPLICANT, ru("form-send-application"))


async def test_button_of_an_earlier_step_shows_the_current_question(world: World) -> None:
    await fill_application_until(world, "organisation")
    old_message = world.messages(APPLICANT)[-1]
    old_callbacks = [b["data"] for row in old_message["buttons"] for b in row]
    prompt = await world.says(APPLICANT, users.participant(2).short_name)
    for data in old_callbacks:
        world.telegram.press(APPLICANT, old_message["message_id"], data)
        await world.settle()
        assert "Эта кнопка устарела" in world.alert(APPLICANT)
    assert next(
        m for m in world.messages(APPLICANT) if m["message_id"] == old_message["message_id"]
    )["text"].endswith(prompt)
    assert "Как вас зовут" in await world.presses(APPLICANT, ru("cluster-role-supplier"))


async def test_old_submit_button_shows_the_application(
    world: World,
) -> None:
    await register_organisers(world)
    await fill_application(world)
    review = world.messages(APPLICANT)[-1]
    await world.presses(APPLICANT, ru("form-send-application"), ru("menu-button"))
    submit_data = next(
        b["data"]
        for row in review["buttons"]
        for b in row
        if ru("form-send-application") in b["text"]
    )
    world.telegram.press(APPLICANT, review["message_id"], submit_data)
    await world.settle()
    assert "Эта кнопка устарела" in world.alert(APPLICANT)
    assert ru("application-status-pending") in world.screen(APPLICANT)
    assert await world.rows("SELECT COUNT(*) FROM applications") == [(1,)]


async def test_two_drafts_of_one_person_are_independent(world: World) -> None:
    await register_organisers(world)
    await fill_application(world)
    await world.presses(APPLICANT, ru("form-send-application"))
    own_prompt = await start_meeting_form(world)
    await world.presses(users.ORGANISER, ru("application-refuse"))
    assert "Причина отказа" in chat_transcript(world, users.ORGANISER)
    await world.says(users.ORGANISER, "не по адресу")
    assert ru("application-status-refused") in await world.presses(
        users.ORGANISER, ru("form-send-application_refusal")
    )
    await world.says(users.ORGANISER, "/desk")
    assert await world.presses(users.ORGANISER, ru("form-resume")) == own_prompt


async def test_late_rejection_reason_shows_the_decision(world: World) -> None:
    await register_organisers(world)
    await fill_application(world)
    await world.presses(APPLICANT, ru("form-send-application"))
    await world.presses(users.ORGANISER, ru("application-refuse"))
    await world.presses(users.SECOND_ORGANISER, ru("application-accept"))
    await world.says(users.ORGANISER, "не подходит")
    late_reply = await world.presses(users.ORGANISER, ru("form-send-application_refusal"))
    assert "заявка уже принята" in late_reply
    assert "✓ Заявка принята" in late_reply
    assert "никому не ушло" in await world.says(users.ORGANISER, "а всё же")
    assert "отклонена" not in world.screen(APPLICANT)


async def test_cancelled_prompt_returns_to_the_card(world: World) -> None:
    await register_organisers(world)
    await fill_application(world)
    await world.presses(APPLICANT, ru("form-send-application"))
    await world.presses(users.ORGANISER, ru("application-write"))
    assert "хочет вступить" in await world.presses(users.ORGANISER, ru("form-cancel"))
    assert "никому не ушло" in await world.says(users.ORGANISER, "без причины")


async def test_saved_draft_can_be_deleted(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    await world.presses(APPLICANT, ru("newcomer-apply"))
    await world.says(APPLICANT, users.participant(3).inn)
    await world.says(APPLICANT, "/menu")
    assert "Черновик удалён\nЗаявка" in await world.presses(APPLICANT, ru("form-delete"))
    await world.says(APPLICANT, "/menu")
    assert ru("form-resume") not in await world.all_labels(APPLICANT)


async def test_starting_over_keeps_the_prefilled_answers(world: World) -> None:
    await add_voters(world, 2)
    await call_meeting(world)
    await world.presses(users.ORGANISER, ru("record-edit"), ru("label-meeting_place"))
    await world.says(users.ORGANISER, "Другой зал")
    await open_meeting(
        world, users.ORGANISER, ru("record-edit"), ru("form-start-over"), ru("form-yes-start-over")
    )
    assert PLACE in world.screen(users.ORGANISER)
