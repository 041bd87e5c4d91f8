"""How a vote's choice is written: a built-in choice, or a letter for each option.

"CA" is the third option and then the first, so that twenty options fit into a button.
"""

from __future__ import annotations

from collections.abc import Iterable
from string import ascii_uppercase

from bot.features.assembly.models import BUILT_IN_CHOICES, FOR, Ballot, BallotKind, Option, Outcome
from bot.lib.refusal import Refusal

MAX_OPTIONS = 20


def selected_keys(ballot: Ballot, choice: str) -> tuple[str, ...]:
    """Return the `Ballot.keys` that a valid choice names, a ranking's best first."""
    if choice in BUILT_IN_CHOICES:
        return (choice,)
    return tuple(ballot.options[ascii_uppercase.index(letter)].key for letter in choice)


def choice_from_keys(ballot: Ballot, keys: Iterable[str]) -> str:
    """Return the choice that names these keys; the reverse of `selected_keys`.

    Raises:
        ValueError: If a key is not in `Ballot.keys`.
    """
    keys = list(keys)
    letters = [ascii_uppercase[ballot.keys.index(key)] for key in keys]
    if len(keys) == 1 and keys[0] in BUILT_IN_CHOICES:
        return keys[0]
    return join_marks(ballot, letters)


def join_marks(ballot: Ballot, letters: Iterable[str]) -> str:
    """Return them as a choice. Except in a ranking they are sorted, which hides their order."""
    if ballot.kind is BallotKind.RANKING:
        return "".join(letters)
    return "".join(sorted(letters))


def split_marks(choice: str) -> list[str]:
    """Return the letters of a choice, or the built-in choice that it is."""
    return [choice] if choice in BUILT_IN_CHOICES else list(choice)


def count_allowed_marks(kind: BallotKind, seats: int, option_count: int) -> int:
    """Return how many options a vote may name: one for each seat, or all if it orders them."""
    if kind is BallotKind.RANKING or not seats:
        return option_count
    return min(seats, option_count)


def check_choice(ballot: Ballot, choice: str) -> None:
    """Raise Refusal unless the choice is one that `choice_from_keys` gives for a valid vote."""
    if choice in ballot.built_in_choices:
        return
    if not choice:
        raise Refusal("ballot-nothing-marked")
    offered_letters = set(ascii_uppercase[: len(ballot.options)])
    has_unknown_or_repeated_letter = len(set(choice) & offered_letters) < len(choice)
    is_in_order = choice == join_marks(ballot, choice)
    if ballot.is_for_or_against or has_unknown_or_repeated_letter or not is_in_order:
        raise Refusal("ballot-no-such-choice")
    if len(choice) > ballot.max_marks:
        raise Refusal("ballot-too-many-marks", most=ballot.max_marks)


def winning_options(ballot: Ballot, outcome: Outcome) -> tuple[Option, ...]:
    """Return the options that won, best first, a single candidate too. A motion has none."""
    if ballot.is_for_or_against:
        return ballot.options if FOR in outcome.winners else ()
    return tuple(ballot.get_option(key) for key in outcome.winners)


def list_places(ballot: Ballot, outcome: Outcome) -> list[str]:
    """Return the titles of the options by place, best first. Those that share one are joined."""
    places = []
    for keys in outcome.order:
        places.append(", ".join(ballot.get_option(key).title for key in keys))
    return places
