"""An open form continues after other buttons or forms interrupt it."""

from __future__ import annotations

from tests.support import users
from tests.support.labels import ru
from tests.support.steps import meetings
from tests.support.steps.application_form import (
    chat_transcript,
    fill_application,
)
from tests.support.steps.people import register_organisers
from tests.support.world import World

APPLICANT = users.APPLICANT
ORGANISER = users.ORGANISER
FORMAT_PROMPT = ru("question-meeting_format")


async def interrupt_organiser_form(world: World) -> str:
    """Submit an application while the organiser is in a form; return that form's prompt."""
    await register_organisers(world)
    await fill_application(world)
    await world.says(ORGANISER, "/meetings")
    await world.presses(ORGANISER, ru("meeting-new"))
    prompt = await world.says(ORGANISER, "Общее собрание")
    await world.presses(APPLICANT, ru("form-send-application"))
    return prompt


async def test_form_accepts_an_answer_after_an_unrelated_callback(world: World) -> None:
    await interrupt_organiser_form(world)
    await world.presses(ORGANISER, ru("application-accept-as"))
    assert FORMAT_PROMPT in await world.says(ORGANISER, "02.04.2026 10:00")


async def test_review_can_be_submitted_after_opening_another_screen(world: World) -> None:
    await register_organisers(world)
    await fill_application(world)
    await world.says(ORGANISER, "/announce", "Субботник")
    await world.presses(APPLICANT, ru("form-send-application"))
    await world.presses(ORGANISER, ru("application-accept-as"))
    restarted = await world.restart()
    try:
        await restarted.presses(ORGANISER, ru("form-send-announcement"))
        assert await restarted.rows("SELECT COUNT(*) FROM announcements") == [(1,)]
    finally:
        await restarted.app.close()


async def test_older_form_is_a_task_when_the_newer_one_ends(
    world: World,
) -> None:
    await interrupt_organiser_form(world)
    await world.presses(ORGANISER, ru("application-refuse"))
    await world.says(ORGANISER, "не по адресу")
    assert ru("application-status-refused") in await world.presses(
        ORGANISER, ru("form-send-application_refusal")
    )
    await world.says(ORGANISER, "/desk")
    await world.presses(ORGANISER, ru("form-resume"))
    assert FORMAT_PROMPT in await world.says(ORGANISER, "02.04.2026 10:00")


async def test_typed_cancel_is_not_an_answer(world: World) -> None:
    await interrupt_organiser_form(world)
    await world.presses(ORGANISER, ru("application-write"))
    await world.says(ORGANISER, "отмена")
    assert "отмена" not in chat_transcript(world)


async def test_cancelling_a_meeting_discards_drafts_of_its_edits(world: World) -> None:
    await meetings.set_up_members(world)
    await meetings.call_meeting(world)
    await world.presses(APPLICANT, ru("rsvp-coming"))
    await meetings.open_meeting(world, ORGANISER, ru("record-edit"), ru("label-meeting_place"))
    await world.says(ORGANISER, "Академгородок")
    assert "Собрание: правка" in await world.says(ORGANISER, "/desk")
    await meetings.cancel_meeting(world, users.SECOND_ORGANISER)
    assert "Собрание: правка" not in await world.says(ORGANISER, "/desk")
    assert ru("form-resume") not in str(await world.says(ORGANISER, "/menu")) + str(
        world.labels(ORGANISER)
    )


async def test_answer_about_a_cancelled_meeting_shows_the_cancellation(world: World) -> None:
    await meetings.set_up_members(world)
    await meetings.call_meeting(world)
    await world.presses(APPLICANT, ru("rsvp-coming"))
    await meetings.open_meeting(world, ORGANISER, ru("record-edit"), ru("label-meeting_place"))
    await meetings.cancel_meeting(world, users.SECOND_ORGANISER)
    assert "отменено или отозвано" in await world.says(ORGANISER, "Академгородок")
