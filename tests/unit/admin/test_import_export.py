"""Importing and exporting spreadsheets on the console."""

from __future__ import annotations

import asyncio
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from bot.admin import command_runner, import_export
from bot.cli import EXPORT_TABLES, main
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.people.spreadsheets.rules import Layout, ParsedSheet
from bot.registry import ALL_FEATURES
from tests.support import users
from tests.support.steps.people import register_organisers, skip_founding
from tests.support.steps.spreadsheets import (
    HEADER_ROW,
    make_xlsx,
    participant_row,
    participants_xlsx,
    read_xlsx,
)
from tests.support.world import World, make_settings

OLGA, PETR = users.ORGANISER, users.SECOND_ORGANISER


def write_and_parse(
    settings: Settings, folder: Path, content: bytes, name: str = "list.xlsx"
) -> ParsedSheet:
    file = folder / name
    file.write_bytes(content)
    parsed = import_export.read_participants_file(settings, file, Layout())
    import_export.review_sheet(settings, parsed, skip_invalid=False)
    return parsed


async def import_through_bot(world: World, folder: Path, content: bytes) -> dict[str, int]:
    """Import a spreadsheet over the control socket; return row counts by outcome."""
    parsed = await asyncio.to_thread(write_and_parse, world.settings, folder, content)
    async with command_runner.serve_console_commands(world.app, world.clock.now):
        return await asyncio.to_thread(
            command_runner.run_import_command, world.settings, parsed, update_existing=False
        )


async def test_import_asks_organisers_to_decide_on_voting_rights(
    world: World, tmp_path: Path
) -> None:
    await skip_founding(world)
    await register_organisers(world)
    assert (await import_through_bot(world, tmp_path, participants_xlsx(2, 3)))["new"] == 2
    await world.settle()
    assert "Администратор бота загрузил список участников" in world.screen(PETR)
    assert "решить, голосуют ли новые участники" in await world.says(OLGA, "/desk")
    await world.presses(OLGA, "Право голоса")
    assert "Предложить право голоса" in world.labels(OLGA)
    reply = await world.presses(OLGA, "Предложить право голоса")
    assert "Право голоса предложено, организаций: 2" in reply
    await world.presses(PETR, "Дать голос всем (2)")
    assert await world.rows("SELECT votes FROM organisations") == [(1,), (1,)]
    assert (await import_through_bot(world, tmp_path, participants_xlsx(2, 3)))["same"] == 2


async def test_imported_organisations_can_stay_observers(world: World, tmp_path: Path) -> None:
    await register_organisers(world)
    await import_through_bot(world, tmp_path, participants_xlsx(2))
    await world.settle()
    assert "Остаются наблюдателями" in await world.presses(OLGA, "Оставить наблюдателями")
    await world.presses(PETR, "Предложить право голоса")
    assert "решение уже принято" in world.alert(PETR)
    assert await world.rows("SELECT * FROM proposals") == []


def test_import_and_export_work_when_the_bot_is_stopped(tmp_path: Path) -> None:
    settings = make_settings(tmp_path / "data")
    parsed = write_and_parse(settings, tmp_path, participants_xlsx(2, 3))
    assert import_export.preview_import(settings, parsed)["new"] == 2
    assert not settings.database_path.exists()
    assert command_runner.run_import_command(settings, parsed, update_existing=False)["new"] == 2
    assert import_export.preview_import(settings, parsed)["same"] == 2
    for name in ("register.xlsx", "register.csv"):
        file = tmp_path / name
        assert import_export.export_table(settings, "participants", file) == 2
        reparsed = write_and_parse(settings, tmp_path, file.read_bytes(), f"again-{name}")
        assert import_export.preview_import(settings, reparsed) == {
            "new": 0,
            "renewed": 0,
            "same": 2,
            "left": 0,
            "out": 0,
            "ambiguous": 0,
            "skipped_contacts": [],
        }
    assert read_xlsx((tmp_path / "register.xlsx").read_bytes())[1][2] == users.participant(2).inn


