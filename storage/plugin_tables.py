"""Which plug-in owns which tables, as the migrations record it."""

from __future__ import annotations

import re

from storage.migrate import list_migrations
from storage.readonly import count_rows, list_tables
from storage.sql import RawConnection

_OWNERSHIP = re.compile(r"^-- plugin (\w+): (.+)$", re.MULTILINE)


def read_owners() -> dict[str, str]:
    """Return {table: plug-in}, from lines such as "-- plugin notes: notes, note_readers"."""
    owners = {}
    for _version, path in list_migrations():
        for plugin, tables in _OWNERSHIP.findall(path.read_text(encoding="utf-8")):
            for table in tables.split(","):
                owners[table.strip()] = plugin
    return owners


def list_plugins_with_data(connection: RawConnection) -> set[str]:
    """Return the plug-ins that have a row in any table, whatever the schema version."""
    existing_tables = list_tables(connection)
    plugins = set()
    for table, plugin in read_owners().items():
        if table in existing_tables and count_rows(connection, table):
            plugins.add(plugin)
    return plugins
