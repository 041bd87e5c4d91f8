"""A list of participants on its way in: where it came from and what was read from it."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import IntEnum, StrEnum
from typing import Any

from bot.features.people.sheet_columns import COLUMNS

NAME_COLUMNS = frozenset({"short_name", "full_name"})
"""The columns with an organisation's names. A list needs one of them."""


OWN_COLUMN = "own"
"""In a `Layout`, in place of a key: the column is none of COLUMNS, but one of staff's own."""


class Fault(StrEnum):
    """Why a list gave no entries although it was not unreadable (see `UnreadableReason`)."""

    EMPTY = "empty"
    NO_NAMES = "no_names"
    """No column has the names of organisations."""
    RUN_ON = "run_on"
    """A pasted table has lost its tabs, and its statuses cannot be told from the other cells."""
    LOST = "lost"
    """The file could not be downloaded."""


class NoteKind(StrEnum):
    """What a note says: that a cell was altered or left out, or that a row was."""

    READ_AS = "read-as"
    """The cell was repaired, or only a part of it was taken."""

    # The cell is left out because it cannot be parsed.
    FORMULA = "formula"
    ROUNDED = "rounded"
    TYPO = "typo"
    CHECKSUM = "checksum"
    TOO_LONG = "too-long"
    INVALID = "invalid"
    NOT_UNDERSTOOD = "not-understood"
    """A part of a pasted line that fits no column."""
    SURPLUS = "surplus"
    """A further address or telephone in a cell. A listing has one of each."""
    SEVERAL_PEOPLE = "several-people"
    """A cell names several people, so nobody can say whose the row's contact details are."""
    VALUE = "value"
    """A cell of one of staff's own columns."""

    # A whole part of the file is left out. Such a note has no row.
    OTHER_SHEET = "other-sheet"
    OTHER_PEOPLE = "other-people"
    """A second column of people, such as the directors beside the contact persons."""
    OTHER_COLUMN = "other-column"
    """A column in another unit or without a year, about which staff gave no answer."""
    FAR_COLUMNS = "far-columns"
    """What stands too far to the right to be read."""

    POSSIBLE_DUPLICATE = "possible-duplicate"
    """Only in a task: nobody said whether the row is the organisation that it resembles."""

    # The value is left out because of what the register already holds.
    KEPT = "kept"
    ADDRESS_NOT_ADDED = "address-not-added"
    ENDED = "ended"

    # The whole row is left out.
    NO_NAME = "no-name"
    RUN_ON = "run-on"
    """The row is from a table that has lost its tabs, and nothing shows where its name ends."""
    FORMER = "former"
    REPEATED = "repeated"
    DOUBTFUL = "doubtful"
    """Bare words among fuller rows: probably a subheading or a signature."""
    NOT_AN_ORGANISATION = "as-is"
    HIDDEN = "hidden"
    """The sheet hides the row, or strikes it out."""
    EXCLUDED = "excluded"
    """Staff asked to leave the row out."""


UNREAD_KINDS = frozenset(
    {
        NoteKind.FORMULA,
        NoteKind.ROUNDED,
        NoteKind.TYPO,
        NoteKind.CHECKSUM,
        NoteKind.TOO_LONG,
        NoteKind.INVALID,
        NoteKind.NOT_UNDERSTOOD,
        NoteKind.NO_NAME,
        NoteKind.RUN_ON,
        NoteKind.REPEATED,
        NoteKind.DOUBTFUL,
        NoteKind.SURPLUS,
        NoteKind.SEVERAL_PEOPLE,
    }
)
"""The notes about what could not be read. The preview counts them, and they become tasks."""


@dataclass(frozen=True)
class Note:
    """A remark about a row, shown in the preview."""

    key: NoteKind
    column: str = ""
    """The key of the column that it concerns, or ""."""
    values: Mapping[str, str] = field(default_factory=dict)
    """The variables of the message."""

    @classmethod
    def from_fields(cls, fields: dict[str, Any]) -> Note:
        """Restore a note from its fields, decoded from JSON."""
        return cls(NoteKind(fields["key"]), fields["column"], fields["values"])


