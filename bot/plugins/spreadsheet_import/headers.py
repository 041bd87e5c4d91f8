"""Finds the header of a list and the meaning of its columns.

A heading that is exactly a known one decides. One that only contains a known word, such as
"Name of the region" or "Address of the website", counts only if the cells below it agree. The
names of the organisations matter most, so there the cells overrule even an exact heading.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import islice, zip_longest
from typing import NamedTuple

from bot.features.people.sheet_columns import PERSON_COLUMNS
from bot.features.people.sheet_labels import CHOICES
from bot.lib.parsing import shapes
from bot.lib.parsing.contact_search import has_contact
from bot.lib.parsing.legal_forms import abbreviate_legal_form, detect_legal_form, is_abbreviation
from bot.lib.parsing.person_names import NAME_WITH_PATRONYMIC
from bot.lib.parsing.phone_and_email import looks_like_phone
from bot.lib.parsing.shapes import normalise_heading
from bot.lib.parsing.tax_numbers import is_valid_inn, is_valid_ogrn
from bot.lib.parsing.text import has_letters
from bot.lib.parsing.text_folding import fold_words
from bot.lib.vocabulary.alphabet import CYRILLIC_TOP_LEVEL_DOMAIN
from bot.plugins.figures.vocabulary.headings import HEADING_SYNONYMS
from bot.plugins.spreadsheet_import import repairs
from bot.plugins.spreadsheet_import.cells import RowParser
from bot.plugins.spreadsheet_import.models import NAME_COLUMNS
from bot.plugins.spreadsheet_import.reading.sheets import CoveredCell, Row
from bot.plugins.spreadsheet_import.vocabulary import (
    HEAD_WORDS,
    JOB_TITLE_HEADINGS,
    MEMBER_WORDS,
    NAME_HEADING_WORDS,
    NAME_PART_HEADINGS,
    ORGANISATION_HEADINGS,
    OTHER_ORGANISATIONS_IN_HEADINGS,
    OTHER_OWNERS_OF_CONTACTS,
    OTHER_THINGS_IN_HEADINGS,
    PARTICIPANT_IN_HEADINGS,
    RUSSIAN_NO,
    STATUS_HEADINGS,
    WORDS_AFTER_YEAR,
    YES_OR_NO,
)

MAX_COLUMNS = 200
_SAMPLE_ROWS = 30
"""How many rows are searched for the header, and how many below it are compared with it."""
_SAMPLE_CHARS = 200
_MAX_HEADER_ROWS = 4

_MEMBER_WORD = re.compile(MEMBER_WORDS, re.IGNORECASE)
_NAME_WORD = re.compile(rf"\b({NAME_HEADING_WORDS})\b", re.IGNORECASE)
_NAME_PART = re.compile(rf"\b(?:{NAME_PART_HEADINGS})\b")
_FIGURE = re.compile(r"[-($€£]*\d")
_ORGANISATION_HEADING = re.compile(ORGANISATION_HEADINGS)
_OTHER_THING = re.compile(rf"\b(?:{OTHER_THINGS_IN_HEADINGS})")
_OTHER_ORGANISATION = re.compile(rf"\b(?:{OTHER_ORGANISATIONS_IN_HEADINGS})")
_PARTICIPANT_WORD = re.compile(PARTICIPANT_IN_HEADINGS)
_STATUS_HEADING = re.compile(STATUS_HEADINGS)
_ACTIVITY_CODE = re.compile(r"\d\d\.\d\d?\b")
_HEAD_WORD = re.compile(HEAD_WORDS, re.IGNORECASE)
_OTHER_OWNER = re.compile(OTHER_OWNERS_OF_CONTACTS, re.IGNORECASE)
_EMAIL = shapes.CONTACT_PATTERNS["email"]
_EMAIL_OR_LONG_NUMBER = re.compile(r"\w@\w|\d{6}")
_LINK = re.compile(
    r"(?:https?://|www\.|@)\S+"
    rf"|[\w.+@-]+\.(?:[a-z]{{2,10}}|{CYRILLIC_TOP_LEVEL_DOMAIN})(?:/\S*)?"
)
_YES_OR_NO = re.compile(YES_OR_NO, re.IGNORECASE)
_DATE = re.compile(r"\d\d?[./]\d\d?[./]\d{2,4}|\d{4}-\d\d-\d\d")
_YEAR = re.compile(rf"(?:19|20)\d\d(?: ?(?:{WORDS_AFTER_YEAR})\.?)?")
_SHAPES = {
    "inn": re.compile(r"(?<!\d)\d{9,12}(?!\d)|\dE\+"),
    "ogrn": re.compile(r"\d{12}|\dE\+"),
    "kpp": re.compile(r"(?<!\d)\d{3,4}[\dA-Z]{5}(?!\d)"),
    "phone": re.compile(r"\d(?:[ ()-]*\d){4}"),
    "email": re.compile(r"\w ?@"),
}
"""What a cell must contain to pass for a value of its column, valid or not."""
_ORGANISATION_INN_DIGITS = 10


@dataclass(frozen=True)
class Header:
    """The headings of a list's columns. It is empty if the list has none."""

    rows: tuple[int, ...] = ()
    """The numbers of the rows that it takes."""
    titles: Sequence[str] = ()
    """The headings as they are shown to the user."""
    headings: Sequence[str] = ()
    """The headings to compare with the known ones. They differ from the titles if merged."""


