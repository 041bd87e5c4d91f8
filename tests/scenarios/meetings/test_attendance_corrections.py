"""Who was at a meeting is corrected in the draft of its minutes; ballots keep their results."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meeting_ballots import decide
from tests.support.steps.meetings import MAKER, PEOPLE, READ, approve, close, open_minutes
from tests.support.world import World

BOSS, HEAD = users.ORGANISER, PEOPLE[MAKER]
JOURNAL = "SELECT entry FROM journal ORDER BY id DESC LIMIT 1"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """A closed meeting at which one of two participants was registered, and voted."""
    await decide(world, HEAD)
    await close(world)
    world.clock.tick(minutes=20)
    return world


async def test_who_was_there_is_corrected_in_the_draft_and_its_ballots_stay(
    cluster: World,
) -> None:
    asked = await cluster.presses(BOSS, "Кто был на собрании")
    assert "Зарегистрировано 1 из 2 участников" in asked
    shown = await cluster.presses(BOSS, "Не было: ООО «Приобская биокерамика»")
    assert "Зарегистрировано 2 из 2 участников" in shown
    assert "attendance corrected" in str(await cluster.rows(JOURNAL))
    draft = await cluster.presses(BOSS, "Проект протокола", READ)
    assert "ООО «Приобская биокерамика» — " in draft
    assert "внесено после собрания" in draft
    assert "Голосовали: «за» — 1, «против» — 0" in draft
    assert "Решение принято" in draft

    await cluster.presses(BOSS, "Кто был на собрании", "ООО «Приобская биокерамика»: очно")
    assert "внесено после собрания" not in await cluster.presses(BOSS, "Проект протокола", READ)


async def test_a_quorum_that_turns_is_said_before_the_correction_is_kept(cluster: World) -> None:
    asked = await cluster.presses(BOSS, "Кто был на собрании", "ООО «Обь-Имплант»: очно")
    assert "кворума не станет, и решения собрания можно будет оспорить" in asked
    assert "Эта организация голосовала:\n«Соглашение об участии» — За" in asked
    assert "Голос был решающим: без него итог другой — кворума нет." in asked
    assert "ООО «Обь-Имплант» — Борис Заречный" in await open_minutes(cluster)

    again = await cluster.restart()
    await again.presses(BOSS, "Кто был на собрании", "ООО «Обь-Имплант»: очно")
    shown = await again.presses(BOSS, "Да, исправить")
    assert "Кворума нет" in shown
    draft = await again.presses(BOSS, "Проект протокола", READ)
    assert "«за» — 1" in draft, "the vote counts as it was cast"
    assert "учтены организации, зарегистрированные в тот момент: 1." in draft
    assert "не значатся среди присутствовавших: ООО «Обь-Имплант»" in draft
    await again.presses(BOSS, "Кто был на собрании")
    back = await again.presses(BOSS, "Не было: ООО «Обь-Имплант»")
    assert "кворум появится" in back
    await again.presses(BOSS, "Да, исправить")
    restored = await open_minutes(again)
    assert "ООО «Обь-Имплант» — Борис Заречный, Генеральный директор; очно; устав" in restored
    assert "внесено после собрания" not in restored, "a slip leaves no trace in the minutes"
    assert "не значатся" not in restored
    await again.app.close()


async def test_approved_minutes_and_strangers_change_nothing(cluster: World) -> None:
    await cluster.presses(BOSS, "Кто был на собрании")
    await open_minutes(cluster, users.SECOND_ORGANISER)
    await approve(cluster, who=users.SECOND_ORGANISER)
    await cluster.presses(BOSS, "Не было: ООО «Приобская биокерамика»")
    assert "уже утверждён" in cluster.alert(BOSS) + cluster.screen(BOSS)
    newest = cluster.messages(HEAD)[-1]["message_id"]
    for data in ("yh:1:0", "yi:1:1:0:away", "yj:1:1:0:away"):
        cluster.telegram.press(HEAD, newest, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(HEAD), data
    rows = await cluster.rows("SELECT COUNT(*) FROM attendance WHERE withdrawn_at IS NULL")
    assert rows == [(1,)]


async def test_nobody_without_an_authority_is_entered_as_present(cluster: World) -> None:
    await cluster.app.database._writer.execute_fetchall(
        "UPDATE representatives SET ended_at = 1 WHERE organisation_id = 2"
    )
    before = await cluster.rows(JOURNAL)
    await cluster.presses(BOSS, "Кто был на собрании", "Не было: ООО «Приобская биокерамика»")
    assert "нет действующих полномочий" in cluster.alert(BOSS)
    assert await cluster.rows(JOURNAL) == before
