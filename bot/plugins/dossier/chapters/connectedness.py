"""The chapter on the links between participants, with their contracts and shares of output."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.people.models import Organisation
from bot.lib.reports import render_process
from bot.lib.reports.docx_model import (
    Alignment,
    GroupRow,
    Picture,
    Row,
    RuledColumn,
    RuledTable,
    cell,
)
from bot.lib.reports.models import Translate
from bot.lib.reports.paper import UNKNOWN
from bot.plugins.cooperation.map_by_roles import map_for_staff
from bot.plugins.cooperation.models import Link
from bot.plugins.cooperation.rules import Connectedness, count_by_side
from bot.plugins.cooperation.views import count_by_basis, describe_basis
from bot.plugins.dossier.contents import AnnexKind, Contents
from bot.plugins.dossier.models import ClusterType
from bot.plugins.dossier.paper import Chapters, number_column
from bot.plugins.dossier.roles import sort_by_role
from bot.plugins.dossier.vocabulary import CONTRACT_WORDS

_FIGURE_WIDTHS_MM = {
    "dossier-links-active": 24,
    "dossier-links-contracted": 22,
    "dossier-links-planned": 24,
    "dossier-links-share": 25,
}
_SUBJECT_WIDTH_MM = 56
_NUMBER_SIGNS = ("№", "No.", "No ", "#")


def add_chapter(chapters: Chapters, contents: Contents) -> None:
    figures = contents.connectedness
    cluster_map = map_for_staff(figures)
    if cluster_map is None:  # there are no links
        return
    chapters.start(contents.translate("dossier-links"))
    chapters.add_lead(_describe_links(figures, contents.translate))
    chart = cluster_map.translate(contents.plain)
    picture = Picture(render_process.render(chart), chart.alt_text)
    chapters.add_figure(contents.translate("dossier-links-map"), picture)
    _add_industrial(chapters, contents)
    _add_links(chapters, contents)


def _describe_links(figures: Connectedness, translate: Translate) -> str:
    basis = translate("dossier-links-confirmed-only")
    if not all(link.is_agreed for link in figures.links):
        basis = translate("as-is", text=count_by_basis(figures.links))
    if not figures.active_count:
        return translate("dossier-links-only-planned", planned=figures.planned_count, basis=basis)
    sentences = []
    linked_count = figures.eligible_count - len(figures.unlinked)
    if linked_count and figures.unlinked:
        total = figures.eligible_count
        sentences.append(translate("dossier-links-some-linked", count=linked_count, total=total))
    elif linked_count:
        sentences.append(translate("dossier-links-all-linked"))
    counts = translate(
        "dossier-links-counts",
        active=figures.active_count,
        contracted=len(figures.contracted_links),
        planned=figures.planned_count,
    )
    return " ".join([*sentences, counts, basis])


def _add_industrial(chapters: Chapters, contents: Contents) -> None:
    """Add a table of the industrial participants, unless it would have nothing but names."""
    translate = contents.translate
    figures = contents.connectedness
    industrial = sort_by_role(figures.industrial)
    columns = _list_industrial_columns(figures, industrial)
    if not columns:
        return

    sentences = []
    if figures.industrial_with_contract:
        count = len(figures.industrial_with_contract)
        total = len(figures.industrial)
        sentences.append(translate("dossier-links-with-contract", count=count, total=total))
    source = translate("dossier-links-partly-entered")
    if _are_own_figures(contents):
        source = translate("dossier-links-own")
    if contents.profile.cluster_type is ClusterType.INDUSTRIAL and contents.country == "RU":
        sentences.append(translate("dossier-links-decree", source=source))
    else:
        sentences.append(translate("dossier-links-source", source=source))
    chapters.add_prose(" ".join(sentences))

    heads = [
        number_column(translate, len(industrial)),
        RuledColumn(translate("dossier-links-participant")),
    ]
    for key in columns:
        heads.append(RuledColumn(translate(key), _FIGURE_WIDTHS_MM[key], Alignment.CENTRE))
    rows: list[Row] = []
    for index, participant in enumerate(industrial):
        values = [column[index] for column in columns.values()]
        rows.append((str(index + 1), participant.name, *values))
    table = RuledTable(tuple(heads), tuple(rows))
    chapters.add_table(translate("dossier-links-industrial"), table)

    if UNKNOWN in columns.get("dossier-links-share", ()):
        chapters.add_remark(translate("dossier-links-share-unknown"))
    if names := [each.name for each in industrial if each.id in contents.entered_share_ids]:
        chapters.add_remark(translate("dossier-links-shares-entered", names=", ".join(names)))


def _are_own_figures(contents: Contents) -> bool:
    """Return whether staff entered none of the industrial participants' links and shares."""
    figures = contents.connectedness
    link_counts = count_by_side(link for link in figures.links if not link.is_agreed)
    entered_ids = link_counts.keys() | contents.entered_share_ids
    return entered_ids.isdisjoint(each.id for each in figures.industrial)