class CellType(StrEnum):
    TEXT = "text"
    NUMBER = "number"
    """A real number of a workbook, written with a full stop and perhaps a unit."""
    NUMBER_WITHOUT_FORMAT = "number_without_format"
    """The same from a file whose formats cannot be read, where 0.15 may be shown as 15%."""
    SHIFTED = "shifted"
    """Its row has more cells than the header, as when a decimal comma has split a number."""


@dataclass(frozen=True)
class OtherCell:
    """A filled cell of an `OtherColumn`."""

    column: int
    """The number of that column."""
    text: str
    type: CellType = CellType.TEXT


@dataclass(frozen=True)
class OtherColumn:
    """A column of the list that is none of COLUMNS, and may be kept as one of staff's own."""

    number: int
    """Its position, counted from 1."""
    title: str
    has_people: bool = False
    """Whether it is a second column of people's names."""
    stated_units: Sequence[str] = field(default_factory=list)
    """The units that the sheet states outside the heading, which may be those of its numbers."""
    has_contacts: bool = False
    """Whether it is a further column of telephones or email addresses."""
    fills: str = ""
    """"name", "phone" or "email", if its cells stand in for the empty ones of that column."""
    is_of_second_person: bool = False
    """Whether it fills only the rows that name nobody else, as the director's columns may."""


@dataclass(frozen=True)
class Entry:
    """One row of a list: an organisation and at most one person."""

    row: int
    """The number of the row in the sheet, or of the line in the text."""
    values: Mapping[str, str]
    """The valid cells by column key. Without "short_name" the row cannot be imported."""
    notes: Sequence[Note] = ()
    """One for each cell that was left out or read as something else."""
    typed_name: str = ""
    """The person's name as the cell has it, by which an exported person is found again."""
    is_continuation: bool = False
    """Whether the row names only a person, and has its organisation from the row above."""
    is_numbered: bool = False
    """Whether the row has its own number in the list, which a subheading seldom has."""
    other_cells: Sequence[OtherCell] = field(default_factory=list)
    is_below_total: bool = False
    """Whether it comes after the last row of totals, as an average or a signature does."""
    has_erased_contact: bool = False
    """Whether its person has the telephone or address of somebody who was erased."""
    status_words: str = ""
    """What the list says about its status, if staff must be asked what that means."""
    remark: str = ""
    """Its words that no heading explains. They may describe the firm, or deny it a vote."""
    blank_status_title: str = ""
    """The heading over the list's statuses, under which staff are asked if this row has none."""

    @classmethod
    def from_fields(cls, fields: dict[str, Any]) -> Entry:
        """Restore an entry from its fields, decoded from JSON."""
        notes = [Note.from_fields(note) for note in fields["notes"]]
        other_cells = []
        for cell in fields.get("other_cells", ()):
            other_cells.append(OtherCell(cell["column"], cell["text"], CellType(cell["type"])))
        restored: dict[str, Any] = {**fields, "notes": notes, "other_cells": other_cells}
        return cls(**restored)


@dataclass(frozen=True)
class Layout:
    """How to read a list; None leaves it to the parser."""

    sheet: int | None = None
    """The position among the visible, non-empty sheets, from 1."""
    header_row: int | None = None
    """The number of the row with the headings; 0 if there are none."""
    columns: Sequence[tuple[int, str]] = ()
    """The user's corrections, oldest first: (column number, key, OWN_COLUMN or "" for none)."""
    excluded_rows: Sequence[int] = ()
    column_answers: Mapping[str, int] = field(default_factory=dict)
    """The answers about statuses and other columns, by the digest of the offer or question."""

    def override(self, guessed: Mapping[int, str]) -> dict[int, str]:
        """Apply the corrections to keys by column number. A key leaves its former columns."""
        keys = dict(guessed)
        for number, key in self.columns:
            keys.pop(number, None)
            keys = {other: old_key for other, old_key in keys.items() if old_key != key}
            if key in COLUMNS:
                keys[number] = key
        return keys


