"""What is read from a Word file, how two versions differ, and the limits on both.

A small file can unpack to any amount of text, so everything that may be stored is limited.
"""

from __future__ import annotations

import json
from dataclasses import dataclass
from enum import StrEnum

MAX_TITLE_CHARS = 200
MAX_TEXT_CHARS = 400_000
"""The limit on the text of a file, and on a comparison. It is about 200 pages."""
MAX_REMARKS = 300
MAX_REMARK_CHARS = 3_000
"""The limit on a remark's quotation, and also on its text."""
MAX_TOTAL_REMARK_CHARS = 150_000


class Readability(StrEnum):
    """How far a file could be read."""

    READ = "read"
    OTHER_FORMAT = "other_format"
    """An intact file that is not DOCX, such as a PDF. It is kept and takes general comments."""
    ENCRYPTED = "encrypted"
    """A file with a password. It is kept, like one of another format."""
    DAMAGED = "damaged"
    TOO_LARGE = "too_large"
    MISSING = "missing"
    """The file could not be downloaded from Telegram, or was rejected."""


@dataclass(frozen=True)
class WordContent:
    """The result of reading a file. The text is empty unless it is READ."""

    readability: Readability
    text: str = ""
    """The text with tracked changes accepted, a line for each paragraph or row. May be cut."""


class RemarkKind(StrEnum):
    COMMENT = "comment"
    CHANGE = "change"


@dataclass(frozen=True)
class Remark:
    """A Word comment or a changed passage in a returned file."""

    kind: RemarkKind
    section_index: int | None
    """An index into the sections of the file sent out; None before the first heading."""
    section: str
    """The title of that section, or ""."""
    quotation: str
    """The commented passage, or the wording before the change; "" for a pure insertion."""
    text: str
    """The comment, or the wording after the change; "" for a pure deletion."""


@dataclass(frozen=True)
class ReturnedFile:
    """What a reviewer did to the file sent out. There are no remarks unless it is READ."""

    readability: Readability
    remarks: tuple[Remark, ...] = ()
    """The remarks, in the order of the document."""
    is_cut: bool = False
    """Whether remarks were shortened or left out, so that only the file has all of them."""


class PartKind(StrEnum):
    """What happened to a run of words between two versions."""

    SAME = "same"
    REMOVED = "removed"
    ADDED = "added"


Part = tuple[PartKind, str]
"""A run of words in a changed paragraph, and what happened to it."""


@dataclass(frozen=True)
class ChangedParagraph:
    """A paragraph that differs between two versions."""

    section: str
    """The title of the nearest heading above it; "" if there is none."""
    parts: tuple[Part, ...]
    """The words of both versions, in reading order."""


@dataclass(frozen=True)
class Comparison:
    """The differences between two versions, word by word."""

    paragraphs: tuple[ChangedParagraph, ...]
    words_added: int
    words_removed: int
    omitted_paragraphs: int = 0
    """How many more paragraphs differ, beyond MAX_TEXT_CHARS."""

    def to_json(self) -> str:
        return json.dumps(self, default=vars, ensure_ascii=False)

    @classmethod
    def from_json(cls, text: str) -> Comparison:
        fields = json.loads(text)
        paragraphs = []
        for paragraph in fields.pop("paragraphs"):
            parts = tuple((PartKind(kind), words) for kind, words in paragraph["parts"])
            paragraphs.append(ChangedParagraph(paragraph["section"], parts))
        return cls(tuple(paragraphs), **fields)


def shorten(text: str, max_chars: int) -> str:
    """Return the text, cut with an ellipsis if it is too long."""
    if len(text) <= max_chars:
        return text
    return text[: max_chars - 1].rstrip() + "…"
