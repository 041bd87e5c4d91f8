"""Typed notes, shows of hands and counts of ballot papers."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from zlib import crc32

from bot.features.assembly.counting.choices import choice_from_keys
from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST,
    BUILT_IN_CHOICES,
    FOR,
    AgendaItem,
    Ballot,
    BallotKind,
    PaperCount,
    RollEntry,
)
from bot.lib.refusal import Refusal

MAX_NOTES_CHARS = 20_000
"""For each section of an item."""
ABSENT = "absent"
"""The mark of an organisation that was out of the hall during a ballot."""

_SECTION_HEADING = re.compile(
    r"(?:(?P<heard>слушали|report|heard)|(?P<spoke>выступили|discussion|spoke)"
    r"|(?P<decided>решили|постановили|decided|resolved)) ?: ?",
    re.IGNORECASE,
)
_NUMBER = re.compile("[0-9]{1,6}")
_RANKING_LINE = re.compile("([0-9 ,]+)[=:] *([0-9]{1,6})")
_MAX_QUOTED_CHARS = 40


# Notes


def get_notes(item: AgendaItem) -> dict[str, str]:
    """Return the three sections by field name, in the order of the minutes."""
    return {"heard": item.heard, "spoke": item.spoke, "decided": item.decided}


def add_note(item: AgendaItem, text: str) -> AgendaItem:
    """Append the lines to "spoke" or, after a heading such as «Решили:», to that section.

    Raises:
        Refusal: If there is nothing but headings, or a section would become too long.
    """
    notes, section = get_notes(item), "spoke"
    for line in text.splitlines():
        heading = _SECTION_HEADING.match(line)
        section = heading.lastgroup if heading and heading.lastgroup else section
        words = line[heading.end() :] if heading else line
        notes[section] = "\n".join(filter(None, [notes[section], words]))
    if notes == get_notes(item):
        raise Refusal("item-note-empty")
    if any(len(each) > MAX_NOTES_CHARS for each in notes.values()):
        raise Refusal("item-notes-full", limit=MAX_NOTES_CHARS)
    return replace(item, heard=notes["heard"], spoke=notes["spoke"], decided=notes["decided"])


def notes_digest(item: AgendaItem) -> int:
    return crc32("\0".join(get_notes(item).values()).encode())


def notes_lengths(item: AgendaItem) -> str:
    """Return what `undo_note` needs to bring the notes back to this state."""
    return " ".join(str(len(each)) for each in get_notes(item).values())


def undo_note(item: AgendaItem, digest: int, lengths: str) -> AgendaItem:
    """Cut the notes back to `notes_lengths`; raise Refusal if they have changed since `digest`."""
    if digest != notes_digest(item) or not re.fullmatch("[0-9]+ [0-9]+ [0-9]+", lengths):
        raise Refusal("item-notes-changed")
    heard, spoke, decided = map(int, lengths.split())
    return replace(
        item, heard=item.heard[:heard], spoke=item.spoke[:spoke], decided=item.decided[:decided]
    )


# Hands


def list_marks(ballot: Ballot) -> tuple[str, ...]:
    """Return what can be entered for an organisation, first what a chair asks for first."""
    if ballot.is_for_or_against:
        return (AGAINST, ABSTAIN, FOR, ABSENT)
    return (*(choice_from_keys(ballot, [key]) for key in ballot.keys), ABSENT)


def has_mark(choice: str | None, mark: str) -> bool:
    """Return whether a vote's choice is this mark, or has this option among its letters."""
    if choice is None or choice in BUILT_IN_CHOICES:
        return choice == mark
    return mark in set(choice)


def adds_up(ballot: Ballot, mark: str) -> bool:
    """Return whether a vote can have other marks beside this one."""
    return mark not in {*BUILT_IN_CHOICES, ABSENT} and ballot.max_marks > 1


def has_room(ballot: Ballot, choice: str | None, mark: str) -> bool:
    """Return whether a mark can be given without replacing or repeating one."""
    if choice is None:
        return True
    has_marks_left = choice not in BUILT_IN_CHOICES and len(choice) < ballot.max_marks
    return adds_up(ballot, mark) and has_marks_left and not has_mark(choice, mark)


