"""Reads the rows of a pasted table of links: a supplier, a customer and what is supplied."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from bot.features.people.models import Organisation, OrganisationDetails
from bot.features.people.organisations.rules import is_same, sameness_keys
from bot.features.roadmap.rows import CELL_BREAK
from bot.lib.parsing.text import has_letters, strip_list_markers
from bot.plugins.cooperation.vocabulary import CUSTOMER_HEADING, SUPPLIER_HEADING

_MIN_CELLS = 3
_MAX_NAME_WORDS = 25
_ROW_NUMBER = re.compile(r"^\d{1,3}[.)]? ")
_WORD = re.compile(r"[^\s,;→]+")
_PUNCTUATION = " ,;:→>—–-"


@dataclass(frozen=True)
class Row:
    """A line that names two participants."""

    supplier: Organisation
    customer: Organisation
    cells: Sequence[str]
    """Its other cells, at least one. The first says what is supplied."""


class Names:
    """The participants by their short and full names, loaded once for many rows."""

    def __init__(self, participants: Iterable[Organisation]) -> None:
        self._by_key: dict[str, list[Organisation]] = defaultdict(list)
        for participant in participants:
            for key in sameness_keys(participant.details):
                self._by_key[key].append(participant)

    def find(self, name: str) -> Organisation | None:
        """Return the only participant with this whole name. The legal form may be left out."""
        typed = OrganisationDetails(short_name=name, full_name=name)
        [key] = sameness_keys(typed)
        matches = [each for each in self._by_key.get(key, ()) if is_same(typed, each.details)]
        if len(matches) != 1:
            return None
        return matches[0]


def read_rows(lines: Iterable[str], names: Names) -> Iterator[tuple[str, Row | None]]:
    """Yield each line but a heading with its row, or with None if it states no link.

    The supplier stands before the customer, unless a heading has them the other way round.
    """
    is_customer_first = False
    for line in lines:
        row = _read_row(line, names)
        supplier_heading = re.search(SUPPLIER_HEADING, line)
        customer_heading = re.search(CUSTOMER_HEADING, line)
        if row is None and supplier_heading and customer_heading:
            is_customer_first = customer_heading.start() < supplier_heading.start()
        elif row and is_customer_first:
            yield line, replace(row, supplier=row.customer, customer=row.supplier)
        else:
            yield line, row


def _read_row(line: str, names: Names) -> Row | None:
    text = "".join(strip_list_markers([_ROW_NUMBER.sub("", line)]))
    cells = CELL_BREAK.split(text)
    if "|" in text or len(cells) >= _MIN_CELLS:
        row = _read_cells(cells, names)
    else:
        row = _read_words(text, names)
    if row is None or row.supplier.id == row.customer.id:
        return None
    return row


def _read_cells(cells: Sequence[str], names: Names) -> Row | None:
    """Read cells of which the first and exactly one other are names."""
    sides = []
    others = []
    for cell in filter(has_letters, cells):
        if participant := names.find(cell):
            sides.append(participant)
        elif sides:
            others.append(cell)
        else:
            return None
    match sides:
        case [supplier, customer] if others:
            return Row(supplier, customer, others)
    return None


def _read_words(text: str, names: Names) -> Row | None:
    """Read a line that begins with two names, if it can be read in only one way.

    Telegram turns a table's tabs into spaces.
    """
    readings = {}
    for supplier, rest in _list_leading_names(text, names):
        for customer, subject in _list_leading_names(rest, names):
            readings[supplier.id, customer.id] = Row(supplier, customer, [subject])
    if len(readings) != 1:
        return None
    [row] = readings.values()
    return row


def _list_leading_names(text: str, names: Names) -> Iterator[tuple[Organisation, str]]:
    """Yield each participant with whose name a text begins, and the words after that name.

    A name never ends within quotation marks: «Альфа Плюс» does not begin with «Альфа».
    """
    for word in list(_WORD.finditer(text))[:_MAX_NAME_WORDS]:
        name = text[: word.end()]
        rest = text[word.end() :].strip(_PUNCTUATION)
        participant = names.find(name)
        if participant and has_letters(rest) and not _has_open_quote(name):
            yield participant, rest


def _has_open_quote(text: str) -> bool:
    has_open_guillemet = text.rfind("«") > text.rfind("»")
    return has_open_guillemet or len(re.findall('["„“”]', text)) % 2 == 1
