"""The size check of `make check` fails on whatever is planted beyond a limit."""

from __future__ import annotations

import ast
from pathlib import Path

import pytest

from tests.support import size

FULL_PROJECT = {
    "pyproject.toml": (
        "[tool.veche.size-limits]\n"
        "branches = 1\nbutton-types = 1\nframework-fields = 1\ntexts = 1\n"
    ),
    "bot/framework/buttons.py": "class Show(Callback, tag='show'):\n    page: int\n",
    "bot/features/models.py": "class Poll:\n    title: str\n",
    "storage/polls.py": "if a:\n    pass\n",
    "locales/en/polls.ftl": "# A comment\npoll = Poll\n    .short = Poll\n",
    "locales/ru/polls.ftl": "poll = Опрос\n",
    "tests/test_polls.py": "if a:\n    pass\n",
}
"""A project that is exactly at each of its limits."""


def write_project(root: Path, files: dict[str, str]) -> Path:
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text, encoding="utf-8")
    return root


def test_a_project_at_its_limits_passes(tmp_path):
    assert size.report(write_project(tmp_path, FULL_PROJECT)) == 0


@pytest.mark.parametrize(
    ("name", "text", "figure"),
    [
        ("bot/plugins/sample/views.py", "if a:\n    pass\n", "2 branches"),
        ("bot/features/callbacks.py", "class New(Callback, tag='new'): ...\n", "2 button types"),
        ("bot/framework/forms/engine.py", "class Form:\n    name: str\n", "2 framework fields"),
        ("bot/plugins/sample/locales/en/notes.ftl", "note = Note\n", "2 texts"),
    ],
)
def test_one_more_fails_and_is_named(tmp_path, capsys, name, text, figure):
    assert size.report(write_project(tmp_path, FULL_PROJECT | {name: text})) == 1
    failures = [line for line in capsys.readouterr().out.splitlines() if "TOO LARGE" in line]
    assert failures == [f"TOO LARGE: {figure}, 1 over the limit of 1."]


@pytest.mark.parametrize(
    "source",
    [
        "for a in b:\n    if a:\n        if c:\n            d.append(a)",
        "d = [a for a in b if a and c]",
        "while a:\n    d = b if c else e or f",
        "try:\n    a()\nexcept B:\n    match c:\n        case 1: pass\n        case _: pass",
    ],
)
def test_dense_code_has_as_many_branches_as_plain_code(source):
    assert size.count_branches(ast.parse(source)) == 3


def test_the_failure_says_that_a_bug_fix_may_raise_the_limit(tmp_path, capsys):
    size.report(write_project(tmp_path, FULL_PROJECT | {"bot/more.py": "a = b or c\n"}))
    advice = capsys.readouterr().out
    assert "A bug fix may raise one" in advice
    assert "A feature should make room" in advice
