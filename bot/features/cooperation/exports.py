"""The matrix and the list of links as spreadsheets, and a project's passport as a Word file."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial

from bot.features.cooperation import connectedness, services, views
from bot.features.cooperation.models import Project
from bot.features.people.models import Organisation
from bot.features.roadmap.models import ActionItem
from bot.features.roadmap.views import assignee_on_paper, progress_on_paper
from bot.framework.i18n import Language
from bot.framework.request import Context
from bot.framework.screen import LazyFile
from bot.lib.reports.docx_model import Block, Style, fact, heading, paragraph
from bot.lib.reports.layout import render_document, table_section
from bot.lib.reports.models import Translate
from bot.lib.reports.spreadsheet_writer import Cell, Table

MAX_GRID_SIZE = 40
"""With more organisations a grid would be nearly empty, so the matrix lists its filled cells."""

_SIDE_COLUMNS = ("label-link_supplier", "label-link_customer")
_LINK_COLUMNS = (
    *_SIDE_COLUMNS,
    *("label-link_kind", "label-link_subject", "label-link_status", "label-link_contract"),
    *("links-export-share", "link-confirmation"),
)
_PARTICIPANT_COLUMNS = {
    "directory-organisation": 40,
    "label-organisation_inn": 20,
    "label-organisation_specialisation": 40,
}
_MILESTONE_COLUMNS = {
    "project-milestone": 30,
    "doc-column-who": 26,
    "doc-column-due": 25,
    "action-state": 19,
}


def matrix_table(context: Context, language: Language) -> Table:
    """Return the number of confirmed links by supplier (row) and customer (column).

    Beyond MAX_GRID_SIZE participants, return a row per pair instead, then one for each participant
    without links. A cell reads "2 (1)": active links, and planned ones in brackets.
    It has no contracts or shares, so every member may have it.
    """
    translate = context.app.renderer.translator.for_language(language)
    figures, title = connectedness.load(context), translate("connectedness-matrix-title")
    active = Counter(link.side_ids for link in figures.links if link.is_active)
    planned = Counter(link.side_ids for link in figures.links if not link.is_active)
    cells = {pair: str(count) for pair, count in active.items()}
    for pair, count in planned.items():
        cells[pair] = f"{cells.get(pair, '')} ({count})".strip()
    names = {each.id: each.name for each in figures.participants}
    rows: list[tuple[Cell, ...]] = []
    if len(names) <= MAX_GRID_SIZE:
        header = (translate("connectedness-matrix-corner"), *names.values())
        for supplier_id, name in names.items():
            rows.append((name, *(cells.get((supplier_id, customer_id)) for customer_id in names)))
        return Table(title, header, tuple(rows), context.local_now, is_grid=True)
    header = tuple(map(translate, (*_SIDE_COLUMNS, "connectedness-matrix-count")))
    linked_ids = {side_id for pair in cells for side_id in pair}
    rows += sorted((names[one], names[other], text) for (one, other), text in cells.items())
    rows += [(name, None, "0") for id_, name in names.items() if id_ not in linked_ids]
    return Table(title, header, tuple(rows), context.local_now)


def links_table(context: Context, language: Language) -> Table:
    """Return a row per link that has not ended, with contracts and shares: only for staff."""
    translate = context.app.renderer.translator.for_language(language)
    shares = {each.id: each.details.cluster_share for each in services.list_participants(context)}
    rows = tuple(
        (
            link.supplier_name,
            link.customer_name,
            translate(f"link-kind-{link.kind}"),
            link.subject,
            translate("as-is", text=views.link_status(link)),
            link.contract,
            shares[link.supplier_id],
            translate("as-is", text=views.confirmation_text(link)),
        )
        for link in context.store.links.list_current()
    )
    header = tuple(map(translate, _LINK_COLUMNS))
    return Table(translate("table-links"), header, rows, context.local_now)


def passport_files(
    context: Context, projects: Sequence[Project], language: Language
) -> list[LazyFile]:
    """Read the projects now and return their passports, named by id, to render later."""
    translate, today = context.app.renderer.translator.for_language(language), context.today
    organisations = context.store.organisations.get_many(
        id_ for project in projects for id_ in (project.lead_id, *project.participants)
    )
    milestones = context.store.action_items.list_milestones()
    title, cluster, files = translate("project-passport"), context.app.cluster_name, []
    for project in projects:
        own_milestones = [each for each in milestones if each.project_id == project.id]
        blocks = [
            *_describe_project(project, organisations, translate),
            *_milestone_section(own_milestones, today, translate),
            paragraph("", style=Style.GAP),
            paragraph(translate("project-passport-note", day=today)),
        ]
        render = partial(
            render_document, title, blocks, translate, author=cluster, created_on=today
        )
        files.append(LazyFile(f"{title} {project.id}.docx", render))
    return files


def _describe_project(
    project: Project, organisations: Mapping[int, Organisation], translate: Translate
) -> list[Block]:
    facts = {"label-project_title": project.title, **views.project_facts(project)}
    blocks: list[Block] = [
        fact(translate(key), translate("as-is", text=value))
        for key, value in facts.items()
        if value is not None
    ]
    members = [organisations[id_].details for id_ in (project.lead_id, *project.participants)]
    rows = [(each.short_name, each.inn or "", each.specialisation or "") for each in members]
    blocks += table_section("label-project_participants", _PARTICIPANT_COLUMNS, rows, translate)
    for key, lines in views.project_texts(project).items():
        blocks.append(heading(translate(key)))
        blocks += map(paragraph, lines)
    return blocks


def _milestone_section(
    milestones: Sequence[ActionItem], today: date, translate: Translate
) -> list[Block]:
    values = (
        (each.text, assignee_on_paper(each), each.due, progress_on_paper(each, today))
        for each in milestones
    )
    rows = [[translate("as-is", text=value) for value in row] for row in values]
    return table_section("project-milestones", _MILESTONE_COLUMNS, rows, translate)
