"""The texts in which an erasure looks for a person, and what it leaves for staff to judge."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import NamedTuple

from bot.framework.records.models import Subject


class TextPlace(NamedTuple):
    """Where in the database a text is."""

    table: str
    column: str
    row_key: Mapping[str, int]
    """The values of the row's primary key, by column."""


@dataclass(frozen=True, kw_only=True)
class StoredText:
    """One field of a record, or one value in its history."""

    text: str
    place: TextPlace
    subject: Subject
    """The record on whose card it is or was. For a cell, that is its organisation."""
    history_of: Subject | None
    """The record in whose history it is; None for a present value."""
    label: str | None
    """The name of a cell's column."""
    owner_id: int | None
    """The organisation, if the text is on its card, in its cells or in their history."""
    party_ids: set[int | None]
    """The organisations that the record belongs to, such as both sides of a link."""
    is_imported: bool
    """Whether it is in a text column that an import made."""
    is_withdrawn: bool
    """Whether it is in a withdrawn announcement, which nobody can edit."""


class Finding(NamedTuple):
    """Words in a record that staff have to judge. Only the record itself holds the words."""

    subject: Subject
    fingerprint: str
    """That of a word, a telephone, an address or a whole cell."""
