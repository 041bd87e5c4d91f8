"""Parsing a spreadsheet of participants: recognising columns and validating rows.

Cells go through the parsers of the application form, so imported and self-registered organisations
follow the same rules.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.people.applications.forms import APPLICATION
from bot.people.spreadsheets.rules import (
    CHOICES,
    COLUMNS,
    EXAMPLE_INN,
    LABELS,
    OBSERVES,
    VOTES,
    Entry,
    Faulty,
    Flaw,
    Listing,
    joined,
    legal_form_in,
)
from bot.refusal import Refusal
from bot.ui.forms.engine import Asked, Form
from bot.ui.forms.questions import attachment
from bot.ui.i18n import Language, Texts, matches
from bot.ui.parsing.spreadsheet_cells import (
    first_of_several,
    heading_words,
    is_rounded,
    padded,
    split_inn,
)
from bot.ui.parsing.text import LONGEST_MESSAGE, characters, tidy
from bot.ui.screen import Text

SPREADSHEETS = (".xlsx", ".xls", ".xlsm", ".ods", ".csv")
LIST = Form("participants_list", (attachment("sheet", kinds=SPREADSHEETS, optional=False),))

_WORDS = {
    "short_name": (
        "краткое название, краткое наименование, сокращенное наименование, наименование, "
        "название, организация, участник, компания, предприятие, short name, name, "
        "organisation, organization, company"
    ),
    "full_name": "полное название, полное наименование, full name",
    "inn": "инн, inn",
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
        "contact person, contact, representative"
    ),
    "position": "должность, кем работает, кем, position, job title",
    "phone": "телефон, тел, контактный телефон, мобильный телефон, моб, phone",
    "email": "почта, электронная почта, адрес электронной почты, эл почта, e mail, email, mail",
}
HEADINGS = {key: tuple(words.split(", ")) for key, words in _WORDS.items()}
"""Recognised Russian and English headings, by column key."""

_HEADING_WITHIN = 30
"""How many rows to scan for the header, which may be below titles and dates."""

_QUESTIONS = {question.key: question for question in APPLICATION.questions}
_LONGEST_SHORT_NAME = 100
_EXPLAINED = ("short_name", "inn", "ogrn", "kpp", "cluster_role", "votes", "phone", "email")
_PADDED = {"inn": (10, 12), "kpp": (9,)}
_TOTALS = ("итого", "всего", "total")
_NOTHING = frozenset({"", "-", "–", "—", "нет", "н/д", "n/a"})
_VOTES = {"да": VOTES, "yes": VOTES, "нет": OBSERVES, "no": OBSERVES, "наблюдатель": OBSERVES}
_LONG_FORMS = {
    "общество с ограниченной ответственностью": "ООО",
    "публичное акционерное общество": "ПАО",
    "непубличное акционерное общество": "АО",
    "акционерное общество": "АО",
    "индивидуальный предприниматель": "ИП",
    "автономная некоммерческая организация": "АНО",
}

Row = tuple[int, tuple[str, ...]]
"""A row's number in the sheet and its cells."""
Told = Callable[[int, int], None]


@dataclass(frozen=True)
class _Heading:
    """A sheet's recognised header and the rows below it."""

    columns: Mapping[int, str]
    """Column keys by cell index."""
    unknown: tuple[str, ...]
    below: Sequence[Row]


def read_listing(
    sheets: Iterable[Sequence[Row]], texts: Texts, now: datetime, told: Told
) -> Listing:
    """Parse the first sheet that has columns for an organisation's name and INN.

    Calls `on_progress(done, total)` after each row. Invalid cells are reported in `flaws`; if there
    is nothing to parse, `fault` is "empty" or "no_columns". Neither raises.
    """
    is_empty = True
    for rows in sheets:
        is_empty = is_empty and not rows
        if heading := _heading(rows):
            return _Reader(texts, now).read(heading, told)
    return Listing(fault="empty" if is_empty else "no_columns")


def _heading(rows: Sequence[Row]) -> _Heading | None:
    """Find the first row with headings for both the organisation's name and its INN."""
    for place, (_, cells) in enumerate(rows[:_HEADING_WITHIN]):
        columns = _columns(cells)
        named = set(columns.values())
        if "inn" in named and named & {"short_name", "full_name"}:
            unknown = tuple(tidy(c) for i, c in enumerate(cells) if tidy(c) and i not in columns)
            return _Heading(columns, unknown, rows[place + 1 :])
    return None


def _columns(cells: Sequence[str]) -> dict[int, str]:
    """Map cell indexes to column keys, giving each key to its best-matching cell."""
    known = [
        (*found, place) for place, cell in enumerate(cells) if (found := _column(cell)) is not None
    ]
    columns: dict[int, str] = {}
    for _, key, place in sorted(known, key=lambda found: (found[0], found[2])):
        if key not in columns.values():
            columns[place] = key
    return columns


def _column(cell: str) -> tuple[tuple[int, int], str] | None:
    """Return (rank, column key). Exact, then earlier, then longer matches sort first."""
    heading = f" {heading_words(cell)} "
    found = [
        ((heading.find(f" {word} ") + (heading != f" {word} "), -len(word)), key)
        for key, known in HEADINGS.items()
        for word in known
        if f" {word} " in heading
    ]
    return min(found, default=None)


