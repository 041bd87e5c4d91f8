"""Meetings whose check-in was never opened: reminders and entering attendance later."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from bot.ballots.verification.comparison import find_mismatches
from bot.people.models import OrganisationStatus
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.meeting_ballots import confirm_results
from tests.support.steps.meetings import (
    CERAMICS,
    OBSERVER,
    REPRESENTATIVES,
    TITLE,
    approve_minutes,
    close_meeting,
    docx_text,
    edit_meeting,
    message_texts,
    open_meeting_card,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.people import admit_organisation, change_status
from tests.support.steps.spreadsheets import latest_document, participants_xlsx, upload_spreadsheet
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

WORKDAY_BEFORE = datetime(2026, 3, 13, 3, tzinfo=UTC)  # Friday, 10:00; the meeting is on Monday
MORNING = datetime(2026, 3, 16, 2, tzinfo=UTC)
MEETING_START = datetime(2026, 3, 16, 3, tzinfo=UTC)
NEXT_MORNING = datetime(2026, 3, 17, 2, tzinfo=UTC)
THREE_DAYS_LATER = datetime(2026, 3, 19, 5, tzinfo=UTC)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Two participants have promised to attend on Monday, 16 March at 10:00."""
    await set_up_members(world)
    await schedule_meeting(world)
    for person in (users.APPLICANT, REPRESENTATIVES[CERAMICS]):
        await world.presses(person, "Буду очно")
    return world


async def _advance_to(world: World, when: datetime, person: int = users.SECOND_ORGANISER) -> str:
    world.clock.current_time = when
    await world.settle()
    return world.screen(person)


async def test_organisers_are_reminded_until_check_in_opens(
    cluster: World,
) -> None:
    assert "В этот день откройте регистрацию" in await _advance_to(cluster, WORKDAY_BEFORE)
    assert "Сегодня собрание" in await _advance_to(cluster, MORNING)
    assert "регистрация не открыта" in await _advance_to(cluster, MEETING_START)
    await cluster.presses(users.SECOND_ORGANISER, "Открыть регистрацию")
    assert "Регистрация на собрание открыта" in cluster.screen(REPRESENTATIVES[OBSERVER])
    message_count = len(message_texts(cluster, users.SECOND_ORGANISER))
    await _advance_to(cluster, NEXT_MORNING)
    assert len(message_texts(cluster, users.SECOND_ORGANISER)) == message_count, (
        "an open one needs no reminder"
    )


async def test_attendance_entered_later_is_marked_in_the_minutes(cluster: World) -> None:
    assert "прошло без регистрации" in await _advance_to(cluster, NEXT_MORNING)
    await _advance_to(cluster, THREE_DAYS_LATER)
    assert "внести, кто был на собрании" in await cluster.says(users.ORGANISER, "/desk")
    message_count = len(message_texts(cluster, users.APPLICANT))
    await open_meeting_controls(cluster)
    assert "Кто был на собрании" in await cluster.presses(users.ORGANISER, "Внести, кто был")
    assert len(message_texts(cluster, users.APPLICANT)) == message_count, (
        "no reminder for a past meeting"
    )
    await open_meeting_card(cluster, users.APPLICANT)
    assert "Я на месте" not in cluster.labels(users.APPLICANT)
    last_message_id = cluster.messages(users.APPLICANT)[-1]["message_id"]
    cluster.telegram.press(users.APPLICANT, last_message_id, "ui:1:1:in_person")
    await cluster.settle()
    assert "участников вносят организаторы" in cluster.alert(users.APPLICANT)

    restarted = await cluster.restart()
    await restarted.presses(users.ORGANISER, "Отметить: ООО «Обь-Имплант»", "Закрыть собрание")
    minutes = await restarted.presses(users.ORGANISER, "Да, закрыть собрание")
    assert minutes.startswith(f"ПРОЕКТ ПРОТОКОЛА № 1 от 16 марта 2026 г.\n\n{TITLE}")
    assert "Генеральный директор; очно; внесено после собрания" in minutes
    assert "внесли организаторы после собрания: 19 марта 2026 г." in minutes
    query = "SELECT COUNT(*) FROM journal WHERE entry LIKE '%afterwards%'"
    assert await restarted.rows(query) == [(2,)]
    await restarted.app.close()


async def test_meeting_recorded_later_has_the_roll_and_date_of_its_own_day(cluster: World) -> None:
    await change_status(cluster, "Минпромторг", OrganisationStatus.FORMER)
    await _advance_to(cluster, THREE_DAYS_LATER)
    await change_status(cluster, "Минпромторг", OrganisationStatus.OBSERVES)
    await change_status(cluster, "биокерамика", OrganisationStatus.FORMER)
    cluster.telegram.add_person("Новичок", person_id=7001)
    await admit_organisation(cluster, users.participant(5), person=7001)
    await upload_spreadsheet(cluster, participants_xlsx(6, 7))
    await cluster.presses(users.ORGANISER, "Загрузить")
    assert await cluster.rows("SELECT COUNT(*) FROM organisations") == [(6,)]

    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Внести, кто был")
    query = "SELECT organisation_id, votes FROM meeting_roll ORDER BY 1"
    assert await cluster.rows(query) == [(1, 1), (2, 1)]
    await cluster.presses(users.ORGANISER, "Отметить", "Отметить")
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Единогласно")
    await cluster.says(users.ORGANISER, "Утвердить план работы")
    running = await cluster.presses(users.ORGANISER, "Да, единогласно")
    assert "записи внесены за организации. Подтвердить их может" in running
    await _advance_to(cluster, THREE_DAYS_LATER + timedelta(minutes=20))
    told = "\n".join(message_texts(cluster, users.APPLICANT))
    assert "Запись за вашу организацию" in told
    assert "Подтвердите, чтобы" not in told
    assert "когда их подтвердит второй человек" in told
    await confirm_results(cluster)
    assert await cluster.rows("SELECT decided_on FROM decisions") == [("2026-03-16",)]
    query = "SELECT eligible, took_part FROM ballots"
    assert await cluster.rows(query) == [(2, 2)]
    assert await cluster.app.database.transaction(lambda store: find_mismatches(store, 1)) == []

    await close_meeting(cluster)
    await approve_minutes(cluster)
    await cluster.presses(users.ORGANISER, "Протокол", "Файлы", "Выписка из протокола", "1.")
    extract = docx_text(latest_document(cluster))
    assert "внесли организаторы после собрания: 19 марта" in extract
    assert "Голоса внесены после собрания: 19 марта" in extract


