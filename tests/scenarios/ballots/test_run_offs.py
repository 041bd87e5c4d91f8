"""Multiple-choice ballots: winners, run-offs, ties and the ballot on the legal form."""

from __future__ import annotations

import pytest

from bot.ballots.callbacks import CancelOpening, EditBallot, PublishBallot, RepeatBallot
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.steps.ballots import (
    VOTER_BASE,
    add_voters,
    cast_votes,
    draft_ballot,
    open_ballot,
)
from tests.support.steps.callbacks import forge_callback
from tests.support.steps.secret_ballots import press
from tests.support.world import World

VOTER_2 = VOTER_BASE + 2
OPTIONS = "Новосибирск\nБердск\nКольцово"
FORM_ANSWERS = ("Один из вариантов", "Место собрания", "Где провести собрание?", OPTIONS)


@pytest.fixture
async def cluster(world: World) -> World:
    """Five voting organisations."""
    await add_voters(world, 2, 3, 4, 5, 6)
    return world


async def _wait_for_result(world: World) -> str:
    world.clock.tick(days=4, hours=8, minutes=1)
    await world.settle()
    return world.screen(VOTER_2)


async def test_option_with_more_than_half_wins(cluster: World) -> None:
    card = await draft_ballot(cluster, *FORM_ANSWERS)
    assert "• Новосибирск\n• Бердск\n• Кольцово" in card
    assert "между двумя лидерами пройдёт второй тур" in card
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    await cast_votes(cluster, {2: "Бердск", 3: "Бердск", 4: "Бердск", 5: "Кольцово"})
    result = await _wait_for_result(cluster)
    assert "Победил вариант: Бердск" in result
    assert "Новосибирск: 0\nБердск: 3\nКольцово: 1\nВоздержались: 0" in result
    await cluster.says(VOTER_2, "/ballots")
    assert "По вопросу «Место собрания» выбрать: Бердск." in await cluster.presses(
        VOTER_2, "Решения"
    )


async def test_run_off_between_two_leaders_avoids_holidays(
    cluster: World,
) -> None:
    await open_ballot(cluster, *FORM_ANSWERS)
    await cast_votes(
        cluster, {2: "Новосибирск", 3: "Новосибирск", 4: "Бердск", 5: "Бердск", 6: "Кольцово"}
    )
    result = await _wait_for_result(cluster)
    assert "будет второй тур" in result
    assert "• Новосибирск\n• Бердск" in result
    assert "Второй тур откроется 16 марта 2026 г., понедельник, 09:00 (НСК)" in result
    assert "закроется 20 марта 2026 г., пятница, 18:00 (НСК)" in result
    assert "чтобы не занимать праздничные дни (9 марта 2026 г.)" in result
    restarted = await cluster.restart()
    restarted.clock.tick(days=10)
    await restarted.settle()
    assert "Открыто голосование № 2 «Место собрания (второй тур)»" in restarted.screen(VOTER_2)
    assert "Кольцово" not in restarted.labels(VOTER_2)
    await restarted.presses(VOTER_2, "Бердск", "Подтвердить голос")
    await cast_votes(restarted, {3: "Бердск", 4: "Бердск", 5: "Новосибирск"})
    result = await _wait_for_result(restarted)
    assert "№ 2 «Место собрания (второй тур)» завершено: решение принято" in result
    assert await restarted.rows("SELECT COUNT(*) FROM ballots") == [(2,)]
    assert await restarted.rows("SELECT number, option_title FROM decisions") == [(1, "Бердск")]
    await restarted.app.close()


async def test_tie_for_second_place_is_explained_and_has_no_run_off(cluster: World) -> None:
    await open_ballot(cluster, *FORM_ANSWERS)
    await cast_votes(cluster, {2: "Новосибирск", 3: "Новосибирск", 4: "Бердск", 5: "Кольцово"})
    result = await _wait_for_result(cluster)
    assert "из-за равенства нужно повторное голосование" in result
    assert "рекомендательный" not in result
    assert "Второе место делят варианты с равным числом голосов" in result
    assert "Второе место делят: Бердск; Кольцово." in result
    assert await cluster.rows("SELECT COUNT(*) FROM ballots") == [(1,)]


