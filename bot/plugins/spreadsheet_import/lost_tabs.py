"""Reads a pasted table whose tabs have become spaces, as they do in Telegram.

Its rows look like «1 АО «Альфа» Производство имплантатов www.alfa.example». A closing quote or
"Ltd" shows where a name ends. A row in which nothing shows that is left out, with a note.
If the table has a column of statuses, such a row stops the import: its status decides a vote.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import filterfalse, pairwise

from bot.lib.parsing.legal_forms import abbreviate_legal_form, detect_legal_form, is_abbreviation
from bot.lib.parsing.name_ends import AFTER_WHOLE_NAME, LINK, OUTSIDE_QUOTES
from bot.lib.parsing.organisation_lines import PIECE, is_surely_person, mark_row_numbers
from bot.lib.parsing.shapes import looks_like_organisation
from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER, CYRILLIC_UPPER
from bot.plugins.spreadsheet_import.cells import MAX_UNREAD_CHARS, excerpt
from bot.plugins.spreadsheet_import.headers import (
    is_built_in_heading,
    is_name_heading,
    is_status_heading,
)
from bot.plugins.spreadsheet_import.models import Entry, Note, NoteKind
from bot.plugins.spreadsheet_import.pasted import TITLE

_GAP_AFTER_NAME = re.compile(
    rf"(?<=\S\S){AFTER_WHOLE_NAME}(?<!^LLC)(?<!\. LLC) (?=\w){OUTSIDE_QUOTES}"
)
_STATUS_BEFORE_PERSON = re.compile(
    rf"^([^;]*; [a-z{CYRILLIC_LOWER} ]{{2,40}}) (?=[A-Z{CYRILLIC_UPPER}]\w+ )"
)
"""Matches up to the end of the status in «АО «Юг»; на паузе Ким Олег»."""
_WHOLE_NAME = re.compile(rf"{AFTER_WHOLE_NAME}\.?$")
_SEPARATOR = re.compile(r"[;|\t]| [—–-] | {2}")
_LINK = re.compile(LINK)
_MIN_HEADINGS = 3
"""Two such words may be a name: «Компания Контакт»."""
_MAX_HEADINGS = 40
_MAX_TITLE_LINES = 5


def split_title(text: str) -> tuple[str, str]:
    """Split off the lines such as "List of members" that stand above a header with statuses."""
    title = ""
    rest = text
    for line in text.split("\n")[:_MAX_TITLE_LINES]:
        if find_status_heading(rest):
            return title, rest
        if line.strip() and not TITLE.search(line):
            break
        title += f"{line}\n"
        rest = text[len(title) :]
    return "", text


def restore_separators(text: str) -> tuple[str, str]:
    """Return a table as a list with markers and separators, and the lines whose cells run on.

    The list is "" if the text is no such table.
    """
    marked = mark_row_numbers(text)
    is_numbered = marked != text
    lines = marked.split("\n")
    has_statuses = bool(find_status_heading(text))
    has_header = has_statuses or _is_header(lines[0])
    if has_header:
        lines[0] = ""

    unseparated = list(filterfalse(_SEPARATOR.search, lines))
    with_cells = set(filter(_GAP_AFTER_NAME.search, unseparated))
    with_links = set(filter(_LINK.search, unseparated))
    # Words after a quote are not enough: «ФГБУ «НИИТО» Минздрава России» is one name.
    if not (has_header or is_numbered or with_cells & with_links):
        return "", ""
    for index, line in enumerate(lines):
        if line in with_cells:
            lines[index] = _GAP_AFTER_NAME.sub("; ", line, count=1)
        if has_statuses:
            lines[index] = _STATUS_BEFORE_PERSON.sub(r"\1; ", lines[index], count=1)
    if has_header or with_cells or with_links:
        return "\n".join(lines), "\n".join(unseparated)
    return marked, ""  # a single column


def _is_header(line: str) -> bool:
    words = line.split()[:_MAX_HEADINGS]
    return bool(PIECE.fullmatch(line)) and sum(map(is_built_in_heading, words)) >= _MIN_HEADINGS


def find_status_heading(text: str) -> str:
    """Return "Status" if the first line is a header such as "Company Status Email", or else ""."""
    line, _, body = text.partition("\n")
    words = line.split()[:_MAX_HEADINGS]
    if not PIECE.fullmatch(line) or line.endswith(":") or looks_like_organisation(line):
        return ""
    if not any(map(is_built_in_heading, words[:_MIN_HEADINGS])):
        return ""
    headings = [*map(" ".join, pairwise(words[1:])), *words[1:]]
    if not is_name_heading(words[0]) and any(map(is_name_heading, words)):  # "Status Company"
        headings += [" ".join(words[:2]), words[0]]
    elif len(words) < _MIN_HEADINGS and all(map(_is_only_name, body.splitlines())):
        return ""  # «Компания Статус» is a name like those below it
    return next(filter(is_status_heading, headings), "")


def _is_only_name(line: str) -> bool:
    return bool(_WHOLE_NAME.search(line)) and not _GAP_AFTER_NAME.search(line)


def are_statuses_certain(text: str, heading: str, entries: Sequence[Entry]) -> bool:
    """Return whether no row can have its status inside a name or a job title.

    Nothing shows where a name begins, so the column of names must come before that of statuses.
    """
    earlier_words = text.partition(heading)[0].split()
    if not any(map(is_name_heading, earlier_words)):
        return False
    for entry in entries:
        name = entry.values.get("full_name") or entry.values.get("short_name", "")
        if not _has_clear_end(name) or any(note.key is NoteKind.RUN_ON for note in entry.notes):
            return False
        has_status = "status" in entry.values or entry.status_words
        has_person = entry.values.keys() & {"name", "position"} or detect_legal_form(name) == "ip"
        if has_person and not has_status:
            return False
    return True


def check_names(entry: Entry, run_on_text: str) -> Entry:
    """Return the entry without a name that may have the words of another cell."""
    values = dict(entry.values)
    name = values.get("full_name") or values.get("short_name", "")
    if name in run_on_text and not _has_clear_end(name):
        values.pop("short_name", None)
        values.pop("full_name", None)
        note = Note(NoteKind.RUN_ON, "short_name", {"cell": excerpt(name, MAX_UNREAD_CHARS)})
        return replace(entry, values=values, notes=[note])

    person = values.get("name", "")
    if person in run_on_text and not _is_blank_or_person(person):
        del values["name"]
        note = Note(NoteKind.NOT_UNDERSTOOD, values={"cell": excerpt(person)})
        return replace(entry, values=values, notes=[*entry.notes, note], typed_name="")
    return entry


def _is_blank_or_person(person: str) -> bool:
    """Return False for a cell such as «Наука» or "Wholesale Trade": capitals prove nothing."""
    has_initials = "." in person
    return not person or has_initials or is_surely_person(person)


def _has_clear_end(name: str) -> bool:
    words = [word for word in abbreviate_legal_form(name).split() if not is_abbreviation(word)]
    is_entrepreneur = detect_legal_form(name) == "ip" and is_surely_person(" ".join(words))
    return len(words) <= 1 or is_entrepreneur or bool(_WHOLE_NAME.search(name))