@dataclass(frozen=True, order=True)
class _Match:
    """One possible meaning of a heading. Sorting puts the likelier ones first."""

    is_inexact: bool
    """Whether the heading only contains a known one."""
    rank: tuple[int, int]
    """The order among equally exact matches: earlier in the heading, then longer, is lower."""
    key: str
    """The key of the column."""
    is_one_word: bool


class _Sign(NamedTuple):
    """A test by which the cells of a column give away its meaning."""

    key: str
    test: Callable[[str], object]
    needs_empty_heading: bool = False
    """Whether the test is too weak to overrule a heading, even an unknown one."""


def find_header(rows: Sequence[Row], row_number: int | None = None) -> Header:
    """Return the header that starts at `row_number` (0: there is none), or else guess it.

    The guess is the row with the most known headings. Failing that it is the first of the fullest
    rows if that says "name" or the like; otherwise there is no header.
    """
    if row_number is not None:
        return _header_at(rows, row_number)
    top = rows[:_SAMPLE_ROWS]
    headers = [_header_at(top, number) for number, cells in top if has_known_headings(cells)]
    if headers:
        best = max(headers, key=lambda header: _count_known(header.headings))
        return _with_row_above(top, best)
    number, cells = max(top, key=lambda row: sum(map(bool, row[1])))
    if any(_NAME_WORD.search(normalise_heading(cell[:_SAMPLE_CHARS])) for cell in cells):
        return _header_at(top, number)
    return Header()


def has_known_headings(row: Sequence[str]) -> bool:
    """Return whether a row looks like a header: it has one exact heading, or two inexact ones.

    One inexact match is not enough, since "Company Vector" is a name. "Director" does not count,
    since it may be somebody's position.
    """
    if any(_EMAIL.search(cell[:_SAMPLE_CHARS]) or is_valid_inn(cell) for cell in row):
        return False
    if _is_name_with_status(row):
        return False
    cells = [cell for cell in row if not normalise_heading(cell).endswith(JOB_TITLE_HEADINGS)]
    return any(map(is_built_in_heading, cells)) or _count_known(cells) > 1


def _is_name_with_status(row: Sequence[str]) -> bool:
    """Return True for "Acme Ltd, Member" and "Acme, member", though "Member" is also a heading."""
    words = [cell for cell in row if _MEMBER_WORD.fullmatch(cell.strip())]
    if not words:
        return False
    is_after_name = words[0].islower() and row[0][:1].isupper() and not _list_matches(row[0])
    return is_after_name or any(map(shapes.looks_like_organisation, row))


