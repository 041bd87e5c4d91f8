"""The annual report's Word file: her results, five chapters, the signature and the annex."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from fractions import Fraction
from math import floor

from bot.features.assembly.models import ASSEMBLY_ID
from bot.features.roadmap.gantt import day_text
from bot.features.roadmap.models import ActionItem
from bot.features.roadmap.rules import has_estimated_day
from bot.features.roadmap.views import phase_text
from bot.lib.reports import render_process
from bot.lib.reports.docx_model import (
    Alignment,
    Block,
    Document,
    GroupRow,
    Paragraph,
    Quiet,
    Row,
    RuledColumn,
    RuledTable,
    Signature,
    Span,
    Style,
    paragraph,
)
from bot.lib.reports.models import Translate
from bot.lib.reports.paper import UNKNOWN, typed_prose
from bot.plugins.dossier import decision_table
from bot.plugins.dossier.annual_report import figures
from bot.plugins.dossier.annual_report.chronicle import chronicle_table
from bot.plugins.dossier.annual_report.report import Report
from bot.plugins.dossier.paper import Chapters, describe_preparer
from bot.plugins.dossier.proceedings import ReportedMeeting


def name_of(report: Report) -> str:
    return report.translate("annual-name", year=str(report.year))


def render(report: Report) -> bytes:
    """Return the DOCX file. Blocks, and may raise RenderError."""
    translate = report.translate
    year = str(report.year)
    chapters = Chapters(translate)
    figures.add_chapter(chapters, report)
    _add_bodies(chapters, report)
    if chronicle := chronicle_table(report):
        chapters.start(translate("annual-chronicle"))
        chapters.blocks.append(chronicle)
    _add_plan_and_fact(chapters, report)
    _add_next_year(chapters, report)

    title: list[Span] = [translate("annual-title", year=year)]
    if not report.is_finished:
        title += ["\n", Quiet(translate("annual-as-of", day=report.last_day))]
    blocks = report.letterhead.blocks
    blocks.append(paragraph(*title, style=Style.TITLE))
    body = typed_prose(report.texts.results) + chapters.blocks
    blocks += body or typed_prose(translate("annual-empty"))

    if isinstance(blocks[-1], Paragraph):  # the signature has some text on its page
        blocks[-1] = replace(blocks[-1], keep_with_next=True)

    annex = _annex(report)
    if annex:
        blocks.append(paragraph(translate("annual-has-annex", year=year), keep_with_next=True))
    profile = report.profile
    preparer = describe_preparer(report.preparer, report.letterhead.email, translate)
    blocks.append(Signature(profile.signer_post, profile.signer_name, preparer=preparer))
    blocks += annex

    cluster = report.letterhead.cluster
    language = translate("doc-language")
    document = Document(tuple(blocks), name_of(report), cluster, language, report.today)
    return render_process.render(document)


def _add_bodies(chapters: Chapters, report: Report) -> None:
    """Add the bodies that met in the year, under the names that their last minutes give them."""
    translate = report.translate
    proceedings = report.proceedings
    if not proceedings.meetings:
        return
    meetings_by_body = defaultdict(list)
    for meeting in proceedings.meetings:
        meetings_by_body[meeting.body_id].append(meeting)

    columns = [RuledColumn(translate("annual-column-body"))]
    if proceedings.meeting_count:
        columns.append(RuledColumn(translate("annual-column-meetings"), 23, Alignment.CENTRE))
    if proceedings.absentee_vote_count:
        columns.append(RuledColumn(translate("annual-column-absentee"), 27, Alignment.CENTRE))
    columns.append(RuledColumn(translate("annual-column-decisions"), 22, Alignment.CENTRE))
    columns.append(RuledColumn(translate("annual-column-turnout"), 29, Alignment.CENTRE))

    rows: list[Row] = []
    for body_id in sorted(meetings_by_body, key=lambda each: (each != ASSEMBLY_ID, each)):
        meetings = meetings_by_body[body_id]
        remote_count = sum(meeting.is_remote for meeting in meetings)
        row = [meetings[-1].body or translate("body-assembly")]
        if proceedings.meeting_count:
            row.append(str(len(meetings) - remote_count))
        if proceedings.absentee_vote_count:
            row.append(str(remote_count))
        row.append(str(sum(len(meeting.decisions) for meeting in meetings)))
        row.append(_describe_turnout(meetings, translate))
        rows.append(tuple(row))

    chapters.start(translate("annual-bodies"))
    chapters.add_lead(decision_table.describe_counts(proceedings, translate))
    chapters.add_table(translate("annual-bodies-table"), RuledTable(tuple(columns), tuple(rows)))
    if proceedings.unsigned_count:
        chapters.add_remark(translate("proceedings-unsigned", count=proceedings.unsigned_count))


def _describe_turnout(meetings: Sequence[ReportedMeeting], translate: Translate) -> str:
    """Return the mean turnout, each meeting's as a share of the roll in its own minutes."""
    shares = []
    for meeting in meetings:
        if meeting.minutes is None:
            continue
        content = meeting.minutes.content
        if content.voters and not content.is_turnout_withheld:
            shares.append(Fraction(content.voter_count, len(content.voters)))
    if not shares:
        return UNKNOWN
    percent = floor(100 * sum(shares) / len(shares) + Fraction(1, 2))
    return translate("annual-percent", number=str(percent))


