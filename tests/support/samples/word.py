"""Word files for tests, and files that cannot be read.

content = word_file(Heading("Цели"), "Взнос составляет 100 тыс. руб.", [["Год", "2027"]])
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import docx


@dataclass(frozen=True)
class Heading:
    title: str


def word_file(*blocks: Heading | str | list[list[str]]) -> bytes:
    """Return a DOCX of headings, paragraphs and tables (lists of rows), the same on every call."""
    file = docx.Document()
    for block in blocks:
        if isinstance(block, Heading):
            file.add_heading(block.title)
        elif isinstance(block, str):
            file.add_paragraph(block)
        else:
            for row, texts in zip(
                file.add_table(len(block), len(block[0])).rows, block, strict=True
            ):
                for cell, text in zip(row.cells, texts, strict=True):
                    cell.text = text
    return _save(file)


def damaged_file() -> bytes:
    """Return the first half of a DOCX."""
    content = word_file("Текст")
    return content[: len(content) // 2]


def oversized_file() -> bytes:
    """Return a DOCX of under 100 kB whose text unpacks to 70 MB."""
    return replace_parts(word_file(), {"word/document.xml": b" " * 70 * 1024**2})


def pdf_file(label: str = "") -> bytes:
    """Return a PDF with one empty page; different labels give different bytes."""
    return (
        f"%PDF-1.4\n%{label}\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n"
        "2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj\n"
        "3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]>>endobj\n"
        "trailer<</Root 1 0 R>>\n%%EOF\n"
    ).encode()


def replace_parts(content: bytes, parts: dict[str, bytes]) -> bytes:
    """Return the ZIP with the given entries added or replaced, and with constant dates."""
    result = BytesIO()
    with ZipFile(BytesIO(content)) as original, ZipFile(result, "w") as archive:
        for name, part in (
            {name: original.read(name) for name in original.namelist()} | parts
        ).items():
            archive.writestr(ZipInfo(name), part, ZIP_DEFLATED)
    return result.getvalue()


def _save(file) -> bytes:
    content = BytesIO()
    file.save(content)
    return replace_parts(content.getvalue(), {})


DOCX_MIME = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"


@cache
def strategy_file(fee: int = 100) -> bytes:
    """Return a DOCX with three sections and a table."""
    return word_file(
        Heading("1. Цели"),
        "Кластер удваивает выпуск медицинских изделий к 2030 году.",
        Heading("2. Взносы"),
        f"Ежегодный взнос участника составляет {fee} тыс. руб. и вносится до 1 марта.",
        Heading("3. Показатели"),
        [["Показатель", "2030"], ["Выручка", "12 млрд руб."]],
    )
