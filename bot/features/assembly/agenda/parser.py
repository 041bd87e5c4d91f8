"""Reads an agenda from typed text or a pasted meeting notice, and stores it as text."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import compress, pairwise

from bot.features.assembly.models import AgendaLine
from bot.lib.parsing.text import normalise_text
from bot.lib.refusal import Refusal

MAX_AGENDA_ITEMS = 30
MAX_ITEM_TITLE_CHARS = 300
MAX_SPEAKER_CHARS = 150
MAX_ITEM_MINUTES = 600

_HEADING = re.compile(
    r"(?:проект повестки|(?:\w+ )?повестка|(?:draft |meeting )?agenda)(?: дня)?"
    r"(?: (?:\w+го )*(?:собрания|заседания|совещания)\b.*)? ?[:.]?"
    r"|(?:\d\.\d\d?)?\D*\b(?:повестк(?:а|ой)|[вна]+ повестке|agenda)\b.{0,60}:",
    re.IGNORECASE,
)
_AGENDA_SECTION = re.compile(
    r"(?ims)^(\d)\.\s(?:повестка|agenda)\b[^\n:]*:\s+(?P<items>\1\.1\b.*?)(?=^\d\.\s|\Z)"
)
"""In a notice with numbered sections: "3. Agenda:" and its items 3.1, 3.2 and so on."""
_CLOSING = re.compile(r"(?i:с уважением|явка|просим|просьба|please|(?:\w+ )?regards)\b")
_MISSING_LINE_BREAK = re.compile(
    r"(?:(?<=[:;])|(?<=[^\W\d]{4}\.)) (?=[0-9]{1,2}(?:\. [А-ЯЁA-Z]|\) \w))"
    rf"|(?<=[^\W\d]{{4}}\.) (?={_CLOSING.pattern}.*+$)"
)
_NUMBER = re.compile(
    r"(?:[•*-] )?(?i:(?:вопрос|item) (?:№ ?)?|\()?([0-9]{1,2}|[IVX]{1,5}) ?"
    r"(\.?\)|[.:]|(?<=\d )(?=[А-ЯЁ][а-яё ]))(?!\d) ?"
)
_KEYCAP_NUMBER = re.compile("(?m)^ *((?:[0-9]\ufe0f?\u20e3){1,2}|\N{KEYCAP TEN})[.)]?")
_BULLET = re.compile(r"[—–*-] |[•·▪●] ?|\(?[a-zа-я]\) |[a-z]\. ")
_SUB_ITEM = re.compile(rf"{_BULLET.pattern}|(?![IVX]){_NUMBER.pattern}|\d\d?\.\d\.? ")
_TIME = re.compile(r"(?:(\d\d?)[:.](\d\d) ?[—–-] ?(\d\d?)[:.](\d\d)[.:)]?|\d\d?:\d\d) (?:[—–-] )?")
_UNFINISHED = re.compile(r"(?:[,:—–-]|«[^«»]*|\b(?:[а-яa-z]{1,2}|для|the|and|for))$")

_DURATION = re.compile(
    r"(?:^|[,.] |\(| [—–-]+ )(?:до )?([0-9]{1,4}) ?(?:мин(?:ут[аы]?)?|min(?:ute)?s?)\.?\)?\.?$"
    r"| [—–-]+ (?!20[0-9]{2})([0-9]{1,4})$",  # a bare number, unless it is a year
    re.IGNORECASE,
)
_TYPED_DASHES = re.compile(
    r"^([^—]+) [–-] ([^\W\d][^—]{0,150}) [–-] (?=[0-9]{1,3}(?: ?(?:мин|min)\S*)?$)"
)
"""All three fields, from a keyboard without the em dash."""
_SPEAKER_WORD = r"(?:(?:со)?докладчики?|докладывает|выступает|speakers?|presenter|presented by)"
_SPEAKER_LABEL = re.compile(
    rf"\(?\b(?:докл\.:?|ответственный:|{_SPEAKER_WORD} ?[:—–-]|(?<!\w ){_SPEAKER_WORD} )",
    re.IGNORECASE,
)
_NO_SPEAKER = re.compile(r"без докладчика|no speaker", re.IGNORECASE)
_FIELD_START = re.compile(r" [—–-]+ |\((?=[^()]*\)?\.?$)")
_PERSON = re.compile(
    r"[А-ЯЁA-Z][\w-]+ [А-ЯЁA-Z]\.|(?:[А-ЯЁA-Z]\. ?){1,2}[А-ЯЁA-Z]\w|[A-Z][a-z]+ [A-Z][a-z]+(?:,|$)"
    r"|(?:[А-ЯЁ]\w+ ){0,2}[А-ЯЁ]\w+(?:[оеё]ва?|ина?|ский|ская|ко|ич|вна)(?: [А-ЯЁ]\w+)?(?:,|$)"
    r"|[А-ЯЁ]{2,6}(?: «.*»)?$|(?i:(?:\S+ )?(?:директор|председатель|секретарь|руководитель|министр"
    r"|бухгалтер|зам(?:еститель)?|director|chair"
    r"|secretary|treasurer)\b|без докладчика|no speaker)"
)
"""What marks an unlabelled speaker: a name, an organisation's abbreviation or a position."""

