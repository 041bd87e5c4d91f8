"""Splits a list that was pasted as text into rows of cells."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from itertools import pairwise

from bot.features.people.sheet_columns import IDENTITY_COLUMNS
from bot.lib.parsing import shapes
from bot.lib.parsing.legal_forms import is_abbreviation
from bot.lib.parsing.organisation_lines import (
    CONTACT_OR_NUMBER,
    LIST_MARKER,
    Part,
    is_one_word_name,
    split_line,
    unbracket_people,
)
from bot.lib.parsing.organisation_text import split_description
from bot.lib.parsing.person_names import JOB_TITLE, NAME_WITH_PATRONYMIC
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS, utf16_length
from bot.lib.vocabulary.alphabet import CYRILLIC_BASIC_LOWER
from bot.lib.vocabulary.organisations import PASTED_INN_LABEL, PASTED_OGRN_LABEL
from bot.lib.vocabulary.people import PHONE_LABEL
from bot.plugins.spreadsheet_import.headers import has_known_headings
from bot.plugins.spreadsheet_import.reading.sheets import (
    Row,
    UnreadableSpreadsheetError,
    read_sheets,
)
from bot.plugins.spreadsheet_import.status_remarks import split_status
from bot.plugins.spreadsheet_import.vocabulary import (
    DITTO_MARKS,
    DITTO_WORDS,
    LIST_TITLE_WORDS,
)

_LINE_COLUMNS = (
    *("short_name", "inn", "ogrn", "kpp", "name", "position", "phone", "email"),
    *("rest", "status"),
)
LINE_KEYS = {number: key for number, key in enumerate(_LINE_COLUMNS, start=1) if key != "rest"}
"""The keys of the columns of `split_lines`. One more holds whatever was not recognised."""
REST_COLUMN = _LINE_COLUMNS.index("rest") + 1
"""The number of that column."""

_NumberedRow = tuple[int, dict[str, str]]
"""The number of a line, and the texts of a row by column key."""

_MAX_HEADER_ROW = 5
_DITTO = re.compile(
    rf" *(?:\d{{1,4}}[.)] *)?({DITTO_MARKS}|(?i:{DITTO_WORDS})(?=\.? ?[,;:|\t—–]| - ))"
)
"""The start of a line whose organisation is the one above."""
TITLE = re.compile(rf"^(?:{LIST_TITLE_WORDS})\b|:$", re.IGNORECASE)
_POSITION = re.compile(rf"[a-z{CYRILLIC_BASIC_LOWER}]{{3}}|C[A-Z]O$")
"""The start of what may be a job title after a name: a word in lower case, or "CEO", "CTO"."""
MISTYPED_CONTACT = re.compile(
    rf"@|[a-z)]\.[a-z]{{2}}|\b(?:{PHONE_LABEL}|{PASTED_INN_LABEL}|{PASTED_OGRN_LABEL})\b|\d-\d\d",
    re.IGNORECASE,
)
"""A sign that unrecognised text was meant as an address or a number."""


def join_messages(messages: Sequence[str]) -> str:
    """Join the parts of a paste. Telegram cuts it between lines, or anywhere at its limit."""
    text = messages[0]
    for previous, message in pairwise(messages):
        text += _guess_separator(text, previous, message) + message
    return text


def _guess_separator(text: str, previous: str, message: str) -> str:
    """Return what Telegram dropped between `previous`, the end of `text`, and the next message."""
    *earlier_lines, tail = text.split("\n")
    head = message.partition("\n")[0]
    is_full = utf16_length(previous) >= MAX_MESSAGE_UTF16_UNITS - 1  # less a trimmed space
    is_cut = is_full or (tail.endswith(".") and head[:1].islower())
    if not is_cut or re.match(r"\d+[.)] ", head):
        return "\n"

    joined = tail + head
    for sign in "\t;@«":
        if joined.count(sign) > _max_count(earlier_lines, sign):  # too much for one line
            return "\n"
    if utf16_length(previous) != MAX_MESSAGE_UTF16_UNITS - 1:
        return ""
    lacks_cell = joined.count("\t") < _max_count(earlier_lines, "\t")
    return "\t" if lacks_cell else " "


def _max_count(lines: Sequence[str], sign: str) -> int:
    return max((line.count(sign) for line in lines), default=0)


def split_table(text: str) -> list[Row]:
    """Return copied cells as rows; [] unless they have headings or a regular shape."""
    with suppress(UnreadableSpreadsheetError):
        rows = read_sheets(text.encode()).get("", [])
        for _, cells in rows[:_MAX_HEADER_ROW]:
            has_organisation = any(map(shapes.looks_like_organisation, cells))
            if len(cells) > 1 and has_known_headings(cells) and not has_organisation:
                return rows
        unmarked = LIST_MARKER.sub("", text)
        rows = read_sheets(unmarked.encode()).get("", [])
        widths = {len(cells) for _, cells in rows}
        if "\t" in unmarked and len(widths) == 1 and widths != {1}:
            return rows
    return []


def split_lines(text: str) -> list[Row]:
    """Read lines such as «1. ООО Лад — Орлова Анна, director@lad.ru», for the columns LINE_KEYS.

    A further person of a line gets a row of their own with the same number. A line without an
    organisation belongs to the one above.
    """
    rows: list[_NumberedRow] = []
    lines = [(number, line) for number, line in enumerate(text.splitlines(), 1) if line.strip()]
    is_numbered = sum(bool(LIST_MARKER.match(line)) for _, line in lines) > 1
    has_begun = False
    organisation_lacks_person = False
    for (number, raw_line), (_, next_line) in pairwise([*lines, (0, "")]):
        line = LIST_MARKER.sub("", raw_line).strip().rstrip(",;")
        status = ""
        if not TITLE.search(line):
            line, status = split_status(line)
        line = unbracket_people(line)
        parts = list(split_line(line))
        keys = {key for key, _ in parts}
        is_unnumbered = is_numbered and not LIST_MARKER.match(raw_line)
        if ditto := _DITTO.match(raw_line):
            parts = [("short_name", ditto[1]), *split_line(raw_line[ditto.end() :])]
            _add_parts(rows, number, _without_unclear_contacts(_with_one_word_name(parts)))
        elif (
            not has_begun and keys <= {"rest", "name"} and (is_unnumbered or _is_title(line, parts))
        ):
            rows.append((number, {"rest": line}))
        elif parts:
            has_contacts = bool(
                keys & {"email", "phone", "position"} or CONTACT_OR_NUMBER.match(next_line)
            )
            expects_person = organisation_lacks_person and has_contacts
            parts = _with_organisation(line, parts, expects_person=expects_person)
            first_key, first_text = parts[0]
            if first_key == "short_name":
                is_bare = keys.isdisjoint({"name", "email", "phone"})
                organisation_lacks_person = is_bare and shapes.looks_like_organisation(first_text)
            _add_parts(rows, number, _without_unclear_contacts(_with_one_word_name(parts)))
            has_begun = True
        if status and has_begun:
            _add_parts(rows, number, [("status", status)])
    return [(number, _to_cells(row)) for number, row in rows]


def has_number(line: str) -> bool:
    """Return whether a line begins with its number in the list. A bullet is none."""
    marker = LIST_MARKER.match(line)
    return bool(marker and re.search(r"\d", marker[0]))


def _to_cells(row: dict[str, str]) -> tuple[str, ...]:
    return tuple(row.get(key, "") for key in _LINE_COLUMNS)


def _is_title(line: str, parts: Sequence[Part]) -> bool:
    return bool(TITLE.search(line)) or has_known_headings([text for _, text in parts])


def _with_organisation(line: str, parts: list[Part], *, expects_person: bool) -> list[Part]:
    """Put the organisation first. Without a legal form to go by, it is what begins the line."""
    keys = [key for key, _ in parts]
    first_key, first = parts[0]
    is_person = first_key == "name" and (expects_person or NAME_WITH_PATRONYMIC.fullmatch(first))
    has_person = "name" in keys[1:] and (NAME_WITH_PATRONYMIC.search(line) or line[-1] != ")")
    if keys == ["short_name", "rest"] and first.endswith("»") and is_one_word_name(parts[1][1]):
        return [parts[0], ("name", parts[1][1])]
    if first_key == "position" and not JOB_TITLE.match(first):  # «Центр Специалист»
        first_key = "rest"
    has_contact = any(MISTYPED_CONTACT.search(text) for _, text in parts[1:])
    if set(keys) <= {"short_name", "rest", "name"} and not (is_person or has_person or has_contact):
        name, description = split_description(line)  # other commas and dashes are part of the name
        return [("short_name", name), ("rest", description)]
    if "short_name" in keys:
        index = keys.index("short_name")
        if index and is_abbreviation(parts[index][1]):  # «Лад, ООО»
            return [("short_name", f"{first}, {parts[index][1]}"), *parts[index + 1 :]]
        return [parts[index], *parts[:index], *parts[index + 1 :]]
    if first_key == "rest" or (first_key == "name" and not is_person):
        return [("short_name", first), *parts[1:]]
    return parts


def _with_one_word_name(parts: Sequence[Part]) -> list[Part]:
    """Take a single word for the person's name if the line has their contacts and no other name."""
    keys = {key for key, _ in parts}
    named = list(parts)
    if "name" in keys or keys.isdisjoint({"email", "phone", "position"}):
        return named
    for index, (key, text) in enumerate(parts):
        if key == "rest" and is_one_word_name(text):
            named[index] = ("name", text.strip("()"))
            break
        if key == "position":  # «директор Екатерина», «Екатерина (директор)»
            name, position = shapes.split_first_person(text)
            if position and is_one_word_name(name):
                named[index : index + 1] = [("name", name), ("position", position)]
                break
    return named


