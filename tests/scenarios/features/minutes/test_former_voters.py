"""A voter that has left the cluster gets the minutes that name it, and nothing else."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting, Presence
from bot.features.meetings.attendance.callbacks import Arrivals, CheckInAll, SetPresence, ShowSeat
from bot.features.meetings.hall.callbacks import EnterHand
from bot.features.people.callbacks import ChangeStatus
from bot.features.people.models import OrganisationStatus
from tests.support.labels import has_text, ru
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, name_of, vote_by_hands
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.callbacks import press, press_forged
from tests.support.steps.files import last_file
from tests.support.steps.minutes import issue_minutes, sign_minutes
from tests.support.steps.people import change_status
from tests.support.users import ORGANISER
from tests.support.word_text import text_lines
from tests.support.world import World

VOTER = CHAIR + 1
ABSENTEE = CHAIR + 7
PLAN = "Утвердить план работы"


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    await samples.add_members(world)
    held = await hold_meeting(world)
    await vote_by_hands(world, held, PLAN, "+++++++")
    return held


async def test_card_refuses_to_strike_off_one_that_is_in_the_hall(world: World, meeting: Meeting):
    await press(world, ORGANISER, ChangeStatus(2))
    await world.presses_keys(ORGANISER, "organisation-status-former")

    shown = f"{world.alert(ORGANISER)} {world.screen(ORGANISER)}"
    assert has_text(shown, "status-is-in-hall", name=name_of(2), title=meeting.title)


@pytest.mark.parametrize("channel", [ChatClient, PageClient])
async def test_former_voter_opens_the_minutes(world, meeting: Meeting, channel: type[Client]):
    await samples.close(world, meeting)
    for number in (2, 8):
        await change_status(world, name_of(number), OrganisationStatus.FORMER)
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)

    assert ru("dissent-button") not in world.labels(VOTER)
    await world.presses_keys(VOTER, "minutes-download")
    assert name_of(2) in "\n".join(text_lines(last_file(world, VOTER)))
    voter = await channel.connect(world, VOTER)
    assert PLAN in await voter.send(callbacks.ShowMinutes(meeting.id))

    assert meeting.title not in await voter.send(callbacks.ShowMeeting(meeting.id))
    await press_forged(world, ABSENTEE, callbacks.ShowMinutes(meeting.id))
    assert PLAN not in str(world.messages(ABSENTEE))


async def test_former_voter_gets_the_automatic_minutes_of_an_absentee_vote(world, meeting: Meeting):
    await samples.close(world, meeting)
    vote = await steps.add_meeting(world, is_remote=True)
    ballot = await steps.add_ballot(world, vote, "Утвердить смету")
    for account in range(CHAIR, CHAIR + 5):
        await steps.cast_vote(world, ballot, account, "for")
    for number in (2, 8):
        await change_status(world, name_of(number), OrganisationStatus.FORMER)

    await samples.close(world, vote)
    await world.settle()

    assert "Протокол № 1" in world.screen(VOTER)
    assert "Протокол № 1" not in world.screen(ABSENTEE)


async def list_in_hall(world: World) -> set[int]:
    rows = await world.rows("SELECT organisation_id FROM seats WHERE is_present > has_left")
    return {number for (number,) in rows}


@pytest.mark.parametrize("number", [8, 2], ids=["was-absent", "left-early"])
async def test_former_member_is_marked_present_only_after_the_meeting(world, meeting, number):
    await press_forged(world, ORGANISER, SetPresence(meeting.id, 2, Presence.LEFT))
    await change_status(world, name_of(number), OrganisationStatus.FORMER)
    ballot = await steps.add_ballot(world, meeting, "Поднять взнос")
    arrive = SetPresence(meeting.id, number, Presence.PRESENT)

    for action in (arrive, EnterHand(ballot.id, number, 1, "for")):
        await press(world, ORGANISER, callbacks.ShowMeeting(meeting.id))
        await press_forged(world, ORGANISER, action)
        shown = f"{world.alert(ORGANISER)} {world.screen(ORGANISER)}"
        assert has_text(shown, "attendance-is-former", name=name_of(number))
    await press_forged(world, ORGANISER, CheckInAll(meeting.id, Arrivals.EVERYBODY))
    assert number not in await list_in_hall(world)

    await samples.close(world, meeting)
    await press_forged(world, ORGANISER, arrive)
    assert number in await list_in_hall(world)


@pytest.mark.parametrize("channel", [ChatClient, PageClient])
async def test_no_button_offers_to_check_in_a_former_member(world, meeting, channel: type[Client]):
    await change_status(world, name_of(8), OrganisationStatus.FORMER)
    secretary = await channel.connect(world, ORGANISER)

    listed = await secretary.send(callbacks.ShowAttendance(meeting.id))
    seat = await secretary.send(ShowSeat(meeting.id, 8))

    assert ru("attendance-mark-former") in listed
    assert has_text(seat, "attendance-is-former", name=name_of(8))
    assert ru("attendance-set-question") not in seat


async def test_chair_who_has_left_the_cluster_is_not_said_to_be_able_to_sign(world, meeting):
    await samples.close(world, meeting)
    await change_status(world, name_of(1), OrganisationStatus.FORMER)

    await issue_minutes(world, meeting)

    notice = world.screen(CHAIR + 2)
    assert "Протокол № 1" in notice
    assert "Подписать вправе председатель" not in notice
