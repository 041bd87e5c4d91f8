"""Approved minutes reach everybody: after a kill between approval and file, and without a file."""

from __future__ import annotations

import pytest

from bot.core.workers import minutes_publisher
from bot.core.workers.minutes_publisher import MinutesPublisher
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meeting_ballots import hold
from tests.support.steps.meetings import PEOPLE, approve, call, close, gather, texts
from tests.support.world import World

HEAD = users.APPLICANT


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    await gather(world)
    await call(world)
    await hold(world, HEAD)
    await close(world)
    return world


async def nothing(_self: MinutesPublisher) -> None:
    """Stand for a process that was killed before it could draw."""


def broken(*_args: object) -> None:
    raise RuntimeError


def told(world: World, person: int) -> int:
    return sum("Утверждён протокол № 1" in text for text in texts(world, person))


async def test_what_a_kill_has_interrupted_is_drawn_after_the_restart(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as killed:
        killed.setattr(MinutesPublisher, "publish_pending", nothing)
        await approve(cluster)
        assert told(cluster, HEAD) == 0
    again = await cluster.restart()
    await again.settle()
    assert [told(again, person) for person in PEOPLE.values()] == [1, 1, 1]
    assert again.messages(HEAD)[-1]["document"]["file_name"] == "Протокол № 1.docx"
    await again.settle()
    assert told(again, HEAD) == 1
    await again.app.close()


async def test_minutes_that_cannot_be_drawn_go_out_as_text(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(minutes_publisher, "build_approved_minutes_file", broken)
    await approve(cluster)
    assert told(cluster, HEAD) == 1
    assert not cluster.messages(HEAD)[-1].get("document")
    assert "1. СЛУШАЛИ" in await cluster.presses(HEAD, "Протокол")
