"""Members who leave or join during a meeting: on its screen, in the review and in the minutes."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting, Verdict
from bot.features.assembly.operations.halls import list_missing_ids
from bot.features.bodies import services as bodies
from bot.features.meetings.agenda.callbacks import FinishMeeting
from bot.features.minutes.forms import ISSUE_FORM
from bot.features.people.callbacks import MergeOrganisations
from bot.features.people.models import OrganisationStatus
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from tests.support.labels import has_text, ru
from tests.support.samples.minutes import CHAIR, name_of
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.agenda import adopt_unanimously, list_items, open_item
from tests.support.steps.callbacks import press, press_forged
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import edit_meeting
from tests.support.steps.minutes import (
    issue_minutes,
    person_id,
    read_minutes,
    review_minutes,
    sign_minutes,
)
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.world import World

FEE = "Установить взнос"
PLAN = "Утвердить план"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 1, 2, 3, 4, 5)
    return world


async def begin(world: World, *present: int, **fields: object) -> Meeting:
    """Begin a meeting, and type its first resolution."""
    meeting = await steps.add_meeting(world, chair_id=await person_id(world, CHAIR), **fields)
    await steps.check_in(world, meeting, present)
    await resolve(world, meeting, FEE)
    return meeting


async def resolve(world: World, meeting: Meeting, words: str) -> None:
    await open_item(world, meeting)
    await world.says(ORGANISER, f"Решили: {words}")


async def edit_resolutions(world: World, meeting: Meeting, *lines: str) -> None:
    [item] = await list_items(world, meeting)
    await press(world, ORGANISER, EditRecord(item.id, "agenda_item"))
    await world.presses(ORGANISER, ru("label-item_decided"))
    await world.says(ORGANISER, "\n".join(lines))
    await world.presses(ORGANISER, ru("record-save"))


async def tick(world: World, meeting: Meeting, *numbers: int) -> None:
    await press(world, ORGANISER, callbacks.TickAttendance(meeting.id))
    await world.presses(ORGANISER, *map(name_of, numbers), ru("form-complete"))


async def read_card(world: World, meeting: Meeting) -> str:
    return (await press(world, ORGANISER, callbacks.ShowMeeting(meeting.id))).replace("\xa0", " ")


async def read_review(world: World, meeting: Meeting) -> str:
    review = await review_minutes(world, meeting)
    await as_organiser(world, partial(_delete_draft, meeting_id=meeting.id))
    return review


def _delete_draft(request: Request, meeting_id: int) -> None:
    drafts = request.store.drafts
    drafts.delete(request.actor.id, drafts.find(request.actor.id, ISSUE_FORM.name, meeting_id))


async def sign(world: World, meeting: Meeting) -> tuple[str, list[str]]:
    """Issue and sign the minutes; return their file's text and the typed decisions."""
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)
    minutes = "\n".join(await read_minutes(world, meeting)).replace("\xa0", " ")
    rows = await world.rows("SELECT text FROM decisions WHERE ballot_id IS NULL ORDER BY id")
    return minutes, [text for (text,) in rows]


@pytest.mark.essential
@pytest.mark.parametrize("status", [OrganisationStatus.FORMER, OrganisationStatus.OBSERVES])
async def test_striking_off_the_absent_makes_no_quorum(cluster: World, status):
    meeting = await begin(cluster, 1, 2)
    for number in (4, 5):
        await change_status(cluster, name_of(number), status)
    assert "2 из 5" in await read_card(cluster, meeting)
    assert has_text(await read_review(cluster, meeting), "minutes-will-not-resolve")
    minutes, decisions = await sign(cluster, meeting)
    assert "2 из 5" in minutes
    assert decisions == []


