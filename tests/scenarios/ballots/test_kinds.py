"""Several choices, elections and rankings, from the form to the minutes."""

from __future__ import annotations

import pytest

from bot.ballots.callbacks import ShowBallot
from bot.ballots.results.chart import result_chart
from bot.chart import Chart
from bot.ui.screen import Value
from tests.support.steps import meeting_ballots
from tests.support.steps.ballots import (
    CANDIDATES,
    ELECTION,
    MOST_MARKS,
    RANKING,
    VOTER_BASE,
    add_voters,
    cast_marks,
    cast_vote,
    draft_ballot,
    open_ballot,
)
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import schedule_meeting, set_up_members
from tests.support.steps.secret_ballots import press, set_procedure
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

NUMBERS = (2, 3, 4, 5)
VOTERS = FIRST, SECOND, THIRD, FOURTH = tuple(VOTER_BASE + number for number in NUMBERS)
ANNA, BORIS, VERA, GLEB = CANDIDATES


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, *NUMBERS)
    return world


async def close(world: World, title: str) -> str:
    """Pass the ballot's deadline and return the result as a voter gets it."""
    await advance_time(world, days=5)
    assert title in world.screen(FIRST)
    return world.screen(FIRST)


async def load_chart(cluster: World) -> Chart[Value]:
    return await cluster.app.database.transaction(
        lambda store: result_chart(
            ballot := store.ballots.get(1), store.ballots.get_outcome(ballot)
        )
    )


async def test_an_election_offers_secrecy_first_and_paper_only_at_a_meeting(cluster: World) -> None:
    await draft_ballot(cluster, *ELECTION, rule=MOST_MARKS, procedure="")
    assert cluster.labels(ORGANISER)[:3] == ["Тайно", "Поимённо", "Назад"]
    assert "только на собрании" in await cluster.says(ORGANISER, "Бюллетенями в зале")
    preview = await cluster.presses(ORGANISER, "Тайно")
    assert "Мест: 2. Их получат те, у кого больше отметок" in preview
    await cluster.presses(ORGANISER, "Изменить", "Можно отметить")
    assert "от 1 до 4" in await cluster.says(ORGANISER, "5")
    await cluster.says(ORGANISER, "3")
    columns = "kind, seats, max_marks, procedure, may_change, threshold"
    assert await cluster.rows(f"SELECT {columns} FROM ballots WHERE discarded_at IS NULL") == [
        ("election", 2, 3, "secret", 0, "plurality")
    ]


async def test_a_mark_too_many_is_explained_and_the_others_stay(cluster: World) -> None:
    await open_ballot(cluster, *ELECTION, rule=MOST_MARKS)
    assert "Отметьте не больше 2" in cluster.screen(FIRST)
    await cluster.presses(FIRST, VERA, ANNA, GLEB)
    assert "не больше 2" in cluster.alert(FIRST)
    assert cluster.labels(FIRST)[:4] == ["☑ Анна", "☐ Борис", "☑ Вера", "☐ Глеб"]
    assert "«Вера; Глеб»" in await cast_marks(cluster, FIRST, ANNA, GLEB)


@pytest.mark.parametrize("procedure", ["Поимённо", "Тайно"])
async def test_certain_winners_are_seated_and_the_tied_vote_again(
    cluster: World, procedure: str
) -> None:
    await open_ballot(cluster, *ELECTION, rule=MOST_MARKS, procedure=procedure)
    to_card = ["Проголосовать"] if procedure == "Тайно" else []
    for person in (FIRST, SECOND, THIRD):
        await cluster.presses(person, *to_card)
    await cast_marks(cluster, FIRST, VERA, ANNA)
    await cast_marks(cluster, SECOND, VERA, BORIS)
    await cast_vote(cluster, THIRD, "Воздержаться")
    result = await close(cluster, "Совет")
    assert "из-за равенства заняты не все места" in result
    assert "Избраны: Вера" in result
    assert "Вера: 2\nАнна: 1\nБорис: 1\nГлеб: 0\nВоздержались: 1" in result
    assert "Поровну: Анна; Борис. Осталось мест: 1." in result
    assert "решение № 1" in result

    await cluster.presses(ORGANISER, "Повторить между равными", "Открыть сейчас")
    await cluster.presses(FIRST, *to_card)
    assert cluster.labels(FIRST)[:3] == ["☐ Анна", "☐ Борис", "Воздержаться"]
    assert "Мест: 1. Отметьте не больше 1" in cluster.screen(FIRST)
    assert await cluster.rows("SELECT COUNT(DISTINCT procedure) FROM ballots") == [(1,)]
    await press(cluster, ORGANISER, ShowBallot(1))
    assert "К повторному голосованию" in await cluster.all_labels(ORGANISER)
    assert "Повторное голосование: № 2 «Совет" in cluster.screen(ORGANISER)