def _list_industrial_columns(
    figures: Connectedness, industrial: Sequence[Organisation]
) -> dict[str, list[str]]:
    """Return {key of a heading: a cell for each industrial participant}, except empty columns."""
    links_by_key = {
        "dossier-links-active": figures.active_links,
        "dossier-links-contracted": figures.contracted_links,
        "dossier-links-planned": figures.planned_links,
    }
    columns = {}
    for key, links in links_by_key.items():
        link_counts = count_by_side(links)
        counts = [link_counts[participant.id] for participant in industrial]
        if any(counts):
            columns[key] = [str(count) for count in counts]
    shares = [participant.details.cluster_share for participant in industrial]
    if any(shares):
        columns["dossier-links-share"] = [share or UNKNOWN for share in shares]
    return columns


def _add_links(chapters: Chapters, contents: Contents) -> None:
    translate = contents.translate
    figures = contents.connectedness
    without_contract = [link for link in figures.active_links if not link.has_contract]
    groups = {
        "dossier-links-group-contracted": figures.contracted_links,
        "dossier-links-group-no-contract": without_contract,
        "dossier-links-group-planned": figures.planned_links,
    }
    rows: list[Row | GroupRow] = []
    number = 0
    for key, links in groups.items():
        if links:
            rows.append(GroupRow(translate(key), f"— {len(links)}"))
        for link in links:
            number += 1
            notes = [_describe_contract(link, translate)]
            if basis := describe_basis(link):
                notes.append(contents.plain(basis))
            subject = cell(link.subject, notes=notes)
            rows.append((str(number), link.supplier_name, link.customer_name, subject))

    subject_heading = translate("dossier-column-subject")
    if any(link.has_contract for link in figures.links):
        subject_heading = translate("dossier-links-subject-and-contract")
    columns = (
        number_column(translate, number),
        RuledColumn(translate("dossier-column-supplier")),
        RuledColumn(translate("dossier-column-customer")),
        RuledColumn(subject_heading, _SUBJECT_WIDTH_MM),
    )
    [matrix_number] = contents.list_annex_numbers(AnnexKind.MATRIX)
    title = translate("dossier-links-table", annex=str(matrix_number))
    chapters.add_table(title, RuledTable(columns, tuple(rows)))


def _describe_contract(link: Link, translate: Translate) -> str | None:
    """Return "Contract No. 5 of …". What was typed may begin with such a word itself."""
    if not link.has_contract:
        return None
    typed = link.contract
    if typed is None:
        return translate("dossier-links-contract-stated")
    if any(word in typed.casefold() for word in CONTRACT_WORDS):
        return typed[0].upper() + typed[1:]
    if typed.startswith(_NUMBER_SIGNS):
        return translate("dossier-links-contract-number", contract=typed)
    return translate("dossier-links-contract", contract=typed)