async def test_member_dropped_from_a_council_keeps_its_vote_until_the_end(cluster: World):
    def keep_two(request: Request) -> None:
        old = request.store.bodies.get(council_id)
        bodies.save(request, old, replace(old, member_ids=(1, 2)))

    council_id = await steps.add_body(cluster, "Совет", [1, 2, 3, 4, 5])
    meeting = await begin(cluster, 1, 2, 3, body_id=council_id)
    await as_organiser(cluster, keep_two)
    await press(cluster, ORGANISER, MergeOrganisations(4, 5))
    assert meeting.title in f"{cluster.alert(ORGANISER)} {cluster.screen(ORGANISER)}"
    minutes, decisions = await sign(cluster, meeting)
    assert "3 из 5" in minutes
    assert decisions == [FEE]


async def test_merge_waits_for_a_meeting_that_was_put_off_after_it_began(cluster: World):
    """Its roll stays that of the beginning, so the duplicate would be minuted as absent."""
    meeting = await steps.add_meeting(cluster)
    await resolve(cluster, meeting, FEE)
    later = (meeting.starts_at + timedelta(minutes=30)).astimezone(cluster.app.context.zone)
    await edit_meeting(cluster, ru("label-meeting_start"), f"{later:%H:%M}", title=meeting.title)
    assert await cluster.rows("SELECT starts_at > began_at FROM meetings") == [(True,)]
    await press(cluster, ORGANISER, MergeOrganisations(4, 5))
    assert meeting.title in f"{cluster.alert(ORGANISER)} {cluster.screen(ORGANISER)}"


@pytest.mark.essential
@pytest.mark.parametrize("is_finished", [False, True])
async def test_absent_newcomers_take_no_quorum_away(cluster: World, is_finished: bool):
    meeting = await begin(cluster, 1, 2, 3)
    await add_voters(cluster, 6, 7)
    if is_finished:
        await press_forged(cluster, ORGANISER, FinishMeeting(meeting.id))
        await cluster.presses_keys(ORGANISER, "item-finish-yes")
        assert "3 из 5" in await read_card(cluster, meeting)
    assert "ворума н" not in await read_review(cluster, meeting)
    minutes, decisions = await sign(cluster, meeting)
    assert "3 из 5" in minutes
    assert name_of(6) not in minutes
    assert decisions == [FEE]


async def test_absent_newcomers_count_for_what_is_typed_after_they_joined(cluster: World):
    meeting = await begin(cluster, 1, 2, 3)
    await add_voters(cluster, 6, 7)
    assert "3 из 7" in await read_card(cluster, meeting)
    await resolve(cluster, meeting, PLAN)
    await edit_resolutions(cluster, meeting, f"{FEE} в 100 рублей", PLAN)
    await edit_resolutions(cluster, meeting, FEE, PLAN)
    await edit_resolutions(cluster, meeting, PLAN, FEE)
    minutes, decisions = await sign(cluster, meeting)
    assert "3 из 7" in minutes
    assert decisions == [FEE]


async def test_newcomers_give_a_quorum_only_to_what_is_decided_with_them(cluster: World):
    meeting = await begin(cluster, 1, 2)
    await add_voters(cluster, 6, 7)
    await tick(cluster, meeting, 6, 7)
    await resolve(cluster, meeting, PLAN)
    await adopt_unanimously(cluster, "Утвердить смету")

    assert (await steps.load_ballot(cluster, 1)).verdict is Verdict.ADOPTED
    assert f"не станет решением: «{FEE}»" in await read_review(cluster, meeting)
    minutes, decisions = await sign(cluster, meeting)
    assert "4 из 7" in minutes
    assert "До этого были представлены 2 из 5, кворум отсутствовал." in minutes
    assert FEE in minutes
    assert decisions == [PLAN]


async def test_resolution_that_gains_its_quorum_is_no_correction_of_another(cluster: World):
    meeting = await begin(cluster, 1, 2)
    await add_voters(cluster, 6, 7)
    await tick(cluster, meeting, 6, 7)
    await resolve(cluster, meeting, PLAN)
    await sign(cluster, meeting)
    await edit_resolutions(cluster, meeting, FEE, f"{PLAN} работы")
    await steps.check_in(cluster, meeting, [3])
    await open_item(cluster, meeting)
    await cluster.presses_keys(ORGANISER, "typed-was-before")

    minutes, decisions = await sign(cluster, meeting)

    assert f"1.1.\t{PLAN}.\nРедакционная поправка: {PLAN} работы." in minutes
    assert f"1.2.\t{FEE}." in minutes
    assert decisions == [PLAN, FEE]


