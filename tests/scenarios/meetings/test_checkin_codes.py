"""People in the hall check in by the code on the wall, by the link at the door, or are ticked."""

from __future__ import annotations

import re
from io import BytesIO

import docx
import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meeting_ballots import hold
from tests.support.steps.meetings import CERAMICS, MAKER, OBSERVER, PEOPLE, call, gather, run
from tests.support.steps.people import join
from tests.support.world import World

ONE, TWO = PEOPLE[MAKER], PEOPLE[CERAMICS]


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """The registration of a meeting is open; nobody has come yet."""
    await gather(world)
    await call(world)
    await hold(world)
    return world


async def _code(world: World) -> str:
    """Let an organiser show the code; return its digits."""
    await run(world)
    shown = await world.presses(users.ORGANISER, "Код для входа")
    found = re.search(r"Код для входа: (\d) (\d) (\d) (\d)", shown)
    assert found
    return "".join(found.groups())


async def _link(world: World) -> str:
    [(link,)] = await world.rows("SELECT link FROM hall_codes")
    return str(link)


async def test_four_digits_from_the_wall_check_an_organisation_in(cluster: World) -> None:
    code = await _code(cluster)
    assert "photo" in cluster.messages(users.ORGANISER)[-1], "it is shown large"
    assert "ООО «Обь-Имплант»: регистрация принята" in await cluster.says(ONE, code)
    again = await cluster.restart()
    assert "регистрация принята" in await again.says(TWO, f"{code[:2]} {code[2:]}")
    assert "регистрация принята" in await again.says(PEOPLE[OBSERVER], code)
    await run(again)
    roll = await again.presses(users.ORGANISER, "Регистрация")
    assert "Зарегистрировано 2 из 2" in roll
    assert f"ООО «Обь-Имплант»: {users.participant(MAKER).name}" in roll
    await again.app.close()


async def test_the_link_at_the_door_does_the_same(cluster: World) -> None:
    await _code(cluster)
    await cluster.presses(users.ORGANISER, "Лист для двери")
    sheet = cluster.messages(users.ORGANISER)[-1]["document"]
    page = cluster.telegram.find_file(sheet["file_id"]).content.decode()
    link = await _link(cluster)
    assert f"?start={link}" in page
    assert "<svg" in page
    assert "регистрация принята" in await cluster.says(ONE, f"/start {link}")
    await run(cluster)
    await cluster.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    assert "больше не действует" in await cluster.says(TWO, f"/start {link}")


async def test_a_stranger_at_the_door_learns_who_checks_them_in(cluster: World) -> None:
    await cluster.says(users.STRANGER, f"/start {await _link(cluster)}")
    await cluster.presses(users.STRANGER, "English", "I agree")
    assert "you do not represent any participant" in cluster.screen(users.STRANGER)
    assert await cluster.rows("SELECT COUNT(*) FROM attendance") == [(0,)]


async def test_wrong_codes_cost_time(cluster: World) -> None:
    code = await _code(cluster)
    others = [f"{(int(code) + more) % 10_000:04}" for more in range(1, 5)]
    for other in others[:3]:
        assert "Такого кода нет" in await cluster.says(ONE, other)
    assert "Подождите 1 мин" in await cluster.says(ONE, code)
    cluster.clock.tick(minutes=1)
    assert "Такого кода нет" in await cluster.says(ONE, others[3])
    cluster.clock.tick(minutes=1)
    assert "Подождите 1 мин" in await cluster.says(ONE, code)
    cluster.clock.tick(minutes=1)
    assert "регистрация принята" in await cluster.says(ONE, code)


async def test_an_organiser_says_which_representative_is_there(cluster: World) -> None:
    await join(cluster, users.participant(CERAMICS))
    await cluster.presses(TWO, "Принять")
    await run(cluster)
    await cluster.presses(users.ORGANISER, "Регистрация")
    asked = await cluster.presses(users.ORGANISER, "Отметить: ООО «Приобская биокерамика»")
    assert "Кто пришёл от этой организации?" in asked
    roll = await cluster.presses(users.ORGANISER, "Игорь Напарник")
    assert "ООО «Приобская биокерамика»: Игорь Напарник" in roll


async def test_each_meeting_has_a_new_code_and_only_organisers_show_it(cluster: World) -> None:
    before = await _link(cluster)
    await enter(cluster, users.STRANGER)
    for person in (ONE, users.STRANGER):
        newest = cluster.messages(person)[-1]["message_id"]
        for press in ("ud:1", "uh:1", "lh:1"):
            cluster.telegram.press(person, newest, press)
            await cluster.settle()
            assert "устарела" in cluster.alert(person)
            cluster.clock.tick(seconds=10)
    await run(cluster)
    await cluster.presses(
        users.ORGANISER, "Регистрация", "Отменить открытие", "Открыть регистрацию"
    )
    assert await _link(cluster) != before


async def test_a_list_to_sign_is_printed_before_anybody_has_come(world: World) -> None:
    await gather(world)
    await call(world)
    await run(world)
    said = await world.presses(users.ORGANISER, "Кто что ответил", "Лист для подписей")
    assert "Лист для подписей: 3 организации" in said
    assert f"ООО «Обь-Имплант» — {users.participant(MAKER).name}" in said
    sheet = world.messages(users.ORGANISER)[-1]["document"]
    read = docx.Document(BytesIO(world.telegram.find_file(sheet["file_id"]).content))
    rows = [[cell.text for cell in row.cells] for table in read.tables for row in table.rows]
    assert [row[-1] for row in rows] == ["Подпись", "", "", "Подпись", ""]
    assert rows[1][:4] == [
        "1",
        "ООО «Обь-Имплант»",
        "Борис Заречный\nГенеральный директор",
        "устав",
    ]
