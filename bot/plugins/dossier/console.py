"""The console's `export dossier`."""

from __future__ import annotations

from pathlib import Path

from bot.app.admin.exports import Exported, read_with_context, write_new_file
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.lib.reports.render_process import RenderError
from bot.plugins.dossier.archive import pack
from bot.plugins.dossier.contents import load_contents
from storage.database import DatabaseUnavailableError


def export_dossier(settings: Settings, file: Path) -> Exported:
    """Write the dossier as a ZIP file in the cluster's language.

    Raises:
        FatalError: If the name does not end in .zip, or reading, rendering or writing fails.
    """
    if file.suffix.lower() != ".zip":
        raise FatalError(f"the dossier is an archive: name it {file.stem}.zip")
    contents = read_with_context(
        settings, lambda context: load_contents(context, context.app.default_language)
    )
    try:
        archive = pack(contents)
    except RenderError:
        raise FatalError("a document could not be rendered in time: try again") from None
    except DatabaseUnavailableError as error:
        raise FatalError(f"a stored file cannot be read ({error}): try again") from None
    write_new_file(file, archive.content)
    return Exported(archive.file_count, "files", archive.missing)


EXPORTS = {"dossier": export_dossier}
