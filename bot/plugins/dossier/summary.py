"""The summary of the dossier: one page for a reader who will read nothing else."""

from __future__ import annotations

from dataclasses import dataclass

from bot.lib.parsing.text import shorten_line
from bot.lib.reports.docx_model import (
    Alignment,
    Block,
    KeyFigure,
    KeyFigures,
    Paragraph,
    RuledColumn,
    RuledTable,
    Strong,
    Style,
    paragraph,
)
from bot.lib.reports.paper import typed_prose
from bot.plugins.dossier import column_tables, formalisation
from bot.plugins.dossier.contents import Contents
from bot.plugins.dossier.formalisation import ChapterNumbers, Fact
from bot.plugins.dossier.page_fit import column_width_mm, estimate_pages
from bot.plugins.dossier.progress import count_progress
from bot.plugins.figures.columns.labels import column_label
from bot.plugins.figures.columns.models import NO_YEAR, ColumnKind

MAX_COLUMN_TILES = 2
MAX_PROJECTS = 3
MAX_PROJECT_TITLE_CHARS = 130
MAX_BUDGET_MM = 60


@dataclass(frozen=True)
class _Parts:
    """What the summary has besides the secretary's texts."""

    figures: list[KeyFigure]
    facts: list[Fact]
    projects: list[tuple[str, str]]


def list_blocks(contents: Contents, heading: Paragraph, numbers: ChapterNumbers) -> list[Block]:
    """Return the summary, with as much as fits on a page.

    The secretary's texts are never cut. If they leave too little room, the priority projects are
    left out, and then the least important facts; the chapters have them all. If even that does
    not help, the summary is complete and takes a second page.
    """
    figures = _list_key_figures(contents)
    facts = formalisation.list_facts(contents, numbers)
    complete = _Parts(figures, facts, _list_priority_projects(contents))
    attempts = [complete, _Parts(figures, facts, [])]
    by_importance = sorted(facts, key=lambda fact: fact.importance, reverse=True)
    for dropped in reversed(by_importance):
        facts = [fact for fact in facts if fact is not dropped]
        attempts.append(_Parts(figures, facts, []))
    for parts in attempts:
        blocks = [heading, *_lay_out(contents, parts)]
        if estimate_pages(blocks) <= 1:
            return blocks
    return [heading, *_lay_out(contents, complete)]


def _lay_out(contents: Contents, parts: _Parts) -> list[Block]:
    translate = contents.translate
    blocks = typed_prose(contents.profile.about)
    if not contents.connectedness.participants:
        blocks.append(paragraph(translate("summary-no-participants"), style=Style.PROSE))
    if parts.figures:
        blocks.append(KeyFigures(tuple(parts.figures)))
    if parts.facts:
        rows = tuple((Strong(fact.label), fact.text) for fact in parts.facts)
        blocks.append(paragraph(translate("summary-formalisation"), style=Style.SUBHEADING))
        blocks.append(RuledTable((RuledColumn(width_mm=59), RuledColumn()), rows))
    if parts.projects:
        width_mm = max(column_width_mm(budget) for _title, budget in parts.projects)
        columns = (RuledColumn(), RuledColumn("", min(width_mm, MAX_BUDGET_MM), Alignment.RIGHT))
        blocks.append(paragraph(translate("summary-priority-projects"), style=Style.SUBHEADING))
        blocks.append(RuledTable(columns, tuple(parts.projects)))
    if proposals := typed_prose(contents.profile.proposals):
        blocks.append(paragraph(translate("summary-proposals"), style=Style.SUBHEADING))
        blocks += proposals
    return blocks


def _list_key_figures(contents: Contents) -> list[KeyFigure]:
    figures = [
        _participants_figure(contents),
        *_list_column_figures(contents),
        _links_figure(contents),
        _projects_figure(contents),
        _milestones_figure(contents),
    ]
    return [figure for figure in figures if figure is not None]


def _participants_figure(contents: Contents) -> KeyFigure | None:
    """Count the participants that vote or, while there are none, the observers."""
    translate = contents.translate
    if not contents.connectedness.participants:
        return None
    if not contents.voters:
        count = contents.plain(len(contents.connectedness.participants))
        return KeyFigure(translate("summary-observers"), count, translate("summary-without-vote"))
    note = translate("summary-with-vote")
    if industrial := contents.connectedness.industrial:
        note = translate("summary-industrial", count=len(industrial))
    return KeyFigure(translate("summary-participants"), contents.plain(len(contents.voters)), note)


def _list_column_figures(contents: Contents) -> list[KeyFigure]:
    """Return the totals of the first number columns. A plan for the future is not a key figure."""
    figures = []
    for printed in contents.columns:
        is_number = printed.column.kind is ColumnKind.NUMBER
        if not is_number or printed.total is None or printed.year > contents.today.year:
            continue
        note = contents.translate("dossier-total-covers", count=printed.total.known_count)
        if printed.year != NO_YEAR:
            note = contents.translate("summary-in-year", year=str(printed.year), coverage=note)
        label = contents.plain(column_label(printed.column))
        amount = column_tables.describe_amount(contents, printed, printed.total)
        figures.append(KeyFigure(label, amount, note))
    return figures[:MAX_COLUMN_TILES]


def _links_figure(contents: Contents) -> KeyFigure | None:
    active = contents.connectedness.active_links
    if not active:
        return None
    translate = contents.translate
    note = translate("summary-between-participants")
    if contract_count := len(contents.connectedness.contracted_links):
        note = translate("summary-with-contract", count=contract_count)
    return KeyFigure(translate("summary-links"), contents.plain(len(active)), note)


def _projects_figure(contents: Contents) -> KeyFigure | None:
    projects = contents.projects
    if not projects:
        return None
    translate = contents.translate
    note = ""
    if closed_count := sum(not project.is_open for project in projects):
        note = translate("summary-closed-projects", count=closed_count)
    return KeyFigure(translate("summary-projects"), contents.plain(len(projects)), note)


def _milestones_figure(contents: Contents) -> KeyFigure | None:
    total = len(contents.milestones)
    if not total:
        return None
    translate = contents.translate
    label = translate("summary-roadmap")
    done_count = count_progress(contents.milestones, contents.today).done_count
    if not done_count:
        return KeyFigure(label, contents.plain(total), translate("summary-planned", count=total))
    value = translate("summary-part", count=done_count, total=total)
    return KeyFigure(label, value, translate("summary-done", total=total))


def _list_priority_projects(contents: Contents) -> list[tuple[str, str]]:
    """Return the title and the typed budget of the open projects that staff ranked highest."""
    rows = []
    for project in contents.projects:
        if project.priority and project.is_open:
            title = shorten_line(project.title, MAX_PROJECT_TITLE_CHARS)
            rows.append((title, project.budget or ""))
    return rows[:MAX_PROJECTS]
