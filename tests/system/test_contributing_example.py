"""The recipe's example of a plug-in, added to a copy of the project, passes the general tests."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from storage.migrate import list_migrations
from tests.support.paths import ROOT
from tests.support.project_copy import assert_passes, copy_project

RECIPE = ROOT / "docs/contributing/adding-a-plugin.md"
CODE_BLOCK = re.compile(r'^```\w+ title="([^"]+)"\n(.*?)^```', re.MULTILINE | re.DOTALL)


def add_example(project: Path) -> None:
    """Do what the text says: each block is a new file."""
    last_number = list_migrations()[-1][0]
    guide = RECIPE.read_text("utf-8").replace("NNNN", f"{last_number + 1:04}")
    for name, content in CODE_BLOCK.findall(guide):
        for path in {project / name, project / name.replace("locales/en", "locales/ru")}:
            path.parent.mkdir(parents=True, exist_ok=True)
            with path.open("x", encoding="utf-8") as file:
                file.write(content)


@pytest.mark.nightly
def test_the_example_is_a_working_plugin(tmp_path: Path):
    copy_project(tmp_path)
    add_example(tmp_path)
    assert_passes(tmp_path, "ruff check bot tests")
    assert_passes(tmp_path, "mypy")
    assert_passes(tmp_path, "pytest -q tests/unit/storage/test_migrations.py -k numbered")
    assert_passes(
        tmp_path,
        "pytest -q -k note --ignore=tests/plugins/test_deletion.py"
        " tests/plugins tests/lint/test_plugins.py"
        " tests/scenarios/framework/records tests/unit/storage/test_queries.py",
    )
