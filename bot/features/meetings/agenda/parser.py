"""Reads an agenda from typed text or a pasted meeting notice, and stores it as text.

`parse_agenda` guesses, in three steps: it finds the lines at which items begin, joins to each the
lines that continue it, and splits the result into a title, a speaker and a duration. It also
returns the lines that it could not place, so that the user can be shown them.

The other functions guess nothing. They read and write one "title — speaker — minutes" line for each
item, which is how a user corrects a wrong guess.
"""

from __future__ import annotations

import re
import textwrap
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise

from bot.features.assembly.models import AgendaLine
from bot.lib.parsing.text import join_filled, normalise_filled
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import meetings as vocabulary
from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER, CYRILLIC_UPPER

MAX_AGENDA_ITEMS = 30
MAX_ITEM_TITLE_CHARS = 300
MAX_SPEAKER_CHARS = 150
MAX_ITEM_MINUTES = 600

_CAPITAL = f"[{CYRILLIC_UPPER}A-Z]"
_RUSSIAN_CAPITAL = f"[{CYRILLIC_UPPER}]"

# Where the agenda is in a notice

_HEADING = re.compile(
    rf"{vocabulary.AGENDA_TITLE} ?[:.]?"
    rf"|(?:\d\.\d\d?)?\D*\b(?:{vocabulary.AGENDA_IN_SENTENCE})\b.{{0,60}}:",
    re.IGNORECASE,
)
"""The line before the items: "Draft agenda", or a sentence about the agenda with a final colon."""

_AGENDA_SECTION = re.compile(
    rf"(?ims)^(\d)\.\s(?:{vocabulary.AGENDA})\b[^\n:]*:\s+(?P<items>\1\.1\b.*?)(?=^\d\.\s|\Z)"
)
"""The section "3. Agenda:" of a notice with numbered sections, and its items 3.1, 3.2 and so on."""

_CLOSING = re.compile(rf"(?i:{vocabulary.NOTICE_CLOSING})\b")
"""The first words after the agenda, such as "Please" or "Kind regards"."""

# Where an item begins and ends

_MISSING_LINE_BREAK = re.compile(
    rf"(?:(?<=[:;])|(?<=[^\W\d]{{4}}\.)) (?=[0-9]{{1,2}}(?:\. {_CAPITAL}|\) \w))"
    rf"|(?<=[^\W\d]{{4}}\.) (?={_CLOSING.pattern}.*+$)"
)
"""The space before an item's number or the closing words, in a text that lost its line breaks."""

_NUMBER = re.compile(
    rf"(?:[•*-] )?(?i:(?:{vocabulary.ITEM}) (?:№ ?)?|\()?([0-9]{{1,2}}|[IVX]{{1,5}}) ?"
    rf"(\.?\)|[.:]|(?<=\d )(?={_RUSSIAN_CAPITAL}[{CYRILLIC_LOWER} ]))(?!\d) ?"
)
"""An item's number, as in "2.", "(2)", "II." or "Item 2:". Its groups: the number, the sign."""

_KEYCAP_NUMBER = re.compile("(?m)^ *((?:[0-9]\ufe0f?\u20e3){1,2}|\N{KEYCAP TEN})[.)]?")
"""An item's number in emoji."""

_BULLET = re.compile(rf"[—–*-] |[•·▪●] ?|\(?[{vocabulary.PLAIN_LETTERS}]\) |[a-z]\. ")
"""A dash, a dot or a letter that marks an entry of a list."""

_SUB_ITEM = re.compile(rf"{_BULLET.pattern}|(?![IVX]){_NUMBER.pattern}|\d\d?\.\d\.? ")
"""The marker of a sub-item: a bullet, an Arabic number, or "2.1"."""

_TIME = re.compile(r"(?:(\d\d?)[:.](\d\d) ?[—–-] ?(\d\d?)[:.](\d\d)[.:)]?|\d\d?:\d\d) (?:[—–-] )?")
"""The time before a title: "10:00", or "10:00–10:15", whose four numbers are the groups."""