class _Reader:
    """Parses rows as answers to the application form."""

    def __init__(self, texts: Texts, now: datetime) -> None:
        self._now = now
        self._choices = {
            key: [
                {one: texts.plain(Text(f"{LABELS[key]}-{one}"), language) for one in ids}
                for language in Language
            ]
            for key, ids in CHOICES.items()
        }

    def read(self, heading: _Heading, told: Told) -> Listing:
        entries: dict[str, Entry] = {}
        rows: dict[str, list[Faulty]] = {}
        flaws: list[Flaw] = []
        for done, (number, cells) in enumerate(heading.below, start=1):
            if typed := _typed(heading, cells):
                entry, wrong = self._row(number, typed)
                which = entry.answers.get("inn", f"row {number}")
                known = entries.get(which)
                whole = joined(known, entry) if known else entry
                entries[which] = whole or entry
                rows.setdefault(which, []).append(Faulty(number, typed))
                flaws += wrong or ([] if whole or not known else [_repeated(entry, known)])
            told(done, len(heading.below))
        wrong_rows = {flaw.row for flaw in flaws}
        spoilt = {which for which, all_ in rows.items() if wrong_rows & {one.row for one in all_}}
        found = tuple(entry for which, entry in entries.items() if which not in spoilt)
        faulty = tuple(one for which in rows if which in spoilt for one in rows[which])
        fault = "" if entries else "empty"
        return Listing(found, tuple(flaws), heading.unknown, fault, faulty)

    def _row(self, number: int, typed: Mapping[str, str]) -> tuple[Entry, list[Flaw]]:
        given = typed.get("short_name")
        typed = _named(typed)
        name = tidy(typed.get("short_name", ""))
        answers: dict[str, str] = {}
        flaws = [_missing(number, name, key) for key in ("short_name", "inn") if key not in typed]
        for key in COLUMNS:
            if key in typed:
                try:
                    answers[key] = self._cell(key, typed[key], answers)
                except Refusal as refusal:
                    why, details = _reason(key, typed[key], refusal)
                    flaws.append(Flaw(number, name, key, tidy(typed[key]), why, details))
        return Entry(number, answers, is_guessed=typed.get("short_name") != given), flaws

    def _cell(self, key: str, typed: str, answers: Mapping[str, str]) -> str:
        if len(typed) > LONGEST_MESSAGE:
            excess = len(typed) - LONGEST_MESSAGE
            raise Refusal("answers-too-long", limit=LONGEST_MESSAGE, excess=excess)
        if key == "legal_form":
            return self._chosen(key, typed) or legal_form_in(_abbreviated(typed)) or "other"
        if key in CHOICES:
            return self._chosen(key, typed) or _VOTES.get(tidy(typed).casefold()) or _refuse(key)
        if key in _PADDED:
            typed = padded(typed, _PADDED[key])
        question, asked = _QUESTIONS[key], Asked(answers, self._now)
        try:
            return question.parse(typed, asked)
        except Refusal:
            if key not in {"phone", "email"}:
                raise
            return first_of_several(typed, lambda part: question.parse(part, asked))

    def _chosen(self, key: str, typed: str) -> str | None:
        return next((one for labels in self._choices[key] if (one := matches(typed, labels))), None)


def _typed(heading: _Heading, cells: Sequence[str]) -> dict[str, str]:
    """Return a row's non-empty cells by column key; {} for the example or a totals row."""
    whole = {key: cells[place] for place, key in heading.columns.items() if place < len(cells)}
    inn, kpp = split_inn(whole.get("inn", ""))
    said = {"kpp": kpp, **whole, "inn": inn}
    typed = {key: cell for key, cell in said.items() if _is_said(key, cell)}
    is_example = padded(inn, _PADDED["inn"]) == EXAMPLE_INN
    is_total = "inn" not in typed and heading_words(" ".join(typed.values())).startswith(_TOTALS)
    return {} if is_example or is_total else typed


def _is_said(key: str, cell: str) -> bool:
    """Return whether a cell is filled in. «нет» counts only in the votes column."""
    said = tidy(cell).casefold()
    return bool(said) if key == "votes" else said not in _NOTHING


def _named(typed: Mapping[str, str]) -> dict[str, str]:
    """Derive a short name that fits a button, keeping the original as the full name."""
    given = typed.get("short_name") or typed.get("full_name", "")
    short = _abbreviated(given)
    full = {"full_name": given} if short != given else {}
    if characters(tidy(short)) > _LONGEST_SHORT_NAME:
        cut = tidy(short)[: _LONGEST_SHORT_NAME - 1].rpartition(" ")[0]
        return {"full_name": given, **typed, "short_name": f"{cut}…"}
    return {**full, **typed, "short_name": short} if short else dict(typed)


def _abbreviated(name: str) -> str:
    """Shorten «Общество с ограниченной ответственностью …» to «ООО …», and so on."""
    plain = tidy(name)
    for long, short in _LONG_FORMS.items():
        if plain.casefold().startswith(long):
            return f"{short}{plain[len(long) :]}"
    return name


def _refuse(key: str) -> str:
    raise Refusal(f"list-needs-{key}")


def _missing(row: int, name: str, key: str) -> Flaw:
    return Flaw(row, name, key, "", f"list-needs-{key}")


def _repeated(entry: Entry, first: Entry) -> Flaw:
    details = {"row": first.row}
    return Flaw(entry.row, entry.name, "inn", entry.inn, "list-wrong-repeated", details)


def _reason(key: str, typed: str, refusal: Refusal) -> tuple[str, dict[str, str | int]]:
    """Turn a form's refusal into the locale key and variables of a cell error."""
    if is_rounded(typed):
        return "list-wrong-rounded", {}
    if refusal.suggestion:
        return "list-wrong-meant", {"meant": refusal.suggestion}
    if refusal.key.endswith("-checksum"):
        return "list-wrong-checksum", {}
    if refusal.key == "answers-too-long":
        return "list-wrong-long", {"limit": int(str(refusal.details["limit"]))}
    return f"list-needs-{key if key in _EXPLAINED else 'text'}", {}
