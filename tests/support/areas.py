"""Selects the tests of one area, for `make quick AREA=meetings`.

An area is the name of a folder of `bot/`, at any depth. Its tests are those in the folders of the
same name, and the tests of every record type for the types that the area declares.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.framework.records.declaration import RecordType
from tests.support.paths import TESTS
from tests.support.plugins import ALL_FEATURES, INSTALLED

EVERY_TYPE_FOLDER = TESTS / "scenarios/framework/records/every_type"
SAMPLE_TYPES = {"announcement", "agenda_item", "report"}
"""What the framework's areas try: a type with a notice, one inside another, one with files."""


def list_areas() -> list[str]:
    areas = set(INSTALLED)
    for kind in ("unit", "scenarios"):
        for root in (TESTS / kind, *TESTS.glob(f"plugins/*/{kind}")):
            for path in root.rglob("test_*.py"):
                areas.update(path.parent.relative_to(root).parts)
    return sorted(areas)


def may_have_tests(path: Path, area: str) -> bool:
    """Return whether a test file is worth importing for this area."""
    return _is_in_folder(path, area) or path.parent == EVERY_TYPE_FOLDER


def has_test(item: pytest.Item, area: str) -> bool:
    """Return whether a test from a file that `may_have_tests` belongs to the area."""
    if item.path.parent != EVERY_TYPE_FOLDER:
        return True
    record_type = item.callspec.params["record_type"]
    if _is_in_folder(item.path, area):
        return record_type.name in SAMPLE_TYPES
    return area in _list_folders_of(record_type)


def _is_in_folder(path: Path, area: str) -> bool:
    return area in path.parent.relative_to(TESTS).parts


def _list_folders_of(record_type: RecordType) -> list[str]:
    """Return the folders of the handler of its card, such as ["bot", "features", "inbox"]."""
    card = type(record_type.show(1))
    [route] = [route for route in ALL_FEATURES.routes if route.trigger is card]
    return route.handler.__module__.split(".")[:-1]
