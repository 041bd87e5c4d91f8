"""The chapter on the links between participants."""

from __future__ import annotations

from bot.features.dossier.contents import Contents
from bot.lib.reports.docx_model import Row, RuledColumn, RuledTable
from bot.lib.reports.paper import Chapters


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    translate = contents.translate
    rows: list[Row] = []
    for link in contents.connectedness.links:
        subject = link.subject
        if not link.is_active:
            subject = translate("dossier-planned", subject=link.subject)
        rows.append((link.supplier_name, link.customer_name, subject))
    if not rows:
        return
    chapters.start(translate("dossier-links"))
    columns = (
        RuledColumn(translate("dossier-column-supplier")),
        RuledColumn(translate("dossier-column-customer")),
        RuledColumn(translate("dossier-column-subject")),
    )
    chapters.add_table(translate("dossier-links"), RuledTable(columns, tuple(rows)))
