"""Reading and comparing Word files through the real child process."""

from __future__ import annotations

import pytest

from bot.lib.limited_process import LimitExceededError, ProcessFailedError
from bot.plugins.documents.word import process
from bot.plugins.documents.word.comparison import compare_word
from bot.plugins.documents.word.process import (
    compare_word_files,
    read_returned_file,
    read_word_file,
)
from bot.plugins.documents.word.rules import (
    Readability,
    Remark,
    RemarkKind,
    ReturnedFile,
    WordContent,
)
from tests.support.samples import word

SENT = word.word_file(word.Heading("Взносы"), "Взнос — 100 тыс. руб.", [["Год", "2027"]])


async def test_remarks_and_comparison_come_back_from_the_child():
    returned = word.with_comment(word.with_change(SENT, "100", "50"), "2027", "Позже")
    returned = word.with_inserted_paragraph(returned, "руб.", "Льгот нет.")
    assert await read_word_file(SENT, "a.docx") == WordContent(
        Readability.READ, "Взносы\nВзнос — 100 тыс. руб.\nГод | 2027"
    )
    assert await read_returned_file(returned, "a.docx", SENT) == ReturnedFile(
        Readability.READ,
        (
            Remark(RemarkKind.CHANGE, 0, "Взносы", "Взнос — 100 тыс. руб.", "Взнос — 50 тыс. руб."),
            Remark(RemarkKind.CHANGE, 0, "Взносы", "", "Льгот нет."),
            Remark(RemarkKind.COMMENT, 0, "Взносы", "Год | 2027", "Позже"),
        ),
    )
    assert await compare_word_files(SENT, returned) == compare_word(SENT, returned)
    assert await compare_word_files(SENT, word.pdf_file()) is None


async def test_rewritten_hundred_pages_are_compared_within_the_limits():
    old, new = (word.word_file(*word.long_text(100, seed)) for seed in (1, 2))
    comparison = await compare_word_files(old, new)
    assert comparison.words_added > 44_000
    assert comparison.paragraphs


async def test_xml_that_exhausts_memory_is_too_large():
    xml = b"<a>" + b"<b/>" * 12_000_000 + b"</a>"
    for content in (word.replace_parts(SENT, {"word/document.xml": xml}), word.oversized_file()):
        assert await read_word_file(content, "a.docx") == WordContent(Readability.TOO_LARGE)


@pytest.mark.parametrize(
    ("error", "readability"),
    [(LimitExceededError, Readability.TOO_LARGE), (ProcessFailedError, Readability.DAMAGED)],
)
async def test_failure_of_the_child_does_not_raise(monkeypatch, error, readability):
    async def fail(*_: object):
        raise error

    monkeypatch.setattr(process, "run_limited", fail)
    assert await read_word_file(SENT, "a.docx") == WordContent(readability)
    assert await read_returned_file(SENT, "a.docx", SENT) == ReturnedFile(readability)
    assert await compare_word_files(SENT, SENT) is None
