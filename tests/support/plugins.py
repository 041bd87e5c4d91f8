"""The installed plug-ins, and what their test folders add to the tests that cover everything."""

from __future__ import annotations

from importlib import import_module
from typing import Any

import pytest

from bot.app.registry import load_features
from bot.lib.plugins import list_installed
from tests.support.paths import TESTS

INSTALLED = list_installed()
ALL_FEATURES = load_features(INSTALLED)


def collect(module: str, attribute: str) -> list[Any]:
    """Return this attribute of `tests/plugins/*/<module>.py`, from each plug-in that has it."""
    values = []
    for name in INSTALLED:
        if (TESTS / "plugins" / name / f"{module}.py").exists():
            imported = import_module(f"tests.plugins.{name}.{module}")
            if hasattr(imported, attribute):
                values.append(getattr(imported, attribute))
    return values


def needs_plugins(*names: str) -> pytest.MarkDecorator:
    """Skip a test of how plug-ins work together if one of these has been deleted."""
    return pytest.mark.skipif(not set(names) <= set(INSTALLED), reason=f"needs {', '.join(names)}")
