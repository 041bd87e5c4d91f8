"""The Word files that we write are valid Office Open XML.

Word refuses files that LibreOffice opens, for example if two properties are in the wrong order.
"""

from __future__ import annotations

from datetime import date
from io import BytesIO
from itertools import product
from pathlib import Path
from typing import get_args

import docx
from PIL import Image

from bot.lib.reports import docx_model as model
from bot.lib.reports.docx_writer import build_docx, build_signed_copy
from bot.sandbox.demo.cluster import ORGANISERS
from tests.support.demo import open_demo
from tests.support.web_client import telegram_user_browser
from tests.support.word_downloads import download_one_of_each_kind
from tests.support.word_schema import find_schema_errors

TEXT = " <Завод> & \x00\tсыновья\nвторая строка "
SPANS = (TEXT, model.Strong(TEXT), model.Quiet(TEXT))
YES_AND_NO = (True, False)
DAY = date(2026, 12, 17)

SECTIONS = ("/meetings", "/minutes", "/decisions")
"""The parts of the site that offer Word files."""
EXPECTED_NAMES = ("Протокол", "Выписка", "Лист регистрации", "Приглашение")


def build(*blocks: model.Block) -> bytes:
    return build_docx(model.Document(blocks, TEXT, TEXT, "ru-RU", DAY))


def list_paragraphs() -> list[model.Block]:
    """Return every style, and every combination of options in the styles that differ in XML."""
    blocks: list[model.Block] = [model.paragraph(*SPANS, style=style) for style in model.Style]
    styles = (model.Style.LIST, model.Style.COVER_FOOT)
    for number, options in enumerate(product(styles, YES_AND_NO, YES_AND_NO)):
        blocks.append(model.Paragraph((TEXT,), *options, bookmark=f"place{number}"))
    return blocks


def list_tables() -> list[model.Block]:
    """Return tables that use every option, each followed by a place to sign."""
    columns = (
        model.Column(TEXT, 2, is_centred=True, has_notes=True),
        model.Column("Подпись", 1, is_filled_by_hand=True),
    )
    rows = ((TEXT, ""), (TEXT * 50, ""))
    ruled_columns = tuple(model.RuledColumn(TEXT, None, side) for side in model.Alignment)
    row = (model.cell(*SPANS, notes=[TEXT]), model.cell(), model.Strong(TEXT))
    return [
        model.Table(columns, rows, has_bold_header=True, bold_row_count=1, is_kept_together=True),
        model.paragraph(TEXT, style=model.Style.SIGNATURE),
        model.RuledTable(ruled_columns, (model.GroupRow(TEXT, TEXT), row, (TEXT * 50,) * 3), row),
        model.Signature(TEXT, None),
        model.KeyFigures((model.KeyFigure(TEXT, "21", TEXT),) * 5),
        model.Signature(None, TEXT),
    ]


def test_every_kind_of_block_with_every_option_is_valid():
    png = BytesIO()
    Image.new("1", (20, 10)).save(png, "PNG")
    picture = model.Picture(png.getvalue(), TEXT)
    entry = model.ContentsEntry(TEXT, "place0")
    blocks = [entry, *list_paragraphs(), *list_tables(), picture, picture]
    assert {type(block) for block in blocks} == set(get_args(model.Block))
    assert find_schema_errors(build(*blocks)) == []


def test_a_signed_copy_is_valid():
    for file in (build(*list_tables()), build(model.paragraph(TEXT))):
        assert find_schema_errors(build_signed_copy(model.SignedCopy(file, TEXT, TEXT))) == []


def test_the_check_finds_properties_in_the_wrong_order():
    file = docx.Document(BytesIO(build(model.paragraph(TEXT, keep_with_next=True))))
    properties = file.paragraphs[0].paragraph_format.element.pPr
    properties.append(properties[0])
    content = BytesIO()
    file.save(content)
    [error] = find_schema_errors(content.getvalue())
    assert "pStyle" in error


async def test_the_word_files_of_the_demo_are_valid(tmp_path: Path):
    async with open_demo(tmp_path) as world:
        browser = await telegram_user_browser(world, ORGANISERS[0])
        files = await download_one_of_each_kind(browser, SECTIONS)
    for expected in EXPECTED_NAMES:
        assert expected in " ".join(files)
    for name, content in files.items():
        assert find_schema_errors(content) == [], name
