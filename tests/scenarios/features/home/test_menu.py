"""The chat's menu of each role, and the commands that people try."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import ru
from tests.support.steps import absentee, meetings
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, STRANGER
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
        ("shortcut-meeting", "question-meeting_title"),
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