def is_built_in_heading(cell: str) -> bool:
    """Return whether a heading is exactly one of the known ones, in any language."""
    return any(not match.is_inexact for match in _list_matches(cell))


def is_name_heading(cell: str) -> bool:
    return _best_key(cell) in NAME_COLUMNS


def is_status_heading(cell: str) -> bool:
    return bool(_STATUS_HEADING.fullmatch(normalise_heading(cell[:_SAMPLE_CHARS])))


def is_column_of_people(heading: str, cells: Sequence[str]) -> bool:
    """Return whether a column's heading and its cells both say that it has people's names."""
    samples = [_sample(cell) for cell in cells]
    return _best_key(heading) == "name" and _is_mostly(samples, shapes.names_a_person)


def is_column_of_contacts(heading: str, cells: Sequence[str]) -> bool:
    """Return whether a column has telephones or addresses. A bare number needs such a heading."""
    samples = [_sample(cell) for cell in cells]
    is_announced = _best_key(heading) == "phone" and _is_mostly(samples, _SHAPES["phone"].search)
    return is_announced or _is_mostly(samples, has_contact)


def find_filled_key(heading: str, cells: Sequence[str]) -> str:
    """Return "name", "phone" or "email" if a further column can stand in for that one, or "".

    "Director" and "Mobile" can, but "Fax" and "Email of the accountant" cannot.
    """
    if _OTHER_OWNER.search(heading):
        return ""
    if is_column_of_people(heading, cells):
        return "name"
    if not is_column_of_contacts(heading, cells):
        return ""
    if (key := _best_key(heading)) in {"phone", "email"}:
        return key
    samples = [_sample(cell) for cell in cells]
    if _is_mostly(samples, _is_only_email):
        return "email"
    return "phone" if _is_mostly(samples, _is_phone_not_date) else ""


def _with_row_above(rows: Sequence[Row], header: Header) -> Header:
    """Begin a row higher if that groups some columns, as a year merged over two headings does."""
    number = header.rows[0] - 1
    above = dict(rows).get(number, ())
    has_groups = any(isinstance(cell, CoveredCell) or _YEAR.fullmatch(cell) for cell in above)
    if not has_groups or any(above[: _find_name_index(header) + 1]):  # a title starts on the left
        return header
    taller = _header_at(rows, number)
    return taller if header.rows[-1] in taller.rows else header


def _header_at(rows: Sequence[Row], number: int) -> Header:
    """Read the headings of a row, together with the rows below that continue them."""
    by_number = dict(rows)
    upper = by_number.get(number, ())
    if not upper:
        return Header()
    header = Header((number,), upper, upper)
    for lower_number in range(number + 1, number + _MAX_HEADER_ROWS):
        row = by_number.get(lower_number, ())
        lower = []
        for above, below in zip_longest(upper, row, fillvalue=""):
            is_merged_down = below and below == above
            lower.append("" if is_merged_down else below)
        if not _continues_header(header, lower):
            break
        header = _add_row(header, upper, lower)
        upper = row
    return header


def _find_name_index(header: Header) -> int:
    """Return the index of the first heading that may stand over names; 0 if there is none."""
    for index, heading in enumerate(header.headings):
        if _best_key(heading) in NAME_COLUMNS:
            return index
    return 0


def _continues_header(header: Header, lower: Sequence[str]) -> bool:
    """Return whether a row has more of the headings: units, years, or the parts of merged ones."""
    pairs = list(zip_longest(header.headings, lower, fillvalue=""))
    if not any(lower) or any(map(_looks_like_data, lower)):
        return False
    name_index = _find_name_index(header)
    if any(below and not above for above, below in pairs) and has_known_headings(lower):
        has_name = any(below and _best_key(above) in NAME_COLUMNS for above, below in pairs)
        return not has_name or _count_known(lower) > 1
    if any(lower[: name_index + 1]):
        return False
    if any(_FIGURE.match(cell) and not _YEAR.match(cell) for cell in lower):
        return False
    return any(below and not is_built_in_heading(above) for above, below in pairs)


