"""Organisers shorten the list of legal forms before the ballot opens."""

from __future__ import annotations

import pytest

from tests.support.snapshots import cached_step
from tests.support.steps.ballots import VOTER_BASE, add_voters, cast_votes, draft_ballot
from tests.support.users import ORGANISER
from tests.support.world import World

VOTER = VOTER_BASE + 2
UNWANTED = (
    "ООО",
    "АО (непубличное)",
    "Хозяйственное партнёрство",
    "Действующая организация",
    "Другая форма",
)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Three legal forms are still ticked."""
    await add_voters(world, 2, 3, 4)
    await draft_ballot(world, "Организационно-правовая форма")
    await world.presses(ORGANISER, "Выбрать варианты", *(f"☑ {name}" for name in UNWANTED))
    return world


async def _press_forged(world: World, data: str) -> str:
    world.telegram.press(ORGANISER, world.messages(ORGANISER)[-1]["message_id"], data)
    await world.settle()
    return world.alert(ORGANISER)


async def test_shortened_ballot_leads_through_a_run_off_to_a_decision(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Готово", "Открыть сейчас")
    assert cluster.labels(VOTER) == [
        "Ассоциация",
        "АНО",
        "Фонд",
        "Воздержаться",
        "Подробнее",
        "Справочник форм",
    ]
    await cast_votes(cluster, {2: "АНО", 3: "Фонд", 4: "Воздержаться"})
    for days in (5, 9):
        cluster.clock.tick(days=days)
        await cluster.settle()
    assert "(второй тур)" in await cluster.says(VOTER, "что на голосовании")
    assert cluster.labels(VOTER)[:3] == ["АНО", "Фонд", "Воздержаться"]

    await cast_votes(cluster, {2: "Фонд", 3: "Фонд"})
    cluster.clock.tick(days=6)
    await cluster.settle()
    assert "организационно-правовую форму: Фонд" in await cluster.says(VOTER, "что решили?")


async def test_two_options_stay_and_others_can_be_ticked_again(cluster: World) -> None:
    await cluster.presses(ORGANISER, "☐ ООО", "☑ АНО", "☑ Ассоциация")
    assert "☑" not in str(await cluster.all_labels(ORGANISER))
    assert "не меньше 2" in await _press_forged(cluster, "keb:1:0:fund")
    assert "\n\n• ООО\n• Фонд\n\n" in cluster.screen(ORGANISER)


async def test_editing_keeps_the_chosen_options(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Готово", "Изменить", "Правило", "Две трети")
    assert "\n\n• Ассоциация\n• АНО\n• Фонд\n\n" in cluster.screen(ORGANISER)


async def test_options_of_an_open_ballot_cannot_change(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Готово", "Открыть сейчас")
    assert "уже назначено или открыто" in await _press_forged(cluster, "keb:1:0:fund")
