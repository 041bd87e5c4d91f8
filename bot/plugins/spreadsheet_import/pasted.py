"""Splits a list that was pasted as text into rows of cells."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import pairwise

from bot.features.people.sheet_columns import IDENTITY_COLUMNS
from bot.lib.parsing import shapes
from bot.lib.parsing.legal_forms import ABBREVIATIONS_PATTERN, detect_legal_form, is_abbreviation
from bot.lib.parsing.person_names import JOB_TITLE, NAME_WITH_PATRONYMIC, is_given_name_with_surname
from bot.lib.parsing.tax_numbers import is_valid_inn
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS, has_letters, utf16_length
from bot.lib.vocabulary.alphabet import CYRILLIC_BASIC_LOWER
from bot.lib.vocabulary.organisations import FORMS_AFTER_COMMA
from bot.lib.vocabulary.people import PHONE_LABEL, SHORT_EXTENSION_LABEL
from bot.plugins.spreadsheet_import.headers import has_known_headings
from bot.plugins.spreadsheet_import.reading.sheets import (
    Row,
    UnreadableSpreadsheetError,
    read_sheets,
)
from bot.plugins.spreadsheet_import.vocabulary import (
    DEPARTMENTS,
    DITTO_MARKS,
    DITTO_WORDS,
    LIST_TITLE_WORDS,
    NAMED_AFTER,
    PASTED_EMAIL_LABEL,
    PASTED_INN_LABEL,
    PASTED_KPP_AFTER_INN,
    PASTED_KPP_LABEL,
    PASTED_OGRN_LABEL,
)

_LINE_COLUMNS = ("short_name", "inn", "ogrn", "kpp", "name", "position", "phone", "email", "rest")
LINE_KEYS = dict(enumerate(_LINE_COLUMNS[:-1], start=1))
"""The keys of the columns of `split_lines`. One more holds whatever was not recognised."""
REST_COLUMN = len(_LINE_COLUMNS)
"""The number of that column."""

_Part = tuple[str, str]
"""A piece of a line: its column key, or "rest" if it was not recognised, and its text."""
_NumberedRow = tuple[int, dict[str, str]]
"""The number of a line, and the texts of a row by column key."""

_MOBILE_DIGITS = 10
_MAX_INN_DIGITS = 12
_MAX_HEADER_ROW = 5
_MARKER = re.compile(r"^ *(?:\d{1,4}(?:\)|\.(?!\d))|[•·▪●*–—-])[ \t]*", re.MULTILINE)
"""The number or bullet at the start of a line."""
_DITTO = re.compile(
    rf" *(?:\d{{1,4}}[.)] *)?({DITTO_MARKS}|(?i:{DITTO_WORDS})(?=\.? ?[,;:|\t—–]| - ))"
)
"""The start of a line whose organisation is the one above."""
_VALUE = re.compile(
    rf"(?:(?i:{PASTED_EMAIL_LABEL})[ :]*+)?<?(?P<email>[\w.+'-]{{1,64}}@[\w.-]{{1,250}}\w"
    r"(?:,[a-z]{2,3}(?![\w@-]|\.\w))?)>?"  # with a comma typed for the last dot
    rf"|(?i:{PASTED_INN_LABEL})(?i:{PASTED_KPP_AFTER_INN})?[ :№]*"
    r"(?P<inn>\d{5,14}(?: ?/ ?\d{9})?\b|\d(?: ?\d){9}\b|\d\w{2,14})"
    rf"|(?i:{PASTED_OGRN_LABEL})[ :№]*(?P<ogrn>\d+)"
    rf"|(?i:{PASTED_KPP_LABEL})[ :№]*(?P<kpp>\d+)"
    r"|(?<![\w+])(?P<digits>\d{10}|\d{12,13}|\d{15})(?![\w@])"
    rf"|(?:\b(?i:{PHONE_LABEL})[.: ]*)?"
    r"(?P<phone>(?<![\w+])\+?\(?\d(?:[ ()-]{0,2}\d){6,11}(?!\w)"
    rf"(?:,? \(?(?i:{SHORT_EXTENSION_LABEL}|ext)\.? ?\d+\)?)?)"
)
"""An address or a number with its label, in a group named after its column, or bare "digits"."""
_PIECE = re.compile(
    rf"(?:, ?(?:{FORMS_AFTER_COMMA}|{ABBREVIATIONS_PATTERN})\.?(?= ?(?:$|[,;|\t:—–(]|- ))"
    r"""|«[^«»]*»|"[^"]*"|(?! [-–] | {2})[^,;|\t:—])+"""
)
"""The text between two separators. One in quotes does not count, nor the comma of "Acme, Inc."."""
_TITLE = re.compile(rf"^(?:{LIST_TITLE_WORDS})\b|:$", re.IGNORECASE)
_POSITION = re.compile(rf"[a-z{CYRILLIC_BASIC_LOWER}]{{3}}|C[A-Z]O$")
"""The start of what may be a job title after a name: a word in lower case, or "CEO", "CTO"."""
_NAMED_AFTER = re.compile(rf"\b({NAMED_AFTER}) ")
_MISTYPED_CONTACT = re.compile(
    rf"@|[a-z)]\.[a-z]{{2}}|\b(?:{PHONE_LABEL}|{PASTED_INN_LABEL}|{PASTED_OGRN_LABEL})\b|\d-\d\d",
    re.IGNORECASE,
)
"""A sign that unrecognised text was meant as an address or a number."""
_DEPARTMENT = re.compile(DEPARTMENTS, re.IGNORECASE)
_BRACKETS = re.compile(r" \(([^()«»]{1,100})\)(?!»)")
_AFTER_QUOTE = re.compile(r'(?<=[»"])[ .]+\(?(?=\w)')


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
        unmarked = _MARKER.sub("", text)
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
    is_numbered = sum(bool(_MARKER.match(line)) for _, line in lines) > 1
    has_begun = False
    organisation_lacks_person = False
    for (number, raw_line), (_, next_line) in pairwise([*lines, (0, "")]):
        line = _MARKER.sub("", raw_line).strip().rstrip(",;")
        line = _BRACKETS.sub(_unbracket_person, line)
        parts = list(_split_line(line))
        keys = {key for key, _ in parts}
        is_unnumbered = is_numbered and not _MARKER.match(raw_line)
        if ditto := _DITTO.match(raw_line):
            parts = [("short_name", ditto[1]), *_split_line(raw_line[ditto.end() :])]
            _add_parts(rows, number, _without_unclear_contacts(_with_one_word_name(parts)))
        elif (
            not has_begun and keys <= {"rest", "name"} and (is_unnumbered or _is_title(line, parts))
        ):
            rows.append((number, {"rest": line}))
        elif parts:
            has_contacts = bool(keys & {"email", "phone", "position"} or _VALUE.match(next_line))
            expects_person = organisation_lacks_person and has_contacts
            parts = _with_organisation(line, parts, expects_person=expects_person)
            first_key, first_text = parts[0]
            if first_key == "short_name":
                is_bare = keys.isdisjoint({"name", "email", "phone"})
                organisation_lacks_person = is_bare and shapes.looks_like_organisation(first_text)
            _add_parts(rows, number, _without_unclear_contacts(_with_one_word_name(parts)))
            has_begun = True
    return [(number, _to_cells(row)) for number, row in rows]


