"""The screens of a meeting and its minutes say the same about what happened."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting
from tests.support.labels import ru
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.samples.minutes import CHAIR, add_members, assign, hold_meeting, take_notes
from tests.support.snapshots import cached_step
from tests.support.steps.minutes import issue_minutes, read_minutes
from tests.support.world import World


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    await add_members(world)
    return await hold_meeting(world, "О смете", "О сайте", "Разное")


@pytest.mark.parametrize("channel", [ChatClient, PageClient])
async def test_an_item_with_an_action_item_or_notes_was_considered(
    world: World, meeting: Meeting, channel: type[Client]
):
    await assign(world, meeting, 1, "Составить смету", to=2)
    await take_notes(world, meeting, 2, heard="Доклад о сайте")
    await issue_minutes(world, meeting)
    member = await channel.connect(world, CHAIR)
    skipped = ru("item-not-considered")

    assert (await read_minutes(world, meeting)).count(ru("minutes-doc-not-considered")) == 1
    assert (await member.send(callbacks.ShowAgenda(meeting.id))).count(skipped) == 1
    assert skipped not in await member.send(callbacks.ShowAgendaItem(1))
    assert skipped in await member.send(callbacks.ShowAgendaItem(3))
