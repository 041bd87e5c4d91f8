"""Recounts published elections: `python -m tests.support.elections FOLDER`.

Each JSON file has `method`, `options`, `seats` and `voters`. A Schulze election has `ballots` such
as {"A>B=C": 2} and the expected order in `recounted.last`; one by marks has `tallies` and
`published.winners`.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

from bot.features.assembly.counting.choices import choice_from_keys
from bot.features.assembly.counting.rules import count_choices
from bot.features.assembly.counting.schulze import count_preferences, schulze_order
from bot.features.assembly.models import Ballot, BallotKind, Option, Ranking, Threshold, VotingTerms


def parse_ranking(text: str) -> Ranking:
    return tuple(tuple(group.split("=")) for group in text.split(">") if group)


def count_rankings(options: list[str], ballots: dict[str, int]) -> str:
    """Return the Schulze order in the notation of the ballots."""
    rankings = {parse_ranking(text): voters for text, voters in ballots.items()}
    order = schulze_order(options, count_preferences(options, rankings))
    return ">".join("=".join(place) for place in order)


def recount(election: dict[str, Any]) -> tuple[object, object]:
    """Return our result and the expected one."""
    if election["method"] == "schulze":
        return count_rankings(election["options"], election["ballots"]), election["recounted"][
            "last"
        ]
    ballot = Ballot(
        question="",
        kind=BallotKind.CHOICE,
        options=tuple(Option(key, key) for key in election["options"]),
        terms=VotingTerms(threshold=Threshold.PLURALITY),
        seats=election["seats"],
        max_marks=election["seats"],
    )
    totals = {choice_from_keys(ballot, [key]): marks for key, marks in election["tallies"].items()}
    eligible = election.get("eligible", election["voters"])
    outcome = count_choices(ballot, totals, eligible=eligible, took_part=election["voters"])
    return sorted(outcome.winners), sorted(election["published"]["winners"])


def main(folder: Path) -> int:
    paths, failures = sorted(folder.glob("*.json")), 0
    for path in paths:
        result, expected = recount(json.loads(path.read_text(encoding="utf-8")))
        failures += result != expected
        verdict = "as expected" if result == expected else f"EXPECTED {expected}"
        sys.stdout.write(f"{path.stem}: {result}, {verdict}\n")
    return 1 if failures or not paths else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