_UNFINISHED = re.compile(
    rf"(?:[,:—–-]|«[^«»]*|\b(?:[{vocabulary.PLAIN_LETTERS}]{{1,2}}|{vocabulary.LINKING_WORDS}))$"
)
"""The end of a line that must go on: a comma or a dash, an open quotation, or a short word."""

# The fields of an item

_DURATION = re.compile(
    rf"(?:^|[,.] |\(| [—–-]+ )(?:{vocabulary.UP_TO} )?([0-9]{{1,4}}) ?"
    rf"(?:{vocabulary.MINUTES})\.?\)?\.?$"
    r"| [—–-]+ (?!20[0-9]{2})([0-9]{1,4})$",  # a bare number, unless it is a year
    re.IGNORECASE,
)
"""The minutes at the end of a line: group 1 if they have their unit, and group 2 if not."""

_TYPED_DASHES = re.compile(
    r"^([^—]+) [–-] ([^\W\d][^—]{0,150}) [–-] "
    rf"(?=[0-9]{{1,3}}(?: ?(?:{vocabulary.MINUTES_STEM})\S*)?$)"
)
"""A line with all three fields, typed on a keyboard without the em dash."""

_FIELD_SEPARATOR = re.compile(rf" — | -- | [–-] (?={vocabulary.NO_SPEAKER})")
"""A dash that certainly separates two fields."""

_FIELD_START = re.compile(r" [—–-]+ |\((?=[^()]*\)?\.?$)")
"""A place after which the speaker may stand: any dash, or the line's last opening bracket."""

_SPEAKER_WORD = f"(?:{vocabulary.SPEAKER})"
_SPEAKER_LABEL = re.compile(
    rf"\(?\b(?:{vocabulary.SPEAKER_LABELS}|{_SPEAKER_WORD} ?[:—–-]|(?<!\w ){_SPEAKER_WORD} )",
    re.IGNORECASE,
)
"""The words that introduce a speaker, such as "Speaker:"."""

_NO_SPEAKER = re.compile(vocabulary.NO_SPEAKER, re.IGNORECASE)

_PERSON = re.compile(
    rf"{_CAPITAL}[\w-]+ {_CAPITAL}\."  # Ivanov I.
    rf"|(?:{_CAPITAL}\. ?){{1,2}}{_CAPITAL}\w"  # I. I. Ivanov
    r"|[A-Z][a-z]+ [A-Z][a-z]+(?:,|$)"  # John Smith
    # A Russian name of up to four words, known by its surname or patronymic.
    rf"|(?:{_RUSSIAN_CAPITAL}\w+ ){{0,2}}{_RUSSIAN_CAPITAL}\w+(?:{vocabulary.SURNAME_ENDINGS})"
    rf"(?: {_RUSSIAN_CAPITAL}\w+)?(?:,|$)"
    rf"|{_RUSSIAN_CAPITAL}{{2,6}}(?: «.*»)?$"  # an abbreviation, perhaps with a name in quotes
    rf"|(?i:(?:\S+ )?(?:{vocabulary.POSITIONS})\b|{vocabulary.NO_SPEAKER})"
)
"""The start of an unlabelled speaker: a name, an organisation's abbreviation or a position."""

