"""Dissenting opinions of organisations that voted against an adopted motion."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.ballots import TITLE, VOTER_BASE, add_voters, cast_votes, open_ballot
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.meeting_ballots import (
    THIRD_VOTER,
    close_voting,
    draft_motion,
    invite_three_voters,
    open_check_in,
    put_to_vote,
    vote_on_motion,
)
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    REPRESENTATIVES,
    approve_minutes,
    open_meeting_controls,
)
from tests.support.steps.people import download_personal_data
from tests.support.world import World

FIRST_VOTER, SECOND_VOTER = REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]
CERAMICS_NAME = "ООО «Приобская биокерамика»"
DISSENT_TEXT = "Считаем срок нереальным"


@cached_step
async def adopt_the_motion(world: World) -> None:
    await draft_motion(world)
    await open_check_in(world, FIRST_VOTER, SECOND_VOTER, THIRD_VOTER)
    await put_to_vote(world)
    await vote_on_motion(world, FIRST_VOTER, "За")
    await vote_on_motion(world, THIRD_VOTER, "За")
    await vote_on_motion(world, SECOND_VOTER, "Против")
    await close_voting(world)


@pytest.fixture
async def cluster(world: World) -> World:
    """A meeting has adopted a motion by two votes to one."""
    await invite_three_voters(world)
    await adopt_the_motion(world)
    return world


async def test_dissent_is_recorded_shown_and_edited(cluster: World) -> None:
    assert "Особое мнение" not in cluster.labels(FIRST_VOTER)
    await cluster.presses(SECOND_VOTER, "Особое мнение")
    restarted = await cluster.restart()
    await restarted.says(SECOND_VOTER, DISSENT_TEXT)
    assert f"Особое мнение записано: {CERAMICS_NAME}" in str(restarted.messages(SECOND_VOTER))
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert f"{CERAMICS_NAME} просит записать особое мнение" in restarted.screen(organiser)
    await restarted.presses(SECOND_VOTER, "Изменить особое мнение")
    await restarted.says(SECOND_VOTER, "Срок нужно продлить до осени")
    await restarted.says(FIRST_VOTER, "/ballots")
    result = await restarted.presses(FIRST_VOTER, TITLE)
    assert f"Особое мнение, {CERAMICS_NAME}: Срок нужно продлить до осени" in result
    assert DISSENT_TEXT not in result
    assert DISSENT_TEXT in await download_personal_data(restarted, SECOND_VOTER)
    await restarted.app.close()


async def test_staff_are_named_and_cannot_replace_a_members_own_dissent(cluster: World) -> None:
    await dispatch_callbacks(cluster, users.ORGANISER, ["bh:1:2"])
    await cluster.says(users.ORGANISER, "Возражений не имеем")
    assert f"{CERAMICS_NAME} (кто внёс: " in cluster.screen(SECOND_VOTER)
    await cluster.presses(users.ORGANISER, "Изменить особое мнение")
    await dispatch_callbacks(cluster, SECOND_VOTER, ["bh:1:2"])
    assert "кто внёс" not in await cluster.says(SECOND_VOTER, DISSENT_TEXT)
    await cluster.execute("UPDATE listings SET role = 'contact' WHERE organisation_id = 2")
    assert "записала особое мнение сама" in await cluster.says(users.ORGANISER, "Всё устраивает")
    current = await cluster.rows("SELECT text FROM dissents WHERE superseded_at IS NULL")
    assert current == [(DISSENT_TEXT,)]


async def test_dissent_stays_a_staff_entry_when_its_author_is_erased(cluster: World) -> None:
    await dispatch_callbacks(cluster, users.SECOND_ORGANISER, ["bh:1:2"])
    await cluster.says(users.SECOND_ORGANISER, "Возражений не имеем")
    await cluster.execute("UPDATE people SET name = NULL WHERE ref IN (SELECT ref FROM dissents)")
    await cluster.says(FIRST_VOTER, "/ballots")
    assert f"{CERAMICS_NAME} (кто внёс: " in await cluster.presses(FIRST_VOTER, TITLE)
    await dispatch_callbacks(cluster, users.ORGANISER, ["bh:1:2"])
    assert "Особое мнение записано" in await cluster.says(users.ORGANISER, DISSENT_TEXT)


async def test_dissent_is_refused_after_minutes_are_approved(cluster: World) -> None:
    await cluster.presses(SECOND_VOTER, "Особое мнение")
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    await approve_minutes(cluster)
    refusal = await cluster.says(SECOND_VOTER, DISSENT_TEXT)
    assert "уже утверждён" in refusal
    assert await cluster.rows("SELECT COUNT(*) FROM dissents") == [(0,)]


async def test_only_those_who_voted_against_can_dissent(cluster: World) -> None:
    await start_and_consent(cluster, users.STRANGER)
    for person, organisation, reason in (
        (FIRST_VOTER, 1, "которая голосовала против"),
        (FIRST_VOTER, 2, "вы не представляете"),
        (users.STRANGER, 2, "кнопка устарела"),
    ):
        last_message_id = cluster.messages(person)[-1]["message_id"]
        cluster.telegram.press(person, last_message_id, f"bh:1:{organisation}")
        await cluster.settle()
        assert reason in cluster.alert(person)
        cluster.clock.tick(seconds=10)


async def test_ballot_without_meeting_accepts_dissent_for_three_days(world: World) -> None:
    await add_voters(world, 2, 3, 4)
    await open_ballot(world)
    await cast_votes(world, {2: "За", 3: "За", 4: "Против"})
    await world.says(VOTER_BASE + 4, "/language")
    await world.presses(VOTER_BASE + 4, "English")
    world.clock.tick(days=5)
    await world.settle()
    await world.presses(VOTER_BASE + 4, "Dissenting opinion")
    reply = await world.says(VOTER_BASE + 4, "We need more time")
    assert "Dissenting opinion recorded" in reply
    world.clock.tick(days=3, seconds=1)
    last_message_id = world.messages(VOTER_BASE + 4)[-1]["message_id"]
    world.telegram.press(VOTER_BASE + 4, last_message_id, "bh:1:3")
    await world.settle()
    assert "within 3 days" in world.alert(VOTER_BASE + 4)


async def test_notes_on_unknown_agenda_item_are_refused(cluster: World) -> None:
    for alert, _ in await dispatch_callbacks(cluster, users.ORGANISER, ["mf:1:z", "yk:1:z:noted"]):
        assert "Такого пункта в повестке нет" in alert
