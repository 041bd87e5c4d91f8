"""How a plug-in adds columns to the register's table and to the export of participants."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal

from bot.features.people.callbacks import Selection
from bot.features.people.models import Listing, Organisation
from bot.framework.callbacks import Callback
from bot.framework.feature import Extension
from bot.framework.i18n import Language
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Figure, Table, Text


@dataclass(frozen=True, kw_only=True)
class RegisterView:
    """What the register's page is made of, for one user."""

    participants: Sequence[Organisation]
    """All of them, whatever the filter."""
    people: Mapping[int, Sequence[Listing]]
    """The listings, by organisation id."""
    counts: Mapping[Selection, int]
    """The size of each selection."""
    selection: Selection
    figures: Sequence[Figure]
    table: Table[Organisation]
    address: Callback
    """Shows this view again."""
    invite: Button | None = None
    write: Callback | None = None
    """Begins an announcement to those in the table. Staff have it while a filter is in force."""


@dataclass(frozen=True)
class ExportColumn:
    heading: str
    values: Mapping[int, str | Decimal]
    """By organisation id."""
    is_numeric: bool


@dataclass(frozen=True, kw_only=True)
class RegisterColumns(Extension):
    """Further columns of the register. These functions are called only for staff."""

    extend_view: Callable[[Request, RegisterView], RegisterView]
    list_for_export: Callable[[Context, Language], Sequence[ExportColumn]]
    describe_loss: Callable[[Context, Organisation], Text | None]
    """Warns of the values that would be deleted with an organisation."""
