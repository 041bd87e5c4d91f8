"""The matrix and the list of links as spreadsheets, and a project's passport as a Word file."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from functools import partial

from bot.features.people.models import Organisation
from bot.features.roadmap.models import ActionItem, ActionItemStage
from bot.features.roadmap.views import assignee_on_paper
from bot.framework.i18n import Language
from bot.framework.letterhead import cluster_letterhead
from bot.framework.request import Context
from bot.framework.screen import LazyFile, TableDate, Text
from bot.lib.reports import render_process
from bot.lib.reports.docx_model import (
    Block,
    Document,
    Quiet,
    Row,
    RuledColumn,
    RuledTable,
    Style,
    paragraph,
)
from bot.lib.reports.models import Translate
from bot.lib.reports.paper import UNKNOWN
from bot.lib.reports.spreadsheet_writer import Cell, PaperLayout, Table
from bot.plugins.cooperation import connectedness, views
from bot.plugins.cooperation.labels import HAS_CONTRACT_LABELS, LINK_KIND_LABELS
from bot.plugins.cooperation.models import Project
from bot.plugins.cooperation.repository import LinkRepository
from bot.plugins.cooperation.rules import Connectedness

MAX_GRID_SIZE = 40
"""The most participants in a matrix that is laid out as a grid. A larger one is nearly empty."""

_NAME_CHARS = 45
_GRID_CELL_CHARS = 5
_COUNT_CHARS = 22
_PAIR_COLUMNS = ("label-link_supplier", "label-link_customer", "connectedness-matrix-count")
_LINK_COLUMNS = (
    "label-link_supplier",
    "label-link_customer",
    "label-link_kind",
    "label-link_subject",
    "label-link_status",
    "label-link_has_contract",
    "label-link_contract",
    "links-export-share",
    "link-confirmation",
)


def matrix_table(context: Context, language: Language) -> Table:
    """Return the number of links that count, by supplier (row) and customer (column).

    Beyond MAX_GRID_SIZE participants, return a row per linked pair instead.
    A cell reads "2 (1)": active links, and planned ones in brackets.
    It has no contracts or shares, so every member may have it.
    """
    translate = context.app.renderer.translator.for_language(language)
    title = translate("connectedness-matrix-title")
    subtitle = translate(
        "paper-annex-subtitle", cluster=context.app.cluster_name, day=context.today
    )
    figures = connectedness.load(context)
    if not all(link.is_agreed for link in figures.links):
        basis = views.count_by_basis(figures.links)
        subtitle = translate("connectedness-matrix-subtitle", subtitle=subtitle, basis=basis)
    cells = _matrix_cells(figures)
    names = {participant.id: participant.name for participant in figures.participants}

    rows: list[tuple[Cell, ...]] = []
    if len(names) <= MAX_GRID_SIZE:
        header = (translate("connectedness-matrix-corner"), *names.values())
        for supplier_id, name in names.items():
            counts = [cells.get((supplier_id, customer_id)) for customer_id in names]
            rows.append((name, *counts))
        widths = (_NAME_CHARS, *[_GRID_CELL_CHARS] * len(names))
        layout = PaperLayout(subtitle, widths, is_grid=True)
        return Table(title, header, tuple(rows), context.local_now, paper=layout)

    pair_rows = []
    for (supplier_id, customer_id), text in cells.items():
        pair_rows.append((names[supplier_id], names[customer_id], text))
    rows += sorted(pair_rows)
    header = tuple(translate(key) for key in _PAIR_COLUMNS)
    layout = PaperLayout(subtitle, (_NAME_CHARS, _NAME_CHARS, _COUNT_CHARS))
    return Table(title, header, tuple(rows), context.local_now, paper=layout)


def _matrix_cells(figures: Connectedness) -> dict[tuple[int, int], str]:
    """Return the text of each filled cell, by the ids of its supplier and its customer."""
    active = Counter(link.side_ids for link in figures.active_links)
    planned = Counter(link.side_ids for link in figures.planned_links)
    cells = {pair: str(count) for pair, count in active.items()}
    for pair, count in planned.items():
        if pair in cells:
            cells[pair] += f" ({count})"
        else:
            cells[pair] = f"({count})"
    return cells


def links_table(context: Context, language: Language) -> Table:
    """Return a row per link that has not ended, with contracts and shares: only for staff.

    The title, which names the file too, says so, lest it be taken for an annex of the dossier.
    """
    translate = context.app.renderer.translator.for_language(language)
    participants = context.store.organisations.list_participants()
    shares = {participant.id: participant.details.cluster_share for participant in participants}
    rows = []
    for link in context.store.use(LinkRepository).list_current():
        row = (
            link.supplier_name,
            link.customer_name,
            translate(LINK_KIND_LABELS[link.kind].key),
            link.subject,
            translate("as-is", text=views.link_status(link)),
            translate(HAS_CONTRACT_LABELS[link.has_contract].key),
            link.contract,
            shares[link.supplier_id],
            translate("as-is", text=views.confirmation_text(link)),
        )
        rows.append(row)
    header = tuple(translate(key) for key in _LINK_COLUMNS)
    return Table(translate("table-links"), header, tuple(rows), context.local_now)


def passport_files(
    context: Context,
    projects: Sequence[Project],
    language: Language,
    find_stage: Callable[[ActionItem], ActionItemStage | None],
) -> list[LazyFile]:
    """Read the projects now and return their passports, named by id, to render later.

    Args:
        find_stage: Gives the stage of a milestone as the reader may see it, or None to omit it.
    """
    translate = context.app.renderer.translator.for_language(language)
    today = context.today
    member_ids = []
    for project in projects:
        member_ids += [project.lead_id, *project.partners_on_record]
    organisations = context.store.organisations.get_many(member_ids)
    milestones = context.store.action_items.list_milestones()
    title = translate("project-passport")
    letterhead = cluster_letterhead(context.app)
    language_tag = translate("doc-language")
    files = []
    for project in projects:
        project_milestones = [
            milestone for milestone in milestones if milestone.project_id == project.id
        ]
        blocks = (
            *letterhead.blocks,
            paragraph(
                translate("project-passport-title", title=project.title), style=Style.CHAPTER
            ),
            _facts_table(project, translate),
            *_participant_section(project, organisations, translate),
            *_text_sections(project, translate),
            *_milestone_section(project_milestones, find_stage, translate),
            paragraph(translate("project-passport-note", day=today), style=Style.REMARK),
        )
        document = Document(blocks, title, letterhead.cluster, language_tag, today)
        render = partial(render_process.render, document)
        files.append(LazyFile(f"{title} {project.id}.docx", render))
    return files


def _facts_table(project: Project, translate: Translate) -> RuledTable:
    rows: list[Row] = []
    for key, value in views.project_facts(project).items():
        if value is not None:
            rows.append((Quiet(translate(key)), translate("as-is", text=value)))
    return RuledTable((RuledColumn(width_mm=48), RuledColumn()), tuple(rows))


def _participant_section(
    project: Project, organisations: Mapping[int, Organisation], translate: Translate
) -> list[Block]:
    """List the lead and the participants, without the columns that none of them has filled in."""
    members = [
        organisations[each].details for each in (project.lead_id, *project.partners_on_record)
    ]
    cells_by_column: dict[RuledColumn, list[str | None]] = {
        RuledColumn(translate("directory-organisation")): [each.short_name for each in members],
        RuledColumn(translate("label-organisation_inn"), 26): [each.inn for each in members],
        RuledColumn(translate("label-organisation_specialisation")): [
            each.specialisation for each in members
        ],
    }
    columns = []
    filled_cells = []
    for column, cells in cells_by_column.items():
        if any(cells):
            columns.append(column)
            filled_cells.append([text or UNKNOWN for text in cells])
    return [
        paragraph(translate("label-project_participants"), style=Style.SUBHEADING),
        RuledTable(tuple(columns), tuple(zip(*filled_cells, strict=True))),
    ]


def _text_sections(project: Project, translate: Translate) -> list[Block]:
    blocks: list[Block] = []
    for key, lines in views.project_texts(project).items():
        blocks.append(paragraph(translate(key), style=Style.SUBHEADING))
        blocks += [paragraph(line, style=Style.RULED_CELL) for line in lines]
    return blocks


def _milestone_section(
    milestones: Sequence[ActionItem],
    find_stage: Callable[[ActionItem], ActionItemStage | None],
    translate: Translate,
) -> list[Block]:
    if not milestones:
        return []
    rows: list[Row] = []
    for milestone in milestones:
        stage = find_stage(milestone)
        values = (
            milestone.text,
            assignee_on_paper(milestone),
            TableDate(milestone.due),
            Text.of("action-on-paper", stage=str(stage)) if stage else "",
        )
        rows.append(tuple(translate("as-is", text=value) for value in values))
    columns = (
        RuledColumn(translate("project-milestone")),
        RuledColumn(translate("doc-column-who"), 40),
        RuledColumn(translate("doc-column-due"), 25),
        RuledColumn(translate("action-state"), 31),
    )
    return [
        paragraph(translate("project-plan"), style=Style.SUBHEADING),
        RuledTable(columns, tuple(rows)),
    ]