def _add_plan_and_fact(chapters: Chapters, report: Report) -> None:
    translate = report.translate
    year = str(report.year)
    rows: list[Row | GroupRow] = [_milestone_row(each, report) for each in report.planned]
    if report.also_reached:
        rows.append(GroupRow(translate("annual-also-reached", year=year)))
        rows += [_milestone_row(each, report) for each in report.also_reached]
    if not rows:
        return
    columns = (
        RuledColumn(translate("annual-column-milestone")),
        RuledColumn(translate("annual-column-due"), 25),
        RuledColumn(translate("annual-column-done"), 32),
    )
    chapters.start(translate("annual-plan"))
    chapters.add_table(translate("annual-plan-table", year=year), RuledTable(columns, tuple(rows)))


def _milestone_row(milestone: ActionItem, report: Report) -> Row:
    translate = report.translate
    if milestone.done_on and has_estimated_day(milestone):
        fact = translate("annual-done")
    elif milestone.done_on:
        fact = report.table_date(milestone.done_on)
    elif milestone.is_reported and not report.is_finished:
        fact = translate("annual-reported")
    elif milestone.due >= report.today:
        fact = translate("annual-not-due")
    else:
        fact = translate("annual-not-done")
    return (milestone.text, translate("as-is", text=day_text(milestone, milestone.due)), fact)


def _add_next_year(chapters: Chapters, report: Report) -> None:
    translate = report.translate
    year = str(report.year + 1)
    rows: list[Row] = []
    for milestone in report.next_milestones:
        name = translate("as-is", text=phase_text(milestone))
        due = translate("annual-no-new-date")
        if milestone.due.year > report.year:
            due = report.table_date(milestone.due)
        rows.append((name, milestone.text, due))

    plans = typed_prose(report.texts.plans)
    if not rows and not plans:
        return
    chapters.start(translate("annual-next", year=year))
    chapters.blocks += plans
    if rows:
        columns = (
            RuledColumn(translate("annual-column-phase"), 56),
            RuledColumn(translate("annual-column-milestone")),
            RuledColumn(translate("annual-column-due"), 25),
        )
        table = RuledTable(columns, tuple(rows))
        chapters.add_table(translate("annual-next-table", year=year), table)


def _annex(report: Report) -> list[Block]:
    translate = report.translate
    year = str(report.year)
    table = decision_table.decision_table(report.proceedings, translate)
    if table is None:
        return []
    blocks: list[Block] = [
        paragraph(translate("annual-annex", year=year), style=Style.ANNEX),
        paragraph(translate("annual-annex-title", year=year), style=Style.TITLE),
        table,
    ]
    if omissions := decision_table.describe_omissions(report.proceedings, translate):
        blocks.append(paragraph(omissions, style=Style.REMARK))
    return blocks
