"""A project's passport as DOCX, and all projects as a spreadsheet."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial
from itertools import chain

from bot.cooperation.projects import views
from bot.cooperation.projects.rules import Project
from bot.people.organisations.rules import split_needs
from bot.reports.docx_model import (
    Block,
    Style,
    fact,
    heading,
    paragraph,
)
from bot.reports.layout import render_document, table_section
from bot.reports.models import Translate
from bot.reports.spreadsheet_writer import Cell, Table
from bot.roadmap.milestones.views import status_text
from bot.ui.i18n import Language
from bot.ui.request import Context
from bot.ui.screen import LazyFile

_PARTICIPANT_COLUMNS = {"directory-organisation": 42, "label-inn": 20, "project-role": 38}
_MILESTONE_COLUMNS = {"table-milestone": 33, "table-owner": 25, "table-due": 22, "table-status": 20}


def passport_files(
    context: Context, projects: Sequence[Project], language: Language
) -> list[LazyFile]:
    """Read the projects now and return their passports, named by id, to render later."""
    milestones = context.store.roadmap.list_by_project([project.id for project in projects])
    owners = context.store.organisations.get_many(
        milestone.organisation_id for milestone in chain(*milestones.values())
    )
    translate, today = context.app.renderer.translator.for_language(language), context.today
    title, cluster, files = translate("project-passport"), context.app.cluster_name, []
    for project in projects:
        rows = [
            (
                milestone.title,
                owners[milestone.organisation_id].details.short_name,
                translate("doc-day", day=milestone.due),
                translate("as-is", text=status_text(milestone, today)),
            )
            for milestone in milestones[project.id]
        ]
        blocks = _describe_project(project, translate)
        blocks += table_section("project-milestones", _MILESTONE_COLUMNS, rows, translate)
        blocks.append(paragraph("", style=Style.GAP))
        blocks.append(paragraph(translate("project-passport-note", day=today)))
        render = partial(
            render_document, title, blocks, translate, author=cluster, created_on=today
        )
        files.append(LazyFile(f"{title} {project.id}.docx", render))
    return files


def _describe_project(project: Project, translate: Translate) -> list[Block]:
    facts = {"label-project_title": project.title, **views.project_facts(project)}
    blocks: list[Block] = [
        fact(translate(key), translate("as-is", text=value))
        for key, value in facts.items()
        if value is not None
    ]
    rows = [
        (
            role.organisation_name,
            role.inn or "",
            translate("as-is", text=views.role_description(role)),
        )
        for role in project.participants
    ]
    blocks += table_section("project-participants", _PARTICIPANT_COLUMNS, rows, translate)
    if project.is_open and project.needs:
        blocks.append(heading(translate("needs")))
        blocks += (paragraph(need, style=Style.LIST) for need in split_needs(project.needs))
    return blocks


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
