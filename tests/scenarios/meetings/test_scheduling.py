"""Scheduling a meeting and collecting RSVPs."""

from __future__ import annotations

import pytest

from bot.people.models import OrganisationStatus
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.steps.meetings import (
    AGENDA,
    CERAMICS,
    LINK,
    MANUFACTURER,
    OBSERVER,
    PLACE,
    REPRESENTATIVES,
    TITLE,
    fill_meeting_form,
    message_texts,
    open_meeting_card,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.people import add_colleague, admit_organisation, change_status
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    """Two participants and an observer."""
    await set_up_members(world)
    return world


async def test_meeting_is_scheduled_and_participants_rsvp_from_the_notice(cluster: World) -> None:
    review = await fill_meeting_form(cluster)
    assert "16 марта 2026 г., понедельник, 10:00 (НСК)" in review
    assert "О создании кластера — докладчик: ЦКР" in review
    receipt = await cluster.presses(users.ORGANISER, "Созвать собрание")
    assert "Извещение отправляется 3 людям" in receipt
    assert "Обещали участвовать: 0 из 2, для кворума нужно 1" in await open_meeting_controls(
        cluster
    )
    for person in REPRESENTATIVES.values():
        notice = cluster.screen(person)
        assert notice.startswith(f"Собрание 16 марта 2026 г.: {TITLE}")
        assert "Ответьте, пожалуйста, до 12 марта 2026" in notice
        assert "О создании кластера · ЦКР" in notice
        assert PLACE in notice
        assert LINK in notice
    assert "Карточка собрания" in cluster.labels(users.SECOND_ORGANISER)

    rsvp_receipt = await cluster.presses(users.APPLICANT, "Буду очно")
    assert "Ответ записан: ООО «Обь-Имплант» — «Буду очно»" in rsvp_receipt
    await cluster.presses(REPRESENTATIVES[OBSERVER], "Буду онлайн")
    panel = await open_meeting_controls(cluster)
    assert "Обещали участвовать: 1 из 2, для кворума нужно 1" in panel
    rsvps = await cluster.presses(users.ORGANISER, "Кто придёт")
    assert "онлайн — 1" in rsvps
    assert "не ответили — 1" in rsvps
    non_responders = await cluster.presses(users.ORGANISER, "Карточка собрания", "Кто не ответил")
    assert "• ООО «Приобская биокерамика»" in non_responders
    assert "meeting answered" in str(await cluster.rows("SELECT entry FROM journal"))


async def test_agenda_is_the_last_question_and_can_be_retyped(cluster: World) -> None:
    assert "Созвать собрание?" in await fill_meeting_form(cluster, reply_by="")
    await cluster.presses(users.ORGANISER, "Исправить", "Повестка")
    assert "1. О бюджете" in await cluster.says(users.ORGANISER, "Повестка:\nО бюджете")
    await cluster.presses(users.ORGANISER, "Созвать собрание")
    assert "Вы придёте?" in cluster.screen(users.APPLICANT)


async def test_non_responders_are_paginated_with_phone_numbers(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.ui.rendering.BUTTON_ROWS_PER_PAGE", 2)
    await schedule_meeting(cluster)
    await open_meeting_controls(cluster)
    first = await cluster.presses(users.ORGANISER, "Кто не ответил")
    second = await cluster.presses(users.ORGANISER, "Следующие")
    assert "Не ответили: 3" in first
    assert "Не ответили: 3" in second
    for number in REPRESENTATIVES:
        participant = users.participant(number)
        line = next(
            text for text in (first + "\n" + second).split("\n") if participant.name in text
        )
        assert "+7 " in line
    assert "+7 " not in await cluster.presses(users.APPLICANT, "Карточка собрания", "Кто придёт")


async def test_multiline_title_is_refused_and_agenda_heading_is_dropped(
    cluster: World,
) -> None:
    await cluster.says(users.ORGANISER, "/meetings")
    await cluster.presses(users.ORGANISER, "Созвать собрание")
    refusal = await cluster.says(users.ORGANISER, f"{TITLE}\nПовестка дня:\n1. Разное")
    assert "Название должно занимать одну строку, а вы прислали 3 строки" in refusal
    await cluster.says(users.ORGANISER, TITLE, "16.03.2026 10:00")
    await cluster.presses(users.ORGANISER, "Очно")
    agenda = "Повестка дня:\n1. О дорожной карте (Кластеров П.), 20 минут\n2. Разное"
    review = await cluster.says(users.ORGANISER, PLACE, agenda)
    assert "Повестка дня" not in review.partition("Не вошло:")[0]
    assert "1. О дорожной карте — докладчик: Кластеров П., 20 мин\n2. Разное" in review


async def test_buttons_show_agenda_and_expected_attendees(cluster: World) -> None:
    await schedule_meeting(cluster)
    await cluster.presses(users.APPLICANT, "Не смогу")
    agenda = await cluster.presses(users.APPLICANT, "Карточка собрания", "Повестка")
    assert "1. Открытие собрания · Генеральный директор · 15 мин" in agenda
    assert "2. О создании кластера · ЦКР\n3. Разное" in agenda
    await cluster.presses(users.APPLICANT, "Карточка собрания")
    assert "никто не ответил" in await cluster.presses(users.APPLICANT, "Кто придёт")
    await cluster.presses(REPRESENTATIVES[CERAMICS], "Придёт коллега")
    await cluster.presses(users.APPLICANT, "Карточка собрания")
    attendees = await cluster.presses(users.APPLICANT, "Кто придёт")
    assert "ООО «Приобская биокерамика» · Придёт коллега" in attendees
    assert "Обь-Имплант" not in attendees


async def test_colleague_changes_the_rsvp_and_both_are_notified(cluster: World) -> None:
    await add_colleague(cluster, users.participant(MANUFACTURER))
    await schedule_meeting(cluster)
    await cluster.presses(users.APPLICANT, "Буду очно")
    assert "— «Буду очно»" in cluster.screen(users.COLLEAGUE)
    await cluster.presses(users.COLLEAGUE, "Буду онлайн")
    assert "— «Буду онлайн»" in cluster.screen(users.APPLICANT)
    query = "SELECT answer, superseded_at IS NULL FROM meeting_replies ORDER BY id"
    assert await cluster.rows(query) == [("in_person", 0), ("online", 1)]


async def test_repeated_rsvp_is_saved_and_announced_once(cluster: World) -> None:
    await add_colleague(cluster, users.participant(MANUFACTURER))
    await schedule_meeting(cluster)
    await cluster.presses(users.APPLICANT, "Буду очно", "Буду очно")
    assert await cluster.rows("SELECT COUNT(*) FROM meeting_replies") == [(1,)]
    notices = [
        text for text in message_texts(cluster, users.COLLEAGUE) if "Ответ записан: ООО" in text
    ]
    assert len(notices) == 1


async def test_rsvp_is_accepted_until_the_start(cluster: World) -> None:
    await schedule_meeting(cluster)
    cluster.clock.tick(days=14, seconds=-1)
    await cluster.presses(users.APPLICANT, "Буду очно")
    cluster.clock.tick(seconds=1)
    await cluster.presses(REPRESENTATIVES[CERAMICS], "Буду очно")
    assert "Собрание уже началось" in cluster.alert(REPRESENTATIVES[CERAMICS])
    assert "Буду очно" not in cluster.labels(REPRESENTATIVES[CERAMICS])
    assert await cluster.rows("SELECT COUNT(*) FROM meeting_replies") == [(1,)]


async def test_representative_of_two_organisations_rsvps_separately(cluster: World) -> None:
    await admit_organisation(cluster, users.participant(4), person=users.COLLEAGUE)
    await add_colleague(cluster, users.participant(MANUFACTURER))
    await schedule_meeting(cluster)
    assert (
        len(
            [
                t
                for t in message_texts(cluster, users.COLLEAGUE)
                if t.startswith("Собрание 16 марта")
            ]
        )
        == 1
    )
    await cluster.presses(users.COLLEAGUE, "От имени: ООО «Обь-Имплант»", "Буду очно")
    screen_text = await open_meeting_card(cluster, users.COLLEAGUE)
    assert "ООО «Обь-Имплант»: ваш ответ — «Буду очно»" in screen_text
    assert "ответа пока нет" in screen_text


async def test_meeting_draft_survives_restart(cluster: World) -> None:
    await fill_meeting_form(cluster)
    restarted = await cluster.restart()
    receipt = await restarted.presses(users.ORGANISER, "Созвать собрание")
    assert "Собрание созвано" in receipt
    restarted = await restarted.restart()
    await restarted.presses(users.APPLICANT, "Буду очно")
    assert "Обещали участвовать: 1 из 2" in await open_meeting_controls(restarted)
    await restarted.app.close()


async def test_double_press_schedules_one_meeting(cluster: World) -> None:
    await fill_meeting_form(cluster)
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press_label(users.ORGANISER, last_message_id, "Созвать собрание")
    cluster.telegram.press_label(users.ORGANISER, last_message_id, "Созвать собрание")
    await cluster.settle()
    assert await cluster.rows("SELECT COUNT(*) FROM meetings") == [(1,)]
    assert (
        len(
            [
                t
                for t in message_texts(cluster, users.APPLICANT)
                if t.startswith("Собрание 16 марта")
            ]
        )
        == 1
    )


async def test_invalid_form_answers_are_refused_with_guidance(cluster: World) -> None:
    await cluster.says(users.ORGANISER, "/meetings")
    await cluster.presses(users.ORGANISER, "Созвать собрание")
    await cluster.says(users.ORGANISER, TITLE)
    assert "уже прош" in await cluster.says(users.ORGANISER, "01.03.2026 10:00")
    await cluster.says(users.ORGANISER, "16.03.2026 10:00")
    await cluster.presses(users.ORGANISER, "Онлайн")
    assert "не похоже на ссылку" in await cluster.says(users.ORGANISER, "пришлём позже")
    await cluster.says(users.ORGANISER, LINK)
    assert "Не вижу темы" in await cluster.says(users.ORGANISER, "1000")
    await cluster.says(users.ORGANISER, AGENDA)
    await cluster.presses(users.ORGANISER, "Исправить", "Ответы до")
    refusal = await cluster.says(users.ORGANISER, "16.03.2026 10:00")
    assert "Ответы нужны до начала собрания" in refusal
    review = await cluster.says(users.ORGANISER, "12.03.2026 18:00")
    assert "Место" not in review
    await cluster.presses(users.ORGANISER, "Созвать собрание")
    assert "Буду очно" not in cluster.labels(users.APPLICANT)
    assert "Буду онлайн" in cluster.labels(users.APPLICANT)


async def test_draft_past_its_rsvp_deadline_is_refused(cluster: World) -> None:
    await fill_meeting_form(cluster)
    cluster.clock.tick(days=12)
    await cluster.presses(users.ORGANISER, "Созвать собрание")
    assert "Срок ответов уже прошёл" in cluster.alert(users.ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM meetings") == [(0,)]


async def test_unauthorised_meeting_callbacks_are_refused(
    cluster: World,
) -> None:
    await schedule_meeting(cluster)
    await start_and_consent(cluster, users.STRANGER)
    assert "недоступна" in await cluster.says(users.STRANGER, "/meetings")
    assert "Созвать собрание" not in await _meeting_list_labels(cluster)
    forged = {
        users.STRANGER: ("tl:0", "tm:1", "tr:1:1:in_person", "tw:1", "ta:1", "tc:1", "tn", "tg:1"),
        REPRESENTATIVES[OBSERVER]: ("tn", "tg:1", "th:1", "tx:1", "uo:1", "ul:1:0", "uc:1"),
    }
    for person, callbacks in forged.items():
        last_message_id = cluster.messages(person)[-1]["message_id"]
        for data in callbacks:
            cluster.telegram.press(person, last_message_id, data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person), data
    last_message_id = cluster.messages(REPRESENTATIVES[OBSERVER])[-1]["message_id"]
    cluster.telegram.press(REPRESENTATIVES[OBSERVER], last_message_id, "tr:1:1:in_person")
    await cluster.settle()
    assert "не представляете" in cluster.alert(REPRESENTATIVES[OBSERVER])
    assert await cluster.rows("SELECT COUNT(*) FROM meeting_replies") == [(0,)]


async def _meeting_list_labels(world: World) -> list[str]:
    await world.says(users.APPLICANT, "/meetings")
    return world.labels(users.APPLICANT)


async def test_former_participant_leaves_the_forecast_and_cannot_rsvp(
    cluster: World,
) -> None:
    await schedule_meeting(cluster)
    await cluster.presses(users.APPLICANT, "Буду очно")
    await change_status(cluster, "Обь-Имплант", OrganisationStatus.FORMER)
    assert "Обещали участвовать: 0 из 1, для кворума нужно 1" in await open_meeting_controls(
        cluster
    )
    old_message = next(
        m for m in cluster.messages(users.APPLICANT) if "Ответьте, пожалуйста" in m["text"]
    )
    cluster.telegram.press_label(users.APPLICANT, old_message["message_id"], "Не смогу")
    await cluster.settle()
    assert "устарела" in cluster.alert(users.APPLICANT)


async def test_meeting_notice_in_english(cluster: World) -> None:
    await cluster.says(REPRESENTATIVES[CERAMICS], "/language")
    await cluster.presses(REPRESENTATIVES[CERAMICS], "English")
    await schedule_meeting(cluster)
    notice = cluster.screen(REPRESENTATIVES[CERAMICS])
    assert notice.startswith(f"Meeting on 16 March 2026: {TITLE}")
    assert "Please RSVP by Thursday 12 March 2026" in notice
    rsvp_receipt = await cluster.presses(REPRESENTATIVES[CERAMICS], "Sending a colleague")
    assert "— “Sending a colleague”" in rsvp_receipt


async def test_meeting_is_a_task_until_the_organisation_rsvps(
    cluster: World,
) -> None:
    await schedule_meeting(cluster)
    tasks = await cluster.says(users.APPLICANT, "/desk")
    assert f"ответить, придёте ли: {TITLE}\nСрок: 12 марта" in tasks
    await cluster.presses(users.APPLICANT, "Ответить на приглашение", "Не смогу")
    assert "Сейчас от вас ничего не нужно" in await cluster.says(users.APPLICANT, "/desk")


async def test_list_is_sorted_by_date_and_back_returns_to_the_same_page(
    cluster: World,
) -> None:
    for day in range(9, 0, -1):
        await schedule_meeting(
            cluster, starts=f"{10 + day}.04.2026 10:00", reply_by="31.03.2026 18:00"
        )
    listing = await cluster.says(users.APPLICANT, "/meetings")
    assert listing.index("11 апреля") < listing.index("12 апреля") < listing.index("18 апреля")
    assert "19 апреля" not in listing
    await cluster.presses(users.APPLICANT, "Следующие", TITLE)
    assert "19 апреля" in cluster.screen(users.APPLICANT)
    assert "19 апреля" in await cluster.presses(users.APPLICANT, "Все собрания")