def _add_row(header: Header, upper: Sequence[str], lower: Sequence[str]) -> Header:
    """Join the headings with the row below. `upper` is the last row that they have so far.

    Where a list does not say which cells are merged, a heading extends over the empty ones beside.
    """
    knows_merges = any(isinstance(cell, CoveredCell) for cell in upper)
    titles = []
    headings = []
    merged_title = ""
    for title, heading, above, below in zip_longest(
        header.titles, header.headings, upper, lower, fillvalue=""
    ):
        if title or (knows_merges and not isinstance(above, CoveredCell)):
            merged_title = title
        titles.append(f"{merged_title} {below}".strip() if below else title)
        headings.append(_pick_heading(heading, below))
    return Header((*header.rows, header.rows[-1] + 1), titles, headings)


def _pick_heading(above: str, below: str) -> str:
    """Choose the lower heading, unless it only repeats the upper: "Full name" under "Director"."""
    if _best_key(above) == _best_key(below) == "name":
        return f"{above} {_find_name_part(below)}".strip()
    if _best_key(below):
        return below
    return f"{above} {below}".strip()


def match_columns(rows: Sequence[Row], header: Header, parser: RowParser) -> dict[int, str]:
    """Return column keys by column number, from 1, going by the headings and the cells.

    The columns with the parts of one person's name share a key.
    """
    body = [cells for number, cells in rows if number > max(header.rows, default=0)][:_SAMPLE_ROWS]
    table = islice(zip_longest(header.headings, *body, fillvalue=""), MAX_COLUMNS)
    headings = {}
    samples = {}
    for number, (heading, *cells) in enumerate(table, start=1):
        headings[number] = heading
        samples[number] = [_sample(cell) for cell in cells]
    if any(_ORGANISATION_HEADING.fullmatch(normalise_heading(cell)) for cell in header.headings):
        for number, heading in headings.items():  # beside "Company", "Name" is the person's
            if normalise_heading(heading) in {"name", "full name"}:
                headings[number] = "person"

    matches = {}
    for number, heading in headings.items():
        if match := _find_fitting_match(heading, samples[number], parser):
            matches[number] = match
    keys = _assign_keys(matches, headings, samples)
    keys |= dict.fromkeys(_list_name_parts(keys, headings), "name")

    keys = _with_names_by_cells(keys, matches, headings, samples)

    for number, heading in headings.items():
        is_free = number not in keys and not _is_taken("status", keys)
        if is_free and is_status_heading(heading):
            keys[number] = "status"

    recognised = {*matches, *keys}
    unknown = {number: cells for number, cells in samples.items() if number not in recognised}
    return _with_guesses(keys, unknown, headings, parser)


def _find_name_part(heading: str) -> str:
    """Return the one part of a person's name that a heading is about; "" for none or several."""
    parts: list[str] = _NAME_PART.findall(normalise_heading(heading[:_SAMPLE_CHARS]))
    return parts[0] if len(parts) == 1 else ""


def _list_name_parts(keys: Mapping[int, str], headings: Mapping[int, str]) -> list[int]:
    """Return the adjacent columns "Surname", "Given name" and so on of the imported person."""
    run: dict[str, int] = {}
    runs = [run]
    for number, heading in headings.items():
        word = _find_name_part(heading)
        if not word or word in run:  # a repeated part is the next person's
            run = {}
            runs.append(run)
        if word:
            run[word] = number
    for run in runs:
        if "name" in map(keys.get, run.values()):
            return list(run.values())
    return []


