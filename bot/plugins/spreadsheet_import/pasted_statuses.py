"""Finds the statuses among the words of pasted lines that fitted no column."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.plugins.spreadsheet_import.cells import RowParser
from bot.plugins.spreadsheet_import.models import Entry, Note, NoteKind
from bot.plugins.spreadsheet_import.pasted import MISTYPED_CONTACT


def with_statuses(entries: Sequence[Entry], heading: str, parser: RowParser) -> list[Entry]:
    """Take a line's unread words for its status, if the list is one that gives statuses.

    It is such a list if it has a `heading` for them, or if at least half of the lines with further
    words have a known status. Each status then has its own question. In other lists the words
    are remarks, which share one question; see `unexplained_words`.
    """
    read = [_with_unread_status(entry, parser) for entry in entries]
    if heading:
        return [replace(entry, blank_status_title=heading) for entry in read]
    known_count = sum(bool(entry.status_words) for entry in entries)
    known_count += sum("status" in entry.values and not entry.status_words for entry in read)
    if known_count * 2 >= sum(map(_has_status, read)):
        return read
    return list(entries)


def _has_status(entry: Entry) -> bool:
    return "status" in entry.values or bool(entry.status_words)


def _may_be_status(note: Note) -> bool:
    return note.key is NoteKind.NOT_UNDERSTOOD and not MISTYPED_CONTACT.search(note.values["cell"])


def _with_unread_status(entry: Entry, parser: RowParser) -> Entry:
    note = next(filter(_may_be_status, entry.notes), None)
    if note is None or _has_status(entry):
        return entry
    words = note.values["cell"]
    notes = [other for other in entry.notes if other is not note]
    if status := parser.find_choice("status", words):
        return replace(entry, values={**entry.values, "status": status}, notes=notes)
    return replace(entry, status_words=words, notes=notes)