_FULL_STOP = re.compile(
    r"(?<=[\w»”\")])(?<!\b\w)"
    rf"(?<!\b(?:{vocabulary.TWO_LETTER_ABBREVIATIONS}))"
    rf"(?<!\b(?:{vocabulary.THREE_LETTER_ABBREVIATIONS}))\.$",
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
    before = ""
    after = ""
    if section := _AGENDA_SECTION.search(text):
        before = text[: section.start("items")]
        after = text[section.end() :]
        text = re.sub(rf"(?m)^[ \t]*{section[1]}\.(?=\d)", "", section["items"])  # 3.1 becomes 1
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
    return ParsedAgenda(tuple(items), tuple(line for line in left_out if line))


def parse_item(text: str) -> AgendaLine:
    """Read one "title — speaker — minutes" line without guessing, so that it can undo a guess.

    Raises:
        Refusal: If there are several lines or the item is invalid.
    """
    line_count = len(text.splitlines())
    if line_count > 1:
        raise Refusal("agenda-one-item", count=line_count)
    line = _TYPED_DASHES.sub(r"\1 — \2 — ", _strip_marker(text))
    title, *rest = _FIELD_SEPARATOR.split(line)

    # The fields are taken from the end, so that any dashes that remain belong to the title.
    minutes = None
    if rest and (duration := _DURATION.fullmatch(f" — {rest[-1]}")):
        minutes = _read_minutes(duration)
        rest.pop()
    speaker = ""
    if rest and not rest[-1][:1].isdigit():
        speaker = _trim(_SPEAKER_LABEL.sub("", rest.pop()))
    return _validate_item(_trim(" — ".join([title, *rest])), speaker, minutes)


def parse_edited_agenda(text: str, stored: str) -> list[AgendaLine] | None:
    """Read an edit of the output of `format_agenda`: one item per line, nothing guessed.

    Returns None if the text is a new agenda rather than an edit. That is so if it keeps none of the
    stored lines, and either has numbers or bullets or has another number of lines.

    Raises:
        Refusal: If a changed line is invalid.
    """
    lines = normalise_filled(text.splitlines())
    old_lines = stored.splitlines()
    old_items = dict(zip(old_lines, decode_agenda(stored), strict=True))
    is_list = any(_strip_marker(line) != line for line in _split_lines(text))
    if old_items.keys().isdisjoint(lines) and (is_list or len(lines) != len(old_lines)):
        return None
    return [old_items.get(line) or parse_item(line) for line in lines]


def _has_letters(text: str) -> bool:
    return any(map(str.isalpha, text))


def _split_lines(text: str) -> list[str]:
    """Return the lines, with plain numbers, restored line breaks and joined table cells."""
    text = _KEYCAP_NUMBER.sub(_to_plain_number, text)
    text = _MISSING_LINE_BREAK.sub("\n", text)
    return [_join_cells(line) for line in text.splitlines()]


def _to_plain_number(keycaps: re.Match[str]) -> str:
    digits = re.sub(r"\D", "", keycaps[1]) or "10"  # the emoji for ten has no digits in it
    return f"{digits}. "


def _join_cells(line: str) -> str:
    """Turn a row of a pasted table into "1. title — speaker — minutes"."""
    cells = normalise_filled(line.split("\t"))
    if not cells:
        return ""
    first, *rest = cells
    if rest and first.isdecimal():
        first += "."
    is_title = bool(_strip_marker(f"{first} ")) and _has_letters(first)
    if is_title:
        return " — ".join([first, *rest])
    return f"{first} {' — '.join(rest)}".strip()


def _strip_marker(line: str) -> str:
    """Return a line without its number or bullet."""
    marker = _NUMBER.match(line) or _BULLET.match(line)
    if marker is None:
        return line
    return line[marker.end() :]


def _find_item_starts(lines: Sequence[str]) -> list[int]:
    """Return the indexes of the numbered lines, else the bulleted ones, else the plain ones."""
    heading_index = _find_heading(lines)
    body = {}
    for index, line in enumerate(lines):
        if line and (heading_index is None or index > heading_index):
            body[index] = line
    first_index = min(body, default=0)

    numbers = {}
    for index, line in body.items():
        if match := _NUMBER.match(line):
            numbers[index] = match
    has_number_one = any(match[1] == "1" for match in numbers.values())
    if len(numbers) > 1 or first_index in numbers or has_number_one:
        return _skip_other_lists(numbers)

    bullets = [index for index, line in body.items() if _BULLET.match(line) or _TIME.match(line)]
    if len(bullets) > 1:
        return bullets

    starts = _find_plain_starts(body)
    is_single_spaced = first_index + 1 in starts
    if heading_index is not None and is_single_spaced:  # such a list ends at the first empty line
        return [index for index in starts if all(lines[first_index:index])]
    return starts


def _find_heading(lines: Sequence[str]) -> int | None:
    """Return the index of the first heading, unless all the numbered lines come before it."""
    numbered = [index for index, line in enumerate(lines) if _NUMBER.match(line)]
    for index, line in enumerate(lines):
        if _HEADING.fullmatch(line) and (not numbered or index < numbered[-1]):
            return index
    return None


def _find_plain_starts(body: Mapping[int, str]) -> list[int]:
    """Return the indexes of the lines that have a title, up to the notice's closing words."""
    first_index = min(body, default=0)
    starts = []
    for index, line in body.items():
        if index > first_index and _CLOSING.match(line):
            break
        if not _is_detail(line):
            starts.append(index)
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
    left_out = lines[: min(starts, default=len(lines))]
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
    """Separate the lines that belong to an item from those that only follow it.

    Returns:
        The item's parts, and the remaining lines. The parts are its first line, its sub-items and
            its speaker lines, each joined with the lines into which it was wrapped.
    """
    parts = [_strip_marker(lines[0])]
    for index, (previous, line) in enumerate(pairwise(lines), start=1):
        if not line:
            continue
        fits = len(" ".join([*parts, line])) <= MAX_ITEM_TITLE_CHARS
        if previous and line[0] in "—–-•" and _SPEAKER_LABEL.match(parts[-1]):
            parts[-1] += f", {_trim(line[1:])}"  # one of several speakers under their label
        elif _is_detail(line) or not parts[0] or (fits and _SUB_ITEM.match(line)):
            parts = [part for part in parts if part]  # the number may have stood alone
            parts.append(line)
        elif fits and previous and _is_wrapped(previous, line, is_last=is_last):
            parts[-1] += f" {line}"
        else:
            return parts, lines[index:]
    return parts, ()


def _is_detail(line: str) -> bool:
    """Return whether a line has no title, but only a speaker or a duration."""
    title, speaker, minutes = _split_fields(line)
    return not title and bool(speaker or minutes or _SPEAKER_LABEL.match(line))


def _is_wrapped(previous: str, line: str, *, is_last: bool) -> bool:
    """Return whether a line continues the sentence of the previous one.

    After the last item, a capital letter is more likely to begin the notice's closing words.
    """
    if line[0].islower() or line[0] in '«"(' or _UNFINISHED.search(previous):
        return True
    return not (is_last or _FULL_STOP.search(previous) or ":" in line)


def _split_fields(line: str) -> tuple[str, str, int | None]:
    """Return (title, speaker, minutes) of one line; the first two may be empty."""
    line = line.removesuffix(";")
    minutes = None
    if time := _TIME.match(line):
        start_hour, start_minute, end_hour, end_minute = map(int, time.groups("0"))
        length = (end_hour - start_hour) * 60 + end_minute - start_minute
        if length > 0:
            minutes = length
        line = line[time.end() :]

    is_speaker_expected = False
    if duration := _find_duration(line):
        minutes = _read_minutes(duration)
        line = line[: duration.start()]
        if duration[0].startswith("."):  # it may be the full stop after an initial
            line += "."
        # In "title — speaker — 15" and "title (speaker, 15 min)" the position is evidence enough.
        is_speaker_expected = duration[0].startswith(" ") or line.count("(") > line.count(")")

    title, speaker = _split_off_speaker(line, is_speaker_expected=is_speaker_expected)
    return title, speaker, minutes


def _split_off_speaker(line: str, *, is_speaker_expected: bool) -> tuple[str, str]:
    """Return (title, speaker) of a line without its duration; the speaker is "" if there is none.

    A speaker follows a label, or looks like a person and follows one of the last two dashes or
    brackets. If `is_speaker_expected`, any words after the last of these will do.
    """
    label = _SPEAKER_LABEL.search(line)
    if label:
        separators = [label]
    else:
        separators = list(_FIELD_START.finditer(line))[-2:]
    for separator in separators:
        speaker = _trim(line[separator.end() :])
        is_speaker_field = (
            is_speaker_expected and separator is separators[-1] and ")" not in speaker
        )
        speaker = speaker.replace(")", "", separator[0].count("("))
        is_abbreviation_in_brackets = separator[0] == "(" and speaker.isupper()
        is_person = _PERSON.match(speaker) and not is_abbreviation_in_brackets
        is_labelled = label and (_has_letters(speaker) or not speaker)
        if is_labelled or is_person or (is_speaker_field and speaker[:1].isalpha()):
            return _trim(line[: separator.start()]), speaker
    return _trim(line), ""


def _find_duration(line: str) -> re.Match[str] | None:
    """Find plausible minutes. A bare number needs our own separator or must be the third field."""
    match = _DURATION.search(line)
    if not match or not 1 <= _read_minutes(match) <= MAX_ITEM_MINUTES:
        return None
    has_unit = bool(match[1])
    if has_unit or re.search(" — | -- ", line) or _TYPED_DASHES.match(line):
        return match
    return None


def _read_minutes(duration: re.Match[str]) -> int:
    return int(duration[1] or duration[2])


def _trim(text: str) -> str:
    return _FULL_STOP.sub("", text.strip(" ,;—–-"))


def _build_item(parts: Sequence[str]) -> tuple[AgendaLine, list[str]]:
    """Return (the item, what does not fit in it). Its minutes default to the sum of its parts."""
    fields = [_split_fields(part) for part in parts]
    titles, speakers, durations = zip(*fields, strict=True)

    sub_items = join_filled("; ", titles[1:])
    title = join_filled(": ", [titles[0].rstrip(": "), sub_items])
    speaker = join_filled(", ", dict.fromkeys(speakers))
    title, title_excess = _cut(title, MAX_ITEM_TITLE_CHARS)
    speaker, speaker_excess = _cut(speaker, MAX_SPEAKER_CHARS)
    excess = [title_excess, speaker_excess]

    parts_total = sum(duration for duration in durations[1:] if duration)
    minutes = min(durations[0] or parts_total, MAX_ITEM_MINUTES)
    if minutes != parts_total:  # the durations of the parts are lost, so the user must see them
        for part, duration in zip(parts[1:], durations[1:], strict=True):
            if duration:
                excess.append(part)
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
    if not _has_letters(speaker) or _NO_SPEAKER.fullmatch(speaker):
        return AgendaLine(title, None, minutes)
    return AgendaLine(title, speaker, minutes)


def format_agenda(agenda: Sequence[AgendaLine]) -> str:
    """Return one "title — speaker — minutes" line per item, the form in which drafts store it.

    An em dash that `decode_agenda` would take for a separator becomes an en dash.
    """
    lines = []
    for item in agenda:
        fields = [text for text in (item.title, item.speaker) if text]
        fields[-1] = fields[-1].replace(" — ", " – ")
        if item.duration_minutes:
            fields.append(str(item.duration_minutes))
        lines.append(" — ".join(fields))
    return "\n".join(lines)


def decode_agenda(stored: str) -> tuple[AgendaLine, ...]:
    """Return the items that `format_agenda` wrote, without interpreting them again."""
    items = []
    for line in stored.splitlines():
        first, *rest = line.split(" — ")
        minutes = None
        if rest and rest[-1].isdecimal():
            minutes = int(rest.pop())
        speaker = None
        if rest:
            speaker = rest.pop()
        items.append(AgendaLine(" — ".join([first, *rest]), speaker, minutes))
    return tuple(items)
