"""The chapter on the joint projects."""

from __future__ import annotations

from bot.features.cooperation.labels import STAGE_LABELS
from bot.features.dossier.contents import Contents
from bot.lib.reports.docx_model import Row, RuledColumn, RuledTable
from bot.lib.reports.paper import Chapters


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    translate = contents.translate
    rows: list[Row] = []
    for project in contents.projects:
        rows.append((project.title, contents.plain(STAGE_LABELS[project.stage], project.budget)))
    if not rows:
        return
    chapters.start(translate("dossier-projects"))
    columns = (
        RuledColumn(translate("dossier-column-project")),
        RuledColumn(translate("dossier-column-budget")),
    )
    chapters.add_table(translate("dossier-projects"), RuledTable(columns, tuple(rows)))