def test_existing_cards_are_updated_only_on_request(tmp_path: Path) -> None:
    settings = make_settings(tmp_path / "data")
    command_runner.run_import_command(
        settings, write_and_parse(settings, tmp_path, participants_xlsx(2)), update_existing=False
    )
    changed_workbook = make_xlsx(
        HEADER_ROW, participant_row(users.participant(2), address="Омск", phone="+7 383 000-00-99")
    )
    parsed = write_and_parse(settings, tmp_path, changed_workbook)
    assert command_runner.run_import_command(settings, parsed, update_existing=False)["left"] == 1
    assert command_runner.run_import_command(settings, parsed, update_existing=True)["renewed"] == 1
    assert import_export.preview_import(settings, parsed)["same"] == 1


def test_invalid_spreadsheet_is_refused_listing_every_bad_row(tmp_path: Path) -> None:
    invalid_rows = [
        participant_row(users.participant(2), inn="12"),
        participant_row(users.participant(3), phone="1"),
    ]
    with pytest.raises(FatalError, match="--skip-invalid") as raised:
        write_and_parse(make_settings(tmp_path), tmp_path, make_xlsx(HEADER_ROW, *invalid_rows))
    assert str(raised.value).count("\n• row") == 2


def test_import_names_the_contacts_that_it_skips(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    maker = users.participant(2)
    Path("list.xlsx").write_bytes(participants_xlsx(2))
    assert main(["import", "participants", "list.xlsx"]) == 0
    assert "not imported" not in capsys.readouterr().out
    [database] = tmp_path.rglob("veche.db")
    with closing(sqlite3.connect(database)) as connection:
        [(ref,)] = connection.execute("SELECT ref FROM people")
    command_runner.run_erase_command(make_settings(database.parent), ref)
    for option in ("--dry-run", "--update"):
        assert main(["import", "participants", "list.xlsx", option]) == 0
        output = capsys.readouterr().out
        assert "Contacts not imported" in output
        assert f"{maker.short_name}: Иванова Анна" in output


def test_import_and_export_exit_codes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("list.xlsx").write_bytes(participants_xlsx(2, 3))
    Path("other.csv").write_bytes(b"a;b\r\n1;2\r\n")
    assert main(["import", "participants", "list.xlsx", "--dry-run"]) == 0
    assert "New: 2" in capsys.readouterr().out
    assert main(["import", "participants", "list.xlsx"]) == 0
    assert main(["export", "participants", "out.csv"]) == 0
    for table, name in (("participants", "other.csv"), ("dossier", "backup.zip")):
        Path(name).write_bytes(b"a;b\r\n1;2\r\n")
        assert main(["export", table, name]) == 1
        assert "already exists" in capsys.readouterr().err
        assert Path(name).read_bytes() == b"a;b\r\n1;2\r\n"
    assert main(["import", "participants", "other.csv"]) == 1
    assert main(["import", "participants", "missing.xlsx"]) == 2
    assert main(["export", "everything", "out.csv"]) == 2


def test_command_line_offers_every_export() -> None:
    assert set(ALL_FEATURES.exports) == {*EXPORT_TABLES}


def test_console_shows_the_reading_and_accepts_corrections(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("list.csv").write_bytes("Лицензиат;ИНН;Телефон;Адрес\nЛад;549900018;#Н/Д;Обь".encode())
    command = ["import", "participants", "list.csv", "--dry-run", "--skip-invalid"]
    assert main([*command, "--column", "1", "title"]) == 1
    assert main([*command, "--column", "1", "short_name", "--column", "4", "skip"]) == 0
    output = capsys.readouterr().out
    for expected in (
        "• 1. Лицензиат · Short name · Лад",
        "column 4: Адрес",
        "#Н/Д",
        "zero",
        "New: 1",
    ):
        assert expected in output
