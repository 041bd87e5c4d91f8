"""The chronicle of a year: who came and went, the projects begun, and the general assemblies."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from bot.features.assembly.models import ASSEMBLY_ID
from bot.features.decisions.wording import signed_words
from bot.framework.screen import Capitalised, ShortDate, Text
from bot.lib.parsing.text import shorten_line
from bot.lib.reports.docx_model import Cell, Row, RuledColumn, RuledTable, Span, Strong
from bot.plugins.dossier.annual_report.membership import MoveKind
from bot.plugins.dossier.annual_report.report import Report

MAX_NAMES = 5
"""The most organisations that a line names. More are only counted."""
MAX_PROJECTS = 8
"""The same for the projects of a month, whose row must fit on a page."""
MAX_DECISION_CHARS = 250
"""How much of a decision is quoted. The annex has all of it."""

_MOVE_KEYS = {
    MoveKind.ADMITTED: "annual-admitted",
    MoveKind.OBSERVER_ADDED: "annual-observers-added",
    MoveKind.BECAME_OBSERVER: "annual-became-observers",
    MoveKind.LEFT: "annual-left",
    MoveKind.MERGED: "annual-merged",
}


@dataclass(frozen=True)
class _Line:
    day: date
    spans: tuple[Span, ...]


def chronicle_table(report: Report) -> RuledTable | None:
    """Return a row for each month in which something happened; None if nothing did."""
    lines = [*_list_moves(report), *_list_projects(report), *_list_assemblies(report)]
    if not lines:
        return None
    lines_by_month = defaultdict(list)
    for line in sorted(lines, key=lambda line: line.day):
        lines_by_month[line.day.replace(day=1)].append(line.spans)
    rows: list[Row] = []
    for month, month_lines in lines_by_month.items():
        name = Capitalised(Text.of("as-is", text=ShortDate(month, "LLLL")))
        rows.append((Strong(report.translate("as-is", text=name)), Cell(tuple(month_lines))))
    return RuledTable((RuledColumn(width_mm=24), RuledColumn()), tuple(rows))


def _list_moves(report: Report) -> Iterator[_Line]:
    """Yield one line for each month and kind of move."""
    groups = defaultdict(list)
    for move in report.moves:
        groups[move.at.month, move.kind].append(move)
    for (_month, kind), moves in groups.items():
        key = _MOVE_KEYS[kind]
        if kind is MoveKind.ADMITTED and report.previous_standing is None:
            # A new register also takes in those who joined long before.
            key = "annual-entered"
        sentence = report.translate(key, count=len(moves))
        if len(moves) > MAX_NAMES:
            text = report.translate("annual-move-counted", sentence=sentence, count=len(moves))
        else:
            names = "; ".join(report.names[move.organisation_id] for move in moves)
            text = report.translate("annual-move-named", sentence=sentence, names=names)
        yield _Line(moves[0].at.date(), (text,))


def _list_projects(report: Report) -> Iterator[_Line]:
    lines_by_month = defaultdict(list)
    for project in report.projects:
        if project.starts_on:
            text = report.translate("annual-project-begun", title=project.title)
            lines_by_month[project.starts_on.month].append(_Line(project.starts_on, (text,)))
    for lines in lines_by_month.values():
        if len(lines) > MAX_PROJECTS:
            yield _Line(
                lines[0].day, (report.translate("annual-projects-begun", count=len(lines)),)
            )
        else:
            yield from lines


def _list_assemblies(report: Report) -> Iterator[_Line]:
    """Name a meeting by its title. An absentee vote has none, so each decision is quoted."""
    translate = report.translate
    for meeting in report.proceedings.meetings:
        if meeting.body_id != ASSEMBLY_ID or not meeting.decisions:
            continue
        body = translate("body-assembly")
        day = report.table_date(meeting.day)
        if meeting.minutes and not meeting.is_remote:
            title = meeting.minutes.content.title
            yield _Line(
                meeting.day, (translate("annual-assembly", body=body, day=day, words=title), ".")
            )
            continue
        body = translate("proceedings-in-absentia", body=body)
        for reported in meeting.decisions:
            words = translate("as-is", text=signed_words(reported.decision))
            words = shorten_line(words, MAX_DECISION_CHARS).removesuffix(".")
            spans: list[Span] = [translate("annual-assembly", body=body, day=day, words=words)]
            if reported.repeal:
                spans += [" ", translate("annual-repealed")]
            yield _Line(meeting.day, (*spans, "."))
