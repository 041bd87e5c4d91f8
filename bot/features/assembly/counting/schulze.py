"""The Schulze method by winning votes, with unranked options last.

Source: M. Schulze, "A new monotonic, clone-independent, reversal symmetric, and
Condorcet-consistent single-winner election method", Social Choice and Welfare 36 (2011).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import permutations

from bot.features.assembly.models import Pairwise, Ranking


def count_preferences(options: Sequence[str], rankings: Mapping[Ranking, int]) -> Pairwise:
    """Compare every two options, given the number of voters who cast each ranking."""
    pairwise = dict.fromkeys(permutations(options, 2), 0)
    for ranking, voters in rankings.items():
        ranks = dict.fromkeys(options, len(ranking))
        for rank, group in enumerate(ranking):
            ranks.update(dict.fromkeys(group, rank))
        for first, second in pairwise:
            if ranks[first] < ranks[second]:
                pairwise[first, second] += voters
    return pairwise


def schulze_order(options: Sequence[str], pairwise: Pairwise) -> Ranking:
    """Order all options. Each place goes to those that no remaining option beats.

    Ties are never broken: equal options share a place, in the order of `options`.
    """
    strength = _find_strongest_paths(options, pairwise)

    def is_beaten(option: str, rivals: Sequence[str]) -> bool:
        return any(
            strength[rival, option] > strength[option, rival] for rival in rivals if rival != option
        )

    places = []
    remaining = list(options)
    while remaining:
        unbeaten = tuple(option for option in remaining if not is_beaten(option, remaining))
        places.append(unbeaten)
        remaining = [option for option in remaining if option not in unbeaten]
    return tuple(places)


def _find_strongest_paths(options: Sequence[str], pairwise: Pairwise) -> Pairwise:
    """Return the strength of the strongest path from each option to each other one.

    A path is a chain of pairwise wins, and is as strong as its weakest win. This is the
    Floyd-Warshall algorithm, so `via` must be the outermost loop.
    """
    strength = {}
    for (option, rival), votes in pairwise.items():
        is_win = votes > pairwise[rival, option]
        strength[option, rival] = votes if is_win else 0
    for via, start, end in permutations(options, 3):
        indirect = min(strength[start, via], strength[via, end])
        strength[start, end] = max(strength[start, end], indirect)
    return strength
