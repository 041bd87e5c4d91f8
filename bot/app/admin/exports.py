"""Console commands that export tables and the dossier."""

from __future__ import annotations

from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import TypeVar

from bot.app.admin.checks import load_app_context, read_database
from bot.app.registry import load_features
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.framework.request import Context
from bot.lib.reports.render_process import RenderError
from bot.lib.reports.spreadsheet_writer import render_csv, render_xlsx
from bot.plugins.dossier.archive import Archive, pack
from bot.plugins.dossier.contents import load_contents
from storage.database import DatabaseUnavailableError

T = TypeVar("T")


def _read(settings: Settings, query: Callable[[Context], T]) -> T:
    app_context = load_app_context(settings)
    return read_database(
        settings, lambda store: query(Context(datetime.now(UTC), store, app_context))
    )


def export_table(settings: Settings, name: str, file: Path) -> int:
    """Write the export `name` to a file and return its number of rows.

    The format is CSV for a .csv file, otherwise XLSX. Raises FatalError if the database cannot be
    read or the file exists or cannot be written.
    """
    build = load_features(settings.plugins).exports[name]
    table = _read(settings, lambda context: build(context, context.app.default_language))
    if file.suffix.lower() == ".csv":
        content = render_csv(table)
    else:
        content = render_xlsx(table)
    write_new_file(file, content)
    return len(table.rows)


def export_dossier(settings: Settings, file: Path) -> Archive:
    """Write the dossier as a ZIP file in the cluster's language.

    Raises:
        FatalError: If the name does not end in .zip, or reading, rendering or writing fails.
    """
    if file.suffix.lower() != ".zip":
        raise FatalError(f"the dossier is an archive: name it {file.stem}.zip")
    contents = _read(settings, lambda context: load_contents(context, context.app.default_language))
    try:
        archive = pack(contents)
    except RenderError:
        raise FatalError("a document could not be rendered in time: try again") from None
    except DatabaseUnavailableError as error:
        raise FatalError(f"a stored file cannot be read ({error}): try again") from None
    write_new_file(file, archive.content)
    return archive


def write_new_file(file: Path, content: bytes) -> None:
    """Create the file; raise FatalError if it exists or cannot be written."""
    try:
        with file.open("xb") as stream:
            stream.write(content)
    except FileExistsError:
        raise FatalError(f"{file} already exists: choose another name") from None
    except OSError as error:
        raise FatalError(f"{file} cannot be written: {error.strerror}") from None
