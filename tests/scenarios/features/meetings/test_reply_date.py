"""A meeting's own reply date, which replaces the usual deadline of its RSVPs."""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.features.assembly.callbacks import CopyMeeting
from bot.framework.records.callbacks import GetGeneratedFile
from tests.support.heights import PHONE_LINES, measure_height
from tests.support.labels import has_text, ru
from tests.support.steps.callbacks import press
from tests.support.steps.emails import ANNA_EMAIL, email_text, open_email_world
from tests.support.steps.files import last_file
from tests.support.steps.meetings import (
    MANUFACTURER,
    REPRESENTATIVES,
    call_meeting,
    edit_meeting,
    fill_meeting_form,
    open_meeting,
    set_up_members,
)
from tests.support.steps.people import list_by_email
from tests.support.steps.records import delayed_delivery, texts, wait
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.word_text import text_lines
from tests.support.world import World

MEMBER = REPRESENTATIVES[MANUFACTURER]
REPLY_DATE = ru("label-meeting_reply_by")
START = ru("label-meeting_start")
USUAL = "13 марта, 12:00"
"""The Friday before the meeting."""


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_members(world)
    return world


async def test_the_invitation_gives_only_its_own_date(cluster: World) -> None:
    review = await fill_meeting_form(cluster, reply_by="11 марта")
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    notice = cluster.screen(MEMBER)
    await press(cluster, ORGANISER, GetGeneratedFile(1, "meeting.invitation"))
    letter = "\n".join(text_lines(last_file(cluster, ORGANISER)))
    for text in (review, notice, letter):
        assert "11 марта" in text
        assert "13 марта" not in text


async def test_the_email_gives_only_its_own_date(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 2)
        await list_by_email(world, "Орлова Вера", ANNA_EMAIL, organisation="Лад")
        await call_meeting(world, reply_by="11 марта")
        await wait(world)
        text = email_text(world.mail.emails_to(ANNA_EMAIL)[0])
    assert "11 марта" in text
    assert "13 марта" not in text


async def test_reminders_and_the_call_list_follow_it(cluster: World) -> None:
    await call_meeting(cluster, reply_by="4 марта")
    await wait(cluster, days=2, hours=1)
    assert cluster.screen(MEMBER).startswith("Ждём ответа до 4 марта, 18:00")
    assert ru("call-list-task-late") not in await cluster.says(ORGANISER, "/start")
    await wait(cluster, hours=9)
    assert ru("call-list-task-late") in await cluster.says(ORGANISER, "/start")


async def test_it_is_in_the_future_and_not_after_the_start(cluster: World) -> None:
    assert "не может быть позже" in await fill_meeting_form(cluster, reply_by="16 марта 10:01")
    assert "прош" in await cluster.says(ORGANISER, "01.03.2026 10:00")
    await cluster.says(ORGANISER, "16 марта 10:00")
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    assert "до 16 марта, 10:00" in await open_meeting(cluster, MEMBER)


async def test_a_new_date_is_told_and_can_be_taken_back(cluster: World) -> None:
    await call_meeting(cluster)
    await wait(cluster, minutes=11)
    await edit_meeting(cluster, REPLY_DATE, "11 марта")
    await wait(cluster, minutes=11)
    assert "11 марта" in texts(cluster, MEMBER, "Новый срок ответа")[-1]

    await open_meeting(cluster, ORGANISER, ru("record-edit"), REPLY_DATE)
    await cluster.presses(ORGANISER, ru("form-remove"), ru("record-save"))
    assert USUAL in await open_meeting(cluster, MEMBER)


@pytest.mark.parametrize(
    ("days_later", "start", "deadline"),
    [
        (0, "16 марта 15:00", "11 марта, 18:00"),
        (0, "6 марта 10:00", "5 марта, 12:00"),
        (10, "20 марта 10:00", "19 марта, 12:00"),
    ],
)
async def test_a_move_keeps_it_only_on_the_same_day_and_drops_one_that_has_passed(
    cluster: World, days_later: int, start: str, deadline: str
) -> None:
    await call_meeting(cluster, reply_by="11 марта")
    await wait(cluster, days=days_later)
    await open_meeting(cluster, ORGANISER, ru("record-edit"), START)
    review = await cluster.says(ORGANISER, start)
    assert (ru("meeting-edit-drops-reply-by") in review) == ("11 марта" not in deadline)
    assert has_text(review, "meeting-edit-keeps-reply-by", at=...) == ("11 марта" in deadline)
    await cluster.presses(ORGANISER, ru("record-save"))
    assert deadline in await open_meeting(cluster, MEMBER)


