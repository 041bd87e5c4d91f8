"""Cells that list several values."""

from __future__ import annotations

import pytest

from bot.lib.parsing.phone_and_email import parse_phone
from bot.lib.refusal import Refusal
from bot.plugins.spreadsheet_import.repairs import parse_first_valid


@pytest.mark.parametrize("cell", [",", "/", " ; , "])
def test_cell_with_only_separators_is_refused(cell: str) -> None:
    with pytest.raises(Refusal):
        parse_first_valid(cell, parse_phone)