async def test_minutes_start_when_a_late_check_in_opened(cluster: World) -> None:
    await _advance_to(cluster, MEETING_START + timedelta(minutes=40))
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Открыть регистрацию")
    await _advance_to(cluster, MEETING_START + timedelta(hours=2))
    assert "10:40–12:00" in await close_meeting(cluster)


@pytest.mark.parametrize(
    "typed", ["17 марта 14:00", "17.03.2026 14:00", "2026-03-17T14:00", "позавчера в 14:00"]
)
async def test_start_of_a_past_meeting_can_be_corrected(cluster: World, typed: str) -> None:
    await _advance_to(cluster, THREE_DAYS_LATER)
    message_count = len(message_texts(cluster, users.APPLICANT))
    await edit_meeting(cluster, "Начало", typed)
    assert not any("Буду" in label for label in cluster.labels(users.APPLICANT))
    await _advance_to(cluster, THREE_DAYS_LATER + timedelta(days=7))
    [notice] = message_texts(cluster, users.APPLICANT)[message_count:]
    assert "17 марта" in notice
    assert "ответ" not in notice.lower()
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Внести, кто был")
    assert "от 17 марта 2026 г." in await close_meeting(cluster)


@pytest.mark.parametrize(
    ("days_later", "typed", "refusal"),
    [
        (0, "19 марта 09:00", "12 часов"),
        (0, "сегодня в 09:00", "12 часов"),
        (0, "6 марта 10:00", "только на более позднее"),
        (40, "20 апреля 10:00", "в течение 30 дней"),
    ],
)
async def test_corrected_start_must_be_past_later_than_announced_and_timely(
    cluster: World, days_later: int, typed: str, refusal: str
) -> None:
    await _advance_to(cluster, THREE_DAYS_LATER + timedelta(days=days_later))
    await edit_meeting(cluster, "Начало", typed)
    assert refusal in cluster.alert(users.ORGANISER)


async def test_corrections_are_limited_by_the_last_start_announced_in_advance(
    cluster: World,
) -> None:
    await _advance_to(cluster, THREE_DAYS_LATER)
    await edit_meeting(cluster, "Начало", "30 марта 10:00")
    await _advance_to(cluster, datetime(2026, 4, 28, 5, tzinfo=UTC))
    await edit_meeting(cluster, "Начало", "yesterday 10:00")
    assert "вчера, 10:00" in await open_meeting_controls(cluster)
    await edit_meeting(cluster, "Начало", "24 апреля 10:00")
    assert "24 апреля" in await open_meeting_controls(cluster)
    await _advance_to(cluster, datetime(2026, 4, 30, 5, tzinfo=UTC))
    await edit_meeting(cluster, "Начало", "вчера в 10:00")
    assert "Объявленное начало: 30 марта" in cluster.alert(users.ORGANISER)


async def test_past_start_can_be_corrected_on_the_web(cluster: World) -> None:
    await _advance_to(cluster, THREE_DAYS_LATER)
    page = await telegram_user_browser(cluster, users.ORGANISER)
    await page.opens("/meetings/1")
    await page.presses("Изменить")
    await page.fills(meeting_starts="2026-03-17T10:00", meeting_reply_by="")
    await page.presses("Изменить собрание")
    assert "17 марта" in await open_meeting_controls(cluster)


async def test_attendance_cannot_be_entered_after_thirty_days(cluster: World) -> None:
    await _advance_to(cluster, datetime(2026, 4, 16, 5, tzinfo=UTC))
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Внести, кто был")
    assert "в течение 30 дней" in cluster.alert(users.ORGANISER)


async def test_reminder_job_that_runs_early_reschedules_itself(cluster: World) -> None:
    await cluster.execute(
        "UPDATE jobs SET due_at = 1, not_before = 1 WHERE kind = 'meeting: to open'"
    )
    message_count = len(message_texts(cluster, users.SECOND_ORGANISER))
    await cluster.settle()
    assert len(message_texts(cluster, users.SECOND_ORGANISER)) == message_count
    assert "Сегодня собрание" in await _advance_to(cluster, MORNING)


async def test_unopened_meetings_do_not_hide_a_new_one_from_staff_tasks(cluster: World) -> None:
    for _ in range(7):
        await schedule_meeting(cluster)
    await _advance_to(cluster, THREE_DAYS_LATER)
    await schedule_meeting(cluster, starts="30.03.2026 10:00", reply_by="26.03.2026 18:00")
    cluster.clock.tick(days=10)
    await cluster.settle()
    assert "кворум" in await cluster.says(users.ORGANISER, "/desk")
