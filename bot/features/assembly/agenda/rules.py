"""Typed notes, shows of hands and counts of ballot papers."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from enum import StrEnum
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
from bot.lib.vocabulary import meetings as vocabulary

MAX_NOTES_CHARS = 20_000
"""The longest text of each section of an item's notes."""
ABSENT = "absent"
"""The mark of an organisation that was out of the hall during a ballot."""
FOR_EXCEPT = "for_except"
"""In place of the others' mark: "for" without the count, so that some can be unticked first."""

_SECTION_HEADING = re.compile(
    rf"(?:(?P<heard>{vocabulary.HEARD})|(?P<spoke>{vocabulary.SPOKE})"
    rf"|(?P<decided>{vocabulary.DECIDED}|{vocabulary.DECISION})) ?: ?",
    re.IGNORECASE,
)
"""A heading such as "Decided:". The name of the group that matched is a `NoteSection`."""
_DECIDED_SENTENCE = re.compile(
    rf"(?:^|(?<=[.!?;] ))(?:{vocabulary.DECIDED})"
    rf"(?:(?: (?:{vocabulary.DECIDED_FILLER}))?(?: ?[:–—] ?| - |$)"
    rf"| (?P<without_colon>(?={vocabulary.RESOLUTION_OPENING})))",
    re.IGNORECASE,
)
"""Other ways to begin a resolution: in the middle of a line, with a dash, or as "Decided to"."""
_HEARD_SENTENCE = re.compile(rf"(?:{vocabulary.HEARD_OPENING}) ", re.IGNORECASE)
_NUMBER = re.compile("[0-9]{1,6}")
_RANKING_LINE = re.compile("([0-9 ,]+)[=:] *([0-9]{1,6})")
"""An order of options and the number of papers that have it, such as "3 1 = 5"."""
_MAX_QUOTED_CHARS = 40


# Notes


class NoteSection(StrEnum):
    """The parts in which minutes record an item. Each value is a field of `AgendaItem`."""

    HEARD = "heard"
    SPOKE = "spoke"
    DECIDED = "decided"


def get_notes(item: AgendaItem) -> dict[NoteSection, str]:
    """Return the text of each section, in the order of the minutes."""
    return {
        NoteSection.HEARD: item.heard,
        NoteSection.SPOKE: item.spoke,
        NoteSection.DECIDED: item.decided,
    }


def has_notes(item: AgendaItem) -> bool:
    return any(get_notes(item).values())


def add_note(item: AgendaItem, text: str) -> AgendaItem:
    """Append the lines to the discussion or, after a heading such as "Decided:", to that section.

    Raises:
        Refusal: If there is nothing but headings, or a section would become too long.
    """
    notes = get_notes(item)
    _append_lines(notes, text, NoteSection.SPOKE)
    if notes == get_notes(item):
        raise Refusal("item-note-empty")
    return _with_notes(item, notes)


def sort_notes(item: AgendaItem) -> AgendaItem:
    """Move the lines after a heading such as "Decided:" from any other section to that one.

    Otherwise the minutes would print as a resolution what the signer is not shown as one.
    """
    notes = get_notes(item)
    for section, text in get_notes(item).items():
        if any(_has_heading(line) for line in text.splitlines()):
            notes[section] = notes[section].removeprefix(text).removeprefix("\n")
            _append_lines(notes, text, section)
    return _with_notes(item, notes)


def _append_lines(notes: dict[NoteSection, str], text: str, section: NoteSection) -> None:
    """Add each line to `section` or, after a heading, to the section that the heading names."""
    for line in text.splitlines():
        words = line.strip()
        heading = _SECTION_HEADING.match(words)
        if heading and heading.lastgroup:
            section = NoteSection(heading.lastgroup)
            words = words[heading.end() :]
        line_section = section
        if heard := _HEARD_SENTENCE.match(words):
            line_section = NoteSection.HEARD
            words = words[heard.end() :]
        decided = _DECIDED_SENTENCE.search(words)
        if decided is None:
            _append_line(notes, line_section, words)
            continue
        _append_line(notes, line_section, words[: decided.start()].strip())
        _append_line(notes, NoteSection.DECIDED, words[decided.end() :])
        if decided["without_colon"] is None:  # "Decided to" is a sentence, and heads nothing
            section = NoteSection.DECIDED


def _append_line(notes: dict[NoteSection, str], section: NoteSection, words: str) -> None:
    if words and notes[section]:
        notes[section] += "\n"
    notes[section] += words


def _has_heading(line: str) -> bool:
    return bool(_SECTION_HEADING.match(line.strip()) or _DECIDED_SENTENCE.search(line.strip()))


def _with_notes(item: AgendaItem, notes: dict[NoteSection, str]) -> AgendaItem:
    if any(len(section_text) > MAX_NOTES_CHARS for section_text in notes.values()):
        raise Refusal("item-notes-full", limit=MAX_NOTES_CHARS)
    return replace(
        item,
        heard=notes[NoteSection.HEARD],
        spoke=notes[NoteSection.SPOKE],
        decided=notes[NoteSection.DECIDED],
    )


