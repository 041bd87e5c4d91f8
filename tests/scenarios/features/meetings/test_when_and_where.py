"""A meeting's day and hour, and whether it is in a hall or online."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest

from bot.features.announcements.callbacks import NewAnnouncement
from bot.features.assembly.callbacks import NewMeeting
from bot.features.assembly.operations.meetings import cancel_meeting
from bot.framework.records.callbacks import EditRecord
from tests.support.labels import en, has_text, ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.callbacks import press
from tests.support.steps.meetings import (
    LINK,
    PLACE,
    TITLE,
    call_meeting,
    fill_meeting_form,
    open_meeting,
)
from tests.support.steps.minutes import issue_minutes, read_minutes
from tests.support.steps.people import as_organiser
from tests.support.steps.records import wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import EDIT, World

MEMBER = VOTER_BASE + 2
GROUP = "Рабочая группа"
VIDEO_INVITATION = "Ольга приглашает вас.\nhttps://zoom.us/j/1?pwd=a&b=c.\nКод доступа: 482913"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await assembly.add_body(world, GROUP, [1, 2], notice_days=3)
    return world


def quoted(prompt: str) -> list[str]:
    return re.findall("[«“](.+?)[»”]", prompt)


async def answer_up_to_the_day(world: World) -> None:
    await press(world, ORGANISER, NewMeeting())
    await world.says(ORGANISER, GROUP, TITLE)


@pytest.mark.parametrize(
    "texts",
    [
        ("12 марта", "в 15"),
        ("12 марта", "15"),
        ("11 марта", "12 марта", "15:00"),
        ("11 марта", "12 марта в 15"),
        ("12 марта в 3", "15:00"),
        ("12 марта с 15 до 12", "с 15 до 17"),
        ("12 марта", "не знаю", "в 15"),
    ],
)
async def test_an_hour_belongs_to_the_day_that_was_typed_before(
    cluster: World, texts: tuple[str, ...]
) -> None:
    await answer_up_to_the_day(cluster)
    assert "✓ Четверг, 12 марта, 15:00" in await cluster.says(ORGANISER, *texts)


async def test_past_hours_are_not_offered_and_back_asks_for_the_day(cluster: World) -> None:
    await wait(cluster, hours=3)
    await answer_up_to_the_day(cluster)
    await cluster.says(ORGANISER, "сегодня")
    assert "11:00" not in cluster.labels(ORGANISER)
    assert "17:00" in cluster.labels(ORGANISER)
    assert has_text(await cluster.presses(ORGANISER, ru("form-back")), "question-meeting_start")


async def test_other_forms_keep_the_day_too(cluster: World) -> None:
    await press(cluster, ORGANISER, NewAnnouncement())
    await cluster.says(ORGANISER, "Взнос")
    await cluster.presses(ORGANISER, ru("label-announcement_send_at"))
    assert "12 марта" in await cluster.says(ORGANISER, "12 марта", "в 15")


@pytest.mark.parametrize("text", [ru, en])
async def test_the_examples_work_as_they_are_written(
    cluster: World, text: Callable[..., str]
) -> None:
    if text is en:
        await cluster.execute("UPDATE people SET language = 'en'")
    await answer_up_to_the_day(cluster)
    period = re.findall(r": (.+?16:00)", text("question-meeting_start"))
    hours = quoted(text("meeting-hour-hint") + text("form-hour-hint"))
    corrections = quoted(text("meeting-agenda-how-to-correct"))
    for answers in (period, *(("23.03", hour) for hour in hours)):
        shown = await cluster.says(ORGANISER, *answers)
        assert text("question-meeting_format") in shown
        assert re.search(r"✓ \w+,? 23 ", shown)
        await cluster.presses(ORGANISER, text("form-back"))
    await cluster.says(ORGANISER, *period, text("meeting-mode-online"))
    link = text("meeting-link-shape").split()[-1]
    assert text("question-meeting_agenda") in await cluster.says(ORGANISER, link)

    for example in (*quoted(text("question-meeting_agenda")), *corrections):
        review = await cluster.says(ORGANISER, example)
        await cluster.presses(ORGANISER, text("label-meeting_agenda"))
    await cluster.presses(ORGANISER, text("form-back"), text("label-meeting_guests"))
    assert f"2. {corrections[-1].removeprefix('+ ')}" in review
    [guest] = quoted(text("question-meeting_guests"))
    assert guest in await cluster.says(ORGANISER, guest)


@pytest.mark.essential
async def test_a_meeting_is_moved_to_the_same_hour_by_video(cluster: World) -> None:
    await call_meeting(cluster, body=GROUP, when="5 марта 14:30", link="")
    await wait(cluster, hours=1)
    await open_meeting(cluster, ORGANISER, ru("record-edit"), ru("label-meeting_start"))
    await cluster.says(ORGANISER, "9 марта в то же время")
    await cluster.presses(ORGANISER, EDIT, ru("label-meeting_format"), ru("meeting-mode-online"))
    await cluster.says(ORGANISER, LINK)
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster, minutes=11)

    news = cluster.screen(MEMBER)
    assert "9 марта, 14:30 · Новый формат" in news.splitlines()[0]
    assert LINK.removeprefix("https://") in news
    assert ru("rsvp-online") in cluster.labels(MEMBER)
    assert ru("rsvp-coming") not in cluster.labels(MEMBER)
    assert PLACE not in await open_meeting(cluster, MEMBER)


async def test_a_hall_keeps_its_link_to_a_map(cluster: World) -> None:
    place = "Технопарк, https://maps.example.org/1"
    await call_meeting(cluster, place=place, link="")
    assert place in cluster.screen(MEMBER)
    assert ru("rsvp-online") not in cluster.labels(MEMBER)


async def test_a_pasted_video_invitation_is_no_hall(cluster: World) -> None:
    await call_meeting(cluster, place="", link=VIDEO_INVITATION)
    assert "482913" in cluster.screen(MEMBER)
    assert ru("rsvp-coming") not in cluster.labels(MEMBER)
    assert await cluster.rows("SELECT place FROM meetings") == [(None,)]

    await cluster.presses(MEMBER, ru("meeting-calendar"))
    file = cluster.telegram.find_file(cluster.messages(MEMBER)[-1]["document"]["file_id"])
    calendar = file.content.decode().replace("\r\n ", "")
    assert "\nURL:https://zoom.us/j/1?pwd=a&b=c\r" in calendar
    assert "482913" in calendar


@pytest.mark.parametrize("place", [PLACE, ru("meeting-say-later")])
async def test_minutes_name_only_a_hall_that_was_named(cluster: World, place: str) -> None:
    await call_meeting(cluster, when="сегодня 15:00", place=place, link=VIDEO_INVITATION)
    await wait(cluster, hours=6)
    meeting = await cluster.app.database.read(lambda store: store.meetings.get(1))
    await assembly.check_in(cluster, meeting)
    await issue_minutes(cluster, meeting)
    minutes = " ".join(await read_minutes(cluster, meeting))
    assert (ru("minutes-doc-where") in minutes) is (place == PLACE)
    assert "zoom" not in minutes
    assert "482913" not in minutes


async def test_where_asks_again_without_losing_what_was_typed(cluster: World) -> None:
    await fill_meeting_form(cluster)
    await cluster.presses(ORGANISER, ru("meeting-edit-where"), ru("meeting-mode-both"))
    assert LINK in await cluster.says(ORGANISER, "Малый зал")
    review = await cluster.presses(ORGANISER, ru("meeting-as-before"))
    assert f"Малый зал\nОнлайн: {LINK.removeprefix('https://')}" in review


async def test_what_is_said_later_is_promised_and_stays_a_task(cluster: World) -> None:
    await answer_up_to_the_day(cluster)
    await cluster.says(ORGANISER, "12 марта 15:00", ru("meeting-mode-both"))
    await cluster.presses(ORGANISER, ru("meeting-say-later"))
    await cluster.says(ORGANISER, ru("meeting-say-later"), "Устав")
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    assert ru("meeting-place-later") in cluster.screen(MEMBER)
    assert ru("meeting-link-later") in cluster.screen(MEMBER)
    assert {ru("rsvp-coming"), ru("rsvp-online")} <= set(cluster.labels(MEMBER))

    await wait(cluster, hours=1)
    await cluster.says(ORGANISER, "/desk")
    await cluster.presses(ORGANISER, ru("task-meeting-link"))
    await cluster.says(ORGANISER, LINK)
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster, minutes=11)
    assert LINK in cluster.screen(MEMBER)
    tasks = await cluster.says(ORGANISER, "/desk")
    assert ru("task-meeting-place") in tasks
    assert ru("task-meeting-link") not in tasks


async def test_an_old_edit_button_of_a_cancelled_meetings_item_opens_no_form(cluster: World):
    await call_meeting(cluster)
    await as_organiser(
        cluster, lambda request: cancel_meeting(request, request.store.meetings.get(1), "Зал занят")
    )
    await press(cluster, ORGANISER, EditRecord(1, "agenda_item"))
    assert cluster.alert(ORGANISER) == ru("record-is-fixed")
