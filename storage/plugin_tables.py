"""Which plug-in owns which tables, as the migrations record it."""

from __future__ import annotations

import re

from storage.migrate import list_migrations
from storage.readonly import list_tables
from storage.sql import RawConnection

_OWNERSHIP = re.compile(r"^-- plugin (\w+): (.+)$", re.MULTILINE)
_DATA_CONDITION = re.compile(r"^-- data in (\w+): (.+)$", re.MULTILINE)


def read_owners() -> dict[str, str]:
    """Return {table: plug-in}, from lines such as "-- plugin notes: notes, note_readers"."""
    owners = {}
    for _version, path in list_migrations():
        for plugin, tables in _OWNERSHIP.findall(path.read_text(encoding="utf-8")):
            for table in tables.split(","):
                owners[table.strip()] = plugin
    return owners


def _read_data_conditions() -> dict[str, str]:
    """Return {table: SQL condition}, from lines such as "-- data in notes: text IS NOT NULL"."""
    conditions: dict[str, str] = {}
    for _version, path in list_migrations():
        conditions.update(_DATA_CONDITION.findall(path.read_text(encoding="utf-8")))
    return conditions


def list_plugins_with_data(connection: RawConnection) -> set[str]:
    """Return the plug-ins that have data in any table, whatever the schema version.

    Every row counts, unless a migration gives a condition that leaves out emptied ones.
    """
    conditions = _read_data_conditions()
    existing_tables = list_tables(connection)
    plugins = set()
    for table, plugin in read_owners().items():
        condition = conditions.get(table, "1 = 1")
        select = f'SELECT 1 FROM "{table}" WHERE {condition} LIMIT 1'  # noqa: S608 - from migrations
        if table in existing_tables and connection.execute(select).fetchall():
            plugins.add(plugin)
    return plugins
