"""Which plug-in owns which tables, as the migrations record it."""

from __future__ import annotations

import re

from storage.migrate import list_migrations

_OWNERSHIP = re.compile(r"^-- plugin (\w+): (.+)$", re.MULTILINE)


def read_owners() -> dict[str, str]:
    """Return {table: plug-in}, from lines such as "-- plugin notes: notes, note_readers"."""
    owners = {}
    for _version, path in list_migrations():
        for plugin, tables in _OWNERSHIP.findall(path.read_text(encoding="utf-8")):
            for table in tables.split(","):
                owners[table.strip()] = plugin
    return owners
