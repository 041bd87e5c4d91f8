"""Finding the header of a participants spreadsheet and the meaning of its columns."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import starmap, zip_longest

from bot.legal_forms import detect_legal_form
from bot.people.spreadsheets.rules import CONTACT_COLUMNS, NAME_COLUMNS
from bot.reports.spreadsheet_reader import Row
from bot.ui.parsing.spreadsheet_cells import normalise_heading
from bot.ui.parsing.tax_numbers import is_valid_inn

_HEADING_PHRASES = {
    "short_name": (
        "краткое название, краткое наименование, сокращенное наименование, наименование, "
        "название, организация, участник, компания, предприятие, short name, name, "
        "organisation, organization, company, наименование организации, название организации, "
        "наименование участника, наименование предприятия, участники, контрагент, "
        "member, participant, institution, affiliation"
    ),
    "full_name": "полное название, полное наименование, full name",
    "inn": "инн, inn, tax id, идентификационный номер налогоплательщика",
    "ogrn": "огрн, огрнип, ogrn",
    "kpp": "кпп, kpp",
    "legal_form": (
        "правовая форма, организационно правовая форма, форма собственности, опф, legal form"
    ),
    "cluster_role": "роль в кластере, роль, role in the cluster, role",
    "specialisation": (
        "специализация, вид деятельности, деятельность, профиль, чем занимаются, чем занимается, "
        "что делают, что делает, specialisation, specialization, what they do"
    ),
    "offers": "предложения, предлагает, предлагают, что предлагают, offers",
    "needs": "потребности, нужно, ищет, ищут, что нужно, что ищут, needs",
    "address": "адрес, юридический адрес, местонахождение, address",
    "votes": "участие, голос, право голоса, takes part, vote",
    "name": (
        "контактное лицо, контакт, контакты, фио, ф и о, представитель, ответственный, "
        "ответственное лицо, кто от них, от них, кто, с кем говорить, "
        "contact person, contact, representative, руководитель, директор, director, ceo, фамилия, "
        "person, first name"
    ),
    "position": "должность, кем работает, кем, position, job title, contact position, title",
    "phone": (
        "телефон, тел, контактный телефон, мобильный телефон, моб, телефоны, телефона, phone, "
        "telephone, tel, mobile, contact phone, contact number"
    ),
    "email": (
        "почта, электронная почта, адрес электронной почты, эл почта, e mail, email, mail, "
        "contact email, contact e mail"
    ),
}
HEADING_SYNONYMS = {key: tuple(words.split(", ")) for key, words in _HEADING_PHRASES.items()}
"""Recognised Russian and English headings by column key; of two exact matches the first wins."""

_HEADER_SEARCH_ROWS = 30
"""How many rows to scan for the header, which may be below titles and dates."""

_NAME_WORD = re.compile(r"\b(наименование|название|name)\b", re.IGNORECASE)
_NAME_PARTS = frozenset({"имя", "отчество", "last name", "surname"})
_ORGANISATION_HEADING = re.compile("(organi[sz]ation|company|institution|affiliation)( name)?")
_HEAD_WORD = re.compile("руководител|директор|director", re.IGNORECASE)
_EMAIL_OR_LONG_NUMBER = re.compile(r"\w@\w|\d{6}")


@dataclass(frozen=True)
class Header:
    rows: tuple[int, ...]
    """Numbers of the rows that it takes: none, one or two."""
    headings: Sequence[str]
    keys: dict[int, str]
    """Keys of the recognised columns, by 1-based column number."""


@dataclass(frozen=True, order=True)
class _HeadingMatch:
    rank: tuple[int, int]
    """Lower is better: exact matches, then those earlier in the heading, then longer ones."""
    key: str


def find_header(rows: Sequence[Row], row_number: int | None = None) -> Header:
    """Return the header that starts at `row_number` (0: there is none), or else guess it.

    The guess is the row with the most known headings. Failing that it is the first of the fullest
    rows if that says «наименование» or the like; otherwise there is no header.
    """
    if row_number is not None:
        return _header_at(rows, row_number)
    top = rows[:_HEADER_SEARCH_ROWS]
    headers = [_header_at(top, number) for number, cells in top if _has_known_headings(cells)]
    if headers:
        return max(headers, key=lambda header: len(header.keys))
    number, cells = max(top, key=lambda row: sum(map(bool, row[1])))
    return _header_at(top, number if any(map(_NAME_WORD.search, cells)) else 0)


def guess_columns(rows: Sequence[Row], header: Header) -> dict[int, str]:
    """Return the header's keys, adding a missing name or INN column if most values are such."""
    keys = dict(header.keys)
    body = [cells for number, cells in rows if number > max(header.rows, default=0)]
    columns = zip_longest(*body[:_HEADER_SEARCH_ROWS], fillvalue="")
    for number, cells in enumerate(columns, start=1):
        names = [cell for cell in cells if " " in cell and detect_legal_form(cell)]
        if NAME_COLUMNS.isdisjoint(keys.values()) and len(names) > len(cells) / 2:
            keys.setdefault(number, "short_name")
        if "inn" not in keys.values() and sum(map(is_valid_inn, cells)) > len(cells) / 2:
            keys.setdefault(number, "inn")
    return keys


