"""How the sheets of a workbook look: number formats, and what is hidden or struck out.

Calamine reads only the stored values, such as 0.15 for a cell that shows "15%".
"""

from __future__ import annotations

from dataclasses import dataclass, field

Place = tuple[int, int]
"""A cell as (row, column), both counted from 0."""


@dataclass(frozen=True)
class CellStyle:
    number_format: str = ""
    """In Excel's notation, such as "0.0%"; "" for the general one."""
    is_struck_out: bool = False


PLAIN = CellStyle()


@dataclass
class SheetStyles:
    is_known: bool = True
    """False for a file whose styles cannot be read."""
    cells: dict[Place, CellStyle] = field(default_factory=dict)
    hidden_rows: set[int] = field(default_factory=set)
    hidden_columns: set[int] = field(default_factory=set)
    uncalculated: list[Place] = field(default_factory=list)
    """The formulas whose results the file does not have."""
    merged: list[tuple[Place, Place]] = field(default_factory=list)
    """The first and last cell of each merged range."""
