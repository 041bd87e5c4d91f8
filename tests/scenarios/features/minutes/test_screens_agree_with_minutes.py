"""The screens of a meeting and its minutes say the same about what happened."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting
from tests.support.labels import ru
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.samples.minutes import (
    CHAIR,
    NAMES,
    add_members,
    assign,
    cancel,
    hold_meeting,
    take_notes,
    vote_by_hands,
)
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.minutes import issue_minutes, load_content, read_minutes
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


async def test_a_vote_from_a_phone_names_an_attendee_who_was_left_blank(world, meeting):
    await world.execute("UPDATE seats SET attendee_id = NULL")
    await world.execute("UPDATE seats SET attendee_name = 'Иван Гостев' WHERE organisation_id = 2")
    ballot = await assembly.add_ballot(world, meeting)
    for account in (CHAIR, CHAIR + 1):
        await assembly.cast_vote(world, ballot, account, "for")
    await assembly.close_ballot(world, ballot)

    await issue_minutes(world, meeting)

    attendance = (await load_content(world, meeting)).attendance
    names = {each.organisation_id: each.attendee.name for each in attendance if each.attendee}
    assert names == {1: NAMES[0], 2: "Иван Гостев"}


@pytest.mark.parametrize("channel", [ChatClient, PageClient])
async def test_a_cancelled_result_is_not_called_adopted(
    world: World, meeting: Meeting, channel: type[Client]
):
    ballot = await vote_by_hands(world, meeting, "Утвердить смету", "+++++--")
    await cancel(world, ballot, "Ошибка в смете")
    member = await channel.connect(world, CHAIR)

    shown = await member.send(callbacks.ShowBallot(ballot.id))

    assert ru("result-cancelled") in shown
    assert ru("ballot-verdict-advisory-adopted") not in shown
