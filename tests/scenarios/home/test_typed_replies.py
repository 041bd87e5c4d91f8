"""People type their reply or their vote, and press nothing: they are led to the button."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.ballots import QUESTION
from tests.support.steps.ballots import TITLE as AGREEMENT
from tests.support.steps.ballots import call as call_ballot
from tests.support.steps.meetings import CERAMICS, MAKER, PEOPLE, TITLE, call, gather
from tests.support.world import World

ONE, TWO = PEOPLE[MAKER], PEOPLE[CERAMICS]


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """Two participants and an observer are invited to one meeting."""
    await gather(world)
    await call(world)
    return world


async def test_a_typed_reply_becomes_one_with_one_press(cluster: World) -> None:
    asked = await cluster.says(ONE, "Добрый день, к сожалению, я не приду")
    assert f"Это ответ на приглашение? {TITLE}, 16 марта 2026 г." in asked
    assert cluster.labels(ONE)[:3] == [
        "Не смогу",
        "Придёт коллега",
        "Передать организаторам",
    ]
    assert await cluster.rows("SELECT COUNT(*) FROM meeting_replies") == [(0,)]
    assert "ваш ответ — «Не смогу»" in await cluster.presses(ONE, "Не смогу")

    await cluster.says(ONE, "Планы изменились, придём вдвоём")
    again = await cluster.restart()
    assert again.labels(ONE)[:3] == ["Буду очно", "Буду онлайн", "Передать организаторам"]
    assert "ваш ответ — «Буду очно»" in await again.presses(ONE, "Буду очно")
    await again.says(TWO, "Подключимся удалённо")
    assert again.labels(TWO)[:2] == ["Буду онлайн", "Передать организаторам"]
    await again.presses(TWO, "Передать организаторам")
    assert "Подключимся удалённо" in again.screen(users.ORGANISER)
    await again.app.close()


async def test_other_words_and_late_ones_are_no_reply(cluster: World) -> None:
    assert "Это ответ" not in await cluster.says(ONE, "Буду благодарен за презентацию")
    cluster.clock.tick(days=13)
    assert "Это ответ" not in await cluster.says(TWO, "Не приду")
    assert cluster.labels(TWO)[0] == "Передать организаторам"


async def test_a_typed_vote_opens_the_ballot_and_does_not_count(cluster: World) -> None:
    assert "Передать организаторам?" in await cluster.says(ONE, "За")
    await call_ballot(cluster)
    shown = await cluster.says(ONE, "Мы за!")
    assert shown.startswith("Голос подают кнопкой")
    assert QUESTION in shown
    assert cluster.labels(ONE)[:3] == ["За", "Против", "Воздержаться"]
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(0,)]
    await cluster.presses(ONE, "За", "Подтвердить голос")
    assert "голос «За»" in await cluster.says(ONE, "против")
    await call_ballot(cluster, "Предложение", "Второе", "Ещё одно решение")
    assert AGREEMENT in await cluster.says(ONE, "против")
    assert await cluster.rows("SELECT choice FROM votes") == [("for",)]
