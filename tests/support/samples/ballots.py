"""Sample ballots and votes for unit tests."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any
from zlib import crc32

from bot.features.assembly.counting.choices import choice_from_keys
from bot.features.assembly.counting.rules import count_choices
from bot.features.assembly.models import (
    BUILT_IN_CHOICES,
    UNDISCLOSED,
    Ballot,
    BallotBox,
    BallotKind,
    Option,
    Outcome,
    RollEntry,
    Vote,
    VoteSource,
    VotingTerms,
)

NOON = datetime(2016, 10, 11, 5, 0, tzinfo=UTC)
MOTION = Ballot(id=7, question="Соглашение об участии", opened_at=NOON)


def make_choice(keys: Iterable[str], **fields: Any) -> Ballot:
    """Return a ballot whose options have these keys, which are their titles too."""
    options = tuple(Option(key, key) for key in keys)
    return replace(MOTION, **{"kind": BallotKind.CHOICE, "options": options, **fields})


def make_box(
    choices: Mapping[int, str],
    roll_ids: Iterable[int],
    *,
    present: Collection[int] = (),
    is_secret: bool = False,
) -> BallotBox:
    """Return own votes, given by organisation id. Its representative has the same id."""
    roll = tuple(
        RollEntry(
            id_,
            f"ООО {id_}",
            is_left_out=False,
            is_present=id_ in present,
            representative_ids=(id_,),
        )
        for id_ in roll_ids
    )
    codes = {id_: f"C{crc32(str(id_).encode())}" for id_ in choices}
    if is_secret:
        votes = {id_: Vote(id_, UNDISCLOSED, VoteSource.OWN, id_, NOON) for id_ in choices}
        return BallotBox(roll, votes, {codes[id_]: choice for id_, choice in choices.items()})
    return BallotBox(
        roll,
        {
            id_: Vote(id_, choice, VoteSource.OWN, id_, NOON, codes[id_])
            for id_, choice in choices.items()
        },
    )


def outcome_from_tallies(
    terms: VotingTerms, tallies: Mapping[str, int], *, eligible: int, took_part: int
) -> Outcome:
    """Count a motion, or a single choice among the keys of `tallies`."""
    keys = [key for key in tallies if key not in BUILT_IN_CHOICES]
    ballot = make_choice(keys, terms=terms) if keys else replace(MOTION, terms=terms)
    choices = {choice_from_keys(ballot, [key]): votes for key, votes in tallies.items()}
    return count_choices(ballot, choices, eligible=eligible, took_part=took_part)
