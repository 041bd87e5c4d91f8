"""Checking in by code, by the poster's link or through an organiser."""

from __future__ import annotations

import re
from io import BytesIO

import docx
import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.meeting_ballots import open_check_in
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    OBSERVER,
    REPRESENTATIVES,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.people import add_colleague
from tests.support.world import World

FIRST_VOTER, SECOND_VOTER = REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Check-in is open and nobody has checked in yet."""
    await set_up_members(world)
    await schedule_meeting(world)
    await open_check_in(world)
    return world


async def _show_code(world: World) -> str:
    """Show the check-in code as an organiser and return its four digits."""
    await open_meeting_controls(world)
    screen_text = await world.presses(users.ORGANISER, "Код для входа")
    match = re.search(r"Код для входа: (\d) (\d) (\d) (\d)", screen_text)
    assert match
    return "".join(match.groups())


async def _link_token(world: World) -> str:
    [(link,)] = await world.rows("SELECT link FROM hall_codes")
    return str(link)


async def test_four_digit_code_checks_an_organisation_in(cluster: World) -> None:
    code = await _show_code(cluster)
    assert "photo" in cluster.messages(users.ORGANISER)[-1], "it is sent as a photo"
    assert "ООО «Обь-Имплант»: регистрация принята" in await cluster.says(FIRST_VOTER, code)
    restarted = await cluster.restart()
    assert "регистрация принята" in await restarted.says(SECOND_VOTER, f"{code[:2]} {code[2:]}")
    assert "регистрация принята" in await restarted.says(REPRESENTATIVES[OBSERVER], code)
    await open_meeting_controls(restarted)
    roll = await restarted.presses(users.ORGANISER, "Регистрация")
    assert "Зарегистрировано 2 из 2" in roll
    assert f"ООО «Обь-Имплант» · ✓ очно · {users.participant(MANUFACTURER).name}" in roll
    await restarted.app.close()


async def test_poster_link_checks_in_until_the_meeting_closes(cluster: World) -> None:
    await _show_code(cluster)
    await cluster.presses(users.ORGANISER, "Лист для двери")
    sheet = cluster.messages(users.ORGANISER)[-1]["document"]
    page = cluster.telegram.find_file(sheet["file_id"]).content.decode()
    link = await _link_token(cluster)
    assert f"?start={link}" in page
    assert "<svg" in page
    assert "регистрация принята" in await cluster.says(FIRST_VOTER, f"/start {link}")
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Закрыть собрание", "Да, закрыть собрание")
    assert "больше не действует" in await cluster.says(SECOND_VOTER, f"/start {link}")


async def test_stranger_cannot_check_in_by_link(cluster: World) -> None:
    await cluster.says(users.STRANGER, f"/start {await _link_token(cluster)}")
    await cluster.presses(users.STRANGER, "English", "I agree")
    assert "you do not represent any cluster participant" in cluster.screen(users.STRANGER)
    assert await cluster.rows("SELECT COUNT(*) FROM attendance") == [(0,)]


async def test_wrong_codes_cause_growing_delays(cluster: World) -> None:
    code = await _show_code(cluster)
    wrong_codes = [f"{(int(code) + offset) % 10_000:04}" for offset in range(1, 5)]
    for wrong_code in wrong_codes[:3]:
        assert "Такого кода нет" in await cluster.says(FIRST_VOTER, wrong_code)
    assert "Подождите 1 мин" in await cluster.says(FIRST_VOTER, code)
    cluster.clock.tick(minutes=1)
    assert "Такого кода нет" in await cluster.says(FIRST_VOTER, wrong_codes[3])
    cluster.clock.tick(minutes=1)
    assert "Подождите 1 мин" in await cluster.says(FIRST_VOTER, code)
    cluster.clock.tick(minutes=1)
    assert "регистрация принята" in await cluster.says(FIRST_VOTER, code)


async def test_organiser_chooses_which_representative_is_present(cluster: World) -> None:
    await add_colleague(cluster, users.participant(CERAMICS))
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Регистрация")
    prompt = await cluster.presses(users.ORGANISER, "Отметить: ООО «Приобская биокерамика»")
    assert "Кто пришёл от этой организации?" in prompt
    roll = await cluster.presses(users.ORGANISER, "Игорь Напарник")
    assert "ООО «Приобская биокерамика» · ✓ очно · Игорь Напарник" in roll


async def test_code_is_for_organisers_only_and_changes_on_reopening(cluster: World) -> None:
    before = await _link_token(cluster)
    await start_and_consent(cluster, users.STRANGER)
    for person in (FIRST_VOTER, users.STRANGER):
        last_message_id = cluster.messages(person)[-1]["message_id"]
        for callback_data in ("ud:1", "uh:1", "lh:1"):
            cluster.telegram.press(person, last_message_id, callback_data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person)
            cluster.clock.tick(seconds=10)
    await open_meeting_controls(cluster)
    await cluster.presses(
        users.ORGANISER, "Регистрация", "Отменить открытие", "Открыть регистрацию"
    )
    assert await _link_token(cluster) != before


async def test_signature_sheet_is_available_before_check_in(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    await open_meeting_controls(world)
    reply = await world.presses(users.ORGANISER, "Кто придёт", "Лист для подписей")
    assert "Лист для подписей: 3 организации" in reply
    sheet = world.messages(users.ORGANISER)[-1]["document"]
    document = docx.Document(BytesIO(world.telegram.find_file(sheet["file_id"]).content))
    rows = [[cell.text for cell in row.cells] for table in document.tables for row in table.rows]
    assert [row[-1] for row in rows] == ["Подпись", "", "", "Подпись", "", *[""] * 5]
    assert rows[1][:4] == [
        "1",
        "ООО «Обь-Имплант»",
        "Борис Заречный\nГенеральный директор",
        "",
    ]
