"""The chapter on the road map."""

from __future__ import annotations

from bot.features.dossier import timeline
from bot.features.dossier.contents import Contents
from bot.features.roadmap.views import assignee_on_paper, progress_on_paper
from bot.lib.reports import render_process
from bot.lib.reports.docx_model import Picture, Row, RuledColumn, RuledTable
from bot.lib.reports.paper import Chapters


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    translate = contents.translate
    milestones = contents.milestones
    if not milestones:
        return
    chapters.start(translate("dossier-roadmap"))
    done_count = sum(not milestone.is_open for milestone in milestones)
    chapters.add_lead(translate("dossier-progress", done=done_count, total=len(milestones)))
    for chart in timeline.draw_pages(milestones, contents.today):
        translated = chart.translate(contents.plain)
        png = render_process.render(translated.as_wide())
        chapters.add_figure(translate("dossier-roadmap"), Picture(png, translated.alt_text))
    rows: list[Row] = []
    for milestone in milestones:
        progress = progress_on_paper(milestone.stage(contents.today))
        owner = contents.plain(assignee_on_paper(milestone))
        rows.append((milestone.text, owner, contents.plain(milestone.due, progress)))
    columns = (
        RuledColumn(translate("dossier-column-milestone")),
        RuledColumn(translate("dossier-column-owner")),
        RuledColumn(translate("dossier-column-due")),
    )
    chapters.add_table(translate("dossier-roadmap"), RuledTable(columns, tuple(rows)))