def _without_unclear_contacts(parts: Sequence[Part]) -> list[Part]:
    """Leave unread the contact details that follow several names, since they may be anybody's."""
    checked = []
    name_count = 0
    previous_key = ""
    for key, text in parts:
        if key == "name":
            name_count = name_count + 1 if previous_key == "name" else 1
        if key in {"name", "email", "phone"}:
            previous_key = key
        is_unclear = key in {"email", "phone"} and name_count > 1
        checked.append(("rest" if is_unclear else key, text))
    return checked


def _add_parts(rows: list[_NumberedRow], number: int, parts: Sequence[Part]) -> None:
    """Fill the last row, starting a new one for an organisation or for another person."""
    previous_key = ""
    for index, (part_key, text) in enumerate(parts):
        is_position = part_key == "rest" and previous_key == "name" and _POSITION.match(text)
        if MISTYPED_CONTACT.search(text):
            is_position = False
        key = "position" if is_position else part_key
        previous_key = key
        if not rows or (key == "short_name" and index == 0):
            rows.append((number, {key: text}))
            continue
        _number, row = rows[-1]
        if key not in row:
            row[key] = text
        elif key == "position":  # «д.м.н., проф. Орлова А.И.»
            row[key] += f", {text}"
        elif key in {"name", "email"}:
            identity = {column: row[column] for column in IDENTITY_COLUMNS if column in row}
            rows.append((number, {**identity, key: text}))
        else:
            row["rest"] = f"{row.get('rest', '')}, {text}".removeprefix(", ")
