"""The example in CONTRIBUTING.md, added to a copy of the project, passes the general tests."""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
from pathlib import Path

from storage.migrate import list_migrations
from tests.support.paths import ROOT

CODE_BLOCK = re.compile(r'^```\w+ title="([^"]+)"\n(.*?)^```', re.MULTILINE | re.DOTALL)


def add_example(project: Path) -> None:
    """Do what the text says: each block goes at the end of its file, and both lists get a line."""
    last_number = list_migrations()[-1][0]
    guide = (ROOT / "CONTRIBUTING.md").read_text("utf-8").replace("NNNN", f"{last_number + 1:04}")
    for name, content in CODE_BLOCK.findall(guide):
        for path in {project / name, project / name.replace("locales/en", "locales/ru")}:
            path.parent.mkdir(exist_ok=True)
            with path.open("a", encoding="utf-8") as file:
                file.write(content)
    (project / "bot/features/notes/__init__.py").touch()
    registry = project / "bot/app/registry.py"
    registry.write_text(
        registry.read_text().replace("DOMAINS = (\n", 'DOMAINS = (\n    "notes",\n')
    )
    store = project / "storage/store.py"
    text = store.read_text().replace(
        "from storage.outbox ", "from storage.notes import NoteRepository\nfrom storage.outbox "
    )
    store.write_text(
        text.replace("    outbox = ", "    notes = _repository(NoteRepository)\n    outbox = ")
    )


def test_the_example_is_a_working_object_type(tmp_path: Path):
    for folder in ("bot", "storage", "locales", "tests"):
        shutil.copytree(ROOT / folder, tmp_path / folder)
    shutil.copy(ROOT / "pyproject.toml", tmp_path)
    add_example(tmp_path)
    for command in (
        "ruff check bot storage",
        "pytest -q tests/unit/storage/test_migrations.py -k numbered",
        "pytest -q tests/scenarios/framework/records tests/unit/storage/test_queries.py -k note",
    ):
        arguments = [sys.executable, "-m", *command.split()]
        result = subprocess.run(
            arguments, cwd=tmp_path, capture_output=True, text=True, check=False
        )
        assert result.returncode == 0, result.stdout + result.stderr
