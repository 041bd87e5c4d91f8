"""The check that Python's SQLite library can run the product's SQL."""

from __future__ import annotations

import sqlite3

from bot.config.errors import SettingsError

MIN_SQLITE_VERSION = (3, 38)
"""The first version with the operator `->>`, and with the JSON functions in every usual build."""


def check_sqlite_version() -> None:
    """Raise SettingsError if SQLite is too old. With PostgreSQL too, backups are SQLite files."""
    if sqlite3.sqlite_version_info >= MIN_SQLITE_VERSION:
        return
    found = ".".join(map(str, sqlite3.sqlite_version_info))
    needed = ".".join(map(str, MIN_SQLITE_VERSION))
    raise SettingsError(
        f"this Python has SQLite {found}, and Veche needs {needed} or newer: "
        "use Debian 12, Ubuntu 24.04 or a later system, or Docker Compose"
    )
