"""Filtering and sorting of web tables."""

from __future__ import annotations

from datetime import UTC, datetime
from urllib.parse import parse_qsl

import pytest

from bot.channels.web.tables import MAX_CELL_CHARS, TableQuery
from bot.reports.spreadsheet_writer import Table


@pytest.mark.parametrize("column", [None, 0, 1])
def test_links_keep_the_sort_column(column):
    query = TableQuery(sort_column=column)
    assert TableQuery.from_params(dict(parse_qsl(query.to_query_string()))) == query


def test_search_covers_the_hidden_part_of_a_long_cell():
    row = ("x" * MAX_CELL_CHARS + " lasers",)
    table = Table("Offers", ("Offer",), (row, ("implants",)), datetime(2026, 1, 1, tzinfo=UTC))
    assert TableQuery("lasers").filter_and_sort(table, ["", ""]) == [(row, "")]
