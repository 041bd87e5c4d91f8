"""The columns that staff add to the register, and their cells."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable
from dataclasses import asdict
from typing import Any

from bot.features.people.columns import rules
from bot.features.people.columns.models import Cell, CellKey, ColumnKind, Printing, RegisterColumn
from storage.sql import Repository


class RegisterColumnRepository(Repository):
    def add(self, column: RegisterColumn) -> int:
        """Insert a column and return its id."""
        params = asdict(column)
        del params["id"]
        return int(self._sql.value("insert_register_column", **params))

    def update(self, column: RegisterColumn) -> None:
        self._sql.change("update_register_column", **asdict(column))

    def delete(self, column_id: int) -> None:
        """Delete a column with all its values."""
        self._sql.change("delete_cells_of_column", id=column_id)
        self._sql.change("delete_register_column", id=column_id)

    def find(self, column_id: int) -> RegisterColumn | None:
        return self._sql.find("find_register_column", RegisterColumn, id=column_id)

    def list_all(self) -> list[RegisterColumn]:
        """Return the columns in the order in which they were added."""
        return self._sql.list_of("list_register_columns", RegisterColumn)

    def load_cells_of_columns(self, column_ids: Collection[int]) -> dict[CellKey, Cell]:
        """Return the cells that were ever filled, also those of former participants."""
        ids = json.dumps(list(column_ids))
        cells = self._sql.list_of("list_cells_of_columns", _cell_from_row, ids=ids)
        return {cell.key: cell for cell in cells}

    def load_cells_of_organisations(self, organisation_ids: Collection[int]) -> dict[CellKey, Cell]:
        """Return the cells that were ever filled, of all columns and years."""
        ids = json.dumps(list(organisation_ids))
        cells = self._sql.list_of("list_cells_of_organisations", _cell_from_row, ids=ids)
        return {cell.key: cell for cell in cells}

    def save_cells(self, cells: Iterable[Cell]) -> None:
        """Insert or overwrite cells, each at most once. This writes no history."""
        rows = []
        for cell in cells:
            value = rules.to_stored(cell.value)
            rows.append(
                {**cell.key._asdict(), "value": value, "printing_limit": cell.printing_limit}
            )
        self._sql.change("save_register_cells", cells=json.dumps(rows))


def _cell_from_row(row: Any) -> Cell:  # noqa: ANN401 - a database row
    key = CellKey(row["column_id"], row["organisation_id"], row["year"])
    value = rules.from_stored(row["value"], ColumnKind(row["kind"]))
    if row["printing_limit"] is None:
        return Cell(key, value)
    return Cell(key, value, Printing(row["printing_limit"]))
