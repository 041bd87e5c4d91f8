"""A scheduled announcement that has missed its time by three hours waits for the organisers."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.sandbox.clock import SandboxClock
from bot.sandbox.control_api import DemoInfo, skip_time
from tests.support import users
from tests.support.labels import has_text, ru
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_SUBJECT,
    ANNOUNCEMENT_TEXT,
    ORGANISER,
    SECOND_ORGANISER,
    schedule_announcement,
    set_up_audience,
)
from tests.support.steps.groups import connect_group, list_posts
from tests.support.steps.records import delayed_delivery, edit, texts, wait
from tests.support.web_client import PUBLIC_URL, telegram_user_browser
from tests.support.world import World, make_settings

TASK = ru("task-announcement-held", title=ANNOUNCEMENT_SUBJECT)


async def schedule_and_stop(world: World, **delay: float) -> None:
    """Schedule an announcement for this time tomorrow, and start again so long after that."""
    await set_up_audience(world)
    await schedule_announcement(world, "03.03.2026 10:00")
    world.clock.tick(days=1)
    await wait(world, **delay)


@pytest.fixture
async def held(tmp_path: Path) -> AsyncIterator[World]:
    world = await World.open(make_settings(tmp_path, public_url=PUBLIC_URL))
    users.add_accounts(world.telegram)
    await schedule_and_stop(world, days=3)
    yield world
    await world.close()


async def open_task(world: World) -> str:
    assert TASK in await world.says(SECOND_ORGANISER, "/tasks")
    return await world.presses(SECOND_ORGANISER, ANNOUNCEMENT_SUBJECT)


@pytest.mark.parametrize(("minutes", "is_sent"), [(0, True), (179, True), (181, False)])
async def test_it_goes_by_itself_only_within_three_hours_and_its_card_says_which(
    world: World, minutes: int, is_sent: bool
) -> None:
    await schedule_and_stop(world, minutes=minutes)

    assert bool(texts(world, ANNA, ANNOUNCEMENT_TEXT)) is is_sent
    news = "announcement-is-sent" if is_sent else "announcement-is-held"
    assert has_text(world.screen(ORGANISER), news)
    assert (ru("send-now") in world.labels(ORGANISER)) is not is_sent
    assert (TASK in await world.says(ORGANISER, "/tasks")) is not is_sent
    assert TASK not in await world.says(ANNA, "/tasks")


async def test_its_card_follows_the_delivery(world: World) -> None:
    with delayed_delivery(world):
        await schedule_and_stop(world, minutes=1)
    assert has_text(world.screen(ORGANISER), "record-sending", count=2)
    await wait(world, seconds=10)
    assert not has_text(world.screen(ORGANISER), "record-sending", count=2)


async def test_any_organiser_sends_it_from_the_task(held: World) -> None:
    assert ANNOUNCEMENT_TEXT in await open_task(held)
    await held.presses(SECOND_ORGANISER, ru("send-now"))
    await wait(held)
    assert len(texts(held, ANNA, ANNOUNCEMENT_TEXT)) == 1
    assert TASK not in await held.says(ORGANISER, "/tasks")


async def test_a_new_time_sends_it_then(held: World) -> None:
    await open_task(held)
    await held.presses(SECOND_ORGANISER, ru("announcement-reschedule"))
    await held.says(SECOND_ORGANISER, "через 2 часа")
    await held.presses(SECOND_ORGANISER, ru("record-save"))
    await wait(held, hours=1)
    assert not texts(held, ANNA, ANNOUNCEMENT_TEXT)
    assert TASK not in await held.says(ORGANISER, "/tasks")
    await wait(held, hours=1)
    assert len(texts(held, ANNA, ANNOUNCEMENT_TEXT)) == 1


async def test_the_page_shows_what_its_warning_advises(held: World) -> None:
    page = await telegram_user_browser(held, ORGANISER)
    text = await page.opens("/announcements/1")
    _heading, under_warning = text.split(ru("announcement-is-held"))
    assert ru("send-now") in under_warning
    assert ru("announcement-reschedule") in under_warning


async def test_deleting_it_ends_the_task(held: World) -> None:
    await open_task(held)
    await held.presses_keys(SECOND_ORGANISER, "record-delete", "record-delete-yes")
    await wait(held, days=1)
    assert not texts(held, ANNA, ANNOUNCEMENT_SUBJECT)
    assert TASK not in await held.says(ORGANISER, "/tasks")


async def test_editing_it_in_the_chat_or_on_the_page_does_not_send_it(held: World) -> None:
    group = await connect_group(held)
    await edit(held, text="Собрание прошло в пятницу.")
    page = await telegram_user_browser(held, ORGANISER)
    assert has_text(await page.opens("/announcements/1"), "announcement-is-held")
    await page.presses(ru("record-edit"))
    assert ru("record-saved") in await page.fills(announcement_subject="Итоги")
    await wait(held, days=1)

    assert not texts(held, ANNA, "Собрание")
    assert not list_posts(held, group, "Собрание")
    assert ru("task-announcement-held", title="Итоги") in await held.says(ORGANISER, "/tasks")


async def test_skipping_days_in_the_sandbox_does_not_hold_it(world: World) -> None:
    await set_up_audience(world)
    await schedule_announcement(world, "03.03.2026 10:00")
    start = world.clock.now()
    clock = SandboxClock(real=lambda: start)
    clock.listeners.append(
        lambda: world.clock.tick(seconds=(clock.now() - world.clock.now()).total_seconds())
    )
    demo = DemoInfo(database=world.app.database, scheduler=world.app.scheduler)

    await skip_time(clock, timedelta(days=7), demo)
    await wait(world)

    assert clock.offset == timedelta(days=7)
    assert len(texts(world, ANNA, ANNOUNCEMENT_TEXT)) == 1
