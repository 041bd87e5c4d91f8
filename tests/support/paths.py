"""Locations in the repository, independent of where a test file is."""

from __future__ import annotations

from pathlib import Path

ROOT = next(path for path in Path(__file__).resolve().parents if (path / "pyproject.toml").exists())
TESTS = ROOT / "tests"
FIXTURES = TESTS / "fixtures"
