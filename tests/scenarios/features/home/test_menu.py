"""The chat's menu of each role, and the commands that people try."""

from __future__ import annotations

from datetime import datetime

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import ru
from tests.support.steps import absentee, meetings
from tests.support.steps.records import wait
from tests.support.steps.roadmap import STAFF, add_item
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, STRANGER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

MEMBER = VOTER_BASE + 2


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3)
    await meetings.call_meeting(world)
    return world


async def test_a_member_reads_the_tasks_on_the_menu_and_opens_one_by_number(cluster: World) -> None:
    await absentee.send_vote(cluster)
    await cluster.says(MEMBER, "/menu")
    assert f"{absentee.QUESTION}\nПроголосовать до" in cluster.unfolded(MEMBER)
    assert f"{meetings.TITLE}\nОтветить до" in cluster.unfolded(MEMBER)
    assert cluster.keyboard(MEMBER)[0] == ["Мои задачи · 2"]
    assert ru("shortcut-meeting") not in str(await cluster.all_labels(MEMBER))

    await cluster.presses(MEMBER, ru("menu-tasks"))
    assert cluster.keyboard(MEMBER) == [["1", "2"], [ru("menu-button")]]
    await cluster.presses(MEMBER, meetings.TITLE)
    assert ru("rsvp-coming") in cluster.labels(MEMBER)


async def test_without_tasks_the_menu_names_the_next_meeting(cluster: World) -> None:
    await cluster.presses(MEMBER, ru("rsvp-coming"))
    menu = await cluster.says(MEMBER, "/menu")
    assert ru("menu-no-tasks") in menu
    assert meetings.TITLE in menu


@pytest.mark.parametrize(
    ("shortcut", "question"),
    [
        ("shortcut-announce", "question-announcement_text"),
        ("absentee-new", "question-absentee_kind"),
        ("shortcut-meeting", "meeting-ask-title-or-invitation"),
    ],
)
async def test_an_organiser_begins_a_job_with_one_press(
    cluster: World, shortcut: str, question: str
) -> None:
    await cluster.says(ORGANISER, "/menu")
    assert ru(shortcut) in str(cluster.keyboard(ORGANISER))
    assert ru(question).splitlines()[0] in await cluster.presses(ORGANISER, ru(shortcut))


@pytest.mark.parametrize(
    ("tried", "meant"),
    [
        ("/vote", "/ballots"),
        ("/poll", "/ballots"),
        ("/meeting", "/meetings"),
        ("/register", "/participants"),
        ("/tasks", "/desk"),
        ("/weather", "/menu"),
    ],
)
async def test_a_tried_command_leads_to_the_nearest_section(
    cluster: World, tried: str, meant: str
) -> None:
    await cluster.says(MEMBER, meant)
    expected = cluster.labels(MEMBER)
    await cluster.says(MEMBER, "/help", tried)
    assert cluster.labels(MEMBER) == expected


async def test_a_tried_command_shows_an_outsider_only_how_to_join(cluster: World) -> None:
    await cluster.starts(STRANGER)
    await cluster.says(STRANGER, "/meeting")
    assert ru("consent-agree") in cluster.labels(STRANGER)
    await start_and_consent(cluster, STRANGER)
    for command in ("/register", "/meeting"):
        menu = await cluster.says(STRANGER, command)
        assert menu.startswith(ru("menu-newcomer"))
        assert ru("newcomer-ask-for-invitation") in menu, "this cluster has no mail"


async def test_two_hours_before_a_meeting_the_menu_opens_with_it(cluster: World) -> None:
    await add_item(cluster, "Каталог", STAFF, "17.03.2026", ru("phase-initiation"))
    await wait_until(cluster, "2026-03-16 08:00")

    for person in (MEMBER, ORGANISER):
        menu = await cluster.says(person, "/menu")
        assert f"Собрание начнётся в 10:00\n{meetings.TITLE}" in menu
    assert "Каталог" in menu
    await cluster.presses(MEMBER, cluster.labels(MEMBER)[0])
    assert "Вы придёте?" in cluster.screen(MEMBER)


async def test_just_before_her_meeting_the_secretary_is_led_to_the_check_in(cluster: World) -> None:
    await wait_until(cluster, "2026-03-16 09:55")

    page = await telegram_user_browser(cluster, ORGANISER)
    start_page = await page.opens("/")
    assert "Собрание начнётся в 10:00" in start_page
    assert ru("attendance-who-came-question") in start_page
    assert "отметьтесь" in await cluster.says(MEMBER, "/tasks")


async def test_a_distant_milestone_is_no_task_yet(cluster: World) -> None:
    await add_item(cluster, "Каталог", STAFF, "01.06.2026", ru("phase-initiation"))
    assert "Каталог" not in await cluster.says(ORGANISER, "/tasks")
    await wait_until(cluster, "2026-05-25 10:00")
    assert "Каталог" in await cluster.says(ORGANISER, "/tasks")


async def wait_until(world: World, local_time: str) -> None:
    at = datetime.fromisoformat(local_time).replace(tzinfo=world.app.context.zone)
    await wait(world, seconds=(at - world.clock.now()).total_seconds())
