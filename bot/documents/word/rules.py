"""What is read from a Word file, and how two versions differ."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class Readability(StrEnum):
    """How far a file could be read."""

    READ = "read"
    OTHER_FORMAT = "other_format"
    """An intact file that is not DOCX, such as a PDF. It is kept and takes general comments."""
    ENCRYPTED = "encrypted"
    """Kept, like OTHER_FORMAT."""
    DAMAGED = "damaged"
    TOO_LARGE = "too_large"


@dataclass(frozen=True)
class Section:
    """A heading of a document."""

    title: str
    """With its automatic number, if it has one."""
    level: int
    """1 for a top-level heading."""


class RemarkKind(StrEnum):
    COMMENT = "comment"
    CHANGE = "change"
    """The tracked changes of one paragraph."""


@dataclass(frozen=True)
class Remark:
    """A comment or tracked change found in a file."""

    kind: RemarkKind
    section: int | None
    """An index into `WordContent.sections`; None before the first heading."""
    quotation: str
    """The commented passage, or the wording before the change; "" for a pure insertion."""
    text: str
    """The comment, or the wording after the change; "" for a pure deletion."""


@dataclass(frozen=True)
class WordContent:
    """The result of reading a file. Everything but `readability` is empty unless it is READ."""

    readability: Readability
    sections: tuple[Section, ...] = ()
    remarks: tuple[Remark, ...] = ()
    """In document order."""


@dataclass(frozen=True)
class ChangedParagraph:
    """A paragraph that differs between two versions."""

    section: str
    """The title of the nearest heading above it; "" if there is none."""
    parts: tuple[tuple[str, str], ...]
    """("same" | "removed" | "added", text), in reading order."""


@dataclass(frozen=True)
class Comparison:
    """The differences between two versions, word by word."""

    paragraphs: tuple[ChangedParagraph, ...]
    words_added: int
    words_removed: int
