"""The chapter on the meetings and their decisions."""

from __future__ import annotations

from bot.features.assembly.decisions.wording import decision_source, decision_text
from bot.features.dossier.contents import Contents
from bot.lib.reports.docx_model import Row, RuledColumn, RuledTable
from bot.lib.reports.paper import Chapters


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    translate = contents.translate
    rows: list[Row] = []
    for decision in contents.decisions.values():
        repeal_note = None
        if decision.repealed_by_id in contents.decisions:
            repeal = contents.decisions[decision.repealed_by_id]
            repeal_note = translate("dossier-repealed", source=decision_source(repeal))
        source = contents.plain(decision_source(decision))
        rows.append((source, contents.plain(repeal_note, decision_text(decision))))
    if not rows:
        return
    chapters.start(translate("dossier-decisions"))
    columns = (
        RuledColumn(translate("dossier-column-source")),
        RuledColumn(translate("dossier-column-decision")),
    )
    chapters.add_table(translate("dossier-decisions"), RuledTable(columns, tuple(rows)))
    if contents.has_omitted_minutes:
        chapters.add_remark(translate("dossier-omitted-minutes"))
