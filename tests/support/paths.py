"""Locations in the repository, independent of where a test file is."""

from __future__ import annotations

import ast
from functools import cache
from pathlib import Path

from bot.framework.i18n import list_locale_files

ROOT = next(path for path in Path(__file__).resolve().parents if (path / "pyproject.toml").exists())
TESTS = ROOT / "tests"
FIXTURES = TESTS / "fixtures"


@cache
def python_files(*folders: str) -> list[Path]:
    paths = [path for folder in folders for path in sorted((ROOT / folder).rglob("*.py"))]
    assert paths
    return paths


@cache
def parse_module(path: Path) -> ast.Module:
    return ast.parse(path.read_text(encoding="utf-8"))


def relative_path(path: Path) -> str:
    return str(path.relative_to(ROOT))


def locale_files(language: str) -> list[Path]:
    return list_locale_files(ROOT / "locales", language)
