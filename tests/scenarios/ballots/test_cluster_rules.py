"""The cluster's rules, and the second approval of whatever changes who votes or approves."""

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
from tests.support.steps.invitations import create_organiser_invitation
from tests.support.steps.people import admit_organisation, propose_suspension, skip_founding
from tests.support.steps.staff import remove_organiser
from tests.support.users import ORGANISER, SECOND_ORGANISER, STRANGER
from tests.support.world import World

NUMBERS = (2, 3, 4, 5)
NAMES = {number: users.participant(number).short_name for number in (*NUMBERS, 6)}
VOTER = 502
BOTH_NAMES = "Предложение: Ольга Секретарёва, подтверждение: Пётр Кластеров"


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


def received(world: World, person: int) -> str:
    return "\n".join(meetings.message_texts(world, person))


async def test_exactly_half_is_no_quorum_under_the_initial_rule_of_more_than_half(cluster):
    assert "Кворум: Больше половины" in await change_rule(cluster, "Кворум", "Больше половины")
    assert "Кворум: Больше половины" in await cluster.says(VOTER, "/settings")
    assert "Изменить правила" not in cluster.labels(VOTER)
    await open_ballot(cluster, rule="Правила кластера")
    await cast_votes(cluster, {2: "За", 3: "За"})
    await wait(cluster, 5)
    assert "кворума нет" in cluster.screen(VOTER)


async def test_later_change_needs_approval_and_leaves_an_open_ballot_alone(cluster):
    await open_ballot(cluster)
    await cast_votes(cluster, {2: "За", 3: "За"})
    assert "Вы предложили новые правила" in await change_rule(cluster, "Кворум", "Две трети")
    assert "Кворум: Не менее половины" in await cluster.says(VOTER, "/settings")
    await cluster.presses(SECOND_ORGANISER, "Подтвердить правила")
    assert "кворум — две трети" in cluster.screen(VOTER)
    assert BOTH_NAMES in cluster.screen(VOTER)
    await wait(cluster, 5)
    assert "решение принято" in cluster.screen(VOTER)
    assert "не менее двух третей" in await draft_ballot(cluster, closes="20 марта 18:00")


@pytest.mark.parametrize("rule", ["Без кворума", "У кого больше голосов"])
async def test_weaker_ballot_opens_only_after_approval_and_tells_the_voters(cluster, rule):
    await draft_ballot(cluster, rule=rule)
    assert "Открыть сейчас" not in cluster.labels(ORGANISER)
    cluster.telegram.press(ORGANISER, cluster.messages(ORGANISER)[-1]["message_id"], "ko:1")
    await cluster.settle()
    assert await cluster.rows("SELECT called_at FROM ballots") == [(None,)]
    await cluster.presses(ORGANISER, "Запросить согласование")
    await cluster.presses(SECOND_ORGANISER, "Разрешить эти правила")
    assert "можно открыть" in cluster.screen(ORGANISER)
    await cluster.says(ORGANISER, "/ballots")
    await cluster.presses(ORGANISER, TITLE, "Открыть сейчас")
    assert "мягче правил кластера" in cluster.screen(VOTER)
    assert BOTH_NAMES in cluster.screen(VOTER)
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
async def test_seats_cannot_bypass_a_stricter_majority(cluster, change, answers, rule, is_weaker):
    await change_rule(cluster, *change)
    await draft_ballot(cluster, *answers, rule=rule)
    assert ("Запросить согласование" in cluster.labels(ORGANISER)) is is_weaker
    assert ("Открыть сейчас" in cluster.labels(ORGANISER)) is not is_weaker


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


async def test_one_organiser_cannot_shrink_the_roll_by_suspending_members(cluster):
    for number in NUMBERS[1:]:
        await propose_suspension(cluster, NAMES[number])
    await open_ballot(cluster)
    assert await cluster.rows("SELECT eligible FROM ballots") == [(4,)]


async def test_lone_organiser_suspends_after_notice_and_the_result_names_the_changes(cluster):
    await remove_organiser(cluster, SECOND_ORGANISER)
    await propose_suspension(cluster, NAMES[5])
    await wait(cluster, 2)
    assert "участие будет приостановлено" in received(cluster, VOTER)
    await cluster.says(VOTER, "/settings")
    assert "без возражений" in await cluster.presses(VOTER, "Согласования")
    await open_ballot(cluster)
    await wait(cluster, 3)
    note = f"за 30 дней до него: {NAMES[5]}."
    assert note in cluster.screen(VOTER)
    await cluster.execute("DELETE FROM organisation_history")
    await cluster.says(VOTER, "/ballots")
    assert note in await cluster.presses(VOTER, TITLE)


@pytest.mark.parametrize("is_founder", [True, False])
async def test_result_names_new_voters_except_founders(cluster, is_founder):
    if not is_founder:
        await skip_founding(cluster)
    await admit_organisation(cluster, users.participant(6))
    await open_ballot(cluster)
    await wait(cluster, 5)
    assert "из 5" in cluster.screen(VOTER)
    assert (NAMES[6] in cluster.screen(VOTER)) != is_founder


async def test_spare_account_neither_approves_nor_is_approved_for_thirty_days(cluster):
    await remove_organiser(cluster, SECOND_ORGANISER)
    await cluster.starts(STRANGER, await create_organiser_invitation(cluster))
    await cluster.presses(STRANGER, "Согласен(на)", "Стать организатором")
    await cluster.presses(ORGANISER, "Подтвердить")
    assert "недоступна" in await cluster.says(STRANGER, "/organisers")
    await wait(cluster, 2)
    assert "Степан Прохожий станет организатором" in received(cluster, VOTER)
    for number, proposer, other in ((4, ORGANISER, STRANGER), (5, STRANGER, ORGANISER)):
        await propose_suspension(cluster, NAMES[number], person=proposer)
        assert cluster.labels(other) == ["Отменить предложение"]
        *_, ids = await cluster.rows("SELECT organisation_id, id FROM proposals ORDER BY id")
        message_id = cluster.messages(other)[-1]["message_id"]
        cluster.telegram.press(other, message_id, f"py:{ids[0]}:{ids[1]}")
        await cluster.settle()
        assert "независимый организатор" in cluster.alert(other)
        cluster.telegram.press(other, message_id, f"pn:{ids[0]}:{ids[1]}")
        await cluster.settle()
        assert "отменено" in cluster.screen(proposer)
    cluster.clock.tick(days=30)
    await propose_suspension(cluster, NAMES[5])
    assert "приостановлено" in await cluster.presses(STRANGER, "Подтвердить приостановку")


async def test_organiser_cannot_silence_a_voter_by_ending_their_mandate(cluster):
    await open_ballot(cluster)
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, NAMES[2], "Человек 502", "Прекратить полномочия")
    await cluster.says(ORGANISER, "Уволен")
    await cluster.presses(ORGANISER, "Прекратить полномочия")
    assert "предложил прекратить ваши полномочия" in cluster.screen(VOTER)
    await cast_votes(cluster, {2: "Против"})
    assert "Голос принят" in cluster.screen(VOTER)
    await cluster.presses(SECOND_ORGANISER, "Прекратить полномочия")
    assert await cluster.rows("SELECT reason FROM ended_mandates") == [("Уволен",)]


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
