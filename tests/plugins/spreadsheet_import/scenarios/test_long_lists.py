"""A long list is planned once, and is parsed and planned off the writing thread."""

from __future__ import annotations

from unittest.mock import Mock

import pytest

from bot.plugins.spreadsheet_import import rules, services
from storage.cards import CardRepository
from tests.plugins.spreadsheet_import.steps import paste_list
from tests.support.labels import has_text, ru
from tests.support.statements import count_statements
from tests.support.steps.people import register_organisers
from tests.support.users import ORGANISER
from tests.support.world import World

LINES = [f"ООО «Завод № {number}»" for number in range(services.MAX_LINES_READ_AT_ONCE + 10)]


async def test_long_paste_is_read_by_the_worker_and_planned_once(
    world: World, monkeypatch: pytest.MonkeyPatch
):
    await register_organisers(world)
    plan_import = Mock(wraps=rules.plan_import)
    monkeypatch.setattr(rules, "plan_import", plan_import)
    monkeypatch.setattr(services, "parse_pasted", Mock(side_effect=AssertionError))

    await paste_list(world, "\n".join(LINES[:-5]))
    await world.says(ORGANISER, "\n".join(LINES[-5:]))
    await world.presses(ORGANISER, ru("import-confirm"))

    assert await world.rows("SELECT count(*) FROM organisations") == [(len(LINES),)]
    assert plan_import.call_count == 2  # one for each preview


async def test_import_searches_the_cards_once(world: World, monkeypatch: pytest.MonkeyPatch):
    await register_organisers(world)
    await paste_list(world, "\n".join(LINES[:3]))
    monkeypatch.setattr(CardRepository, "mark_stale_for_many_rights", mark := Mock())

    await world.presses(ORGANISER, ru("import-confirm"))

    [call] = mark.call_args_list
    changes, _now = call.args
    assert changes == await world.rows("SELECT NULL, id FROM organisations ORDER BY id")


async def test_table_with_run_on_statuses_asks_for_a_file(world: World):
    await register_organisers(world)
    table = "Название Статус Примечание\nООО Лад участник с мая\nАО Луч пока думает ждём"
    assert has_text(await paste_list(world, table), "import-unreadable-run_on")
    assert world.keyboard(ORGANISER)[0] == [ru("import-send-file")]


async def test_import_repeats_no_look_up_of_its_list_or_of_an_address(world: World):
    await register_organisers(world)
    rows = [f"{line}, Орлова Вера, vera{number}@ya.ru" for number, line in enumerate(LINES[:3])]
    await paste_list(world, "\n".join(rows))

    with count_statements() as counts:
        await world.presses(ORGANISER, ru("import-confirm"))

    assert counts["insert_identity"] == len(rows)
    assert counts["get_import"] == 1
    assert counts["close_stopped_address"] == 0
    assert counts["list_similar_email_addresses"] <= 3 * len(rows)  # to plan, find and add
