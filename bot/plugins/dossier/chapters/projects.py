"""The chapter on the joint projects, in the order of their priority."""

from __future__ import annotations

from bot.framework.screen import ShortDate
from bot.lib.reports.docx_model import (
    Cell,
    Row,
    RuledColumn,
    RuledTable,
    Span,
    Strong,
    cell,
)
from bot.lib.reports.paper import UNKNOWN
from bot.plugins.cooperation.labels import STAGE_LABELS
from bot.plugins.cooperation.models import Project, ProjectStage
from bot.plugins.dossier.contents import AnnexKind, Contents
from bot.plugins.dossier.paper import Chapters, number_column


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    if not contents.projects:
        return
    title = contents.translate("projects-chapter")
    chapters.start(title)
    chapters.add_lead(_describe(contents))
    chapters.add_table(title, _table(contents))


def _describe(contents: Contents) -> str:
    translate = contents.translate
    projects = contents.projects
    closed_count = sum(not project.is_open for project in projects)
    sentences = [translate("projects-lead", count=len(projects), closed=closed_count)]
    idea_count = sum(project.stage is ProjectStage.IDEA for project in projects)
    if 0 < idea_count < len(projects):
        sentences.append(translate("projects-lead-ideas", count=idea_count))

    member_ids: set[int] = set()
    for project in projects:
        member_ids |= project.member_ids
    count = sum(voter.id in member_ids for voter in contents.voters)
    voter_count = len(contents.voters)
    if 0 < count < voter_count:
        sentences.append(translate("projects-lead-members", count=count, total=voter_count))
    elif count > 1:
        sentences.append(translate("projects-lead-all-members"))
    annexes = contents.cite_annexes(AnnexKind.PASSPORT)
    sentences.append(translate("projects-lead-passports", count=len(projects), annexes=annexes))
    return " ".join(sentences)


def _table(contents: Contents) -> RuledTable:
    """Return the projects. Budgets are printed as they were typed."""
    translate = contents.translate
    projects = contents.projects
    has_budgets = any(project.budget for project in projects)
    stage_header = translate("projects-column-stage")
    if any(project.starts_on or project.ends_on for project in projects):
        stage_header = translate("projects-column-stage-and-dates")
    columns = [
        number_column(translate, len(projects)),
        RuledColumn(translate("projects-column-project")),
        RuledColumn(stage_header, 31),
    ]
    if has_budgets:
        columns.append(RuledColumn(translate("projects-column-budget"), 32))

    rows: list[Row] = []
    for number, project in enumerate(projects, 1):
        stage = contents.plain(STAGE_LABELS[project.stage])
        row: list[Span | Cell] = [
            str(number),
            _project_cell(contents, project),
            cell(stage, notes=[_describe_dates(contents, project)]),
        ]
        if has_budgets:
            row.append(project.budget or UNKNOWN)
        rows.append(tuple(row))
    return RuledTable(tuple(columns), tuple(rows))


def _project_cell(contents: Contents, project: Project) -> Cell:
    translate = contents.translate
    lead = project.lead_name
    if not contents.organisations[project.lead_id].is_participant:
        lead = translate("projects-former-lead", name=lead)
    notes = [translate("projects-members", lead=lead, count=len(project.partners_on_record))]
    if project.result:
        notes.append(translate("projects-result", result=_in_one_line(project.result)))
    else:
        notes.append(translate("projects-goal", goal=_in_one_line(project.goal)))
    if project.needs and project.is_open:
        notes.append(translate("projects-needs", needs=_in_one_line(project.needs)))
    return cell(Strong(project.title), notes=notes)


def _in_one_line(text: str) -> str:
    """Join the lines of a list with semicolons, unless they end in punctuation already."""
    *first_lines, last_line = text.strip().splitlines()
    parts = []
    for line in filter(None, map(str.strip, first_lines)):
        if line.endswith((".", ",", ";", ":", "!", "?")):
            parts.append(line)
        else:
            parts.append(f"{line};")
    return " ".join([*parts, last_line.strip()])


def _describe_dates(contents: Contents, project: Project) -> str:
    """Return the months in which it starts and ends, as far as they are known."""
    translate = contents.translate
    pattern = translate("paper-month-pattern")
    if project.starts_on and project.ends_on:
        first = ShortDate(project.starts_on, pattern)
        return translate("projects-months", first=first, last=ShortDate(project.ends_on, pattern))
    if project.starts_on:
        return translate("projects-from", first=ShortDate(project.starts_on, pattern))
    if project.ends_on:
        return translate("projects-until", last=ShortDate(project.ends_on, pattern))
    return ""
