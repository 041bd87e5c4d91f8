"""What a new time zone or language does to the past, to open deadlines and to listed people."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from bot.features.home import time_zone
from bot.features.home.cluster_settings import LANGUAGE
from bot.sandbox.demo.cluster import ORGANISERS
from storage.sql import from_micros
from storage.store import Store
from tests.support.demo import open_demo
from tests.support.labels import ru
from tests.support.steps import assembly, minutes
from tests.support.steps.announcements import ANNA, send_announcement, set_up_audience
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import call_meeting, edit_meeting, set_up_members
from tests.support.steps.people import as_organiser, list_by_email
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import EDIT, World

DEADLINES = """
SELECT subject_type, CAST(subject_id AS TEXT), due_at FROM responses UNION
SELECT kind, key, due_at FROM jobs WHERE state = 'waiting'
    AND kind NOT IN ('watch absentee vote', 'queue weekly notes')
"""
"""A ballot is watched at intervals, and the weekly note is tested by itself."""


async def change_zone(world: World, key: str = "Europe/Moscow") -> None:
    await as_organiser(world, lambda request: time_zone.change(request, ZoneInfo(key)))
    await world.settle()


async def read_coming_deadlines(world: World) -> dict[tuple[object, ...], datetime]:
    """Return the time on the clock of each request and job that is still to come."""
    deadlines = {}
    for *subject, due_at in await world.rows(DEADLINES):
        if from_micros(due_at) > world.clock.now():
            local = from_micros(due_at).astimezone(world.app.context.zone)
            deadlines[tuple(subject)] = local.replace(tzinfo=None)
    return deadlines


async def test_every_open_deadline_and_reminder_keeps_its_hour(tmp_path: Path) -> None:
    async with open_demo(tmp_path) as world:
        before = await read_coming_deadlines(world)
        assert {"action_item", "poll", "meeting", "absentee_vote"} <= {kind for kind, _ in before}

        def change(store: Store) -> None:
            time_zone.change(world.request_of(store, ORGANISERS[0]), ZoneInfo("Europe/Moscow"))

        await world.app.database.transaction(change)
        await world.settle()

        after = await read_coming_deadlines(world)
        assert {subject: after.get(subject) for subject in before} == before


async def test_the_time_to_confirm_an_announcement_keeps_its_hour(world: World) -> None:
    await set_up_audience(world)
    await send_announcement(world, "Прочтите устав", EDIT, ru("label-announcement_confirm"))
    notice = world.screen(ANNA)
    assert "18:00" in notice
    before = await read_coming_deadlines(world)

    await change_zone(world)
    await advance_time(world, minutes=1)

    assert world.screen(ANNA) == notice
    assert await read_coming_deadlines(world) == before


async def test_a_held_meeting_keeps_its_hour_after_a_restart_and_an_edit(world: World) -> None:
    await set_up_members(world)
    await call_meeting(world, when="16.02.2026 10:00")
    await advance_time(world, hours=1)

    await change_zone(world)
    world = await world.restart()

    page = await telegram_user_browser(world, ORGANISER)
    assert "10:00" in await page.opens("/meetings/past")
    await edit_meeting(world, ru("label-meeting_start"), "17.02.2026 09:30")
    assert "09:30" in await page.opens("/meetings/past")


async def test_a_meeting_from_before_the_records_is_entered_in_the_present_zone(world: World):
    await set_up_members(world)
    await change_zone(world)

    await call_meeting(world, when="16.02.2026 10:00")

    [(starts_at,)] = await world.rows("SELECT starts_at FROM meetings")
    assert from_micros(starts_at) == datetime(2026, 2, 16, 10, tzinfo=ZoneInfo("Europe/Moscow"))


@pytest.mark.parametrize("key", ["Europe/Moscow", "America/New_York"])
async def test_minutes_that_are_issued_later_have_the_hours_of_the_meeting(world: World, key: str):
    await set_up_members(world)
    meeting = await assembly.add_meeting(world)
    await assembly.check_in(world, meeting)
    await advance_time(world, days=1)
    draft = await minutes.read_minutes(world, meeting)

    await change_zone(world, key)

    assert await minutes.read_minutes(world, meeting) == draft


async def test_a_new_language_reaches_those_who_never_chose_one(world: World) -> None:
    await set_up_audience(world)
    await list_by_email(world, "Почтов Пётр Петрович", "petr@example.org")

    await world.says(ORGANISER, "/settings")
    await world.presses(ORGANISER, ru("record-edit"), ru(f"label-{LANGUAGE}"), ru("language-en"))
    await world.presses(ORGANISER, ru("record-save"))

    languages = await world.rows("SELECT DISTINCT has_signed_in, language FROM current_listings")
    assert languages == [(False, "en"), (True, "ru")]


@pytest.mark.parametrize("key", ["Europe/Moscow", "Asia/Kamchatka"])
async def test_a_cancelled_meeting_whose_time_is_to_come_keeps_its_hour(world: World, key: str):
    await set_up_members(world)
    await call_meeting(world, when="20.03.2026 10:00")
    await world.execute("UPDATE meetings SET cancel_reason = 'Зал занят'")
    page = await telegram_user_browser(world, ORGANISER)
    assert "10:00" in await page.opens("/meetings/1")

    await change_zone(world, key)

    assert "10:00" in await page.opens("/meetings/1")
