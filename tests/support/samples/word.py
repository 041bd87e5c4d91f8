"""Word files for tests, with the markup that Word writes, and files that cannot be read.

sent = word_file(Heading("Цели"), "Взнос составляет 100 тыс. руб.", [["Год", "2027"]])
returned = with_comment(with_change(sent, "100", "50"), "Цели", "Уточнить")
"""

from __future__ import annotations

import random
from copy import deepcopy
from dataclasses import dataclass
from functools import cache
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import docx
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.text.paragraph import Paragraph
from docx.text.run import Run

from tests.support.paths import ROOT

FIXTURES = ROOT / "tests" / "fixtures" / "word"


@dataclass(frozen=True)
class Heading:
    title: str
    level: int = 1


def word_file(*blocks: Heading | str | list[list[str]]) -> bytes:
    """Return a DOCX of headings, paragraphs and tables (lists of rows), the same on every call."""
    file = docx.Document()
    for block in blocks:
        if isinstance(block, Heading):
            file.add_heading(block.title, block.level)
        elif isinstance(block, str):
            file.add_paragraph(block)
        else:
            for row, texts in zip(
                file.add_table(len(block), len(block[0])).rows, block, strict=True
            ):
                for cell, text in zip(row.cells, texts, strict=True):
                    cell.text = text
    return _save(file)


def with_comment(content: bytes, passage: str, text: str) -> bytes:
    """Add a comment on the first occurrence of `passage`, which must lie within one run."""
    file = docx.Document(BytesIO(content))
    file.add_comment(_isolate(file, passage), text, author="Рецензент")
    return _save(file)


def with_change(content: bytes, old: str, new: str) -> bytes:
    """Replace the first occurrence of `old` as a tracked change; an empty `new` deletes it."""
    file = docx.Document(BytesIO(content))
    run = _isolate(file, old)._r
    if new:
        run.addnext(_revision("w:ins", _copy_run(run, new)))
    deleted = _copy_run(run, old)
    for text in deleted.findall(qn("w:t")):
        text.tag = qn("w:delText")
    run.getparent().replace(run, _revision("w:del", deleted))
    return _save(file)


def with_inserted_paragraph(content: bytes, after: str, text: str) -> bytes:
    """Insert a paragraph as a tracked change, below the first one that contains `after`."""
    file = docx.Document(BytesIO(content))
    run = _isolate(file, after)._r
    paragraph, mark = OxmlElement("w:p"), OxmlElement("w:rPr")
    mark.append(_revision("w:ins"))
    paragraph.get_or_add_pPr().append(mark)
    paragraph.append(_revision("w:ins", _copy_run(run, text)))
    run.getparent().addnext(paragraph)
    return _save(file)


def long_text(pages: int, seed: int = 0) -> list[Heading | str]:
    """Return blocks for `word_file`: per page, a heading and 15 paragraphs of 30 random words."""
    generator = random.Random(seed)
    syllables = [first + second for first in "бвгдзклмнпрст" for second in "аеиоу"]
    words = ["".join(generator.choices(syllables, k=generator.randint(1, 4))) for _ in range(5000)]
    weights = [1 / rank for rank in range(1, len(words) + 1)]
    blocks: list[Heading | str] = []
    for page in range(1, pages + 1):
        blocks.append(Heading(f"Раздел {page}"))
        sample = generator.choices(words, weights, k=450)
        blocks += [" ".join(sample[start : start + 30]) + "." for start in range(0, 450, 30)]
    return blocks


def encrypted_file() -> bytes:
    """Return a DOCX that LibreOffice saved with the password "secret"."""
    return (FIXTURES / "strategy-encrypted.docx").read_bytes()


def damaged_file() -> bytes:
    """Return the first half of a DOCX."""
    content = word_file("Текст")
    return content[: len(content) // 2]


def oversized_file() -> bytes:
    """Return a DOCX of under 100 kB whose text unpacks to 50 MB."""
    return replace_parts(word_file(), {"word/document.xml": b" " * 50 * 1024**2})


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


def _isolate(file, passage: str) -> Run:
    """Split the first unchanged run that contains `passage`, and return the run that equals it."""
    [run, *_] = [run for run in file.element.xpath("//w:p/w:r") if passage in run.text]
    before, _, after = run.text.partition(passage)
    if before:
        run.addprevious(_copy_run(run, before))
    if after:
        run.addnext(_copy_run(run, after))
    run.text = passage
    return Run(run, Paragraph(run.getparent(), file))


def _copy_run(run, text: str):
    copy = deepcopy(run)
    copy.text = text
    return copy


def _revision(tag: str, *children: object):
    revision = OxmlElement(tag, {qn("w:id"): "900", qn("w:author"): "Рецензент"})
    revision.extend(children)
    return revision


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