async def test_seats_that_need_a_majority_may_stay_empty(cluster: World) -> None:
    await open_ballot(cluster, *ELECTION[:-1], "3", rule="Нужно большинство")
    await cast_marks(cluster, FIRST, VERA, ANNA, GLEB)
    await cast_marks(cluster, SECOND, VERA, ANNA)
    assert "Осталось свободных мест: 1" in await close(cluster, "Совет")
    await cluster.says(FIRST, "/ballots")
    assert "избрать: Анна; Вера." in await cluster.presses(FIRST, "Решения")


async def test_twenty_options_are_only_put_in_order(cluster: World) -> None:
    options = [f"Тема {number:02} " + "я" * 52 for number in range(20)]
    form = ("Несколько вариантов", "Темы", "Что важно?", "\n".join(options), "Только упорядочить")
    await open_ballot(cluster, *form, "Сколько угодно", rule="")
    await cast_marks(cluster, FIRST, *(option[:7] for option in options))
    await cast_marks(cluster, SECOND, "Тема 19")
    assert "варианты упорядочены" in await close(cluster, "Темы")
    assert await cluster.rows("SELECT * FROM decisions") == []


async def test_a_ranking_elects_the_compromise_and_shows_the_comparisons(cluster: World) -> None:
    await open_ballot(cluster, *RANKING, rule="")
    assert "Невыбранные делят последнее место" in cluster.screen(FIRST)
    await cluster.presses(FIRST, GLEB, ANNA, BORIS, GLEB)
    assert cluster.labels(FIRST)[:4] == ["1. Анна", "2. Борис", "☐ Вера", "☐ Глеб"]
    assert "«1. Анна; 2. Борис»" in await cast_marks(cluster, FIRST)
    await cast_marks(cluster, SECOND, VERA, BORIS)
    await cast_marks(cluster, THIRD, GLEB, BORIS)
    result = await close(cluster, "Председатель")
    assert "Победил вариант: Борис" in result
    assert "1. Борис\n2. Анна\n2. Вера\n2. Глеб" in result
    assert [bar.end for bar in (await load_chart(cluster)).bars] == [3, 0, 0, 0]
    assert "больше организаций предпочли победителя" in result
    assert "Борис — Анна: 2 : 1" in await cluster.presses(FIRST, "Попарные сравнения")
    assert "1. Вера; 2. Борис" in await cluster.presses(FIRST, "Голоса поимённо")


async def test_a_circle_of_preferences_is_explained_and_charted_by_place(cluster: World) -> None:
    await add_voters(cluster, 6, 7, 8)
    await open_ballot(cluster, *RANKING, rule="")
    rankings = [(ANNA, BORIS, VERA)] * 3 + [(BORIS, VERA, ANNA), (VERA, ANNA, BORIS)] * 2
    for voter, ranking in enumerate(rankings, FIRST):
        await cast_marks(cluster, voter, *ranking)
    assert "самая сильная цепочка побед" in await close(cluster, "Председатель")
    chart = await load_chart(cluster)
    assert [bar.end for bar in chart.bars] == [3, 2, 1, 0]
    assert chart.marker is None


async def test_the_legal_form_is_chosen_in_one_round(cluster: World) -> None:
    await open_ballot(cluster, "Правовая форма в один тур", rule="")
    for voter in (FIRST, SECOND):
        await cast_marks(cluster, voter, "Ассоциация")
    await close(cluster, "Организационно-правовая форма")
    await cluster.says(FIRST, "/ballots")
    assert "форму: Ассоциация" in await cluster.presses(FIRST, "Решения")


async def test_a_single_choice_tie_is_repeated_without_the_losers(cluster: World) -> None:
    await open_ballot(cluster, "Один из вариантов", *ELECTION[1:-1])
    for voter, candidate in zip(VOTERS, (ANNA, BORIS, VERA), strict=False):
        await cast_vote(cluster, voter, candidate)
    await close(cluster, "Совет")
    preview = await cluster.presses(ORGANISER, "Провести голосование снова")
    assert VERA in preview
    assert GLEB not in preview


async def test_marks_on_the_page_never_appear_in_an_address(cluster: World) -> None:
    await open_ballot(cluster, *RANKING, rule="")
    page = await telegram_user_browser(cluster, FIRST)
    await page.opens("/ballots/1")
    for label in ("☐ Вера", "☐ Анна"):
        await page.presses(label)
        assert page.url.startswith("/now/")
        assert "/p/bq" not in page.html
    await page.presses("Подтвердить голос")
    assert "1. Вера; 2. Анна" in page.text