def apply_mark(ballot: Ballot, choice: str | None, mark: str, *, is_ticked: bool) -> str | None:
    """Return the choice once a mark is ticked or taken back; None for no vote.

    Where several options can be marked they add up, and in a ranking each takes the next place.
    """
    if has_mark(choice, mark) == is_ticked:
        return choice
    if not adds_up(ballot, mark):
        return mark if is_ticked else None
    letters = "" if choice is None or choice in BUILT_IN_CHOICES else choice
    letters = letters + mark if is_ticked else letters.replace(mark, "")
    return (letters if ballot.kind is BallotKind.RANKING else "".join(sorted(letters))) or None


def attendance_checksum(voters: Iterable[RollEntry]) -> int:
    """Return a number that changes when somebody comes or goes."""
    present_ids = sorted(each.organisation_id for each in voters if each.is_present)
    return crc32(str(present_ids).encode())


# Ballot papers


def parse_number(text: str) -> int:
    if not _NUMBER.fullmatch(text.strip()):
        raise Refusal("paper-not-a-number")
    return int(text)


def is_ranked(ballot: Ballot) -> bool:
    return ballot.kind is BallotKind.RANKING and not ballot.is_for_or_against


def number_keys(ballot: Ballot) -> dict[str, str]:
    """Return `Ballot.keys` by the numbers that a count uses. In a ranking, 0 is an abstention."""
    return {
        "0" if key == ABSTAIN and is_ranked(ballot) else str(number): key
        for number, key in enumerate(ballot.keys, 1)
    }


def parse_totals(ballot: Ballot, text: str) -> dict[str, int]:
    """Return the papers by choice, or raise Refusal.

    The text has a number for each of `Ballot.keys`. For a ranking it has a line for each order,
    such as "3 1 = 5": five papers put option 3 before option 1. In "0 = 2", two abstain.
    """
    if is_ranked(ballot):
        rankings = Counter[str]()
        for line in filter(str.strip, text.splitlines()):
            choice, papers = _parse_ranking(ballot, line.strip())
            rankings[choice] += papers
        return dict(rankings)
    numbers = [parse_number(number) for number in re.findall(r"[^\s,;]+", text)]
    if len(numbers) != len(ballot.keys):
        raise Refusal("paper-wrong-length", expected=len(ballot.keys), given=len(numbers))
    return {
        choice_from_keys(ballot, [key]): number
        for key, number in zip(ballot.keys, numbers, strict=True)
    }


def _parse_ranking(ballot: Ballot, line: str) -> tuple[str, int]:
    match, keys_by_number = _RANKING_LINE.fullmatch(line), number_keys(ballot)
    numbers = match[1].replace(",", " ").split() if match else []
    keys = [keys_by_number.get(number, "") for number in numbers]
    options = {option.key for option in ballot.options}
    is_built_in = len(keys) == 1 and keys[0] in ballot.built_in_choices
    is_order = 0 < len(keys) == len(options.intersection(keys)) <= ballot.max_marks
    if not (match and (is_built_in or is_order)):
        raise Refusal("paper-bad-ranking", line=line[:_MAX_QUOTED_CHARS], options=len(options))
    return choice_from_keys(ballot, keys), int(match[2])


def format_totals(ballot: Ballot, count: PaperCount) -> str:
    """Invert `parse_totals`."""
    numbers = {choice_from_keys(ballot, [key]): n for n, key in number_keys(ballot).items()}
    if not is_ranked(ballot):
        return " ".join(str(count.totals.get(choice, 0)) for choice in numbers)
    lines = []
    for choice, papers in count.totals.items():
        marks = [choice] if choice in BUILT_IN_CHOICES else list(choice)
        lines.append(f"{' '.join(numbers[mark] for mark in marks)} = {papers}")
    return "\n".join(lines)


def has_several_marks(ballot: Ballot) -> bool:
    """Return whether one paper can add to several totals."""
    return ballot.has_selection and not is_ranked(ballot) and ballot.max_marks > 1


def check_totals(ballot: Ballot, count: PaperCount) -> None:
    """Raise Refusal if the valid papers cannot give these totals. Some may not have been cast."""
    valid, total = count.issued - count.invalid, sum(count.totals.values())
    if not has_several_marks(ballot):
        if total > valid:
            raise Refusal("paper-too-many-votes", total=total, valid=valid)
        return
    marks = dict(count.totals)
    unmarked = sum(marks.pop(choice, 0) for choice in ballot.built_in_choices)
    if (needed := max(marks.values()) + unmarked) > valid:
        raise Refusal("paper-too-many-for-option", needed=needed, valid=valid)
    if (marked := total - unmarked) > (most := (valid - unmarked) * ballot.max_marks):
        raise Refusal("paper-too-many-marks", marks=marked, each=ballot.max_marks, most=most)
