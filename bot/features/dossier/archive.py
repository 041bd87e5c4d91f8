"""Packs the summary and its annexes into a ZIP file, after the transaction."""

from __future__ import annotations

from dataclasses import dataclass
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from bot.features.dossier.contents import Annex, Contents
from bot.features.dossier.rules import file_name
from bot.features.dossier.summary import Summary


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
    buffer, annexes, translate = BytesIO(), contents.annexes, contents.translate
    missing: list[Annex] = []
    with ZipFile(buffer, "w") as archive:

        def add(path: str, content: bytes) -> None:
            info = ZipInfo(path, contents.today.timetuple()[:6])
            info.external_attr = 0o644 << 16
            archive.writestr(info, content, ZIP_DEFLATED)

        for number, annex in enumerate(annexes, 1):
            title = f"{number:0{len(str(len(annexes)))}}. {annex.title}"
            for file in annex.files:
                name = file_name(title, file.name, file.note)
                if (content := file.read()) is not None:
                    add(f"{translate('dossier-annexes')}/{name}", content)
                elif annex not in missing:
                    missing.append(annex)
        add(file_name(contents.name, ".docx"), Summary(contents, missing).render())
        file_count = len(archive.namelist())
    return Archive(buffer.getvalue(), file_count, [annex.title for annex in missing])
