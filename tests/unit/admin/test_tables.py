"""The console loads a list and takes tables away, beside the running bot and without one."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

from bot.admin import commands, import_export
from bot.cli import EXPORT_TABLES, main
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.people.spreadsheets.rules import ParsedSheet
from bot.registry import ALL_FEATURES
from tests.support import users
from tests.support.steps.people import seat_organisers
from tests.support.steps.spreadsheets import HEAD, book, cells, row, the_list
from tests.support.world import World, settings_for

OLGA, PETR = users.ORGANISER, users.SECOND_ORGANISER


def listing(
    settings: Settings, folder: Path, content: bytes, name: str = "list.xlsx"
) -> ParsedSheet:
    file = folder / name
    file.write_bytes(content)
    return import_export.read_participants_file(settings, file)


async def loaded(world: World, folder: Path, content: bytes) -> dict[str, int]:
    """Load a list as another process would."""
    found = await asyncio.to_thread(listing, world.settings, folder, content)
    async with commands.serve_console_commands(world.app, world.clock.now):
        return await asyncio.to_thread(
            commands.run_import_command, world.settings, found, update_existing=False
        )


async def test_the_running_bot_loads_a_list_and_organisers_decide_on_the_votes(
    world: World, tmp_path: Path
) -> None:
    await seat_organisers(world)
    assert (await loaded(world, tmp_path, the_list(2, 3)))["new"] == 2
    await world.settle()
    assert "Администратор бота загрузил список участников" in world.screen(PETR)
    assert "решить, голосуют ли новые участники" in await world.says(OLGA, "/desk")
    said = await world.presses(OLGA, "Предложить право голоса")
    assert "Право голоса предложено, организаций: 2" in said
    await world.presses(PETR, "Дать голос всем (2)")
    assert await world.rows("SELECT votes FROM organisations") == [(1,), (1,)]
    assert (await loaded(world, tmp_path, the_list(2, 3)))["same"] == 2


async def test_the_organisations_of_a_list_may_stay_observers(world: World, tmp_path: Path) -> None:
    await seat_organisers(world)
    await loaded(world, tmp_path, the_list(2))
    await world.settle()
    assert "Остаются наблюдателями" in await world.presses(OLGA, "Оставить наблюдателями")
    await world.presses(PETR, "Предложить право голоса")
    assert "решение уже принято" in world.alert(PETR)
    assert await world.rows("SELECT * FROM proposals") == []


def test_without_a_running_bot_the_console_loads_and_takes_away(tmp_path: Path) -> None:
    settings = settings_for(tmp_path / "data")
    found = listing(settings, tmp_path, the_list(2, 3))
    assert import_export.preview_import(settings, found)["new"] == 2
    assert not settings.database_path.exists()
    assert commands.run_import_command(settings, found, update_existing=False)["new"] == 2
    assert import_export.preview_import(settings, found)["same"] == 2
    for name in ("register.xlsx", "register.csv"):
        file = tmp_path / name
        assert import_export.export_table(settings, "participants", file) == 2
        again = listing(settings, tmp_path, file.read_bytes(), f"again-{name}")
        assert import_export.preview_import(settings, again) == {
            "new": 0,
            "renewed": 0,
            "same": 2,
            "left": 0,
            "out": 0,
        }
    assert cells((tmp_path / "register.xlsx").read_bytes())[1][2] == users.participant(2).inn


def test_cards_that_differ_change_only_when_told_so(tmp_path: Path) -> None:
    settings = settings_for(tmp_path / "data")
    commands.run_import_command(
        settings, listing(settings, tmp_path, the_list(2)), update_existing=False
    )
    moved = book(HEAD, row(users.participant(2), address="Омск", phone="+7 383 000-00-99"))
    found = listing(settings, tmp_path, moved)
    assert commands.run_import_command(settings, found, update_existing=False)["left"] == 1
    assert commands.run_import_command(settings, found, update_existing=True)["renewed"] == 1
    assert import_export.preview_import(settings, found)["same"] == 1


def test_a_list_with_mistakes_is_refused_with_every_row(tmp_path: Path) -> None:
    wrong = [row(users.participant(2), inn="12"), row(users.participant(3), phone="1")]
    with pytest.raises(FatalError, match="2 rows have mistakes") as halt:
        listing(settings_for(tmp_path), tmp_path, book(HEAD, *wrong))
    assert str(halt.value).count("\n— row") == 2


def test_the_command_line_ends_with_0_1_or_2(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("list.xlsx").write_bytes(the_list(2, 3))
    Path("other.csv").write_bytes(b"a;b\r\n1;2\r\n")
    assert main(["import", "participants", "list.xlsx", "--dry-run"]) == 0
    assert "New: 2" in capsys.readouterr().out
    assert main(["import", "participants", "list.xlsx"]) == 0
    assert main(["export", "participants", "out.csv"]) == 0
    assert main(["import", "participants", "other.csv"]) == 1
    assert main(["import", "participants", "missing.xlsx"]) == 2
    assert main(["export", "everything", "out.csv"]) == 2


def test_the_command_line_offers_every_table() -> None:
    assert set(ALL_FEATURES.exports) == {*EXPORT_TABLES}
