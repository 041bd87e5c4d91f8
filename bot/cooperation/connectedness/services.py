"""Loading the figures of connectedness, and the spreadsheets of links."""

from __future__ import annotations

from collections import Counter

from bot.cooperation.connectedness.rules import Connectedness, measure
from bot.cooperation.links.views import status_text
from bot.reports.spreadsheet_writer import Cell, Table
from bot.ui.i18n import Language
from bot.ui.request import Context

MAX_GRID_SIZE = 40
"""With more organisations a grid would be nearly empty, so the matrix lists its filled cells."""

_EXPORT_COLUMNS = (
    "links-supplier",
    "links-customer",
    "label-link_kind",
    "label-link_subject",
    "links-state",
    "label-contract_number",
    "label-contract_date",
    "links-export-share",
    "links-export-note",
)


def load_connectedness(context: Context) -> Connectedness:
    links = context.store.links
    return measure(links.list_parties(), links.list_open(), links.get_benchmarks())


def matrix_table(context: Context, language: Language) -> Table:
    """Return the number of confirmed links by supplier (row) and customer (column).

    Beyond MAX_GRID_SIZE participants, return a row per pair instead, then one for each participant
    without links. A cell reads "2 (1)": active links, and planned ones in brackets.
    It has no contracts or shares, so every member may have it.
    """
    translate = context.app.renderer.translator.for_language(language)
    figures, title = load_connectedness(context), translate("connectedness-matrix-title")
    active = Counter(link.side_ids for link in figures.links if link.is_active)
    planned = Counter(link.side_ids for link in figures.links if not link.is_active)
    cells = {pair: str(count) for pair, count in active.items()}
    for pair, count in planned.items():
        cells[pair] = f"{cells.get(pair, '')} ({count})".strip()
    names = {party.id: party.name for party in figures.parties}
    rows: list[tuple[Cell, ...]] = []
    if len(names) <= MAX_GRID_SIZE:
        header = (translate("connectedness-matrix-corner"), *names.values())
        for supplier_id, name in names.items():
            rows.append((name, *(cells.get((supplier_id, customer_id)) for customer_id in names)))
        return Table(title, header, tuple(rows), context.local_now, is_grid=True)
    header = tuple(
        map(translate, ("links-supplier", "links-customer", "connectedness-matrix-count"))
    )
    linked_ids = {side_id for pair in cells for side_id in pair}
    rows += sorted((names[one], names[other], text) for (one, other), text in cells.items())
    rows += [(name, None, "0") for party_id, name in names.items() if party_id not in linked_ids]
    return Table(title, header, tuple(rows), context.local_now)


def export_links(context: Context, language: Language) -> Table:
    """Return a row per proposed or confirmed link, with contracts and shares: for organisers."""
    translate = context.app.renderer.translator.for_language(language)
    shares = {party.id: party.share_percent for party in context.store.links.list_parties()}
    rows = tuple(
        (
            link.supplier_name,
            link.customer_name,
            translate(f"link-kind-{link.kind}"),
            link.subject,
            translate("as-is", text=status_text(link)),
            link.contract_number,
            link.contract_date,
            None if shares[link.supplier_id] is None else str(shares[link.supplier_id]),
            translate("links-confirmed-on-behalf") if link.is_confirmed_on_behalf else None,
        )
        for link in context.store.links.list_open()
    )
    header = tuple(map(translate, _EXPORT_COLUMNS))
    return Table(translate("table-links"), header, rows, context.local_now)