_FULL_STOP = re.compile(
    r"(?<=[\w»”\")])(?<!\b\w)(?<!\b(?:гг|др|пр|кв|ул|co))(?<!\b(?:руб|тыс|млн|стр|коп|etc|inc|ltd))\.$",
    re.IGNORECASE,
)
"""A final full stop that is not part of an abbreviation."""


@dataclass(frozen=True)
class ParsedAgenda:
    """What was understood of a text, and what was not."""

    items: tuple[AgendaLine, ...]
    left_out: tuple[str, ...]
    """The lines that belong to no item, in their original order."""


def parse_agenda(text: str) -> ParsedAgenda:
    """Read the items of a typed agenda or a whole meeting notice.

    Where items are numbered or bulleted, only a number or bullet begins one, and wrapped lines,
    sub-items and speaker lines join it. Otherwise each line is "title — speaker — minutes".
    An item without a title, and whatever exceeds an item's limits, is left out.

    Raises:
        Refusal: If there are no items or too many.
    """
    before = after = ""
    if section := _AGENDA_SECTION.search(text):
        before, after = text[: section.start("items")], text[section.end() :]
        text = re.sub(rf"(?m)^[ \t]*{section[1]}\.(?=\d)", "", section["items"])
    lines = _split_lines(text)
    starts = _find_item_starts(lines)
    items, left_out = _read_items(lines, starts)
    if starts and not items:  # the numbers or bullets were stray ones
        items, left_out = _read_items(lines, range(len(lines)))
    if not items:
        raise Refusal("agenda-no-title")
    if len(items) > MAX_AGENDA_ITEMS:
        raise Refusal("agenda-too-many", count=len(items), limit=MAX_AGENDA_ITEMS)
    left_out = [*_split_lines(before), *left_out, *_split_lines(after)]
    return ParsedAgenda(tuple(items), tuple(filter(None, left_out)))


def parse_item(text: str) -> AgendaLine:
    """Read one "title — speaker — minutes" line without guessing, so that it can undo a guess.

    Raises:
        Refusal: If there are several lines or the item is invalid.
    """
    if (count := len(text.splitlines())) > 1:
        raise Refusal("agenda-one-item", count=count)
    title, *rest = re.split(
        " — | -- | [–-] (?=без докладчика|no speaker)",
        _TYPED_DASHES.sub(r"\1 — \2 — ", _strip_marker(text)),
    )
    minutes = None
    if rest and (duration := _DURATION.fullmatch(f" — {rest[-1]}")):
        rest, minutes = rest[:-1], int(duration[1] or duration[2])
    speaker = rest.pop() if rest and not rest[-1][:1].isdigit() else ""
    speaker = _trim(_SPEAKER_LABEL.sub("", speaker))
    return _validate_item(_trim(" — ".join([title, *rest])), speaker, minutes)


def parse_edited_agenda(text: str, stored: str) -> list[AgendaLine] | None:
    """Read an edit of the output of `format_agenda`: one item per line, nothing guessed.

    Returns None for a new agenda, which keeps no line and is a marked list or of another length.

    Raises:
        Refusal: If a changed line is invalid.
    """
    lines = list(filter(None, map(normalise_text, text.splitlines())))
    old_lines = stored.splitlines()
    old_items = dict(zip(old_lines, decode_agenda(stored), strict=True))
    is_list = any(_strip_marker(line) != line for line in _split_lines(text))
    if old_items.keys().isdisjoint(lines) and (is_list or len(lines) != len(old_lines)):
        return None
    return [old_items.get(line) or parse_item(line) for line in lines]


def _has_letters(text: str) -> bool:
    return any(map(str.isalpha, text))


def _split_lines(text: str) -> list[str]:
    text = _KEYCAP_NUMBER.sub(lambda keys: (re.sub(r"\D", "", keys[1]) or "10") + ". ", text)
    return [_join_cells(line) for line in _MISSING_LINE_BREAK.sub("\n", text).splitlines()]


