"""Votes near the deadline: the time at which the bot receives a vote decides if it counts."""

from __future__ import annotations

import pytest

from tests.support.snapshots import cached_step
from tests.support.steps.ballots import VOTER_BASE, add_voters, cast_vote, open_ballot
from tests.support.world import World

VOTER_2, VOTER_3 = VOTER_BASE + 2, VOTER_BASE + 3
NOT_COUNTED = "Голосование завершено: 3 марта 2026 г., вторник, 10:00 (НСК). Голос не учтён."


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A ballot closes in 30 seconds; one of its two voters has yet to confirm a vote."""
    await add_voters(world, 2, 3)
    await open_ballot(world, closes="3 марта 10:00")
    await cast_vote(world, VOTER_2, "За")
    await world.presses(VOTER_3, "За")
    world.clock.tick(days=1, seconds=-30)
    return world


def _queue_confirmation(world: World, person: int) -> None:
    """Press the confirm button, leaving the update unprocessed at Telegram."""
    message = world.messages(person)[-1]["message_id"]
    world.telegram.press_label(person, message, "Подтвердить голос")


async def test_vote_pressed_before_but_received_after_closing_is_refused(
    cluster: World,
) -> None:
    _queue_confirmation(cluster, VOTER_3)
    cluster.clock.tick(seconds=45)
    await cluster.settle()
    assert cluster.alert(VOTER_3) == NOT_COUNTED
    assert await cluster.rows("SELECT organisation_id FROM votes") == [(1,)]
    assert "Участвовало 1 из 2" in cluster.screen(VOTER_3)


async def test_refusal_is_sent_as_message_when_the_callback_has_expired(
    cluster: World,
) -> None:
    _queue_confirmation(cluster, VOTER_3)
    cluster.clock.tick(seconds=120)
    restarted = await cluster.restart()
    await restarted.settle()
    assert NOT_COUNTED in [m["text"] for m in restarted.messages(VOTER_3)]
    assert restarted.alert(VOTER_3) == ""
    assert await restarted.rows("SELECT organisation_id FROM votes") == [(1,)]
    await restarted.app.close()


async def test_vote_received_in_the_closing_second_counts(
    cluster: World,
) -> None:
    cluster.clock.tick(seconds=30)
    _queue_confirmation(cluster, VOTER_3)
    await cluster.settle()
    assert "Голос принят: ООО «Приобская биокерамика» — «За»" in cluster.screen(VOTER_3)
    cluster.clock.tick(seconds=1)
    await cluster.settle()
    assert "За: 2" in cluster.screen(VOTER_3)


async def test_late_vote_change_reports_the_counted_vote(cluster: World) -> None:
    await cluster.presses(VOTER_3, "Подтвердить голос")
    receipt = cluster.messages(VOTER_3)[-1]["message_id"]
    cluster.clock.tick(seconds=45)
    cluster.telegram.press_label(VOTER_3, receipt, "Изменить голос")
    await cluster.settle()
    assert "Учтён голос «За»: ООО «Приобская биокерамика»" in cluster.alert(VOTER_3)
    assert "не учтён" not in cluster.alert(VOTER_3)
