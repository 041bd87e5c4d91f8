"""The installed plug-ins, and what their test folders add to the tests that cover everything.

Those tests find a plug-in's routes, forms and record types by themselves. What they cannot guess,
they take from optional files in `tests/plugins/NAME/`, in which every name is optional too:

* `crawl.py`, for the route crawl. Its names are listed in `crawl/run.py`.
* `samples.py`, for the tests of every record type and form: see `records/setup.py`.
* `emails.py`, for the test of every kind of email: see `email_samples.py`. Its `WITHOUT_REVIEW`
  says why no review precedes a kind of message: see `test_every_notice.py`.
* `erasure.py`, for the test of erasure in every text: see `test_erasure_everywhere.py`.
* `installation.py`, for the tests of a whole installation, such as `tests/deploy`.
* `release.py`, for the data of a release: see `releases/activity.py`.
* `past.py`, for the test that closed records stay as they were: see `test_the_past.py`.
* `years.py`, for a cluster with a long past: see `years.py`.
"""

from __future__ import annotations

from collections.abc import Iterable
from importlib import import_module
from itertools import chain
from typing import Any

import pytest

from bot.app.registry import load_features
from bot.lib.plugins import list_installed
from tests.support.paths import TESTS

INSTALLED = list_installed()
ALL_FEATURES = load_features(INSTALLED)


def collect(module: str, attribute: str, plugins: Iterable[str] = INSTALLED) -> list[Any]:
    """Return this attribute of `tests/plugins/*/<module>.py`, from each plug-in that has it."""
    values = []
    for name in plugins:
        if (TESTS / "plugins" / name / f"{module}.py").exists():
            imported = import_module(f"tests.plugins.{name}.{module}")
            if hasattr(imported, attribute):
                values.append(getattr(imported, attribute))
    return values


def collect_items(module: str, attribute: str) -> list[Any]:
    """Join the collections that `collect` finds."""
    return list(chain.from_iterable(collect(module, attribute)))


def collect_entries(module: str, attribute: str) -> dict[Any, Any]:
    """Join the dictionaries that `collect` finds, which must have no key in common."""
    joined = {}
    for entries in collect(module, attribute):
        repeated = joined.keys() & entries.keys()
        assert not repeated, f"Two plug-ins have {repeated} in {attribute}."
        joined.update(entries)
    return joined


def needs_plugins(*names: str) -> pytest.MarkDecorator:
    """Skip a test of how plug-ins work together if one of these has been deleted."""
    return pytest.mark.skipif(not set(names) <= set(INSTALLED), reason=f"needs {', '.join(names)}")