def _join_cells(line: str) -> str:
    """Turn a row of a pasted table into "1. title — speaker — minutes"."""
    first, *rest = list(filter(None, map(normalise_text, line.split("\t")))) or [""]
    first += "." if rest and first.isdecimal() else ""
    if _strip_marker(f"{first} ") and _has_letters(first):
        return " — ".join([first, *rest])
    return f"{first} {' — '.join(rest)}".strip()


def _strip_marker(line: str) -> str:
    marker = _NUMBER.match(line) or _BULLET.match(line)
    return line[marker.end() if marker else 0 :]


def _find_item_starts(lines: Sequence[str]) -> list[int]:
    """Return the indexes of the numbered lines, else the bulleted ones, else the plain ones."""
    headings = (index for index, line in enumerate(lines) if _HEADING.fullmatch(line))
    numbered = [index for index, line in enumerate(lines) if _NUMBER.match(line)]
    heading = next((index for index in headings if not numbered or index < numbered[-1]), -1)
    body = {index: line for index, line in enumerate(lines) if line and index > heading}
    first = min(body, default=0)

    numbers = {index: match for index, line in body.items() if (match := _NUMBER.match(line))}
    if len(numbers) > 1 or first in numbers or any(match[1] == "1" for match in numbers.values()):
        return _skip_other_lists(numbers)

    bullets = [index for index, line in body.items() if _BULLET.match(line) or _TIME.match(line)]
    if len(bullets) > 1:
        return bullets

    end = next((i for i, line in body.items() if i > first and _CLOSING.match(line)), len(lines))
    starts = [index for index, line in body.items() if index < end and not _is_detail(line)]
    if heading >= 0 and first + 1 in starts:  # single-spaced items end at the first empty line
        return [index for index in starts if all(lines[first:index])]
    return starts


def _skip_other_lists(numbers: dict[int, re.Match[str]]) -> list[int]:
    """Return the lines of the first list. One that restarts at 1 holds sub-items or enclosures."""
    if len({match[0] for match in numbers.values()}) == 1:  # Markdown numbers every item "1."
        return list(numbers)
    starts: list[int] = []
    next_in_other_list = None
    for index, match in numbers.items():
        if starts and (match[1] == "1" or match.groups() == next_in_other_list):
            next_in_other_list = (str(int(match[1]) + 1), match[2])
        elif not starts or match[1].isdigit() == numbers[starts[0]][1].isdigit():
            starts.append(index)
            next_in_other_list = None
    return starts


def _read_items(lines: list[str], starts: Sequence[int]) -> tuple[list[AgendaLine], list[str]]:
    """Return (the items that begin at these indexes, the left-out lines)."""
    items: list[AgendaLine] = []
    left_out = lines[: min(starts, default=None)]
    for start, end in pairwise([*starts, len(lines)]):
        parts, rest = _split_item_lines(lines[start:end], is_last=end == len(lines))
        item, excess = _build_item(parts)
        if _has_letters(item.title):
            items.append(item)
            left_out += [*excess, *rest]
        else:
            left_out += lines[start:end]
    return items, left_out


def _split_item_lines(lines: Sequence[str], *, is_last: bool) -> tuple[list[str], Sequence[str]]:
    """Return (an item's unwrapped first line, sub-items and speaker lines; the other lines)."""
    parts = [_strip_marker(lines[0])]
    for index, (previous, line) in enumerate(pairwise(lines), start=1):
        if not line:
            continue
        fits = len(" ".join([*parts, line])) <= MAX_ITEM_TITLE_CHARS
        if previous and line[0] in "—–-•" and _SPEAKER_LABEL.match(parts[-1]):
            parts[-1] += f", {_trim(line[1:])}"
        elif _is_detail(line) or not parts[0] or (fits and _SUB_ITEM.match(line)):
            parts = [*filter(None, parts), line]
        elif fits and previous and _is_wrapped(previous, line, is_last=is_last):
            parts[-1] += f" {line}"
        else:
            return parts, lines[index:]
    return parts, ()


def _is_detail(line: str) -> bool:
    title, speaker, minutes = _split_fields(line)
    return not title and bool(speaker or minutes or _SPEAKER_LABEL.match(line))


def _is_wrapped(previous: str, line: str, *, is_last: bool) -> bool:
    """After the last item a capital letter is more likely to begin the notice's closing words."""
    if line[0].islower() or line[0] in '«"(' or _UNFINISHED.search(previous):
        return True
    return not (is_last or _FULL_STOP.search(previous) or ":" in line)


