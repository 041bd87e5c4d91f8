"""The rights of a meeting's chair and secretary end when its minutes are signed."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting
from bot.features.minutes.callbacks import AddMinutesScan, FixMinutesTypo
from bot.framework.records.callbacks import EditRecord
from tests.support.labels import has_text, ru
from tests.support.samples import minutes as samples
from tests.support.samples.files import file_content
from tests.support.samples.minutes import CHAIR
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import issue_minutes, person_id, sign_minutes
from tests.support.world import World

SECRETARY = CHAIR + 1


@pytest.fixture
async def meeting(world: World) -> Meeting:
    await samples.add_members(world)
    meeting = await samples.hold_meeting(world, secretary_id=await person_id(world, SECRETARY))
    await samples.vote_by_hands(world, meeting, "Утвердить план", "++++++-")
    await samples.assign(world, meeting, 1, "подать заявку", to=4)
    await issue_minutes(world, meeting)
    return meeting


@pytest.mark.parametrize("officer", [CHAIR, SECRETARY])
async def test_officer_changes_nothing_after_the_signature(
    world: World, meeting: Meeting, officer: int
) -> None:
    await sign_minutes(world, meeting, CHAIR)
    await issue_minutes(world, meeting)  # an unsigned edition brings no rights back

    for button in (
        EditRecord(1, "ballot"),
        EditRecord(1, "agenda_item"),
        EditRecord(1, "action_item"),
        callbacks.IssueMinutes(meeting.id),
        FixMinutesTypo(meeting.id),
        AddMinutesScan(meeting.id, 2),
    ):
        shown = await press(world, officer, button)
        assert has_text(f"{world.alert(officer)} {shown}", "button-expired"), button
    assert await world.rows("SELECT 1 FROM drafts") == []


async def test_officers_still_dissent_and_sign(world: World, meeting: Meeting) -> None:
    await sign_minutes(world, meeting, CHAIR)
    await press(world, SECRETARY, callbacks.AddDissent(1, 0))
    await world.says(SECRETARY, "Нет сметы")
    await world.presses(SECRETARY, ru("form-send-dissent"))
    await issue_minutes(world, meeting)

    assert "Нет сметы" in await sign_minutes(world, meeting, CHAIR)
    assert await world.rows("SELECT edition FROM minutes WHERE signed_at IS NULL") == []


async def test_secretary_whose_scan_ends_her_rights_sees_it_taken(
    world: World, meeting: Meeting
) -> None:
    await press(world, SECRETARY, AddMinutesScan(meeting.id, 1))
    await world.sends_file(SECRETARY, "скан.pdf", file_content("скан.pdf"), mime="application/pdf")
    await world.presses(SECRETARY, ru("form-send-minutes_scan"))

    labels = await world.all_labels(SECRETARY)
    assert ru("minutes-get-scan") in labels
    assert ru("minutes-correct") not in labels
