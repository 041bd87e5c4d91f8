"""Shows of hands, and totals without names."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from math import ceil

from bot.features.assembly.counting.choices import choice_from_keys, join_marks, split_marks
from bot.features.assembly.counting.worded_totals import read_worded_totals
from bot.features.assembly.models import (
    ABSTAIN,
    BUILT_IN_CHOICES,
    Ballot,
    PaperCount,
)
from bot.lib.parsing.text import filled_lines
from bot.lib.refusal import Refusal

ABSENT = "absent"
"""The mark of an organisation that was out of the hall during a ballot."""


SILENT = "silent"
"""The mark of an organisation that was in the hall and did not vote."""


UNMARKED = "unmarked"
"""In place of a mark: present, and without a vote so far."""


UNDO = "undo_"
"""Before an option's letter: take that hand back, and leave the voter's other hands."""


_NUMBER = re.compile("[0-9]{1,6}")


_RANKING_LINE = re.compile("([0-9 ,]+)[=:] *([0-9]{1,6})")
"""An order of options and the number of papers that have it, such as "3 1 = 5"."""


_MAX_QUOTED_CHARS = 40


def list_marks(ballot: Ballot) -> tuple[str, ...]:
    """Return what can be entered for an organisation."""
    choices = [choice_from_keys(ballot, [key]) for key in ballot.keys]
    return (*choices, ABSENT)


def has_mark(choice: str | None, mark: str) -> bool:
    """Return whether a vote's choice is this mark, or has this option among its letters."""
    return choice is not None and mark in split_marks(choice)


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
    return join_marks(ballot, letters) or None


def parse_number(text: str) -> int:
    if not _NUMBER.fullmatch(text.strip()):
        raise Refusal("paper-not-a-number")
    return int(text)


def number_keys(ballot: Ballot) -> dict[str, str]:
    """Return `Ballot.keys` by the numbers that a count uses. In a ranking, 0 is an abstention."""
    keys_by_number = {}
    for number, key in enumerate(ballot.keys, 1):
        if key == ABSTAIN and ballot.is_ranked:
            keys_by_number["0"] = key
        else:
            keys_by_number[str(number)] = key
    return keys_by_number


def parse_totals(ballot: Ballot, text: str) -> dict[str, int]:
    """Return the votes by choice, or raise Refusal.

    The text has a number for each of `Ballot.keys`, in order or with words: "12 2 1", or "for 12,
    against 2, abstained 1". For a ranking it has a line for each order, such as "3 1 = 5": five
    voters put option 3 before option 1. In "0 = 2", two abstain.
    """
    if ballot.is_ranked:
        rankings = Counter[str]()
        for line in filled_lines(text):
            choice, papers = _parse_ranking(ballot, line)
            rankings[choice] += papers
        return dict(rankings)
    if any(map(str.isalpha, text)):
        numbers = read_worded_totals(ballot, text)
    else:
        numbers = [parse_number(number) for number in re.findall(r"[^\s,;/]+", text)]
    if len(numbers) != len(ballot.keys):
        raise Refusal("paper-wrong-length", expected=len(ballot.keys), given=len(numbers))
    return {
        choice_from_keys(ballot, [key]): number
        for key, number in zip(ballot.keys, numbers, strict=True)
    }


def _parse_ranking(ballot: Ballot, line: str) -> tuple[str, int]:
    """Return the choice and the number of papers in a line such as "3 1 = 5"."""
    option_keys = set(ballot.option_keys)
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
    if not ballot.is_ranked:
        return " ".join(str(count.totals.get(choice, 0)) for choice in numbers)
    lines = []
    for choice, papers in count.totals.items():
        order = " ".join(numbers[mark] for mark in split_marks(choice))
        lines.append(f"{order} = {papers}")
    return "\n".join(lines)


def count_fewest_voters(ballot: Ballot, totals: Mapping[str, int]) -> int:
    """Return how many voters it takes to give these totals."""
    if not ballot.has_several_marks:
        return sum(totals.values())

    # A voter either marks options, each at most once, or has a choice such as "abstain".
    marks_by_option = dict(totals)
    without_marks = 0
    for choice in ballot.built_in_choices:
        without_marks += marks_by_option.pop(choice, 0)
    marks = marks_by_option.values()
    return without_marks + max(*marks, ceil(sum(marks) / ballot.max_marks))


def check_totals(ballot: Ballot, totals: Mapping[str, int], voter_count: int) -> None:
    """Raise Refusal if so many valid papers, or voters present, cannot give these totals."""
    needed = count_fewest_voters(ballot, totals)
    if needed > voter_count:
        raise Refusal(
            "paper-too-many-votes",
            needed=needed,
            most=voter_count,
            procedure=ballot.procedure.value,
            has_several_marks=str(ballot.has_several_marks),
        )
