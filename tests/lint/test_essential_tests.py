"""`make test` tries every feature, and every guarantee that a scenario stands behind."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import pytest

from bot.app.registry import DOMAINS
from tests.support.paths import ROOT, TESTS

SCENARIOS = TESTS / "scenarios/features"
FEATURES = {SCENARIOS / name for name in DOMAINS}
PARTS_OF_FEATURES = {path.parent for path in SCENARIOS.rglob("test_*.py")}


def list_essential_tests(path: Path) -> list[str]:
    names = []
    for node in ast.parse(path.read_text(encoding="utf-8")).body:
        if "pytest.mark.essential" in map(ast.unparse, getattr(node, "decorator_list", ())):
            names.append(node.name)
    return names


@pytest.mark.parametrize("folder", sorted(FEATURES | PARTS_OF_FEATURES), ids=lambda path: path.name)
def test_every_feature_has_an_essential_scenario(folder: Path):
    has_one = any(map(list_essential_tests, folder.rglob("test_*.py")))
    assert has_one, f"Mark the main path in {folder.relative_to(ROOT)} with @pytest.mark.essential."


def test_scenarios_behind_the_guarantees_are_essential():
    text = (ROOT / "SECURITY.md").read_text(encoding="utf-8")
    named = re.findall(r"\[`(test_\w+)`\]\((tests/scenarios/[\w/]+\.py)\)", text)
    assert named
    assert [name for name, path in named if name not in list_essential_tests(ROOT / path)] == []
