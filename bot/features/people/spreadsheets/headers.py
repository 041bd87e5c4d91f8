"""Finds the header of a list and the meaning of its columns.

A heading that is exactly a known one decides. One that only contains a known word, such as
«Наименование региона» or «Адрес сайта», counts only if the cells below it agree.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import islice, starmap, zip_longest

from bot.features.people.spreadsheets.cells import CHOICES, RowParser
from bot.features.people.spreadsheets.models import NAME_COLUMNS, PERSON_COLUMNS
from bot.lib.parsing import spreadsheet_cells as repairs
from bot.lib.parsing.legal_forms import abbreviate_legal_form, detect_legal_form, is_abbreviation
from bot.lib.parsing.phone_and_email import looks_like_phone
from bot.lib.parsing.spreadsheet_cells import normalise_heading
from bot.lib.parsing.tax_numbers import is_valid_inn, is_valid_ogrn
from bot.lib.parsing.text_folding import fold_words
from bot.lib.reports.spreadsheet_reader import Row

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
    "status": "участие, голос, право голоса, takes part, vote",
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
    "role": "роль представителя, role of the person",
}
HEADING_SYNONYMS = {key: tuple(words.split(", ")) for key, words in _HEADING_PHRASES.items()}
"""Recognised Russian and English headings by column key; of two exact matches the first wins."""

MAX_COLUMNS = 200
_SAMPLE_ROWS = 30
"""How many rows are searched for the header, and how many below it are compared with it."""
_SAMPLE_CHARS = 200

_NAME_WORD = re.compile(r"\b(наименование|название|name)\b", re.IGNORECASE)
_NAME_PARTS = frozenset({"имя", "отчество", "last name", "surname"})
_ORGANISATION_HEADING = re.compile("(organi[sz]ation|company|institution|affiliation)( name)?")
_JOB_TITLES = ("директор", "director", "ceo")
_HEAD_WORD = re.compile("руководител|директор|director", re.IGNORECASE)
_EMAIL_OR_LONG_NUMBER = re.compile(r"\w@\w|\d{6}")
_LINK = re.compile(r"(?:https?://|www\.|@)\S+|[\w.+@-]+\.(?:[a-z]{2,10}|рф)(?:/\S*)?")
_YES_OR_NO = re.compile("да|нет|yes|no", re.IGNORECASE)
_DATE = re.compile(r"\d\d?[./]\d\d?[./]\d{2,4}|\d{4}-\d\d-\d\d")
_SHAPES = {
    "inn": re.compile(r"(?<!\d)\d{9,12}(?!\d)|\dE\+"),
    "ogrn": re.compile(r"\d{12}|\dE\+"),
    "kpp": re.compile(r"(?<!\d)\d{3,4}[\dA-Z]{5}(?!\d)"),
    "phone": re.compile(r"\d(?:[ ()-]*\d){4}"),
    "email": re.compile(r"\w ?@"),
}


@dataclass(frozen=True)
class Header:
    rows: tuple[int, ...] = ()
    """The numbers of the rows that it takes: none, one or two."""
    titles: Sequence[str] = ()
    """As shown to the user."""
    headings: Sequence[str] = ()
    """As compared with the known ones; they differ from the titles under a merged heading."""


@dataclass(frozen=True, order=True)
class _Match:
    is_inexact: bool
    rank: tuple[int, int]
    """Lower is better: earlier in the heading, then longer."""
    key: str
    is_one_word: bool


def find_header(rows: Sequence[Row], row_number: int | None = None) -> Header:
    """Return the header that starts at `row_number` (0: there is none), or else guess it.

    The guess is the row with the most known headings. Failing that it is the first of the fullest
    rows if that says «наименование» or the like; otherwise there is no header.
    """
    if row_number is not None:
        return _header_at(rows, row_number)
    top = rows[:_SAMPLE_ROWS]
    headers = [_header_at(top, number) for number, cells in top if has_known_headings(cells)]
    if headers:
        return max(headers, key=lambda header: _count_known(header.headings))
    number, cells = max(top, key=lambda row: sum(map(bool, row[1])))
    return _header_at(top, number if any(map(_NAME_WORD.search, cells)) else 0)


def has_known_headings(row: Sequence[str]) -> bool:
    """One inexact match is not enough: «Компания Вектор» is a name. «Директор» may be a value."""
    is_email = repairs.CONTACT_PATTERNS["email"].search
    if any(is_email(cell[:_SAMPLE_CHARS]) or is_valid_inn(cell) for cell in row):
        return False
    cells = [cell for cell in row if not normalise_heading(cell).endswith(_JOB_TITLES)]
    has_exact_match = any(not match.is_inexact for cell in cells for match in _list_matches(cell))
    return has_exact_match or _count_known(cells) > 1


def _header_at(rows: Sequence[Row], number: int) -> Header:
    """Read the headings of a row, and of the next if it subdivides merged headings."""
    by_number = dict(rows)
    upper, lower = by_number.get(number, ()), by_number.get(number + 1, ())
    if not upper:
        return Header()
    pairs = list(zip_longest(upper, lower, fillvalue=""))
    is_subdivided = any(below and not above for above, below in pairs)
    has_name_below = any(below and _best_key(above) in NAME_COLUMNS for above, below in pairs)
    is_data = any(map(_looks_like_data, lower)) or (has_name_below and _count_known(lower) <= 1)
    if is_data or not is_subdivided or not has_known_headings(lower):
        return Header((number,), upper, upper)
    titles, group = [], ""
    for above, below in pairs:
        group = above or group
        titles.append(f"{group} {below}" if below else above)
    return Header((number, number + 1), titles, [*starmap(_pick_heading, pairs)])


def _pick_heading(above: str, below: str) -> str:
    """The lower heading decides, unless it repeats the upper, as «ФИО» under «Руководитель»."""
    if _best_key(above) == _best_key(below) == "name":
        return above
    return below if _best_key(below) else f"{above} {below}"


def match_columns(rows: Sequence[Row], header: Header, parser: RowParser) -> dict[int, str]:
    """Return column keys by column number, from 1, going by the headings and the cells.

    «Имя» and «Отчество» that follow the column of a person's name share its key.
    """
    body = [cells for number, cells in rows if number > max(header.rows, default=0)][:_SAMPLE_ROWS]
    table = islice(zip_longest(header.headings, *body, fillvalue=""), MAX_COLUMNS)
    headings, samples = {}, {}
    for number, (heading, *cells) in enumerate(table, start=1):
        headings[number] = heading
        samples[number] = [_sample(cell) for cell in cells]
    if any(_ORGANISATION_HEADING.fullmatch(normalise_heading(cell)) for cell in header.headings):
        for number, heading in headings.items():  # beside "Company", "Name" is the person's
            if normalise_heading(heading) in {"name", "full name"}:
                headings[number] = "person"
    matches = {
        number: match
        for number, heading in headings.items()
        if (match := _find_fitting_match(heading, samples[number], parser))
    }
    keys = _assign_keys(matches, headings, samples)
    for number, heading in headings.items():
        if keys.get(number - 1) == "name" and normalise_heading(heading) in _NAME_PARTS:
            keys[number] = "name"
    unknown = {n: cells for n, cells in samples.items() if n not in matches and n not in keys}
    return _with_guesses(keys, unknown, headings, parser)


def _find_fitting_match(heading: str, cells: Sequence[str], parser: RowParser) -> _Match | None:
    for match in _list_matches(heading):
        if match.is_inexact:
            if not any(cells) or _is_mostly(cells, partial(_fits, match, parser)):
                return match
        elif match.key == "cluster_role":  # a bare «Роль» may be the person's
            if not _is_mostly(cells, lambda cell: parser.find_choice("role", cell)):
                return match
        elif match.key not in {"address", "name"} or not _is_mostly(cells, _LINK.fullmatch):
            return match
    return None


def _fits(match: _Match, parser: RowParser, cell: str) -> object:
    """Return a true value if a cell could be of the kind that its heading hints at."""
    if match.key in CHOICES:
        is_vague = match.is_one_word and _YES_OR_NO.fullmatch(cell)  # «Участие в выставке»
        return not is_vague and parser.find_choice(match.key, cell)
    if match.key in _SHAPES:
        is_link = match.key != "email" and _LINK.fullmatch(cell)
        return not (is_link or _DATE.match(cell)) and _SHAPES[match.key].search(cell)
    if match.key == "name":
        return repairs.looks_like_person(repairs.split_first_person(cell)[0], min_words=1)
    has_words = any(map(str.isalpha, cell))
    return has_words and not (_LINK.fullmatch(cell) or _YES_OR_NO.fullmatch(cell))


def _assign_keys(
    matches: Mapping[int, _Match], headings: Mapping[int, str], samples: Mapping[int, Sequence[str]]
) -> dict[int, str]:
    """Give each key to an exact heading, or else to the column whose cells suit it best."""

    def preference(number: int) -> tuple[bool, int, tuple[int, int]]:
        match, distinct = matches[number], set(filter(None, samples[number]))
        score = len(distinct)  # regions and banks repeat; participants do not
        if match.key in NAME_COLUMNS:
            score += sum(map(repairs.looks_like_organisation, distinct))
        elif match.key == "inn":
            score += sum(len(cell) == len("5499000018") for cell in distinct)  # not a person's
        elif match.key in PERSON_COLUMNS:
            score = bool(distinct)
        return match.is_inexact, -score if match.is_inexact else 0, match.rank

    ranked = sorted(matches, key=preference)
    people = [number for number in ranked if matches[number].key == "name"]
    keys: dict[int, str] = {}
    for number in ranked:
        match = matches[number]
        if match.key in PERSON_COLUMNS and _is_about_another_person(number, people, headings):
            continue
        names = next((samples[other] for other in keys if keys[other] in NAME_COLUMNS), None)
        is_second_name = names and match.is_inexact and match.key in NAME_COLUMNS
        if names and is_second_name and not _are_same_names(names, samples[number]):
            continue
        if match.key not in keys.values():
            keys[number] = match.key
    return keys


def _with_guesses(
    known: Mapping[int, str],
    unknown: Mapping[int, Sequence[str]],
    headings: Mapping[int, str],
    parser: RowParser,
) -> dict[int, str]:
    """Add the columns whose cells say what they are. The weaker signs need an empty heading."""
    is_email = repairs.CONTACT_PATTERNS["email"].search
    signs: list[tuple[str, Callable[[str], object], bool]] = [
        ("short_name", repairs.looks_like_organisation, False),
        ("inn", is_valid_inn, False),
        ("ogrn", lambda cell: cell.isdecimal() and is_valid_ogrn(cell), False),
        ("email", lambda cell: is_email(cell) and " " not in cell, False),
        ("role", lambda cell: parser.find_choice("role", cell), False),
        (
            "status",
            lambda c: not _YES_OR_NO.fullmatch(c) and parser.find_choice("status", c),
            False,
        ),
        ("short_name", lambda cell: any(map(str.isalpha, cell)) and not is_email(cell), True),
        ("name", lambda cell: repairs.looks_like_person(repairs.split_first_person(cell)[0]), True),
        ("phone", lambda cell: looks_like_phone(cell) and not _DATE.match(cell), True),
        ("position", repairs.has_job_title, True),
    ]
    keys = dict(known)
    for key, is_of_kind, is_weak in signs:
        for number, cells in unknown.items():
            taken = {*keys.values(), *(NAME_COLUMNS if NAME_COLUMNS & {*keys.values()} else ())}
            is_free = number not in keys and key not in taken
            if is_free and not (is_weak and headings[number]) and _is_mostly(cells, is_of_kind):
                keys[number] = key
    return keys


def _are_same_names(first: Sequence[str], second: Sequence[str]) -> bool:
    """Return whether two columns hold the short and the full names of the same organisations."""

    def words(name: str) -> set[str]:
        return {w for w in fold_words(abbreviate_legal_form(name)) if not is_abbreviation(w)}

    def is_acronym(short: str, full: str) -> bool:
        initials = "".join(word[0] for word in fold_words(full) if len(word) > 1)
        return any(len(word) > 1 and word in initials for word in words(short))

    pairs = [(one, other) for one, other in zip(first, second, strict=True) if one and other]
    alike = sum(bool(words(a) & words(b)) or is_acronym(a, b) or is_acronym(b, a) for a, b in pairs)
    return 2 * alike >= len(pairs)


def _is_about_another_person(
    number: int, people: Sequence[int], headings: Mapping[int, str]
) -> bool:
    """A column belongs to the head if it says so, or else to the nearest person on its left.

    `people` are the numbers of the columns with people's names, the imported one first.
    """
    if len(people) <= 1:
        return False
    if _HEAD_WORD.search(headings[number]):
        return not _HEAD_WORD.search(headings[people[0]])
    return people[0] != max((other for other in people if other <= number), default=min(people))


def _sample(cell: str) -> str:
    text = cell[:_SAMPLE_CHARS].strip()
    is_blank = repairs.is_placeholder(text) and not _YES_OR_NO.fullmatch(text)
    return "" if is_blank or repairs.is_formula_error(text) else text


def _is_mostly(cells: Sequence[str], test: Callable[[str], object]) -> bool:
    """Return whether at least half of the filled cells pass. «нет» counts only if it passes."""
    passed = [bool(test(cell)) for cell in cells if cell and (cell.lower() != "нет" or test(cell))]
    return any(passed) and 2 * sum(passed) >= len(passed)


def _looks_like_data(cell: str) -> bool:
    return bool(_EMAIL_OR_LONG_NUMBER.search(cell) or detect_legal_form(cell))


def _count_known(cells: Sequence[str]) -> int:
    return len(set(filter(None, map(_best_key, cells))))


def _best_key(cell: str) -> str:
    return next((match.key for match in _list_matches(cell)), "")


def _list_matches(cell: str) -> list[_Match]:
    """Return what a heading may mean, the most likely first. An exact match is the only one."""
    heading = normalise_heading(cell[:_SAMPLE_CHARS])
    matches = sorted(
        _Match(
            heading != synonym,
            (-1, order) if heading == synonym else (offset, -len(synonym)),
            key,
            " " not in synonym,
        )
        for key, synonyms in HEADING_SYNONYMS.items()
        for order, synonym in enumerate(synonyms)
        if (offset := f" {heading} ".find(f" {synonym} ")) >= 0
    )
    if not matches or _looks_like_data(cell):
        return []
    return matches if matches[0].is_inexact else matches[:1]
