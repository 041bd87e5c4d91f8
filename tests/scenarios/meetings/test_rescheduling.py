"""Changing or cancelling a scheduled meeting: notices, RSVPs and calendar files."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.meetings import (
    CERAMICS,
    LINK,
    PLACE,
    REPRESENTATIVES,
    TITLE,
    edit_meeting,
    message_texts,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    """Two participants and an observer."""
    await set_up_members(world)
    return world


async def test_new_date_is_announced_and_resets_rsvps(cluster: World) -> None:
    await schedule_meeting(cluster)
    await cluster.presses(users.APPLICANT, "Буду очно")
    receipt = await edit_meeting(cluster, "Начало", "17.03.2026 11:00")
    assert "Собрание изменено" in receipt
    assert "Обещали участвовать: 0 из 2" in await open_meeting_controls(cluster)
    notice = cluster.screen(users.APPLICANT)
    assert "Когда: 17 марта 2026 г., вторник, 11:00 (НСК). Было: 16 марта 2026 г." in notice
    assert "Прежние ответы больше не действуют" in notice
    assert "Место:" not in notice
    await cluster.presses(users.APPLICANT, "Буду онлайн")
    assert "Обещали участвовать: 1 из 2" in await open_meeting_controls(cluster)
    assert await cluster.rows("SELECT edition, place FROM meeting_changes") == [(0, PLACE)]


async def test_new_link_is_announced_and_keeps_rsvps(cluster: World) -> None:
    await schedule_meeting(cluster)
    await cluster.presses(users.APPLICANT, "Буду онлайн")
    await edit_meeting(cluster, "Ссылка", "https://meet.example.org/other")
    notice = cluster.screen(users.APPLICANT)
    assert f"Ссылка: https://meet.example.org/other. Было: {LINK}" in notice
    assert "Прежние ответы" not in notice
    assert "Обещали участвовать: 1 из 2" in await open_meeting_controls(cluster)


async def test_new_venue_resets_only_in_person_rsvps(cluster: World) -> None:
    await schedule_meeting(cluster)
    await cluster.presses(users.APPLICANT, "Буду очно")
    await cluster.presses(REPRESENTATIVES[CERAMICS], "Не смогу")
    await edit_meeting(cluster, "Место", "Академгородок, малый зал")
    assert "Прежние ответы больше не действуют" in cluster.screen(users.APPLICANT)
    assert "Ваш прежний ответ действует" in cluster.screen(REPRESENTATIVES[CERAMICS])
    card = await open_meeting_controls(cluster)
    assert "Обещали участвовать: 0 из 2" in card
    assert "не смогут — 1, не ответили — 2" in await cluster.presses(users.ORGANISER, "Кто придёт")


async def test_rescheduling_does_not_mention_a_past_reply_by_date(cluster: World) -> None:
    await schedule_meeting(cluster)
    cluster.clock.tick(days=11)  # Friday; replies were requested by Thursday
    assert "Собрание изменено" in await edit_meeting(cluster, "Начало", "23.03.2026 11:00")
    notice = cluster.screen(users.APPLICANT)
    assert "Было: 16 марта" in notice
    assert "12 марта" not in notice
    receipt = await cluster.presses(users.APPLICANT, "Буду очно")
    assert "Ответ записан" in receipt
    assert "23 марта" in receipt


async def test_edit_without_changes_is_refused(cluster: World) -> None:
    await schedule_meeting(cluster)
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Изменить", "Изменить собрание")
    assert "Ничего не изменилось" in cluster.alert(users.ORGANISER)


async def test_concurrent_edit_is_refused_and_shows_current_details(
    cluster: World,
) -> None:
    await schedule_meeting(cluster)
    await open_meeting_controls(cluster, person=users.SECOND_ORGANISER)
    await cluster.presses(users.SECOND_ORGANISER, "Изменить", "Место")
    await cluster.says(users.SECOND_ORGANISER, "Академгородок")
    await edit_meeting(cluster, "Начало", "17.03.2026 11:00")
    screen_text = await cluster.presses(users.SECOND_ORGANISER, "Изменить собрание")
    assert "устарела" in cluster.alert(users.SECOND_ORGANISER)
    assert "17 марта" in screen_text
    assert await cluster.rows("SELECT place FROM meetings") == [(PLACE,)]


async def test_cancellation_is_announced_with_its_reason(cluster: World) -> None:
    await schedule_meeting(cluster)
    await open_meeting_controls(cluster)
    prompt = await cluster.presses(users.ORGANISER, "Отменить собрание")
    assert "даже в тихие часы" in prompt
    await cluster.says(users.ORGANISER, "Зал занят")
    receipt = await cluster.presses(users.ORGANISER, "Отменить собрание")
    assert "Собрание отменено" in receipt
    for person in (*REPRESENTATIVES.values(), users.SECOND_ORGANISER):
        assert f"Собрание отменено: {TITLE}" in cluster.screen(person)
        assert "Причина: Зал занят" in cluster.screen(person)
    before = len(message_texts(cluster, users.APPLICANT))
    cluster.clock.tick(days=20)
    await cluster.settle()
    assert len(message_texts(cluster, users.APPLICANT)) == before
    old_message = next(
        m for m in cluster.messages(users.APPLICANT) if "Ответьте, пожалуйста" in m["text"]
    )
    cluster.telegram.press_label(users.APPLICANT, old_message["message_id"], "Буду очно")
    await cluster.settle()
    assert "Собрание отменено. Причина: Зал занят" in cluster.alert(users.APPLICANT)


async def test_calendar_files_update_and_cancel_the_same_event(cluster: World) -> None:
    await schedule_meeting(cluster)
    await cluster.presses(users.APPLICANT, "В календарь")
    await edit_meeting(cluster, "Начало", "17.03.2026 11:00")
    await cluster.presses(users.APPLICANT, "В календарь")
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Отменить собрание")
    await cluster.says(users.ORGANISER, "Зал занят")
    await cluster.presses(users.ORGANISER, "Отменить собрание")
    await cluster.presses(users.APPLICANT, "В календарь")
    calendars = [calendar_lines(cluster, number) for number in range(3)]
    assert len({line for lines in calendars for line in lines if line.startswith("UID:")}) == 1
    assert [n for n, lines in enumerate(calendars) if f"SEQUENCE:{n}" in lines] == [0, 1, 2]
    assert "DTSTART:20260316T030000Z" in calendars[0]
    assert "DTSTART:20260317T040000Z" in calendars[1]
    assert {"METHOD:CANCEL", "STATUS:CANCELLED"} <= set(calendars[2])


def calendar_lines(world: World, index: int) -> list[str]:
    """Return the unfolded lines of a calendar file sent to the applicant; 0 is the first."""
    sent = [m for m in world.messages(users.APPLICANT) if m.get("document")]
    stored = world.telegram.find_file(sent[index]["document"]["file_id"])
    return stored.content.decode().replace("\r\n ", "").split("\r\n")