@pytest.mark.parametrize(
    ("form", "expected"),
    [
        ((*ELECTION, MOST_MARKS), "Голосовали: «Анна» — 2, «Вера» — 2, «Борис» — 0"),
        (
            RANKING,
            (
                "Указали порядок: 2, воздержались: 0. "
                "Порядок по методу Шульце: 1. Вера; 2. Анна; 3. Борис; 3. Глеб."
            ),
        ),
    ],
)
async def test_staff_enter_marks_at_a_meeting_and_the_minutes_show_the_result(
    world: World, form: tuple[str, ...], expected: str
) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    await meeting_ballots.draft_motion(world, *form)
    await meeting_ballots.open_check_in(world, *meeting_ballots.VOTERS)
    await meeting_ballots.put_to_vote(world)
    await cast_marks(world, meeting_ballots.VOTERS[0], VERA, ANNA)
    await world.presses(ORGANISER, "Голоса из зала")
    assert "Остальные" not in str(world.labels(ORGANISER))
    await world.presses(ORGANISER, world.labels(ORGANISER)[0])
    assert "Голос внесён" in await cast_marks(world, ORGANISER, VERA, ANNA)
    await meeting_ballots.close_voting(world)
    record = await meeting_ballots.go_to_item(world)
    assert expected in record
    assert "проголосовало 2." in record


async def start_at_meeting(world: World, *form: str, procedure: str = "open") -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    await meeting_ballots.draft_motion(world, *form)
    await meeting_ballots.open_check_in(world, *meeting_ballots.VOTERS)
    await set_procedure(world, procedure)
    await meeting_ballots.put_to_vote(world)


async def test_a_tie_at_a_meeting_is_repeated_from_the_current_item(world: World) -> None:
    await start_at_meeting(world, *ELECTION, MOST_MARKS)
    for voter, candidate in zip(meeting_ballots.VOTERS, (ANNA, BORIS), strict=True):
        await cast_marks(world, voter, VERA, candidate)
    await meeting_ballots.close_voting(world)
    assert "избрать: Вера." in await meeting_ballots.go_to_item(world)
    assert world.labels(ORGANISER)[0] == "Повторить между равными"
    assert GLEB not in await world.presses(ORGANISER, "Повторить между равными")
    await meeting_ballots.go_to_item(world)
    assert "Повторить между равными" not in await world.all_labels(ORGANISER)


async def test_a_ranking_on_paper_has_no_button_hints_and_a_provisional_leader(
    world: World,
) -> None:
    await start_at_meeting(world, *RANKING, procedure="paper")
    notice = world.screen(meeting_ballots.VOTERS[0])
    assert "Невыбранные делят последнее место" in notice
    assert "Нажимайте" not in notice
    await world.presses(ORGANISER, "Внести подсчёт")
    review = await world.says(ORGANISER, "2", "0", "1 2 = 2")
    assert "Порядок «1. Анна; 2. Борис» — бюллетеней: 2" in review
    result = await world.presses(ORGANISER, "Внести и закрыть")
    assert "Предварительно впереди: Анна." in result
    assert "Победил" not in result


async def test_a_paper_ballot_says_that_its_run_off_is_electronic(world: World) -> None:
    await start_at_meeting(
        world, "Один из вариантов", *ELECTION[1:-1], "Большинство", procedure="paper"
    )
    await world.presses(ORGANISER, "Внести подсчёт")
    await world.says(ORGANISER, "2", "0", "1 1 0 0 0")
    assert "тайным электронным" in await world.presses(ORGANISER, "Внести и закрыть")


async def test_a_ranking_has_no_order_if_everyone_abstains(cluster: World) -> None:
    await open_ballot(cluster, *RANKING, rule="")
    for voter in VOTERS[:3]:
        await cast_vote(cluster, voter, "Воздержаться")
    result = await close(cluster, "Председатель")
    assert "Воздержались: 3" in result
    assert "1. Анна" not in result


async def test_a_ballot_of_a_week_may_be_allowed_to_close_early(cluster: World) -> None:
    await draft_ballot(cluster, closes="Через неделю после открытия")
    assert "закроется раньше" in await cluster.presses(ORGANISER, "Разрешить закрыть досрочно")
    await cluster.presses(ORGANISER, "Открыть сейчас")
    assert "закроется раньше" in cluster.screen(FIRST)
