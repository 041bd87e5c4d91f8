"""A vote shows on the pressed notice, and redrawing that loses and reveals nothing."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.channels.telegram.replies import ReplySender
from bot.features.absentee import services
from bot.features.assembly import callbacks
from bot.features.assembly.models import BallotKind, Bilingual, Procedure
from bot.features.assembly.operations import absentee
from bot.framework.records import copies
from tests.support import users
from tests.support.labels import ru, ticked
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import latest_vote
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_representative, add_voters
from tests.support.steps.voting import CONFIRM, TRACKING_CODE, open_remote_ballot
from tests.support.world import World

VOTER = 502
AGAINST = ru("ballot-choice-against")


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    return world


async def act_on_vote(world: World, action) -> None:
    vote = await latest_vote(world)
    await as_organiser(world, lambda request: action(request, vote))
    await world.settle()


async def send_ballot(world: World, **fields: object) -> None:
    await open_remote_ballot(world, **fields)
    await act_on_vote(world, absentee.sync_with_ballots)
    await act_on_vote(world, copies.send_notice)


def extend(request, vote) -> None:
    request.store.meetings.update(replace(vote, ends_at=vote.ends_at + timedelta(days=1)))
    copies.update_copies(request, vote)


async def test_the_code_stays_on_the_notice_through_a_correction_and_the_close(cluster):
    await send_ballot(cluster)
    index = len(cluster.messages(VOTER)) - 1
    labels = cluster.labels(VOTER)

    [code] = TRACKING_CODE.findall(await cluster.presses(VOTER, AGAINST))
    assert len(cluster.messages(VOTER)) == index + 1
    assert cluster.labels(VOTER) == [ticked(each) if each == AGAINST else each for each in labels]
    for action in (extend, services.close):
        await act_on_vote(cluster, action)
        assert code in cluster.messages(VOTER)[index]["text"]

    closed = cluster.messages(VOTER)[index]["text"]
    assert "Голосование завершено" in closed
    assert code in closed
    assert code not in str(cluster.messages(503))


async def test_typed_words_and_warnings_stay_in_view_before_and_after_a_vote(cluster):
    await add_representative(cluster, 3, users.ORGANISER)
    words = "Поручить аудит и оплатить его вперёд. " * 15 + "Сумма — миллион."
    first, second = assembly.options("Анна", "Борис")
    options = (replace(first, resolution=Bilingual(words, words)), second)
    await send_ballot(
        cluster,
        kind=BallotKind.CHOICE,
        options=options,
        left_out_ids=(3,),
        left_out_reason="Сторона сделки",
    )
    notice = cluster.unfolded(VOTER)
    await cluster.presses(VOTER, "Борис")

    for shown in (notice, cluster.unfolded(VOTER)):
        assert words in shown
        assert "Сторона сделки" in shown
        assert "Организаторы среди представителей" in shown


@pytest.mark.parametrize("can_edit", [True, False])
@pytest.mark.parametrize("is_late", [False, True])
async def test_a_secret_choice_leaves_the_chat(cluster, monkeypatch, can_edit, is_late):
    async def fail_to_edit(*_arguments: object) -> bool:
        return False

    await send_ballot(cluster, procedure=Procedure.SECRET)
    await cluster.presses(VOTER, CONFIRM)
    assert cluster.alert(VOTER) == ru("ballot-mark-first")
    assert AGAINST in await cluster.presses(VOTER, AGAINST)
    if is_late:
        await assembly.close_ballot(cluster, await assembly.load_ballot(cluster, 1))
    if not can_edit:
        monkeypatch.setattr(ReplySender, "_try_edit", fail_to_edit)

    await cluster.presses(VOTER, CONFIRM)

    assert AGAINST not in str(cluster.messages(VOTER))
    assert bool(TRACKING_CODE.search(cluster.screen(VOTER))) != is_late


async def test_asking_for_which_organisation_stores_no_secret_choice(cluster):
    await add_representative(cluster, 3, VOTER)
    await send_ballot(cluster, procedure=Procedure.SECRET)

    assert ru("acting-which") in await cluster.presses(VOTER, AGAINST)

    target = await assembly.as_person(
        cluster, VOTER, lambda request: request.store.drafts.find_text_target(request.actor.id)
    )
    assert "against" not in target
    await cluster.presses(VOTER, "биокерамика")
    assert ru("ballot-mark-again") in cluster.unfolded(VOTER)


async def test_nobody_is_asked_about_an_absent_organisation_or_a_closed_ballot(cluster):
    await add_representative(cluster, 3, VOTER)
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting, [1])
    ballot = await assembly.add_ballot(cluster, meeting)
    vote = callbacks.CastVote(ballot.id, 0, ballot.wording_version, "for")
    await press(cluster, VOTER, vote)
    assert await cluster.rows("SELECT organisation_id FROM votes") == [(1,)]

    await assembly.check_in(cluster, meeting, [2, 3])
    assert ru("acting-which") in await press(cluster, VOTER, vote)
    await assembly.close_ballot(cluster, await assembly.load_ballot(cluster, 1))
    assert ru("acting-which") not in await press(cluster, VOTER, vote)


@pytest.mark.parametrize("is_cast", [True, False])
async def test_marks_on_other_messages_go_with_the_vote_or_the_close(cluster, is_cast):
    await send_ballot(cluster, procedure=Procedure.SECRET)
    await cluster.presses(503, AGAINST)
    await cluster.presses(VOTER, AGAINST)
    for _card in range(3):
        await cluster.says(VOTER, "/vote")
        await cluster.presses(VOTER, "Утвердить план", AGAINST)
    assert str(cluster.messages(VOTER)).count("Вы выбрали") == 4
    assert "against" not in str(await cluster.rows("SELECT * FROM cards"))

    if is_cast:
        await cluster.presses(VOTER, CONFIRM)
    else:
        await assembly.close_ballot(cluster, await assembly.load_ballot(cluster, 1))
    for _message in range(4):
        cluster.clock.tick(seconds=5)
        await cluster.settle()

    assert AGAINST not in str(cluster.messages(VOTER))
    assert ("Вы выбрали" in str(cluster.messages(503))) == is_cast


async def test_asking_for_which_organisation_keeps_the_notice_and_shows_the_resolution(cluster):
    await add_representative(cluster, 3, VOTER)
    await send_ballot(cluster, resolution="Взнос составит миллион")
    before = cluster.messages(VOTER)[-1]

    assert ru("acting-which") in await cluster.presses(VOTER, AGAINST)

    assert cluster.messages(VOTER)[-2] == before
    assert "Взнос составит миллион" in cluster.unfolded(VOTER)
    assert ": против" in await cluster.presses(VOTER, cluster.labels(VOTER)[0])