def notes_digest(item: AgendaItem) -> int:
    """Return a number that changes with the notes, so that Undo can notice a later note."""
    return crc32("\0".join(get_notes(item).values()).encode())


def notes_lengths(item: AgendaItem) -> str:
    """Return what `undo_note` needs to bring the notes back to this state."""
    return " ".join(str(len(text)) for text in get_notes(item).values())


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
    """Return what can be entered for an organisation, in the order in which a chair asks."""
    if ballot.is_for_or_against:
        return (AGAINST, ABSTAIN, FOR, ABSENT)
    choices = [choice_from_keys(ballot, [key]) for key in ballot.keys]
    return (*choices, ABSENT)


def mark_or_first(ballot: Ballot, mark: str) -> str:
    """Return this mark if the ballot has it, or else the one that a chair asks for first."""
    marks = list_marks(ballot)
    return mark if mark in marks else marks[0]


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

    letters = ""
    if choice is not None and choice not in BUILT_IN_CHOICES:
        letters = choice
    if is_ticked:
        letters += mark
    else:
        letters = letters.replace(mark, "")
    if ballot.kind is not BallotKind.RANKING:
        letters = "".join(sorted(letters))
    return letters or None


def attendance_checksum(voters: Iterable[RollEntry]) -> int:
    """Return a number that changes when somebody comes or goes."""
    present_ids = sorted(voter.organisation_id for voter in voters if voter.is_present)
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
    keys_by_number = {}
    for number, key in enumerate(ballot.keys, 1):
        if key == ABSTAIN and is_ranked(ballot):
            keys_by_number["0"] = key
        else:
            keys_by_number[str(number)] = key
    return keys_by_number


def parse_totals(ballot: Ballot, text: str) -> dict[str, int]:
    """Return the papers by choice, or raise Refusal.

    The text has a number for each of `Ballot.keys`. For a ranking it has a line for each order,
    such as "3 1 = 5": five papers put option 3 before option 1. In "0 = 2", two abstain.
    """
    if is_ranked(ballot):
        rankings = Counter[str]()
        for line in text.splitlines():
            if line.strip():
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
    """Return the choice and the number of papers in a line such as "3 1 = 5"."""
    option_keys = {option.key for option in ballot.options}
    match = _RANKING_LINE.fullmatch(line)
    if match:
        keys_by_number = number_keys(ballot)
        numbers = match[1].replace(",", " ").split()
        keys = [keys_by_number.get(number, "") for number in numbers]
        is_built_in = len(keys) == 1 and keys[0] in ballot.built_in_choices
        are_distinct_options = len(option_keys.intersection(keys)) == len(keys)
        is_order = are_distinct_options and 0 < len(keys) <= ballot.max_marks
        if is_built_in or is_order:
            return choice_from_keys(ballot, keys), int(match[2])
    raise Refusal("paper-bad-ranking", line=line[:_MAX_QUOTED_CHARS], options=len(option_keys))


def format_totals(ballot: Ballot, count: PaperCount) -> str:
    """Return the text from which `parse_totals` reads these totals."""
    numbers = {
        choice_from_keys(ballot, [key]): number for number, key in number_keys(ballot).items()
    }
    if not is_ranked(ballot):
        return " ".join(str(count.totals.get(choice, 0)) for choice in numbers)
    lines = []
    for choice, papers in count.totals.items():
        marks = [choice] if choice in BUILT_IN_CHOICES else list(choice)
        order = " ".join(numbers[mark] for mark in marks)
        lines.append(f"{order} = {papers}")
    return "\n".join(lines)


def has_several_marks(ballot: Ballot) -> bool:
    """Return whether one paper can add to several totals."""
    return ballot.has_selection and not is_ranked(ballot) and ballot.max_marks > 1


def check_totals(ballot: Ballot, count: PaperCount) -> None:
    """Raise Refusal if the valid papers cannot give these totals. Some may not have been cast."""
    valid = count.issued - count.invalid
    total = sum(count.totals.values())
    if not has_several_marks(ballot):
        if total > valid:
            raise Refusal("paper-too-many-votes", total=total, valid=valid)
        return

    # A paper either marks options, each at most once, or has a choice such as "abstain".
    marks_by_option = dict(count.totals)
    unmarked_papers = 0
    for choice in ballot.built_in_choices:
        unmarked_papers += marks_by_option.pop(choice, 0)

    papers_needed = max(marks_by_option.values()) + unmarked_papers
    if papers_needed > valid:
        raise Refusal("paper-too-many-for-option", needed=papers_needed, valid=valid)

    marks = total - unmarked_papers
    possible_marks = (valid - unmarked_papers) * ballot.max_marks
    if marks > possible_marks:
        raise Refusal(
            "paper-too-many-marks", marks=marks, each=ballot.max_marks, most=possible_marks
        )
