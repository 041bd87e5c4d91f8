"""The columns that staff add to the register, and their cells."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Mapping
from dataclasses import asdict
from typing import Any

from bot.framework.records.models import Change
from bot.plugins.figures.columns import rules
from bot.plugins.figures.columns.models import (
    Cell,
    CellKey,
    CellValue,
    ColumnKind,
    Printing,
    RegisterColumn,
)
from storage.sql import Repository, from_row


class RegisterColumnRepository(Repository):
    def add(self, column: RegisterColumn, *, is_imported: bool = False) -> int:
        """Insert a column and return its id."""
        params = asdict(column)
        del params["id"]
        return int(
            self._sql.value("insert_register_column", **params, is_imported=int(is_imported))
        )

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
        return _by_key(cells)

    def load_cells_of_organisations(self, organisation_ids: Collection[int]) -> dict[CellKey, Cell]:
        """Return the cells that were ever filled, of all columns and years."""
        ids = json.dumps(list(organisation_ids))
        cells = self._sql.list_of("list_cells_of_organisations", _cell_from_row, ids=ids)
        return _by_key(cells)

    def load_values_of_columns(self, column_ids: Collection[int]) -> dict[CellKey, CellValue]:
        """Return the known values, also those of former participants."""
        return _known_values(self.load_cells_of_columns(column_ids))

    def load_values_of_organisations(
        self, organisation_ids: Collection[int]
    ) -> dict[CellKey, CellValue]:
        """Return the known values, of all columns and years."""
        return _known_values(self.load_cells_of_organisations(organisation_ids))

    def load_cells_of_years(self, years: Mapping[int, int]) -> dict[CellKey, Cell]:
        """Return the cells of one year of each column, given as {column id: year}."""
        wanted = [{"column_id": column_id, "year": year} for column_id, year in years.items()]
        cells = self._sql.list_of("list_cells_of_years", _cell_from_row, years=json.dumps(wanted))
        return _by_key(cells)

    def load_latest_years(self) -> dict[int, int]:
        """Map the id of each column that has values to the latest year that has one."""
        rows = self._sql.all("list_latest_years")
        return {row["id"]: row["year"] for row in rows if row["year"] is not None}

    def count_values(self, column_id: int) -> int:
        return int(self._sql.value("count_values_of_column", id=column_id))

    def delete_cells_of_organisation(self, organisation_id: int) -> None:
        self._sql.change("delete_cells_of_organisation", id=organisation_id)

    def list_changes_of_organisation(self, organisation_id: int) -> list[tuple[int, Change]]:
        """Return (column id, change) for the changes of an organisation's cells, newest first."""
        rows = self._sql.all("list_cell_changes", pattern=rules.history_pattern(organisation_id))
        return [(row["subject_id"], from_row(Change, row)) for row in rows]

    def save_cells(self, cells: Iterable[Cell]) -> None:
        """Insert or overwrite cells, each at most once. This writes no history."""
        rows = []
        for cell in cells:
            value = rules.to_stored(cell.value)
            rows.append(
                {**cell.key._asdict(), "value": value, "printing_limit": cell.printing_limit}
            )
        self._sql.change("save_register_cells", cells=json.dumps(rows))


def _known_values(cells: Mapping[CellKey, Cell]) -> dict[CellKey, CellValue]:
    return {key: cell.value for key, cell in cells.items() if cell.value is not None}


def _cell_from_row(row: Any) -> Cell:  # noqa: ANN401 - a database row
    key = CellKey(row["column_id"], row["organisation_id"], row["year"])
    value = rules.from_stored(row["value"], ColumnKind(row["kind"]))
    if row["printing_limit"] is None:
        return Cell(key, value)
    return Cell(key, value, Printing(row["printing_limit"]))


def _by_key(cells: Collection[Cell]) -> dict[CellKey, Cell]:
    return {cell.key: cell for cell in cells}
