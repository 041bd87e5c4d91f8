"""The cluster's rules, and what voters are told about weaker terms."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps import meeting_ballots, meetings
from tests.support.steps.ballots import (
    ELECTION,
    MOST_MARKS,
    RANKING,
    TITLE,
    add_voters,
    cast_marks,
    cast_votes,
    draft_ballot,
    open_ballot,
)
from tests.support.users import ORGANISER
from tests.support.world import World

NUMBERS = (2, 3, 4, 5)
NAMES = {number: users.participant(number).short_name for number in (*NUMBERS, 6)}
VOTER = 502


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, *NUMBERS)
    return world


async def change_rule(world: World, label: str, answer: str) -> str:
    await world.says(ORGANISER, "/settings")
    await world.presses(ORGANISER, "Изменить правила", label)
    await world.says(ORGANISER, answer)
    return await world.presses(ORGANISER, "Изменить правила")


async def wait(world: World, days: int) -> None:
    for _ in range(days):
        for hours in (7, 17):  # announcements go out at 17:00
            world.clock.tick(hours=hours)
            await world.settle()


async def test_exactly_half_is_no_quorum_under_the_initial_rule_of_more_than_half(cluster):
    assert "Кворум: Больше половины" in await change_rule(cluster, "Кворум", "Больше половины")
    assert "Кворум: Больше половины" in await cluster.says(VOTER, "/settings")
    assert "Изменить правила" not in cluster.labels(VOTER)
    await open_ballot(cluster, rule="Правила кластера")
    await cast_votes(cluster, {2: "За", 3: "За"})
    await wait(cluster, 5)
    assert "кворума нет" in cluster.screen(VOTER)


async def test_later_change_applies_at_once_and_leaves_an_open_ballot_alone(cluster):
    await open_ballot(cluster)
    await cast_votes(cluster, {2: "За", 3: "За"})
    await change_rule(cluster, "Кворум", "Две трети")
    assert await cluster.rows("SELECT 1 FROM activity WHERE act = 'rules_changed'") == [(1,)]
    await wait(cluster, 5)
    assert "решение принято" in cluster.screen(VOTER)
    assert "не менее двух третей" in await draft_ballot(cluster, closes="20 марта 18:00")


@pytest.mark.parametrize("rule", ["Без кворума", "У кого больше голосов"])
async def test_weaker_ballot_opens_at_once_and_tells_the_voters(cluster, rule):
    await draft_ballot(cluster, rule=rule)
    await cluster.presses(ORGANISER, "Открыть сейчас")
    assert "мягче правил кластера" in cluster.screen(VOTER)
    await cast_votes(cluster, {2: "За", 3: "Воздерж"})
    await wait(cluster, 5)
    assert "мягче правил кластера" in cluster.screen(VOTER)


@pytest.mark.parametrize(
    "change", [("Большинство", "Две трети"), ("Считается от", "Всех с правом голоса")]
)
@pytest.mark.parametrize(
    ("answers", "rule", "is_weaker"),
    [
        (RANKING, "", True),
        (ELECTION, MOST_MARKS, True),
        (ELECTION, "Нужно большинство", False),
        ((*RANKING[:-1], "Только упорядочить"), "", False),
    ],
)
async def test_voters_hear_if_seats_bypass_the_majority(cluster, change, answers, rule, is_weaker):
    await change_rule(cluster, *change)
    await draft_ballot(cluster, *answers, rule=rule)
    await cluster.presses(ORGANISER, "Открыть сейчас")
    assert ("мягче правил кластера" in cluster.screen(VOTER)) is is_weaker


async def test_a_seat_needs_the_majority_of_the_cluster(cluster):
    await change_rule(cluster, "Большинство", "Три четверти")
    preview = await draft_ballot(cluster, *ELECTION, rule="Нужно большинство")
    assert "отметки не менее трёх четвертей проголосовавших" in preview
    await cluster.presses(ORGANISER, "Открыть сейчас")
    await cast_marks(cluster, 502, "Анна", "Борис")
    await cast_marks(cluster, 503, "Анна", "Борис")
    await cast_marks(cluster, 504, "Анна")
    await wait(cluster, 5)
    assert await cluster.rows("SELECT option_title FROM decisions") == [("Анна",)]


async def test_meeting_keeps_the_rules_under_which_it_was_called(world):
    await meetings.set_up_members(world)
    await change_rule(world, "Кворум", "Больше половины")
    await change_rule(world, "Дней на извещение", "21")
    short = "Дней на извещение: 14, по правилам кластера — 21"
    assert short in await meetings.fill_meeting_form(world)
    await world.presses(ORGANISER, "Созвать собрание")
    assert short in world.screen(users.APPLICANT)
    await change_rule(world, "Кворум", "Не нужен")
    assert "больше половины организаций" in await meeting_ballots.draft_motion(world)
    await meeting_ballots.open_check_in(world, users.APPLICANT)
    assert "Кворума нет: нужно больше половины" in await meetings.open_meeting_controls(world)
    await meetings.close_meeting(world)
    minutes = await meetings.open_minutes(world)
    assert short in minutes
    assert "Кворума нет: нужно больше половины" in minutes


@pytest.mark.parametrize("is_announced", [True, False])
async def test_ballot_closes_early_only_if_announced_and_all_voted_themselves(
    cluster, is_announced
):
    await draft_ballot(cluster)
    if is_announced:
        await cluster.presses(ORGANISER, "Разрешить закрыть досрочно")
    await cluster.presses(ORGANISER, "Открыть сейчас")
    assert ("закроется раньше" in cluster.screen(VOTER)) == is_announced
    await cast_votes(cluster, {2: "За", 3: "За", 4: "За"})
    await cluster.says(ORGANISER, "/ballots")
    await cluster.presses(ORGANISER, TITLE, "Внести голос", "По телефону", NAMES[5], "За")
    assert await cluster.rows("SELECT closed_at FROM ballots") == [(None,)]
    await cluster.presses(505, "Всё верно")
    assert ("решение принято" in cluster.screen(VOTER)) == is_announced


async def test_remote_ballot_always_gets_a_deadline(cluster):
    await open_ballot(cluster, closes="Через неделю после открытия")
    assert "9 марта" in cluster.screen(VOTER)
    await cluster.says(ORGANISER, "/ballots")
    await cluster.presses(ORGANISER, TITLE)
    assert "Закрыть голосование" not in await cluster.all_labels(ORGANISER)
