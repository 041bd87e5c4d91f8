"""The chapter on the road map: the counts, the Gantt chart, and the milestones phase by phase."""

from __future__ import annotations

from itertools import groupby

from bot.features.decisions.wording import decision_source
from bot.features.roadmap import gantt, rules, views
from bot.features.roadmap.models import ActionItem
from bot.framework.screen import Capitalised, TableDate
from bot.lib.reports import render_process
from bot.lib.reports.docx_model import GroupRow, Picture, Row, RuledColumn, RuledTable, cell
from bot.plugins.dossier.contents import Contents
from bot.plugins.dossier.paper import Chapters, number_column
from bot.plugins.dossier.progress import count_progress

_OWNER_WIDTH_MM = 40
_DUE_WIDTH_MM = 24


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    if not contents.milestones:
        return
    translate = contents.translate
    chapters.start(translate("dossier-roadmap"))
    chapters.add_lead(_lead(contents))
    schedule = gantt.schedule_on_paper(contents.milestones, contents.today)
    _add_figures(chapters, contents, schedule)
    chapters.add_table(translate("dossier-roadmap-table"), _table(contents, schedule))
    remarks = []
    if any(rules.has_estimated_day(milestone) for milestone in contents.milestones):
        remarks.append(translate("dossier-roadmap-estimates"))
    if contents.has_project_milestones:
        remarks.append(translate("dossier-roadmap-projects"))
    chapters.add_remark(*remarks)


def _lead(contents: Contents) -> str:
    """Return the sentences that count the milestones, without the kinds of which there are none."""
    translate = contents.translate
    progress = count_progress(contents.milestones, contents.today)
    counts = {
        "dossier-roadmap-done": progress.done_count,
        "dossier-roadmap-reported": progress.reported_count,
        "dossier-roadmap-ahead": progress.ahead_count,
        "dossier-roadmap-late": progress.late_count,
    }
    parts = [translate(key, count=count) for key, count in counts.items() if count]

    if not parts:
        lead = translate("dossier-roadmap-count", total=progress.total)
    elif progress.total not in counts.values():
        lead = translate("dossier-roadmap-lead", total=progress.total, parts=", ".join(parts))
    else:
        mark = gantt.mark_on_paper(contents.milestones[0], contents.today)
        lead = translate("dossier-roadmap-all-alike", total=progress.total, state=str(mark))
    if progress.last:
        last = translate("dossier-roadmap-last", total=progress.total, day=progress.last.due)
        return f"{lead} {last}"
    return lead


def _add_figures(chapters: Chapters, contents: Contents, schedule: gantt.Schedule) -> None:
    pages = schedule.list_pages()
    for page in pages:
        title = contents.translate("dossier-roadmap-figure")
        if len(pages) > 1:
            title = contents.translate(
                "dossier-roadmap-figure-part", first=page.start + 1, last=page.stop
            )
        chart = schedule.chart(page).translate(contents.plain)
        chapters.add_figure(title, Picture(render_process.render(chart), chart.alt_text))


def _table(contents: Contents, schedule: gantt.Schedule) -> RuledTable:
    translate = contents.translate
    subject = translate("gantt-milestone")
    if any(_describe_result(contents, milestone) for milestone in schedule.milestones):
        subject = translate("dossier-roadmap-column-result")
    columns = (
        number_column(translate, len(schedule.milestones)),
        RuledColumn(subject),
        RuledColumn(translate("action-who"), _OWNER_WIDTH_MM),
        RuledColumn(translate("label-action_due"), _DUE_WIDTH_MM),
    )
    rows: list[Row | GroupRow] = []
    number = 0
    for phase, milestones in groupby(schedule.milestones, views.phase_text):
        rows.append(GroupRow(contents.plain(phase)))
        for milestone in milestones:
            number += 1
            rows.append(_row(contents, number, milestone))
    return RuledTable(columns, tuple(rows))


def _row(contents: Contents, number: int, milestone: ActionItem) -> Row:
    plain = contents.plain
    state = [plain(gantt.MARK_LABELS[gantt.mark_on_paper(milestone, contents.today)])]
    if milestone.done_on and milestone.done_on != milestone.due:
        state.append(plain(TableDate(milestone.done_on)))
    return (
        str(number),
        cell(plain(Capitalised(milestone.text)), notes=[_describe_result(contents, milestone)]),
        plain(views.assignee_on_paper(milestone)),
        cell(plain(gantt.day_text(milestone, milestone.due)), notes=state),
    )


def _describe_result(contents: Contents, milestone: ActionItem) -> str | None:
    """Return what was entered or decided. An expected result is printed only while it is ahead."""
    if milestone.achieved_result:
        return contents.translate("news-result", result=milestone.achieved_result)
    if milestone.decision_id in contents.decisions:
        source = decision_source(contents.decisions[milestone.decision_id])
        return contents.translate("dossier-roadmap-decided", source=source)
    if milestone.is_open and milestone.result:
        return contents.translate("dossier-roadmap-expected", result=milestone.result)
    return None