async def test_review_of_a_move_has_the_new_date_near_its_buttons(cluster: World) -> None:
    agenda = "\n".join(f"Вопрос о проекте номер {number}" for number in range(1, 13))
    await call_meeting(cluster, reply_by="10 марта", agenda=agenda)
    await wait(cluster, minutes=11)
    await cluster.says(ORGANISER, "Переносим на 30 апреля")
    review = await cluster.presses(ORGANISER, ru("typed-change-meeting"), "1")
    from_date_down = review[review.rindex("30 апреля") :]
    assert measure_height(from_date_down, len(cluster.keyboard(ORGANISER))) < PHONE_LINES / 2


async def test_it_moves_with_the_meeting_and_so_do_the_reminders(cluster: World) -> None:
    await call_meeting(cluster, reply_by="10 марта")
    await wait(cluster, minutes=11)
    await cluster.says(ORGANISER, "Переносим на 30 апреля")
    review = await cluster.presses(ORGANISER, ru("typed-change-meeting"), "1")
    assert "был 10 марта, 18:00, станет 24 апреля, 18:00" in review
    await cluster.presses(ORGANISER, ru("record-move-and-tell"))

    await wait(cluster, minutes=11)
    assert "до 24 апреля, 18:00" in cluster.screen(MEMBER)
    await wait(cluster, days=8)
    assert not texts(cluster, MEMBER, "Ждём ответа")
    await wait(cluster, days=42)
    assert cluster.screen(MEMBER).startswith("Ждём ответа до 24 апреля, 18:00")


async def test_a_queued_reminder_of_the_old_date_is_not_sent(cluster: World) -> None:
    await call_meeting(cluster, reply_by="4 марта")
    await wait(cluster, minutes=11)
    with delayed_delivery(cluster):
        await wait(cluster, days=2, hours=1)
        page = await telegram_user_browser(cluster, ORGANISER)
        await page.opens("/meetings/1")
        await page.presses(ru("record-edit"))
        assert "станет 11 марта" in await page.fills(meeting_start="2026-03-23T10:00")
        await page.confirms_edit()
    await wait(cluster)
    assert not texts(cluster, MEMBER, "Ждём ответа")


async def test_another_edit_leaves_a_passed_date_alone(cluster: World) -> None:
    await call_meeting(cluster, reply_by="4 марта")
    await wait(cluster, days=3)
    await edit_meeting(cluster, ru("label-meeting_place"), "Зал 2")
    assert USUAL not in await open_meeting(cluster, MEMBER)
    assert ru("call-list-task-late") in await cluster.says(ORGANISER, "/start")


async def test_the_page_sets_it_and_moves_the_meeting_before_it(cluster: World) -> None:
    await call_meeting(cluster)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/meetings/1")
    await page.presses(ru("record-edit"))
    await page.saves(meeting_reply_by="2026-03-11T15:00")
    assert "11 марта, 15:00" in await open_meeting(cluster, MEMBER)

    await page.presses(ru("record-edit"))
    await page.saves(meeting_start="2026-03-06T10:00")
    assert "5 марта, 12:00" in await open_meeting(cluster, MEMBER)


async def test_a_copy_has_the_usual_date(cluster: World) -> None:
    await call_meeting(cluster, reply_by="11 марта")
    await press(cluster, ORGANISER, CopyMeeting(1))
    review = await cluster.says(ORGANISER, "20 марта 15:00")
    assert "19 марта, 12:00" in review
    assert "11 марта" not in review


async def test_a_past_meeting_has_none(cluster: World) -> None:
    await fill_meeting_form(cluster, reply_by="11 марта")
    await cluster.presses(ORGANISER, ru("meeting-edit-when"))
    await cluster.says(ORGANISER, "20 февраля 10:00")
    await cluster.presses(ORGANISER, ru("meeting-reply-as-usual"), ru("meeting-record-past"))
    assert REPLY_DATE not in await open_meeting(cluster, ORGANISER, ru("record-edit"))
    assert REPLY_DATE not in cluster.labels(ORGANISER)