def _with_names_by_cells(
    known: Mapping[int, str],
    matches: Mapping[int, _Match],
    headings: Mapping[int, str],
    samples: Mapping[int, Sequence[str]],
) -> dict[int, str]:
    """Return the keys, with the organisations' names moved to the column whose cells have them."""
    keys = dict(known)
    rivals = []
    for number, cells in samples.items():
        is_free = keys.get(number) in {None, "name", "position", *NAME_COLUMNS}
        if is_free and _may_be_names(headings[number], cells):
            rivals.append(number)
    best = max(rivals, key=lambda number: _score_cells("short_name", samples[number]), default=None)
    best_cells = samples[best] if best else ()
    has_legal_forms = _is_mostly(best_cells, shapes.looks_like_organisation)
    is_announced = best is not None and _announces_names(headings[best])

    is_misled = False
    for number, key in known.items():
        cells = samples[number]
        if key not in NAME_COLUMNS or number == best or not any(cells):
            continue
        if number in rivals:
            is_wrong = has_legal_forms and _is_outdone(cells, best_cells, is_announced=is_announced)
        else:  # an exact heading may be right even so: the participants may be towns
            is_wrong = has_legal_forms or is_announced or matches[number].is_inexact
        if not is_wrong:
            continue
        is_misled = True
        del keys[number]
        is_people = _is_mostly(cells, shapes.names_a_person)
        lacks_people = "name" not in [keys[other] for other in keys if other != best]
        if is_people and lacks_people and not _is_mostly(cells, shapes.looks_like_place):
            keys[number] = "name"
    if best and (is_misled or has_legal_forms) and not _is_taken("short_name", keys):
        keys[best] = "short_name"
    return keys


def _announces_names(heading: str) -> bool:
    words = normalise_heading(heading)
    return bool(_PARTICIPANT_WORD.search(words) or _NAME_WORD.search(words))


def _may_be_names(heading: str, cells: Sequence[str]) -> bool:
    """Return whether a column could hold the participants: not towns, codes, banks or people."""
    words = normalise_heading(heading)
    if _OTHER_ORGANISATION.search(words):
        return False
    if _OTHER_THING.search(words) and not _PARTICIPANT_WORD.search(words):
        return _is_mostly(cells, shapes.looks_like_organisation)
    values = [cell for cell in cells if not re.fullmatch(r"\d{1,2}", cell)]  # not a column's number
    return _is_mostly(values, _may_be_name)


def _may_be_name(cell: str) -> bool:
    if shapes.looks_like_organisation(cell):
        return True
    if not has_letters(cell) or _EMAIL.search(cell) or _ACTIVITY_CODE.match(cell):
        return False
    is_text = not (_YES_OR_NO.fullmatch(cell) or cell.startswith(("http", "www.")))
    return is_text and not (shapes.looks_like_place(cell) or NAME_WITH_PATRONYMIC.fullmatch(cell))


def _is_outdone(cells: Sequence[str], rival: Sequence[str], *, is_announced: bool) -> bool:
    """Return whether a column's cells are less like names than a rival's, which have legal forms.

    The names of participants hardly repeat, unlike their towns, and are not people's names.

    Args:
        is_announced: Whether the rival's heading says "name" or "organisation" too.
    """
    count = len(set(cells) - {""})
    rival_count = len(set(rival) - {""})
    if any(map(shapes.looks_like_organisation, cells)) or _are_same_names(cells, rival):
        return False
    if is_announced and (count <= rival_count or _is_mostly(cells, shapes.names_a_person)):
        return True
    return 0 < count <= rival_count / 2


def _find_fitting_match(heading: str, cells: Sequence[str], parser: RowParser) -> _Match | None:
    """Return the likeliest meaning of a heading that its cells do not contradict."""
    for match in _list_matches(heading):
        if match.is_inexact:
            if not any(cells) or _is_mostly(cells, partial(_fits, match, parser)):
                return match
        elif match.key == "cluster_role":  # a bare "Role" may be the person's
            if not _is_mostly(cells, partial(parser.find_choice, "role")):
                return match
        elif match.key not in {"address", "name"} or not _is_mostly(cells, _LINK.fullmatch):
            return match
    return None


