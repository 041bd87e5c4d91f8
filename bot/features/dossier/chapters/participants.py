"""The chapter on the participants."""

from __future__ import annotations

from bot.features.dossier.contents import Contents
from bot.lib.reports.docx_model import Row, RuledColumn, RuledTable
from bot.lib.reports.paper import Chapters


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    translate = contents.translate
    rows: list[Row] = []
    for participant in contents.participants:
        details = participant.details
        rows.append((details.full_name, contents.plain(details.inn, details.ogrn)))
    if not rows:
        return
    chapters.start(translate("dossier-participants"))
    columns = (
        RuledColumn(translate("dossier-column-organisation")),
        RuledColumn(translate("dossier-column-numbers")),
    )
    chapters.add_table(translate("dossier-participants"), RuledTable(columns, tuple(rows)))
