"""Splits a list that was pasted as text into rows of cells."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import pairwise

from bot.features.people.spreadsheets.headers import has_known_headings
from bot.lib.parsing import spreadsheet_cells as shapes
from bot.lib.parsing.legal_forms import detect_legal_form, is_abbreviation
from bot.lib.parsing.person_names import NAME_WITH_PATRONYMIC
from bot.lib.parsing.tax_numbers import is_valid_inn
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS, utf16_length
from bot.lib.reports.spreadsheet_reader import Row, UnreadableSpreadsheetError, read_sheets

_LINE_COLUMNS = ("short_name", "inn", "ogrn", "kpp", "name", "position", "phone", "email", "rest")
LINE_KEYS = dict(enumerate(_LINE_COLUMNS[:-1], start=1))
"""The keys of the columns of `split_lines`. One more holds whatever was not recognised."""

_MAX_HEADER_ROW = 5
_MARKER = re.compile(r"^ *(?:\d{1,4}(?:\)|\.(?!\d))|[•·▪●*–—-])[ \t]*", re.MULTILINE)
_VALUE = re.compile(
    r"(?:(?i:e-?mail|эл\. ?почта|почта)[ :]*+)?<?(?P<email>[\w.+'-]{1,64}@[\w.-]{1,250}\w)>?"
    r"|(?i:инн|inn)(?i:/кпп)?[ :№]*(?P<inn>\d{5,14}(?: ?/ ?\d{9})?)"
    r"|(?i:огрн(?:ип)?|ogrn)[ :№]*(?P<ogrn>\d+)|(?i:кпп|kpp)[ :№]*(?P<kpp>\d+)"
    r"|(?<![\w+])(?P<digits>\d{10}|\d{12,13}|\d{15})(?![\w@])"
    r"|(?:\b(?i:телефон|тел|моб|phone|tel)[.: ]*)?(?P<phone>(?<![\w+])\+?\(?\d"
    r"(?:[ ()-]{0,2}\d){6,11}(?!\w)(?:,? \(?(?i:доб|ext)\.? ?\d+\)?)?)"
)
_PIECE = re.compile(r"""(?:«[^«»]*»|"[^"]*"|(?! [-–] | {2})[^,;|\t:—])+""")
_TITLE = re.compile(r"^(?:список|реестр|перечень|участники|list of)\b|:$", re.IGNORECASE)
_POSITION = re.compile(r"[a-zа-я]{3}|C[A-Z]O$")
_AFTER_QUOTE = re.compile(r'(?<=[»"])[ .]+\(?(?=\w)')


def join_messages(messages: Sequence[str]) -> str:
    """Join the parts of a paste. Telegram cuts it between lines, or anywhere at its limit."""
    text = messages[0]
    for previous, message in pairwise(messages):
        *earlier, tail = text.split("\n")
        head = message.partition("\n")[0]
        is_full = utf16_length(previous) >= MAX_MESSAGE_UTF16_UNITS - 1  # less a trimmed space
        is_cut = is_full or (tail.endswith(".") and head[:1].islower())
        has_too_much = any(
            (tail + head).count(sign) > max((line.count(sign) for line in earlier), default=0)
            for sign in "\t;@«"
        )
        if not is_cut or has_too_much or re.match(r"\d+[.)] ", head):
            text += "\n"
        elif utf16_length(previous) == MAX_MESSAGE_UTF16_UNITS - 1:
            text += "\t" if "\t" in "".join(earlier) and _lacks_cell(earlier, tail + head) else " "
        text += message
    return text


def _lacks_cell(lines: Sequence[str], line: str) -> bool:
    return line.count("\t") < max(other.count("\t") for other in lines)


def split_table(text: str) -> list[Row]:
    """Return copied cells as rows; [] unless they have headings or a regular shape."""
    with suppress(UnreadableSpreadsheetError):
        rows = read_sheets(text.encode()).get("", [])
        for _, cells in rows[:_MAX_HEADER_ROW]:
            has_firm = any(map(shapes.looks_like_organisation, cells))
            if len(cells) > 1 and has_known_headings(cells) and not has_firm:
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
    rows: list[tuple[int, dict[str, str]]] = []
    lines = [(number, line) for number, line in enumerate(text.splitlines(), 1) if line.strip()]
    is_numbered = sum(bool(_MARKER.match(line)) for _, line in lines) > 1
    has_begun = is_below_bare_firm = False
    for (number, raw_line), (_, next_line) in pairwise([*lines, (0, "")]):
        line = _MARKER.sub("", raw_line).strip().rstrip(",;")
        parts = list(_split_line(line))
        keys = {key for key, _ in parts}
        is_unnumbered = is_numbered and not _MARKER.match(raw_line)
        if not has_begun and keys <= {"rest", "name"} and (is_unnumbered or _is_title(line, parts)):
            rows.append((number, {"rest": line}))
        elif parts:
            has_contacts = bool(keys & {"email", "phone", "position"} or _VALUE.match(next_line))
            parts = _with_organisation(
                line, parts, expects_person=is_below_bare_firm and has_contacts
            )
            if parts[0][0] == "short_name":
                is_bare = keys.isdisjoint({"name", "email", "phone"})
                is_below_bare_firm = is_bare and shapes.looks_like_organisation(parts[0][1])
            _add_parts(rows, number, parts)
            has_begun = True
    return [(number, tuple(row.get(key, "") for key in _LINE_COLUMNS)) for number, row in rows]


