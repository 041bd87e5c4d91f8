"""Exporting tables on the console."""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.app.admin.exports import export_table
from bot.app.registry import load_features
from bot.cli.main import main
from bot.config.errors import FatalError
from bot.lib.plugins import import_from_each
from tests.support import users
from tests.support.plugins import INSTALLED
from tests.support.steps.files import read_xlsx
from tests.support.steps.people import admit_organisation, register_organisers
from tests.support.world import World


async def test_export_writes_a_new_file_and_never_overwrites_one(
    world: World, tmp_path: Path
) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2), person=users.APPLICANT)
    for name in ("register.xlsx", "register.csv"):
        assert export_table(world.settings, "participants", tmp_path / name).count == 1
    assert users.participant(2).inn in read_xlsx((tmp_path / "register.xlsx").read_bytes())[1]
    content = (tmp_path / "register.csv").read_bytes()
    with pytest.raises(FatalError, match="already exists"):
        export_table(world.settings, "tasks", tmp_path / "register.csv")
    assert (tmp_path / "register.csv").read_bytes() == content


@pytest.mark.parametrize(("setting", "plugins"), [("all", INSTALLED), ("none", ())])
def test_unknown_name_is_a_usage_error_that_lists_the_exports_of_loaded_plugins(
    setting: str,
    plugins: tuple[str, ...],
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.setenv("BOT_TOKEN", "1:a")
    monkeypatch.setenv("PLUGINS", setting)
    names = list(load_features(plugins).exports)
    for console in import_from_each(plugins, "console"):
        names += console.EXPORTS

    assert main(["export", "everything", "out.csv"]) == 2
    assert capsys.readouterr().err.endswith(f"is not one of {', '.join(names)}\n")
