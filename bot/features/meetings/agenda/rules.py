"""The notes that are typed under an agenda item."""

from __future__ import annotations

import re
from dataclasses import replace
from enum import StrEnum
from zlib import crc32

from bot.features.assembly.models import (
    AgendaItem,
)
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import meetings as vocabulary

MAX_NOTES_CHARS = 20_000
"""The longest text of each section of an item's notes."""

_SECTION_HEADING = re.compile(
    rf"(?:(?P<heard>{vocabulary.HEARD})|(?P<spoke>{vocabulary.SPOKE})"
    rf"|(?P<decided>{vocabulary.DECIDED}|{vocabulary.DECISION})) ?: ?",
    re.IGNORECASE,
)
"""A heading such as "Decided:". The name of the group that matched is a `NoteSection`."""
_DECIDED_SENTENCE = re.compile(
    rf"(?:^|(?<=[.!?;] ))(?:{vocabulary.DECIDED})"
    rf"(?:(?: (?:{vocabulary.DECIDED_FILLER}))?(?: ?[:–—] ?| - |$)"
    rf"| (?P<without_colon>(?={vocabulary.RESOLUTION_OPENING})))",
    re.IGNORECASE,
)
"""Other ways to begin a resolution: in the middle of a line, with a dash, or as "Decided to"."""
_HEARD_SENTENCE = re.compile(rf"(?:{vocabulary.HEARD_OPENING}) ", re.IGNORECASE)


# Notes


class NoteSection(StrEnum):
    """The parts in which minutes record an item. Each value is a field of `AgendaItem`."""

    HEARD = "heard"
    SPOKE = "spoke"
    REMARKS = "remarks"
    DECIDED = "decided"


def get_notes(item: AgendaItem) -> dict[NoteSection, str]:
    """Return the text of each section, in the order of the minutes."""
    return {
        NoteSection.HEARD: item.heard,
        NoteSection.SPOKE: item.spoke,
        NoteSection.REMARKS: item.remarks,
        NoteSection.DECIDED: item.decided,
    }


def add_note(item: AgendaItem, text: str) -> AgendaItem:
    """Append the lines to the remarks or, after a heading such as "Decided:", to that section.

    Raises:
        Refusal: If there is nothing but headings, or a section would become too long.
    """
    notes = get_notes(item)
    _append_lines(notes, text, NoteSection.REMARKS)
    if notes == get_notes(item):
        raise Refusal("item-note-empty")
    return _with_notes(item, notes)


def sort_notes(item: AgendaItem) -> AgendaItem:
    """Move the lines after a heading such as "Decided:" from any other section to that one.

    Otherwise the minutes would print as a resolution what the signer is not shown as one.
    """
    notes = get_notes(item)
    for section, text in get_notes(item).items():
        if any(_has_heading(line) for line in text.splitlines()):
            notes[section] = notes[section].removeprefix(text).removeprefix("\n")
            _append_lines(notes, text, section)
    return _with_notes(item, notes)


def _append_lines(notes: dict[NoteSection, str], text: str, section: NoteSection) -> None:
    """Add each line to `section` or, after a heading, to the section that the heading names."""
    for line in text.splitlines():
        words = line.strip()
        heading = _SECTION_HEADING.match(words)
        if heading and heading.lastgroup:
            section = NoteSection(heading.lastgroup)
            words = words[heading.end() :]
        line_section = section
        if heard := _HEARD_SENTENCE.match(words):
            line_section = NoteSection.HEARD
            words = words[heard.end() :]
        decided = _DECIDED_SENTENCE.search(words)
        if decided is None:
            _append_line(notes, line_section, words)
            continue
        _append_line(notes, line_section, words[: decided.start()].strip())
        _append_line(notes, NoteSection.DECIDED, words[decided.end() :])
        if decided["without_colon"] is None:  # "Decided to" is a sentence, and heads nothing
            section = NoteSection.DECIDED


def _append_line(notes: dict[NoteSection, str], section: NoteSection, words: str) -> None:
    if words and notes[section]:
        notes[section] += "\n"
    notes[section] += words


def _has_heading(line: str) -> bool:
    return bool(_SECTION_HEADING.match(line.strip()) or _DECIDED_SENTENCE.search(line.strip()))


def _with_notes(item: AgendaItem, notes: dict[NoteSection, str]) -> AgendaItem:
    if any(len(section_text) > MAX_NOTES_CHARS for section_text in notes.values()):
        raise Refusal("item-notes-full", limit=MAX_NOTES_CHARS)
    return replace(
        item,
        heard=notes[NoteSection.HEARD],
        spoke=notes[NoteSection.SPOKE],
        remarks=notes[NoteSection.REMARKS],
        decided=notes[NoteSection.DECIDED],
    )


def notes_digest(item: AgendaItem) -> int:
    """Return a number that changes with the notes, so that Undo can notice a later note."""
    return crc32("\0".join(get_notes(item).values()).encode())


def notes_lengths(item: AgendaItem) -> str:
    """Return what `undo_note` needs to bring the notes back to this state."""
    return " ".join(str(len(text)) for text in get_notes(item).values())


def undo_note(item: AgendaItem, digest: int, lengths: str) -> AgendaItem:
    """Cut the notes back to `notes_lengths`; raise Refusal if they have changed since `digest`."""
    if digest != notes_digest(item) or not re.fullmatch("[0-9]+( [0-9]+){3}", lengths):
        raise Refusal("item-notes-changed")
    notes = get_notes(item)
    for section, length in zip(NoteSection, lengths.split(), strict=True):
        notes[section] = notes[section][: int(length)]
    return _with_notes(item, notes)


def move_to_decided(item: AgendaItem, digest: int, lengths: str) -> AgendaItem:
    """Make a resolution of what the last note added to the remarks. See `undo_note`."""
    earlier = undo_note(item, digest, lengths).remarks
    notes = get_notes(replace(item, remarks=earlier))
    _append_line(notes, NoteSection.DECIDED, item.remarks.removeprefix(earlier).strip())
    return _with_notes(item, notes)
