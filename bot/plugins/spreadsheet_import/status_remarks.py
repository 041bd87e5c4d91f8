"""Finds what a list says about an organisation's status outside a column of statuses.

A remark in another column, or a subheading, decides nothing. It only makes the preview ask.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence

from bot.lib.parsing.legal_forms import is_abbreviation
from bot.lib.parsing.name_ends import AFTER_WHOLE_NAME
from bot.lib.parsing.shapes import looks_like_organisation
from bot.lib.parsing.text import has_letters
from bot.plugins.spreadsheet_import.reading.sheets import Row
from bot.plugins.spreadsheet_import.repairs import is_placeholder
from bot.plugins.spreadsheet_import.vocabulary import (
    ADJECTIVE_ENDING,
    LIST_TITLE_WORDS,
    MEMBER_WORDS,
    QUALIFIED_MEMBERS,
    STATUS_WORDS,
    SUBHEADINGS,
    YES_OR_NO,
)

_SEARCHED_CHARS = 300
_STATUS_WORD = re.compile(rf"\b(?:{STATUS_WORDS})\b", re.IGNORECASE)
_CONTACT = r"(?:\S+@|(?:\+\d|8)[\d ()-]{9})"
_STATUS_PART = re.compile(
    rf"(?: ?[,;:|\t(—–]| -|{AFTER_WHOLE_NAME} ) *"
    rf"((?:{STATUS_WORDS})\b[^,;|\t()@«»\"]{{0,60}}?|(?:{MEMBER_WORDS})\.?)"
    rf"(?:\)|(?=[,;|\t]|$| {_CONTACT}))",
    re.IGNORECASE,
)
_LAST_WORDS = re.compile(rf"(\S+ \S.*?)(?<!{ADJECTIVE_ENDING}) ({STATUS_WORDS}|{MEMBER_WORDS})")
"""A name and a status in lower case. After an adjective it is the name's: «ООО Тайный участник»."""
_FIRST_WORDS = re.compile(rf"(?i:({STATUS_WORDS}|{MEMBER_WORDS}))(?::| [—–-])? ((\w+) \S.*)")
_NUMBER = r"(?:[IVX\d.]+[.) ] ?)?"
_STATUS_HEADING = re.compile(rf"{_NUMBER}(?:{STATUS_WORDS})\b", re.IGNORECASE)
_BRANCH_HEADING = re.compile(rf"{_NUMBER}(?:{SUBHEADINGS})\b", re.IGNORECASE)
_QUALIFIED_MEMBERS = re.compile(QUALIFIED_MEMBERS, re.IGNORECASE)
_TITLE = re.compile(rf"\b(?:{LIST_TITLE_WORDS})\b", re.IGNORECASE)
_YES_OR_NO = re.compile(YES_OR_NO, re.IGNORECASE)


def split_status(text: str) -> tuple[str, str]:
    """Split "Acme Ltd (observer)" into the rest and the status, which is "" if there is none."""
    first = _FIRST_WORDS.fullmatch(text)
    if first and is_abbreviation(first[3]):
        return first[2], first[1]  # «Наблюдатель ООО «Лад»», but not "Observer Media Ltd"
    part = _STATUS_PART.search(text[:_SEARCHED_CHARS])
    if part is None or looks_like_organisation(part[1]):
        return text, ""
    return text[: part.start()] + text[part.end() :], part[1].strip(" .")


def split_name_and_status(name: str) -> tuple[str, str]:
    """Split as `split_status` does, or at a mere space, as in «ООО Бета исключен»."""
    rest, status = split_status(name)
    if not status and (words := _LAST_WORDS.fullmatch(name[:_SEARCHED_CHARS])):
        return words[1], words[2]
    return rest, status


def find_remark(cells: Sequence[str], titles: Sequence[str], numbers: Collection[int]) -> str:
    """Return a row's words about its status in the columns with these numbers, or "".

    Under a heading such as "Observer", a mark says so too.
    """
    title_by_number = dict(enumerate(titles, start=1))
    for number, cell in enumerate(cells, start=1):
        if number not in numbers or is_placeholder(cell):
            continue
        if _STATUS_WORD.search(cell[:_SEARCHED_CHARS]):
            return cell
        title = title_by_number.get(number, "")
        is_mark = _YES_OR_NO.fullmatch(cell) or not has_letters(cell)
        if is_mark and _STATUS_WORD.match(title):
            return f"{title}: {cell}"
    return ""


def list_sections(rows: Sequence[Row], first_row: int) -> Iterator[tuple[int, str]]:
    """Yield the number of each row under a subheading that may be a status, with that subheading.

    Args:
        first_row: The number of the first organisation's row. A lone text above it is a title,
            unless it has a status or the list has further subheadings.
    """
    headings = {number: _find_heading(cells, is_top=number < first_row) for number, cells in rows}
    has_parts = any(text for number, text in headings.items() if number > first_row)
    section = ""
    for number, text in headings.items():
        if text:
            is_title = number <= first_row and not (has_parts and text.endswith(":"))
            is_status = _STATUS_WORD.search(text) or (not is_title and _is_unknown_group(text))
            section = text.rstrip(":") if is_status else ""
        elif section:
            yield number, section


def _find_heading(cells: Sequence[str], *, is_top: bool) -> str:
    """Return the text of a row that has nothing but a title or a subheading, or ""."""
    texts = {cell.strip()[:_SEARCHED_CHARS] for cell in cells if has_letters(cell)}
    text = texts.pop() if len(texts) == 1 else ""
    is_known = _STATUS_HEADING.match(text) or _BRANCH_HEADING.match(text)
    if (is_top or is_known or text.endswith(":")) and not looks_like_organisation(text):
        return text
    return ""


def _is_unknown_group(heading: str) -> bool:
    """Return True for "Waiting:" and "New members", but not for "Members" and "Universities"."""
    if _QUALIFIED_MEMBERS.search(heading):
        return True
    return not (_BRANCH_HEADING.match(heading) or _TITLE.search(heading))