def _split_fields(line: str) -> tuple[str, str, int | None]:
    """Return (title, speaker, minutes) of one line; the first two may be empty."""
    line, minutes = line.removesuffix(";"), None
    if time := _TIME.match(line):
        start_hour, start_minute, end_hour, end_minute = map(int, time.groups("0"))
        minutes = max(0, (end_hour - start_hour) * 60 + end_minute - start_minute) or None
        line = line[time.end() :]
    if duration := _find_duration(line):
        line, minutes = line[: duration.start()], int(duration[1] or duration[2])
        line += "." if duration[0].startswith(".") else ""
    # In "title — speaker — 15" and "title (speaker, 15 min)" the position is evidence enough.
    is_positional = duration and (duration[0].startswith(" ") or line.count("(") > line.count(")"))
    label = _SPEAKER_LABEL.search(line)
    separators = [label] if label else list(_FIELD_START.finditer(line))[-2:]
    for separator in separators:
        speaker = _trim(line[separator.end() :])
        is_speaker_field = is_positional and separator is separators[-1] and ")" not in speaker
        speaker = speaker.replace(")", "", separator[0].count("("))
        is_person = _PERSON.match(speaker) and not (separator[0] == "(" and speaker.isupper())
        is_labelled = label and (_has_letters(speaker) or not speaker)
        if is_labelled or is_person or (is_speaker_field and speaker[:1].isalpha()):
            return _trim(line[: separator.start()]), speaker, minutes
    return _trim(line), "", minutes


def _find_duration(line: str) -> re.Match[str] | None:
    """Find plausible minutes. A bare number needs our own separator or must be the third field."""
    match = _DURATION.search(line)
    if not match or not 1 <= int(match[1] or match[2]) <= MAX_ITEM_MINUTES:
        return None
    return match if match[1] or re.search(" — | -- ", line) or _TYPED_DASHES.match(line) else None


def _trim(text: str) -> str:
    return _FULL_STOP.sub("", text.strip(" ,;—–-"))


def _build_item(parts: Sequence[str]) -> tuple[AgendaLine, list[str]]:
    """Return (the item, what does not fit in it). Its minutes default to the sum of its parts."""
    titles, speakers, durations = zip(*map(_split_fields, parts), strict=True)
    sub_items = "; ".join(filter(None, titles[1:]))
    title = ": ".join(filter(None, (titles[0].rstrip(": "), sub_items)))
    speaker = ", ".join(dict.fromkeys(filter(None, speakers)))
    title, title_excess = _cut(title, MAX_ITEM_TITLE_CHARS)
    speaker, speaker_excess = _cut(speaker, MAX_SPEAKER_CHARS)
    excess = [title_excess, speaker_excess]
    total = sum(filter(None, durations[1:]))
    minutes = min(durations[0] or total, MAX_ITEM_MINUTES)
    if minutes != total:
        excess += compress(parts[1:], durations[1:])
    return AgendaLine(title, speaker or None, minutes or None), excess


def _cut(text: str, limit: int) -> tuple[str, str]:
    """Return (at most `limit` characters, the rest), marking a cut with ellipses."""
    if len(text) <= limit:
        return text, ""
    start = textwrap.wrap(text, limit - 1)[0]
    return f"{start}…", f"…{text[len(start) :]}"


def _validate_item(title: str, speaker: str, minutes: int | None) -> AgendaLine:
    if not _has_letters(title):
        raise Refusal("agenda-no-title")
    if len(title) > MAX_ITEM_TITLE_CHARS:
        raise Refusal("agenda-long-title", limit=MAX_ITEM_TITLE_CHARS)
    if len(speaker) > MAX_SPEAKER_CHARS:
        raise Refusal("agenda-long-speaker", limit=MAX_SPEAKER_CHARS)
    if minutes is not None and not 1 <= minutes <= MAX_ITEM_MINUTES:
        raise Refusal("agenda-minutes", limit=MAX_ITEM_MINUTES)
    has_speaker = _has_letters(speaker) and not _NO_SPEAKER.fullmatch(speaker)
    return AgendaLine(title, speaker if has_speaker else None, minutes)


def format_agenda(agenda: Sequence[AgendaLine]) -> str:
    """Return one "title — speaker — minutes" line per item, the form in which drafts store it.

    An em dash that `decode_agenda` would take for a separator becomes an en dash.
    """
    lines = []
    for item in agenda:
        *others, last = filter(None, (item.title, item.speaker))
        fields = (*others, last.replace(" — ", " – "), str(item.duration_minutes or ""))
        lines.append(" — ".join(filter(None, fields)))
    return "\n".join(lines)


def decode_agenda(stored: str) -> tuple[AgendaLine, ...]:
    """Return the items that `format_agenda` wrote, without interpreting them again."""
    items = []
    for line in stored.splitlines():
        first, *rest = line.split(" — ")
        minutes = int(rest.pop()) if rest and rest[-1].isdecimal() else None
        speaker = rest.pop() if rest else None
        items.append(AgendaLine(" — ".join([first, *rest]), speaker, minutes))
    return tuple(items)