async def test_ballot_needs_two_to_twenty_distinct_short_options(cluster: World) -> None:
    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, "Новое голосование", "Один из вариантов")
    await cluster.says(users.ORGANISER, "Место", "Где?")
    assert "не меньше 2" in await cluster.says(users.ORGANISER, "Бердск")
    assert "одинаковы" in await cluster.says(users.ORGANISER, "Бердск\nбердск")
    too_many_options = "\n".join(f"Вариант {n}" for n in range(21))
    assert "не больше 20" in await cluster.says(users.ORGANISER, too_many_options)
    long_text = "Бердск\n" + "о" * 61
    assert "длиннее 60" in await cluster.says(users.ORGANISER, long_text)
    assert "Как считать?" in await cluster.says(users.ORGANISER, "Бердск\nКольцово")


async def test_closing_time_before_opening_time_is_refused(
    cluster: World,
) -> None:
    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, "Новое голосование", "Предложение")
    await cluster.says(users.ORGANISER, "Название", "Вопрос", "Большинство", "5 марта 9:00")
    refusal = await cluster.says(users.ORGANISER, "4 марта 9:00")
    assert "должно закрыться позже, чем откроется" in refusal
    assert "4 марта 2026 г., среда, 09:00 (НСК)" in refusal
    previous_question = await cluster.presses(users.ORGANISER, "Назад")
    assert "Указано: 5 марта 2026 г., четверг, 09:00 (НСК)" in previous_question


async def test_options_that_fit_buttons_are_not_repeated_in_text(
    cluster: World,
) -> None:
    await open_ballot(cluster, *FORM_ANSWERS)
    assert cluster.labels(VOTER_2)[:3] == ["Новосибирск", "Бердск", "Кольцово"]
    assert "Бердск" not in cluster.screen(VOTER_2)
    assert "Как считают голоса" in await cluster.presses(VOTER_2, "Подробнее")
    card = await cluster.presses(VOTER_2, "К голосованию")
    assert "Бердск" not in card


async def test_options_are_listed_in_text_when_too_long_for_buttons(cluster: World) -> None:
    long_text = "Конференц-зал медицинского технопарка, второй этаж"
    await open_ballot(cluster, *FORM_ANSWERS[:3], f"{long_text}\nБердск")
    assert f"• {long_text}\n• Бердск" in cluster.screen(VOTER_2)


async def test_legal_form_ballot_has_preset_options_and_guide(
    cluster: World,
) -> None:
    await open_ballot(cluster, "Организационно-правовая форма")
    labels = cluster.labels(VOTER_2)
    assert labels[:9] == [
        "Ассоциация",
        "АНО",
        "ООО",
        "АО (непубличное)",
        "Фонд",
        "Хозяйственное партнёрство",
        "Действующая организация",
        "Другая форма",
        "Воздержаться",
    ]
    guide = await cluster.presses(VOTER_2, "Справочник форм")
    assert "не является юридической консультацией" in guide
    page = await cluster.presses(VOTER_2, "Ассоциация")
    assert "Равное членство по принципу «один участник — один голос»" in page
    assert "Плюс: Все участники — члены с правом голоса" in page
    assert "ст. 123.8–123.11" in page
    assert "Не подходит: " in await cluster.presses(VOTER_2, "Все формы", "НП")
    await cluster.presses(
        VOTER_2, "К голосованию", "Хозяйственное партнёрство", "Подтвердить голос"
    )
    assert await cluster.rows("SELECT choice FROM votes") == [("hoz_partnership",)]


