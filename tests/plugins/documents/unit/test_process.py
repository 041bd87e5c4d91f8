"""Extracting the text of a version through the real child process."""

from __future__ import annotations

import pytest
from docx.oxml.ns import nsdecls

from bot.plugins.documents.process import MAX_TEXT_CHARS, extract_text
from tests.support.samples import word


def file_with_body(body: str, doctype: str = "") -> bytes:
    xml = f"{doctype}<w:document {nsdecls('w')}><w:body>{body}</w:body></w:document>"
    return word.replace_parts(word.word_file(), {"word/document.xml": xml.encode()})


async def test_headings_paragraphs_and_cells_come_in_their_order():
    content = word.word_file(word.Heading("Взносы"), [["Год", "2027"]], "Льгот\tнет.")
    assert await extract_text(content) == "Взносы\nГод\n2027\nЛьгот\tнет."


async def test_tracked_changes_count_as_accepted():
    content = file_with_body(
        """<w:p><w:r><w:t>Взнос:</w:t></w:r>
        <w:del><w:r><w:delText>100</w:delText></w:r></w:del>
        <w:ins><w:r><w:t>50</w:t></w:r></w:ins></w:p>"""
    )
    assert await extract_text(content) == "Взнос:50"


async def test_long_text_is_cut():
    assert await extract_text(word.word_file("я" * (MAX_TEXT_CHARS + 1))) == "я" * MAX_TEXT_CHARS


async def test_entity_does_not_read_a_file_of_the_server(tmp_path):
    secret = tmp_path / "secret.txt"
    secret.write_text("password")
    doctype = f'<!DOCTYPE d [<!ENTITY secret SYSTEM "{secret.as_uri()}">]>'
    content = file_with_body("<w:p><w:r><w:t>Text&secret;</w:t></w:r></w:p>", doctype)
    assert await extract_text(content) == "Text"


def file_with_broken_xml() -> bytes:
    return file_with_body("<w:p>")


def file_that_exhausts_memory() -> bytes:
    return file_with_body("<b/>" * 12_000_000)


@pytest.mark.parametrize(
    "make_file",
    [
        word.pdf_file,
        word.damaged_file,
        word.oversized_file,
        file_with_broken_xml,
        file_that_exhausts_memory,
    ],
)
async def test_file_that_cannot_be_read_has_no_text(make_file):
    assert await extract_text(make_file()) == ""