def _header_at(rows: Sequence[Row], number: int) -> Header:
    """Read the headings of a row, and of the next if it subdivides merged headings."""
    by_number = dict(rows)
    upper, lower = by_number.get(number, ()), by_number.get(number + 1, ())
    if not upper:
        return Header((), (), {})
    pairs = list(zip_longest(upper, lower, fillvalue=""))
    is_subdivided = any(below and not above for above, below in pairs)
    keys = _match_columns(upper)
    has_name_below = any(pairs[column - 1][1] for column in keys if keys[column] in NAME_COLUMNS)
    is_data = any(map(_looks_like_data, lower)) or (
        has_name_below and len(_match_columns(lower)) <= 1
    )
    if is_data or not is_subdivided or not _has_known_headings(lower):
        return Header((number,), upper, keys)
    headings, group = [], ""
    for above, below in pairs:
        group = above or group
        headings.append(f"{group} {below}" if below else above)
    return Header((number, number + 1), headings, _match_columns([*starmap(_pick_heading, pairs)]))


def _pick_heading(above: str, below: str) -> str:
    """The lower heading decides, unless it repeats the upper, as «ФИО» under «Руководитель»."""
    upper, lower = _match_heading(above), _match_heading(below)
    if upper and lower and upper.key == lower.key == "name":
        return above
    return below if lower else f"{above} {below}"


def _has_known_headings(row: Sequence[str]) -> bool:
    """One inexact match is not enough: «Компания Вектор» is a name. «Директор» may be a value."""
    cells = [cell for cell in row if not normalise_heading(cell).endswith(("директор", "director"))]
    headings = set(map(normalise_heading, cells))
    has_exact_match = any(map(headings.intersection, HEADING_SYNONYMS.values()))
    return has_exact_match or len(_match_columns(cells)) > 1


def _looks_like_data(cell: str) -> bool:
    return bool(_EMAIL_OR_LONG_NUMBER.search(cell) or detect_legal_form(cell))


def _match_columns(cells: Sequence[str]) -> dict[int, str]:
    """Map column numbers to column keys, giving each key to its best-matching cell.

    «Имя» and «Отчество» that follow the column of a person's name share its key.
    Beside "Company", a bare "Name" is the person's.
    """
    headings = list(map(normalise_heading, cells))
    if any(map(_ORGANISATION_HEADING.fullmatch, headings)):
        cells = [
            "person" if heading in {"name", "full name"} else cell
            for cell, heading in zip(cells, headings, strict=True)
        ]
    matches = {
        number: match
        for number, cell in enumerate(cells, start=1)
        if (match := _match_heading(cell))
    }
    ranked = sorted(matches, key=lambda number: matches[number].rank)
    people = [number for number in ranked if matches[number].key == "name"]
    columns: dict[int, str] = {}
    for number in ranked:
        key = matches[number].key
        is_foreign = key in CONTACT_COLUMNS and _is_about_another_person(number, people, cells)
        if key not in columns.values() and not is_foreign:
            columns[number] = key
    for number, cell in enumerate(cells, start=1):
        if columns.get(number - 1) == "name" and normalise_heading(cell) in _NAME_PARTS:
            columns[number] = "name"
    return columns


def _is_about_another_person(number: int, people: Sequence[int], cells: Sequence[str]) -> bool:
    """A column belongs to the head if it says so, or else to the nearest person on its left.

    `people` are the numbers of the columns with people's names, the imported one first.
    """
    if len(people) <= 1:
        return False
    if _HEAD_WORD.search(cells[number - 1]):
        return not _HEAD_WORD.search(cells[people[0] - 1])
    return people[0] != max((other for other in people if other <= number), default=min(people))


def _match_heading(cell: str) -> _HeadingMatch | None:
    heading = normalise_heading(cell)
    matches = []
    for key, synonyms in HEADING_SYNONYMS.items():
        for order, synonym in enumerate(synonyms):
            if heading == synonym:
                matches.append(_HeadingMatch((-1, order), key))
            elif (offset := f" {heading} ".find(f" {synonym} ")) >= 0:
                matches.append(_HeadingMatch((offset, -len(synonym)), key))
    return min(matches) if matches and not _looks_like_data(cell) else None