def has_number(line: str) -> bool:
    """Return whether a line begins with its number in the list. A bullet is none."""
    marker = _MARKER.match(line)
    return bool(marker and re.search(r"\d", marker[0]))


def _unbracket_person(brackets: re.Match[str]) -> str:
    """Set a person off with commas. Other brackets, such as a town's, belong to the name."""
    name, _position = shapes.split_first_person(brackets[1])
    is_certain = is_given_name_with_surname(name) or NAME_WITH_PATRONYMIC.fullmatch(name)
    if is_certain and shapes.looks_like_person(name):
        return f", {brackets[1]},"
    return brackets[0]


def _to_cells(row: dict[str, str]) -> tuple[str, ...]:
    return tuple(row.get(key, "") for key in _LINE_COLUMNS)


def _split_line(line: str) -> Iterator[_Part]:
    """Yield the parts of a line, in order."""
    position = 0
    for value in _VALUE.finditer(line):
        yield from _split_words(line[position : value.start()])
        position = value.end()
        key = str(value.lastgroup)
        text = value[key]
        if key == "digits":
            key = _classify_digits(text)
        yield key, text
    yield from _split_words(line[position:])


def _classify_digits(digits: str) -> str:
    """Return the column key of a number without a label. Russian mobile numbers start with 9."""
    if len(digits) == _MOBILE_DIGITS and digits.startswith("9") and not is_valid_inn(digits):
        return "phone"
    if len(digits) > _MAX_INN_DIGITS:
        return "ogrn"
    return "inn"


def _split_pieces(text: str) -> Iterator[str]:
    """Yield the texts between separators. A bracket that is closed in a later one separates too."""
    for piece in _PIECE.findall(text):
        words = piece.strip(" -–/")
        if words.count("(") != words.count(")"):
            words = words.strip("() ")
        if "(" in words and ")" not in piece:
            yield from map(str.strip, words.split("("))
        else:
            yield words


