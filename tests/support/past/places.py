"""The places that show a closed record, and how the words of a file are read."""

from __future__ import annotations

from enum import Enum, auto
from functools import cache
from io import BytesIO
from typing import NamedTuple
from zipfile import ZipFile

from python_calamine import CalamineWorkbook

from bot.framework.screen import LazyFile, TextFile
from tests.support.word_text import text_lines


class Kind(Enum):
    SCREEN = auto()
    """A page, a card or a delivered message."""
    CITATION = auto()
    """A screen that cites minutes."""
    MINUTES = auto()
    """The file of signed minutes, or an extract."""
    PAPER = auto()
    PRESENT = auto()
    """A paper that also describes the cluster as it is today."""


class Place(NamedTuple):
    kind: Kind
    name: str
    """Such as "ShowPoll" or "message notice"."""
    detail: str
    """The record, the reader and the channel."""


Drawing = dict[Place, str]


def read_file(file: TextFile | LazyFile) -> str:
    if isinstance(file, TextFile):
        return file.content
    return read_content(file.name, file.render())


@cache
def read_content(name: str, content: bytes) -> str:
    """Return the words of a Word file, a workbook or a text, or of an archive of those."""
    if name.endswith(".docx"):
        return "\n".join(text_lines(content))
    if name.endswith(".xlsx"):
        sheet = CalamineWorkbook.from_filelike(BytesIO(content)).get_sheet_by_index(0)
        return "\n".join(map(str, sheet.to_python()))
    if name.endswith(".zip"):
        with ZipFile(BytesIO(content)) as archive:
            parts = [read_content(each, archive.read(each)) for each in archive.namelist()]
            return "\n".join([*archive.namelist(), *parts])
    return content.decode()
