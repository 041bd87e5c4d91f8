"""The names that databases, backups and sent messages hold, which a later version must keep.

Run this module before a release to add that version's names to RELEASED_NAMES.
"""

from __future__ import annotations

from bot.framework.messages import MessageKind
from storage.migrate import MIGRATIONS_DIR, checksum, list_migrations
from tests.support.paths import ROOT
from tests.support.plugins import ALL_FEATURES
from tests.support.stored_fields import list_stored_fields

RELEASED_NAMES = ROOT / "tests" / "fixtures" / "released_names.txt"
CHART_FIELDS_OF_1_0 = tuple(
    f"field outbox.body.blocks.chart.{name}"
    for name in ("arcs", "bars", "grid", "is_wide", "legend", "marker", "nodes", "title")
)
"""The only fields that are gone. test_upgrade.py checks that such a message is still sent."""
RETIRED_BUTTONS = {"button fh", "button talkheld"}
"""A press on one of these is answered as outdated."""


def list_current() -> set[str]:
    """Return a line for each SQL script, job, kind of message, record type, form and button.

    Each field of the JSON that is stored has one too, and each value of an enum in it.
    """
    scripts = [path for _, path in list_migrations()]
    scripts += MIGRATIONS_DIR.with_name("postgresql").glob("*.sql")
    own_scripts = (MIGRATIONS_DIR / "postgresql").glob("*.sql")
    buttons = [route.trigger for route in ALL_FEATURES.routes if not isinstance(route.trigger, str)]
    fields = list_stored_fields()
    return {
        *(field.describe() for field in fields),
        *(
            f"value {each.path}.{each.name} {value}"
            for each in fields
            for value in each.enum_values
        ),
        *(f"script {path.name} {checksum(path)}" for path in scripts),
        *(f"script postgresql/{path.name} {checksum(path)}" for path in own_scripts),
        *(f"job {name}" for name in ALL_FEATURES.jobs),
        *(f"message {name}" for name in MessageKind.DECLARED),
        *(f"record {name}" for name in ALL_FEATURES.record_types),
        *(f"form {route.form.name}" for route in ALL_FEATURES.forms),
        *(f"button {button.TAG}" for button in buttons),
    }


def list_released() -> set[str]:
    lines = RELEASED_NAMES.read_text(encoding="utf-8").splitlines()
    return {line for line in lines if not line.startswith(CHART_FIELDS_OF_1_0)} - RETIRED_BUTTONS


if __name__ == "__main__":
    lines = sorted(list_released() | list_current())
    RELEASED_NAMES.write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")