async def test_guide_is_available_in_english_but_not_to_strangers(
    cluster: World,
) -> None:
    await cluster.says(VOTER_2, "/language")
    await cluster.presses(VOTER_2, "English")
    await cluster.says(VOTER_2, "/ballots")
    await cluster.presses(VOTER_2, "Legal forms")
    assert "not legal advice" in await cluster.presses(VOTER_2, "Association")
    await start_and_consent(cluster, users.STRANGER)
    assert "недоступна" in await cluster.says(users.STRANGER, "/ballots")


async def test_repeated_ballot_can_lead_to_a_run_off(cluster: World) -> None:
    await open_ballot(cluster, *FORM_ANSWERS)
    assert "кворума нет" in await _wait_for_result(cluster)
    await cluster.presses(users.ORGANISER, "Провести голосование снова", "Открыть сейчас")
    await cast_votes(
        cluster, {2: "Новосибирск", 3: "Новосибирск", 4: "Бердск", 5: "Бердск", 6: "Кольцово"}
    )
    cluster.clock.tick(days=1)
    assert "Второй тур откроется" in await _wait_for_result(cluster)
    links = await cluster.rows("SELECT repeats, run_off_of FROM ballots ORDER BY id")
    assert links == [(None, None), (1, None), (None, 2)]


async def test_edited_run_off_stays_linked_to_the_first_round(cluster: World) -> None:
    await open_ballot(cluster, *FORM_ANSWERS)
    await cast_votes(
        cluster, {2: "Новосибирск", 3: "Новосибирск", 4: "Бердск", 5: "Бердск", 6: "Кольцово"}
    )
    await _wait_for_result(cluster)
    for callback in (CancelOpening, EditBallot):
        message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
        cluster.telegram.press(users.ORGANISER, message_id, forge_callback(callback, 2))
        await cluster.settle()
    await cluster.presses(users.ORGANISER, "Готово")
    links = await cluster.rows("SELECT id, run_off_of FROM ballots WHERE discarded_at IS NULL")
    assert links == [(1, None), (3, 1)]


@pytest.mark.parametrize("is_repeat", [False, True])
async def test_later_round_cannot_get_other_options(cluster: World, is_repeat: bool) -> None:
    await open_ballot(cluster, *FORM_ANSWERS)
    votes = {2: "Новосибирск", 3: "Новосибирск", 4: "Бердск", 5: "Бердск", 6: "Кольцово"}
    await cast_votes(cluster, {} if is_repeat else votes)
    await _wait_for_result(cluster)
    await press(cluster, users.ORGANISER, RepeatBallot(1) if is_repeat else CancelOpening(2))
    await press(cluster, users.ORGANISER, EditBallot(2))
    await cluster.presses(users.ORGANISER, "Варианты")
    reply = await cluster.says(users.ORGANISER, "Новосибирск\nКольцово")
    assert "верните прежние" in reply
    assert await cluster.rows("SELECT id FROM ballots WHERE discarded_at IS NULL") == [(1,), (2,)]


async def test_announced_run_off_cannot_be_brought_forward_or_shortened(cluster: World) -> None:
    await open_ballot(cluster, *FORM_ANSWERS)
    await cast_votes(
        cluster, {2: "Новосибирск", 3: "Новосибирск", 4: "Бердск", 5: "Бердск", 6: "Кольцово"}
    )
    await _wait_for_result(cluster)
    await press(cluster, users.ORGANISER, CancelOpening(2))
    await press(cluster, users.ORGANISER, EditBallot(2))
    await cluster.presses(users.ORGANISER, "Открытие")
    assert "второго тура объявлены" in await cluster.says(users.ORGANISER, "15 марта 03:00")
    cluster.clock.tick(days=13)  # the last day of the announced period
    await press(cluster, users.ORGANISER, PublishBallot(2))
    assert "второго тура объявлены" in str(cluster.messages(users.ORGANISER)[-2:])
    assert await cluster.rows("SELECT id FROM ballots WHERE called_at IS NULL") == [(2,)]
