"""A form whose answers have consequences is saved only by the "Yes" under their list."""

from __future__ import annotations

import pytest

from bot.features.assembly.models import Meeting, Verdict
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.meetings.attendance.callbacks import NameAttendee
from bot.framework.forms.callbacks import ResumeForm
from tests.support.labels import has_text, ru
from tests.support.samples import minutes as samples
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.attendance import open_list
from tests.support.steps.callbacks import press_forged
from tests.support.steps.minutes import issue_minutes, sign_minutes
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

NAME = "Гостева Ирина Петровна"
SEATS = "SELECT * FROM seats ORDER BY organisation_id"


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    """Its minutes are signed."""
    await samples.add_members(world)
    held = await samples.hold_meeting(world)
    await samples.vote_by_hands(world, held, "Утвердить план работы", "+-+++++")
    await issue_minutes(world, held)
    await sign_minutes(world, held, samples.CHAIR)
    return held


async def name_attendee_on_page(world: World, meeting: Meeting) -> WebClient:
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens(f"/meetings/{meeting.id}/attendance")
    await page.posts(data=world.app.context.renderer.codec.encode(NameAttendee(meeting.id, 2)))
    await page.fills(attendance_person=NAME)
    return page


async def is_named(world: World) -> bool:
    return NAME in str(await world.rows(SEATS))


def is_warning(text: str) -> bool:
    has_consequence = has_text(text, "minutes-will-keep", minutes=..., topics=...)
    return has_consequence and ru("correction-question") in text


async def test_a_page_lists_the_consequences_and_yes_saves(world: World, meeting: Meeting) -> None:
    page = await name_attendee_on_page(world, meeting)
    assert is_warning(page.text)
    assert is_warning(await page.reloads())
    assert not await is_named(world)

    await page.presses(ru("correction-yes"))
    assert await is_named(world)


async def test_saving_the_page_again_warns_again(world: World, meeting: Meeting) -> None:
    page = await name_attendee_on_page(world, meeting)
    [(subject,)] = await world.rows("SELECT subject FROM drafts WHERE form = 'attendee'")
    await page.opens(f"/forms/attendee/{subject}")
    assert is_warning(await page.fills())
    assert not await is_named(world)

    await page.presses(ru("correction-yes"))
    assert await is_named(world)


async def test_typing_again_in_the_chat_warns_again(world: World, meeting: Meeting) -> None:
    await press_forged(world, ORGANISER, NameAttendee(meeting.id, 2))
    assert is_warning(await world.says(ORGANISER, "Гостева Ирина"))
    assert is_warning(await world.says(ORGANISER, NAME))
    assert not await is_named(world)

    await world.presses_keys(ORGANISER, "correction-yes")
    assert await is_named(world)


async def test_the_button_of_a_review_is_no_yes(world: World) -> None:
    await add_voters(world, 1, 2, 3)
    meeting = await assembly.add_meeting(world)
    await assembly.check_in(world, meeting, [1, 2])
    ballot = await assembly.add_ballot(world, meeting)
    await assembly.enter_hands(world, ballot, {1: "for", 2: "for"})
    await as_organiser(world, lambda request: close_meeting(request, meeting))
    await open_list(world, meeting)
    await world.presses(ORGANISER, ru("attendance-tick"), "Обь-Имплант", ru("form-complete"))
    [(subject,)] = await world.rows("SELECT subject FROM drafts WHERE form = 'attendance'")

    await press_forged(world, ORGANISER, ResumeForm(subject, "attendance"))
    assert "принято → нет кворума" in await world.presses_keys(ORGANISER, "record-save")
    assert (await assembly.load_ballot(world, ballot.id)).verdict is Verdict.ADOPTED
    await world.presses_keys(ORGANISER, "attendance-never-here")
    assert (await assembly.load_ballot(world, ballot.id)).verdict is Verdict.NO_QUORUM
