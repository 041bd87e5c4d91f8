"""Only its owner and staff can tell that a project's milestone is late."""

from __future__ import annotations

from io import BytesIO

import docx
import pytest

from tests.plugins.cooperation.steps import add_milestone, create_project, open_project
from tests.support.labels import ru
from tests.support.steps.files import last_file
from tests.support.steps.lateness import (
    DAY_MICROSECONDS,
    LATE,
    WARNING_MARKUP,
    read_screens,
    without_dates,
)
from tests.support.steps.roadmap import (
    OTHER,
    OWNER,
    OWNER_NAME,
    add_item,
    list_messages_of_days,
)
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

TITLE = "Эндопротез"


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await create_project(world, OWNER, TITLE)
    return world


async def test_only_the_owner_and_staff_are_told_or_shown(cluster: World) -> None:
    await add_milestone(cluster, TITLE, "Опытная партия", "12.03.2026")
    await list_messages_of_days(cluster, 15)

    for person, is_shown in ((OWNER, True), (ORGANISER, True), (OTHER, False)):
        texts = str([message["text"] for message in cluster.messages(person)])
        assert bool(LATE.search(texts)) is is_shown

        page = await telegram_user_browser(cluster, person)
        for path in ("/roadmap", "/projects/1", "/action-items/1"):
            assert bool(LATE.search(await page.opens(path))) is is_shown, path
            assert bool(WARNING_MARKUP.search(page.html)) is is_shown, path

        await open_project(cluster, person, TITLE)
        await cluster.presses(person, ru("project-download-passport"))
        milestones = docx.Document(BytesIO(last_file(cluster, person))).tables[-1]
        assert bool(LATE.search(milestones.rows[1].cells[-1].text)) is is_shown


async def read_as_member(world: World) -> dict[str, list[str]]:
    shown = await read_screens(world, ("/action-items/3", "/projects", "/projects/1"))
    shown["project"] = await open_project(world, OTHER, TITLE)
    await world.presses(OTHER, ru("project-download-passport"))
    shown["passport"] = docx.Document(BytesIO(last_file(world, OTHER))).element.xml
    return without_dates(shown)


async def test_member_sees_no_difference_but_the_date_between_late_and_due_today(cluster: World):
    for title in ("Выставка", "Сайт"):  # these fill the list of coming dates
        await add_item(cluster, title, OWNER_NAME, "05.03.2026", ru("phase-initiation"))
    await add_milestone(cluster, TITLE, "Опытная партия", "05.03.2026")
    await list_messages_of_days(cluster, 3)
    when_due_today = await read_as_member(cluster)

    await cluster.execute("UPDATE action_items SET due = '2026-03-04' WHERE id = 3")
    await cluster.execute(f"UPDATE responses SET due_at = due_at - {DAY_MICROSECONDS}")

    assert LATE.search(await cluster.says(OWNER, "/roadmap"))
    assert await read_as_member(cluster) == when_due_today
