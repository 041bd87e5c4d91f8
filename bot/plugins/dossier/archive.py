"""Packs the Word file and its annexes into a ZIP file, after the transaction."""

from __future__ import annotations

from dataclasses import dataclass

from bot.lib.archives import ZipArchive, file_name
from bot.plugins.dossier.contents import Annex, Contents
from bot.plugins.dossier.document import render_document


@dataclass(frozen=True)
class Archive:
    content: bytes
    file_count: int
    missing: list[str]
    """The titles of annexes with a lost file, which the list of annexes marks."""


def pack(contents: Contents) -> Archive:
    """Render and read all files. Blocks for seconds.

    Raises:
        RenderError: If a Word file or a chart cannot be rendered now.
    """
    archive = ZipArchive(contents.today)
    folder = contents.translate("dossier-annexes")
    number_width = len(str(len(contents.annexes)))
    missing: list[Annex] = []
    for number, annex in enumerate(contents.annexes, 1):
        title = f"{number:0{number_width}}. {annex.title}"
        for file in annex.files:
            content = file.read()
            if content is not None:
                name = file_name(title, file.name, file.note)
                archive.add(f"{folder}/{name}", content)
            elif annex not in missing:
                missing.append(annex)
    document = render_document(contents, missing)
    archive.add(file_name(contents.name, ".docx"), document)
    return Archive(archive.finish(), archive.file_count, [annex.title for annex in missing])
