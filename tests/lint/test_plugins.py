"""Nothing outside a plug-in's two folders names it, except the plug-ins that need it.

Guides, the camera that takes their pictures, and benchmarks may.
"""

from __future__ import annotations

import re
import sqlite3
from collections.abc import Collection, Iterable
from contextlib import closing
from functools import cache
from importlib import import_module
from pathlib import Path

import pytest

from bot.lib.plugins import PLUGINS_DIR, list_installed, list_needs
from storage.migrate import create_schema, list_migrations
from storage.plugin_tables import read_owners
from tests.support.paths import ROOT, TESTS, relative_path

pytestmark = pytest.mark.parametrize("plugin", list_installed())

_GUIDES_AND_BENCHMARKS = ("tests/support/screenshots/", "tests/bench/")
_REACHING_EVERY_TABLE = (
    "storage/migrations/",
    "storage/queries/merging.sql",
    "storage/queries/erasure.sql",
)
_TABLE = r"\b(?:FROM|JOIN|UPDATE|INTO) (\w+)"
_QUOTED_NAME = r"""["']([a-z]+[-_][\w-]+)["']"""


@cache
def read_sources() -> dict[str, str]:
    sources = {}
    for folder in ("bot", "storage", "tests"):
        for path in (ROOT / folder).rglob("*"):
            if path.suffix in {".py", ".sql", ".html", ".js"}:
                sources[relative_path(path)] = path.read_text(encoding="utf-8")
    return sources


def find_in(paths: Iterable[Path], pattern: str) -> set[str]:
    text = "\n".join(path.read_text(encoding="utf-8") for path in paths)
    return set(re.findall(pattern, text, re.MULTILINE))


def assert_not_named(
    plugin: str, pattern: str, names: Collection[str], also_in: tuple[str, ...] = ()
) -> None:
    """Fail if the pattern's group finds one of the names in a file that must work without it."""
    allowed = [*_GUIDES_AND_BENCHMARKS, *also_in]
    for other in list_installed():
        if plugin in (other, *list_needs(other)):
            allowed += [f"bot/plugins/{other}/", f"tests/plugins/{other}/"]
    offenders = []
    for path, source in read_sources().items():
        found = set(re.findall(pattern, source)).intersection(names)
        if found and not path.startswith(tuple(allowed)):
            offenders.append(f"{path}: {', '.join(sorted(found))}")
    assert not offenders, "\n".join(sorted(offenders))


def test_no_import_outside(plugin: str):
    """A repository is reached by its class, so this covers the store too."""
    assert_not_named(plugin, r"\b(?:bot|tests)[./]plugins(?:[./]| import )(\w+)", {plugin})


def test_no_button_outside(plugin: str):
    routes = import_module(f"bot.plugins.{plugin}.handlers").FEATURE.routes
    buttons = {route.trigger.__name__ for route in routes if not isinstance(route.trigger, str)}
    assert_not_named(plugin, r"\b([A-Z][a-z]+[A-Z]\w+)", buttons)


def test_no_text_outside(plugin: str):
    keys = find_in((PLUGINS_DIR / plugin).rglob("*.ftl"), r"^([a-z][\w-]*) *=")
    assert keys
    assert_not_named(plugin, _QUOTED_NAME, keys)
    # A key of one word, such as "needs", is known as a key only by its place.
    assert_not_named(plugin, r'\b(?:Text|Text\.of|Refusal|translate|ru|en)\(\s*"(\w+)"', keys)


def test_no_text_of_the_core_has_a_case_for_its_questions(plugin: str):
    """Its record type rewords the message instead; see `bot.framework.i18n`."""
    questions = find_in((PLUGINS_DIR / plugin).rglob("*.ftl"), r"^question-(\w+) *=")
    cases = find_in((ROOT / "locales").rglob("*.ftl"), r"^ +\*?\[(\w+)\]")
    assert not questions & cases


def test_no_query_outside(plugin: str):
    queries = find_in((PLUGINS_DIR / plugin).rglob("*.sql"), r"^-- name: (\w+)")
    assert_not_named(plugin, _QUOTED_NAME, queries)


def test_only_migrations_merging_and_erasure_name_its_tables(plugin: str):
    """Their tests do so too: the tables stay in the schema when a plug-in is deleted."""
    tables = {table for table, owner in read_owners().items() if owner == plugin}
    assert_not_named(plugin, _TABLE, tables, also_in=(*_REACHING_EVERY_TABLE, "tests/"))


def test_a_migration_says_who_owns_the_tables_that_only_it_fills(plugin: str):
    insert = r"INSERT INTO (\w+)"
    filled = find_in((PLUGINS_DIR / plugin).rglob("*.sql"), insert)
    filled -= find_in((ROOT / "storage/queries").glob("*.sql"), insert)
    unowned = sorted(filled - read_owners().keys())
    assert not unowned, f"Add to its migration: -- plugin {plugin}: {', '.join(unowned)}"


def test_a_merge_reaches_its_rows_about_organisations(plugin: str):
    last_version, _path = list_migrations()[-1]
    with closing(sqlite3.connect(":memory:")) as connection:
        create_schema(connection, last_version)
        rows = connection.execute(
            "SELECT t.name FROM sqlite_master t, pragma_foreign_key_list(t.name) k"
            " WHERE k.[table] = 'organisations'"
        ).fetchall()
    owners = read_owners()
    tables = {table for (table,) in rows if owners.get(table) == plugin}
    tables -= find_in([ROOT / "storage/queries/merging.sql"], _TABLE)
    has_hook = import_module(f"bot.plugins.{plugin}.handlers").FEATURE.on_merged
    assert has_hook or not tables, f"Move the rows of {tables} in `Feature.on_merged`."


def test_the_pages_that_it_adds_to_take_parts(plugin: str):
    parts = import_module(f"bot.plugins.{plugin}.handlers").FEATURE.page_parts
    pages = find_in((ROOT / "bot").rglob("*.py"), r"page_parts\(request, (?:\w+\.)?([A-Z]\w+)")
    assert {part.page.__name__ for part in parts} <= pages


def test_its_docstring_says_what_it_needs(plugin: str):
    docstring = import_module(f"bot.plugins.{plugin}").__doc__
    assert "It needs" in docstring
    assert [name for name in list_needs(plugin) if f"`{name}`" not in docstring] == []


def test_make_test_tries_it(plugin: str):
    scenarios = (TESTS / "plugins" / plugin / "scenarios").rglob("test_*.py")
    assert find_in(scenarios, r"pytest\.mark\.essential"), "Mark its main path as essential."
