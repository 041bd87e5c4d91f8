"""Praise in public, remind in private: who hears of a milestone, and who sees that it is late."""

from __future__ import annotations

from io import BytesIO
from zipfile import ZipFile

import pytest

from bot.features.people.callbacks import DownloadExport
from tests.support.labels import ru
from tests.support.plugins import ALL_FEATURES
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.steps.lateness import (
    DAY_MICROSECONDS,
    LATE,
    WARNING_MARKUP,
    read_screens,
    without_dates,
)
from tests.support.steps.records import edit_fields
from tests.support.steps.roadmap import (
    EVERYBODY,
    OTHER,
    OWNER,
    OWNER_NAME,
    add_item,
    list_messages_of_days,
    open_item,
    send_report,
)
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

QUERY_PATHS = [f"{route.path}?q=Каталог" for route in ALL_FEATURES.routes if route.query_box]
MEMBER_PATHS = (
    "/action-items/3",
    "/action-items/4",
    *QUERY_PATHS,
)
PHASE = ru("phase-initiation")


@pytest.fixture
async def late(cluster: World) -> World:
    """OWNER is late with two milestones and an action item."""
    await add_item(cluster, "Каталог", OWNER_NAME, "12.03.2026", PHASE)
    await add_item(cluster, "Справка", OWNER_NAME, "12.03.2026")
    await add_item(cluster, "Опытная партия", OWNER_NAME, "12.03.2026", PHASE)
    await list_messages_of_days(cluster, 15)
    return cluster


@pytest.mark.essential
async def test_only_the_owner_and_staff_are_told_or_shown_that_an_item_is_late(late: World) -> None:
    paths = ["/roadmap", "/action-items/1", "/action-items/2"]
    for person, is_shown in ((OWNER, True), (ORGANISER, True), (OTHER, False)):
        texts = str([message["text"] for message in late.messages(person)])
        assert ("Прошли сроки по дорожной карте" in texts) is is_shown
        assert bool(LATE.search(await late.says(person, "/roadmap"))) is is_shown

        page = await telegram_user_browser(late, person)
        for path in paths:
            assert bool(LATE.search(await page.opens(path))) is is_shown, path
            assert bool(WARNING_MARKUP.search(page.html)) is is_shown, path

    page = await telegram_user_browser(late, OTHER)
    for path in ("/", "/roadmap/progress", *QUERY_PATHS, "/participants/1"):
        assert not LATE.search(await page.opens(path)), path
    await late.says(OTHER, "/desk", "Каталог")
    assert not LATE.search(str([message["text"] for message in late.messages(OTHER)]))


async def read_as_member(world: World) -> dict[str, list[str]]:
    """Return the sorted lines of whatever shows OTHER an item, with markup and without numbers."""
    shown = await read_screens(world, MEMBER_PATHS)
    shown["card"] = await open_item(world, OTHER, "Справка")
    return without_dates(shown)


async def test_member_sees_no_difference_but_the_date_between_late_and_due_today(
    cluster: World,
) -> None:
    for title in ("Выставка", "Сайт", "Каталог"):  # the first two fill the list of coming dates
        await add_item(cluster, title, OWNER_NAME, "05.03.2026", PHASE)
    await add_item(cluster, "Справка", OWNER_NAME, "05.03.2026")
    await add_item(cluster, "Форум", OWNER_NAME, "05.03.2026", ru("phase-strategy"))
    await list_messages_of_days(cluster, 3)
    when_due_today = await read_as_member(cluster)

    await cluster.execute("UPDATE action_items SET due = '2026-03-04' WHERE id IN (3, 4)")
    await cluster.execute(f"UPDATE responses SET due_at = due_at - {DAY_MICROSECONDS}")

    assert LATE.search(await cluster.says(OWNER, "/roadmap"))
    assert await read_as_member(cluster) == when_due_today


async def test_papers_of_the_staff_say_what_is_late(late: World) -> None:
    for export in ("roadmap", "tasks"):
        await press(late, ORGANISER, DownloadExport(export))
        workbook = ZipFile(BytesIO(last_file(late, ORGANISER)))
        content = b"".join(workbook.read(name) for name in workbook.namelist())
        assert "срок прошёл".encode() in content, export


async def test_new_date_of_a_late_milestone_is_told_only_to_its_owner(late: World) -> None:
    await open_item(late, ORGANISER, "Каталог")
    await edit_fields(late, ORGANISER, {ru("label-action_due"): "20.04.2026"})

    [news], others = await list_messages_of_days(late, 2, OWNER, OTHER)

    assert others == []
    assert "20 апреля" in news
    assert "12 марта" not in news


async def test_item_for_everybody_is_late_only_to_those_who_owe_a_report(cluster: World) -> None:
    await add_item(cluster, "Прислать данные", EVERYBODY, "04.03.2026")
    await open_item(cluster, OTHER, "Прислать данные")
    await send_report(cluster, OTHER)
    await list_messages_of_days(cluster, 3)

    assert LATE.search(await open_item(cluster, OWNER, "Прислать данные"))
    assert not LATE.search(await open_item(cluster, OTHER, "Прислать данные"))


async def test_milestone_entered_days_before_its_date_is_still_announced(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "06.03.2026", PHASE)

    [[news, *_later]] = await list_messages_of_days(cluster, 10, OWNER)

    assert news.startswith("Скоро срок: 6 марта\nКаталог")


async def test_reached_milestone_is_told_with_its_result_and_the_next_one(late: World) -> None:
    await add_item(late, "Выставка", OWNER_NAME, "20.05.2026", PHASE)
    await add_item(late, "Сайт", OWNER_NAME, "20.04.2026", PHASE)
    await late.presses(ORGANISER, ru("action-done"))
    await late.says(ORGANISER, "Открыт cluster.example")
    await late.presses(ORGANISER, ru("form-send-milestone_result"))

    [[news]] = await list_messages_of_days(late, 2, OTHER)

    assert news.startswith("Выполнено: Сайт")
    assert "Результат\nОткрыт" in news
    assert "Дальше, до 20 мая\nВыставка" in news, "and not the late one"