def _split_words(text: str) -> Iterator[_Part]:
    """Yield the organisations, people and job titles in a text without numbers and addresses."""
    for words in _split_pieces(text):
        if not has_letters(words):
            if re.search(r"\d.*\d.*\d", words):  # perhaps a telephone without its area code
                yield "rest", words
            continue
        if shapes.looks_like_organisation(words):
            yield from _split_off_person(words)
        elif shapes.looks_like_place(words):
            yield "rest", words
        elif shapes.names_a_person(words.strip("()")):
            name, position = shapes.split_first_person(words.strip("()"))
            yield "name", name
            if position:
                yield "position", position
        elif shapes.has_job_title(words):
            yield "position", words
        else:
            yield "rest", words


def _split_off_person(words: str) -> Iterator[_Part]:
    """Separate a person who follows an organisation with nothing but a space between them."""
    # The person may begin after the last quote, at a full name, or after the last opening bracket.
    starts = [match.end() for match in _AFTER_QUOTE.finditer(words)][-1:]
    if not starts and detect_legal_form(words) != "ip":
        starts = [match.start() for match in JOB_TITLE.finditer(words)][:1]
        starts += [match.start() for match in NAME_WITH_PATRONYMIC.finditer(words)]
    starts += [match.end() for match in re.finditer(r" \(", words)][-1:]
    for start in starts:
        name = words[:start].rstrip(" (")
        person = words[start:].rstrip(")")
        is_part_of_name = _NAMED_AFTER.search(words[:start])
        is_person = shapes.names_a_person(person) or (
            name.endswith("»") and _is_one_word_name(person)
        )
        if is_person and not is_part_of_name and len(name.split()) > 1:
            yield "short_name", name
            yield from _split_words(person)
            return
    yield "short_name", words


def _is_title(line: str, parts: Sequence[_Part]) -> bool:
    return bool(_TITLE.search(line)) or has_known_headings([text for _, text in parts])


def _with_organisation(line: str, parts: list[_Part], *, expects_person: bool) -> list[_Part]:
    """Put the organisation first. Without a legal form to go by, it is what begins the line."""
    keys = [key for key, _ in parts]
    first_key, first = parts[0]
    is_person = first_key == "name" and (expects_person or NAME_WITH_PATRONYMIC.fullmatch(first))
    has_person = "name" in keys[1:] and (NAME_WITH_PATRONYMIC.search(line) or line[-1] != ")")
    if keys == ["short_name", "rest"] and first.endswith("»") and _is_one_word_name(parts[1][1]):
        return [parts[0], ("name", parts[1][1])]
    if first_key == "position" and not JOB_TITLE.match(first):  # «Центр Специалист»
        first_key = "rest"
    has_contact = any(_MISTYPED_CONTACT.search(text) for _, text in parts[1:])
    if set(keys) <= {"short_name", "rest", "name"} and not (is_person or has_person or has_contact):
        return [("short_name", line)]  # its commas, dashes and brackets are part of the name
    if "short_name" in keys:
        index = keys.index("short_name")
        if index and is_abbreviation(parts[index][1]):  # «Лад, ООО»
            return [("short_name", f"{first}, {parts[index][1]}"), *parts[index + 1 :]]
        return [parts[index], *parts[:index], *parts[index + 1 :]]
    if first_key == "rest" or (first_key == "name" and not is_person):
        return [("short_name", first), *parts[1:]]
    return parts


def _with_one_word_name(parts: Sequence[_Part]) -> list[_Part]:
    """Take a single word for the person's name if the line has their contacts and no other name."""
    keys = {key for key, _ in parts}
    named = list(parts)
    if "name" in keys or keys.isdisjoint({"email", "phone", "position"}):
        return named
    for index, (key, text) in enumerate(parts):
        if key == "rest" and _is_one_word_name(text):
            named[index] = ("name", text.strip("()"))
            break
        if key == "position":  # «директор Екатерина», «Екатерина (директор)»
            name, position = shapes.split_first_person(text)
            if position and _is_one_word_name(name):
                named[index : index + 1] = [("name", name), ("position", position)]
                break
    return named


def _without_unclear_contacts(parts: Sequence[_Part]) -> list[_Part]:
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


def _is_one_word_name(text: str) -> bool:
    word = text.strip("()")
    if not word.istitle() or not shapes.looks_like_person(word, min_words=1):
        return False
    return not (shapes.looks_like_place(word) or _DEPARTMENT.fullmatch(word))


def _add_parts(rows: list[_NumberedRow], number: int, parts: Sequence[_Part]) -> None:
    """Fill the last row, starting a new one for an organisation or for another person."""
    previous_key = ""
    for index, (part_key, text) in enumerate(parts):
        is_position = part_key == "rest" and previous_key == "name" and _POSITION.match(text)
        if _MISTYPED_CONTACT.search(text):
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
