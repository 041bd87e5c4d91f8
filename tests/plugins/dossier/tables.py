"""Reads the tiles and tables of a dossier, as its reader sees them."""

from __future__ import annotations

from io import BytesIO

import docx
from docx.table import Table

Rows = list[list[str]]


def read_tables(content: bytes) -> list[tuple[str, Rows]]:
    """Return each table with the last line of text above it. A merged cell is read once."""
    tables = []
    line_above = ""
    for part in docx.Document(BytesIO(content)).iter_inner_content():
        if not isinstance(part, Table):
            line_above = _plain(part.text) or line_above
            continue
        rows = []
        for row in part.rows:
            rows.append([_plain(cell.text) for cell in dict.fromkeys(row.cells)])
        tables.append((line_above, rows))
    return tables


def find_tables(content: bytes, title: str) -> list[Rows]:
    """Return the tables whose heading or caption ends in this title."""
    return [rows for above, rows in read_tables(content) if above.endswith(title)]


def read_pairs(content: bytes, title: str) -> dict[str, str]:
    """Return a table of two columns as a dictionary; it is empty if there is no such table."""
    pairs = {}
    for rows in find_tables(content, title):
        for label, value in rows:
            pairs[label] = value
    return pairs


def read_tiles(content: bytes) -> dict[str, tuple[str, str]]:
    """Return the key figures as {label: (number, note)}."""
    tiles = {}
    for table in docx.Document(BytesIO(content)).tables:
        if table.style.style_id != "KeyFigures":
            continue
        for row in table.rows:
            for cell in row.cells:
                label, number, note = _plain(cell.text).split("\n")
                tiles[label] = (number, note)
    return tiles


def _plain(text: str) -> str:
    return text.replace("\xa0", " ")