def _fits(match: _Match, parser: RowParser, cell: str) -> bool:
    """Return whether a cell could be of the kind that its heading hints at."""
    if match.key in CHOICES:
        # "Participation in the exhibition", with yes and no below it, is not the status.
        is_vague = match.is_one_word and _YES_OR_NO.fullmatch(cell)
        return not is_vague and parser.find_choice(match.key, cell) is not None
    if match.key in _SHAPES:
        is_link = match.key != "email" and _LINK.fullmatch(cell)
        return not (is_link or _DATE.match(cell)) and bool(_SHAPES[match.key].search(cell))
    if match.key == "name":
        return shapes.names_a_person(cell, min_words=1)
    return has_letters(cell) and not (_LINK.fullmatch(cell) or _YES_OR_NO.fullmatch(cell))


def _assign_keys(
    matches: Mapping[int, _Match], headings: Mapping[int, str], samples: Mapping[int, Sequence[str]]
) -> dict[int, str]:
    """Give each key to an exact heading, or else to the column whose cells suit it best."""

    def preference(number: int) -> tuple[bool, int, tuple[int, int]]:
        match = matches[number]
        score = _score_cells(match.key, samples[number]) if match.is_inexact else 0
        return match.is_inexact, -score, match.rank

    ranked = sorted(matches, key=preference)
    people = [number for number in ranked if matches[number].key == "name"]
    parts = _list_name_parts(dict.fromkeys(people[:1], "name"), headings)
    people[1:] = [number for number in people[1:] if number not in parts]
    keys: dict[int, str] = {}
    name_column = None
    for number in ranked:
        match = matches[number]
        if match.key in keys.values():
            continue
        if match.key in PERSON_COLUMNS and is_about_another_person(number, people, headings):
            continue
        if match.key in NAME_COLUMNS:
            if name_column is None:
                name_column = number
            elif match.is_inexact and not _are_same_names(samples[name_column], samples[number]):
                continue
        keys[number] = match.key
    return keys


def _score_cells(key: str, cells: Sequence[str]) -> int:
    """Return how well the cells suit a column key; higher is better."""
    distinct = set(cells) - {""}
    if key in PERSON_COLUMNS:
        return 1 if distinct else 0
    score = len(distinct)  # regions and banks repeat; participants do not
    if key in NAME_COLUMNS:
        score += sum(map(shapes.looks_like_organisation, distinct))
    elif key == "inn":
        score += sum(len(cell) == _ORGANISATION_INN_DIGITS for cell in distinct)  # not a person's
    return score


def _with_guesses(
    known: Mapping[int, str],
    unknown: Mapping[int, Sequence[str]],
    headings: Mapping[int, str],
    parser: RowParser,
) -> dict[int, str]:
    """Return the known keys, and those of the unknown columns whose cells say what they are."""
    signs = (
        _Sign("short_name", shapes.looks_like_organisation),
        _Sign("inn", is_valid_inn),
        _Sign("ogrn", is_valid_ogrn),
        _Sign("email", _is_only_email),
        _Sign("role", partial(parser.find_choice, "role")),
        _Sign("status", partial(_names_a_status, parser)),
        _Sign("short_name", _has_words_without_email, needs_empty_heading=True),
        _Sign("name", shapes.names_a_person, needs_empty_heading=True),
        _Sign("phone", _is_phone_not_date, needs_empty_heading=True),
        _Sign("position", shapes.has_job_title, needs_empty_heading=True),
    )
    keys = dict(known)
    for sign in signs:
        if _is_taken(sign.key, keys):
            continue
        for number, cells in unknown.items():
            if number in keys or (sign.needs_empty_heading and headings[number]):
                continue
            if _is_mostly(cells, sign.test):
                keys[number] = sign.key
                break
    return keys


def _is_taken(key: str, keys: Mapping[int, str]) -> bool:
    """Return whether a column has this key. Either of an organisation's names takes both keys."""
    if key in NAME_COLUMNS:
        return not NAME_COLUMNS.isdisjoint(keys.values())
    return key in keys.values()


def _is_only_email(cell: str) -> bool:
    return " " not in cell and bool(_EMAIL.search(cell))