def _split_line(line: str) -> Iterator[tuple[str, str]]:
    """Yield (column key or "rest", text) for the parts of a line, in order."""
    position = 0
    for value in _VALUE.finditer(line):
        yield from _split_words(line[position : value.start()])
        position, key = value.end(), str(value.lastgroup)
        text = value[key]
        if key == "digits":
            is_phone = len(text) == len("9130000001") and text[0] == "9" and not is_valid_inn(text)
            key = "phone" if is_phone else "ogrn" if len(text) > len("540000000018") else "inn"
        yield key, text
    yield from _split_words(line[position:])


def _split_words(text: str) -> Iterator[tuple[str, str]]:
    for piece in _PIECE.findall(text):
        words = piece.strip(" -–/")
        words = words.strip("() ") if words.count("(") != words.count(")") else words
        if not any(map(str.isalpha, words)):
            continue
        if shapes.looks_like_organisation(words):
            yield from _split_off_person(words)
        elif shapes.looks_like_person(shapes.split_first_person(words.strip("()"))[0]):
            name, position = shapes.split_first_person(words.strip("()"))
            yield from [("name", name), *([("position", position)] if position else [])]
        else:
            yield "position" if shapes.has_job_title(words) else "rest", words


def _split_off_person(words: str) -> Iterator[tuple[str, str]]:
    """Separate a person who follows an organisation with nothing but a space between them."""
    starts = [match.end() for match in _AFTER_QUOTE.finditer(words)][-1:]
    if not starts and detect_legal_form(words) != "ip":
        starts = [match.start() for match in NAME_WITH_PATRONYMIC.finditer(words)]
    starts += [match.end() for match in re.finditer(r" \(", words)][-1:]
    for start in starts:
        name, person = words[:start].rstrip(" ("), words[start:].rstrip(")")
        is_in_honour = re.search(r"\b(им\.?|имени) ", words[:start])
        is_person = shapes.looks_like_person(shapes.split_first_person(person)[0])
        if is_person and not is_in_honour and len(name.split()) > 1:
            yield from [("short_name", name), *_split_words(person)]
            return
    yield "short_name", words


def _is_title(line: str, parts: Sequence[tuple[str, str]]) -> bool:
    return bool(_TITLE.search(line)) or has_known_headings([text for _, text in parts])


def _with_organisation(
    line: str, parts: list[tuple[str, str]], *, expects_person: bool
) -> list[tuple[str, str]]:
    """Put the organisation first. Without a legal form to go by, it is what begins the line."""
    keys = [key for key, _ in parts]
    first_key, first = parts[0]
    is_person = first_key == "name" and (expects_person or NAME_WITH_PATRONYMIC.fullmatch(first))
    has_person = "name" in keys[1:] and (NAME_WITH_PATRONYMIC.search(line) or line[-1] != ")")
    if set(keys) <= {"short_name", "rest", "name"} and not (is_person or has_person):
        return [("short_name", line)]  # its commas, dashes and brackets are part of the name
    if "short_name" in keys:
        index = keys.index("short_name")
        if index and is_abbreviation(parts[index][1]):  # «Лад, ООО»
            return [("short_name", f"{first}, {parts[index][1]}"), *parts[index + 1 :]]
        return [parts[index], *parts[:index], *parts[index + 1 :]]
    if first_key == "rest" or (first_key == "name" and not is_person):
        return [("short_name", first), *parts[1:]]
    return parts


def _add_parts(
    rows: list[tuple[int, dict[str, str]]], number: int, parts: Sequence[tuple[str, str]]
) -> None:
    """Fill the last row, starting a new one for an organisation or for another person."""
    previous_key = ""
    for index, (part_key, text) in enumerate(parts):
        row = rows[-1][1] if rows else {}
        is_position = part_key == "rest" and previous_key == "name" and _POSITION.match(text)
        key = previous_key = "position" if is_position else part_key
        if not rows or (key == "short_name" and index == 0):
            rows.append((number, {key: text}))
        elif key in {"name", "email"} and key in row:
            firm = {each: row[each] for each in row if each in {"short_name", "inn", "ogrn"}}
            rows.append((number, {**firm, key: text}))
        elif key in row:
            row["rest"] = f"{row.get('rest', '')}, {text}".removeprefix(", ")
        else:
            row[key] = text
