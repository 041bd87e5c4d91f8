"""The chat of a cluster without mail that has many organisations with long names."""

from __future__ import annotations

import pytest

from tests.support.labels import has_text, ru
from tests.support.steps.announcements import compose_announcement, send_announcement
from tests.support.steps.bodies import open_bodies
from tests.support.steps.meetings import fill_meeting_form
from tests.support.steps.people import add_by_name, register_organisers
from tests.support.users import ORGANISER
from tests.support.world import World

NAME = "Научно-производственное объединение"


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    names = [f"ООО «{NAME} {number}»" for number in range(101, 141)]
    await add_by_name(world, *names, contact="Иванова Анна")
    return world


async def test_a_review_counts_the_unreachable_and_names_only_the_first(cluster: World) -> None:
    assert (await compose_announcement(cluster)).count(NAME) == 12
    assert "Не получат (40)" in cluster.unfolded(ORGANISER)
    assert "и ещё 28" in cluster.unfolded(ORGANISER)


async def test_a_meeting_warns_of_the_unreachable(cluster: World) -> None:
    review = await fill_meeting_form(cluster)
    assert has_text(review, "review-unreached", count=40, names=...)


async def test_the_call_list_finds_a_typed_name(cluster: World) -> None:
    await send_announcement(cluster)
    assert "137" not in await cluster.presses(ORGANISER, ru("call-list-unreached-button"))
    assert ru("call-list-type-more") in await cluster.says(ORGANISER, "объединение")
    assert f"{NAME} 137" in await cluster.says(ORGANISER, "137")


async def test_the_first_tick_moves_no_button(cluster: World) -> None:
    await open_bodies(cluster)
    await cluster.presses(ORGANISER, ru("body-new"))
    await cluster.says(ORGANISER, "Совет")
    before = cluster.keyboard(ORGANISER)
    await cluster.presses(ORGANISER, f"ООО «{NAME} 101»")
    after = cluster.keyboard(ORGANISER)
    assert list(map(len, after)) == list(map(len, before))
    assert ru("form-back") in after[-1]
