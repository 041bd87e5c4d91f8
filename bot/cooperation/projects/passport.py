"""A project's passport as DOCX, and all projects as a spreadsheet."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from itertools import chain

from bot.cooperation.projects import views
from bot.cooperation.projects.rules import Project
from bot.people.organisations.rules import split_needs
from bot.reports import render_process
from bot.reports.docx_model import Block, Column, Document, Strong, Style, paragraph, table
from bot.reports.models import Translate
from bot.reports.spreadsheet_writer import Cell, Table
from bot.roadmap.milestones.rules import Milestone
from bot.roadmap.milestones.views import status_text
from bot.ui.i18n import Language
from bot.ui.request import Context
from bot.ui.screen import LazyFile


def passport_files(
    context: Context, projects: Sequence[Project], language: Language
) -> list[LazyFile]:
    """Read the projects now and return their passports, named by id, to render later."""
    milestones = context.store.roadmap.list_by_project([project.id for project in projects])
    owners = context.store.organisations.get_many(
        milestone.organisation_id for milestone in chain(*milestones.values())
    )
    names = {id_: owner.details.short_name for id_, owner in owners.items()}
    translate = context.app.renderer.translator.for_language(language)
    return [
        _passport_file(
            context,
            project,
            _milestones_section(milestones[project.id], names, context.today, translate),
            translate,
        )
        for project in projects
    ]


def _passport_file(
    context: Context, project: Project, milestones: list[Block], translate: Translate
) -> LazyFile:
    title, cluster = translate("project-passport"), context.app.cluster_name
    blocks: list[Block] = [
        paragraph(cluster, style=Style.SUBTITLE),
        paragraph(title, style=Style.TITLE),
    ]
    for key, value in {
        "label-project_title": project.title,
        **views.project_facts(project),
    }.items():
        if value is not None:
            text = translate("as-is", text=value)
            blocks.append(paragraph(Strong(translate(key)), f"\t{text}", style=Style.FACT))
    blocks += _participants_section(project, translate)
    if project.is_open and project.needs:
        blocks.append(paragraph(translate("needs"), style=Style.SECTION))
        blocks += (paragraph(need, style=Style.LIST) for need in split_needs(project.needs))
    blocks += milestones
    blocks.append(paragraph("", style=Style.GAP))
    blocks.append(paragraph(translate("project-passport-note", day=context.today)))
    document = Document(tuple(blocks), title, cluster, translate("doc-language"), context.today)
    return LazyFile(f"{title} {project.id}.docx", partial(render_process.render, document))


def _participants_section(project: Project, translate: Translate) -> list[Block]:
    rows = [
        (
            role.organisation_name,
            role.inn or "",
            translate("as-is", text=views.role_description(role)),
        )
        for role in project.participants
    ]
    widths = {"directory-organisation": 42, "label-inn": 20, "project-role": 38}
    columns = [Column(translate(key), width) for key, width in widths.items()]
    heading = paragraph(translate("project-participants"), style=Style.SECTION)
    return [heading, table(columns, rows)] if rows else []


def _milestones_section(
    milestones: Sequence[Milestone], names: Mapping[int, str], today: date, translate: Translate
) -> list[Block]:
    rows = [
        (
            milestone.title,
            names[milestone.organisation_id],
            translate("doc-day", day=milestone.due),
            translate("as-is", text=status_text(milestone, today)),
        )
        for milestone in milestones
    ]
    widths = {"table-milestone": 33, "table-owner": 25, "table-due": 22, "table-status": 20}
    columns = [Column(translate(key), width) for key, width in widths.items()]
    heading = paragraph(translate("project-milestones"), style=Style.SECTION)
    return [heading, table(columns, rows)] if rows else []


def export_projects(context: Context, language: Language) -> Table:
    """Return a row per project, with its confirmed participants and open needs one per line."""
    translate = context.app.renderer.translator.for_language(language)

    def to_cell(value: object) -> Cell:
        if value is None or isinstance(value, date):
            return value
        return translate("as-is", text=value)

    rows = []
    for project in context.store.projects.list_all():
        participants = tuple(map(views.role_line, project.participants))
        needs = project.needs if project.is_open else None
        values = (project.title, *views.project_facts(project).values(), participants, needs)
        rows.append(tuple(map(to_cell, values)))
    keys = ("project-column", *views.FACT_LABELS, "project-participants", "needs")
    header = tuple(map(translate, keys))
    return Table(translate("table-projects"), header, tuple(rows), context.local_now)