async def test_resolution_keeps_its_number_when_its_hall_is_corrected(cluster: World):
    meeting = await begin(cluster, 1, 2, 3)
    await issue_minutes(cluster, meeting)
    await steps.check_in(cluster, meeting, [4])
    [item] = await list_items(cluster, meeting)
    await press(cluster, ORGANISER, callbacks.ShowTypedHall(item.id, 0))
    await cluster.presses(ORGANISER, name_of(1))

    minutes, decisions = await sign(cluster, meeting)

    assert decisions == [FEE]
    assert f"1.1.\t{FEE}." in minutes


async def test_observer_who_is_marked_afterwards_is_no_latecomer(cluster: World):
    await change_status(cluster, name_of(5), OrganisationStatus.OBSERVES)
    meeting = await begin(cluster, 1)
    await issue_minutes(cluster, meeting)
    await steps.check_in(cluster, meeting, [3, 5])

    late_ids = await as_organiser(cluster, lambda request: list_missing_ids(request, meeting))
    assert late_ids == {3}


async def test_old_list_drops_a_newcomer_who_no_longer_counts(cluster: World):
    meeting = await begin(cluster, 1, 2, 3)
    await add_voters(cluster, 6, 7)
    await resolve(cluster, meeting, PLAN)
    await issue_minutes(cluster, meeting)
    assert name_of(6) in await press(
        cluster, SECOND_ORGANISER, callbacks.ShowAttendance(meeting.id)
    )
    await advance_time(cluster, hours=3)

    await open_item(cluster, meeting)
    await cluster.presses_keys(ORGANISER, "typed-was-before", "correction-yes")
    await advance_time(cluster, seconds=5)
    assert name_of(1) in cluster.screen(SECOND_ORGANISER)
    assert name_of(6) not in cluster.screen(SECOND_ORGANISER)


async def test_newcomer_votes_at_a_meeting_that_overruns(cluster: World):
    meeting = await begin(cluster, 1, 2, 3)
    cluster.clock.tick(hours=2, minutes=30)
    await add_voters(cluster, 6)
    await tick(cluster, meeting, 6)
    await open_item(cluster, meeting)
    await adopt_unanimously(cluster, PLAN)
    assert await cluster.rows("SELECT organisation_id FROM votes") == [(1,), (2,), (3,), (6,)]


async def test_meeting_that_is_written_up_later_has_the_members_of_its_start(cluster: World):
    meeting = await steps.add_meeting(cluster, chair_id=await person_id(cluster, CHAIR))
    cluster.clock.tick(hours=1)
    await change_status(cluster, name_of(5), OrganisationStatus.FORMER)
    await add_voters(cluster, 6, 7, 8)
    cluster.clock.tick(hours=3)
    await steps.check_in(cluster, meeting, [1, 2, 3])
    await resolve(cluster, meeting, FEE)
    assert "3 из 5" in await read_card(cluster, meeting)
    minutes, decisions = await sign(cluster, meeting)
    assert "3 из 5" in minutes
    assert decisions == [FEE]


async def test_meeting_begun_before_the_upgrade_keeps_its_members(cluster: World):
    """Release 1.3.0 stored only the beginning, and the seats of those who came."""
    meeting = await begin(cluster, 1, 2)

    def forget_roll(request: Request) -> None:
        store = request.store
        store.meetings.save_roll_state(replace(meeting, roll_version=None))
        store.seats.replace_all(meeting.id, store.seats.list_for(meeting.id, [1, 2]))

    await as_organiser(cluster, forget_roll)
    cluster.clock.tick(minutes=5)
    for number in (4, 5):
        await change_status(cluster, name_of(number), OrganisationStatus.FORMER)
    minutes, decisions = await sign(cluster, meeting)
    assert "2 из 5" in minutes
    assert decisions == []
