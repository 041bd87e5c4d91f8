"""The chapter "The year in figures": four tiles, and the comparison with the year before."""

from __future__ import annotations

from collections import Counter
from decimal import ROUND_HALF_UP, Decimal

from bot.lib.reports.docx_model import (
    Alignment,
    KeyFigure,
    KeyFigures,
    Row,
    RuledColumn,
    RuledTable,
    Strong,
    cell,
)
from bot.lib.reports.models import Translate
from bot.plugins.dossier.annual_report.comparison import Comparison
from bot.plugins.dossier.annual_report.membership import MoveKind
from bot.plugins.dossier.annual_report.report import Report, Standing
from bot.plugins.dossier.paper import Chapters
from bot.plugins.figures.columns.labels import column_label


def add_chapter(chapters: Chapters, report: Report) -> None:
    work_tiles = [_decisions(report), _projects(report), _plan(report)]
    if not any(work_tiles) and report.standing is None:
        return
    chapters.start(report.translate("annual-figures"))
    if report.standing:
        chapters.add_lead(_describe_standing(report, report.standing))
    if any(work_tiles):  # the participants alone would only repeat the sentence
        tiles = tuple(filter(None, [_participants(report), *work_tiles]))
        chapters.blocks.append(KeyFigures(tiles))
    if report.standing:
        _add_comparison(chapters, report, report.standing)


def _describe_standing(report: Report, standing: Standing) -> str:
    key = "annual-standing"
    if standing.minutes_day:
        key = "annual-standing-by-minutes"
    participants = standing.participant_count
    observers = standing.observer_count
    size = report.translate("annual-size", participants=participants, observers=observers)
    if observers and not participants:
        size = report.translate("annual-only-observers", count=observers)
    text = report.translate(key, day=standing.minutes_day or report.last_day, size=size)
    if standing.link_count:
        text += " " + report.translate("annual-links", count=standing.link_count)
    return text


def _participants(report: Report) -> KeyFigure | None:
    """Count the newcomers. In the register's first year they cannot be told from the others."""
    translate = report.translate
    if report.standing is None or not report.standing.participant_count:
        return None
    counts = Counter(move.kind for move in report.moves)
    note = ""
    if report.standing.minutes_day is None:
        note = translate("annual-tile-left", count=counts[MoveKind.LEFT])
    if report.previous_standing and counts[MoveKind.ADMITTED]:
        return KeyFigure(translate("annual-tile-newcomers"), str(counts[MoveKind.ADMITTED]), note)
    return KeyFigure(translate("annual-participants"), str(report.standing.participant_count), note)


def _decisions(report: Report) -> KeyFigure | None:
    proceedings = report.proceedings
    if not proceedings.decision_count:
        return None
    note = ""
    if minutes_count := sum(1 for each in proceedings.meetings if each.minutes and each.decisions):
        note = report.translate("annual-tile-minutes", count=minutes_count)
    label = report.translate("annual-tile-decisions")
    return KeyFigure(label, str(proceedings.decision_count), note)


def _projects(report: Report) -> KeyFigure | None:
    if not report.projects:
        return None
    return KeyFigure(report.translate("annual-tile-projects"), str(len(report.projects)), "")


def _plan(report: Report) -> KeyFigure | None:
    """Count the milestones reached. Those that are not due yet must not look like failures."""
    translate = report.translate
    total = len(report.planned)
    if not total:
        return None
    label = translate("annual-tile-plan")
    done = sum(not milestone.is_open for milestone in report.planned)
    not_due = sum(each.is_open and each.due >= report.today for each in report.planned)
    if not_due == total:
        return KeyFigure(label, str(total), translate("summary-planned", count=total))
    note = translate("summary-done", total=total)
    if not_due:
        note = translate("annual-tile-not-due", count=not_due)
    return KeyFigure(label, translate("summary-part", count=done, total=total), note)


def _add_comparison(chapters: Chapters, report: Report, standing: Standing) -> None:
    translate = report.translate
    rows = _list_count_rows(report, standing)
    for comparison in report.comparisons:
        rows.append(_column_row(comparison, standing, translate))
    if not rows:
        return
    columns = (
        RuledColumn(translate("annual-column-indicator")),
        RuledColumn(str(report.year - 1), 32, Alignment.RIGHT),
        RuledColumn(str(report.year), 32, Alignment.RIGHT),
        RuledColumn(translate("annual-column-change"), 26, Alignment.RIGHT),
    )
    chapters.add_table(translate("annual-comparison"), RuledTable(columns, tuple(rows)))

    remarks = []
    if report.previous_standing and not report.is_finished:
        day = report.last_day
        remarks.append(translate("annual-comparison-unfinished", year=str(report.year), day=day))
    if report.comparisons:
        remarks.append(translate("annual-comparison-basis"))
    chapters.add_remark(*remarks)


def _list_count_rows(report: Report, standing: Standing) -> list[Row]:
    """Return a row for each count that is known for both years, unless it is 0 in both."""
    translate = report.translate
    previous = report.previous_standing
    if previous is None:
        return []
    counts = [
        ("annual-participants", previous.participant_count, standing.participant_count),
        ("annual-observers", previous.observer_count, standing.observer_count),
        ("annual-confirmed-links", previous.link_count, standing.link_count),
    ]
    rows: list[Row] = []
    for key, before, after in counts:
        if before is None or after is None or before == after == 0:
            continue
        label = translate(key)
        if report.is_finished:
            label = translate("annual-at-year-end", label=label)
        change = _signed(Decimal(after - before), translate)
        rows.append((label, str(before), str(after), Strong(change)))
    return rows


def _column_row(comparison: Comparison, standing: Standing, translate: Translate) -> Row:
    label = translate("as-is", text=column_label(comparison.column))
    coverage = translate(
        "annual-coverage", count=comparison.organisation_count, total=standing.participant_count
    )
    difference = comparison.after - comparison.before
    if comparison.before > 0:
        percent = (100 * difference / comparison.before).quantize(Decimal("0.1"), ROUND_HALF_UP)
        change = translate("annual-percent", number=_signed(percent, translate))
    else:  # a share of nothing, or of a loss, means nothing
        change = _signed(difference, translate)
    return (
        cell(label, notes=[coverage]),
        translate("as-is", text=comparison.before),
        translate("as-is", text=comparison.after),
        Strong(change),
    )


def _signed(number: Decimal, translate: Translate) -> str:
    digits = translate("as-is", text=abs(number))
    if number > 0:
        return f"+{digits}"
    if number < 0:
        return f"−{digits}"
    return digits
