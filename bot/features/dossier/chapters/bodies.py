"""The chapter on the bodies of the cluster."""

from __future__ import annotations

from bot.features.assembly.views import body_name
from bot.features.dossier.contents import Contents
from bot.lib.reports.docx_model import Row, RuledColumn, RuledTable, cell
from bot.lib.reports.paper import Chapters


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    translate = contents.translate
    rows: list[Row] = []
    for body in contents.bodies:
        names = []
        for organisation in contents.participants:
            if body.is_assembly or organisation.id in body.member_ids:
                names.append(organisation.name)
        if body.cancel_reason or not names:
            continue
        if body.is_assembly:
            names = [translate("dossier-assembly-members")]
        rows.append((contents.plain(body_name(body)), cell(*names)))
    if not rows:
        return
    chapters.start(translate("dossier-bodies"))
    columns = (
        RuledColumn(translate("dossier-column-meeting")),
        RuledColumn(translate("dossier-column-member")),
    )
    chapters.add_table(translate("dossier-bodies"), RuledTable(columns, tuple(rows)))
