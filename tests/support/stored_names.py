"""The names that databases, backups and sent messages hold, which a later version must keep.

Run this module before a release to add that version's names to RELEASED_NAMES. Those of
a plug-in go to a file in its test folder, so that they are deleted with it.
"""

from __future__ import annotations

import re
from pathlib import Path

from bot.framework.feature import Feature
from bot.framework.messages import MessageKind
from bot.lib.plugins import PLUGINS_DIR, import_from_each
from storage.migrate import MIGRATIONS_DIR, checksum, list_migrations
from tests.support.paths import ROOT, TESTS
from tests.support.plugins import ALL_FEATURES, INSTALLED, collect
from tests.support.stored_fields import StoredField, list_stored_fields

RELEASED_NAMES = ROOT / "tests" / "fixtures" / "released_names.txt"
CHART_FIELDS_OF_1_0 = tuple(
    f"field outbox.body.blocks.chart.{name}"
    for name in ("arcs", "bars", "grid", "is_wide", "legend", "marker", "nodes", "title")
)
"""The only fields that are gone. test_upgrade.py checks that such a message is still sent."""
RETIRED_BUTTONS = {"button bltsopen", "button fh", "button talkheld"}
"""A press on one of these is answered as outdated."""
_SUBJECT_KIND = "minutes.content.sections.results.ballot.subject_kind"
"""A stored field whose values are declared by features, not by an enum."""


def list_current() -> set[str]:
    """Return a line for each SQL script, job, kind of message, record type, form and button.

    Each field of the JSON that is stored has one too, and each value of an enum in it.
    """
    scripts = [path for _, path in list_migrations()]
    scripts += MIGRATIONS_DIR.with_name("postgresql").glob("*.sql")
    own_scripts = (MIGRATIONS_DIR / "postgresql").glob("*.sql")
    return {
        *_describe_fields(list_stored_fields()),
        *_describe_feature(ALL_FEATURES),
        *(f"script {path.name} {checksum(path)}" for path in scripts),
        *(f"script postgresql/{path.name} {checksum(path)}" for path in own_scripts),
        *(f"message {name}" for name in MessageKind.DECLARED),
    }


def list_current_of(plugin: str) -> set[str]:
    """Return the lines of `list_current` that a plug-in declares."""
    [handlers] = import_from_each([plugin], "handlers")
    lines = _describe_feature(handlers.FEATURE)
    for classes in collect("release", "STORED_CLASSES", [plugin]):
        lines |= _describe_fields(list_stored_fields(classes))
    for path in (PLUGINS_DIR / plugin).rglob("*.py"):
        kinds = re.findall(r'MessageKind\(\s*"(.+?)"', path.read_text(encoding="utf-8"))
        lines.update(f"message {name}" for name in kinds)
    return lines


def _describe_feature(feature: Feature) -> set[str]:
    buttons = [route.trigger for route in feature.routes if not isinstance(route.trigger, str)]
    return {
        *(f"job {name}" for name in feature.jobs),
        *(f"record {name}" for name in feature.record_types),
        *(f"form {route.form.name}" for route in feature.forms),
        *(f"value {_SUBJECT_KIND} {kind}" for kind in feature.ballot_subjects),
        *(f"button {button.TAG}" for button in buttons),
    }


def _describe_fields(fields: list[StoredField]) -> set[str]:
    return {
        *(field.describe() for field in fields),
        *(
            f"value {each.path}.{each.name} {value}"
            for each in fields
            for value in each.enum_values
        ),
    }


def _file_of(plugin: str) -> Path:
    return TESTS / "plugins" / plugin / RELEASED_NAMES.name


def list_released() -> set[str]:
    lines = []
    for path in (RELEASED_NAMES, *map(_file_of, INSTALLED)):
        if path.exists():
            lines += path.read_text(encoding="utf-8").splitlines()
    return {line for line in lines if not line.startswith(CHART_FIELDS_OF_1_0)} - RETIRED_BUTTONS


def save_released(lines: set[str]) -> None:
    """Write each line to the file of the plug-in that declares it, or else to the core's."""
    by_file = {_file_of(plugin): lines & list_current_of(plugin) for plugin in INSTALLED}
    by_file[RELEASED_NAMES] = lines.difference(*by_file.values())
    for path, own_lines in by_file.items():
        path.write_text("".join(f"{line}\n" for line in sorted(own_lines)), encoding="utf-8")


if __name__ == "__main__":
    save_released(list_released() | list_current())
