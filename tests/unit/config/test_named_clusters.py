"""Whatever is left of named clusters stops the commands, and points to the guide."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from click.testing import CliRunner

from bot.cli.main import veche
from bot.config.errors import SettingsError
from bot.config.settings import read_settings
from tests.support.paths import ROOT

pytestmark = pytest.mark.usefixtures("isolated_environment")


def assert_refused(*commands: str, **environment: str) -> None:
    Path("backup.zip").touch()
    before = set(Path().rglob("*"))
    for command in commands or ("check", "init --no-check", "restore backup.zip", "run"):
        error = CliRunner().invoke(veche, command.split(), env=environment).exception
        assert isinstance(error, SettingsError), command
        [(heading, guide)] = re.findall(r'"([^"]+)" in (\S+\.md)', str(error))
        assert f"# {heading}\n" in (ROOT / guide).read_text(encoding="utf-8")
    assert set(Path().rglob("*")) == before


@pytest.mark.parametrize("name", ["CLUSTERS_DIR", "WORKER_URL", "clusters_dir"])
def test_removed_setting_is_refused_wherever_it_is_set(name: str):
    assert_refused(**{name: "x"})
    assert_refused(f"init --set {name}=x")
    Path(".env").write_text(f"{name}=x\n", encoding="utf-8")
    assert_refused()


def test_empty_lines_of_the_old_example_and_an_emptied_folder_are_accepted():
    Path(".env").write_text("CLUSTERS_DIR=\nWORKER_URL=\nCOUNTRY=KZ\n", encoding="utf-8")
    Path("data/clusters").mkdir(parents=True)
    assert read_settings().country == "KZ"


@pytest.mark.parametrize("folder", ["old", "old/clusters", "old/clusters/north", "link"])
def test_folder_of_a_named_cluster_is_refused(folder: str):
    Path("old/clusters/north").mkdir(parents=True)
    Path("link").symlink_to("old/clusters/north")
    assert_refused(DATA_DIR=folder)
    assert_refused(DATABASE_URL=f"sqlite:///{folder}/veche.db")
