"""Finds the plug-ins' folders. `bot.plugins` describes what is in one."""

from __future__ import annotations

from collections.abc import Iterable
from importlib import import_module
from pathlib import Path
from types import ModuleType

PLUGINS_DIR = Path(__file__).parents[1] / "plugins"


def list_installed() -> tuple[str, ...]:
    """Return the plug-ins' names alphabetically, which is the order in which their hooks run."""
    return tuple(sorted(path.parent.name for path in PLUGINS_DIR.glob("*/__init__.py")))


def list_needs(name: str) -> tuple[str, ...]:
    """Return the plug-ins without which an installed one cannot be loaded."""
    return getattr(import_module(f"bot.plugins.{name}"), "NEEDS", ())


def import_from_each(names: Iterable[str], module: str) -> list[ModuleType]:
    """Import a module, such as "demo", from each of these plug-ins that has it."""
    modules = []
    for name in names:
        if (PLUGINS_DIR / name / f"{module}.py").exists():
            modules.append(import_module(f"bot.plugins.{name}.{module}"))
    return modules
