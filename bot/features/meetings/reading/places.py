"""Finds the place in an invitation or a move, among the words that other readers have left."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import takewhile

from bot.features.meetings.keys import PLACE
from bot.lib.parsing.clauses import EDGES, is_filler, is_quoted, is_reason, split_clauses
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.patterns import reword, says, search
from bot.lib.parsing.sentences import CUT, Sentence, list_dates
from bot.lib.parsing.text import join_filled
from bot.lib.vocabulary import reading as words
from bot.lib.vocabulary.alphabet import CYRILLIC_UPPER

ROOM = rf"\b(?:{words.ROOM})\b"
EVENT = rf"(?<![\w-])(?:{words.EVENT})(?![\w-])(?! (?=[a-z]){ROOM})"
"""Matches a kind of meeting, unless it only describes a room, as in "conference room"."""
REQUEST = rf"(?<![\w-])(?:{words.REQUEST_WORDS})(?![\w-])"
NAME = rf"(?-i:[«\"A-Z{CYRILLIC_UPPER}])"
"""Matches the first character of a name."""

_MAX_OFFERS = 2
_MAX_DESCRIBING_WORDS = 3
_MAX_STARTS = 5
"""How many beginnings of a place are tried between two values. It bounds the processor time."""
_MAX_HEAD_CHARS = 150
"""How far from its beginning the words may end by which a place is known."""
_PREPOSITION = re.compile(rf"(?i)\b(?:{words.AT_ADDRESS}|{words.AT_PLACE}):? (?:the |our )?")
_CLAUSE_START = re.compile(r"(?i)(?:^|[,(—:]) ?(?:the )?")
_PLACE_END = re.compile(
    rf"(?i){REQUEST}| (?:{words.OR}|{words.BECAUSE}|{words.INSTEAD_OF}|instead|to|for)\b"
    r"| [—–|-] |[;!?]|(?<=\))|(?<=\d)\. (?=\w{5}|\d)"
)
_TO_ROOM = re.compile(r"(?i)\bto (?:the |our )?")
_NUMBERED = re.compile(r"(?:[^\W\d]{4,} ){1,2}(?:№ ?)?\d+\.?(?=,|$)")
"""Matches "Studio 2" and «Приборный проезд 9»."""


@dataclass(frozen=True)
class Place:
    """Words of a sentence that look like a place."""

    text: str
    lead: str
    """The words between the previous value, or the start of the sentence, and it."""
    sentence: Sentence


def read_place(
    reading: Reading,
    sentences: Sequence[Sentence],
    is_likely: Callable[[Place], bool] = lambda _place: True,
) -> None:
    """Fill in a place that has a label. Offer any other that `is_likely`, the most exact first."""
    labelled = []
    for sentence in sentences:
        text = Sentence(sentence.rest.partition(CUT)[0]).find_labelled(words.PLACE_LABEL)
        text = re.sub(rf"(?i)(?<!\W)\W*\b(?:\w+ )?(?:{words.ONLINE}).*", "", text)
        # Words such as "unchanged" and "to follow" name no place.
        if says(rf"{NAME}|\d|{ROOM}", text) and not is_quoted(sentence.text):
            labelled.append(text)
            sentence.take(text)
    if labelled:
        reading.add(PLACE, [join_filled(", ", labelled)])
        return
    found = [place for sentence in sentences for place in _find_places(sentence, is_likely)]
    found.sort(key=lambda place: (not says(ROOM, place.text), not place.sentence.dates))
    found = [place for place in found if not is_quoted(place.sentence.text)] or found
    texts = [reword(place.text, words.PLACE_TO_NOMINATIVE) for place in found]
    reading.add(PLACE, texts[:_MAX_OFFERS], is_sure=False)
    for best in found[:1]:
        best.sentence.take(best.text)


def is_new_place(place: Place) -> bool:
    """Return whether a move's words say where to, and are not its reason.

    True for "to Friday at the library" and "room 5", but not for "hall taken" or "the chair is in
    Leeds".
    """
    before, _place, after = place.sentence.prose.partition(place.text)
    lead = split_clauses(before)[-1].rpartition(CUT)[2]
    lead = re.sub(rf"(?i)\b(?:{words.MOVED_FROM}) .*|^{words.VERB}", "", lead)
    following = re.sub(rf"(?i)^(?:{words.INSTEAD_OF}|instead)\b.*", "", split_clauses(after)[0])
    if not is_filler(f"{lead} {following}"):
        return False
    follows_date = not place.lead.strip() and bool(before)
    return follows_date or _is_named(place.text)


def is_same_place(text: str) -> bool:
    """Return True for «там же, где обычно», but not for "same address, room 4"."""
    rest, count = re.subn(rf"(?i)\b(?:{words.SAME_PLACE})\b", "", text)
    return count > 0 and not says(rf"\d|{ROOM}", rest)


def _is_named(text: str) -> bool:
    """Return True for "room 5", "in the small hall" and "Oak Room", but not for "hall taken"."""
    first, *others = text.split(",")
    return " " in text and (bool(others) or says(rf"^{NAME}|\d|»|{ROOM}", first.split()[-1]))


def _find_places(sentence: Sentence, is_likely: Callable[[Place], bool]) -> Iterator[Place]:
    """Yield the first place between each two values: it begins like one, and goes on like one."""
    if says(f"^(?:{words.BEFORE_TITLE}):", sentence.text):  # "Subject: Clean room tour"
        return
    for part in sentence.prose.split(CUT):
        starts = sorted(_list_starts(part, is_dated=bool(sentence.dates)))
        for start, head_end in starts[:_MAX_STARTS]:
            text = _read_from(part, start, head_end)
            is_label = f"{text}: http" in sentence.text  # "Wait in the room: https://…"
            place = Place(text, part[:start], sentence)
            # «В офисе ремонт» is a sentence about a place, and no address.
            is_remark = sentence.text.startswith(text) and " " in text and not _is_named(text)
            if (
                text
                and not (is_label or is_remark or _goes_with_other_date(place))
                and is_likely(place)
            ):
                yield place
                break


def _goes_with_other_date(place: Place) -> bool:
    """Return True for the place of "on 5 January at the ministry", if that day is not ours."""
    unused = list_dates([place.sentence])
    has_start = len(unused) < len(place.sentence.dates)
    first_clause = place.text.partition(",")[0]
    return has_start and any(
        each.has_day and each.rest_of_clause.startswith(first_clause) for each in unused
    )


def _read_from(part: str, start: int, head_end: int) -> str:
    """Return the address that begins at `start`; "" if its clause shows that it is none."""
    ending = _PLACE_END.search(part, head_end)
    end = ending.start() if ending else len(part)
    first, *clauses = part[start:end].split(",")
    lead = split_clauses(part[:start])[-1]
    if says(words.NEGATION, f"{lead} {first}") or is_reason(lead):
        return ""
    has_verb = not clauses and says(f"^{REQUEST}", part[end:])
    has_verb |= says(f" (?-i:{words.PARTICIPLE})$", first)
    if has_verb and not _PREPOSITION.match(first):
        return ""  # it is what the clause is about: "Room 3 is taken", "The college invites"
    is_event = says(EVENT, first) and not says(ROOM, part[start:head_end])
    if is_event or is_filler(first) or says(words.ONLINE, first):
        return ""
    address = ",".join([first, *takewhile(_is_part_of_address, clauses)]).strip(EDGES)
    return re.sub(r"^([^(]*)\).*", r"\1", address)


def _list_starts(part: str, *, is_dated: bool) -> Iterator[tuple[int, int]]:
    """Yield where a place may begin, and where the words end by which it is known."""
    for preposition in _PREPOSITION.finditer(part):  # "in the small hall", "at 12 Mill Lane"
        rest = _cut_head(part, preposition.end())
        head = _find_room(rest)
        if head or says(rf"^(?:\d+ )?{NAME}", rest) or says(words.AT_ADDRESS, preposition[0]):
            yield preposition.start(), preposition.end() + len(head)
    for preposition in _TO_ROOM.finditer(part):  # "moved to room 5", but not "to the Board"
        if head := _find_room(_cut_head(part, preposition.end())):
            yield preposition.end(), preposition.end() + len(head)
    for clause in _CLAUSE_START.finditer(part):  # "small hall", ««Гармония», зал 2»
        start = clause.end()
        name = re.match(r"(?:(?:\w+ )?«[^»]*», ?)?", _cut_head(part, start))
        room_start = start + len(name[0]) if name else start
        if head := _find_room(_cut_head(part, room_start)):
            yield start, room_start + len(head)
        elif is_dated and clause[0].startswith(",") and _NUMBERED.match(part, start):
            yield start, start
    if is_dated and says(
        rf"^, {NAME}[^\s,]*(?: (?:{NAME}|\d|&)[^\s,]*)*(?: ?[,(]| ?$|(?<=\.) )", part
    ):  # "at 10, Riverside"
        yield len(", "), len(", ")


def _cut_head(part: str, start: int) -> str:
    return part[start : start + _MAX_HEAD_CHARS]


def _find_room(text: str) -> str:
    """Return the first words up to a noun such as "hall", if those before it only describe it."""
    first_words = text.split(" ", _MAX_DESCRIBING_WORDS + 2)
    for index, word in enumerate(first_words[: _MAX_DESCRIBING_WORDS + 1]):
        rest = " ".join(first_words[index:])
        if room := search(f"^{ROOM}", rest):
            return " ".join([*first_words[:index], room[0]])
        is_other_word = says(rf"[^\w'’.-]|^(?:{words.SMALL_WORDS})$", word)
        if is_other_word or says(rf"^(?:{EVENT}|{REQUEST})", rest):
            break
    return ""


def _is_part_of_address(clause: str) -> bool:
    is_short_name = says(rf"^ ?(?:\d|{NAME})\S*(?: \S+){{0,2}}$|^ ?\w\. ", clause)
    is_short_name |= says(rf"^ ?(?:{words.NUMBERED_THINGS})\.? \d", clause)
    is_other = says(f"{EVENT}(?! {ROOM})|{words.REPLY}|{words.ONLINE}|{words.NEGATION}", clause)
    return (is_short_name or says(ROOM, clause)) and not is_other
