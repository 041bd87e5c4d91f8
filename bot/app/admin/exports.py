"""The console's `export`: the features' tables, and the files that plug-ins add."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import TypeVar

from bot.app.admin.checks import load_app_context, read_database
from bot.app.registry import load_features
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.framework.request import Context
from bot.lib.plugins import import_from_each
from bot.lib.reports.spreadsheet_writer import render_csv, render_xlsx

T = TypeVar("T")


@dataclass(frozen=True)
class Exported:
    """What an export has written."""

    count: int
    unit: str
    """What was counted, such as "rows". It is a key of the `--json` output."""
    missing: Sequence[str] = ()
    """The titles of stored files that were left out, because they are lost."""


def list_exports(settings: Settings) -> dict[str, Callable[[Path], Exported]]:
    """Return the functions that write this cluster's exports to a file, by name."""
    exports: dict[str, Callable[[Path], Exported]] = {}
    for name in load_features(settings.plugins).exports:
        exports[name] = partial(export_table, settings, name)
    for console in import_from_each(settings.plugins, "console"):
        for name, export in console.EXPORTS.items():
            exports[name] = partial(export, settings)
    return exports


def read_with_context(settings: Settings, query: Callable[[Context], T]) -> T:
    """Run `query` as `read_database` does, and raise the same errors."""
    app_context = load_app_context(settings)
    return read_database(
        settings, lambda store: query(Context(datetime.now(UTC), store, app_context))
    )


def export_table(settings: Settings, name: str, file: Path) -> Exported:
    """Write the table `name` to a file.

    The format is CSV for a .csv file, otherwise XLSX. Raises FatalError if the database cannot be
    read or the file exists or cannot be written.
    """
    build = load_features(settings.plugins).exports[name]
    table = read_with_context(
        settings, lambda context: build(context, context.app.default_language)
    )
    if file.suffix.lower() == ".csv":
        content = render_csv(table)
    else:
        content = render_xlsx(table)
    write_new_file(file, content)
    return Exported(len(table.rows), "rows")


def write_new_file(file: Path, content: bytes) -> None:
    """Create the file; raise FatalError if it exists or cannot be written."""
    try:
        with file.open("xb") as stream:
            stream.write(content)
    except FileExistsError:
        raise FatalError(f"{file} already exists: choose another name") from None
    except OSError as error:
        raise FatalError(f"{file} cannot be written: {error.strerror}") from None
