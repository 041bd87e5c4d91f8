"""The numbering of a paper's parts."""

from __future__ import annotations

from collections.abc import Sequence

from bot.lib.reports.docx_model import (
    Block,
    ContentsEntry,
    Paragraph,
    Picture,
    RuledColumn,
    RuledTable,
)
from bot.plugins.dossier.paper import Chapters

TABLE = RuledTable((RuledColumn("Кто"),), (("Завод",),))
PICTURE = Picture(b"png", "Карта")


def translate(key: str, /, **values: object) -> str:
    return f"{key} {values['number']} {values['title']}"


def read(blocks: Sequence[Block]) -> list[object]:
    """Replace each paragraph with its text."""
    return ["".join(block.spans) if isinstance(block, Paragraph) else block for block in blocks]


def test_chapters_tables_and_figures_are_each_numbered_through_the_paper():
    chapters = Chapters(translate)
    assert chapters.start("Участники") == 1
    assert chapters.add_table("Состав", TABLE) == 1
    assert chapters.start("Связи") == 2
    assert chapters.add_figure("Карта", PICTURE) == 1
    assert chapters.add_table("Поставки", TABLE) == 2
    assert read(chapters.blocks) == [
        "1. Участники",
        "paper-table 1 Состав",
        TABLE,
        "2. Связи",
        PICTURE,
        "paper-figure 1 Карта",
        "paper-table 2 Поставки",
        TABLE,
    ]


def test_contents_point_to_each_heading_even_if_titles_repeat():
    chapters = Chapters(translate)
    chapters.start("Связи")
    chapters.start("Связи")
    first, second = chapters.blocks
    assert first.bookmark != second.bookmark
    assert chapters.contents == [
        ContentsEntry("1. Связи", first.bookmark),
        ContentsEntry("2. Связи", second.bookmark),
    ]


def test_only_a_lead_stays_with_what_follows():
    chapters = Chapters(translate)
    chapters.add_lead("Участников: 21.")
    chapters.add_prose("Текст.")
    chapters.add_remark("Примечание.")
    assert [block.keep_with_next for block in chapters.blocks] == [True, False, False]
