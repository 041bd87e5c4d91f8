"""Packs the summary and its annexes into a ZIP file, after the transaction."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from bot.features.dossier.contents import Annex, Contents
from bot.features.dossier.document import render_document
from bot.features.dossier.rules import file_name


@dataclass(frozen=True)
class Archive:
    content: bytes
    file_count: int
    missing: list[str]
    """The titles of annexes with a lost file, which the summary marks."""


def pack(contents: Contents) -> Archive:
    """Render and read all files. Blocks for seconds.

    Raises:
        RenderError: If a Word file or a chart cannot be rendered now.
    """
    buffer = BytesIO()
    folder = contents.translate("dossier-annexes")
    number_width = len(str(len(contents.annexes)))
    missing: list[Annex] = []
    with ZipFile(buffer, "w") as archive:
        for number, annex in enumerate(contents.annexes, 1):
            title = f"{number:0{number_width}}. {annex.title}"
            for file in annex.files:
                content = file.read()
                if content is not None:
                    name = file_name(title, file.name, file.note)
                    _add_file(archive, f"{folder}/{name}", content, contents.today)
                elif annex not in missing:
                    missing.append(annex)
        document = render_document(contents, missing)
        _add_file(archive, file_name(contents.name, ".docx"), document, contents.today)
        file_count = len(archive.namelist())
    return Archive(buffer.getvalue(), file_count, [annex.title for annex in missing])


def _add_file(archive: ZipFile, path: str, content: bytes, day: date) -> None:
    info = ZipInfo(path, (day.year, day.month, day.day, 0, 0, 0))
    info.external_attr = 0o644 << 16  # the Unix permissions, rw-r--r--
    archive.writestr(info, content, ZIP_DEFLATED)
