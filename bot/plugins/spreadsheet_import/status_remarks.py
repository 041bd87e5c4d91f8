"""Finds what a list says about an organisation's status outside a column of statuses.

A remark in another column, or a subheading, decides nothing. It only makes the preview ask.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence

from bot.lib.parsing.name_ends import AFTER_WHOLE_NAME
from bot.lib.parsing.shapes import looks_like_organisation
from bot.lib.parsing.text import has_letters
from bot.plugins.spreadsheet_import.reading.sheets import Row
from bot.plugins.spreadsheet_import.repairs import is_placeholder
from bot.plugins.spreadsheet_import.vocabulary import (
    ADJECTIVE_ENDING,
    MEMBER_WORDS,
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
_SUBHEADING = re.compile(
    rf"(?:[IVX\d.]+[.) ] ?)?(?:{SUBHEADINGS}|{STATUS_WORDS})\b|.*:$", re.IGNORECASE
)
_YES_OR_NO = re.compile(YES_OR_NO, re.IGNORECASE)


def split_status(text: str) -> tuple[str, str]:
    """Split "Acme Ltd (observer)" into the rest and the status, which is "" if there is none."""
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
    """Yield the number of each row under a subheading such as "Observers", with that subheading.

    Args:
        first_row: The number of the first organisation's row. A lone text above it is a title.
    """
    section = ""
    for number, cells in rows:
        texts = {cell.strip()[:_SEARCHED_CHARS] for cell in cells if has_letters(cell)}
        text = texts.pop() if len(texts) == 1 else ""
        is_heading = number < first_row or _SUBHEADING.match(text)
        if text and is_heading and not looks_like_organisation(text):
            section = text.rstrip(":") if _STATUS_WORD.search(text) else ""
        elif section:
            yield number, section