@dataclass(frozen=True)
class Column:
    """A column of the list as it was understood."""

    number: int
    """Its position, counted from 1."""
    title: str
    """The start of its heading, or else of its first value."""
    key: str | None
    """One of COLUMNS; None if the column is left out."""
    heading: str = ""
    """Its whole heading, from all the rows of the header."""
    first_values: str = ""
    """The starts of its first filled cells, as one line."""


@dataclass(frozen=True)
class ParsedList:
    """What was read from a file or a pasted text."""

    entries: Sequence[Entry] = ()
    fault: str = ""
    """Why there are no entries: a `Fault` or an `UnreadableReason`; "" if there are some."""
    sheet: int = 0
    """The sheet that was read, from 1; 0 if none could be."""
    header_row: int = 0
    sheet_names: Sequence[str] = ()
    columns: Sequence[Column] = ()
    top_rows: Sequence[tuple[int, str]] = ()
    """The number and start of each of the first rows, among which the header can be picked."""
    skipped: Sequence[tuple[int, str]] = ()
    """The number and start of each row that is no organisation, such as a title or a total."""
    left_out: Sequence[Note] = ()
    """The other sheets with participants, and the other columns with people."""
    other_columns: Sequence[OtherColumn] = ()
    hidden_rows: Sequence[int] = ()
    """The numbers of the `skipped` rows that are hidden or struck out."""

    def to_json(self) -> str:
        return json.dumps(self, default=vars, ensure_ascii=False)

    @classmethod
    def from_json(cls, text: str) -> ParsedList:
        fields = json.loads(text)
        fields["columns"] = [Column(**column) for column in fields["columns"]]
        fields["entries"] = [Entry.from_fields(entry) for entry in fields["entries"]]
        fields["left_out"] = [Note.from_fields(note) for note in fields.get("left_out", ())]
        other_columns = fields.get("other_columns", ())
        fields["other_columns"] = [OtherColumn(**column) for column in other_columns]
        return cls(**fields)


class AddressAnswer(IntEnum):
    """Whose an address is that the list gives to a second name."""

    ONE_PERSON = 0
    SHARED = 1
    PASSED = 2
    """It has passed from its holder to a successor."""


class StatusAnswer(IntEnum):
    """What becomes of the new organisations of which a list says the same."""

    VOTE = 1
    OBSERVE = 2
    LEAVE_OUT = 3


@dataclass(frozen=True)
class Import:
    """A list that awaits its sender's decision. An organiser has at most one."""

    id: int
    sent_by: int
    sent_at: datetime
    file: str
    """The reference to the file; "" for a pasted list."""
    messages: Sequence[str]
    """A pasted list, in the parts in which it arrived."""
    layout: Layout
    parsed: ParsedList | None
    """What was read from it; None while it waits to be read."""
    shared_mailboxes: Mapping[str, int]
    """The `AddressAnswer` that staff have given, by lower-case address."""
    revision: int
    """A counter that grows whenever the list has to be read again."""
    same_organisations: Mapping[str, bool] = field(default_factory=dict)
    """The answers to the questions about rows, such as "a participant?", by their digests."""


@dataclass(frozen=True)
class ImportTask:
    """Something that an import left for staff to mend or dismiss."""

    row_number: int
    note: Note
    organisation_id: int | None = None
    """Whose card lacks the value; None if the whole row was left out."""
    person_id: int | None = None
    """Whose value it is, if the row listed somebody."""
    other_id: int | None = None
    """The organisation of which this one may be a duplicate."""
    id: int = 0

    @property
    def identity(self) -> tuple[object, ...]:
        """What stays the same when the list is imported again, perhaps in another order."""
        cell = self.note.values.get("cell")
        column = self.note.column or self.note.values.get("title")
        return self.organisation_id, self.person_id, self.other_id, column, cell


@dataclass(frozen=True)
class EndedListing:
    """Somebody who was listed for an organisation and no longer is."""

    organisation_id: int
    name: str | None
    email: str | None
