"""Access ends with its reason: the listing, or the organisation's part in the cluster."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.meetings.agenda.callbacks import FinishMeeting
from bot.features.minutes.callbacks import SignMinutes
from bot.features.people.listings.services import end_listing
from bot.features.people.models import OrganisationStatus
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import absentee, announcements, assembly, meetings, minutes
from tests.support.steps.callbacks import OUTDATED_ALERT, dispatch_callbacks
from tests.support.steps.concurrent_votes import ANNA, PARTICIPANT
from tests.support.steps.people import (
    add_colleague,
    admit_organisation,
    as_organiser,
    change_status,
    download_personal_data,
    register_organisers,
)
from tests.support.steps.records import delayed_delivery
from tests.support.steps.voters import add_representative
from tests.support.users import COLLEAGUE, ORGANISER, STRANGER, participant
from tests.support.world import World

ANNAS_LISTING = 1
ENDINGS = ["listing", "membership"]


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Anna's organisation and another one."""
    await register_organisers(world)
    await admit_organisation(world, PARTICIPANT, person=ANNA)
    await admit_organisation(world, participant(5), person=STRANGER)
    return world


async def announce(world: World, text: str) -> None:
    await announcements.send_announcement(world, text)
    world.clock.tick(minutes=2)
    await world.settle()


async def remove_anna(world: World, ending: str) -> None:
    if ending == "membership":
        await change_status(world, PARTICIPANT.short_name, OrganisationStatus.FORMER)
        return
    await as_organiser(
        world, lambda request: end_listing(request, request.store.listings.get(ANNAS_LISTING))
    )
    await world.settle()


@pytest.mark.parametrize("is_issued", [False, True])
@pytest.mark.parametrize("ending", ENDINGS)
async def test_a_chair_who_has_left_neither_reads_nor_runs_the_meeting(
    cluster: World, ending: str, *, is_issued: bool
) -> None:
    chair_id = await minutes.person_id(cluster, ANNA)
    meeting = await assembly.add_meeting(cluster, title=meetings.TITLE, chair_id=chair_id)
    await assembly.check_in(cluster, meeting)
    await assembly.mark_left(cluster, meeting, 1)
    if is_issued:
        await minutes.issue_minutes(cluster, meeting)
    cluster.clock.tick(minutes=1)
    await remove_anna(cluster, ending)
    assert meetings.TITLE not in await cluster.says(ANNA, "/meetings")

    buttons = (
        callbacks.ShowMeeting(meeting.id),
        callbacks.NewMotion(1),
        FinishMeeting(meeting.id),
        SignMinutes(meeting.id, 1, 0),
    )
    payloads = list(map(cluster.app.context.renderer.codec.encode, buttons))
    for alert, html in await dispatch_callbacks(cluster, ANNA, payloads):
        assert alert
        assert meetings.TITLE not in html
    assert await cluster.rows("SELECT 1 FROM minutes WHERE signed_at IS NOT NULL") == []
    if is_issued:
        assert PARTICIPANT.name in str(await minutes.read_minutes(cluster, meeting))


@pytest.mark.parametrize("ending", ENDINGS)
async def test_a_former_member_gets_no_new_text(cluster: World, ending: str) -> None:
    await announce(cluster, "Старый пароль")
    assert "Старый пароль" in str(cluster.messages(ANNA))
    with delayed_delivery(cluster):
        await announce(cluster, "Секрет в очереди")
        await remove_anna(cluster, ending)
    cluster.clock.tick(hours=11)
    await cluster.says(ORGANISER, "/menu")
    await cluster.presses(ORGANISER, ru("menu-messages"), "Старый пароль")
    await announcements.correct_announcement(cluster, "Секрет новый", ru("record-save-and-tell"))
    cluster.clock.tick(minutes=11)
    replies = await dispatch_callbacks(cluster, ANNA, ["no:1", "no:2"])
    await cluster.settle()
    assert await cluster.rows("SELECT html FROM announcements WHERE id = 1") == [("Секрет новый",)]
    seen = str([replies, cluster.messages(ANNA), await download_personal_data(cluster, ANNA)])
    assert ("больше не" if ending == "listing" else "больше не участвует в кластере") in seen
    assert "Секрет " not in seen


async def test_an_undone_change_of_status_loses_no_queued_message(cluster: World) -> None:
    with delayed_delivery(cluster):
        await announce(cluster, "Ночное")
        await remove_anna(cluster, "membership")
        await change_status(cluster, PARTICIPANT.short_name, OrganisationStatus.VOTES)
    assert "Ночное" not in str(cluster.messages(ANNA))
    cluster.clock.tick(hours=11)
    await cluster.settle()
    assert "Ночное" in str(cluster.messages(ANNA))


async def test_a_second_listing_gives_no_power_over_a_former_participant(cluster: World) -> None:
    await add_colleague(cluster, PARTICIPANT)
    await add_representative(cluster, 5, ANNA)
    await remove_anna(cluster, "membership")
    buttons = ["newlst:1", "replst:3", "main:3:c", "edit:1:organisation", "del:3:listing"]
    assert all(alert for alert, _ in await dispatch_callbacks(cluster, ANNA, buttons))
    assert await cluster.rows("SELECT form FROM drafts WHERE is_open = 1") == []


async def test_a_removed_colleague_cannot_vote(cluster: World) -> None:
    await add_colleague(cluster, PARTICIPANT)
    await absentee.send_vote(cluster)
    await cluster.presses(ANNA, ru("ballot-choice-for"))
    await as_organiser(cluster, lambda request: end_listing(request, request.store.listings.get(3)))
    await cluster.presses(COLLEAGUE, ru("ballot-choice-against"))
    assert cluster.alert(COLLEAGUE) == OUTDATED_ALERT
    assert await cluster.rows("SELECT choice FROM votes") == [("for",)]
