"""The letterhead and typed texts of a paper."""

from __future__ import annotations

from collections.abc import Sequence

import pytest

from bot.lib.reports.docx_model import (
    Block,
    Paragraph,
)
from bot.lib.reports.paper import Letterhead, typed_prose


def read(blocks: Sequence[Block]) -> list[object]:
    """Replace each paragraph with its text."""
    return ["".join(block.spans) if isinstance(block, Paragraph) else block for block in blocks]


@pytest.mark.parametrize(
    ("text", "expected"), [(None, []), (" \n", []), (" Раз \r\n\n Два", ["Раз", "Два"])]
)
def test_typed_text_has_no_empty_paragraphs(text: str | None, expected: list[str]):
    assert read(typed_prose(text)) == expected


@pytest.mark.parametrize(
    ("letterhead", "details"),
    [
        (Letterhead("Кластер", "Фонд", "Томск", "a@example.org"), "Фонд\nТомск · a@example.org"),
        (Letterhead("Кластер", email="a@example.org"), "a@example.org"),
        (Letterhead("Кластер"), ""),
    ],
)
def test_letterhead_has_no_separators_around_what_is_unknown(letterhead: Letterhead, details: str):
    assert read(letterhead.blocks) == ["Кластер", details]