def _names_a_status(parser: RowParser, cell: str) -> bool:
    return not _YES_OR_NO.fullmatch(cell) and parser.find_choice("status", cell) is not None


def _has_words_without_email(cell: str) -> bool:
    return has_letters(cell) and not _EMAIL.search(cell)


def _is_phone_not_date(cell: str) -> bool:
    return looks_like_phone(cell) and not _DATE.match(cell)


def _are_same_names(first: Sequence[str], second: Sequence[str]) -> bool:
    """Return whether two columns hold the short and the full names of the same organisations."""
    pairs = [(one, other) for one, other in zip(first, second, strict=True) if one and other]
    alike_count = sum(_are_alike(one, other) for one, other in pairs)
    return 2 * alike_count >= len(pairs)


def _are_alike(one: str, other: str) -> bool:
    share_a_word = not _proper_words(one).isdisjoint(_proper_words(other))
    return share_a_word or _is_acronym(one, other) or _is_acronym(other, one)


def _proper_words(name: str) -> set[str]:
    """Return the words of an organisation's name without its legal form."""
    return {word for word in fold_words(abbreviate_legal_form(name)) if not is_abbreviation(word)}


def _is_acronym(short: str, full: str) -> bool:
    initials = "".join(word[0] for word in fold_words(full) if len(word) > 1)
    return any(len(word) > 1 and word in initials for word in _proper_words(short))


def is_about_another_person(
    number: int, people: Sequence[int], headings: Mapping[int, str]
) -> bool:
    """Return whether a column, such as a telephone, is not about the person who is imported.

    It belongs to the head if its heading says so, or else to the nearest person on its left.
    `people` are the numbers of the columns with people's names, the imported one first.
    """
    if len(people) <= 1:
        return False
    if _HEAD_WORD.search(headings[number]):
        return not _HEAD_WORD.search(headings[people[0]])
    on_the_left = [other for other in people if other <= number]
    owner = max(on_the_left, default=min(people))
    return owner != people[0]


def _sample(cell: str) -> str:
    """Return the start of a cell, or "" if it says nothing about the meaning of its column."""
    text = cell[:_SAMPLE_CHARS].strip()
    is_blank = repairs.is_placeholder(text) and not _YES_OR_NO.fullmatch(text)
    if is_blank or repairs.is_formula_error(text):
        return ""
    return text


def _is_mostly(cells: Sequence[str], test: Callable[[str], object]) -> bool:
    """Return whether at least half of the filled cells pass the test, and at least one does.

    A Russian "no" may stand for a missing value in any column, so it never counts as a failure.
    """
    passed = 0
    failed = 0
    for cell in cells:
        if not cell:
            continue
        if test(cell):
            passed += 1
        elif cell.lower() != RUSSIAN_NO:
            failed += 1
    return passed > 0 and passed >= failed


def _looks_like_data(cell: str) -> bool:
    return bool(_EMAIL_OR_LONG_NUMBER.search(cell) or detect_legal_form(cell))


def _count_known(cells: Sequence[str]) -> int:
    """Count the different column keys that the cells stand for."""
    return len({_best_key(cell) for cell in cells} - {""})


def _best_key(cell: str) -> str:
    matches = _list_matches(cell)
    return matches[0].key if matches else ""


def _list_matches(cell: str) -> list[_Match]:
    """Return what a heading may mean, the most likely first. An exact match is the only one."""
    heading = normalise_heading(cell[:_SAMPLE_CHARS])
    matches = []
    for key, synonyms in HEADING_SYNONYMS.items():
        for order, synonym in enumerate(synonyms):
            offset = f" {heading} ".find(f" {synonym} ")
            if offset < 0:
                continue
            is_inexact = heading != synonym
            rank = (offset, -len(synonym)) if is_inexact else (-1, order)
            matches.append(_Match(is_inexact, rank, key, is_one_word=" " not in synonym))
    if not matches or _looks_like_data(cell):
        return []
    matches.sort()
    return matches if matches[0].is_inexact else matches[:1]
